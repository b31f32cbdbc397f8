// SPDX-License-Identifier: GPL-3.0-or-later
// The recorder is killed again and again while a lock changes hands every few milliseconds: what that costs, and
// whether the time without a recorder is told as one gap each. Usage: bench_kills [times]
#include "bench/benchreport.h"
#include "recording/lockhistory.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QThread>

#include <csignal>

using namespace lockscope;

namespace {

constexpr int usualKills = 20;
constexpr int patienceMs = 20'000;

qint64 wallMs() { return QDateTime::currentMSecsSinceEpoch(); }

/// When the lock was last seen to change hands.
qint64 lastChangeMs(const QString& file)
{
    Result<Recording> recording = Recording::open(file);
    HistoryQuery query;
    query.key = "lock:beat";
    const LockHistory history = recording ? historyOf(*recording, query) : LockHistory();
    return history.intervals.empty() ? 0 : history.intervals.back().fromMs;
}

void changeHands(CliFixture& cli)
{
    static quint64 holder = 0;
    cli.ask({ "SET", "lock:beat", "worker-" + QByteArray::number(++holder) + ":1:main", "PX", "600000" });
    QThread::msleep(2);
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const int kills = argc > 1 ? QByteArray(argv[1]).toInt() : usualKills;
    CliFixture cli(cliPath());
    const QString file = cli.path(QStringLiteral("killed.lockrec"));
    std::vector<double> lost;
    std::vector<double> opened;
    for (int i = 0; i < kills; ++i) {
        const auto recorder = cli.start(
            { QStringLiteral("record"), QStringLiteral("--enable-notifications"), QStringLiteral("--out"), file });
        const qint64 startedMs = wallMs();
        while (lastChangeMs(file) < startedMs && wallMs() < startedMs + patienceMs)
            changeHands(cli);
        const qint64 endMs = wallMs() + 100 + QRandomGenerator::global()->bounded(700);
        while (wallMs() < endMs)
            changeHands(cli);
        const qint64 killedMs = wallMs();
        ::kill(pid_t(recorder->processId()), SIGKILL);
        recorder->waitForFinished();
        const qint64 lastMs = lastChangeMs(file);
        lost.push_back(double(killedMs - lastMs));
        QElapsedTimer timer;
        timer.start();
        Result<Recording> recording = Recording::open(file);
        const bool isThere = recording && !recording->at(lastMs).snapshot.locks.empty();
        opened.push_back(isThere ? bench::elapsedMs(timer) : bench::notMeasured);
    }
    Result<Recording> recording = Recording::open(file);
    const LockHistory history = recording ? historyOf(*recording, {}) : LockHistory();
    const bool met = bench::report("R2 killed recorders", { { QStringLiteral("kills"), kills } },
        { { "ms lost at worst", bench::percentile(lost, 1), 250 },
            { "ms to open it at worst", bench::percentile(opened, 1), 1000 },
            { "gaps less than there were", double(kills - 1) - double(history.gaps.size()), 0 },
            { "gaps more than there were", double(history.gaps.size()) - double(kills - 1), 0 } });
    return met ? 0 : 1;
}
