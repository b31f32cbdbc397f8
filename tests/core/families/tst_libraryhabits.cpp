// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/nextsteps.h"
#include "assessment/rules/multilocks.h"
#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "support/steppedclock.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// What verdicts and advice make of the knowledge that families have about their libraries.
class LibraryHabitsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRuntimeLockIsAbandonedOnlyWithoutItsJob();
    void noReleaseIsSuggestedWhileTheJobExists();
    void aMultiLockIsReportedWhole();
    void rolesFollowFromWhatTheLibraryWrites();

private:
    [[nodiscard]] LockRecord lock(const QByteArray& key, const char* family, const QByteArray& token, qint64 ttlMs);
    [[nodiscard]] LockRecord runtimeLock(JobState job);
    [[nodiscard]] static Problem blocking(const LockRecord& lock);

    SteppedClock m_clock;
    quint32 m_slots = 0;
};

/// Held for ten minutes. A negative TTL is none.
LockRecord LibraryHabitsTest::lock(const QByteArray& key, const char* family, const QByteArray& token, qint64 ttlMs)
{
    LockRecord record;
    record.id = { ++m_slots, 1 };
    record.key = key;
    record.token = token;
    record.type = KeyType::Hash;
    record.family = FamilyRegistry::instance().byName(family);
    record.confidence = 1.0F;
    record.firstSeen = record.verifiedAt = m_clock.now();
    record.acquiredAt = m_clock.now() - 10min;
    record.deadline = ttlMs < 0 ? noDeadline : m_clock.now() + Milliseconds(ttlMs);
    record.state = ttlMs < 0 ? LockState::NoTtl : LockState::Held;
    return record;
}

LockRecord LibraryHabitsTest::runtimeLock(JobState job)
{
    LockRecord record = lock("shop:uniquejobs:" + QByteArray(32, 'b') + ":RUN:LOCKED", "sidekiq-unique-jobs",
        "7f9c2ba4e88f827d61604550", -1);
    LockDoubts doubts;
    doubts.job = job;
    record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    return record;
}

Problem LibraryHabitsTest::blocking(const LockRecord& lock)
{
    Problem problem = Problem::of(Rule::NoHandover, TraceSeverity::Warning, TraceCertainty::Observed);
    problem.keys = { lock.key };
    problem.locks = { lock };
    return problem;
}

void LibraryHabitsTest::aRuntimeLockIsAbandonedOnlyWithoutItsJob()
{
    QCOMPARE(jobStorePrefixOf(runtimeLock(JobState::Unknown)).value_or("none"), QByteArray("shop:"));
    for (const JobState job : { JobState::Unknown, JobState::Sought, JobState::Found })
        QVERIFY(!assess(runtimeLock(job), m_clock.now()).problem);
    QVERIFY(assess(runtimeLock(JobState::Missing), m_clock.now()).problem == ProblemKind::Abandoned);

    // Without a known namespace there is no search, so the age has to decide.
    LockRecord unsearchable = runtimeLock(JobState::Unknown);
    unsearchable.key = "a:b:" + QByteArray(32, 'b') + ":RUN:LOCKED";
    QVERIFY(assess(unsearchable, m_clock.now()).problem == ProblemKind::Abandoned);
}

void LibraryHabitsTest::noReleaseIsSuggestedWhileTheJobExists()
{
    const auto suggestsRelease = [this](JobState job) {
        return std::ranges::any_of(nextSteps(blocking(runtimeLock(job)), {}, 10),
            [](const NextStep& step) { return step.command.contains(u"force-release"); });
    };
    QVERIFY(!suggestsRelease(JobState::Found));
    QVERIFY(suggestsRelease(JobState::Missing));
}

void LibraryHabitsTest::aMultiLockIsReportedWhole()
{
    const QByteArray thread = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61";
    const LockRecord first = lock("account:17", "redisson", thread, 600'000);
    LockRecord otherDatabase = lock("account:3", "redisson", thread, 600'000);
    otherDatabase.database = 1;
    LockDelta delta;
    delta.changed = { first, lock("account:42", "redisson", thread, 600'020), otherDatabase,
        lock("account:1", "redisson", thread + '2', 600'000), lock("account:2", "redisson", thread, 90'000) };
    LockMirror locks;
    locks.apply(delta);

    std::vector<Problem> problems { blocking(first) };
    rules::addMultiLockParts(problems, locks);
    QCOMPARE(problems.front().keys, QByteArrayList({ "account:17", "account:42" }));
    const QString command = nextSteps(problems.front(), {}, 10).value(1).command;
    QVERIFY2(command.contains(u"force-release") && command.contains(u"account:42"), qPrintable(command));

    problems = { blocking(first) };
    problems.front().verdict.liveness = Liveness::Alive;
    rules::addMultiLockParts(problems, locks);
    QCOMPARE(problems.front().keys.size(), 1);
}

void LibraryHabitsTest::rolesFollowFromWhatTheLibraryWrites()
{
    const auto roleOfKey = [](const QByteArray& key, const QByteArray& value) {
        return knownRoleOf(key, FamilyRegistry::instance().recognise({ key, value, 30'000 }).id).role;
    };
    QCOMPARE(roleOfKey("process_cleanup", "1"), LockRole::Throttle);
    QCOMPARE(roleOfKey("lock:process_cleanup", "1"), LockRole::Mutex);
    for (const char* scheduler : { "4711", "3f2b8c1e7a4d4e6f9b0a1c2d3e4f5a6b", "scheduler-1" })
        QCOMPARE(roleOfKey("rq:scheduler-lock:default", scheduler), LockRole::Leader);
}

QTEST_GUILESS_MAIN(LibraryHabitsTest)
#include "tst_libraryhabits.moc"
