// SPDX-License-Identifier: GPL-3.0-or-later
// `lockscope-cli diagnose NAME`: how soon a terminal shows the first matches among a million keys, and how long the
// search of a week's recording takes.
#include "bench/benchreport.h"
#include "bench/recordedweek.h"
#include "recording/search/recordingsearch.h"
#include "support/buildpaths.h"
#include "support/pseudoterminal.h"
#include "support/tracefixture.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>

using namespace lockscope;

namespace {

constexpr double goalSeconds = 3;

bool measureKeys()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "DEBUG", "POPULATE", "1000000", "cache:page", "16" });
    fixture.client.run({ "SET", "job-lock:default:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "EX", "3600" });
    PseudoTerminal terminal(200, 40);
    QElapsedTimer timer;
    timer.start();
    const auto process = terminal.start(
        cliPath(), QStringLiteral("diagnose weekly-invoice --no-trace").split(u' '), fixture.cli.environment());
    const double seconds = terminal.waitFor("job-lock:default") ? double(timer.elapsed()) / 1000 : bench::notMeasured;
    process->kill();
    process->waitForFinished();
    return bench::report("search, one lock of 1 000 000 keys", {}, { { "first match, s", seconds, goalSeconds } });
}

/// 40 events a second. The only match is the oldest hold, so the whole file has to be read.
bool measureRecording()
{
    constexpr quint32 eventsPerSecond = 40;
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("week.lockrec"));
    if (!bench::provideWeek(file, eventsPerSecond))
        return false;
    QElapsedTimer timer;
    timer.start();
    Result<Recording> recording = Recording::open(file);
    const bool isFound
        = recording && !searchRecording(*recording, LockQuery::ofArgument("weekly-invoice")).matches.isEmpty();
    const double seconds = isFound ? double(timer.elapsed()) / 1000 : bench::notMeasured;
    return bench::report("search, the oldest hold of a week's recording",
        { { QStringLiteral("events_per_second"), qint64(eventsPerSecond) },
            { QStringLiteral("bytes"), QFileInfo(file).size() } },
        { { "first match, s", seconds, goalSeconds } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const bool areKeysFound = measureKeys();
    return measureRecording() && areKeysFound ? 0 : 1;
}
