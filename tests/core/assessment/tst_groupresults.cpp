// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemtext.h"
#include "assessment/results/heldgroups.h"
#include "assessment/results/leadtext.h"
#include "assessment/thresholds.h"
#include "base/text/cellwidth.h"
#include "families/declared/familyfile.h"
#include "families/model/lockholders.h"
#include "families/suggestedgroup.h"
#include "problemlines/decisionfacts.h"
#include "problemlines/normalgroup.h"
#include "problems/incidenttracker.h"
#include "problems/observationperiod.h"
#include "problems/problemtally.h"
#include "reports/diagnosis/polledreport.h"
#include "reports/diagnosis/wordwrap.h"
#include "reports/diagnosisreport.h"
#include "reports/timeline/timelinenotes.h"
#include "support/assessedlocks.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopeGuard>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr const char* resultToken = "7f9c2ba4e88f827d616045507605853e";

LockRecord& putIdleLock(
    AssessedLocks& locks, const QByteArray& key, std::chrono::seconds idle, qint64 ttlMs = 7'200'000)
{
    LockRecord& lock = locks.put(key, resultToken, ttlMs);
    lock.setIdleSeconds(idle.count());
    return lock;
}

/// A complete observation of 70 s that has just ended.
ProblemReport resultsOf(AssessedLocks& locks, const QByteArrayList& keys, const QList<RememberedGroup>& remembered = {})
{
    std::vector<SharedLock> held;
    for (const QByteArray& key : keys)
        held.emplace_back(locks.shown(key));
    ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    report.coverage = Coverage::complete();
    report.duration = 70s;
    report.memory = std::make_shared<const Recollection>(Recollection { .groups = remembered });
    report.groups = locks.finder.account().groups(held, nullptr, report.takenAt);
    addGroupResults(report, locks.finder, held, nullptr);
    return report;
}

/// The reason or else the result of each group, in order.
QString resultWords(const ProblemReport& report)
{
    QStringList words;
    for (const GroupSummary& group : report.groups)
        words += group.result == GroupResult::Unverified ? leadReasonName(group.lead.cause)
                                                         : groupResultName(group.result);
    return words.join(u' ');
}

/// A job that ran once a minute until `agoMs` before now.
RememberedGroup rememberedJob(const AssessedLocks& locks, qint64 agoMs)
{
    const qint64 nowMs = locks.now().wallMs;
    return { .pattern = "lock:job:*",
        .keys = { "lock:job:9" },
        .acquisitions = 9,
        .releases = 9,
        .longestReleasedMs = 300,
        .lastAcquiredMs = nowMs - agoMs,
        .periodMs = 60'000,
        .watchedUntilMs = nowMs - 70'000 };
}

} // namespace

/// What the scenarios cannot stage: memory, job records, the order of leads, and their text.
class GroupResultsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRegularJobThatStopsIsALead();
    void aGapInMemoryDoesNotMakeAJobOverdue();
    void rememberedExpiriesAreALead();
    void expiriesOfSimilarNamesAreOneEntry();
    void memoryKnowsTheUsualHold();
    void aMissingJobIsNeverExcused();
    void theTraceKnowsAnOldFieldOfABusyHash();
    void eachFieldIsALockOfItsOwn();
    void aStalledJobIsALeadForAnHour();
    void anOuterLockThatEndsEarlyIsALead();
    void aRenewingHolderHidesNoEarlierExpiry();
    void anAllClearNeedsAGroup();
    void theReportBeginsWithItsAnswerAndHasThreeLeads();
    void keysAndCommandsStayWhole();
    void chineseIsBrokenBetweenLetters();
    void onlyAnObservedWarningEndsAPeriod();
    void aHazardFollowsWhatHappened();
    void polledKeysAreFactsInEveryFormat();
    void theBareGroupIsNoPatternAndAnswersNoName();
    void aContinuousWatchKeepsTheOldestHolds();
    void aReleasedFlagIsNoPossibleLock();
    void aFieldOfARefusingHashIsNoAllClear();
    void errorsWithoutAKeyNeverReplaceAnExpiry();
    void aFindingTellsOfLaterExpiries();
    void thePreselectedRoleSettlesItsLead();
    void aCountOfUnreadLocksIsUnconfirmed();
};

void GroupResultsTest::aRegularJobThatStopsIsALead()
{
    AssessedLocks locks;
    const ProblemReport stopped = resultsOf(locks, {}, { rememberedJob(locks, 200'000) });
    QCOMPARE(resultWords(stopped), u"stopped");
    QVERIFY(leadText(stopped.groups.first(), stopped).facts.contains(u"at least 3 m 20 s"));
    QCOMPARE(resultWords(resultsOf(locks, {}, { rememberedJob(locks, 75'000) })), u"working");
    locks.acquire("lock:job:10", resultToken, 30'000);
    QCOMPARE(resultWords(resultsOf(locks, { "lock:job:10" }, { rememberedJob(locks, 200'000) })), u"working");
}

void GroupResultsTest::aGapInMemoryDoesNotMakeAJobOverdue()
{
    AssessedLocks locks;
    RememberedGroup job = rememberedJob(locks, 600'000);
    job.watchedUntilMs = job.lastAcquiredMs + 10'000;
    QCOMPARE(resultWords(resultsOf(locks, {}, { job })), u"working");
}

void GroupResultsTest::rememberedExpiriesAreALead()
{
    AssessedLocks locks;
    RememberedGroup job = rememberedJob(locks, 75'000);
    job.expiries = 2;
    job.expiredKeys = { "lock:job:4" };
    const ProblemReport report = resultsOf(locks, {}, { job });
    QCOMPARE(resultWords(report), u"unbalanced");
    QCOMPARE(report.groups.first().keys, job.expiredKeys);
    QVERIFY(leadText(report.groups.first(), report).facts.startsWith(u"2 of 11 holds expired"));
    // One observed expiry would be a lead, so more remembered ones are too, unless the name explains them.
    job.releases = 0;
    job.expiries = 9;
    QCOMPARE(resultWords(resultsOf(locks, {}, { job })), u"unbalanced");
    job.pattern = "cooldown:mail:*";
    job.keys = job.expiredKeys = { "cooldown:mail:4" };
    QCOMPARE(resultWords(resultsOf(locks, {}, { job })), u"expected");
}

void GroupResultsTest::expiriesOfSimilarNamesAreOneEntry()
{
    AssessedLocks locks;
    int users = 0;
    const auto endHolds = [&](int count, LockEventKind ending) {
        QByteArrayList keys;
        for (; keys.size() < count; ++users)
            keys += QByteArray("lock:user:lis") + char('k' + users / 10) + char('k' + users % 10);
        for (const QByteArray& key : std::as_const(keys))
            locks.acquire(key, resultToken, 10'000);
        locks.publish();
        locks.clock.advance(ending == LockEventKind::Expired ? 10s : 1s);
        for (const QByteArray& key : std::as_const(keys))
            locks.end(key, ending);
        locks.publish();
    };

    endHolds(15, LockEventKind::Expired);
    QCOMPARE(leadsOf(resultsOf(locks, {}), 100).size(), 15);

    endHolds(1, LockEventKind::Expired);
    endHolds(20, LockEventKind::Released);
    ProblemReport report = resultsOf(locks, {});
    const QList<GroupSummary> leads = leadsOf(report, 100);
    QCOMPARE(leads.size(), 1);
    QCOMPARE(leadText(leads.first(), report, {}).subject, u"lock:user:*");
    QCOMPARE(leads.first().lead.count, 16);
    QCOMPARE(leads.first().lead.total, 36);
    QVERIFY(report.problems.empty());
    QCOMPARE(report.groups.size(), 36);

    for (int round = 0; round < 3; ++round)
        endHolds(10, LockEventKind::Expired);
    report = resultsOf(locks, {});
    QCOMPARE(report.problems.size(), 1U);
    QVERIFY(problemSubject(report.problems.front()).endsWith(u"like lock:user:*"));
    QVERIFY(leadsOf(report, 100).isEmpty());

    // The releases must clearly outnumber the twenty that came between two expiries.
    for (int round = 0; round < threshold::conclusiveReleases; ++round) {
        users = 0;
        endHolds(21, LockEventKind::Released);
    }
    locks.clock.advance(2min);
    QVERIFY(resultsOf(locks, {}).problems.front().hasEnded());
}

void GroupResultsTest::memoryKnowsTheUsualHold()
{
    AssessedLocks locks;
    putIdleLock(locks, "lock:job:10", 40s);
    QCOMPARE(resultWords(resultsOf(locks, { "lock:job:10" })), u"expected");
    RememberedGroup job = rememberedJob(locks, 75'000);
    QCOMPARE(resultWords(resultsOf(locks, { "lock:job:10" }, { job })), u"open_hold");
    putIdleLock(locks, "lock:job:10", 10min);
    job.longestReleasedMs = 480'000;
    QCOMPARE(resultWords(resultsOf(locks, { "lock:job:10" }, { job })), u"working");
}

void GroupResultsTest::aMissingJobIsNeverExcused()
{
    for (const JobState state : { JobState::Missing, JobState::Found }) {
        AssessedLocks locks;
        const QByteArray key = "laravel_unique_job:App\\Jobs\\Export";
        LockDoubts doubts;
        doubts.job = state;
        putIdleLock(locks, key, 10min).extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        QCOMPARE(resultWords(resultsOf(locks, { key })), state == JobState::Missing ? u"job_record" : u"expected");
    }
}

void GroupResultsTest::theTraceKnowsAnOldFieldOfABusyHash()
{
    for (const qint64 heldMs : { 65'000, 1000 }) {
        AssessedLocks locks;
        locks.put("huey.results.shop", "shop.lock.sync", -1).type = KeyType::Hash;
        const std::vector<SharedLock> held { locks.shown("huey.results.shop") };
        TracedLock field = locks.traced("huey.results.shop", heldMs, 0);
        field.failedAttempts = field.refusalsOnHold = 1;
        const TraceReport trace = locks.report({ field });
        ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
        report.groups = locks.finder.account().groups(held, &trace, report.takenAt);
        addGroupResults(report, locks.finder, held, &trace);
        QCOMPARE(resultWords(report), heldMs > 1000 ? u"open_hold" : u"expected");
    }
}

void GroupResultsTest::eachFieldIsALockOfItsOwn()
{
    AssessedLocks locks;
    const QByteArray key = "huey.results.shop";
    LockRecord& hash = locks.put(key, "shop.lock.sync-invoices", -1);
    hash.type = KeyType::Hash;
    hash.family = FamilyRegistry::instance().byName("huey");
    hash.ageDoubt = AgeDoubt::Rewritten;
    locks.clock.advance(70s);
    setHolders(hash, { .holders = { { hash.token }, { "shop.lock.refresh-prices" } } }, 0ms, { locks.clock.now() });

    // The long holds of other fields do not excuse this one.
    const RememberedGroup others { .pattern = key, .keys = { key }, .releases = 5, .longestReleasedMs = 59'000 };
    const ProblemReport report = resultsOf(locks, { key }, { others });
    QCOMPARE(resultWords(report), u"open_hold");
    QCOMPARE(report.groups.first().lead.count, 1);
    QVERIFY(leadText(report.groups.first(), report).facts.contains(u"sync-invoices"));

    for (const char* name : { "sync-invoices", "refresh-prices" }) {
        ProblemReport own = report;
        const QueryAnswer answer
            = answerQuery(own, QueryMatcher(LockQuery::ofArgument(name)), locks.finder, { locks.shown(key) }, nullptr);
        const bool isStuck = QByteArray(name) == "sync-invoices";
        QCOMPARE(resultWords(own), isStuck ? u"open_hold" : u"working");
        QCOMPARE(resultWords(answer.unrelated), isStuck ? u"" : u"open_hold");
    }
}

void GroupResultsTest::aStalledJobIsALeadForAnHour()
{
    for (const qint64 agoMs : { 600'000, 7'200'000 }) {
        AssessedLocks locks;
        locks.status.stalledJobs = { { .key = "bull:audit:1:lock", .atMs = locks.now().wallMs - agoMs } };
        locks.publish();
        QCOMPARE(resultWords(resultsOf(locks, {})), agoMs == 600'000 ? u"job_record" : u"");
    }
}

void GroupResultsTest::anOuterLockThatEndsEarlyIsALead()
{
    // `pause`: until the inner lock is acquired again. `isNested`: the outer lock is acquired again first.
    const auto outerResult = [](const QByteArray& token, Milliseconds pause, bool isNested) {
        AssessedLocks locks;
        locks.acquire("lock:flow", token, -1);
        locks.acquire("lock:task", token, -1);
        locks.clock.advance(1s);
        locks.end("lock:task", LockEventKind::Released);
        locks.end("lock:flow", LockEventKind::Released);
        locks.clock.advance(pause);
        if (isNested)
            locks.acquire("lock:flow", token, -1);
        locks.acquire("lock:task", token, -1);
        locks.clock.advance(4s);
        locks.end("lock:task", LockEventKind::Released);
        locks.publish();
        const QList<GroupSummary> leads = leadsOf(resultsOf(locks, {}));
        return leads.isEmpty() ? QByteArray() : leads.first().keys.first();
    };
    QCOMPARE(outerResult("web-1:18653:main", 20ms, false), "lock:flow");
    QCOMPARE(outerResult("web-1:18653:main", 20ms, true), "");
    QCOMPARE(outerResult("web-1:18653:main", 10s, false), "");
    QCOMPARE(outerResult("1", 20ms, false), "");
}

void GroupResultsTest::aRenewingHolderHidesNoEarlierExpiry()
{
    for (const bool hasExpired : { true, false }) {
        AssessedLocks locks;
        const QByteArray key = "lock:export";
        RememberedGroup earlier { .pattern = key, .keys = { key }, .lastExpiredMs = locks.now().wallMs };
        earlier.expiredKeys = hasExpired ? earlier.keys : QByteArrayList();
        locks.finder.remember(std::make_shared<const Recollection>(Recollection { .groups = { earlier } }), {});
        locks.acquire(key, resultToken, 300'000);
        locks.clock.advance(40s);
        locks.ledger.add(locks.report({ locks.renewedBy(locks.traced(key, 40'000, 1), "worker-b", 1000) }));
        locks.publish();
        const std::vector<Problem> problems = locks.finder.diagnose(nullptr, locks.now()).problems;
        QCOMPARE(problems.size(), size_t(hasExpired ? 2 : 1));
        QCOMPARE(problems.back().kind, hasExpired ? ProblemKind::Lost : ProblemKind::Blocking);
        QCOMPARE(problems.back().severity, hasExpired ? TraceSeverity::Info : TraceSeverity::Warning);
    }
}

void GroupResultsTest::anAllClearNeedsAGroup()
{
    AssessedLocks locks;
    const auto windowText = [&locks](ProblemReport report) {
        report.wasTraced = true;
        return tallySentence(ProblemCounter().count(report, Health::Live, false, locks.clock.now()));
    };
    QCOMPARE(answerText(resultsOf(locks, {})), u"No lock activity was seen in 1 m 10 s.");
    QCOMPARE(windowText(resultsOf(locks, {})), u"No lock activity has been seen.");
    putIdleLock(locks, "lock:young", 1s);
    QCOMPARE(answerText(resultsOf(locks, { "lock:young" })), u"No problems found.");
    QCOMPARE(windowText(resultsOf(locks, { "lock:young" })), u"No problems found.");
    putIdleLock(locks, "lock:old", 1h);
    const ProblemReport report = resultsOf(locks, { "lock:young", "lock:old" });
    QCOMPARE(answerText(report), u"No problem was proven, but 1 of 2 lock groups could not be verified.");
    QCOMPARE(windowText(report), answerText(report));
}

void GroupResultsTest::theReportBeginsWithItsAnswerAndHasThreeLeads()
{
    AssessedLocks locks;
    const QByteArrayList keys { "lock:a", "lock:b", "lock:c", "lock:habit:1", "lock:habit:2", "lock:habit:3",
        "lock:habit:4" };
    for (qsizetype i = 0; i < keys.size(); ++i)
        putIdleLock(locks, keys[i], std::chrono::minutes(10 + i));
    const Incident incident { resultsOf(locks, keys, { rememberedJob(locks, 200'000) }), {}, {} };
    const QString text = incidentToText(incident, false);
    QVERIFY2(text.startsWith(u"No problem was proven, but 5 of 5 lock groups"), qPrintable(text));
    QCOMPARE(text.split(u'\n').filter(QStringLiteral(". Unverified")),
        QStringLiteral("1. Unverified  lock:job:9;2. Unverified  lock:c;3. Unverified  lock:b").split(u';'));
    QCOMPARE(text.count(u"   However   "), 3);
    QCOMPARE(text.count(u"   To decide "), 3);
    QVERIFY(!incidentToText(incident, true).contains(u"force-release"));
    for (const char* name : { "a.md", "a.html" })
        QVERIFY(incidentFileContents(incident, QLatin1StringView(name)).contains("5. Unverified  lock:habit:*"));
    const QJsonDocument json = QJsonDocument::fromJson(incidentToJson(incident));
    QCOMPARE(json[u"result"].toString(), u"unverified");
    QCOMPARE(json[u"unverified_count"].toInt(), 5);
    QCOMPARE(json[u"groups"][4][u"reason"].toString(), u"open_hold");
    QCOMPARE(json[u"groups"][4][u"keys"][0].toString(), u"lock:habit:4");
}

void GroupResultsTest::keysAndCommandsStayWhole()
{
    for (const QByteArray& key :
        { QByteArray("lock:the weekly invoice run"), QByteArray("lock:" + QByteArray(120, 'x')) }) {
        AssessedLocks locks;
        putIdleLock(locks, key, 1h);
        const Incident incident { resultsOf(locks, { key }), {}, {} };
        const QString whole = incidentToText(incident, false);
        QCOMPARE(whole.count(QLatin1StringView(key)), 3); // the title, the command and the table
        for (int cells = 30; cells <= 100; ++cells) {
            const QString text = incidentToText(incident, false, cells);
            QCOMPARE(text.count(QLatin1StringView(key)), 3);
            QCOMPARE(text.simplified(), whole.simplified());
            for (const QStringList lines = text.left(text.indexOf(u"GROUP")).split(u'\n'); const QString& line : lines)
                QVERIFY2(cellWidth(line) <= cells || line.contains(QLatin1StringView(key)), qPrintable(line));
        }
    }
}

void GroupResultsTest::chineseIsBrokenBetweenLetters()
{
    WordWrap wrap(10);
    wrap.keepWhole(QStringLiteral("锁:订单"));
    QCOMPARE(wrap.line({}, QStringLiteral("请检查锁:订单是否过期。")), QStringLiteral("请检查\n锁:订单是\n否过期。\n"));
}

void GroupResultsTest::onlyAnObservedWarningEndsAPeriod()
{
    for (const qint64 ttlMs : { -1, 7'200'000 }) {
        AssessedLocks locks;
        ObservationPeriod period(45s, locks.clock);
        LockDelta delta;
        delta.status.completeness.complete = true;
        delta.changed = { putIdleLock(locks, "lock:a", 1h, ttlMs) };
        period.take(delta);
        locks.clock.advance(40s);
        QCOMPARE(period.isSettled(false), ttlMs < 0);
        period.finish();
        QVERIFY(period.isSettled(false) && period.remaining() == 0s);
    }
    ProblemReport earlier;
    earlier.problems = { Problem::of(Rule::WorkOutlastsTtl, TraceSeverity::Warning, TraceCertainty::Observed) };
    QVERIFY(hasObservedWarning(earlier, 20s));
    earlier.problems.front().verdict.findingAge = 5min;
    QVERIFY(!hasObservedWarning(earlier, 20s));
}

void GroupResultsTest::aHazardFollowsWhatHappened()
{
    AssessedLocks locks;
    putIdleLock(locks, "lock:a", 1h);
    ProblemReport report = resultsOf(locks, { "lock:a" });
    QCOMPARE(resultWords(report), u"open_hold");

    Problem hazard = Problem::of(Rule::Misuse, TraceSeverity::Warning, TraceCertainty::Observed);
    hazard.keys = { "lock:a" };
    hazard.finding.emplace().kind = TraceFinding::Kind::NonAtomicRelease;
    hazard.finding->keys = hazard.keys;
    hazard.finding->clients = { TracedClient { "10.0.3.7:4711", {}, {}, {}, {} } };
    report.problems = { hazard };
    report.groups.first().keys.clear();
    addGroupResults(report, locks.finder, { locks.shown("lock:a") }, nullptr);
    QCOMPARE(resultWords(report), u"open_hold");
    QVERIFY(!hasObservedWarning(report, 20s));

    const Incident incident { report, {}, {} };
    const QString text = incidentToText(incident, false);
    QVERIFY2(text.contains(u"\n1. Unverified") && text.contains(u"\n2. Misuse"), qPrintable(text));
    QCOMPARE(incident.outcome().exitCode(), 5);
    const NotedDiagnosis noted = TimelineNotes().addDiagnosis(incident, 1, 2);
    QVERIFY(noted.harmSentences().isEmpty() && noted.leads.size() == 1 && noted.hazardSentences().size() == 1);
}

void GroupResultsTest::polledKeysAreFactsInEveryFormat()
{
    AssessedLocks locks;
    Incident incident { resultsOf(locks, {}), {}, {} };
    const TracedClient worker { "10.0.3.7:4711", "worker-1", {}, {}, {} };
    incident.diagnosis.polledKeys = {
        { .key = "mq:active",
            .kind = PollKind::Test,
            .command = "LLEN",
            .perSecond = 13,
            .clients = { worker },
            .idleSeconds = 1500 },
        { .key = QByteArray("session:") + resultToken, .command = "GET", .perSecond = 1, .clients = { worker } },
    };
    QCOMPARE(incident.outcome().exitCode(), 0);
    const PolledKey swapped { .key = "flag", .kind = PollKind::RefusedWrite, .command = "GETSET", .perSecond = 1 };
    QVERIFY(polledKeyText(swapped).startsWith(u"flag: GETSET without an effect"));

    const NotedDiagnosis noted = TimelineNotes().addDiagnosis(incident, 1, 2);
    QCOMPARE(noted.polled.size(), 2);
    QVERIFY(noted.polled.first().startsWith(u"mq:active: LLEN, 13/s, from worker-1 (10.0.3.7:4711); no TTL; idle for"));
    const QString text = incidentToText(incident, false);
    QVERIFY2(text.contains(noted.polled.first()) && text.contains(noted.polled.last()), qPrintable(text));

    for (const QByteArray& report :
        { text.toUtf8(), incidentToJson(incident), incidentFileContents(incident, QStringLiteral("a.md")),
            incidentFileContents(incident, QStringLiteral("a.html")) }) {
        QVERIFY2(report.contains("show mq:active") && !report.contains(resultToken) && !report.contains("force-release")
                && !report.contains("No lock activity"),
            report.constData());
    }

    incident.answer = std::make_shared<QueryAnswer>(QueryAnswer {
        .query = LockQuery::ofArgument("active"), .matches = { { .key = "mq:active", .exists = true } } });
    incident.facts = { { .key = "mq:active" } };
    const QString named = incidentToText(incident, true);
    QVERIFY2(!named.contains(u"no trace has followed"), qPrintable(named));
}

void GroupResultsTest::theBareGroupIsNoPatternAndAnswersNoName()
{
    const GroupSummary lead { .pattern = "*",
        .glob = "*",
        .result = GroupResult::Unverified,
        .lead = { .cause = LeadCause::Expiries },
        .keys = { "193", "196" } };
    const QString command = leadText(lead, {}).command;
    QVERIFY2(command.contains(u"diagnose 193 "), qPrintable(command));

    AssessedLocks locks;
    ObservationPeriod period(70s, locks.clock);
    period.ask(LockQuery::ofArgument("191"));
    LockDelta delta;
    delta.status.completeness.complete = true;
    for (const char* key : { "191", "193", "196" })
        delta.changed.emplace_back(locks.put(key, resultToken, 7'200'000));
    period.take(delta);
    const ProblemReport report = period.report();
    QCOMPARE(report.groups.size(), 1);
    QCOMPARE(report.groups.first().pattern, "191");
    QCOMPARE(report.lockCount, 1U);
    QVERIFY(!period.matcher()->concernsGroup(0, "*"));
}

void GroupResultsTest::aContinuousWatchKeepsTheOldestHolds()
{
    constexpr int count = 1000;
    AssessedLocks locks;
    HeldGroups held;
    LockDelta delta;
    for (int i = 0; i < count; ++i)
        delta.changed.emplace_back(putIdleLock(locks, "lock:job:" + QByteArray::number(i), std::chrono::seconds(i)));
    held.take(delta);
    held.take(delta);
    const LockPlace group(0, "lock:job:*");
    QCOMPARE(held.sample().counts.value(group), count);
    QCOMPARE(std::ssize(held.sample().oldest), mostResultKeys);
    QCOMPARE(held.sample().oldest.front()->key, "lock:job:999");
    delta.removed = { std::exchange(delta.changed, {}).back()->id };
    held.take(delta);
    QCOMPARE(held.sample().counts.value(group), count - 1);
    QCOMPARE(held.sample().oldest.front()->key, "lock:job:998");
    delta.reset = true;
    held.take(delta);
    QVERIFY(held.sample().oldest.empty());
}

void GroupResultsTest::aReleasedFlagIsNoPossibleLock()
{
    for (const TracedLock::State state : { TracedLock::State::Free, TracedLock::State::Unknown }) {
        AssessedLocks locks;
        LockDelta delta;
        delta.status.possibleSample = { { .key = "sync-mutex", .unchangedSince = locks.clock.now() - 65s } };
        locks.finder.take(delta);
        TracedLock flag = locks.traced("sync-mutex", 0, 0);
        flag.state = state;
        flag.acquisitions = flag.releases = 1;
        const TraceReport trace = locks.report({ flag });
        ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
        addGroupResults(report, locks.finder, {}, &trace);
        QCOMPARE(resultWords(report) == u"open_hold", state != TracedLock::State::Free);
    }
}

void GroupResultsTest::aFieldOfARefusingHashIsNoAllClear()
{
    for (const qint64 refusals : { 16, 0 }) {
        AssessedLocks locks;
        LockRecord& hash = locks.put("huey.results.shop", "shop.lock.report", -1);
        hash.type = KeyType::Hash;
        hash.family = FamilyRegistry::instance().byName("huey");
        locks.clock.advance(25s);
        const std::vector<SharedLock> held { locks.shown(hash.key) };
        ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
        report.groups = locks.finder.account().groups(held, nullptr, report.takenAt);
        report.groups.first().refusals = refusals;
        addGroupResults(report, locks.finder, held, nullptr);
        QCOMPARE(resultWords(report), refusals > 0 ? u"open_hold" : u"expected");
    }
}

void GroupResultsTest::errorsWithoutAKeyNeverReplaceAnExpiry()
{
    const auto leadAfter = [](std::chrono::seconds pause) {
        AssessedLocks locks;
        locks.connectTo("run");
        locks.acquire("lock:close", resultToken, 8000);
        locks.clock.advance(8s);
        locks.end("lock:close", LockEventKind::Expired);
        locks.publish();
        locks.clock.advance(pause);
        for (const qint64 sample : { 0, 1, 2 }) {
            locks.status.nodes.first().errors = { 100 + 5 * sample, { { "ERR", 2 * sample } } };
            locks.publish();
        }
        const ProblemReport report = resultsOf(locks, {});
        return QString(resultWords(report) + u": " + leadText(report.groups.first(), report).facts);
    };
    const QString unrelated = leadAfter(150s);
    QVERIFY2(unrelated.startsWith(u"unbalanced: 1 of") && !unrelated.contains(u"ERR"), qPrintable(unrelated));
    const QString recent = leadAfter(5s);
    QVERIFY2(recent.startsWith(u"unbalanced: 1 of") && recent.contains(u"Latest expiry: ")
            && recent.contains(u"replies with error ERR, which may concern other keys"),
        qPrintable(recent));
}

void GroupResultsTest::aFindingTellsOfLaterExpiries()
{
    AssessedLocks locks;
    const auto overrun = [&locks] {
        locks.acquire("lock:payroll", resultToken, 8000);
        locks.clock.advance(8s);
        locks.end("lock:payroll", LockEventKind::Expired);
        locks.publish();
    };
    overrun();
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
    finding.severity = TraceSeverity::Warning;
    finding.keys = { "lock:payroll" };
    TraceReport trace = locks.report({ locks.traced("lock:payroll", 8000, 0) }, { finding });
    IncidentTracker entries;
    ProblemReport first = locks.finder.diagnose(&trace, locks.now());
    entries.update(first);

    // The trace continues, and reports the same finding again.
    locks.clock.advance(30s);
    trace.durationMs += 30'000;
    ProblemReport second = locks.finder.diagnose(&trace, locks.now());
    entries.update(second);
    QCOMPARE(second.problems.at(0).startedAtMs, first.problems.at(0).startedAtMs);

    locks.clock.advance(1min);
    const auto summary = [&] { return problemSummary(locks.finder.diagnose(&trace, locks.now()).problems.at(0)); };
    QVERIFY2(summary().endsWith(u"(observed 1 m 00 s earlier)"), qPrintable(summary()));
    overrun();
    QVERIFY2(summary().contains(u"; latest expiry at ") && !summary().contains(u"earlier"), qPrintable(summary()));
}

void GroupResultsTest::thePreselectedRoleSettlesItsLead()
{
    const QByteArray key = "job-lock:default:weeklyInvoice";
    const auto declare = [](const QByteArray& text) {
        FamilyRegistry::install(
            FamilyRegistry::instance().withDeclared({}, {}, parseFamilyFile(text, {}).groups).value());
    };
    const auto undeclare = qScopeGuard([&declare] { declare({}); });
    AssessedLocks locks;
    putIdleLock(locks, key, 3min, 2'800'000);
    const ProblemReport report = resultsOf(locks, { key });
    QCOMPARE(resultWords(report), u"open_hold");
    QVERIFY(roleContradiction(key, LockRole::Leader, report).contains(u"not being renewed"));
    QVERIFY(!preselectedRole(key, LockRole::Leader, report));
    QVERIFY(!preselectedRole("lock:other", LockRole::Mutex, report));
    declare(declarationOfKeys({ key }, preselectedRole(key, LockRole::Mutex, report).value_or(LockRole::Leader))
                .toLatin1());
    QCOMPARE(resultWords(resultsOf(locks, { key })), u"expected");
}

void GroupResultsTest::aCountOfUnreadLocksIsUnconfirmed()
{
    AssessedLocks locks;
    putIdleLock(locks, "lock:a", std::chrono::minutes(10));
    const Incident read { resultsOf(locks, { "lock:a" }, {}), {}, {} };
    QVERIFY(!incidentToText(read, false).contains(u"unconfirmed"));
    for (const BlindSpot& spot : { unreachableNodeSpot(QStringLiteral("db-1:6379")), unreadableKeysSpot(1) }) {
        Incident unread = read;
        unread.diagnosis.coverage.add(spot);
        QVERIFY(incidentToText(unread, false).section(u'\n', 0, 0).contains(u"unconfirmed"));
    }
}

QTEST_GUILESS_MAIN(GroupResultsTest)
#include "tst_groupresults.moc"
