// SPDX-License-Identifier: GPL-3.0-or-later
// The CPU time of the real program while it shows 200 active lock groups, offscreen. The server has default settings.
// Each group has one acquisition a second, and each hold lasts half a second. The window records and evaluates alerts,
// as it does by default. LOCKSCOPE_BENCH_VIEW=table measures the All view instead of Groups.
#include "bench/benchreport.h"
#include "bench/processcpu.h"
#include "memory/recordingplace.h"
#include "recording/holdstatistics.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>
#include <QUuid>

#include <thread>

using namespace lockscope;

namespace {

constexpr int groups = 200;
constexpr int settlingSeconds = 25;
constexpr int measuredSeconds = 30;

/// Digits would make two names one group.
QByteArray keyOfHold(int hold)
{
    const int group = hold % groups;
    return QByteArray("lock:team-") + char('a' + group / 26) + char('a' + group % 26) + ':' + QByteArray::number(hold);
}

void work(BlockingClient& client, int& hold, int seconds)
{
    auto due = std::chrono::steady_clock::now();
    for (const int end = hold + seconds * groups; hold < end; ++hold) {
        client.run({ "SET", keyOfHold(hold), QUuid::createUuid().toByteArray(QUuid::Id128), "NX", "PX", "30000" });
        if (hold >= groups / 2)
            client.run({ "DEL", keyOfHold(hold - groups / 2) });
        std::this_thread::sleep_until(due += std::chrono::microseconds(1'000'000 / groups));
    }
}

/// Shows that the window was watching, from its recording.
double recordedGroups(const ConnectionSpec& spec)
{
    Result<Recording> recording = Recording::open(existingRecording({ spec }));
    return recording ? double(statisticsOf(historyOf(*recording, {}), HistoryGrouping::Group).size())
                     : bench::notMeasured;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    SandboxServer::Options options;
    options.notifyFlags.clear();
    const auto server = SandboxServer::start(options);
    const QTemporaryDir home;
    if (!server || !home.isValid())
        return 1;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(home.path()));
    qputenv("XDG_DATA_HOME", QFile::encodeName(home.path()));
    if (qEnvironmentVariable("LOCKSCOPE_BENCH_VIEW") == u"table") {
        QSettings settings(home.filePath(QStringLiteral("lockscope/lockscope.ini")), QSettings::IniFormat);
        settings.setValue(QStringLiteral("window/panels"), QByteArray(R"({"view":"all"})"));
    }
    QProcess program;
    program.start(guiPath(), { (*server)->spec().redactedUri() });
    if (!program.waitForStarted())
        return 1;
    BlockingClient client((*server)->socketPath());
    int hold = 0;
    work(client, hold, settlingSeconds);
    const double before = bench::cpuSecondsOf(program.processId());
    QElapsedTimer timer;
    timer.start();
    work(client, hold, measuredSeconds);
    const double percent = (bench::cpuSecondsOf(program.processId()) - before) * 1e5 / bench::elapsedMs(timer);
    const double megabytes = bench::residentMb(QString::number(program.processId()));
    program.terminate();
    program.waitForFinished();
    const bool met = bench::report("200 active groups", { { QStringLiteral("resident_mb"), megabytes } },
        { { "groups seen", recordedGroups((*server)->spec()), groups, bench::Goal::Kind::AtLeast },
            { "% of a core", percent, 11 } });
    return met ? 0 : 1;
}
