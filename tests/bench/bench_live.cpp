// SPDX-License-Identifier: GPL-3.0-or-later
// The whole program against a real server with many locks that change fast. In one run: the memory of engine and window
// (G3), how long the window keeps its user waiting and how often it paints while rows are scrolled (G5), the round trip
// of a force-release meanwhile (G8), and whether the table is right when the traffic has ended.
// Usage: bench_live [locks [seconds [changes a second]]]; the default is 100000 30 10000.
// Above the default rate, the list may fall behind, so it only has to be right in the end.
// LOCKSCOPE_BENCH_WINDOW sets the size of the window (1600x1000).
// LOCKSCOPE_BENCH_VIEW selects what is measured: `groups` (the default view), `table` (the All view), `holders`,
// `expanded` (every group with all its locks), or `search`, which keeps typing and clearing a search in the default
// view. LOCKSCOPE_BENCH_GROUPS spreads the locks over that many groups (1). LOCKSCOPE_BENCH_GAP=1 closes the
// subscription halfway through, so that every lock becomes unconfirmed.

#include "base/platform/tuning.h"
#include "bench/benchreport.h"
#include "common/settings.h"
#include "deployment/livedeployment.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "ui/listrows.h"
#include "ui/tabinshell.h"

#include <QApplication>
#include <QEventLoop>
#include <QProcess>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <cstdio>
#include <optional>
#include <random>
#include <thread>
#include <unordered_map>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int batchSize = 1000;
constexpr QSize windowSize { 1600, 1000 };
constexpr quint32 usualLocks = 100'000;
constexpr int usualSeconds = 30;
constexpr int usualChangesPerSecond = 10'000;

QByteArray keyOf(quint32 number)
{
    static const auto groups = quint32(std::max(qEnvironmentVariableIntValue("LOCKSCOPE_BENCH_GROUPS"), 1));
    // In letters, because keys that differ only in their numbers form one group.
    constexpr QByteArrayView syllables = "badefigokulamenipu";
    QByteArray name = "orders";
    for (quint32 group = number % groups; group > 0; group /= 9)
        name += syllables.sliced(group % 9 * 2, 2);
    return "lock:" + name + ':' + QByteArray::number(number);
}

QByteArray tokenOf(quint64 number)
{
    return "f47ac10b-58cc-4372-a567-" + QByteArray::number(number, 16).rightJustified(12, '0');
}

void drain(BlockingClient& client, int answers)
{
    for (int i = 0; i < answers; ++i)
        client.read();
}

void fill(const QString& socketPath, quint32 locks)
{
    BlockingClient client(socketPath);
    for (quint32 first = 0; first < locks; first += batchSize) {
        const quint32 end = std::min(locks, first + batchSize);
        for (quint32 i = first; i < end; ++i)
            client.queue({ "SET", keyOf(i), tokenOf(i), "PX", QByteArray::number(3'600'000 + i % 600'000) });
        client.flush();
        drain(client, int(end - first));
    }
}

/// What a busy fleet does, on its own process: three of four changes renew or hand over (SET PX), one releases or takes
/// (DEL, SET PX). Prints how many changes were made.
int makeTraffic(const QString& socketPath, quint32 locks, int seconds, int changesPerSecond)
{
    BlockingClient client(socketPath);
    std::mt19937 random(1);
    const auto start = std::chrono::steady_clock::now(); // the one that sleep_until() goes by
    constexpr auto beat = 5ms;
    const int perBeat = std::max(1, changesPerSecond / 200);
    quint64 changes = 0;
    for (int turn = 0; turn < seconds * 200; ++turn) {
        std::this_thread::sleep_until(start + beat * turn);
        for (int i = 0; i < perBeat; ++i, ++changes) {
            const quint32 number = quint32(random() % locks);
            if (i % 8 == 7)
                client.queue({ "DEL", keyOf(number) });
            else
                client.queue({ "SET", keyOf(number), tokenOf(i % 4 == 0 ? 1'000'000'000 + changes : number), "PX",
                    QByteArray::number(3'600'000 + random() % 600'000) });
        }
        client.flush();
        drain(client, perBeat);
    }
    const double took = std::chrono::duration<double>(SystemClock::instance().now() - start).count();
    std::printf("%llu %.3f\n", static_cast<unsigned long long>(changes), took);
    return 0;
}

void closeSubscriptions(const QString& socketPath)
{
    BlockingClient(socketPath).run({ "CLIENT", "KILL", "TYPE", "pubsub" });
}

/// Every lock of the server, by a client that has nothing of ours.
std::unordered_map<std::string, QByteArray> truth(const QString& socketPath, quint32 locks)
{
    BlockingClient client(socketPath);
    std::unordered_map<std::string, QByteArray> tokens;
    for (quint32 first = 0; first < locks; first += batchSize) {
        const quint32 end = std::min(locks, first + batchSize);
        QList<QByteArray> command { "MGET" };
        for (quint32 i = first; i < end; ++i)
            command << keyOf(i);
        const BlockingClient::Answer answer = client.run(command);
        for (quint32 i = first; i < end; ++i) {
            const BlockingClient::Answer& item = answer.items[qsizetype(i - first)];
            if (item.type != 0)
                tokens.emplace(keyOf(i).toStdString(), item.text);
        }
    }
    return tokens;
}

/// The memory that the window keeps, rather than what its latest work needed.
double settledResidentMb()
{
    QTest::qWait(6000);
    return bench::residentMb();
}

/// The times between two paintings of a widget.
class FrameMeter final : public QObject {
public:
    explicit FrameMeter(QWidget* painted)
    {
        painted->installEventFilter(this);
        m_sinceFrame.start();
    }
    [[nodiscard]] const std::vector<double>& frames() const { return m_frames; } ///< in ms

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        if (event->type() == QEvent::Paint) {
            m_frames.push_back(bench::elapsedMs(m_sinceFrame));
            m_sinceFrame.start();
        }
        return false;
    }

private:
    QElapsedTimer m_sinceFrame;
    std::vector<double> m_frames;
};

class Live {
public:
    Live(const SandboxServer& server, quint32 locks);
    bool load();
    bool run(int seconds, int changesPerSecond);

private:
    void forceReleaseOne();
    void startTyping();
    [[nodiscard]] std::optional<QJsonObject> measureTraffic(int seconds, int changesPerSecond);
    [[nodiscard]] double secondsToCatchUp();
    [[nodiscard]] qsizetype differences() const;

    const SandboxServer& m_server;
    const quint32 m_locks;
    QTemporaryDir m_home;
    Settings m_settings = Settings::inMemory();
    TabInShell m_host;
    DeploymentTab& m_window = m_host.window;
    const QString m_view = qEnvironmentVariable("LOCKSCOPE_BENCH_VIEW", QStringLiteral("groups"));
    QTimer m_typing;
    std::mt19937 m_random { 7 };
    std::vector<double> m_releases;
    double m_initialMb = bench::notMeasured;
    int m_asked = 0; // force-releases that are on their way
};

Live::Live(const SandboxServer& server, quint32 locks)
    : m_server(server)
    , m_locks(locks)
    , m_host(
          [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
              DeploymentOptions options;
              options.specs = { choice.spec };
              options.watch.matches = choice.matches;
              options.watch.pace = Pace::Full;
              options.hasWindow = true;
              options.watch.batchesChanges = true;
              options.auditFile = m_home.filePath(QStringLiteral("audit.sqlite"));
              return LiveDeployment::create(options).transform(
                  [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
          },
          m_settings, {})
{
}

bool Live::load()
{
    const double before = bench::residentMb();
    const QStringList size = qEnvironmentVariable("LOCKSCOPE_BENCH_WINDOW").split(u'x');
    m_host.shell.resize(size.size() == 2 ? QSize(size[0].toInt(), size[1].toInt()) : windowSize);
    ConnectionChoice choice;
    choice.spec = m_server.spec();
    choice.matches = { "lock:*" };
    QElapsedTimer timer;
    timer.start();
    const ListGrouping grouping = m_view == u"holders" ? ListGrouping::Holder
        : m_view == u"table"                           ? ListGrouping::None
                                                       : ListGrouping::LockGroup;
    groupList(m_window, grouping);
    m_window.connectTo(choice);
    const bool whole = QTest::qWaitFor(
        [this] { return m_window.status().completeness.complete && m_window.model()->liveRowCount() >= m_locks; },
        180'000);
    for (const QList<ListSection> all = m_window.model()->rows().sections().sections();
         const ListSection& section : all) {
        if (m_view == u"expanded")
            m_window.model()->listAll(section.group);
    }
    const double seconds = double(timer.nsecsElapsed()) * 1e-9;
    m_initialMb = whole ? settledResidentMb() : bench::notMeasured;

    const QJsonObject values { { QStringLiteral("locks"), qint64(m_locks) }, { QStringLiteral("complete_s"), seconds },
        { QStringLiteral("bytes_per_lock"), std::round((m_initialMb - before) * 1e6 / m_locks) } };
    const double mostMb = m_locks > usualLocks ? 545 : 140;
    return bench::report("engine and window", values, { { "resident MB", m_initialMb, mostMb } });
}

void Live::forceReleaseOne()
{
    ForceReleaseRequest request;
    ForceReleaseTarget target;
    target.key = keyOf(quint32(m_random() % m_locks));
    target.family = FamilyId(1);
    target.anyToken = true;
    request.targets = { target };
    request.reason = QStringLiteral("benchmark");
    QElapsedTimer timer;
    timer.start();
    ++m_asked;
    onFinished(m_window.deployment()->forceRelease(request), &m_window,
        [this, timer](const Result<QList<ForceReleaseResult>>& result) {
            --m_asked;
            if (result)
                m_releases.push_back(bench::elapsedMs(timer));
        });
}

// The pause between two keys is long enough for each of them to apply the filter.
void Live::startTyping()
{
    QObject::connect(&m_typing, &QTimer::timeout, &m_typing, [filter = m_window.filterBar()] {
        const QString rest = QStringLiteral("orders:123").mid(filter->text().size());
        if (rest.isEmpty())
            filter->setText({});
        else
            QTest::keyClicks(filter->searchBox(), rest.left(1));
    });
    m_typing.start(250);
}

qsizetype Live::differences() const
{
    auto tokens = truth(m_server.socketPath(), m_locks);
    qsizetype wrong = 0;
    for (int row = 0; const LockRecord* record = m_window.model()->recordAt(row); ++row) {
        if (m_window.model()->isGhost(row))
            continue;
        const auto found = tokens.find(record->key.toStdString());
        if (found == tokens.end() || found->second != record->token)
            ++wrong;
        else
            tokens.erase(found);
    }
    return wrong + qsizetype(tokens.size());
}

/// In an event loop like the program's own: QTest::qWaitFor sleeps for ten milliseconds at a time, with the window.
bool runUntilFinished(QProcess& program, int limitMs)
{
    QEventLoop loop;
    QObject::connect(&program, &QProcess::finished, &loop, &QEventLoop::quit);
    QTimer::singleShot(limitMs, &loop, &QEventLoop::quit);
    if (program.state() != QProcess::NotRunning)
        loop.exec();
    return program.state() == QProcess::NotRunning;
}

/// Empty if the traffic did not end.
std::optional<QJsonObject> Live::measureTraffic(int seconds, int changesPerSecond)
{
    QProcess traffic;
    traffic.start(QCoreApplication::applicationFilePath(),
        { QStringLiteral("--traffic"), m_server.socketPath(), QString::number(m_locks), QString::number(seconds),
            QString::number(changesPerSecond) });
    FrameMeter frames(m_window.view()->viewport());
    if (m_view == u"search")
        startTyping();
    bench::WaitMeter waits;
    QScrollBar* bar = m_window.view()->verticalScrollBar();
    QTimer scroll;
    QObject::connect(&scroll, &QTimer::timeout, bar, [this, bar] {
        // Rows that all fit cannot be scrolled, so they are painted again instead.
        if (bar->value() == bar->maximum())
            m_window.view()->viewport()->update();
        else
            bar->setValue(bar->value() + 37);
    });
    QTimer release;
    QObject::connect(&release, &QTimer::timeout, bar, [this] { forceReleaseOne(); });
    scroll.start(16);
    release.start(100);
    if (qEnvironmentVariableIsSet("LOCKSCOPE_BENCH_GAP"))
        QTimer::singleShot(seconds * 500, &release, [this] { closeSubscriptions(m_server.socketPath()); });
    waits.start();
    const quint64 eventsBefore = m_window.status().eventsTotal;
    const double cpuBefore = bench::threadCpuSeconds();
    const bool ended = runUntilFinished(traffic, seconds * 3000 + 30'000);
    const double cpuSeconds = bench::threadCpuSeconds() - cpuBefore;
    const std::vector<double> waited = waits.stop();
    if (!ended)
        return {};

    const QList<QByteArray> told = traffic.readAllStandardOutput().trimmed().split(' ');
    const double took = std::max(told.value(1).toDouble(), 0.001);
    return QJsonObject { { QStringLiteral("locks"), qint64(m_locks) }, { QStringLiteral("seconds"), took },
        { QStringLiteral("changes_per_s"), told.value(0).toDouble() / took },
        { QStringLiteral("events_heard"), qint64(m_window.status().eventsTotal - eventsBefore) },
        { QStringLiteral("gui_thread_percent"), 100 * cpuSeconds / took },
        { QStringLiteral("gap_open"), m_window.status().gapOpen },
        { QStringLiteral("frames"), qint64(frames.frames().size()) },
        { QStringLiteral("table_width"), m_window.view()->viewport()->width() },
        { QStringLiteral("table_height"), m_window.view()->viewport()->height() },
        { QStringLiteral("frame_p50_ms"), bench::median(frames.frames()) },
        { QStringLiteral("frame_p99_ms"), bench::percentile(frames.frames(), 0.99) },
        { QStringLiteral("wait_p99_ms"), bench::percentile(waited, 0.99) },
        { QStringLiteral("wait_max_ms"), bench::percentile(waited, 1) },
        { QStringLiteral("resident_mb"), bench::residentMb() } };
}

double Live::secondsToCatchUp()
{
    QElapsedTimer timer;
    timer.start();
    const QFuture<Result<WatchStatus>> caughtUp = static_cast<LiveDeployment*>(m_window.deployment())->catchUp();
    const bool isDone = QTest::qWaitFor([&caughtUp] { return caughtUp.isFinished(); }, 120'000);
    return isDone ? bench::elapsedMs(timer) / 1000 : bench::notMeasured;
}

bool Live::run(int seconds, int changesPerSecond)
{
    std::optional<QJsonObject> measured = measureTraffic(seconds, changesPerSecond);
    if (!measured)
        return false;
    QJsonObject& values = *measured;

    m_typing.stop();
    m_window.filterBar()->setText({});
    m_window.model()->setGrouping(ListGrouping::None);
    values.insert(QStringLiteral("catch_up_s"), secondsToCatchUp());
    const double settledMb = settledResidentMb();
    values.insert(QStringLiteral("settled_mb"), settledMb);

    (void)QTest::qWaitFor([this] { return m_asked == 0; }, 10'000);
    values.insert(QStringLiteral("releases"), qint64(m_releases.size()));
    values.insert(QStringLiteral("release_p50_ms"), bench::median(m_releases));
    values.insert(QStringLiteral("release_p99_ms"), bench::percentile(m_releases, 0.99));
    values.insert(QStringLiteral("release_max_ms"), bench::percentile(m_releases, 1));

    // The comparison is last, because it blocks the window for seconds and needs as much memory again.
    qsizetype wrong = 0;
    (void)QTest::qWaitFor([&] { return (wrong = differences()) == 0; }, 60'000);

    const auto valueOf = [&values](QStringView key) { return values.value(key).toDouble(bench::notMeasured); };
    std::vector<bench::Goal> goals;
    if (changesPerSecond <= usualChangesPerSecond) {
        goals = {
            { "share of the requested rate", valueOf(u"changes_per_s") / changesPerSecond, 0.97,
                bench::Goal::Kind::AtLeast },
            { "frame p99 ms", valueOf(u"frame_p99_ms"), 33 },
            { "longest input wait ms", valueOf(u"wait_max_ms"), 50 },
            { "force-release p99 ms", valueOf(u"release_p99_ms"), 250 },
            { "memory after the backlog to initial memory", settledMb / m_initialMb, 2 },
        };
    }
    goals.push_back({ "wrong locks at the end", double(wrong), 0 });

    const char* name = m_view == u"search" ? "traffic while a search is typed" : "traffic while rows are scrolled";
    return bench::report(name, values, goals);
}

/// A recorder-like `watch --json >/dev/null` with 100 000 locks.
bool commandLineMemory()
{
    auto server = SandboxServer::start();
    if (!server)
        return false;
    constexpr quint32 locks = 100'000;
    fill((*server)->socketPath(), locks);
    QProcess program;
    program.setStandardOutputFile(QProcess::nullDevice());
    program.start(cliPath(),
        { QStringLiteral("--uri"), QStringLiteral("unix://") + (*server)->socketPath(), QStringLiteral("--match"),
            QStringLiteral("lock:*"), QStringLiteral("--pace"), QStringLiteral("full"), QStringLiteral("watch"),
            QStringLiteral("--json"), QStringLiteral("--duration"), QStringLiteral("15") });
    double most = 0;
    (void)QTest::qWaitFor(
        [&] {
            most = std::max(most, bench::residentMb(QString::number(program.processId())));
            return program.state() == QProcess::NotRunning;
        },
        40'000);
    return bench::report("watch --json with 100 000 locks", { { QStringLiteral("locks"), qint64(locks) } },
        { { "resident MB", program.exitCode() == 0 && most > 0 ? most : bench::notMeasured, 89 } });
}

bool inWindow(quint32 locks, int seconds, int changesPerSecond)
{
    auto server = SandboxServer::start();
    if (!server)
        return false;
    fill((*server)->socketPath(), locks);
    Live live(**server, locks);
    const bool small = live.load();
    return seconds > 0 ? live.run(seconds, changesPerSecond) && small : small;
}

} // namespace

int main(int argc, char** argv)
{
    if (argc == 6 && qstrcmp(argv[1], "--traffic") == 0)
        return makeTraffic(QString::fromLocal8Bit(argv[2]), QByteArray(argv[3]).toUInt(), QByteArray(argv[4]).toInt(),
            QByteArray(argv[5]).toInt());
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    keepHeapSmall();
    const QApplication application(argc, argv);
    if (argc > 1) {
        const int seconds = argc > 2 ? QByteArray(argv[2]).toInt() : usualSeconds;
        const int changesPerSecond = argc > 3 ? QByteArray(argv[3]).toInt() : usualChangesPerSecond;
        return inWindow(QByteArray(argv[1]).toUInt(), seconds, changesPerSecond) ? 0 : 1;
    }

    const bool isWindowGood = inWindow(usualLocks, usualSeconds, usualChangesPerSecond);
    return commandLineMemory() && isWindowGood ? 0 : 1;
}
