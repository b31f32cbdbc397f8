// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releaseplanner.h"

#include <QTest>

using namespace lockscope;

class ReleasePlannerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyAReleaseMayAffectAnotherHolder();
    void otherKeysAreIncludedUpToTheLimit();
    void noOtherConnectionReplacesTheSelectedOne();

private:
    /// A lock that was shown with the token `shown`, and was then read with `found`.
    [[nodiscard]] static ReleaseCandidate candidate(const QByteArray& shown, const QByteArray& found)
    {
        ReleaseCandidate lock;
        lock.seen.key = "lock:a";
        lock.seen.token = shown;
        lock.found.exists = lock.found.hasToken = true;
        lock.found.token = found;
        lock.look = shown == found ? ReleaseCandidate::Look::Same : ReleaseCandidate::Look::HolderChanged;
        return lock;
    }
};

void ReleasePlannerTest::onlyAReleaseMayAffectAnotherHolder()
{
    ReleasePlanner planner;
    const ReleaseCandidate changed = candidate("first", "second");
    QCOMPARE(planner.forecast(changed).outcome, ReleaseOutcome::HolderChanged);
    planner.setAim(ReleaseAim::Whoever);
    QCOMPARE(planner.forecast(changed).outcome, ReleaseOutcome::Released);
    QVERIFY(planner.targetsOf(changed).constFirst().anyToken);
    ReleaseAct act;
    act.act = LockAct::Shorten;
    planner.setAct(act);
    QVERIFY(!planner.forecast(changed).isSent());
    QCOMPARE(planner.targetsOf(changed).constFirst().expectedToken, QByteArray("first"));
}

void ReleasePlannerTest::otherKeysAreIncludedUpToTheLimit()
{
    ReleasePlanner planner;
    ReleaseCandidate lock = candidate("token", "token");
    lock.found.together = { "lock:b", "lock:c" };
    QCOMPARE(planner.targetsOf(lock).size(), 1);
    planner.includeOtherKeys(3);
    QCOMPARE(planner.expectedOutcomes(lock).size(), 3);
    planner.includeOtherKeys(2);
    QCOMPARE(planner.expectedOutcomes(lock).size(), 1);
    QCOMPARE(planner.forecast(lock).outcome, ReleaseOutcome::Refused);
}

void ReleasePlannerTest::noOtherConnectionReplacesTheSelectedOne()
{
    ReleasePlanner planner;
    ReleaseAct act;
    act.act = LockAct::KillConnection;
    act.client.id = 7;
    planner.setAct(act);
    ClientSeen other;
    other.id = 8;
    planner.confirmClient({ other, act.client });
    QCOMPARE(planner.act().client.id, act.client.id);
    planner.confirmClient({ other });
    QVERIFY(planner.lacksConnection());
}

QTEST_GUILESS_MAIN(ReleasePlannerTest)
#include "tst_releaseplanner.moc"
