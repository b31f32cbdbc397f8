// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosisreport.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/results/leadtext.h"
#include "assessment/search/queryanswer.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "families/lockrole.h"
#include "families/model/ownerhints.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/answerreport.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/diagnosis/storyreport.h"
#include "reports/diagnosis/wordwrap.h"
#include "reports/facts/reportfacts.h"
#include "reports/facts/sheetprinter.h"
#include "reports/tracehtml.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

namespace {

struct IncidentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr qsizetype mostBriefProblems = 4;
constexpr qsizetype mostBriefHolds = 6;
constexpr qsizetype mostBriefGroups = 5;
constexpr qsizetype mostFullGroups = 100;
constexpr qsizetype mostUnbrokenKeys = 10; // of one section; no text names more
constexpr int incidentLabelWidth = 9;

struct IncidentLine {
    QString label; ///< may be empty
    QString text;
    bool isCommand = false;
};

/// The text, HTML and Markdown reports show the same sections.
struct IncidentSection {
    QString title;
    TraceSeverity severity = TraceSeverity::Info;
    QList<IncidentLine> lines {};
    QList<QByteArray> keys {}; ///< that its texts may contain
};

/// Whether the problem will clear by itself.
QString expiryOutlook(const Problem& problem, SteadyTime now)
{
    if (!problem.isAboutCurrentHolds() || problem.locks.empty() || problem.verdict.liveness == Liveness::Alive)
        return {};
    SteadyTime last = now;
    for (const SharedLock& lock : problem.locks) {
        if (problem.verdict.holdsData || evidenceIn(*lock).isExtendedByOthers || lock->state == LockState::Stale)
            return {};
        last = std::max(last, lock->deadline);
    }
    if (const std::optional<qint64> storedMs
        = last == noDeadline && problem.locks.size() == 1 ? storedDeadlineMs(*problem.locks.front()) : std::nullopt;
        storedMs > QDateTime::currentMSecsSinceEpoch()) {
        return IncidentText::tr("The lock has no TTL, but its value contains a deadline in %1. A waiter may take the "
                                "lock over then.")
            .arg(evidenceAgeText(Milliseconds(*storedMs - QDateTime::currentMSecsSinceEpoch())));
    }
    if (isCappedDeadline(last, now))
        return IncidentText::tr("The TTL exceeds 99 years, so the problem will not clear by itself. Check its unit.");
    if (last != noDeadline && problem.verdict.expectsNoRenewal)
        return IncidentText::tr("The TTL clears the problem in %1.")
            .arg(evidenceAgeText(std::chrono::duration_cast<Milliseconds>(last - now)));
    return last == noDeadline ? IncidentText::tr("Without a TTL, the problem will not clear by itself.")
                              : IncidentText::tr("Without a renewal, the TTL clears the problem in %1.")
                                    .arg(evidenceAgeText(std::chrono::duration_cast<Milliseconds>(last - now)));
}

/// Whether expiryOutlook() would only repeat the TTL in the problem's summary or fact sheet.
bool isExpiryStated(const Problem& problem, const FactSheet* sheet, SteadyTime now)
{
    if (problem.rule == Rule::NoTtl && problem.locks.size() > 1)
        return true;
    if (!sheet || !sheet->stored || problem.locks.size() != 1)
        return false;
    const LockRecord& lock = *problem.locks.front();
    return !isCappedDeadline(lock.deadline, now) && !storedDeadlineMs(lock);
}

bool isStatedByFacts(const QString& evidence, const QList<FactLine>& facts)
{
    return std::ranges::any_of(facts, [&evidence](const FactLine& fact) { return fact.text.contains(evidence); });
}

void addFactLines(IncidentSection& section, const QList<FactLine>& facts)
{
    for (const FactLine& fact : facts) {
        QString label = fact.label;
        for (const QStringList lines = fact.text.split(u'\n'); const QString& line : lines)
            section.lines.append({ std::exchange(label, {}), line, fact.part == FactPart::Commands });
    }
}

/// The story of the matches, for a terminal.
QString answerDetailsText(const Incident& incident, bool isFull, const WordWrap& wrap)
{
    if (!incident.answer)
        return {};
    const QueryAnswer& answer = *incident.answer;
    QString text;
    if (const QStringList story = answerStoryLines(answer, incident.diagnosis, isFull); !story.isEmpty())
        text += u'\n' + IncidentText::tr("Latest holds:") + u"\n   " + story.join(u"\n   ") + u'\n';
    if (const QString doubleRun = doubleRunText(answer.story); !doubleRun.isEmpty())
        text += wrap.line({}, doubleRun);
    return text;
}

QString unrelatedText(const Incident& incident, bool isFull, const WordWrap& wrap)
{
    const QStringList lines = incident.answer ? unrelatedLines(*incident.answer, isFull) : QStringList();
    QString text = lines.isEmpty() ? QString() : QString(u'\n' + wrap.line({}, unrelatedHeading(*incident.answer)));
    for (const QString& line : lines)
        text += wrap.line(QStringLiteral(" - "), line);
    return text;
}

/// The latest actions, for a terminal.
QString latestActionsText(const Incident& incident, bool isFull)
{
    const qsizetype shown = isFull ? incident.actions.size() : std::min(incident.actions.size(), mostBriefHolds);
    QString text = shown == 0 ? QString() : QString(u'\n' + IncidentText::tr("Latest actions:") + u'\n');
    for (const AuditEntry& entry : incident.actions.last(shown))
        text += u"   " + incidentActionText(entry) + u'\n';
    return text;
}

IncidentSection rememberedSection(
    const Incident& incident, const Problem& problem, qsizetype index, bool isFull, SheetPrinter& sheets)
{
    constexpr qsizetype mostBriefLines = 4;
    const QString title = problem.remembered->isFromDiagnosis
        ? IncidentText::tr("%1. %2 (seen by an earlier diagnosis)")
        : IncidentText::tr("%1. %2 (reported by the recorder)");
    IncidentSection section { title.arg(QString::number(index + 1), pastIncidentTitle(*problem.remembered)),
        problem.severity, {}, problem.keys.mid(0, mostUnbrokenKeys) };
    section.lines.append({ IncidentText::tr("State"), capitalized(problemSummary(problem)) });
    const auto lines = pastIncidentLines(*problem.remembered);
    // The state replaces the first line, which has the period.
    for (const auto& [label, text] : isFull ? lines : lines.mid(1, mostBriefLines))
        section.lines.append({ label, text });
    if (isFull || problem.isCurrent())
        addFactLines(section, sheets.linesOf(problem));
    QString label = IncidentText::tr("Next");
    for (const NextStep& step : nextSteps(problem, incident.target, incident.batchSize)) {
        section.lines.append({ std::exchange(label, {}), step.text });
        if (!step.command.isEmpty())
            section.lines.append({ {}, step.command, true });
    }
    return section;
}

IncidentSection problemSection(
    const Incident& incident, const Problem& problem, qsizetype index, bool isFull, SheetPrinter& sheets)
{
    if (problem.remembered)
        return rememberedSection(incident, problem, index, isFull, sheets);
    const SteadyTime now = incident.diagnosis.takenAt;
    // Output that is piped has no colors to tell a remark from a warning.
    const QString summary = problem.severity == TraceSeverity::Info
        ? IncidentText::tr("%1 (worth checking)").arg(problemSummary(problem))
        : problemSummary(problem);
    IncidentSection section { QStringLiteral("%1. %2  %3   %4")
                                  .arg(QString::number(index + 1),
                                      problemKindTitle(problem.kind).leftJustified(incidentLabelWidth - 1),
                                      problemSubject(problem), summary),
        problem.severity, {}, problem.keys.mid(0, mostUnbrokenKeys) };
    const auto add = [&section](const QString& label, const QString& text) {
        if (!text.isEmpty())
            section.lines.append({ label, text });
    };
    const QList<FactLine> facts = sheets.linesOf(problem);
    addFactLines(section, facts);
    const LockRecord* lock = problem.representative();
    if (lock)
        add(IncidentText::tr("Job"), lock->extras->job);
    if (isFull || (index == 0 && !isExpiryStated(problem, sheets.sheetOf(problem), now)))
        add(IncidentText::tr("Expiry"), expiryOutlook(problem, now));
    const QStringList evidence = problemEvidence(problem, now);
    for (qsizetype i = 0; i < (isFull ? evidence.size() : needsEvidence(problem) ? 1 : 0); ++i) {
        if (!isStatedByFacts(evidence[i], facts))
            add(IncidentText::tr("Evidence"), evidence[i]);
    }
    const bool showsClients = std::ranges::count(facts, FactPart::Clients, &FactLine::part) > 0;
    if (lock && !isFull && index == 0 && !needsEvidence(problem) && !problem.hasEnded() && !showsClients)
        add(IncidentText::tr("Evidence"), sharedAddressText(*lock));
    qsizetype releases = 0;
    QString label = IncidentText::tr("Next");
    for (const NextStep& step : nextSteps(problem, incident.target, incident.batchSize)) {
        releases += step.command.contains(u" force-release ") ? 1 : 0;
        if (!isFull && releases > 1) {
            add({},
                IncidentText::tr(
                    "This command releases only the first batch of locks. Use --verbose to show all batches."));
            break;
        }
        // The screen has room for two declarations.
        if (!step.declaration.isEmpty() && !isFull && index > 1)
            continue;
        add(std::exchange(label, {}), step.text);
        if (!step.declaration.isEmpty())
            section.lines.append({ {}, step.declaration, true });
        if (!step.command.isEmpty())
            section.lines.append({ {}, step.command, true });
    }
    return section;
}

/// A lead about expired holds has the TTL that was granted, and any other lead has the TTL that is left.
bool isTtlOfLeadInSheet(const Incident& incident, const GroupSummary& lead, const QList<FactLine>& facts)
{
    const auto has = [&facts](FactPart part) { return std::ranges::count(facts, part, &FactLine::part) > 0; };
    if (!isAboutPastEvents(lead.lead.cause))
        return has(FactPart::Stored);

    // A watch measures the TTL, and the application may have changed it since.
    constexpr qint64 measuringErrorMs = 1000;
    const FactSheet* sheet = findFactSheet(incident.facts, lead.database, lead.keys.value(0));
    return has(FactPart::Lease) && sheet && sheet->lease
        && qAbs(sheet->lease->lengthMs - lead.lead.usualMs) < measuringErrorMs;
}

IncidentSection leadSection(
    const Incident& incident, const GroupSummary& lead, qsizetype index, bool isFull, SheetPrinter& sheets)
{
    const QList<FactLine> facts = sheets.linesOf(lead);
    const bool statesTtl = isFull || !isTtlOfLeadInSheet(incident, lead, facts);
    const LeadText text = leadText(lead, incident.diagnosis, incident.target, statesTtl);
    IncidentSection section {
        QStringLiteral("%1. %2  %3").arg(QString::number(index + 1), IncidentText::tr("Unverified"), text.subject),
        TraceSeverity::Info, { { IncidentText::tr("Seen"), text.facts } }, lead.keys
    };
    addFactLines(section, facts);

    // The facts let the reader weigh the lead, so a brief report has no room for the other explanation.
    if (isFull || facts.isEmpty())
        section.lines.append({ IncidentText::tr("However"), text.innocent });
    section.lines.append({ IncidentText::tr("To decide"), text.decision });
    if (!text.command.isEmpty())
        section.lines.append({ {}, text.command, true });
    return section;
}

/// The sheet of the key that the operator has asked about, unless a problem or a lead shows it.
std::optional<IncidentSection> namedKeySection(const Incident& incident, bool isFull, SheetPrinter& sheets)
{
    if (!incident.answer)
        return {};
    std::optional<LockPlace> place = namedPlaceOf(*incident.answer, incident.diagnosis);

    // Nothing else in the report describes a match that is no lock.
    const LockMatch first = incident.answer->matches.value(0);
    if (!place && !first.key.isEmpty() && (isFull || (first.exists && !first.isLock)))
        place = LockPlace(first.database, first.key);
    const QList<FactLine> facts = place ? sheets.linesOfNamed(*place) : QList<FactLine>();
    if (!place || facts.isEmpty())
        return {};

    IncidentSection section { IncidentText::tr("Facts about %1:").arg(tracedKeyText(place->first, place->second)),
        TraceSeverity::Info, {}, { place->second } };
    addFactLines(section, facts);
    return section;
}

/// The numbered entries of a report: warnings, then leads, and then the remaining remarks.
struct IncidentFindings {
    QList<IncidentSection> sections {};
    qsizetype omittedProblems = 0;
    qsizetype omittedLeads = 0;
};

IncidentFindings incidentFindings(const Incident& incident, bool isFull)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    IncidentFindings findings;
    QList<IncidentSection>& sections = findings.sections;
    QSet<const Problem*> shown;
    const bool showsStory = incident.answer && !incident.answer->story.isEmpty();
    SheetPrinter sheets(incident.facts, diagnosis.takenAt, isFull, showsStory);
    const auto hasRoom = [&] { return isFull || sections.size() < mostBriefProblems; };
    const auto addProblem = [&](const Problem& problem) {
        shown += &problem;
        sections += problemSection(incident, problem, sections.size(), isFull, sheets);
    };
    for (const Problem& problem : diagnosis.problems) {
        if (problem.severity != TraceSeverity::Info && hasRoom())
            addProblem(problem);
    }
    const QList<GroupSummary> leads = leadsOf(diagnosis, isFull ? mostFullGroups : mostShownLeads);
    for (const GroupSummary& lead : leads) {
        if (const Problem* remark = remarkOf(diagnosis, lead); !remark)
            sections += leadSection(incident, lead, sections.size(), isFull, sheets);
        else if (!shown.contains(remark) && hasRoom())
            addProblem(*remark);
    }
    for (const Problem& problem : diagnosis.problems) {
        if (!shown.contains(&problem) && hasRoom())
            addProblem(problem);
    }
    if (const std::optional<IncidentSection> named = namedKeySection(incident, isFull, sheets))
        sections += *named;
    findings.omittedProblems += std::ssize(diagnosis.problems) - shown.size();
    findings.omittedLeads = leadsOf(diagnosis, diagnosis.groups.size()).size() - leads.size();
    return findings;
}

QString groupCountsLine(const ProblemReport& diagnosis, bool isFull)
{
    ResultCounts counts = countResults(diagnosis);
    // Without a current problem, the first sentence of the report has this count.
    if (!isFull && diagnosis.counts().current == 0)
        counts.unverified = 0;

    const QString text = resultCountsText(counts);
    const bool isOutdated = !text.isEmpty() && diagnosis.coverage.has(BlindSpot::Kind::UnreachableNode);
    return isOutdated ? IncidentText::tr("%1 The present state of these groups is unknown.").arg(text) : text;
}

QString nothingSeenAdvice(const ProblemReport& diagnosis)
{
    if (diagnosis.coverage.has(BlindSpot::Kind::DatabasesLeftOut)) {
        return IncidentText::tr("The job may not have been due, or it may be waiting inside its own process. If you "
                                "expected a lock, observe for longer with --duration, and check the database number.");
    }
    return IncidentText::tr("The job may not have been due, or it may be waiting inside its own process. If you "
                            "expected a lock, observe for longer with --duration, and check the server address.");
}

QStringList incidentClosingLines(const ProblemReport& diagnosis, bool isFull)
{
    QStringList lines;
    for (size_t i = 0; i < diagnosis.settled.size() && (isFull || i < size_t(mostBriefProblems)); ++i) {
        const Problem& problem = diagnosis.settled[i];
        lines += QStringLiteral("%1  %2   %3")
                     .arg(problemKindTitle(problem.kind), problemSubject(problem), problemSummary(problem));
    }
    if (const QString counts = groupCountsLine(diagnosis, isFull); !counts.isEmpty())
        lines += counts;
    if (answerOf(diagnosis) == Answer::NothingSeen && diagnosis.problems.empty())
        lines += nothingSeenAdvice(diagnosis);
    if (!isFull && !diagnosis.coverage.blindSpots().isEmpty())
        lines += IncidentText::tr("Not seen: %1").arg(diagnosis.coverage.summary());
    for (const BlindSpot& spot : isFull ? diagnosis.coverage.blindSpots() : QList<BlindSpot>())
        lines += IncidentText::tr("Not seen: %1").arg(spot.message);
    return lines;
}

QString heldLocksText(const ProblemReport& diagnosis)
{
    if (diagnosis.coverage.has(BlindSpot::Kind::UnreachableNode))
        return IncidentText::tr("Locks held: unconfirmed (last seen: %1).").arg(diagnosis.lockCount);
    if (diagnosis.coverage.has(BlindSpot::Kind::UnreadableKeys))
        return IncidentText::tr("Locks held: %1 (unconfirmed, because some keys could not be read).")
            .arg(diagnosis.lockCount);
    return IncidentText::tr("Locks held: %1.").arg(diagnosis.lockCount);
}

QString observationLengthText(const ProblemReport& diagnosis)
{
    const QString length = evidenceAgeText(diagnosis.duration);

    const bool wasCutShort = diagnosis.wasTraced && diagnosis.coverage.has(BlindSpot::Kind::TraceStopped);
    if (const QString traced = evidenceAgeText(diagnosis.tracedFor); wasCutShort && traced != length)
        return IncidentText::tr("Observation: %1, but only %2 with MONITOR.").arg(length, traced);

    return (diagnosis.wasTraced ? IncidentText::tr("Observation: %1 with MONITOR.")
                                : IncidentText::tr("Observation: %1 without MONITOR."))
        .arg(length);
}

QString incidentHeadline(const Incident& incident)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    if (QString noMatch = incident.answer ? noMatchText(*incident.answer, diagnosis) : QString(); !noMatch.isEmpty())
        return noMatch;
    const QString summary = answerText(diagnosis);
    if (answerOf(diagnosis) == Answer::NothingSeen)
        return summary;

    QStringList sentences { summary, heldLocksText(diagnosis) };
    if (diagnosis.wasTraced || diagnosis.duration.count() > 0)
        sentences += observationLengthText(diagnosis);
    return sentences.join(u' ');
}

QString incidentTimeText(qint64 ms) { return rfc3339(QDateTime::fromMSecsSinceEpoch(ms)); }

QList<IncidentSection> answerSections(const QueryAnswer& answer, const ProblemReport& diagnosis)
{
    QList<IncidentSection> sections;
    const auto add = [&sections](const QString& title, const QStringList& lines, bool isTable) {
        IncidentSection& section = sections.emplace_back(IncidentSection { title });
        for (const QString& line : lines) {
            if (!line.isEmpty())
                section.lines.append({ {}, line, isTable });
        }
    };
    add(IncidentText::tr("Search"), searchLines(answer, diagnosis, true), false);
    add(IncidentText::tr("Events"), { answerStoryLines(answer, diagnosis, true).join(u'\n') }, true);
    if (const QString doubleRun = doubleRunText(answer.story); !doubleRun.isEmpty())
        sections.last().lines.append({ {}, doubleRun });
    add(unrelatedHeading(answer), unrelatedLines(answer, true), false);
    return sections;
}

QList<IncidentSection> incidentSections(const Incident& incident)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    IncidentSection summary { IncidentText::tr("Summary") };
    summary.lines = { { IncidentText::tr("Server"), incident.server },
        { IncidentText::tr("Time"), incidentTimeText(diagnosis.takenAtMs) } };
    if (incident.target.environment == Environment::Production)
        summary.lines.append({ IncidentText::tr("Environment"), IncidentText::tr("Production") });
    for (const QString& line : QStringList(incidentHeadline(incident)) + incidentClosingLines(diagnosis, true))
        summary.lines.append({ {}, line });
    QList<IncidentSection> sections { summary };
    sections += incidentFindings(incident, true).sections;
    if (incident.answer)
        sections += answerSections(*incident.answer, diagnosis);
    for (const RecordedIncident& past : incident.past) {
        sections.append({ IncidentText::tr("Recorded incident. %1").arg(pastIncidentTitle(past)) });
        for (const auto& [label, text] : pastIncidentLines(past))
            sections.last().lines.append({ label, text });
        if (!past.story.isEmpty())
            sections.last().lines.append({ {}, storyLines(past.story).join(u'\n'), true });
    }
    IncidentSection timeline { IncidentText::tr("Timeline") };
    for (const auto& [key, hold] : incident.timeline) {
        const QString holder = hold.owner.isEmpty() ? QString(u'#' + hold.fingerprint) : ownerText(hold.owner);
        timeline.lines.append({ {},
            QStringLiteral("%1%2 \u2013 %3  %4  %5  (%6)")
                .arg(hold.isFromKnown ? QString() : QStringLiteral("\u2264 "), incidentTimeText(hold.fromMs),
                    incidentTimeText(hold.untilMs), displayText(key), holder, holdEndText(hold.ended)) });
    }
    IncidentSection actions { IncidentText::tr("Actions") };
    for (const AuditEntry& entry : incident.actions)
        actions.lines.append({ {}, incidentActionText(entry) });
    IncidentSection groups { IncidentText::tr("Groups") };
    if (!diagnosis.groups.isEmpty())
        groups.lines.append({ {}, groupTable(diagnosis.groups, mostFullGroups).join(u'\n'), true });
    sections << timeline << actions << groups;
    sections.removeIf([](const IncidentSection& section) { return section.lines.isEmpty(); });
    return sections;
}

QByteArray incidentToHtml(const Incident& incident)
{
    QString body;
    for (const IncidentSection& section : incidentSections(incident)) {
        body += QStringLiteral("<section class=\"%1\">\n").arg(traceSeverityName(section.severity))
            + htmlElement("h3", section.title);
        for (const IncidentLine& line : section.lines) {
            body += htmlElement(line.isCommand ? "pre" : "p",
                line.label.isEmpty() ? line.text : IncidentText::tr("%1: %2").arg(line.label, line.text));
        }
        body += u"</section>\n";
    }
    return htmlReportPage(IncidentText::tr("Lockscope diagnosis"), body);
}

QByteArray incidentToMarkdown(const Incident& incident)
{
    QString text = u"# " + IncidentText::tr("Lockscope diagnosis") + u'\n';
    for (const IncidentSection& section : incidentSections(incident)) {
        text += u"\n## " + markdownText(section.title) + u"\n\n";
        for (const IncidentLine& line : section.lines) {
            if (line.isCommand && line.text.contains(u'\n')) {
                text += u"\n      " + QString(line.text).replace(u'\n', QStringLiteral("\n      ")) + u'\n';
                continue;
            }
            const QString label = line.label.isEmpty() ? QString() : QStringLiteral("**%1:** ").arg(line.label);
            text += (line.isCommand ? u"  - " : u"- ") + label + markdownText(line.text, line.isCommand) + u'\n';
        }
    }
    return text.toUtf8();
}

QString sectionToText(const IncidentSection& section, int cells)
{
    WordWrap wrap(cells);
    for (const QByteArray& key : section.keys) {
        wrap.keepWhole(displayText(key));
        wrap.keepWhole(displayText(groupPatternOf(key)));
    }
    const qsizetype numberEnd = section.title.front().isDigit() ? section.title.indexOf(u' ') + 1 : 0;
    QString text = wrap.line(section.title.first(numberEnd), section.title.sliced(numberEnd));
    for (const IncidentLine& line : section.lines) {
        const QString start = u"   " + line.label.leftJustified(incidentLabelWidth) + u' ';
        text += line.isCommand ? QString(start + QString(line.text).replace(u'\n', u'\n' + start) + u'\n')
                               : wrap.line(start, line.text);
    }
    return text;
}

} // namespace

QString incidentToText(const Incident& incident, bool isFull, int cells)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    const IncidentFindings findings = incidentFindings(incident, isFull);
    const WordWrap wrap(cells);
    QString text = wrap.line({}, incidentHeadline(incident));
    for (const QStringList lines = incident.answer ? searchLines(*incident.answer, diagnosis, isFull) : QStringList();
         const QString& line : lines)
        text += line.startsWith(u' ') ? QString(line + u'\n') : wrap.line({}, line);
    text += findings.sections.isEmpty() ? u"" : u"\n";
    for (const IncidentSection& section : findings.sections)
        text += sectionToText(section, cells);
    QStringList closing;
    if (findings.omittedProblems > 0) {
        closing += IncidentText::tr("%n more problems are not shown. Use --verbose to show all.", nullptr,
            pluralCount(findings.omittedProblems));
    }
    if (findings.omittedLeads > 0 && !isFull) {
        closing += IncidentText::tr("%n more unverified groups are not shown. Use --verbose to show all.", nullptr,
            pluralCount(findings.omittedLeads));
    }
    closing += incidentClosingLines(diagnosis, isFull);
    text += findings.sections.isEmpty() || closing.isEmpty() ? u"" : u"\n";
    for (const QString& line : std::as_const(closing))
        text += wrap.line({}, line);
    text += answerDetailsText(incident, isFull, wrap) + latestActionsText(incident, isFull);
    const QStringList groups = groupTable(diagnosis.groups, isFull ? mostFullGroups : mostBriefGroups);
    if (!groups.isEmpty())
        text += u'\n' + groups.join(u'\n') + u'\n';
    return text + unrelatedText(incident, isFull, wrap);
}

QByteArray incidentFileContents(const Incident& incident, const QString& fileName)
{
    const QString suffix = fileName.section(u'.', -1).toLower();
    if (suffix == u"html" || suffix == u"htm")
        return incidentToHtml(incident);
    if (suffix == u"md" || suffix == u"markdown")
        return incidentToMarkdown(incident);
    return incidentToJson(incident) + '\n';
}

} // namespace lockscope
