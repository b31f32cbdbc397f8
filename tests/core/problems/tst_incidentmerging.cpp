// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "memory/incidenthistory.h"
#include "memory/memoryfiles.h"
#include "problems/incidentfile.h"
#include "problems/incidentproblems.h"
#include "problems/incidentstate.h"
#include "problems/incidentwriter.h"
#include "reports/diagnosis/problemlist.h"

#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

using Incidents = QList<RecordedIncident>;

constexpr qint64 mergedAtMs = 1'800'000'000'000;

// Each row has two incidents of one hold, their servers, and what remains of them in each caller of IncidentSet.
// An incident is a deadlock (D) or blocking (B). It is open (o), ended (e), or was not seen again (n). In a result,
// 1 is the known incident and 2 is the added one, which was seen a second later. The present server is `a`.
constexpr const char* mergeTable[] {
    //              otherLog   continued  diagnosed  remembered  listed   reported
    "Bo Bo aa       2Bo        2Bo        1Bo        2Bo         -        -",
    "Bo Be aa       2Be        2Be        1Bo        1Bo         1Be      1Bo",
    "Bo Bn aa       2Bn        2Bn        1Bo        1Bo         1Bn      1Bo",
    "Be Bo aa       2Bo        2Bo        1Be        2Bo         -        -",
    "Be Be aa       1Be        2Be        1Be        2Be         1Be      1Be",
    "Be Bn aa       1Be        2Bn        1Be        2Be         1Be      1Be",
    "Bn Bo aa       2Bo        2Bo        1Bn        2Bo         -        -",
    "Bn Be aa       2Be        2Be        1Bn        2Be         1Be      2Be",
    "Bn Bn aa       2Bn        2Bn        1Bn        2Bn         1Bn      2Bn",
    "Do Bo aa       1Do+2Bo    1Do+2Bo    1Do        1Do         -        -",
    "Do Be aa       1Do+2Be    1Do+2Be    1Do        1Do         1De      1Do",
    "Do Bn aa       1Do+2Bn    1Do+2Bn    1Do        1Do         1Dn      1Do",
    "De Bo aa       1De+2Bo    1De+2Bo    1De        1De+2Bo     -        -",
    "De Be aa       1De        1De+2Be    1De        1De         1De      1De",
    "De Bn aa       1De        1De+2Bn    1De        1De         1De      1De",
    "Dn Bo aa       1Dn+2Bo    1Dn+2Bo    1Dn        1Dn+2Bo     -        -",
    "Dn Be aa       1Dn+2Be    1Dn+2Be    1Dn        1De         1De      2Be",
    "Dn Bn aa       1Dn+2Bn    1Dn+2Bn    1Dn        1Dn         1Dn      2Bn",
    "Bo Do aa       1Bo+2Do    2Do        1Bo+2Do    2Do         -        -",
    "Bo De aa       1Bo+2De    2De        1Bo+2De    1Bo+2De     1Be      1Bo",
    "Bo Dn aa       1Bo+2Dn    2Dn        1Bo+2Dn    1Bo+2Dn     1Bn      1Bo",
    "Be Do aa       1Be+2Do    2Do        1Be+2Do    2Do         -        -",
    "Be De aa       1Be        2De        1Be+2De    2De         1Be      1Be",
    "Be Dn aa       1Be        2Dn        1Be+2Dn    2De         1Be      1Be",
    "Bn Do aa       1Bn+2Do    2Do        1Bn+2Do    2Do         -        -",
    "Bn De aa       1Bn+2De    2De        1Bn+2De    2De         1Be      2De",
    "Bn Dn aa       1Bn+2Dn    2Dn        1Bn+2Dn    2Dn         1Bn      2Dn",
    "Do Do aa       2Do        2Do        1Do        2Do         -        -",
    "Do De aa       2De        2De        1Do        1Do         1De      1Do",
    "De Do aa       2Do        2Do        1De        2Do         -        -",
    "De De aa       1De        2De        1De        2De         1De      1De",
    "Bo Bo ab       1Bo+2Bo    1Bo+2Bo    1Bo+2Bo    2Bo         -        -",
    "Bo Be ab       1Bo+2Be    1Bo+2Be    1Bo+2Be    1Bo         1Be      1Bo",
    "Be Bo ab       1Be+2Bo    1Be+2Bo    1Be+2Bo    2Bo         -        -",
    "Be Be ab       1Be+2Be    1Be+2Be    1Be+2Be    2Be         1Be      1Be",
    "Do Bo ab       1Do+2Bo    1Do+2Bo    1Do+2Bo    1Do         -        -",
    "Do Be ab       1Do+2Be    1Do+2Be    1Do+2Be    1Do         1De      1Do",
    "De Bo ab       1De+2Bo    1De+2Bo    1De+2Bo    1De+2Bo     -        -",
    "De Be ab       1De+2Be    1De+2Be    1De+2Be    1De         1De      1De",
    "Bo Do ab       1Bo+2Do    1Bo+2Do    1Bo+2Do    2Do         -        -",
    "Bo De ab       1Bo+2De    1Bo+2De    1Bo+2De    1Bo+2De     1Be      1Bo",
    "Be Do ab       1Be+2Do    1Be+2Do    1Be+2Do    2Do         -        -",
    "Be De ab       1Be+2De    1Be+2De    1Be+2De    2De         1Be      1Be",
    "Be Be bb       1Be        2Be        1Be        2Be         1Be      1Be",
    "Be Be bc       1Be+2Be    1Be+2Be    1Be+2Be    2Be         1Be      1Be",
};

RecordedIncident incidentOfCode(const QString& code, QChar server, int number)
{
    RecordedIncident incident;
    const Rule rule = code.startsWith(u'D') ? Rule::WaitCycle : Rule::NoHandover;
    incident.kind = problemKindOf(rule);
    incident.rule = ruleName(rule);
    incident.servers = { { .runId = QString(server).toLatin1() } };
    incident.keys = { "lock:a" };
    incident.keyCount = 1;
    incident.holds = { { .key = "lock:a", .fingerprint = u"0123abcd"_s } };
    incident.heldMs = number; // no merge changes it
    incident.startedMs = mergedAtMs - 60'000;
    incident.lastSeenMs = mergedAtMs - 5000 + number * 1000LL;

    if (!code.endsWith(u'o')) {
        incident.endedMs = incident.lastSeenMs;
        incident.ending = code.endsWith(u'e') ? HoldEnd::Released : HoldEnd::Unknown;
        incident.resolution = code.endsWith(u'e') ? Resolution::HoldEnded : Resolution::NotSeen;
    }
    return incident;
}

QString codesOf(const Incidents& incidents)
{
    QStringList codes;
    for (const RecordedIncident& incident : incidents) {
        const QChar kind = incident.kind == ProblemKind::Deadlock ? u'D' : u'B';
        const QChar end = incident.resolution == Resolution::NotSeen ? u'n' : u'e';
        codes += QString::number(incident.heldMs) + kind + (incident.endedMs == 0 ? QChar(u'o') : end);
    }
    codes.sort();
    return codes.isEmpty() ? u"-"_s : codes.join(u'+');
}

Incidents incidentsOfProblems(const std::vector<Problem>& problems)
{
    Incidents incidents;
    for (const Problem& problem : problems)
        incidents += incidentOfRemembered(problem);
    return incidents;
}

void storeIncident(const QString& file, const RecordedIncident& incident)
{
    QVERIFY(makeFolderOf(file));
    QVERIFY(saveIncidents(file, { incident }, mostIncidentFileBytes));
}

Incidents mergedFromOtherLog(const RecordedIncident& known, const RecordedIncident& added)
{
    const QTemporaryDir folder;
    const QString recording = folder.filePath(u"a.lockrec"_s);
    storeIncident(incidentFileOf(recording), known);

    ProblemLog log;
    IncidentWriter writer(recording, {}, [&added](const QList<ServerIdentity>&) { return Incidents { added }; });
    writer.setOwnsRecording(true, log);
    LockDelta delta;
    delta.status.nodes.emplace_back().identity.runId = "a";
    writer.take(delta, log);
    return log.entries().incidents();
}

Incidents mergedAsContinuation(const RecordedIncident& known, const RecordedIncident& added)
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"a.events.json"_s);
    storeIncident(file, known);
    return saveEvents(file, { added }, mergedAtMs, { { { .runId = "a" } } })
        .and_then([&file] { return readIncidents(file); })
        .value_or(Incidents());
}

Incidents mergedFromDiagnosis(const RecordedIncident& known, const RecordedIncident& added)
{
    const QTemporaryDir folder;
    const QList<ConnectionSpec> specs { parseConnectionUri(u"redis://127.0.0.1:1"_s).value() };
    storeIncident(EvidenceFiles::of(specs).events, added);
    return withDiagnosedIncidents({ known }, specs, {}, folder.filePath(u"audit"_s), { { { .runId = "a" } } });
}

Incidents mergedInMemory(const RecordedIncident& known, const RecordedIncident& added)
{
    std::vector<Problem> problems { rememberedProblemOf(known), rememberedProblemOf(added) };
    rankRememberedProblems(problems);
    return incidentsOfProblems(problems);
}

Incidents mergedInList(const RecordedIncident& known, const RecordedIncident& added)
{
    if (added.endedMs == 0)
        return {};

    ProblemReport report;
    report.settled = { rememberedProblemOf(added) };
    Incidents incidents;
    for (const auto entries = problemList(report, { known }, {}); const ProblemListEntry& entry : entries)
        incidents += entry.incident.value_or(RecordedIncident());
    return incidents;
}

Incidents mergedInReport(const RecordedIncident& known, const RecordedIncident& added)
{
    if (added.endedMs == 0)
        return {};

    ProblemLog log;
    log.entries().resume({ added });
    ProblemReport report;
    report.takenAtMs = mergedAtMs;
    report.problems = { rememberedProblemOf(known) };
    log.enter(report);
    return incidentsOfProblems(report.problems) + incidentsOfProblems(report.settled);
}

} // namespace

class IncidentMergingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { qputenv("XDG_DATA_HOME", m_data.path().toUtf8()); }
    void mergesEachPair_data();
    void mergesEachPair();

private:
    QTemporaryDir m_data;
};

void IncidentMergingTest::mergesEachPair_data()
{
    QTest::addColumn<QStringList>("cells");
    for (const char* row : mergeTable) {
        const QStringList cells = QString::fromLatin1(row).split(u' ', Qt::SkipEmptyParts);
        QTest::newRow(qPrintable(cells.first(3).join(u' '))) << cells;
    }
}

void IncidentMergingTest::mergesEachPair()
{
    QFETCH(const QStringList, cells);
    const RecordedIncident known = incidentOfCode(cells[0], cells[2].front(), 1);
    const RecordedIncident added = incidentOfCode(cells[1], cells[2].back(), 2);

    QStringList results;
    for (const auto merged :
        { mergedFromOtherLog, mergedAsContinuation, mergedFromDiagnosis, mergedInMemory, mergedInList, mergedInReport })
        results += codesOf(merged(known, added));
    QCOMPARE(results.join(u' '), cells.sliced(3).join(u' '));
}

QTEST_GUILESS_MAIN(IncidentMergingTest)
#include "tst_incidentmerging.moc"
