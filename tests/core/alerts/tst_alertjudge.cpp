// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"
#include "alerts/alertstate.h"
#include "alerts/criticalproblems.h"
#include "alerts/noticejson.h"
#include "assessment/assessment.h"
#include "base/durationtext.h"
#include "base/files/jsonmigration.h"
#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "locks/holdend.h"
#include "locks/ownholds.h"
#include "problems/problemlog.h"
#include "support/buildpaths.h"
#include "support/messagetexts.h"
#include "support/steppedclock.h"
#include "support/testfiles.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>
#include <QTranslator>

#include <algorithm>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

/// A watch of one server, told lock by lock, whose clock is stepped.
class ToldWatch {
public:
    explicit ToldWatch(const QList<AlertRule>& rules = shippedAlertRules())
        : m_judge(std::make_unique<AlertJudge>(AlertSetting { QStringLiteral("10.0.0.5:6379"), {} }))
    {
        m_judge->setRules(rules, moment());
        setLink(LinkState::Ready, false);
    }

    [[nodiscard]] AlertJudge& judge() { return *m_judge; }
    [[nodiscard]] AlertMoment moment() const
    {
        return { m_clock.now(), m_clock.wallNow().toMSecsSinceEpoch() + m_wallSetBy };
    }
    void setWallClockBy(qint64 ms) { m_wallSetBy += ms; }
    void setLink(LinkState link, bool isGapOpen)
    {
        m_delta.status.link = link;
        m_delta.status.gapOpen = isGapOpen;
        m_delta.status.completeness.complete = link == LinkState::Ready && !isGapOpen;
        NodeStatus node;
        node.name = QStringLiteral("10.0.0.5:6379");
        node.identity.runId = link == LinkState::Ready ? m_runId : QByteArray();
        node.link = link;
        node.gapOpen = isGapOpen;
        node.completeness = m_delta.status.completeness;
        m_delta.status.nodes = { node };
    }
    /// A server process with this run ID answers, and the watch has not scanned it yet.
    void connectTo(const QByteArray& runId)
    {
        m_clock.advance(1s);
        m_runId = runId;
        setLink(LinkState::Ready, true);
    }
    /// The link stands, and nothing comes.
    void setSilentSince(std::optional<SteadyTime> since)
    {
        m_delta.status.silentSince = m_delta.status.nodes[0].silentSince = since;
    }
    void setIsRead(bool isRead)
    {
        m_delta.status.completeness.complete = m_delta.status.nodes[0].completeness.complete = isRead;
    }
    void setError(const Error& error) { m_delta.status.error = error; }
    void setPollingObstacle(PollingObstacle obstacle) { m_delta.status.pollingObstacle = obstacle; }
    void setUnreadable(quint64 keys) { m_delta.status.unreadable = keys; }
    void setDroppedChanges() { m_delta.status.hasDroppedChanges = true; }
    void nameServer(const QString& name) { m_delta.status.nodes[0].name = name; }

    LockRecord lock(const QByteArray& key, const QByteArray& token = "worker-7:4711")
    {
        LockRecord record;
        record.id = { quint32(m_slots.value(key, quint32(m_slots.size()))), 1 };
        m_slots.insert(key, record.id.slot);
        record.key = key;
        record.token = token;
        record.confidence = 1;
        record.firstSeen = record.acquiredAt = m_clock.now();
        record.lease = 30s;
        record.deadline = m_clock.now() + 1h;
        record.extras.set(&LockExtras::owner, QString::fromLatin1(token.left(token.indexOf(':'))));
        return record;
    }
    LockRecord withoutTtl(const QByteArray& key, Milliseconds age = 0s)
    {
        LockRecord record = lock(key, "7f9c2ba4e88f827d616045507605853e");
        record.extras.set(&LockExtras::owner, QString());
        record.acquiredAt -= age;
        record.deadline = noDeadline;
        record.state = LockState::NoTtl;
        return record;
    }
    /// Without a TTL, and the connection of its holder has gone.
    LockRecord orphan(const QByteArray& key, const QByteArray& token = "worker-7:4711")
    {
        LockRecord record = lock(key, token);
        record.deadline = noDeadline;
        record.state = LockState::NoTtl;
        LockDoubts doubts;
        doubts.link = HolderLink::Gone;
        doubts.identity = "worker-7";
        doubts.goneSince = doubts.lastConnected = m_clock.now();
        record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        return record;
    }
    /// Its holder has renewed it for a while, and has stopped.
    LockRecord unrenewed(const QByteArray& key, const QByteArray& token = "worker-7:4711")
    {
        LockRecord record = lock(key, token);
        RenewalRhythm rhythm;
        rhythm.periodMs = 10'000;
        rhythm.overdue = rhythm.missed = 2;
        record.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
        return record;
    }
    /// Held far longer than others of its name.
    LockRecord slow(const QByteArray& key, const QByteArray& token = "worker-7:4711")
    {
        LockRecord record = lock(key, token);
        LockDoubts doubts;
        doubts.usualHoldMs = 4000;
        doubts.usualHolds = 200;
        doubts.pattern = "orders:*";
        record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        return record;
    }
    void change(const LockRecord& record) { m_delta.changed.push_back(SharedLock(record)); }
    void remove(const LockRecord& record) { m_delta.removed.push_back(record.id); }
    void reset() { m_delta.reset = true; }
    void tell(LockEventKind kind, const LockRecord& record, bool isCertain = true, LossCause loss = LossCause::None)
    {
        LockEvent event;
        event.atMs = moment().wallMs;
        event.loss = loss;
        event.kind = kind;
        event.family = record.family;
        event.id = record.id;
        event.key = record.key;
        event.token = record.token;
        event.hasToken = true;
        event.certain = isCertain;
        if (kind == LockEventKind::Expired)
            event.hold = HoldSummary::of(record, m_clock.now());
        m_delta.events.push_back(event);
    }
    /// What is told now.
    QList<Notice> take()
    {
        QList<Notice> told = m_judge->take(m_delta, moment());
        m_log.take(m_delta);
        told += takeProblems();
        m_delta.reset = false;
        m_delta.changed.clear();
        m_delta.removed.clear();
        m_delta.events.clear();
        return told;
    }
    QList<Notice> takeProblems()
    {
        const AlertMoment now = moment();
        m_report = m_log.update(m_trace ? &*m_trace : nullptr, { now.now, now.wallMs });
        return m_judge->take(m_report, now);
    }
    [[nodiscard]] const ProblemReport& report() const { return m_report; } ///< the latest
    /// A trace that ends now has found this.
    void trace(const TraceFinding& finding)
    {
        m_trace.emplace();
        m_trace->isFinal = true;
        m_trace->startedMs = moment().wallMs;
        m_trace->findings = { finding };
    }
    void setTroubles(const QList<Error>& troubles) { m_delta.status.troubles = troubles; }
    /// What is told in so much time, in which the judge is asked when it wants to be.
    QList<Notice> wait(Milliseconds time)
    {
        QList<Notice> told = take();
        const SteadyTime end = m_clock.now() + time;
        for (int looks = 0; m_clock.now() < end && looks < 10'000; ++looks) {
            m_clock.advance(
                std::clamp<SteadyTime::duration>(m_judge->nextLook() - m_clock.now(), 1ms, end - m_clock.now()));
            told += m_judge->look(moment());
        }
        return told;
    }
    /// Ends the judge and begins with a new one, which knows what the first has left.
    void restart() { restart(m_judge->rules()); }
    void forgetTrace() { m_trace.reset(); }
    void restart(const QList<AlertRule>& rules) { restart(rules, m_judge->memory(moment())); }
    void restart(QList<AlertRule> rules, const QByteArray& saved)
    {
        QJsonObject state;
        state.insert(u"memory", QJsonDocument::fromJson(saved).object());
        const QJsonObject memory = migratedJson(JsonStore::AlertState, state).value(u"memory").toObject();
        m_judge = std::make_unique<AlertJudge>(AlertSetting { QStringLiteral("10.0.0.5:6379"), {} });
        m_judge->setRules(rules, moment());
        m_judge->remember(memory, moment());
        m_log = ProblemLog(m_clock);
        setLink(LinkState::Connecting, false);
        reset();
    }

private:
    SteppedClock m_clock;
    std::unique_ptr<AlertJudge> m_judge;
    ProblemLog m_log { m_clock };
    ProblemReport m_report;
    QByteArray m_runId;
    std::optional<TraceReport> m_trace;
    LockDelta m_delta;
    QHash<QByteArray, quint32> m_slots;
    qint64 m_wallSetBy = 0;
};

void loseLock(ToldWatch& watch, const LockRecord& lock, LossCause cause)
{
    watch.tell(cause == LossCause::Eviction ? LockEventKind::Evicted : LockEventKind::Forgotten, lock, false, cause);
    watch.remove(lock);
}

Notice noticeOfRule(ToldWatch& watch, const char* rule)
{
    const QList<Notice> notices = watch.judge().notices(watch.moment());
    const auto found = std::ranges::find(notices, QString::fromLatin1(rule), &Notice::rule);
    return found == notices.end() ? Notice() : *found;
}

AlertRule ruleOf(const char* filter, AlertCondition condition = AlertCondition::Any, qint64 number = 0)
{
    AlertRule rule;
    rule.name = QStringLiteral("mine");
    rule.filterText = QString::fromLatin1(filter);
    rule.filter = LockFilter::parse(rule.filterText);
    rule.condition = condition;
    rule.number = number;
    return rule;
}

/// A hold of a mutex library lasts for its whole lease. Returns the messages.
QList<Notice> expireLock(ToldWatch& watch, const QByteArray& key)
{
    LockRecord lock = watch.lock(key, "7f9c2ba4e88f827d616045507605853e");
    lock.extras.set(&LockExtras::owner, QString());
    lock.family = FamilyRegistry::instance().byName("redis-py");
    watch.tell(LockEventKind::Acquired, lock);
    watch.change(lock);
    const QList<Notice> told = watch.wait(30s);
    watch.tell(LockEventKind::Expired, lock);
    watch.remove(lock);
    return told + watch.wait(5s);
}

TraceFinding overlapOn(const QByteArray& key)
{
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::WorkOutlastsTtl;
    finding.severity = TraceSeverity::Critical;
    finding.keys = { key };
    finding.evidence = QStringLiteral("Two clients held the lock.");
    return finding;
}

} // namespace

class TestAlertJudge : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDeadLeadersAlertWaitsForASuccessor();
    void healthyLocksAreSilent();
    void pollingFiresUnlessItIsNormal();
    void unobservedPollingCannotBeTold();
    void aRestartWhilePollingIsHiddenResolvesNothing();
    void aRefusedListOrCountResolvesNothing();
    void stormOfOneHolderIsOneNotice();
    void aKeyIsNoFormat();
    void conditionWithTimeIsPendingFirst();
    void shortTroubleIsNotTold();
    void lostLinkResolvesNothing();
    void gapStopsTheTime();
    void restartRepeatsAndForgetsNothing();
    void restartFindsWhatHasEnded();
    void clockThatIsSetChangesNothing();
    void failoverIsNamedFirst();
    void failoverThatLosesNothingIsSilent();
    void fenceThatGoesBackIsTold();
    void waitersThatAreServedAreNoPile();
    void missingLockIsTold();
    void timeAloneMakesARuleFire();
    void silenceHoldsBackUntilItsEnd();
    void laterTroubleIsNews();
    void ownSuspicionsAreJudged();
    void rulesThatChangeAreUsedAtOnce();
    void longBlindnessIsTold();
    void anOutageNamesEachAddressOnce();
    void silenceCountsFromTheLastAnswer();
    void shortSilenceOfAFirstLookIsNotTold();
    void quorumSeesWithoutOneMaster();
    void severalRulesMakeOneTrueSentence();
    void nextHolderIsNotBlamed();
    void graverTroubleIsToldAgain();
    void otherTroubleOfTheSameLockIsNews();
    void nobodyIsMissedInTheDark();
    void darkTimeStopsTheClockAcrossARestart();
    void waitersOutliveARestart();
    void crowdIsOneNotice();
    void silencedRuleDoesNotSpeak();
    void pendingIsToldToWhoWantsIt();
    void commandMeansThisHolderAlone();
    void ruleThatIsSwitchedOffIsResolved();
    void oneLostLockFires_data();
    void oneLostLockFires();
    void serverIsNotBlamedForOtherTrouble_data() { oneLostLockFires_data(); }
    void serverIsNotBlamedForOtherTrouble();
    void onlyADisconnectExplainsMissedRenewals_data() { oneLostLockFires_data(); }
    void onlyADisconnectExplainsMissedRenewals();
    void furtherLocksHaveAPluralForm();
    void secondLossNamesItsOwnCause();
    void unreadableLocksAreNoAllClear();
    void permissionHintNamesTheConnectedUser();
    void endedHoldKeepsItsDuration();
    void unobservedEndHasNoDuration();
    void resolvedAlertHasTheWholeHold();
    void joinedLockIsAnnouncedOnce();
    void silencedLockIsAnnouncedAfterTheSilence();
    void silencedLockStaysOutOfAFiringAlert();
    void activeAlertsKeepTheirLabelsDuringAnOutage();
    void lockWithoutTtlFiresByItsAge();
    void usualLockWithoutTtlIsOnlyRemarked();
    void repeatedExpiries_data();
    void repeatedExpiries();
    void similarNamesArePooled_data();
    void similarNamesArePooled();
    void droppedChangesLeaveAlertsAlone();
    void everyHoldExpires_data();
    void everyHoldExpires();
    void stateOfTheFirstVersionIsNotSentAgain();
    void ageStopsWhileTheServerIsSilent();
    void restartDoesNotTurnAnUpperBoundIntoALowerBound();
    void aStuckLockRaisesExactlyOneAlert();
    void rolesKeepAlertsQuiet();
    void aNewHoldInheritsNoAlertAcrossARestart();
    void refusedWritesAreOneAlertUntilTheyEnd();
    void aRuleKeepsItsOwnNumberOfExpiries_data();
    void aRuleKeepsItsOwnNumberOfExpiries();
    void aFilterFindsItsLockAmongManyLostOnes();
    void aTraceRaisesTheAlertOfItsExpiries();
    void aFindingIsNotSentAgainAfterARestart();
    void anUpgradeSendsNothingAgain();
    void onlyTheSameServerKeepsAFinding_data();
    void onlyTheSameServerKeepsAFinding();
    void aLossOutlastsTheNextEmptyRestart();
    void anotherServersFlagIsANewHold();
    void anOwnHoldRaisesNoAlert();
};

void TestAlertJudge::aStuckLockRaisesExactlyOneAlert()
{
    for (const auto& [waiters, isOn, expected] :
        { std::tuple(5, true, "blocking"), { 12, true, "waiters" }, { 12, false, "" } }) {
        QList<AlertRule> rules = shippedAlertRules();
        std::ranges::find(rules, AlertCondition::WaitersPile, &AlertRule::condition)->isOn = isOn;
        ToldWatch watch(rules);
        LockRecord record = watch.lock("lock:billing");
        record.acquiredAt -= 20s;
        record.extras.set(&LockExtras::waiters, waiters);
        watch.change(record);
        QStringList fired;
        for (const Notice& notice : watch.wait(5min))
            fired += notice.rule;
        QCOMPARE(fired.join(u' '), QLatin1StringView(expected));
    }
}

void TestAlertJudge::rolesKeepAlertsQuiet()
{
    const auto declare = [](const QByteArray& text) {
        FamilyRegistry::install(
            FamilyRegistry::instance().withDeclared({}, {}, parseFamilyFile(text, {}).groups).value());
    };
    const auto undeclare = qScopeGuard([&declare] { declare({}); });
    declare("[group jobs]\nkey = lock:job:*\nrole = queued_job\n[group poller]\nkey = lock:poller\nrole = leader");
    ToldWatch watch;
    watch.change(watch.withoutTtl("lock:job:1", 1h));
    LockRecord leader = watch.lock("lock:poller");
    leader.extras.set(&LockExtras::waiters, 12);
    leader.renewals = 5;
    watch.change(leader);
    QCOMPARE(watch.wait(10min).size(), 0);
    watch.change(watch.unrenewed("lock:poller"));
    watch.wait(10s);
    QCOMPARE(noticeOfRule(watch, "renewals-missed").state, NoticeState::Firing);
}

void TestAlertJudge::aNewHoldInheritsNoAlertAcrossARestart()
{
    for (const auto& [isSameHold, isSample] :
        { std::pair(true, false), { false, false }, { true, true }, { false, true } }) {
        ToldWatch watch;
        const LockRecord stuck = watch.slow("orders:1", "1");
        watch.change(stuck);
        watch.wait(2min);
        const QByteArray saved = isSample ? fileContents(sourceDir("/tests/core/alerts/memory-1.json"))
                                          : watch.judge().memory(watch.moment());
        watch.wait(5min);
        watch.restart(shippedAlertRules(), saved);
        watch.setLink(LinkState::Ready, false);
        LockRecord found = watch.lock("orders:1", "1");
        found.acquiredAt = unknownTime;
        found.verifiedAt = watch.moment().now;
        found.deadline = isSameHold ? stuck.deadline : found.deadline;
        watch.change(found);
        watch.wait(20s);
        QCOMPARE(noticeOfRule(watch, "held-long").state, isSameHold ? NoticeState::Firing : NoticeState::Resolved);
    }
}

void TestAlertJudge::pollingFiresUnlessItIsNormal()
{
    ToldWatch watch;
    const auto polled = [&watch](const QByteArray& key, quint32 usualHolds) {
        LockRecord record = watch.lock(key);
        LockDoubts doubts;
        doubts.polledSince = doubts.lastPolled = record.verifiedAt = watch.moment().now;
        doubts.isPollingKnown = true;
        doubts.usualHolds = usualHolds;
        record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        record.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>());
        return record;
    };
    watch.change(polled("lock:billing", 0));
    watch.change(polled("lock:leader", 0));
    watch.change(polled("lock:usual", 20));
    watch.wait(3min);
    QCOMPARE(noticeOfRule(watch, "polled").state, NoticeState::Firing);
    QCOMPARE(noticeOfRule(watch, "polled").keyCount, quint64(1));
    // After a restart, the new watch has no evidence yet.
    watch.change(polled("lock:billing", 0));
    watch.take();
    watch.restart();
    watch.setLink(LinkState::Ready, false);
    LockRecord found = watch.lock("lock:billing");
    found.verifiedAt = watch.moment().now;
    watch.change(found);
    QCOMPARE(watch.wait(20s).size(), 0);
    QCOMPARE(noticeOfRule(watch, "polled").state, NoticeState::Firing);
    LockDoubts quiet;
    quiet.isPollingKnown = true;
    found.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(quiet));
    watch.change(found);
    QCOMPARE(watch.wait(1min).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::unobservedPollingCannotBeTold()
{
    ToldWatch watch;
    LockRecord record = watch.lock("lock:billing");
    const auto show = [&](bool isPolled, bool isKnown) {
        LockDoubts doubts;
        record.verifiedAt = watch.moment().now;
        doubts.polledSince = isPolled ? record.firstSeen : SteadyTime();
        doubts.lastPolled = isPolled || !isKnown ? record.verifiedAt : SteadyTime();
        doubts.isPollingKnown = isKnown;
        record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        watch.change(record);
    };
    show(true, true);
    watch.wait(1min);
    // The unobserved hour does not count toward the rule's two minutes.
    show(false, false);
    QVERIFY(watch.wait(1h).isEmpty());
    QCOMPARE(noticeOfRule(watch, "polled").state, NoticeState::CannotTell);
    show(true, true);
    QVERIFY(watch.wait(50s).isEmpty());
    QCOMPARE(watch.wait(30s).value(0).state, NoticeState::Firing);
    show(false, false);
    QVERIFY(watch.wait(1h).isEmpty());
    QCOMPARE(noticeOfRule(watch, "polled").state, NoticeState::CannotTell);
    // What an earlier recorder saw does not stand in for polling that this one has lost sight of.
    show(true, true);
    watch.wait(1min);
    watch.restart();
    watch.setLink(LinkState::Ready, false);
    show(true, true);
    watch.wait(10s);
    show(false, false);
    watch.wait(10s);
    QCOMPARE(noticeOfRule(watch, "polled").state, NoticeState::CannotTell);
    show(false, true);
    QCOMPARE(watch.wait(1min).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::aRestartWhilePollingIsHiddenResolvesNothing()
{
    ToldWatch watch;
    LockRecord record = watch.lock("lock:billing");
    LockDoubts doubts;
    doubts.polledSince = doubts.lastPolled = record.verifiedAt = watch.moment().now;
    doubts.isPollingKnown = true;
    record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    watch.change(record);
    QCOMPARE(watch.wait(3min).value(0).state, NoticeState::Firing);
    watch.restart();
    watch.setLink(LinkState::Ready, false);
    watch.setPollingObstacle(PollingObstacle::EvictionPolicy);
    record.extras.set(&LockExtras::doubts, {});
    record.verifiedAt = watch.moment().now;
    watch.change(record);
    QVERIFY(watch.wait(20min).isEmpty());
    QCOMPARE(noticeOfRule(watch, "polled").state, NoticeState::CannotTell);
    QVERIFY(watch.judge().remarks(watch.moment()).lines.join(u' ').contains(u"LFU"));
    watch.setPollingObstacle(PollingObstacle::None);
    QVERIFY(watch.wait(1min).isEmpty());
    QCOMPARE(watch.wait(2min).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::aRefusedListOrCountResolvesNothing()
{
    ToldWatch watch;
    LockRecord orphan = watch.orphan("lock:orphan");
    LockRecord wanted = watch.lock("lock:wanted", "worker-8:1");
    wanted.extras.set(&LockExtras::waiters, 50);
    watch.change(orphan);
    watch.change(wanted);
    QCOMPARE(watch.wait(4min).size(), 2);
    LockDoubts doubts = *orphan.extras->doubts;
    doubts.link = HolderLink::Unknown;
    orphan.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    wanted.extras.set(&LockExtras::waiters, -1);
    watch.change(orphan);
    watch.change(wanted);
    QVERIFY(watch.wait(2min).isEmpty());
    QCOMPARE(noticeOfRule(watch, "holder-gone").state, NoticeState::CannotTell);
    QCOMPARE(noticeOfRule(watch, "waiters").state, NoticeState::CannotTell);
    watch.remove(orphan);
    watch.remove(wanted);
    QCOMPARE(watch.wait(2min).size(), 2);
}

void TestAlertJudge::healthyLocksAreSilent()
{
    ToldWatch watch;
    for (int i = 0; i < 500; ++i)
        watch.change(watch.lock("orders:" + QByteArray::number(i)));
    QVERIFY(watch.wait(24h).isEmpty());
    QVERIFY(watch.judge().notices(watch.moment()).isEmpty());
    QVERIFY(!watch.judge().blindness());
}

void TestAlertJudge::stormOfOneHolderIsOneNotice()
{
    ToldWatch watch;
    for (int i = 0; i < 5000; ++i) {
        LockRecord record = watch.orphan("orders:" + QByteArray::number(i));
        record.extras.set(&LockExtras::waiters, i == 4711 ? 12 : 0);
        watch.change(record);
    }
    const QList<Notice> told = watch.wait(30min);
    QCOMPARE(told.size(), 1);
    const Notice& notice = told.first();
    QCOMPARE(notice.state, NoticeState::Firing);
    QCOMPARE(notice.keyCount, quint64(5000));
    QCOMPARE(notice.rule, QStringLiteral("holder-gone"));
    QCOMPARE(notice.holder, QStringLiteral("worker-7"));
    QVERIFY2(statesFacts(notice.cause, { "worker-7", "gone:", "5000", "no TTL" }), qPrintable(notice.cause));
    QCOMPARE(notice.locks.first().key, QByteArray("orders:4711")); // the one most waited for
    QVERIFY(statesFacts(notice.evidence, { "connection closed" }));
    // The release touches only the locks that the notice names.
    QVERIFY2(notice.mend.startsWith(u"lockscope-cli force-release orders:4711 "), qPrintable(notice.mend));
    QCOMPARE(notice.mend.count(u"orders:"), notice.locks.size());
    QVERIFY2(notice.diagnose.startsWith(u"lockscope-cli diagnose") && !notice.diagnose.contains(u"orders:"),
        qPrintable(notice.diagnose));
}

void TestAlertJudge::aKeyIsNoFormat()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 1s;
    ToldWatch watch({ rule });
    watch.change(watch.lock("orders:a%2Fb%20c%1"));
    QCOMPARE(watch.wait(1min).value(0).cause, QStringLiteral("worker-7: orders:a%2Fb%20c%1 matches the rule mine"));
}

void TestAlertJudge::conditionWithTimeIsPendingFirst()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 1min;
    ToldWatch watch({ rule });
    const LockRecord lock = watch.lock("orders:1");
    watch.change(lock);
    QVERIFY(watch.wait(50s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::Pending);
    const QList<Notice> fired = watch.wait(15s);
    QCOMPARE(fired.size(), 1);
    QCOMPARE(fired.first().state, NoticeState::Firing);
    QCOMPARE(fired.first().cause, QStringLiteral("worker-7: orders:1 matches the rule mine"));
    watch.remove(lock);
    const QList<Notice> resolved = watch.wait(1s);
    QCOMPARE(resolved.size(), 1);
    QCOMPARE(resolved.first().state, NoticeState::Resolved);
    QCOMPARE(resolved.first().id, fired.first().id);
    QCOMPARE(resolved.first().keyCount, quint64(1));
}

void TestAlertJudge::shortTroubleIsNotTold()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 1min;
    ToldWatch watch({ rule });
    for (int i = 0; i < 5; ++i) {
        const LockRecord lock = watch.lock("orders:1");
        watch.change(lock);
        QVERIFY(watch.wait(50s).isEmpty());
        watch.remove(lock);
        QVERIFY(watch.wait(1s).isEmpty());
    }
    QVERIFY(watch.judge().notices(watch.moment()).isEmpty());
}

void TestAlertJudge::lostLinkResolvesNothing()
{
    ToldWatch watch;
    LockRecord lock = watch.orphan("orders:1");
    watch.change(lock);
    QCOMPARE(watch.wait(1min).size(), 1);

    lock.state = LockState::Stale;
    lock.verifiedAt = lock.acquiredAt + 50s;
    watch.change(lock);
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(30s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::CannotTell);
    QVERIFY(watch.judge().blindness());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).locks.value(0).heldMs, 50'000);
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).locks.value(0).heldBound, HeldBound::AtLeast);

    // The server answers again, and the lock is not there: only when all has been read is that the end.
    watch.setLink(LinkState::Ready, true);
    watch.remove(lock);
    QVERIFY(watch.wait(10s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::CannotTell);
    watch.setLink(LinkState::Ready, false);
    const QList<Notice> told = watch.wait(1s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::Resolved);
}

void TestAlertJudge::gapStopsTheTime()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 1min;
    ToldWatch watch({ rule });
    LockRecord lock = watch.lock("orders:1");
    watch.change(lock);
    QVERIFY(watch.wait(30s).isEmpty());
    lock.state = LockState::Stale;
    watch.change(lock);
    watch.setLink(LinkState::Ready, true);
    QVERIFY(watch.wait(50s).isEmpty());
    lock.state = LockState::Held;
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(25s).isEmpty());
    QCOMPARE(watch.wait(10s).size(), 1);
}

void TestAlertJudge::restartRepeatsAndForgetsNothing()
{
    ToldWatch watch;
    const LockRecord lock = watch.orphan("orders:1");
    watch.change(lock);
    const QList<Notice> fired = watch.wait(1min);
    QCOMPARE(fired.size(), 1);

    watch.restart();
    QVERIFY(watch.wait(1s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::CannotTell);
    // A new watch does not know whose connection it was.
    LockRecord seenAnew = lock;
    seenAnew.extras.set(&LockExtras::doubts, nullptr);
    seenAnew.acquiredAt = unknownTime;
    seenAnew.firstSeen = watch.moment().now;
    watch.change(seenAnew);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(1h).isEmpty());
    const Notice still = watch.judge().notices(watch.moment()).value(0);
    QCOMPARE(still.state, NoticeState::Firing);
    QCOMPARE(still.id, fired.first().id);
    QCOMPARE(still.sinceMs, fired.first().sinceMs);
    QVERIFY(still.locks.first().heldMs > Milliseconds(1h).count());

    watch.remove(seenAnew);
    const QList<Notice> resolved = watch.wait(1s);
    QCOMPARE(resolved.size(), 1);
    QCOMPARE(resolved.first().id, fired.first().id);
}

void TestAlertJudge::restartFindsWhatHasEnded()
{
    ToldWatch watch;
    watch.change(watch.orphan("orders:1"));
    watch.change(watch.orphan("orders:2", "worker-8:1"));
    QCOMPARE(watch.wait(1min).size(), 2);
    watch.restart();
    // One is gone, the other has another holder.
    watch.change(watch.lock("orders:2", "worker-9:1"));
    watch.setLink(LinkState::Ready, false);
    const QList<Notice> told = watch.wait(1s);
    QCOMPARE(told.size(), 2);
    QVERIFY(std::ranges::all_of(told, [](const Notice& notice) { return notice.state == NoticeState::Resolved; }));
}

void TestAlertJudge::clockThatIsSetChangesNothing()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 10min;
    ToldWatch watch({ rule });
    watch.change(watch.lock("orders:1"));
    QVERIFY(watch.wait(5min).isEmpty());
    watch.setWallClockBy(-Milliseconds(24h).count());
    QVERIFY(watch.wait(4min).isEmpty());
    watch.setWallClockBy(Milliseconds(72h).count());
    QVERIFY(watch.wait(30s).isEmpty());
    const LockRecord lock = watch.lock("orders:1");
    watch.restart();
    watch.setWallClockBy(Milliseconds(72h).count());
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(20s).isEmpty());
    QCOMPARE(watch.wait(1min).size(), 1);
    watch.setWallClockBy(-Milliseconds(720h).count());
    QVERIFY(watch.wait(1h).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::Firing);
}

void TestAlertJudge::failoverIsNamedFirst()
{
    ToldWatch watch;
    QList<LockRecord> locks;
    for (int i = 0; i < 5000; ++i)
        locks += watch.lock("orders:" + QByteArray::number(i), "worker-" + QByteArray::number(i % 40) + ":1");
    for (const LockRecord& lock : locks)
        watch.change(lock);
    QVERIFY(watch.wait(1min).isEmpty());
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(5s).isEmpty());
    watch.setLink(LinkState::Ready, false);
    watch.nameServer(QStringLiteral("10.0.0.6:6379"));
    for (const LockRecord& lock : locks) {
        watch.tell(LockEventKind::Forgotten, lock, false, LossCause::Failover);
        watch.remove(lock);
    }
    const QList<Notice> told = watch.wait(5min);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("lost"));
    QVERIFY2(
        statesFacts(told.first().cause, { "10.0.0.5:6379", "failed over", "10.0.0.6:6379:", "5000", "disappeared" }),
        qPrintable(told.first().cause));
    QCOMPARE(told.first().severity, AlertSeverity::Critical);
    const QList<Notice> resolved = watch.wait(1h);
    QCOMPARE(resolved.size(), 1);
    QCOMPARE(resolved.first().keyCount, quint64(5000));
}

void TestAlertJudge::failoverThatLosesNothingIsSilent()
{
    ToldWatch watch;
    QList<LockRecord> locks;
    for (int i = 0; i < 100; ++i) {
        locks += watch.lock("orders:" + QByteArray::number(i));
        watch.change(locks.last());
    }
    QVERIFY(watch.wait(1min).isEmpty());
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(5s).isEmpty());
    watch.setLink(LinkState::Ready, false);
    watch.nameServer(QStringLiteral("10.0.0.6:6379"));
    for (int i = 0; i < 20; ++i) { // released by their holders as soon as there was a master
        watch.tell(LockEventKind::Released, locks[i], false);
        watch.remove(locks[i]);
    }
    QVERIFY(watch.wait(1h).isEmpty());
}

void TestAlertJudge::fenceThatGoesBackIsTold()
{
    ToldWatch watch;
    for (const int number : { 7, 8, 9 }) {
        const LockRecord lock = watch.lock("orders:1", fencedToken(number));
        watch.tell(LockEventKind::Acquired, lock);
        watch.tell(LockEventKind::Released, lock);
    }
    QVERIFY(watch.wait(1min).isEmpty());
    const LockRecord late = watch.lock("orders:1", fencedToken(3));
    watch.tell(LockEventKind::Acquired, late);
    watch.tell(LockEventKind::Released, late);
    const QList<Notice> told = watch.wait(1min);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("fence-back"));
    QVERIFY2(statesFacts(told.first().cause, { "fencing token", "orders:1" }), qPrintable(told.first().cause));
    QVERIFY(statesFacts(told.first().evidence, { "token 3", "9" }));
}

void TestAlertJudge::waitersThatAreServedAreNoPile()
{
    ToldWatch watch;
    for (int i = 0; i < 600; ++i) { // a busy queue that is served all the time
        LockRecord lock = watch.lock("orders:1", "api-" + QByteArray::number(i) + ":1");
        lock.extras.set(&LockExtras::waiters, 18 + i % 5);
        watch.change(lock);
        QVERIFY(watch.wait(1s).isEmpty());
    }
    LockRecord stuck = watch.lock("orders:1", "api-9999:1");
    stuck.extras.set(&LockExtras::waiters, 20);
    watch.change(stuck);
    QVERIFY(watch.wait(50s).isEmpty());
    const QList<Notice> told = watch.wait(20s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("waiters"));
    QVERIFY2(statesFacts(told.first().cause, { "api-9999:", "waiters", "orders:1" }), qPrintable(told.first().cause));
}

void TestAlertJudge::missingLockIsTold()
{
    AlertRule rule = ruleOf("lock:leader:*", AlertCondition::FewerThan, 1);
    rule.wait = 30s;
    ToldWatch watch({ rule });
    const LockRecord leader = watch.lock("lock:leader:mail");
    watch.change(leader);
    QVERIFY(watch.wait(10min).isEmpty());
    watch.remove(leader);
    QVERIFY(watch.wait(20s).isEmpty());
    watch.change(leader);
    QVERIFY(watch.wait(10min).isEmpty());
    watch.remove(leader);
    const QList<Notice> told = watch.wait(1min);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("mine"));
    QVERIFY2(statesFacts(told.first().cause, { "mine:", "few", "0" }), qPrintable(told.first().cause));
    watch.change(leader);
    QCOMPARE(watch.wait(5s).size(), 1);
}

void TestAlertJudge::timeAloneMakesARuleFire()
{
    for (const AlertRule& rule : { ruleOf("held>10m"), ruleOf("held>10m", AlertCondition::MoreThan, 0) }) {
        ToldWatch watch({ rule });
        watch.change(watch.lock("orders:1"));
        QVERIFY(watch.wait(590s).isEmpty());
        QCOMPARE(watch.wait(20s).size(), 1);
    }
    ToldWatch young({ ruleOf("held<10m") });
    young.change(young.lock("orders:1"));
    QCOMPARE(young.wait(590s).size(), 1);
    QCOMPARE(young.wait(20s).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::silenceHoldsBackUntilItsEnd()
{
    ToldWatch watch;
    Silence silence;
    silence.match = QStringLiteral("orders:*");
    silence.untilMs = watch.moment().wallMs + Milliseconds(2h).count();
    silence.reason = QStringLiteral("migration");
    watch.judge().setSilences({ silence });
    watch.change(watch.orphan("orders:1"));
    QVERIFY(watch.wait(1h).isEmpty());
    const Notice quiet = watch.judge().notices(watch.moment()).value(0);
    QCOMPARE(quiet.state, NoticeState::Firing);
    QCOMPARE(quiet.silenced->reason, QStringLiteral("migration"));
    const QList<Notice> told = watch.wait(61min);
    QCOMPARE(told.size(), 1);
    QVERIFY(!told.first().silenced);
}

void TestAlertJudge::laterTroubleIsNews()
{
    ToldWatch watch;
    watch.change(watch.orphan("orders:1"));
    QCOMPARE(watch.wait(1h).size(), 1);
    watch.change(watch.orphan("orders:2"));
    const QList<Notice> told = watch.wait(1h);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().locks.first().key, QByteArray("orders:2"));
}

void TestAlertJudge::ownSuspicionsAreJudged()
{
    ToldWatch watch;
    watch.change(watch.slow("orders:1"));
    watch.change(watch.unrenewed("cron:1", "batch-1:1"));
    const QList<Notice> told = watch.wait(5min);
    QCOMPARE(told.size(), 2);
    QCOMPARE(told[0].rule, QStringLiteral("renewals-missed"));
    QVERIFY2(statesFacts(told[0].cause, { "batch-1:", "cron:1", "renewed" }), qPrintable(told[0].cause));
    QCOMPARE(told[1].rule, QStringLiteral("held-long"));
    QVERIFY2(statesFacts(told[1].cause, { "worker-7:", "orders:1", "longer" }), qPrintable(told[1].cause));
    QVERIFY(statesFacts(told[1].evidence, { "usually", "4.0 s" }));

    for (const Notice& notice : told) {
        const QString text = notice.cause + u' ' + notice.evidence;
        const QString age = wholeSecondsText(Milliseconds(notice.locks.first().heldMs));
        QVERIFY2(text.count(age) == 1 && text.count(notice.holder) == 1, qPrintable(text));
    }
}

void TestAlertJudge::rulesThatChangeAreUsedAtOnce()
{
    ToldWatch watch;
    watch.change(watch.lock("orders:1"));
    QVERIFY(watch.wait(1min).isEmpty());
    watch.judge().setRules(shippedAlertRules() + QList { ruleOf("orders:*") }, watch.moment());
    QCOMPARE(watch.wait(10s).size(), 1);
    watch.judge().setRules(shippedAlertRules(), watch.moment());
    const QList<Notice> told = watch.wait(10s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::Resolved);
}

void TestAlertJudge::longBlindnessIsTold()
{
    ToldWatch watch;
    QVERIFY(watch.wait(1min).isEmpty());
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(50s).isEmpty());
    const QList<Notice> told = watch.wait(1h);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::CannotTell);
    QVERIFY(statesFacts(told.first().cause, { "no connection", "10.0.0.5:6379" }));
    watch.setLink(LinkState::Ready, false);
    QCOMPARE(watch.wait(1s).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::anOutageNamesEachAddressOnce()
{
    const QString master = QStringLiteral("10.0.0.5:6379");
    for (const QString& failed : { master, QStringLiteral("10.0.0.9:26379") }) {
        ToldWatch watch;
        QVERIFY(watch.wait(1min).isEmpty());
        watch.setLink(LinkState::Lost, true);
        watch.setError(makeError(ErrorKind::Connect, QStringLiteral("Connection refused"), failed));
        const QString cause = watch.wait(1h).value(0).cause;
        QVERIFY2(cause.count(master) == 1 && cause.count(failed) == 1, qPrintable(cause));
    }
}

void TestAlertJudge::silenceCountsFromTheLastAnswer()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 2min;
    ToldWatch watch({ rule });
    watch.change(watch.lock("orders:1"));
    QVERIFY(watch.wait(1min).isEmpty());
    const AlertMoment lastAnswer = watch.moment();
    QVERIFY(watch.wait(2s).isEmpty());
    watch.setSilentSince(lastAnswer.now);
    QVERIFY(watch.wait(38s).isEmpty());
    QVERIFY(watch.judge().blindness());
    QCOMPARE(watch.judge().blindness()->sinceMs, lastAnswer.wallMs);
    QVERIFY(statesFacts(watch.judge().blindness()->why, { "no reply", "10.0.0.5:6379" }));
    // The link is given up.
    watch.setLink(LinkState::Lost, true);
    watch.setSilentSince(std::nullopt);
    QVERIFY(watch.wait(19s).isEmpty());
    const QList<Notice> told = watch.wait(2s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::CannotTell);
    QCOMPARE(told.first().sinceMs, lastAnswer.wallMs);
    QVERIFY(watch.wait(10min).isEmpty()); // of the lock nothing is known
    watch.setLink(LinkState::Ready, false);
    QCOMPARE(watch.wait(1s).value(0).state, NoticeState::Resolved);
    QCOMPARE(watch.wait(2min).value(0).state, NoticeState::Firing);
}

void TestAlertJudge::shortSilenceOfAFirstLookIsNotTold()
{
    ToldWatch watch;
    watch.setIsRead(false);
    QVERIFY(watch.wait(10min).isEmpty());
    watch.setSilentSince(watch.moment().now);
    QVERIFY(watch.wait(55s).isEmpty());
    watch.setSilentSince(std::nullopt);
    QVERIFY(watch.wait(10min).isEmpty());
    watch.setSilentSince(watch.moment().now);
    QCOMPARE(watch.wait(61s).value(0).state, NoticeState::CannotTell);
}

void TestAlertJudge::quorumSeesWithoutOneMaster()
{
    AlertJudge judge(AlertSetting { QStringLiteral("three masters"), {} });
    LockDelta delta;
    delta.status.link = LinkState::Ready;
    delta.status.quorum = 2;
    for (const char* name : { "a:1", "b:1", "c:1" }) {
        NodeStatus node;
        node.name = QString::fromLatin1(name);
        node.link = LinkState::Ready;
        node.completeness.complete = true;
        delta.status.nodes += node;
    }
    delta.status.gapOpen = true; // the sum of all says so
    delta.status.nodes[2].link = LinkState::Lost;
    QVERIFY(judge.take(delta, { SteadyTime(1h), 1 }).isEmpty());
    QVERIFY(!judge.blindness());
    delta.status.nodes[0].link = LinkState::Lost;
    QVERIFY(judge.take(delta, { SteadyTime(2h), 1 }).isEmpty());
    QVERIFY(judge.blindness());
    QCOMPARE(judge.blindness()->why, QStringLiteral("no connection to a:1, c:1"));
}

void TestAlertJudge::severalRulesMakeOneTrueSentence()
{
    ToldWatch watch;
    for (int i = 0; i < 40; ++i)
        watch.change(watch.slow("slow:" + QByteArray::number(i)));
    for (int i = 0; i < 3; ++i)
        watch.change(watch.orphan("orders:" + QByteArray::number(i)));
    QCOMPARE(watch.wait(10min).size(), 2); // the slow locks join a minute later
    const Notice notice = watch.judge().notices(watch.moment()).value(0);
    QCOMPARE(notice.rules, QStringList({ QStringLiteral("holder-gone"), QStringLiteral("held-long") }));
    QCOMPARE(notice.rule, QStringLiteral("holder-gone"));
    QCOMPARE(notice.keyCount, quint64(43));
    QVERIFY2(statesFacts(notice.cause, { "worker-7", "gone:", "3", "no TTL", "40" }), qPrintable(notice.cause));
    QVERIFY2(notice.evidence.startsWith(QStringLiteral("orders:0: "))
            && statesFacts(notice.evidence, { "connection closed" }),
        qPrintable(notice.evidence));
}

/// What was wrong with one holder goes on for a minute; whoever takes the lock meanwhile has done nothing.
void TestAlertJudge::nextHolderIsNotBlamed()
{
    ToldWatch watch;
    const LockRecord silent = watch.unrenewed("cron:1", "batch-1:1");
    watch.change(silent);
    QCOMPARE(watch.wait(10s).size(), 1);
    watch.remove(silent);
    QVERIFY(watch.wait(5s).isEmpty());
    LockRecord next = watch.lock("cron:1", "batch-2:1");
    next.id.generation = 2;
    watch.change(next);
    QVERIFY(watch.wait(5s).isEmpty());
    const Notice notice = watch.judge().notices(watch.moment()).value(0);
    QCOMPARE(notice.state, NoticeState::Firing);
    QCOMPARE(notice.rule, QStringLiteral("renewals-missed"));
    QVERIFY2(statesFacts(notice.cause, { "batch-1:", "cron:1", "renewed" }), qPrintable(notice.cause));
    QCOMPARE(notice.locks.value(0).holder, QStringLiteral("batch-1"));
    QVERIFY(!notice.locks.value(0).id.isValid());
    QVERIFY2(notice.mend.isEmpty(), qPrintable(notice.mend));
    QCOMPARE(watch.wait(2min).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::graverTroubleIsToldAgain()
{
    ToldWatch watch;
    const LockRecord silent = watch.unrenewed("cron:1");
    watch.change(silent);
    const Notice first = watch.wait(10s).value(0);
    QCOMPARE(first.severity, AlertSeverity::Warning);
    const LockRecord orphan = watch.orphan("orders:1");
    watch.change(orphan);
    const QList<Notice> again = watch.wait(1min);
    QCOMPARE(again.size(), 1);
    QCOMPARE(again.first().id, first.id);
    QCOMPARE(again.first().severity, AlertSeverity::Critical);
    const NoticeLabels before { QStringLiteral("renewals-missed"), AlertSeverity::Warning };
    QVERIFY(again.first().replaces == before);
    watch.remove(orphan);
    QVERIFY(watch.wait(1min).isEmpty());
    // Who is told only of the worst hears that it is over, too.
    watch.remove(silent);
    const QList<Notice> over = watch.wait(5min);
    QCOMPARE(over.size(), 1);
    QCOMPARE(over.first().state, NoticeState::Resolved);
    QCOMPARE(over.first().severity, AlertSeverity::Critical);
    QCOMPARE(over.first().rule, QStringLiteral("holder-gone"));
}

void TestAlertJudge::otherTroubleOfTheSameLockIsNews()
{
    ToldWatch watch;
    watch.change(watch.slow("orders:1"));
    const QList<Notice> slow = watch.wait(1h);
    QCOMPARE(slow.size(), 1);
    LockRecord orphan = watch.orphan("orders:1");
    LockDoubts doubts = *orphan.extras->doubts;
    doubts.usualHoldMs = 4000; // it is as slow as before
    orphan.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    watch.change(orphan);
    const QList<Notice> told = watch.wait(1h);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("holder-gone"));
    QVERIFY(told.first().id != slow.first().id);
}

void TestAlertJudge::nobodyIsMissedInTheDark()
{
    AlertRule rule = ruleOf("lock:leader:*", AlertCondition::FewerThan, 1);
    rule.wait = 30s;
    ToldWatch watch({ rule });
    QVERIFY(watch.wait(10s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::Pending);
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(50s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::CannotTell);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(15s).isEmpty());
    const Notice notice = watch.wait(10s).value(0);
    QCOMPARE(notice.rule, QStringLiteral("mine"));
    QVERIFY2(statesFacts(notice.cause, { "mine:", "few", "0" }), qPrintable(notice.cause));
}

void TestAlertJudge::darkTimeStopsTheClockAcrossARestart()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 1min;
    ToldWatch watch({ rule });
    const LockRecord lock = watch.lock("orders:1");
    watch.change(lock);
    QVERIFY(watch.wait(30s).isEmpty());
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(50s).isEmpty());
    watch.restart();
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(25s).isEmpty());
    QCOMPARE(watch.wait(10s).size(), 1);
}

void TestAlertJudge::waitersOutliveARestart()
{
    ToldWatch watch;
    LockRecord lock = watch.lock("orders:1");
    lock.extras.set(&LockExtras::waiters, 20);
    watch.change(lock);
    QCOMPARE(watch.wait(2min).size(), 1);
    watch.restart();
    lock.extras.set(&LockExtras::waiters, -1); // not counted yet
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(1min).isEmpty());
    lock.extras.set(&LockExtras::waiters, 0);
    watch.change(lock);
    QCOMPARE(watch.wait(1s).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::crowdIsOneNotice()
{
    ToldWatch watch;
    for (int i = 0; i < 400; ++i)
        watch.change(watch.unrenewed("cron:" + QByteArray::number(i), "batch-" + QByteArray::number(i % 40) + ":1"));
    const QList<Notice> told = watch.wait(10s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("renewals-missed"));
    QVERIFY2(statesFacts(told.first().cause, { "holders", "400", "renewed" }), qPrintable(told.first().cause));
    QVERIFY(told.first().holder.isEmpty());
    watch.change(watch.unrenewed("cron:late", "batch-99:1"));
    QCOMPARE(watch.wait(1min).value(0).id, told.first().id);
    QCOMPARE(watch.judge().notices(watch.moment()).size(), 1);
}

void TestAlertJudge::silencedRuleDoesNotSpeak()
{
    ToldWatch watch;
    Silence silence;
    silence.match = QStringLiteral("holder-gone");
    silence.untilMs = watch.moment().wallMs + Milliseconds(2h).count();
    watch.judge().setSilences({ silence });
    watch.change(watch.orphan("orders:1"));
    watch.change(watch.unrenewed("cron:1"));
    const QList<Notice> told = watch.wait(10s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().rule, QStringLiteral("renewals-missed"));
    QCOMPARE(told.first().severity, AlertSeverity::Warning);
    QVERIFY(!told.first().silenced);
    QCOMPARE(told.first().locks.value(0).key, QByteArray("cron:1"));
}

void TestAlertJudge::pendingIsToldToWhoWantsIt()
{
    AlertRule rule = ruleOf("orders:*");
    rule.wait = 1min;
    ToldWatch watch({ rule });
    watch.judge().setTellsPending(true);
    watch.change(watch.lock("orders:1"));
    const QList<Notice> pending = watch.wait(50s);
    QCOMPARE(pending.size(), 1);
    QCOMPARE(pending.first().state, NoticeState::Pending);
    const QList<Notice> fired = watch.wait(1min);
    QCOMPARE(fired.size(), 1);
    QCOMPARE(fired.first().state, NoticeState::Firing);
    QCOMPARE(fired.first().id, pending.first().id);
}

/// Whoever runs the command that would mend it must not release the locks of worker-70.
void TestAlertJudge::commandMeansThisHolderAlone()
{
    struct Look {
        const char* process;
        const char* token; ///< behind the host; null: another one
    };
    for (const Look& look : { Look { "", ":12" }, Look { " · pid 12", ":12" }, Look { " · pid 12", nullptr } }) {
        ToldWatch watch;
        const auto orphanOf = [&](const QByteArray& key, const QByteArray& host) {
            LockRecord record = watch.orphan(key, look.token ? QByteArray(host + look.token) : QByteArray("8743c9c0"));
            record.extras.set(&LockExtras::owner, QString::fromUtf8(QByteArray(host + look.process)));
            return record;
        };
        watch.change(orphanOf("orders:1", "Web-7"));
        watch.change(orphanOf("orders:2", "Web-7"));
        const Notice notice = watch.wait(10s).value(0);
        QVERIFY2(notice.mend.contains(u"force-release orders:1 orders:2 "), qPrintable(notice.mend));
        if (!look.token) // no filter can tell
            continue;
        const LockFilter filter = LockFilter::parse(notice.look.section(QLatin1Char('\''), 1, 1));
        QVERIFY2(notice.look.contains(QStringLiteral("holder==Web-7")), qPrintable(notice.look));
        QVERIFY2(filter.accepts(orphanOf("orders:1", "Web-7"), watch.moment().now), qPrintable(notice.look));
        QVERIFY2(!filter.accepts(orphanOf("orders:1", "Web-70"), watch.moment().now), qPrintable(notice.look));
        QVERIFY2(statesFacts(notice.evidence, { "same token" }), qPrintable(notice.evidence));
    }
}

void TestAlertJudge::ruleThatIsSwitchedOffIsResolved()
{
    ToldWatch watch({ ruleOf("orders:*") });
    const LockRecord lock = watch.lock("orders:1");
    watch.change(lock);
    QCOMPARE(watch.wait(10s).size(), 1);
    watch.restart({});
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    const QList<Notice> told = watch.wait(10s);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::Resolved);
    QVERIFY(watch.wait(50min).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).size(), 1);
    QVERIFY(watch.wait(20min).isEmpty());
    QVERIFY(watch.judge().notices(watch.moment()).isEmpty());
}

void TestAlertJudge::oneLostLockFires_data()
{
    QTest::addColumn<int>("cause");
    QTest::newRow("restart") << int(LossCause::Restart);
    QTest::newRow("failover") << int(LossCause::Failover);
    QTest::newRow("flush") << int(LossCause::Flush);
    QTest::newRow("eviction") << int(LossCause::Eviction);
}

void TestAlertJudge::oneLostLockFires()
{
    QFETCH(const int, cause);
    ToldWatch watch;
    for (int i = 0; i < 100; ++i)
        watch.change(watch.lock("orders:" + QByteArray::number(i)));
    QVERIFY(watch.wait(10s).isEmpty());
    const LockRecord lost = watch.lock("orders:7");
    const auto kind = LossCause(cause) == LossCause::Eviction ? LockEventKind::Evicted : LockEventKind::Forgotten;
    watch.tell(kind, lost, false, LossCause(cause));
    watch.remove(lost);
    const Notice notice = watch.wait(10s).value(0);
    QCOMPARE(notice.rule, QStringLiteral("lost"));
    QCOMPARE(notice.keyCount, quint64(1));
    QVERIFY2(notice.evidence.contains(lossText(LossCause(cause))), qPrintable(notice.evidence));
}

void TestAlertJudge::serverIsNotBlamedForOtherTrouble()
{
    QFETCH(const int, cause);
    ToldWatch watch;
    watch.change(watch.withoutTtl("lock:nightly"));
    QVERIFY(watch.wait(30s).isEmpty());
    loseLock(watch, watch.lock("orders:7"), LossCause(cause));
    for (int round = 0; round < 9; ++round) {
        LockRecord lock = watch.lock("lock:invoice:" + QByteArray::number(round));
        lock.family = FamilyRegistry::instance().byName("redis-py");
        watch.change(lock);
        (void)watch.wait(31s);
        watch.tell(LockEventKind::Expired, lock);
        watch.remove(lock);
    }
    (void)watch.wait(10s);
    QCOMPARE(noticeOfRule(watch, "lost").keyCount, quint64(1));
    QCOMPARE(noticeOfRule(watch, "lease-expired").keyCount, quint64(7));
    const Notice old = noticeOfRule(watch, "no-ttl");
    QVERIFY2(old.cause.startsWith(QStringLiteral("lock:nightly")), qPrintable(old.cause));
}

void TestAlertJudge::onlyADisconnectExplainsMissedRenewals()
{
    QFETCH(const int, cause);
    ToldWatch watch;
    const LockRecord earlier = watch.unrenewed("cron:1");
    (void)watch.wait(10s);
    loseLock(watch, watch.lock("orders:7"), LossCause(cause));
    (void)watch.wait(20s);
    watch.change(earlier);
    watch.change(watch.unrenewed("cron:acquired-afterwards"));
    (void)watch.wait(10s);
    const bool disconnects = LossCause(cause) == LossCause::Restart || LossCause(cause) == LossCause::Failover;
    const Notice lost = noticeOfRule(watch, "lost");
    QCOMPARE(lost.keyCount, quint64(disconnects ? 2 : 1));
    QCOMPARE(noticeOfRule(watch, "renewals-missed").keyCount, quint64(disconnects ? 1 : 2));
}

void TestAlertJudge::furtherLocksHaveAPluralForm()
{
    struct SingularTranslator : QTranslator {
        [[nodiscard]] bool isEmpty() const override { return false; }
        QString translate(const char*, const char*, const char*, int n) const override
        {
            return n == 1 ? QStringLiteral("%1 (singular)") : QString();
        }
    } translator;
    QVERIFY(QCoreApplication::installTranslator(&translator));
    ToldWatch watch;
    watch.change(watch.orphan("orders:1"));
    watch.change(watch.unrenewed("cron:1"));
    QVERIFY(watch.wait(10s).value(0).cause.endsWith(QStringLiteral("(singular)")));
}

void TestAlertJudge::secondLossNamesItsOwnCause()
{
    ToldWatch watch;
    loseLock(watch, watch.lock("orders:7"), LossCause::Failover);
    const Notice first = watch.wait(1min).value(0);
    loseLock(watch, watch.lock("orders:7"), LossCause::Restart);
    (void)watch.wait(10s);
    const Notice second = noticeOfRule(watch, "lost");
    QVERIFY(second.id != first.id);
    QVERIFY2(statesFacts(second.cause, { "restarted" }), qPrintable(second.cause));
}

void TestAlertJudge::unreadableLocksAreNoAllClear()
{
    ToldWatch watch;
    watch.setUnreadable(3);
    QVERIFY(watch.take().isEmpty());
    QCOMPARE(noticeOfRule(watch, "blind").state, NoticeState::CannotTell);
    const QList<Notice> told = watch.wait(1h);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::CannotTell);
    QCOMPARE(watch.judge().activeNotices(watch.moment()).value(0).id, told.first().id);

    // It masks neither a stopped recorder nor an outage.
    AlertState stopped;
    stopped.notices = told;
    QCOMPARE(presentNotices(stopped, watch.moment().wallMs, {}).size(), 2);
    watch.setLink(LinkState::Lost, true);
    QCOMPARE(watch.wait(2min).size(), 1);
    watch.setLink(LinkState::Ready, false);
    QCOMPARE(watch.wait(2min).size(), 1);

    watch.restart();
    QVERIFY(watch.wait(1s).isEmpty());
    watch.setLink(LinkState::Ready, false);
    for (const quint64 keys : { 3U, 0U, 1U }) {
        watch.setUnreadable(keys);
        QVERIFY(watch.wait(30s).isEmpty());
    }
    watch.setUnreadable(0);
    const Notice resolved = watch.wait(2min).value(0);
    QCOMPARE(resolved.state, NoticeState::Resolved);
    QCOMPARE(resolved.id, told.first().id);
    QVERIFY(watch.judge().notices(watch.moment()).isEmpty());
}

void TestAlertJudge::permissionHintNamesTheConnectedUser()
{
    ToldWatch watch;
    watch.setUnreadable(1);
    (void)watch.take();
    AlertSetting setting;
    setting.target.uris = { QStringLiteral("redis://observer:***@10.0.0.5:6379/0") };
    AlertJudge judge(setting);
    LockDelta delta;
    delta.status = watch.judge().locks().status();
    (void)judge.take(delta, watch.moment());
    QVERIFY(judge.remarks(watch.moment()).lines.value(0).contains(QStringLiteral("ACL SETUSER observer ")));
}

void TestAlertJudge::endedHoldKeepsItsDuration()
{
    ToldWatch watch;
    const LockRecord lock = watch.lock("orders:7");
    watch.change(lock);
    (void)watch.wait(2s);
    loseLock(watch, lock, LossCause::Eviction);
    QCOMPARE(watch.wait(1min).value(0).locks.value(0).heldMs, 2000);
    const QJsonObject json = QJsonDocument::fromJson(noticeToJson(noticeOfRule(watch, "lost"))).object();
    QCOMPARE(noticeFromJson(json).locks.value(0).heldBound, HeldBound::Exact);
    watch.restart();
    watch.setLink(LinkState::Ready, false);
    watch.change(watch.lock("orders:7", "worker-8:1"));
    (void)watch.wait(1min);
    QCOMPARE(noticeOfRule(watch, "lost").locks.value(0).heldMs, 2000);
    QCOMPARE(watch.wait(20min).value(0).locks.value(0).heldMs, 2000);
}

void TestAlertJudge::unobservedEndHasNoDuration()
{
    ToldWatch watch;
    const LockRecord lock = watch.lock("orders:7");
    watch.change(lock);
    (void)watch.wait(2min);
    loseLock(watch, lock, LossCause::Restart);
    const QJsonObject json = QJsonDocument::fromJson(noticeToJson(watch.wait(1min).value(0))).object();
    QVERIFY(json[QStringLiteral("locks")][0][QStringLiteral("held_ms")].isNull());
    QVERIFY(json[QStringLiteral("locks")][0][QStringLiteral("held_bound")].isNull());
    QCOMPARE(noticeFromJson(json).locks.value(0).heldMs, -1);
}

void TestAlertJudge::resolvedAlertHasTheWholeHold()
{
    ToldWatch watch;
    const LockRecord lock = watch.orphan("orders:7");
    watch.change(lock);
    QCOMPARE(watch.wait(90s).size(), 1);
    watch.tell(LockEventKind::Released, lock);
    watch.remove(lock);
    const Notice resolved = watch.wait(1min).value(0);
    QCOMPARE(resolved.state, NoticeState::Resolved);
    QCOMPARE(resolved.locks.value(0).heldMs, 90'000);
}

void TestAlertJudge::joinedLockIsAnnouncedOnce()
{
    ToldWatch watch;
    for (int i = 0; i < 30; ++i)
        watch.change(watch.orphan("orders:" + QByteArray::number(i)));
    const Notice first = watch.wait(20s).value(0);
    QVERIFY(first.joined.isEmpty());
    for (const QByteArray& key : QList<QByteArray> { "orders:late", "orders:later" }) {
        watch.change(watch.orphan(key));
        const QList<Notice> told = watch.wait(30s);
        QCOMPARE(told.size(), 1);
        QCOMPARE(told.first().id, first.id);
        QCOMPARE(told.first().joined, QList { key });
        QCOMPARE(told.first().locks.first().key, key); // although thirty others are older
        QVERIFY(!told.first().replaces);
    }
    QVERIFY(watch.wait(10min).isEmpty());
}

void TestAlertJudge::silencedLockIsAnnouncedAfterTheSilence()
{
    ToldWatch watch;
    Silence silence;
    silence.match = QStringLiteral("cron:*");
    silence.untilMs = watch.moment().wallMs + Milliseconds(5min).count();
    watch.judge().setSilences({ silence });
    watch.change(watch.orphan("orders:1"));
    QCOMPARE(watch.wait(10s).size(), 1);
    watch.change(watch.orphan("cron:1"));
    QVERIFY(watch.wait(4min).isEmpty());
    QCOMPARE(watch.wait(2min).value(0).joined, QList<QByteArray> { "cron:1" });
}

void TestAlertJudge::silencedLockStaysOutOfAFiringAlert()
{
    ToldWatch watch;
    Silence silence;
    silence.match = QStringLiteral("cron:*");
    silence.untilMs = watch.moment().wallMs + Milliseconds(1h).count();
    watch.judge().setSilences({ silence });
    watch.change(watch.orphan("cron:1"));
    QVERIFY(watch.wait(10s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).locks.value(0).key, QByteArray("cron:1"));
    watch.change(watch.orphan("orders:1"));
    const Notice sent = watch.wait(10s).value(0);
    QCOMPARE(sent.keyCount, 1U);
    QCOMPARE(sent.locks.value(0).key, QByteArray("orders:1"));
    QCOMPARE(sent.held.size(), 1);
    QVERIFY2(!sent.mend.contains(u"--filter"), qPrintable(sent.mend));
}

void TestAlertJudge::activeAlertsKeepTheirLabelsDuringAnOutage()
{
    ToldWatch watch;
    const LockRecord orphan = watch.orphan("orders:1");
    watch.change(orphan);
    watch.change(watch.unrenewed("cron:1"));
    QVERIFY(watch.judge().activeNotices(watch.moment()).isEmpty());
    const Notice sent = watch.wait(10s).value(0);
    watch.remove(orphan); // only the milder rule is left
    QVERIFY(watch.wait(10s).isEmpty());
    watch.setLink(LinkState::Lost, true);
    QVERIFY(watch.wait(10s).isEmpty());
    const Notice active = watch.judge().activeNotices(watch.moment()).value(0);
    QCOMPARE(active.id, sent.id);
    QCOMPARE(active.state, NoticeState::Firing);
    QCOMPARE(active.rule, QStringLiteral("holder-gone"));
    QCOMPARE(active.severity, AlertSeverity::Critical);
}

void TestAlertJudge::lockWithoutTtlFiresByItsAge()
{
    ToldWatch watch;
    watch.change(watch.withoutTtl("job:new"));
    watch.change(watch.withoutTtl("job:old", 48h));
    const QList<Notice> late = watch.wait(40s);
    QCOMPARE(late.size(), 1);
    QCOMPARE(late.first().rule, QStringLiteral("no-ttl"));
    QCOMPARE(late.first().locks.value(0).key, QByteArray("job:old"));
    QVERIFY2(late.first().trace.contains(QStringLiteral("trace job:old")), qPrintable(late.first().trace));
    QVERIFY(watch.wait(30s).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(1).state, NoticeState::Pending);
    QVERIFY(watch.wait(220s).isEmpty());
    QCOMPARE(watch.wait(20s).value(0).locks.value(0).key, QByteArray("job:new"));
}

/// The absence of an alert must not read as an all-clear. A lock without a TTL is not possibly stuck if its group is
/// seen to release such holds, so the remark must not point to an empty `list --stuck`.
void TestAlertJudge::usualLockWithoutTtlIsOnlyRemarked()
{
    ToldWatch watch;
    QVERIFY(watch.take().isEmpty());
    QVERIFY(watch.judge().remarks(watch.moment()).lines.isEmpty());
    LockRecord deploy = watch.withoutTtl("deploy");
    LockDoubts doubts;
    doubts.usualHolds = 12;
    deploy.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    watch.change(deploy);
    watch.change(watch.lock("leader"));
    QVERIFY(watch.wait(30min).isEmpty());
    const QStringList remarks = watch.judge().remarks(watch.moment()).lines;
    QCOMPARE(remarks.size(), 1);
    QVERIFY(remarks.first().contains(QStringLiteral("held for more than a minute: 2")));
}

void TestAlertJudge::everyHoldExpires_data()
{
    QTest::addColumn<QByteArray>("library");
    QTest::addColumn<QByteArray>("prefix");
    QTest::addColumn<bool>("fires");
    QTest::newRow("redis-py") << QByteArray("redis-py") << QByteArray("lock:invoice:") << true;
    QTest::newRow("Redisson") << QByteArray("redisson") << QByteArray("lock:invoice:") << true;
    QTest::newRow("not named as a lock") << QByteArray("redis-py") << QByteArray("seen:") << false;
    for (const char* library : { "plain", "shedlock", "sidekiq-unique-jobs", "celery-once" })
        QTest::newRow(library) << QByteArray(library) << QByteArray("lock:invoice:") << false;
}

void TestAlertJudge::everyHoldExpires()
{
    QFETCH(const QByteArray, library);
    QFETCH(const QByteArray, prefix);
    QFETCH(const bool, fires);
    ToldWatch watch;
    QList<Notice> told;
    for (int round = 0; round < 5; ++round) {
        LockRecord lock = watch.lock(prefix + QByteArray::number(1000 + round));
        lock.family = FamilyRegistry::instance().byName(library);
        QVERIFY(lock.family != FamilyId::None);
        watch.tell(LockEventKind::Acquired, lock);
        watch.change(lock);
        told += watch.wait(30s);
        watch.tell(LockEventKind::Expired, lock);
        watch.remove(lock);
        told += watch.wait(5s);
        QVERIFY(round >= 2 || told.isEmpty());
    }
    QCOMPARE(told.value(0).rule, fires ? QStringLiteral("lease-expired") : QString());
    // No release was observed, so the library is the only reason.
    QCOMPARE(told.value(0).evidence.contains(QString::fromLatin1(library)), fires);
}

void TestAlertJudge::repeatedExpiries_data()
{
    QTest::addColumn<QByteArray>("token"); // # stands for the round
    QTest::addColumn<int>("pauseMs");
    QTest::addColumn<int>("releasesPerExpiry");
    QTest::addColumn<bool>("fires");
    QTest::newRow("same token again") << QByteArray("d5d07eaf-4a67-4969-8dc9") << 30'000 << 0 << true;
    QTest::newRow("a waiter takes over") << QByteArray("d5d07eaf-4a67-4969-#") << 50 << 0 << true;
    QTest::newRow("others are released") << QByteArray("d5d07eaf-4a67-4969-#") << 30'000 << 5 << true;
    QTest::newRow("a throttle") << QByteArray("d5d07eaf-4a67-4969-#") << 30'000 << 0 << false;
    QTest::newRow("a rate limit") << QByteArray("1") << 50 << 0 << false;
    QTest::newRow("rare crashes") << QByteArray("d5d07eaf-4a67-4969-#") << 30'000 << 500 << false;
}

void TestAlertJudge::repeatedExpiries()
{
    QFETCH(const QByteArray, token);
    QFETCH(const int, pauseMs);
    QFETCH(const int, releasesPerExpiry);
    QFETCH(const bool, fires);
    ToldWatch watch;
    QList<Notice> told;
    for (int round = 0; round < 5; ++round) {
        LockRecord lock = watch.lock("cleanup:1", QByteArray(token).replace('#', QByteArray::number(round)));
        lock.extras.set(&LockExtras::owner, QString());
        watch.tell(LockEventKind::Acquired, lock);
        watch.change(lock);
        told += watch.wait(30s);
        watch.tell(LockEventKind::Expired, lock, false);
        watch.remove(lock);
        for (int i = 0; i < releasesPerExpiry; ++i)
            watch.tell(LockEventKind::Released, watch.lock("cleanup:2"));
        told += watch.wait(Milliseconds(pauseMs));
        QVERIFY(round >= 2 || told.isEmpty());
    }
    QCOMPARE(told.size(), fires ? 1 : 0);
    QCOMPARE(told.value(0).rule, fires ? QStringLiteral("lease-expired") : QString());
    QVERIFY(told.value(0).mend.isEmpty());
}

void TestAlertJudge::similarNamesArePooled_data()
{
    QTest::addColumn<QByteArray>("form"); // # stands for a name
    QTest::addColumn<int>("names");
    QTest::addColumn<bool>("fires");
    QTest::newRow("users") << QByteArray("lock:user:#") << 40 << true;
    QTest::newRow("just enough users") << QByteArray("lock:user:#") << 16 << true;
    QTest::newRow("a name in the middle") << QByteArray("tenant:7:#:lock") << 40 << true;
    QTest::newRow("mail addresses") << QByteArray("lock:user:#@#.org") << 40 << true;
    QTest::newRow("too few jobs") << QByteArray("lock:job:#") << 15 << false;
    QTest::newRow("names that are not similar") << QByteArray("lock:#:#") << 40 << false;
}

void TestAlertJudge::similarNamesArePooled()
{
    QFETCH(const QByteArray, form);
    QFETCH(const int, names);
    QFETCH(const bool, fires);
    const auto keyOf = [&form](const char* stem, int number) {
        return QByteArray(form).replace(
            '#', QByteArray(QByteArray(stem) + char('k' + number / 10) + char('k' + number % 10)));
    };

    ToldWatch watch;
    QSet<QString> alerts;
    for (int round = 0; round < 40; ++round) {
        const LockRecord lock = watch.lock(keyOf("lis", round % names), "web-" + QByteArray::number(round) + ":77");
        watch.tell(LockEventKind::Acquired, lock);
        watch.change(lock);
        QList<Notice> told = watch.wait(30s);
        watch.tell(LockEventKind::Expired, lock, false);
        watch.remove(lock);
        watch.tell(LockEventKind::Released, watch.lock(keyOf("nor", round)));
        told += watch.wait(5s);

        for (const Notice& notice : std::as_const(told)) {
            QCOMPARE(notice.rule, QStringLiteral("lease-expired"));
            QCOMPARE_GE(round, 15);
            alerts += notice.id;
        }
    }
    QCOMPARE(alerts.size(), fires ? 1 : 0);
}

void TestAlertJudge::droppedChangesLeaveAlertsAlone()
{
    ToldWatch watch;
    watch.setDroppedChanges();
    QVERIFY(watch.wait(10min).isEmpty());
    const Coverage coverage = watch.judge().remarks(watch.moment()).coverage;
    QVERIFY(coverage.has(BlindSpot::Kind::DroppedChanges) && coverage.isComplete());

    watch.change(watch.orphan("orders:1"));
    QCOMPARE(watch.wait(10s).value(0).rule, QStringLiteral("holder-gone"));
}

/// Earlier releases did not save which locks were announced.
void TestAlertJudge::stateOfTheFirstVersionIsNotSentAgain()
{
    ToldWatch watch;
    const LockRecord lock = watch.orphan("orders:1");
    watch.change(lock);
    QCOMPARE(watch.wait(10s).size(), 1);
    QByteArray saved = watch.judge().memory(watch.moment());
    QVERIFY(saved.contains(R"("announced":true,)"));
    watch.restart(shippedAlertRules(), saved.replace(R"("announced":true,)", ""));
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(10min).isEmpty());
    QCOMPARE(watch.judge().notices(watch.moment()).value(0).state, NoticeState::Firing);
}

void TestAlertJudge::ageStopsWhileTheServerIsSilent()
{
    ToldWatch watch;
    watch.change(watch.orphan("orders:1"));
    QCOMPARE(watch.wait(10s).size(), 1);
    const auto reported = [&watch] { return watch.judge().notices(watch.moment()).last().locks.value(0); };
    watch.setSilentSince(watch.moment().now);
    (void)watch.wait(5s);
    QCOMPARE(reported().heldMs, 10'000);
    QCOMPARE(reported().heldBound, HeldBound::AtLeast);
    watch.setSilentSince(std::nullopt);
    (void)watch.wait(1s);
    QCOMPARE(reported().heldMs, 16'000);
    QCOMPARE(reported().heldBound, HeldBound::Exact);
}

void TestAlertJudge::restartDoesNotTurnAnUpperBoundIntoALowerBound()
{
    ToldWatch watch;
    LockRecord lock = watch.orphan("orders:1");
    lock.acquiredAt -= 5h; // the time in the token
    lock.isAcquiredAtEarliest = true;
    watch.change(lock);
    QCOMPARE(watch.wait(10s).size(), 1);
    const auto reported = [&watch] { return watch.judge().notices(watch.moment()).last().locks.value(0); };
    QCOMPARE(reported().heldBound, HeldBound::AtMost);
    watch.restart();
    QCOMPARE(reported().heldBound, HeldBound::AtLeast);
    QCOMPARE(reported().heldMs, 10'000);
    lock.firstSeen = watch.moment().now;
    watch.change(lock);
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.take().isEmpty());
    QCOMPARE(reported().heldBound, HeldBound::AtMost);
}

void TestAlertJudge::aDeadLeadersAlertWaitsForASuccessor()
{
    for (const bool hasSuccessor : { true, false }) {
        ToldWatch watch;
        const LockRecord leader = watch.unrenewed("lock:leader:scheduler");
        watch.change(leader);
        QCOMPARE(watch.wait(5s).size(), 1);
        watch.tell(LockEventKind::Expired, leader);
        watch.remove(leader);
        QVERIFY(watch.wait(5min).isEmpty());
        watch.restart();
        watch.setLink(LinkState::Ready, false);
        QVERIFY(watch.wait(9min).isEmpty());
        QCOMPARE(noticeOfRule(watch, "renewals-missed").state, NoticeState::Firing);
        if (hasSuccessor)
            watch.change(watch.lock("lock:leader:scheduler", "worker-8:4712"));
        const Notice resolved = watch.wait(hasSuccessor ? 1s : 61s).value(0);
        QCOMPARE(resolved.state, NoticeState::Resolved);
        QVERIFY2(resolved.evidence.contains(hasSuccessor ? u"successor has acquired" : u"no successor seen"),
            qPrintable(resolved.evidence));
    }
}

void TestAlertJudge::refusedWritesAreOneAlertUntilTheyEnd()
{
    const QList<Error> troubles { makeTrouble(Trouble::TooFewReplicas, {}, QStringLiteral("10.0.0.5:6379")),
        makeTrouble(Trouble::OutOfMemory, {}, QStringLiteral("10.0.0.5:6379")) };
    ToldWatch watch;
    watch.setTroubles(troubles);
    QVERIFY(watch.wait(5s).isEmpty());
    watch.setTroubles({});
    QVERIFY(watch.wait(5min).isEmpty()); // as after a failover

    watch.setTroubles(troubles);
    const QList<Notice> told = watch.wait(20s);
    QCOMPARE(told.size(), 1);
    const Notice& alert = told.first();
    QCOMPARE(std::tuple(alert.rule, alert.severity, alert.keyCount),
        std::tuple(QStringLiteral("failing"), AlertSeverity::Critical, quint64(0)));
    QVERIFY2(statesFacts(alert.evidence, { "replicas", "memory" }), qPrintable(alert.evidence));
    QVERIFY(alert.mend.isEmpty() && alert.diagnose.contains(u"diagnose"));

    // Neither a restart of the recorder, nor an outage, nor a moment with free memory ends the alert.
    watch.restart();
    watch.setTroubles({});
    QVERIFY(watch.wait(20s).isEmpty());
    watch.setLink(LinkState::Ready, false);
    QVERIFY(watch.wait(20s).isEmpty());
    watch.setTroubles(troubles);
    QVERIFY(watch.wait(1h).isEmpty());

    watch.setTroubles({});
    const Notice resolved = watch.wait(70s).value(0);
    QCOMPARE(std::pair(resolved.id, resolved.state), std::pair(alert.id, NoticeState::Resolved));
}

void TestAlertJudge::aRuleKeepsItsOwnNumberOfExpiries_data()
{
    QTest::addColumn<int>("number");
    for (const int number : { 1, 2, 3, 6 })
        QTest::addRow("%d", number) << number;
}

void TestAlertJudge::aRuleKeepsItsOwnNumberOfExpiries()
{
    QFETCH(const int, number);
    ToldWatch watch({ ruleOf("lock:invoice:* family:redis-py", AlertCondition::LeaseExpired, number) });
    for (int round = 1; round < number; ++round)
        QVERIFY(expireLock(watch, "lock:invoice:" + QByteArray::number(round)).isEmpty());
    const Notice alert = expireLock(watch, "lock:invoice:99").value(0);
    QCOMPARE(alert.keyCount, quint64(1));
    QCOMPARE(alert.locks.value(0).key, "lock:invoice:99");
}

/// The log names only some of the keys, and no holders.
void TestAlertJudge::aFilterFindsItsLockAmongManyLostOnes()
{
    ToldWatch watch({ ruleOf("holder:billing-1", AlertCondition::Lost) });
    for (int i = 0; i < 12'000; ++i)
        loseLock(watch, watch.lock("orders:" + QByteArray::number(i)), LossCause::Flush);
    loseLock(watch, watch.lock("lock:billing", "billing-1:77"), LossCause::Flush);
    const Notice alert = watch.wait(10s).value(0);
    QCOMPARE(alert.keyCount, quint64(1));
    QCOMPARE(alert.locks.value(0).key, "lock:billing");
}

void TestAlertJudge::aTraceRaisesTheAlertOfItsExpiries()
{
    ToldWatch watch;
    QList<Notice> told;
    for (int round = 1; round <= 3; ++round)
        told += expireLock(watch, "lock:invoice:" + QByteArray::number(round));
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().severity, AlertSeverity::Warning);

    watch.trace(overlapOn("lock:invoice:4"));
    const QList<Notice> raised = watch.wait(10s);
    QCOMPARE(raised.value(0).rule, u"trace-finding");
    QCOMPARE(raised.value(0).severity, AlertSeverity::Critical);
    QVERIFY2(raised.value(0).evidence.contains(u"Two clients"), qPrintable(raised.value(0).evidence));
    for (const Notice& message : raised + expireLock(watch, "lock:invoice:5"))
        QCOMPARE(message.id, told.first().id);
}

void TestAlertJudge::aFindingIsNotSentAgainAfterARestart()
{
    ToldWatch watch;
    watch.trace(overlapOn("lock:invoice:4"));
    QCOMPARE(watch.wait(1min).size(), 1);
    watch.restart();
    watch.setLink(LinkState::Ready, false);

    // The log has the finding for longer than the alert lasts.
    QList<Notice> told;
    for (int minute = 0; minute < 20; ++minute)
        told += watch.wait(1min);
    QCOMPARE(told.size(), 1);
    QCOMPARE(told.first().state, NoticeState::Resolved);
}

/// Version 0.5.0 wrote the sample while `lost`, `lease-expired` and a custom rule named `failing` were firing.
void TestAlertJudge::anUpgradeSendsNothingAgain()
{
    const QJsonObject state
        = QJsonDocument::fromJson(fileContents(sourceDir("/tests/core/alerts/release-0.5.0.alerts.json"))).object();
    const AlertFileContents own = parseAlertFile("[rule failing]\nfilter = lock:payments\n");
    QVERIFY(own.faults.isEmpty());
    QCOMPARE(own.doubts.size(), 1);
    QSet<QString> ids;
    for (const QJsonValue& notice : state[u"notices"].toArray())
        ids.insert(notice[u"id"].toString());
    QCOMPARE(ids.size(), 3);

    ToldWatch watch;
    watch.restart(own.rules, QJsonDocument(state[u"memory"].toObject()).toJson());
    watch.setLink(LinkState::Ready, false);
    const LockRecord payments = watch.withoutTtl("lock:payments");
    watch.change(payments);
    QList<Notice> told = watch.wait(10s);
    for (int round = 0; round < 4; ++round)
        told += expireLock(watch, "lock:invoice:1");
    QVERIFY2(told.isEmpty(), qPrintable(told.value(0).cause));
    QCOMPARE(watch.judge().activeNotices(watch.moment()).size(), 3);

    watch.remove(payments);
    for (const QList<Notice> resolved = watch.wait(20min); const Notice& message : resolved)
        QVERIFY(message.state == NoticeState::Resolved && ids.remove(message.id));
    QVERIFY(ids.isEmpty());
}

void TestAlertJudge::onlyTheSameServerKeepsAFinding_data()
{
    QTest::addColumn<bool>("isRecorderRestarted");
    QTest::addColumn<QByteArray>("runId");
    QTest::addColumn<bool>("hasData");
    QTest::newRow("reconnection") << false << QByteArray("first") << true;
    QTest::newRow("restart with data") << false << QByteArray("second") << true;
    QTest::newRow("another server") << false << QByteArray("second") << false;
    QTest::newRow("new recorder") << true << QByteArray("first") << true;
    QTest::newRow("new recorder, another server") << true << QByteArray("second") << false;
}

void TestAlertJudge::onlyTheSameServerKeepsAFinding()
{
    QFETCH(const bool, isRecorderRestarted);
    QFETCH(const QByteArray, runId);
    QFETCH(const bool, hasData);
    ToldWatch watch;
    watch.connectTo("first");
    watch.setLink(LinkState::Ready, false);
    LockRecord healthy = watch.lock("lock:export", "7f9c2ba4e88f827d616045507605853e");
    watch.change(healthy);
    watch.trace(overlapOn("lock:invoice:4"));
    const QList<Notice> fired = watch.wait(1min);
    QCOMPARE(fired.size(), 1);
    const ProblemReport outdated = watch.report();

    if (isRecorderRestarted) {
        watch.restart();
        watch.forgetTrace();
    }
    watch.connectTo(runId);
    QVERIFY(watch.wait(5s).isEmpty());
    healthy.verifiedAt = watch.moment().now;
    if (hasData)
        watch.change(healthy);
    else
        watch.remove(healthy);
    watch.setLink(LinkState::Ready, false);
    QList<Notice> told = watch.wait(5s);
    told += watch.judge().take(outdated, watch.moment());
    told += watch.wait(1min);

    QCOMPARE(watch.judge().activeNotices(watch.moment()).size(), hasData ? 1 : 0);
    QCOMPARE(told.size(), hasData ? 0 : 1);
    QVERIFY(hasData || (told.first().id == fired.first().id && told.first().state == NoticeState::Resolved));
    if (!isRecorderRestarted)
        QCOMPARE(criticalProblemCounts(watch.report()).at(AlertCondition::TraceFinding), hasData ? 1 : 0);
}

void TestAlertJudge::aLossOutlastsTheNextEmptyRestart()
{
    ToldWatch watch;
    for (const char* runId : { "first", "second", "third" }) {
        watch.connectTo(runId);
        watch.setLink(LinkState::Ready, false);
        const bool losesLock = qstrcmp(runId, "second") == 0;
        if (losesLock)
            loseLock(watch, watch.lock("lock:export"), LossCause::Restart);
        QCOMPARE(watch.wait(10s).size(), losesLock ? 1 : 0);
    }
    QCOMPARE(criticalProblemCounts(watch.report()).at(AlertCondition::Lost), 1);

    // A new recorder has seen no restart, so the loss is one of another server.
    watch.restart();
    watch.connectTo("fourth");
    watch.setLink(LinkState::Ready, false);
    QCOMPARE(watch.wait(10s).value(0).state, NoticeState::Resolved);
}

void TestAlertJudge::anotherServersFlagIsANewHold()
{
    for (const bool isOtherServer : { false, true }) {
        ToldWatch watch;
        watch.connectTo("first");
        watch.setLink(LinkState::Ready, false);
        LockRecord flag = watch.withoutTtl("lock:import", 5h);
        flag.token = "1";
        watch.change(flag);
        QCOMPARE(watch.wait(1min).size(), 1);

        watch.restart();
        watch.connectTo(isOtherServer ? "second" : "first");
        watch.setLink(LinkState::Ready, false);
        flag.acquiredAt = unknownTime;
        flag.firstSeen = flag.verifiedAt = watch.moment().now;
        watch.change(flag);
        QCOMPARE(watch.wait(40s).size(), isOtherServer ? 1 : 0);
        QCOMPARE(watch.judge().activeNotices(watch.moment()).size(), isOtherServer ? 0 : 1);
    }
}

void TestAlertJudge::anOwnHoldRaisesNoAlert()
{
    const QByteArray token = "operator@laptop:4711:5f0c1d2e3b4a5968";
    const auto isNoticed = [&token] {
        ToldWatch watch;
        const LockRecord lock = watch.unrenewed("lock:settlement", token);
        watch.change(lock);
        const bool hasAlert = !watch.wait(10min).isEmpty();
        return std::pair(hasAlert, mayHaveProblem(lock));
    };
    QCOMPARE(isNoticed(), std::pair(true, true)); // as in a recorder

    noteOwnHold(token);
    const std::pair own = isNoticed();
    forgetOwnHold(token);
    QCOMPARE(own, std::pair(false, false));

    ToldWatch watch;
    watch.change(watch.lock("lock:settlement", token));
    QVERIFY(watch.wait(2min).isEmpty());
    QCOMPARE(watch.judge().remarks(watch.moment()).lines.size(), 1);
    noteOwnHold(token);
    const QStringList remarks = watch.judge().remarks(watch.moment()).lines;
    forgetOwnHold(token);
    QCOMPARE(remarks, QStringList());
}

QTEST_GUILESS_MAIN(TestAlertJudge)
#include "tst_alertjudge.moc"
