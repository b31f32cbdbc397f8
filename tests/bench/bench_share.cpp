// SPDX-License-Identifier: GPL-3.0-or-later
// A window with --recorder over a link of 30 ms and 100 Mbit/s: how soon it shows the last hour of a week's recording.
// Usage: bench_share [events a second]; the default fills most of a recording's default size.
#include "bench/benchreport.h"
#include "bench/recordedweek.h"
#include "deployment/livedeployment.h"
#include "redis/sandboxserver.h"
#include "sharing/shareserver.h"
#include "trends/activitypane.h"
#include "trends/groupmetricsmodel.h"
#include "ui/tabinshell.h"

#include <QApplication>
#include <QFileInfo>
#include <QLocalServer>
#include <QLocalSocket>
#include <QTest>

#include <algorithm>
#include <deque>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr qint64 hourMs = 3'600'000;

/// One direction of the link.
class SlowDirection final : public QObject {
public:
    SlowDirection(QLocalSocket* from, QLocalSocket* to)
        : QObject(from)
    {
        connect(from, &QLocalSocket::readyRead, this, [this, from] {
            const QByteArray bytes = from->readAll();
            m_busyUntil = std::max(m_busyUntil, steadyNow()) + 80ns * bytes.size();
            m_parcels.emplace_back(m_busyUntil + 15ms, bytes);
        });
        connect(&m_timer, &QTimer::timeout, to, [this, to] {
            for (; !m_parcels.empty() && m_parcels.front().first <= steadyNow(); m_parcels.pop_front())
                to->write(m_parcels.front().second);
        });
        m_timer.start(1);
    }

private:
    QTimer m_timer;
    SteadyTime m_busyUntil {};
    std::deque<std::pair<SteadyTime, QByteArray>> m_parcels;
};

/// From connecting until the Locks page has painted the last hour of the recorded group.
double millisecondsToShow(const ConnectionChoice& choice)
{
    Settings settings = Settings::inMemory();
    TabInShell host(
        [](const ConnectionChoice& chosen) -> Result<std::unique_ptr<Deployment>> {
            DeploymentOptions options;
            options.specs = chosen.masters();
            options.hasWindow = true;
            return LiveDeployment::create(options);
        },
        settings);
    host.window.registry().action(ActionId::ShowHistory)->trigger();
    host.window.findChild<ActivityPane*>()->setPeriod(ActivityPeriod::TwoHours);
    const GroupMetricsModel* pane = host.window.findChild<GroupMetricsModel*>();
    const auto hasLastHour = [pane](const ActivityRow& row) {
        return row.bars.at(activityBarCount - hourMs / pane->table().barMs).rate > 0;
    };
    QElapsedTimer timer;
    timer.start();
    host.window.connectTo(choice);
    const auto isShown = [&] { return std::ranges::any_of(pane->rows(), hasLastHour); };
    if (!QTest::qWaitFor(isShown, 120'000))
        return bench::notMeasured;
    host.shell.repaint();
    return bench::elapsedMs(timer);
}

} // namespace

int main(int argc, char** argv)
{
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    const quint32 perSecond = argc > 1 ? std::max(1U, QByteArray(argv[1]).toUInt()) : 40;
    const QString file = folder.filePath(QStringLiteral("week.lockrec"));
    const QString near = folder.filePath(QStringLiteral("recorder.sock"));
    const auto redis = SandboxServer::start();
    const auto recorder = ShareServer::open(near, { { { QStringLiteral("bench") }, file, {} } }, {});
    QLocalServer far;
    if (!redis || !recorder || !bench::provideWeek(file, perSecond) || !far.listen(near + u".far"))
        return 1;
    QObject::connect(&far, &QLocalServer::newConnection, &far, [&] {
        QLocalSocket* client = far.nextPendingConnection();
        auto* server = new QLocalSocket(client);
        server->connectToServer(near);
        new SlowDirection(client, server);
        new SlowDirection(server, client);
    });
    ConnectionChoice choice;
    choice.spec = parseConnectionUri(u"unix://" + (*redis)->socketPath()).value_or(ConnectionSpec());
    choice.recorder = far.fullServerName();
    const bool isMet = bench::report("shared recorder",
        { { QStringLiteral("events_per_second"), qint64(perSecond) },
            { QStringLiteral("recording_mb"), double(QFileInfo(file).size()) / 1e6 } },
        { { "last hour shown ms", millisecondsToShow(choice), 3000 } });
    return isMet ? 0 : 1;
}
