// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/respframe.h"
#include "lab/model/strategyregistry.h"
#include "support/checkedlocks.h"

using namespace lockscope;
using namespace lockscope::checkedlocks;

/// The checks of the built-in strategies.
class StrategyChecksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void framesEndWhereTheirValuesDo();
    void strategiesAreJudged_data();
    void strategiesAreJudged();
    void aCounterexampleIsTheSameOnEveryRun();
};

void StrategyChecksTest::framesEndWhereTheirValuesDo()
{
    const QByteArrayList frames { "+OK\r\n", "$-1\r\n", "$4\r\na\r\nb\r\n", "*2\r\n*0\r\n_\r\n",
        "%1\r\n+a\r\n~1\r\n#t\r\n", "|1\r\n+a\r\n:1\r\n,1.5\r\n", ">1\r\n=5\r\ntxt:a\r\n", "ping\r\n" };
    for (const QByteArray& frame : frames) {
        QCOMPARE(respFrameLength(QByteArray(frame + ":1\r\n")), frame.size());
        for (qsizetype size = 0; size < frame.size(); ++size)
            QCOMPARE(respFrameLength(frame.left(size)), 0);
    }
    QCOMPARE(respFrameLength("$x\r\n"), -1);
    QCOMPARE(respCommandWords("*2\r\n$3\r\nget\r\n$2\r\n\r\n\r\n"), QByteArrayList({ "GET", "\r\n" }));
    QCOMPARE(respCommandWords("del  k\r\n"), QByteArrayList({ "DEL", "k" }));
}

void StrategyChecksTest::strategiesAreJudged_data()
{
    QTest::addColumn<QByteArray>("strategy");
    QTest::addColumn<Findings>("findings");
    const QMap<QByteArray, Findings> unsafe {
        { "unsafe-ignore-reply", { { "exclusion", Mistake::IgnoresRefusal } } },
        { "unsafe-get-del", { { "interrupted_release", Mistake::ReleaseNotAtomic } } },
        { "unsafe-no-ttl", { { "ttl", Mistake::NoTtl } } },
        { "unsafe-setnx-expire", { { "interrupted_acquire", Mistake::TtlSetSeparately } } },
        { "unsafe-extend", { { "late_renewal", Mistake::UncheckedRenewal } } },
        { "unsafe-short-ttl", { { "ttl", Mistake::TtlTooShort } } },
    };
    for (const auto& strategy : strategies()) {
        const QByteArray name = strategy->facts().name;
        QCOMPARE(unsafe.contains(name), !strategy->facts().isSafe);
        QTest::newRow(name.constData()) << name << unsafe.value(name);
    }
}

void StrategyChecksTest::strategiesAreJudged()
{
    QFETCH(const QByteArray, strategy);
    QFETCH(const Findings, findings);
    StressConfig config = sandboxConfig(findStrategy(strategy)->facts().usesQuorum ? 3 : 1);
    config.strategy = strategy;

    const QList<LockCheck> checks = runChecks(config);
    compareFindings(checks, findings);
    if (findings.isEmpty())
        QCOMPARE(untestedNames(checks), "");
    QCOMPARE(std::ranges::any_of(checks, &LockCheck::overlapsWithoutFault), strategy == "unsafe-ignore-reply");
}

void StrategyChecksTest::aCounterexampleIsTheSameOnEveryRun()
{
    StressConfig config = sandboxConfig(1);
    config.strategy = "unsafe-get-del";
    const QList<LockCheck> checks = runChecks(config);
    const auto failed = std::ranges::find(checks, CheckResult::Failed, &LockCheck::result);
    QVERIFY(failed != checks.end());

    QCOMPARE(stepsText(*failed),
        QStringLiteral("A acquires the lock. SET key <token> NX PX <ttl_ms> → OK\n"
                       "A begins its 'release' operation, and pauses before it gets a reply. GET key\n"
                       "The lab ends the lease on the server, as if the TTL had elapsed.\n"
                       "B acquires the lock. SET key <token> NX PX <ttl_ms> → OK\n"
                       "A resumes.\n"
                       "A releases the lock, and reports success. DEL key → 1\n"
                       "B's lock is gone, although B still holds it."));
}

QTEST_GUILESS_MAIN(StrategyChecksTest)
#include "tst_strategychecks.moc"
