// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemfinder.h"
#include "support/tracedcapture.h"

#include <QTest>

using namespace lockscope;

namespace {

/// What happens in each second of a trace.
struct ScriptTraffic {
    int silentCalls = 0;
    int workingCalls = 0;
    int ownCalls = 0;
    int failedCalls = 0;
    QByteArray code {}; ///< of one error reply
    int errorSeconds = 10; ///< for how long the errors continue
    int rejectedSteps = 0;
    QByteArrayList healthCheck {}; ///< a further call that runs no command
};

/// The messages of the blind spots about scripts. Also checks that the diagnosis has no problem.
QString scriptSpotsOf(const ScriptTraffic& traffic)
{
    TracedCapture capture(QStringLiteral("node"));
    capture.command(TracedCapture::client(9), { "CLIENT", "SETNAME", "lockscope" });
    ScriptErrorCounts counts { 500, { { "ERR", 900 } } };
    capture.node().setErrorCounts(counts);
    for (int second = 0; second < 10; ++second, capture.wait(1000)) {
        for (int call = 0; call < traffic.silentCalls + traffic.ownCalls; ++call)
            capture.script(TracedCapture::client(call < traffic.silentCalls ? 1 : 9), { "probe" }, {}, {});
        for (int call = 0; call < traffic.workingCalls; ++call)
            capture.script(TracedCapture::client(1), { "probe" }, {}, { { "TIME" } });
        if (!traffic.healthCheck.isEmpty())
            capture.command(TracedCapture::client(2), traffic.healthCheck);
        if (second < traffic.errorSeconds) {
            counts.failedCalls += traffic.failedCalls;
            counts.rejectedSteps += traffic.rejectedSteps;
            counts.byCode[traffic.code] += traffic.code.isEmpty() ? 0 : std::max(traffic.rejectedSteps, 1);
        }
        capture.node().setErrorCounts(counts);
    }

    const TraceReport trace = capture.report();
    const ProblemReport diagnosis = ProblemFinder().diagnose(&trace, { steadyNow(), capture.nowMs() });
    QStringList messages(std::ssize(diagnosis.problems), QStringLiteral("problem"));
    for (const QList<BlindSpot> spots = diagnosis.coverage.blindSpots(); const BlindSpot& spot : spots) {
        if (spot.kind == BlindSpot::Kind::UnparsedInput)
            messages += spot.message;
    }
    return messages.join(u'\n');
}

QString hiddenScriptsText()
{
    return QStringLiteral("the MONITOR output contains script calls, but not the commands that the scripts ran");
}

bool saysBoth(const ScriptTraffic& traffic, const char* errors)
{
    const QString spots = scriptSpotsOf(traffic);
    return !spots.contains(u'\n')
        && spots.startsWith(
            hiddenScriptsText() + u", and the server's error counts rose (" + QString::fromLatin1(errors) + u')');
}

} // namespace

class SilentScriptsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void stoppedScriptsAreOneBlindSpot();
    void workingScriptsDoNotHideThem();
    void hiddenScriptsAreNotSaidToFail();
    void errorsOfOtherCommandsDoNotCount();
    void errorsOfARateLimiterDoNotCount();
    void aRateLimiterDoesNotHideDeniedScripts();
    void aScriptThatIsLoadedIsNotStopped();
    void errorsOfLockscopeDoNotCount();
    void readsTheFailedCalls();
};

void SilentScriptsTest::stoppedScriptsAreOneBlindSpot()
{
    QVERIFY(saysBoth({ .silentCalls = 1, .failedCalls = 1, .code = "ERR" }, "ERR +10"));
    QVERIFY(saysBoth({ .silentCalls = 1, .failedCalls = 1, .code = "NOPERM", .errorSeconds = 1 }, "NOPERM +1"));
    QVERIFY(saysBoth({ .silentCalls = 1, .failedCalls = 1 }, "failed_calls +10")); // a code of the script's own
    QVERIFY(saysBoth({ .silentCalls = 1, .code = "ERR", .rejectedSteps = 1 }, "ERR +10")); // redis.pcall()
}

void SilentScriptsTest::workingScriptsDoNotHideThem()
{
    QVERIFY(saysBoth({ .silentCalls = 1, .workingCalls = 5, .failedCalls = 1, .code = "ERR" }, "ERR +10"));
    QVERIFY(saysBoth({ .silentCalls = 1, .workingCalls = 5, .code = "ERR", .rejectedSteps = 1 }, "ERR +10"));
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .workingCalls = 5 }), QString());
    QCOMPARE(scriptSpotsOf({ .workingCalls = 5, .failedCalls = 1, .code = "ERR" }), QString());
}

void SilentScriptsTest::hiddenScriptsAreNotSaidToFail()
{
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1 }), hiddenScriptsText());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 5, .code = "ERR", .rejectedSteps = 1 }), hiddenScriptsText());
}

void SilentScriptsTest::errorsOfOtherCommandsDoNotCount()
{
    // A script returns early, and each new connection sends a command that the server does not know.
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .workingCalls = 5, .code = "ERR" }), QString());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .code = "ERR" }), hiddenScriptsText());

    // A client is denied far more commands than the script has calls.
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .workingCalls = 5, .code = "NOPERM", .rejectedSteps = 9 }), QString());
}

void SilentScriptsTest::aScriptThatIsLoadedIsNotStopped()
{
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .workingCalls = 1, .failedCalls = 1, .code = "NOSCRIPT" }), QString());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 2, .failedCalls = 1, .code = "NOSCRIPT" }), hiddenScriptsText());
    QVERIFY(saysBoth({ .silentCalls = 1, .failedCalls = 1, .code = "NOSCRIPT" }, "NOSCRIPT +10"));
}

void SilentScriptsTest::errorsOfLockscopeDoNotCount()
{
    QCOMPARE(scriptSpotsOf({ .workingCalls = 1, .ownCalls = 1, .failedCalls = 1, .code = "ERR" }), QString());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .ownCalls = 1, .failedCalls = 1 }), hiddenScriptsText());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .code = "NOPERM", .errorSeconds = 1, .rejectedSteps = 1 }),
        hiddenScriptsText());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .rejectedSteps = 1 }), hiddenScriptsText());
}

void SilentScriptsTest::readsTheFailedCalls()
{
    const ScriptErrorCounts counts
        = failedCallsIn("cmdstat_eval:calls=9,usec=1,usec_per_call=0.1,rejected_calls=7,failed_calls=2\r\n"
                        "cmdstat_get:calls=9,usec=1,usec_per_call=0.1,rejected_calls=4,failed_calls=5\r\n"
                        "cmdstat_client|setinfo:calls=9,usec=1,usec_per_call=0.1,rejected_calls=8,failed_calls=8\r\n"
                        "cmdstat_fcall:calls=9,usec=1,usec_per_call=0.1,rejected_calls=0,failed_calls=1\r\n");
    QCOMPARE(counts.failedCalls, 3);
    QCOMPARE(counts.rejectedSteps, 4);
    QCOMPARE(failedCallsIn("cmdstat_eval:calls=9,usec=1,usec_per_call=0.1\r\n").failedCalls, 0);
}

void SilentScriptsTest::errorsOfARateLimiterDoNotCount()
{
    for (const QByteArrayList& healthCheck : QList<QByteArrayList> { { "EVAL", "return 1", "0" },
             { "EVAL", "return 1", "1", "probe" }, { "EVALSHA", QByteArray(40, 'c'), "0" } }) {
        for (const int limited : { 1, 3, 5 }) {
            QCOMPARE(
                scriptSpotsOf({ .workingCalls = 5, .failedCalls = limited, .code = "ERR", .healthCheck = healthCheck }),
                QString());
        }
    }

    // A script with keys returns early, far more or far less often than the rate limiter refuses a request.
    QCOMPARE(scriptSpotsOf({ .silentCalls = 1, .workingCalls = 5, .failedCalls = 4, .code = "ERR" }), QString());
    QCOMPARE(scriptSpotsOf({ .silentCalls = 4, .workingCalls = 5, .failedCalls = 1, .code = "ERR" }), QString());
}

void SilentScriptsTest::aRateLimiterDoesNotHideDeniedScripts()
{
    QVERIFY(saysBoth(
        { .silentCalls = 1, .workingCalls = 5, .failedCalls = 4, .code = "ERR", .rejectedSteps = 1 }, "ERR +10"));
    // More calls fail than have run a command.
    QVERIFY(saysBoth({ .silentCalls = 2, .workingCalls = 3, .failedCalls = 5, .code = "ERR" }, "ERR +10"));
}

QTEST_GUILESS_MAIN(SilentScriptsTest)
#include "tst_silentscripts.moc"
