// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosisreport.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/results/leadtext.h"
#include "assessment/search/queryanswer.h"
#include "assessment/storytext.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/shortkey.h"
#include "families/lockrole.h"
#include "families/model/ownerhints.h"
#include "locks/status/omissiontext.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/cardlines.h"
#include "reports/diagnosis/answerreport.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/diagnosis/polledreport.h"
#include "reports/diagnosis/reportentries.h"
#include "reports/diagnosis/wordwrap.h"
#include "reports/tracehtml.h"
#include "table/possiblelist.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct IncidentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr qsizetype mostBriefProblems = 4;
constexpr qsizetype mostBriefHolds = 6;
constexpr qsizetype mostBriefGroups = 5;
constexpr qsizetype mostBriefSlowdowns = 2;
constexpr qsizetype mostFullGroups = 100;
constexpr int incidentLabelWidth = 9;
constexpr int incidentTextColumn = 3 + incidentLabelWidth + 1;

/// The story of the matches, for a terminal.
QString answerDetailsText(
    const Incident& incident, bool isFull, bool showsStory, bool showsDoubleRun, const WordWrap& wrap)
{
    if (!incident.answer)
        return {};
    const QueryAnswer& answer = *incident.answer;
    QString text;
    if (const QStringList story = answerStoryLines(answer, incident.diagnosis, isFull); showsStory && !story.isEmpty())
        text += u'\n' + IncidentText::tr("Latest holds:") + u"\n   " + story.join(u"\n   ") + u'\n';
    if (const QString doubleRun = doubleRunText(answer.story); showsDoubleRun && !doubleRun.isEmpty())
        text += wrap.line({}, doubleRun);
    return text;
}

QString searchText(const Incident& incident, bool isFull, bool showsMatches, const WordWrap& wrap)
{
    if (!incident.answer)
        return {};

    const auto namesMatch = [&incident](const Problem& problem) {
        return std::ranges::any_of(incident.answer->matches, [&problem](const LockMatch& match) {
            return match.database == problem.database && problem.keys.contains(match.key);
        });
    };
    const bool listsMatches = showsMatches || std::ranges::none_of(incident.diagnosis.problems, namesMatch);

    QString text;
    for (const QStringList lines = searchLines(*incident.answer, incident.diagnosis, isFull, listsMatches);
         const QString& line : lines)
        text += line.startsWith(u' ') ? QString(line + u'\n') : wrap.line({}, line);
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

/// One line for each group, except for a lock that one of the `entries` describes.
QStringList youngLockLines(const ProblemReport& diagnosis, const QList<IncidentSection>& entries, bool isFull)
{
    CardContext context;
    context.now = diagnosis.takenAt;
    context.report = &diagnosis;

    QStringList lines;
    qsizetype omitted = 0;
    for (const std::vector<SharedLock>& holds : diagnosis.youngWithoutTtl) {
        const auto hasKey = [&holds](const IncidentSection& entry) { return entry.keys.contains(holds.front()->key); };
        if (holds.size() == 1 && std::ranges::any_of(entries, hasKey))
            continue;

        if (lines.size() >= (isFull ? mostFullGroups : mostBriefGroups)) {
            ++omitted;
            continue;
        }

        LockCard card = selectionCard(holds, context);
        card.reason = IncidentText::tr("no TTL; not observed long enough for a verdict");
        lines += cardHeadline(card);
    }

    if (omitted > 0)
        lines += IncidentText::tr("%n more groups are not shown.", nullptr, pluralCount(omitted));
    return lines;
}

/// A possible lock becomes a lead only after a minute, but a holder can die sooner.
QStringList youngPossibleLockLines(const Incident& incident)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    QStringList lines;
    for (const PossibleLock& key : incident.possibleLocks) {
        const bool isLikely = key.deadline == noDeadline && key.crowd == 0 && !key.isOnlyByValue;
        const auto hasKey = [&key](const GroupSummary& group) { return group.keys.contains(key.key); };
        const bool isYoung = diagnosis.takenAt - key.unchangedSince < threshold::oldHold;
        if (isLikely && isYoung && std::ranges::none_of(diagnosis.groups, hasKey))
            lines += IncidentText::tr("Possible lock, not observed long enough for a verdict: %1")
                         .arg(possibleLockLine(key, diagnosis.takenAt));
    }
    return lines;
}

QStringList unseenLines(const ProblemReport& diagnosis, bool isFull, bool statesTotals)
{
    // Other databases and unread scripts get a line of their own, because the summary would only count them.
    Coverage abridged = Coverage::complete();
    QStringList texts;
    for (const QList<BlindSpot> spots = diagnosis.coverage.blindSpots(); const BlindSpot& spot : spots) {
        if (isFull || isOtherDatabasesSpot(spot) || spot.kind == BlindSpot::Kind::UnparsedInput)
            texts += spot.message;
        else
            abridged.add(spot);
    }

    // Nearly every large server has skipped keys, and they matter only if the report would otherwise pass the server.
    const auto isSample = [](const BlindSpot& spot) { return spot.kind == BlindSpot::Kind::SampledKeys; };
    const QList<BlindSpot> gaps = abridged.blindSpots();
    const bool hasFinding = diagnosis.counts().current > 0 || countResults(diagnosis).unverified > 0;
    const bool isRoutine = !statesTotals && hasFinding && std::ranges::all_of(gaps, isSample);
    if (!gaps.isEmpty() && !isRoutine)
        texts.prepend(abridged.summary());

    for (QString& text : texts)
        text = IncidentText::tr("Not seen: %1").arg(text);
    return texts;
}

QStringList incidentClosingLines(const Incident& incident, bool isFull, bool statesTotals)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    QStringList lines;
    for (size_t i = 0; i < diagnosis.settled.size() && (isFull || i < size_t(mostBriefProblems)); ++i) {
        const Problem& problem = diagnosis.settled[i];
        lines += QStringLiteral("%1  %2   %3")
                     .arg(problemKindTitle(problem.kind), problemSubject(problem), problemSummary(problem));
    }
    if (const QString counts = groupCountsLine(diagnosis, isFull); statesTotals && !counts.isEmpty())
        lines += counts;
    if (answerOf(diagnosis) == Answer::NothingSeen && diagnosis.problems.empty() && diagnosis.polledKeys.isEmpty())
        lines += IncidentText::tr("If you expected a lock, use a longer --duration, or name it with --key.");

    if (incident.nonLocks > 0)
        lines += nonLocksText(incident.nonLocks) + u'.';
    return lines + unseenLines(diagnosis, isFull, statesTotals);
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

/// Without `statesTotals`, the held locks appear only if their number is in doubt.
QString incidentHeadline(const Incident& incident, bool statesTotals)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    const QString noMatch = incident.answer ? noMatchText(*incident.answer, diagnosis) : QString();
    const CheckOutcome outcome = incident.outcome();
    QStringList sentences { outcome.qualified(
        noMatch.isEmpty() ? answerText(diagnosis, outcome.problems, incident.slowdowns.value(0)) : noMatch) };
    if (outcome.hasEarlierProblems)
        sentences += IncidentText::tr("Earlier problems are listed below.");
    if (const QString evictions = incident.evictions.text(); !evictions.isEmpty())
        sentences += evictions;
    if (!noMatch.isEmpty() || (answerOf(diagnosis) == Answer::NothingSeen && diagnosis.polledKeys.isEmpty()))
        return sentences.join(u' ');

    const bool isCountInDoubt = diagnosis.coverage.has(BlindSpot::Kind::UnreachableNode)
        || diagnosis.coverage.has(BlindSpot::Kind::UnreadableKeys);
    if (statesTotals || isCountInDoubt)
        sentences += heldLocksText(diagnosis);
    if (diagnosis.wasTraced || diagnosis.duration.count() > 0)
        sentences += observationLengthText(diagnosis);
    return sentences.join(u' ');
}

/// Those that the headline does not have.
QStringList furtherSlowdownLines(const Incident& incident, bool isFull)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    const bool isFirstInHeadline = !incident.slowdowns.isEmpty() && !diagnosis.hasCurrentHarm()
        && leadingCauseText(explainedContention(diagnosis)).isEmpty()
        && (!incident.answer || noMatchText(*incident.answer, diagnosis).isEmpty());
    return incident.slowdowns.mid(isFirstInHeadline ? 1 : 0, isFull ? mostFullGroups : mostBriefSlowdowns);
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

QList<IncidentSection> contentionSections(const ProblemReport& diagnosis)
{
    QList<IncidentSection> sections;
    const QList<ContentionTable> tables = contentionTables(explainedContention(diagnosis), true);
    for (const ContentionTable& table : tables) {
        IncidentSection& section = sections.emplace_back(IncidentSection { table.heading });
        section.lines.append({ {}, contentionRowLines(table).join(u'\n'), true });
        for (const QString& note : table.notes)
            section.lines.append({ {}, note });
    }
    return sections;
}

/// Without `showsAll`, the screen is for the problems, whose cards name their holders and waiters.
QString diagnosedContentionText(const ProblemReport& diagnosis, bool isFull, bool showsAll, int cells)
{
    Contention contention = explainedContention(diagnosis);
    if (!showsAll)
        contention.groups.removeIf([](const ContentionGroup& group) { return group.hasProblem; });
    const QList<ContentionTable> tables = contentionTables(contention, isFull);
    return contentionText(showsAll ? tables : withoutSingleRows(tables), cells);
}

IncidentSection polledKeysSection(const Incident& incident)
{
    IncidentSection section { polledKeysHeading() };
    for (const PolledKey& key : incident.diagnosis.polledKeys) {
        section.lines.append({ {}, polledKeyText(key) });
        section.lines.append({ {}, polledKeyCommand(key, incident.target), true });
    }
    return section;
}

QList<IncidentSection> incidentSections(const Incident& incident)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    IncidentSection summary { IncidentText::tr("Summary") };
    summary.lines = { { IncidentText::tr("Server"), incident.server },
        { IncidentText::tr("Time"), incidentTimeText(diagnosis.takenAtMs) } };
    if (incident.target.environment == Environment::Production)
        summary.lines.append({ IncidentText::tr("Environment"), IncidentText::tr("Production") });
    for (const QString& line : QStringList(incidentHeadline(incident, true)) + furtherSlowdownLines(incident, true)
            + youngLockLines(diagnosis, {}, true) + incidentClosingLines(incident, true, true))
        summary.lines.append({ {}, line });
    if (const QString advice = incident.target.passwordCommandAdvice(); !advice.isEmpty())
        summary.lines.append({ {}, advice });
    QList<IncidentSection> sections { summary };
    sections += incidentEntries(incident, true, TextReader::Person).sections;
    sections += polledKeysSection(incident);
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
        const QString holder = hold.owner.isEmpty() && !hold.fingerprint.isEmpty() ? QString(u'#' + hold.fingerprint)
                                                                                   : ownerText(hold.owner);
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
    sections << contentionSections(diagnosis) << timeline << actions << groups;
    sections.removeIf([](const IncidentSection& section) { return section.lines.isEmpty(); });
    return sections;
}

QByteArrayList keysOfIncident(const Incident& incident)
{
    QByteArrayList keys = reportedKeysOf(incident.diagnosis);
    for (const auto& [key, hold] : incident.timeline)
        keys += key;
    for (const PolledKey& polled : incident.diagnosis.polledKeys)
        keys += polled.key;
    for (const AuditEntry& action : incident.actions)
        keys += action.key;
    for (const RecordedIncident& past : incident.past)
        keys += past.keys;
    if (incident.answer) {
        keys << reportedKeysOf(incident.answer->unrelated) << incident.answer->query.text();
        for (const LockMatch& match : incident.answer->matches)
            keys += match.key;
    }
    return keys;
}

QStringList serversOfIncident(const Incident& incident)
{
    return QStringList(incident.server) + incident.diagnosis.nodes;
}

QByteArray incidentToHtml(const Incident& incident)
{
    QString body;
    for (const IncidentSection& section : incidentSections(incident)) {
        body += QStringLiteral("<section class=\"%1\">\n").arg(traceSeverityName(section.severity))
            + htmlElement("h3", section.title);
        for (const CardLine& line : section.lines) {
            // A label in front of a table would shift its first row.
            if (line.isVerbatim && !line.label.isEmpty() && line.text.contains(u'\n')) {
                body += htmlElement("p", IncidentText::tr("%1: %2").arg(line.label, QString()).trimmed())
                    + htmlElement("pre", line.text);
                continue;
            }
            body += htmlElement(line.isVerbatim ? "pre" : "p",
                line.label.isEmpty() ? line.text : IncidentText::tr("%1: %2").arg(line.label, line.text));
        }
        body += u"</section>\n";
    }
    return htmlReportPage(
        IncidentText::tr("Lockscope diagnosis"), body, keysOfIncident(incident), serversOfIncident(incident));
}

QByteArray incidentToMarkdown(const Incident& incident)
{
    QString text = u"# " + IncidentText::tr("Lockscope diagnosis") + u'\n';
    for (const IncidentSection& section : incidentSections(incident)) {
        text += u"\n## " + markdownText(section.title) + u"\n\n";
        for (const CardLine& line : section.lines) {
            const QString label = line.label.isEmpty() ? QString() : QStringLiteral("**%1:** ").arg(line.label);
            if (line.isVerbatim && line.text.contains(u'\n')) {
                text += label.isEmpty() ? QString() : QString(u"- " + label.trimmed() + u'\n');
                text += u"\n      " + QString(line.text).replace(u'\n', QStringLiteral("\n      ")) + u'\n';
                continue;
            }
            text += (line.isVerbatim ? u"  - " : u"- ") + label + markdownText(line.text, line.isVerbatim) + u'\n';
        }
    }
    return withShortKeys(text, keysOfIncident(incident), serversOfIncident(incident)).toUtf8();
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
    for (const CardLine& line : section.lines) {
        const QString start = u"   " + line.label.leftJustified(incidentLabelWidth) + u' ';
        text += line.isVerbatim
            ? QString(start + QString(line.text).replace(u'\n', u'\n' + QString(incidentTextColumn, u' ')) + u'\n')
            : wrap.line(start, line.text);
    }
    return text;
}

} // namespace

void addOmissions(Incident& incident, const WatchStatus& status)
{
    if (const std::optional<BlindSpot> others = otherDatabasesSpot(status))
        incident.diagnosis.coverage.add(*others);

    // The report of one key describes that key anyway.
    const bool isOfOneKey = incident.answer && incident.answer->query.kind() == LockQuery::Kind::Key;
    incident.nonLocks = isOfOneKey ? 0 : status.nonLocks;
    if (!incident.answer)
        incident.possibleLocks = likeliestPossibleLocks(status.possibleSample, {}, incident.diagnosis.takenAt);
}

QString incidentFirstLine(const Incident& incident) { return incidentHeadline(incident, true); }

QStringList incidentRemarks(const Incident& incident)
{
    QStringList lines;
    for (const std::vector<SharedLock>& holds : incident.diagnosis.youngWithoutTtl) {
        const QString line = holds.size() == 1
            ? IncidentText::tr("%1 has no TTL, but was not observed long enough for a verdict.")
            : IncidentText::tr("Locks like %1 have no TTL, but were not observed long enough for a verdict.");
        lines += line.arg(displayText(holds.front()->key));
    }
    return lines + youngPossibleLockLines(incident) + furtherSlowdownLines(incident, true)
        + unseenLines(incident.diagnosis, false, true);
}

QString incidentToText(const Incident& incident, bool isFull, int cells, TextReader reader)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    const IncidentEntries findings
        = incidentEntries(incident, isFull, reader, cells > 0 ? std::max(cells - incidentTextColumn, 1) : 0);
    const bool showsTables = isFull || reader == TextReader::Script;
    const WordWrap wrap(cells);
    const bool statesTotals = showsTables || findings.sections.isEmpty();
    QString text = wrap.line({}, incidentHeadline(incident, statesTotals));
    text += searchText(incident, isFull, showsTables, wrap);
    text += findings.sections.isEmpty() ? u"" : u"\n";
    for (const IncidentSection& section : findings.sections)
        text += sectionToText(section, cells);
    text += polledKeysText(diagnosis.polledKeys, incident.target, cells);
    QStringList closing = youngLockLines(diagnosis, findings.sections, isFull) + youngPossibleLockLines(incident);
    if (findings.omittedProblems > 0) {
        closing += IncidentText::tr("%n more problems are not shown. Use --verbose to show all.", nullptr,
            pluralCount(findings.omittedProblems));
    }
    if (findings.omittedLeads > 0 && !isFull) {
        closing += IncidentText::tr("%n more unverified groups are not shown. Use --verbose to show all.", nullptr,
            pluralCount(findings.omittedLeads));
    }
    closing += furtherSlowdownLines(incident, isFull) + incidentClosingLines(incident, isFull, statesTotals);
    text += (findings.sections.isEmpty() && diagnosis.polledKeys.isEmpty()) || closing.isEmpty() ? u"" : u"\n";
    for (const QString& line : std::as_const(closing))
        text += wrap.line({}, line);
    text += answerDetailsText(incident, isFull, showsTables, showsTables || !findings.showsMistake, wrap)
        + latestActionsText(incident, isFull);
    text += diagnosedContentionText(diagnosis, isFull, showsTables, cells);
    const QStringList groups = groupTable(diagnosis.groups, isFull ? mostFullGroups : mostBriefGroups);
    if (showsTables && !groups.isEmpty())
        text += u'\n' + groups.join(u'\n') + u'\n';
    return text + unrelatedText(incident, isFull, wrap);
}

QByteArray incidentFileContents(const Incident& incident, const QString& fileName)
{
    Incident saved = incident;
    saved.target = incident.target.forOthers();

    const QString suffix = fileName.section(u'.', -1).toLower();
    if (suffix == u"html" || suffix == u"htm")
        return incidentToHtml(saved);
    if (suffix == u"md" || suffix == u"markdown")
        return incidentToMarkdown(saved);
    return incidentToJson(saved) + '\n';
}

} // namespace lockscope
