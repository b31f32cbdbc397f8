// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/rules/multilocks.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/jobs/jobstore.h"
#include "families/libraryhabits.h"
#include "families/librarysection.h"
#include "families/lockrole.h"
#include "families/separatelocks.h"
#include "support/steppedclock.h"

#include <QFile>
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
    void aRenewedLockJoinsNoRelease();
    void aBriefHoldIsNoPartOfAMultiLock();
    void aHolderIsSilentOnlyAfterItsLibrarysInterval();
    void rolesFollowFromWhatTheLibraryWrites();
    void theShippedSectionsAreValid();
    void aFaultyEntryIsReported();
    void noRenewalIsMissedWhereNoneIsExpected();
    void adviceNamesTheLibrarysSetting();
    void eachFieldKeepsItsOwnAge();
    void oneFieldCanBeReleased();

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
    rules::addMultiLockParts(problems, locks, m_clock.now());
    QCOMPARE(problems.front().keys, QByteArrayList({ "account:17", "account:42" }));
    const QString command = nextSteps(problems.front(), {}, 10).value(1).command;
    QVERIFY2(command.contains(u"force-release") && command.contains(u"account:42"), qPrintable(command));

    problems = { blocking(first) };
    problems.front().verdict.liveness = Liveness::Alive;
    rules::addMultiLockParts(problems, locks, m_clock.now());
    QCOMPARE(problems.front().keys.size(), 2);
    for (const QList<NextStep> steps = nextSteps(problems.front(), {}, 10); const NextStep& step : steps)
        QVERIFY2(!step.command.contains(u"force-release"), qPrintable(step.command));
}

void LibraryHabitsTest::aRenewedLockJoinsNoRelease()
{
    const QByteArray thread = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61";
    const LockRecord fixed = lock("account:17", "redisson", thread, 29'000);
    LockRecord renewed = lock("report", "redisson", thread, 29'000);
    HoldEvidence evidence;
    evidence.lastSign = m_clock.now() - 1s;
    evidence.renewalInterval = 10s;
    renewed.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
    LockDelta delta;
    delta.changed = { fixed, renewed };
    LockMirror locks;
    locks.apply(delta);
    std::vector<Problem> problems { blocking(fixed) };
    rules::addMultiLockParts(problems, locks, m_clock.now());
    QCOMPARE(problems.front().keys, QByteArrayList { "account:17" });
}

void LibraryHabitsTest::aBriefHoldIsNoPartOfAMultiLock()
{
    const QByteArray thread = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61";
    const LockRecord leaked = lock("account:17", "redisson", thread, 29'000);
    LockRecord brief = lock("brief", "redisson", thread, 29'800);
    brief.acquiredAt = m_clock.now() - 200ms;
    LockRecord ofUnknownAge = lock("unknown", "redisson", thread, 29'800);
    ofUnknownAge.acquiredAt = unknownTime;

    // The watchdog renews all locks of the thread at once, however young they are.
    LockRecord renewed = lock("renewed", "redisson", thread, 29'900);
    renewed.acquiredAt = brief.acquiredAt;
    HoldEvidence evidence;
    evidence.lastSign = m_clock.now() - 100ms;
    renewed.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));

    LockDelta delta;
    delta.changed = { leaked, brief, renewed, ofUnknownAge, lock("part", "redisson", thread, 29'000) };
    LockMirror locks;
    locks.apply(delta);
    const auto keysIf = [&](Liveness liveness) {
        std::vector<Problem> problems { blocking(leaked) };
        problems.front().verdict.heldFor = 10min;
        problems.front().verdict.liveness = liveness;
        rules::addMultiLockParts(problems, locks, m_clock.now());
        return problems.front().keys;
    };
    QCOMPARE(keysIf(Liveness::Alive), QByteArrayList({ "account:17", "part" }));
    QCOMPARE(keysIf(Liveness::Silent), QByteArrayList({ "account:17", "unknown", "part" }));
}

void LibraryHabitsTest::aHolderIsSilentOnlyAfterItsLibrarysInterval()
{
    const auto livenessAfter = [this](Milliseconds ttl, Milliseconds quiet) {
        LockRecord record = lock("redbeat::lock", "redbeat", "53de5e9a040a11f2836b02fc00000001", (ttl - quiet).count());
        record.lease = ttl - quiet;
        record.setIdleSeconds(quiet / 1s);
        return assess(record, m_clock.now()).liveness;
    };
    QVERIFY(livenessAfter(1500s, 99s) == Liveness::Unknown);
    QVERIFY(livenessAfter(1500s, 310s) == Liveness::Unknown);
    QVERIFY(livenessAfter(1500s, 460s) == Liveness::Silent);
    QVERIFY(livenessAfter(150s, 50s) == Liveness::Silent); // a scheduler that ticks every 30 s
}

void LibraryHabitsTest::rolesFollowFromWhatTheLibraryWrites()
{
    const auto roleOfKey = [](const QByteArray& key, const QByteArray& value) {
        return knownRoleOf(key, FamilyRegistry::instance().recognise({ key, value, 30'000 }).id).role;
    };
    QCOMPARE(roleOfKey("process_cleanup", "1"), LockRole::Throttle);
    for (const char* prefix : { "bull", "{bull}", "bullmq", "shop:bull" })
        QCOMPARE(roleOfKey(prefix + QByteArray(":mail:de:welcome"), "7"), LockRole::QueuedJob);
    QCOMPARE(roleOfKey("lock:page:de:7", "1"), LockRole::Mutex);
    QCOMPARE(roleOfKey("lock:process_cleanup", "1"), LockRole::Mutex);
    for (const char* scheduler : { "4711", "3f2b8c1e7a4d4e6f9b0a1c2d3e4f5a6b", "scheduler-1" })
        QCOMPARE(roleOfKey("rq:scheduler-lock:default", scheduler), LockRole::Leader);
    const QByteArray name = "3f2b8c1e7a4d4e6f9b0a1c2d3e4f5a6b";
    QCOMPARE(roleOfKey("shop:scheduler-lock:default", name), LockRole::Leader);
    QCOMPARE(roleOfKey("taskq:api:scheduler-lock:delayed", "Ncbc1xCSyIqSmTQVIi_6-Q"), LockRole::Mutex);
    for (const QByteArray& prefix : QByteArrayList { "rq", "shop" }) {
        QCOMPARE(roleOfKey(prefix + ":clean_registries:default", "1"), LockRole::Mutex);
        QCOMPARE(roleOfKey(prefix + ":clean_groups", "1"), LockRole::Throttle);
    }
    QCOMPARE(roleOfKey("arq:in-progress:nightly:1790000000123", "1"), LockRole::Schedule);
    QCOMPARE(roleOfKey("arq:in-progress:order:1790000000456", "1"), LockRole::Mutex);
    QCOMPARE(knownRoleOf("huey.r.shop.shop.lock.sync", FamilyId::None).source, RoleSource::Family);
    QCOMPARE(knownRoleOf("huey.r.shop.7f9c2ba4", FamilyId::None).source, RoleSource::Observed);
}

void LibraryHabitsTest::theShippedSectionsAreValid()
{
    QFile file(QStringLiteral(":/families/shipped.conf"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QList<int> faultyLines;
    const std::vector<LibrarySection> sections = parseLibrarySections(file.readAll(), faultyLines);
    QCOMPARE(faultyLines, QList<int>());
    QByteArrayList described;
    for (const LibrarySection& section : sections) {
        QVERIFY2(!section.families.isEmpty() || !section.keys.empty(), section.name.constData());
        for (const QByteArray& family : section.families) {
            QVERIFY2(FamilyRegistry::instance().byName(family) != FamilyId::None, family.constData());
            QVERIFY2(!section.keys.empty() || !described.contains(family), family.constData());
        }
        described += section.keys.empty() ? section.families : QByteArrayList();
    }
    for (const JobStore& store : jobStores()) {
        const auto usesStore = [&store](const LibrarySection& section) { return section.habits.jobs == &store; };
        QVERIFY2(std::ranges::any_of(sections, usesStore), store.name);
    }
}

void LibraryHabitsTest::aFaultyEntryIsReported()
{
    QList<int> faultyLines;
    const std::vector<LibrarySection> sections = parseLibrarySections(
        "[family a]\ntoken = any\n[library b]\nkey = *\n"
        "renewal = often\nlease = 30s\njobs = cron\nrole = boss\nmixes-jobs = no\ncolor = red\nkey = [\nwords\n",
        faultyLines);
    QCOMPARE(sections.size(), size_t(1));
    QCOMPARE(faultyLines, QList<int>({ 5, 6, 7, 8, 9, 10, 11, 12 }));
}

void LibraryHabitsTest::noRenewalIsMissedWhereNoneIsExpected()
{
    const auto mentionsRenewal = [this](const QByteArray& key, const char* family, qint64 ttlMs) {
        LockRecord record = lock(key, family, "1", ttlMs);
        record.setIdleSeconds(600);
        record.lease = Milliseconds(std::max<qint64>(ttlMs, 0));
        return livenessText(record, assess(record, m_clock.now()), m_clock.now()).contains(u"renewal");
    };
    QVERIFY(!mentionsRenewal("arq:in-progress:7", "arq", 600'000));
    QVERIFY(!mentionsRenewal("app:laravel-queue-overlap:Sync", "plain", 600'000));
    QVERIFY(!mentionsRenewal("qo_import", "celery-once", 600'000)); // by the family's own description
    QVERIFY(!mentionsRenewal("lock:import", "plain", -1));
    QVERIFY(mentionsRenewal("lock:import", "plain", 600'000));
    QVERIFY(mentionsRenewal("import", "redisson", 600'000));
}

void LibraryHabitsTest::adviceNamesTheLibrarysSetting()
{
    const auto advice = [](const Problem& problem) {
        QString text;
        for (const QList<NextStep> steps = nextSteps(problem, {}, 10); const NextStep& step : steps)
            text += step.text;
        return text;
    };
    const QByteArray token = "x7Kq2mZp9Lw4Rt8B";
    QVERIFY(advice(blocking(lock("app:laravel-queue-overlap:Sync", "laravel", token, -1))).contains(u"expireAfter"));
    QVERIFY(advice(blocking(lock("products~lock", "plain", "", -1))).contains(u"lockTtlFunction"));
    QVERIFY(advice(blocking(lock("import", "redisson", token, -1))).contains(u"always sets a TTL"));
    QVERIFY(advice(blocking(lock("huey.r.shop.shop.lock.sync", "plain", "1", -1))).contains(u"lock_task"));
    QVERIFY(habitsOf(lock("arq:in-progress:7", "arq", "1", 600'000)).ttlSetting.contains(u"func(timeout)"));
    const FamilyRegistry& registry = FamilyRegistry::instance();
    QVERIFY(QByteArray(registry.family(registry.byName("rq")).facts().afterwards).contains("recreates the key"));
    LockRecord guessed = lock("import", "laravel", token, -1);
    guessed.confidence = 0.5F;
    QVERIFY(!advice(blocking(guessed)).contains(u"Laravel"));

    // These problems have no current hold.
    for (const Rule rule : { Rule::RepeatedExpiry, Rule::RepeatedRun }) {
        Problem problem = Problem::of(rule, TraceSeverity::Warning, TraceCertainty::Observed);
        problem.keys = { "job-lock:default:mail" };
        problem.values.family = FamilyRegistry::instance().byName("shedlock");
        QVERIFY(advice(problem).contains(rule == Rule::RepeatedRun ? u"lockAtLeastFor" : u"lockAtMostFor"));
    }
}

void LibraryHabitsTest::eachFieldKeepsItsOwnAge()
{
    LockRecord hash = lock("huey.results.shop", "huey", "shop.lock.sync", -1);
    hash.acquiredAt = unknownTime;
    const LockReading three { .holders = { { "shop.lock.a" }, { "shop.lock.b" }, { "shop.lock.sync" } } };
    const LockReading two { .holders = { { "shop.lock.b" }, { "shop.lock.sync" } } };
    for (const LockReading& reading : { two, three }) {
        m_clock.advance(1min);
        QCOMPARE(compareSeparateLocks(hash, reading), HolderChange::Others);
        setHolders(hash, oldestFieldFirst(hash, reading), 1min, { m_clock.now() });
    }
    const auto ages = [this](const LockRecord& record) {
        QStringList texts;
        for (const std::vector<SharedLock> all = withSeparateLocks({ record }); const SharedLock& one : all)
            texts += separateLockName(*one) + u'=' + QString::number(one->heldFor(m_clock.now()) / 1min);
        return texts.join(u' ');
    };
    QCOMPARE(ages(hash), u"sync=2 b=1 a=0");

    const LockReading younger { .holders = { { "shop.lock.a" }, { "shop.lock.b" } } };
    QCOMPARE(compareSeparateLocks(hash, younger), HolderChange::Replaced);
    LockRecord next = lock(hash.key, "huey", {}, -1);
    setHolders(next, younger, 0ms, { m_clock.now(), 0, true });
    keepAgesOfFields(next, hash);
    QCOMPARE(ages(next), u"b=1 a=0");
}

void LibraryHabitsTest::oneFieldCanBeReleased()
{
    LockRecord hash = lock("huey.results.shop", "huey", "shop.lock.sync", -1);
    setHolders(hash, { .holders = { { "shop.lock.sync" }, { "shop.lock.a" } } }, 0ms);
    const QString command = nextSteps(blocking(hash), {}, 10).value(1).command;
    QVERIFY2(command.contains(u"force-release") && command.contains(tokenFingerprint("shop.lock.sync")),
        qPrintable(command));
}

QTEST_GUILESS_MAIN(LibraryHabitsTest)
#include "tst_libraryhabits.moc"
