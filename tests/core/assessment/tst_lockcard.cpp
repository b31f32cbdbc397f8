// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/holdvalues.h"
#include "assessment/card/lockcard.h"
#include "assessment/nextsteps.h"
#include "families/declared/familyfile.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/cautiontext.h"
#include "reports/diagnosisreport.h"
#include "reports/impactcard.h"
#include "support/assessedlocks.h"
#include "support/buildpaths.h"
#include "support/replay/replay.h"
#include "table/lockcolumn.h"

#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr const char* cardToken = "3f9c1b7e5a2d4c6f8e0a1b2c3d4e5f60";

CardContext cardContextOf(const AssessedLocks& locks, Disclosure disclosure = Disclosure::Tokens)
{
    return { .now = locks.clock.now(), .disclosure = disclosure };
}

Incident tracedIncidentOf(const replay::Scenario& scenario)
{
    FamilyRegistry::install(
        *FamilyRegistry::builtIn().withDeclared({}, {}, parseFamilyFile(scenario.declarations, {}).groups));
    replay::ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});

    replay::Replay observer(workload, true);
    Incident incident { observer.diagnose(), {}, {} };
    incident.facts = observer.facts(incident.diagnosis);
    return incident;
}

/// One read of a lock without a TTL that has been idle for two hours.
ReleaseImpact readOfIdleLock()
{
    ReleaseImpact impact;
    LockInspection& seen = impact.seen;
    seen.exists = seen.hasToken = true;
    seen.key = "lock:a";
    seen.type = "string";
    seen.token = cardToken;
    seen.family = FamilyRegistry::instance().byName("plain");
    seen.confidence = 1;
    seen.at = SystemClock::instance().now();
    seen.ttlMs = -1;
    seen.idleSeconds = 7200;
    seen.heldMs = 7'200'000;
    seen.heldBound = HeldBound::AtLeast;
    return impact;
}

/// The steps of a hold are a table of commands, and have their own limit.
qsizetype wordsBesideCommands(const QString& report)
{
    static const QRegularExpression command(uR"(^ *(lockscope-cli |(Hold +)?(\+\d|before  )))"_s);
    QStringList lines = report.split(u'\n');
    lines.removeIf([](const QString& line) { return line.contains(command); });
    return lines.join(u' ').simplified().split(u' ').size();
}

} // namespace

class LockCardTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { FamilyRegistry::install(*FamilyRegistry::builtIn().withDeclared({}, {}, {})); }
    void unknownIsNeverNone();
    void anUnconfirmedLockHasNoTtlAndNoRelease();
    void aTokenIsDisclosedOnlyAsAllowed();
    void aSelectionHasRanges();
    void aSelectedProblemKeepsItsWaiters();
    void refusedClientsAreNoWaitersInTheList();
    void aMixedSelectionAdvisesNoRelease();
    void oneReadAdvisesNoReleaseForAnUnprovenAge();
    void aPreviewCountsTheWaitersOfItsRead();
    void aCounterInUseQualifiesTheRecommendation();
    void aPresumedHoldIsExplainedOnce();
    void aNoteNamesItsPeriod();
    void aShortCardUsesWords();
    void aRemarkAsksForAHolderThatWasNotSeen();
    void aLeaderWithStandbysIsHeld();
    void theMedianDiagnosisIsShortOnATerminal();
};

void LockCardTest::unknownIsNeverNone()
{
    AssessedLocks locks;
    locks.put("lock:a", cardToken, 60'000);
    locks.clock.advance(5s);

    const LockCard card = lockCard(locks.shown("lock:a"), cardContextOf(locks));
    QCOMPARE(card.verdict, u"Held");
    QCOMPARE(card.fact(CardFact::Holder).line(), u"unknown");
    QCOMPARE(card.fact(CardFact::Waiters).line(), u"unknown");
    QCOMPARE(card.fact(CardFact::Waiters).certainty, ValueCertainty::Unknown);
    QCOMPARE(card.fact(CardFact::HeldFor).line(), u"≥ 5 s");
    QCOMPARE(card.fact(CardFact::Ttl).line(), u"55 s");
    QCOMPARE(card.next.action, StepAction::Diagnose);
}

void LockCardTest::anUnconfirmedLockHasNoTtlAndNoRelease()
{
    AssessedLocks locks;
    LockRecord lock = locks.put("lock:a", cardToken, -1);
    lock.setIdleSeconds(7200);
    QCOMPARE(lockCard(lock, cardContextOf(locks)).releaseCount, 1);

    lock.state = LockState::Stale;
    locks.clock.advance(20s);
    const LockCard card = lockCard(lock, cardContextOf(locks));
    QCOMPARE(card.verdict, u"Unconfirmed");
    QCOMPARE(card.fact(CardFact::Ttl).certainty, ValueCertainty::Unknown);
    QCOMPARE(card.fact(CardFact::Holder).observedAgo, 20s);
    QCOMPARE(card.releaseCount, 0);
}

void LockCardTest::aTokenIsDisclosedOnlyAsAllowed()
{
    AssessedLocks locks;
    const SharedLock lock = locks.put("lock:a", cardToken, 60'000);
    const auto token = [&](Disclosure disclosure) {
        return lockCard(lock, cardContextOf(locks, disclosure)).fact(CardFact::Token).text;
    };
    QCOMPARE(token(Disclosure::Tokens), QLatin1StringView(cardToken));
    QVERIFY(token(Disclosure::Fingerprints).startsWith(u'#') && token(Disclosure::Fingerprints).size() == 9);
    QCOMPARE(token(Disclosure::Nothing), u"hidden");
}

void LockCardTest::aSelectionHasRanges()
{
    AssessedLocks locks;
    std::vector<SharedLock> selected;
    for (int i = 0; i < 3; ++i, locks.clock.advance(10s))
        selected.emplace_back(locks.put("lock:invoice:" + QByteArray::number(100 + i), cardToken, 50'000));

    const LockCard card = selectionCard(selected, cardContextOf(locks));
    QCOMPARE(card.title(), u"3 locks: lock:invoice:*");
    QCOMPARE(card.fact(CardFact::HeldFor).text, u"≥ 10 s");
    QCOMPARE(card.fact(CardFact::Ttl).text, u"20 s to 40 s");
    QCOMPARE(card.fact(CardFact::Waiters).text, u"unknown");
    QVERIFY(card.fact(CardFact::Token).text.isEmpty());

    LockRecord doubted = *selected.at(1);
    doubted.ageDoubt = AgeDoubt::Rewritten;
    selected.at(1) = doubted;
    QCOMPARE(selectionCard(selected, cardContextOf(locks)).fact(CardFact::HeldFor).text, u"~ 10 s+");
}

void LockCardTest::aSelectedProblemKeepsItsWaiters()
{
    AssessedLocks locks;
    locks.put("lock:x", cardToken, 30'000);
    locks.put("lock:y", "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d", 30'000);
    const TracedLock x = locks.renewedBy(locks.traced("lock:x", 25'000, 1), "transfer-a", 1000);
    const TracedLock y = locks.renewedBy(locks.traced("lock:y", 25'000, 1), "transfer-bb", 1000);
    locks.ledger.add(locks.report({ x, y }, { deadlockFinding(x, y) }));
    locks.publish();
    const ProblemReport report = locks.diagnose(nullptr);
    QCOMPARE(report.problems.size(), size_t(1));

    CardContext context = cardContextOf(locks);
    context.report = &report;
    QCOMPARE(problemCard(report.problems.front(), context).fact(CardFact::Waiters).text, u"2");
    QCOMPARE(selectionCard(report.problems.front().locks, context).fact(CardFact::Waiters).text, u"2");
}

void LockCardTest::refusedClientsAreNoWaitersInTheList()
{
    AssessedLocks locks;
    locks.put("lock:a", cardToken, 60'000);
    TracedLock traced = locks.traced("lock:a", 25'000, 4);
    traced.waitingCount = 0;
    locks.ledger.add(locks.report({ traced }));

    const SharedLock lock = locks.shown("lock:a");
    QCOMPARE(lockCard(lock, cardContextOf(locks)).fact(CardFact::Waiters).text.section(u' ', -1), u"refused");
    QCOMPARE(lockCell(*lock, LockColumn::Waiters, { .namesRefusals = true }, locks.clock.now(), {}), u"refused");
}

void LockCardTest::aMixedSelectionAdvisesNoRelease()
{
    AssessedLocks locks;
    std::vector<SharedLock> selected;
    for (const char* key : { "lock:invoice:101", "lock:invoice:102" }) {
        LockRecord& lock = locks.put(key, cardToken, -1);
        lock.setIdleSeconds(7200);
        selected.emplace_back(lock);
    }
    QCOMPARE(selectionCard(selected, cardContextOf(locks)).releaseCount, 2);

    selected.emplace(selected.begin(), locks.put("lock:invoice:103", cardToken, 50'000));
    const LockCard card = selectionCard(selected, cardContextOf(locks));
    QCOMPARE(card.verdict, u"Abandoned");
    QCOMPARE(card.reason, u"this verdict applies to 2 of the locks");
    QCOMPARE(card.releaseCount, 0);
}

void LockCardTest::oneReadAdvisesNoReleaseForAnUnprovenAge()
{
    ReleaseImpact impact = readOfIdleLock();
    const LockCard card = impactCard(impact, {}).card;
    QCOMPARE(card.fact(CardFact::HeldFor).certainty, ValueCertainty::Estimated);
    QCOMPARE(card.next.action, StepAction::Diagnose);
    QCOMPARE(card.releaseCount, 0);

    impact.seen.heldBound = HeldBound::Exact;
    QCOMPARE(impactCard(impact, {}).card.next.action, StepAction::ForceRelease);
}

void LockCardTest::aPreviewCountsTheWaitersOfItsRead()
{
    ReleaseImpact impact = readOfIdleLock();
    ReleaseCandidate candidate;
    candidate.seen = recordOf(impact.seen);
    impact.seen.waiters = 3;
    candidate.impact = impact;
    QCOMPARE(verdictOfCandidate(candidate).waiters, 3);
}

void LockCardTest::aCounterInUseQualifiesTheRecommendation()
{
    ReleaseReview review(QList<LockRecord> { recordOf(readOfIdleLock().seen) });
    QVERIFY(hasCautionOrCounter(review, 0));

    for (const qint64 readers : { 0, 2 }) {
        ResourceCounters counters;
        counters.byLock[0].insert("lock:a:readers", readers);
        review.setCounters(counters);
        QCOMPARE(hasCautionOrCounter(review, 0), readers != 0);
    }
}

void LockCardTest::aPresumedHoldIsExplainedOnce()
{
    AssessedLocks locks;
    LockRecord lock = locks.put("lock:a", cardToken, 60'000);
    lock.ageDoubt = AgeDoubt::Rewritten;
    HoldEvidence evidence;
    evidence.presumedFrom = evidence.observedUntil = evidence.heldSince = locks.clock.now();
    lock.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));

    const LockCard card = lockCard(lock, cardContextOf(locks));
    QCOMPARE(card.warnings.size(), 1);
    QCOMPARE(std::ranges::count(card.evidence, EvidenceTopic::Sentence, &CardEvidence::topic), 0);
}

void LockCardTest::aNoteNamesItsPeriod()
{
    AssessedLocks locks;
    JudgedHold hold { &locks.put("lock:a", cardToken, 60'000), {} };
    Assessment& verdict = hold.verdict;
    verdict.liveness = Liveness::Silent;
    verdict.haveRenewalsStopped = verdict.wasRenewed = true;
    verdict.heldFor = 50s;
    verdict.quietFor = 20s;
    verdict.lastSign = locks.clock.now() - verdict.quietFor;
    QCOMPARE(holderValue({ &hold, 1 }, cardContextOf(locks)).note, u"stopped renewing 20 s ago; may still be working");

    verdict.isContended = true;
    verdict.waiters = 1;
    verdict.waiting = 0;
    verdict.refusals = 14;
    QCOMPARE(waitersValue(verdict).text, u"≥ 14 attempts refused");
    QCOMPARE(waitersValue(verdict).note, u"during the hold");
}

void LockCardTest::aShortCardUsesWords()
{
    AssessedLocks locks;
    locks.put("lock:a", cardToken, 60'000);
    CardContext context = cardContextOf(locks);
    context.isShort = true;
    context.supplied.lease = 50s;
    QCOMPARE(lockCard(locks.shown("lock:a"), context).fact(CardFact::HeldFor).certainty, ValueCertainty::Unknown);

    locks.clock.advance(15s);
    context.now = locks.clock.now();
    const LockCard card = lockCard(locks.shown("lock:a"), context);
    QCOMPARE(card.fact(CardFact::HeldFor).line(), u"at least 15 s");
    QCOMPARE(card.fact(CardFact::Ttl).line(), u"45 s of 50 s");
}

void LockCardTest::aRemarkAsksForAHolderThatWasNotSeen()
{
    AssessedLocks locks;
    Problem problem = Problem::of(Rule::NoHandover, TraceSeverity::Info, TraceCertainty::Probable);
    problem.keys = { "lock:a" };
    problem.locks.emplace_back(locks.put("lock:a", cardToken, 60'000));
    QVERIFY(nextSteps(problem, {}, 10).value(0).text.startsWith(u"Check whether the holder is still running."));

    problem.verdict.liveness = Liveness::Alive;
    QVERIFY(nextSteps(problem, {}, 10).value(0).text.startsWith(u"The holder is active."));
}

void LockCardTest::aLeaderWithStandbysIsHeld()
{
    AssessedLocks locks;
    locks.put("lock:leader:scheduler", cardToken, 600'000);
    locks.publish();
    locks.clock.advance(40s);
    const TraceReport trace
        = locks.report({ locks.renewedBy(locks.traced("lock:leader:scheduler", 40'000, 2), "scheduler-1", 1000) });
    const Problem remark = locks.diagnose(&trace).problems.at(0);
    QCOMPARE(remark.severity, TraceSeverity::Info);

    const LockCard card = lockCard(remark.locks.at(0), cardContextOf(locks));
    QCOMPARE(card.verdict, u"Held");
    QCOMPARE(card.tone, CardTone::Plain);
    QCOMPARE(card.fact(CardFact::Waiters).text, u"2");
}

void LockCardTest::theMedianDiagnosisIsShortOnATerminal()
{
    QList<qsizetype> lengths;
    for (const QList<replay::Scenario> all = replay::readScenarios(sourceDir("/tests/scenarios"));
         const replay::Scenario& scenario : all) {
        const auto isTwin
            = [&scenario](const replay::Scenario& other) { return other.name == scenario.name + "-healthy"; };
        if (std::ranges::none_of(all, isTwin))
            continue;

        const QString report = incidentToText(tracedIncidentOf(scenario), false, 0, TextReader::Person);
        QVERIFY2(!report.contains(u"GROUP") && !report.contains(u"Latest holds"), qPrintable(report));
        lengths += wordsBesideCommands(report);
    }

    QVERIFY(lengths.size() >= 20);
    std::ranges::sort(lengths);
    QVERIFY2(lengths.at(lengths.size() / 2) <= 90, qPrintable(QString::number(lengths.at(lengths.size() / 2))));
}

QTEST_GUILESS_MAIN(LockCardTest)
#include "tst_lockcard.moc"
