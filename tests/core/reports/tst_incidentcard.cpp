// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/incidentcard.h"

#include "families/lockrole.h"
#include "reports/diagnosis/incidenttimeline.h"
#include "reports/diagnosis/pastincidents.h"

#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 startMs = 1'800'000'000'000;

/// An ended incident of `count` locks of one process, which names the first 20.
RecordedIncident abandonedLocks(int count)
{
    RecordedIncident incident;
    incident.kind = ProblemKind::Abandoned;
    incident.keyCount = count;
    incident.heldMs = 44'000;
    incident.startedMs = startMs;
    incident.lastSeenMs = incident.endedMs = startMs + 72'000;
    incident.ending = HoldEnd::Forced;
    for (int i = 0; i < std::min<int>(count, RecordedIncident::mostNamed); ++i) {
        incident.keys += "lock:invoice:" + QByteArray::number(1000 + i);
        incident.holds.append({ .key = incident.keys.last(),
            .fingerprint = u"0badcafe"_s,
            .owner = { { "host", u"zebra-7"_s, "" } },
            .ending = HoldEnd::Forced,
            .endedMs = incident.endedMs,
            .forcedBy = u"zebra@desk"_s });
    }
    return incident;
}

void addAction(RecordedIncident& incident, const char* action, const QString& outcome, qint64 batch)
{
    for (const QByteArray& key : std::as_const(incident.keys)) {
        AuditEntry& entry = incident.actions.emplace_back();
        entry.atMs = startMs + incident.actions.size();
        entry.action = QString::fromLatin1(action);
        entry.key = key;
        entry.osUser = entry.reason = u"zebra"_s;
        entry.host = u"desk"_s;
        entry.outcome = outcome;
        entry.batch = batch;
    }
}

ProblemListEntry entryOf(const RecordedIncident& incident)
{
    return { .incident = incident, .startedMs = incident.startedMs, .endedMs = incident.endedMs };
}

QStringList timelineOf(const ProblemListEntry& entry, bool namesClients = true)
{
    QStringList texts;
    for (const QList<IncidentEvent> events = incidentTimeline(entry, { namesClients }); const auto& event : events)
        texts += event.text;
    return texts;
}

} // namespace

/// A stored incident as a row, a card and a timeline.
class IncidentCardTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aBatchIsOneEvent();
    void aBatchStatesItsTotals();
    void holdsThatEndAlikeAreOneEvent();
    void aLongTimelineIsShortened();
    void anAlertIsAStateOfItsIncident();
    void aStoppedProcessHasOneRowForEachLock();
    void aRecurringMistakeHasNoNumberOfLocks();
    void anEndedIncidentIsGrayAndAdvisesNoRelease();
    void presentationModeNamesNobody();
    void anInferredHolderStaysProbable();

private:
    const ProblemReport m_report {};
};

void IncidentCardTest::aBatchIsOneEvent()
{
    RecordedIncident incident = abandonedLocks(20);
    addAction(incident, auditaction::forceRelease, u"released"_s, -1);
    addAction(incident, auditaction::restore, u"restored"_s, -2);
    const QStringList events = timelineOf(entryOf(incident));
    QCOMPARE(events,
        QStringList({ u"The problem began at this time or earlier."_s,
            u"Force-release of 20 locks by zebra@desk (released). Reason: zebra"_s,
            u"Restore of 20 locks by zebra@desk (restored). Reason: zebra"_s, u"The incident ended."_s }));

    // An announcement has no batch ID.
    for (AuditEntry& entry : incident.actions) {
        entry.batch = 0;
        entry.isAnnounced = true;
    }
    QCOMPARE(timelineOf(entryOf(incident)).size(), events.size());
}

void IncidentCardTest::aBatchStatesItsTotals()
{
    RecordedIncident incident = abandonedLocks(200);
    addAction(incident, auditaction::forceRelease, u"released"_s, -1);
    QVERIFY(timelineOf(entryOf(incident)).at(1).startsWith(u"Force-release of at least 20 locks"));

    for (AuditEntry& entry : incident.actions)
        entry.batchOutcomes = { { u"released"_s, 198 }, { u"holder_changed"_s, 2 } };
    QCOMPARE(timelineOf(entryOf(incident), false).at(1),
        u"Force-release of 200 locks (holder changed: 2, released: 198)."_s);
}

void IncidentCardTest::holdsThatEndAlikeAreOneEvent()
{
    RecordedIncident incident = abandonedLocks(5);
    for (IncidentHold& hold : incident.holds)
        hold = { .key = hold.key, .ending = HoldEnd::Expired, .endedMs = hold.endedMs };
    QCOMPARE(timelineOf(entryOf(incident)).filter(u"expired"), QStringList(u"5 locks: expired"_s));
}

void IncidentCardTest::aLongTimelineIsShortened()
{
    RecordedIncident incident = abandonedLocks(20);
    addAction(incident, auditaction::forceRelease, u"released"_s, 0);
    const QStringList events = timelineOf(entryOf(incident));
    QCOMPARE(events.size(), mostIncidentEvents);
    QCOMPARE(events.filter(u"Force-release").size(), 13);
    QCOMPARE(events.filter(u"7 events are omitted").size(), 1);
    QCOMPARE(events.last(), u"The incident ended."_s);
}

void IncidentCardTest::anAlertIsAStateOfItsIncident()
{
    RecordedIncident incident = abandonedLocks(1);
    incident.endedMs = 0;
    ProblemListEntry entry = entryOf(incident);
    const auto state = [&] {
        const IncidentRow row = incidentRow(entry, m_report, incident.lastSeenMs);
        return row.alertState.isEmpty() ? row.state : QString(row.state + u" · " + row.alertState);
    };
    const auto card = [&] { return incidentCard(entry, { .report = &m_report }, incident.lastSeenMs); };
    const LockCard withoutAlert = card();
    QCOMPARE(state(), u"Ongoing"_s);

    Notice& alert = entry.alerts.emplace_back();
    alert.rule = u"stuck"_s;
    alert.cause = alert.evidence = u"another description"_s;
    QCOMPARE(state(), u"Ongoing · alert pending"_s);
    QVERIFY(timelineOf(entry).contains(u"The alert rule “stuck” started to match."));
    QVERIFY(timelineOf(entry).filter(u"fired").isEmpty());

    alert.state = NoticeState::Firing;
    QCOMPARE(state(), u"Ongoing · alert firing"_s);
    QVERIFY(timelineOf(entry).contains(u"The alert “stuck” fired."));
    QVERIFY(card() == withoutAlert);

    ProblemListEntry ended = entryOf(abandonedLocks(1));
    ended.alerts = entry.alerts;
    const IncidentRow endedRow = incidentRow(ended, m_report, incident.lastSeenMs);
    QVERIFY2(endedRow.state.startsWith(u"Ended"), qPrintable(endedRow.state));
    QCOMPARE(endedRow.alertState, u"alert not yet resolved"_s);

    alert.silenced.emplace();
    QCOMPARE(state(), u"Ongoing · silenced"_s);
    alert.state = NoticeState::Resolved;
    QCOMPARE(state(), u"Ongoing"_s);
    QVERIFY(timelineOf(entry).contains(u"The alert “stuck” was resolved."));
}

void IncidentCardTest::aStoppedProcessHasOneRowForEachLock()
{
    QList<RecordedIncident> incidents { abandonedLocks(1), abandonedLocks(1) };
    incidents[1].kind = ProblemKind::Blocking;
    incidents[1].keys[0] = incidents[1].holds[0].key = "seatmap:flight-7";

    // Both locks have expired together.
    ProblemReport report;
    Problem& ended = report.problems.emplace_back(
        Problem::of(Rule::RenewalsStopped, TraceSeverity::Warning, TraceCertainty::Probable));
    ended.keys = incidents[0].keys + incidents[1].keys;
    ended.startedAtMs = incidents[0].startedMs;
    ended.endedAtMs = incidents[0].endedMs;

    const auto rowsWith = [&report](const QList<RecordedIncident>& known) {
        QStringList rows;
        for (const QList<ProblemListEntry> entries = problemList(report, known, {}); const auto& entry : entries)
            rows += incidentRow(entry, report, entry.endedMs).locks;
        rows.sort();
        return rows;
    };
    QCOMPARE(rowsWith(incidents), (QStringList { u"lock:invoice:1000"_s, u"seatmap:flight-7"_s }));
    QCOMPARE(rowsWith({}), QStringList { u"lock:invoice:1000, seatmap:flight-7"_s });
}

void IncidentCardTest::aRecurringMistakeHasNoNumberOfLocks()
{
    RecordedIncident incident = abandonedLocks(20);
    incident.kind = ProblemKind::LeaseTooShort;
    incident.rule = ruleName(Rule::RepeatedExpiry);
    incident.holds.clear();
    incident.keyCount = 77;
    Problem watched = Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable);
    watched.keys = incident.keys.mid(0, 9);

    const QString group = QString::fromUtf8(groupPatternOf(incident.keys.constFirst()));
    for (const ProblemListEntry& entry : { entryOf(incident), ProblemListEntry { .problem = watched } }) {
        QCOMPARE(incidentRow(entry, m_report, incident.lastSeenMs).locks, group);
        const LockCard card = incidentCard(entry, { .report = &m_report, .isForWindow = true }, incident.lastSeenMs);
        QCOMPARE(card.subject, group);
        QCOMPARE(card.count, QString());
    }
}

void IncidentCardTest::anEndedIncidentIsGrayAndAdvisesNoRelease()
{
    const ProblemListEntry entry = entryOf(abandonedLocks(200));
    const IncidentRow row = incidentRow(entry, m_report, entry.endedMs);
    QCOMPARE(row.tone, CardTone::Muted);
    QCOMPARE(row.state, u"Ended: force-released"_s);
    QCOMPARE(row.duration, u"≥ 1 m 12 s"_s);

    const LockCard card = incidentCard(entry, { .report = &m_report }, entry.endedMs);
    QCOMPARE(card.verdict, u"Abandoned"_s);
    QCOMPARE(card.tone, CardTone::Muted);
    QCOMPARE(card.count, u"200 locks"_s);
    QCOMPARE(card.fact(CardFact::Holder).text, u"zebra-7"_s);
    QCOMPARE(card.fact(CardFact::Waiters).certainty, ValueCertainty::Unknown);
    QCOMPARE(card.fact(CardFact::HeldFor).text, u"≥ 44 s"_s);
    QCOMPARE(card.releaseCount, 0);
    QVERIFY(card.next.text.isEmpty());
}

void IncidentCardTest::presentationModeNamesNobody()
{
    RecordedIncident incident = abandonedLocks(1);
    incident.aliveMs = startMs + 1;
    incident.holds.first().client.emplace().name = "zebra-client";
    incident.waiterClients = { *incident.holds.first().client };
    addAction(incident, auditaction::forceRelease, u"released"_s, 0);
    incident.actions.first().aftermath = AuditAftermath { 0, u"0badcafe"_s, 40, 10'000 };

    const auto shown = [&](Disclosure disclosure) {
        const ProblemListEntry entry = entryOf(incident);
        const LockCard card = incidentCard(entry, { .disclosure = disclosure, .report = &m_report }, entry.endedMs);
        QStringList texts = timelineOf(entry, disclosure != Disclosure::Nothing);
        for (const CardValue& fact : card.facts)
            texts += fact.line();
        for (const CardEvidence& line : card.evidence)
            texts += line.text;
        return texts.filter(QRegularExpression(u"zebra|desk|0badcafe"_s));
    };
    QCOMPARE(shown(Disclosure::Tokens).size(), 7);
    QCOMPARE(shown(Disclosure::Nothing), QStringList());
}

void IncidentCardTest::anInferredHolderStaysProbable()
{
    for (const TraceCertainty certainty : { TraceCertainty::Probable, TraceCertainty::Observed }) {
        RecordedIncident incident = abandonedLocks(1);
        incident.aliveMs = startMs + 1000;
        incident.holds.first().client.emplace().name = "mailer";
        incident.holds.first().clientCertainty = certainty;

        QStringList texts = timelineOf(entryOf(incident));
        for (const auto lines = pastIncidentLines(incident); const auto& line : lines)
            texts += line.second;
        QCOMPARE(texts.filter(u"mailer"_s).size(), 2);
        QCOMPARE(texts.filter(u"probably mailer"_s).size(), certainty == TraceCertainty::Probable ? 2 : 0);
    }
}

QTEST_GUILESS_MAIN(IncidentCardTest)
#include "tst_incidentcard.moc"
