// SPDX-License-Identifier: GPL-3.0-or-later
// How much of the truth a recording holds. Real redis-py workers log 300 short holds of their own while
// `lockscope-cli record` runs on loopback, with default server settings and with keyspace notifications.
#include "bench/benchreport.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/historyreferee.h"
#include "support/testprograms.h"

#include <QCoreApplication>

using namespace lockscope;
using namespace lockscope::historytruth;
using namespace Qt::StringLiterals;

namespace {

constexpr int patienceMs = 60'000;
constexpr int wantedHolds = 300;

/// Acquires a lock and waits until the recording has it, as it then has everything before it.
bool awaitRecorded(CliFixture& cli, const QString& recording, const QByteArray& key)
{
    cli.ask({ "SET", key, "7f9c2ba4e88f827d616045507605853e", "EX", "600" });
    const QStringList history { u"history"_s, u"--json"_s, u"--in"_s, recording, QString::fromLatin1(key) };
    return QTest::qWaitFor([&] { return cli.run(history).out.contains("still_held"); }, patienceMs);
}

QList<LoggedHold> runWorkers(CliFixture& cli)
{
    QProcess workers;
    workers.start(
        testPython(), { sourceDir("/tests/integration/loggingworkers.py"), cli.server().socketPath(), u"1"_s });
    QByteArray log;
    const auto hasEnough = [&] { return (log += workers.readAllStandardOutput()).count('\n') >= wantedHolds; };
    if (!QTest::qWaitFor(hasEnough, patienceMs))
        return {};

    workers.closeWriteChannel();
    const auto isOver = [&] {
        return workers.state() == QProcess::NotRunning && cli.ask({ "KEYS", "lock:stock:*" }).isEmpty();
    };
    if (!QTest::qWaitFor(isOver, patienceMs))
        return {};
    return holdsInLog(CliResult { 0, log + workers.readAllStandardOutput(), {} }.lines());
}

bool measure(const char* name, bool hasNotifications)
{
    CliFixture cli(cliPath());
    if (!hasNotifications)
        cli.ask({ "CONFIG", "SET", "notify-keyspace-events", "" });
    const QString recording = cli.path(u"a.lockrec"_s);
    const std::unique_ptr<QProcess> recorder = cli.start({ u"record"_s, u"--uri"_s, cli.uri(), u"--out"_s, recording });

    const bool hasStarted = awaitRecorded(cli, recording, "lock:first") && awaitRecorded(cli, recording, "lock:second");
    const QList<LoggedHold> truth = hasStarted ? runWorkers(cli) : QList<LoggedHold>();
    const bool hasEnded = awaitRecorded(cli, recording, "lock:last") && awaitRecorded(cli, recording, "lock:very-last");
    const QList<QJsonObject> history = cli.run({ u"history"_s, u"--json"_s, u"--in"_s, recording }).lines();
    recorder->kill();
    recorder->waitForFinished();

    const HistoryScore score = HistoryReferee(history, {}, hasNotifications).score(truth);
    const double holds = hasEnded && !truth.isEmpty() ? double(truth.size()) : bench::notMeasured;
    return bench::report(name, { { u"holds"_s, holds }, { u"share_with_holder"_s, score.named / holds } },
        { { "share of holds with the right ending", score.right / holds, 0.98, bench::Goal::Kind::AtLeast },
            { "share of holds absent outside a gap", double(score.unreported.size()) / holds, 0.01 } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const bool withDefaults = measure("history of short holds, default settings", false);
    const bool withNotifications = measure("history of short holds, notifications", true);
    return withDefaults && withNotifications ? 0 : 1;
}
