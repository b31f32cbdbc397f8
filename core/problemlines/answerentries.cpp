// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/answerentries.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/advice/contentiontext.h"
#include "assessment/results/leadtext.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "trends/activitytext.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

struct AnswerWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::AnswerLine)
};

constexpr int longestAnswerKey = 120;

AnswerRank answerRankOf(const OutlineRow& row)
{
    if (row.isProblem())
        return urgencyOf(*row.problem) == Urgency::Blocking ? AnswerRank::Blocking : AnswerRank::Warning;
    return row.problem && row.problem->hasEnded() ? AnswerRank::Past : AnswerRank::Lead;
}

AnswerEntry groupAnswer(AnswerRank rank, const ActivityGroup& group, const QString& title, const QString& sentence)
{
    const bool hasPage = !group.place.second.isEmpty();
    return { rank,
        { .id = 'g' + QByteArray::number(group.place.first) + ' ' + group.place.second, .place = group.place },
        { title, sentence, hasPage ? AnswerNote::Target::Group : AnswerNote::Target::None, group.firstKey,
            group.hasOtherKeys } };
}

/// The most important thing that the activity says about one group.
std::optional<AnswerEntry> activityAnswer(const AnswerReading& reading, const ActivityRow& row)
{
    const auto has = [notes = row.notes()](ActivityNote::Kind kind) {
        return std::ranges::any_of(
            notes, [kind](const ActivityNote& note) { return note.kind == kind && note.isCurrent; });
    };
    const ActivityRowText text(reading.activity, row);

    if (has(ActivityNote::Kind::Slowdown))
        return groupAnswer(
            AnswerRank::Slowdown, row.group, AnswerWords::tr("Slower than usual"), text.slowdownSentence());
    if (has(ActivityNote::Kind::Waiters) && !reading.outline.standbys().contains(row.group.place)) {
        return groupAnswer(AnswerRank::Waiting, row.group, AnswerWords::tr("Clients wait"),
            AnswerWords::tr("At least %Ln clients are waiting for %1.", nullptr, pluralCount(row.waiting))
                .arg(text.name()));
    }
    if (has(ActivityNote::Kind::Quiet) && reading.tally.quietSinceMs == 0) {
        const QString since = wallTimeText(row.group.quietSinceMs).section(u'.', 0, -2);
        return groupAnswer(AnswerRank::Quiet, row.group, AnswerWords::tr("Quiet"),
            AnswerWords::tr("%1 has not been acquired since %2.").arg(text.name(), since));
    }
    return {};
}

AnswerEntry causeAnswer(const AnswerReading& reading, const ContentionGroup& traced)
{
    ActivityGroup group;
    group.place = { traced.database, traced.pattern };
    group.firstKey = traced.topKey.key;
    group.hasOtherKeys = traced.keyCount > 1;

    const QString name = displayText(group.hasOtherKeys ? traced.pattern : traced.topKey.key, longestAnswerKey);
    const QString sentence = reading.hidesNames
        ? AnswerWords::tr("The trace has found why clients waited for %1.").arg(name)
        : contentionHeadline(traced);

    // After a trace, clients that poll leave no sign.
    const QString title = reading.isTracing ? AnswerWords::tr("Clients wait") : AnswerWords::tr("Clients waited");
    return groupAnswer(AnswerRank::Cause, group, title, sentence);
}

/// A group gets one note, and none if a problem already explains its waits and its silence.
void addGroupAnswers(QList<AnswerEntry>& entries, const AnswerReading& reading)
{
    QSet<LockPlace> explained;
    for (const OutlineRow& row : reading.outline.rows()) {
        for (qsizetype i = 0; row.isProblem() && i < std::min<qsizetype>(row.problem->keys.size(), 50); ++i)
            explained.insert({ row.problem->database, groupPatternOf(row.problem->keys.at(i)) });
    }

    const Contention contention = reading.report.contention ? explainedContention(reading.report) : Contention();
    for (const ContentionGroup& group : contention.groups) {
        const LockPlace place(group.database, group.pattern);
        if (!isLeadingCause(group, contention) || explained.contains(place))
            continue;
        entries += causeAnswer(reading, group);
        explained.insert(place);
    }

    for (const ActivityRow& row : reading.activity.rows) {
        if (explained.contains(row.group.place))
            continue;
        if (const std::optional<AnswerEntry> entry = activityAnswer(reading, row))
            entries += *entry;
    }
}

/// The first gap that could hide a problem, apart from the lack of a trace. Empty if there is none.
QString answerGapText(const AnswerReading& reading)
{
    for (const QList<BlindSpot> spots = reading.listCoverage.blindSpots() + reading.report.coverage.blindSpots();
         const BlindSpot& spot : spots) {
        const bool isUsual = spot.kind == BlindSpot::Kind::NotAssessed || spot.kind == BlindSpot::Kind::TraceNotRun;
        if (!spot.couldChangeAnswer || isUsual)
            continue;
        return reading.hidesNames ? AnswerWords::tr("Problems may be missed.")
                                  : AnswerWords::tr("Problems may be missed: %1.").arg(spot.message);
    }
    return {};
}

AnswerEntry statusEntry(AnswerRank rank, const AnswerNote& note) { return { rank, { .id = "status" }, note }; }

/// How far the assessment has come. Beside a worse entry, only a gap is worth saying.
std::optional<AnswerEntry> statusAnswer(const AnswerReading& reading, bool isOutranked)
{
    using State = ProblemTally::State;
    ProblemTally tally = reading.tally;
    tally.worthChecking = 0; // each has its own entry, except for a leader with standbys, which is healthy
    const bool isChecking = tally.state == State::Checking;
    const QString gap = isChecking ? QString() : answerGapText(reading);

    if (!gap.isEmpty()) {
        const QString sentence = isOutranked ? gap : QString(tallySentence(tally) + u' ' + gap);
        return statusEntry(AnswerRank::Status, { AnswerWords::tr("Incomplete"), sentence, AnswerNote::Target::Server });
    }
    if (isOutranked)
        return {};
    if (isChecking)
        return statusEntry(AnswerRank::Status, { AnswerWords::tr("Checking…") });
    if (tally.groups.total() == 0 && tally.all.past() == 0)
        return statusEntry(AnswerRank::Status, { AnswerWords::tr("No activity"), tallySentence(tally) });

    if (tally.state != State::Complete || tally.groups.unverified > 0 || tally.problems > 0) {
        QString sentence = tallySentence(tally);
        if (!reading.report.wasTraced && !reading.isTracing)
            sentence += u' ' + AnswerWords::tr("Diagnose also looks for deadlocks and waiting clients.");
        return statusEntry(AnswerRank::Status, { AnswerWords::tr("Incomplete"), sentence });
    }

    const QString title
        = tally.all.past() > 0 ? AnswerWords::tr("No current problems") : AnswerWords::tr("No problems found");
    QString sentence = resultCountsText(tally.groups);
    if (reading.mayBeWrongDatabase)
        sentence = QString(sentence + u' ' + AnswerWords::tr("Only the default database was checked.")).trimmed();
    return statusEntry(
        AnswerRank::Status, { .title = title, .sentence = sentence, .isAllClear = !reading.mayBeWrongDatabase });
}

} // namespace

QList<AnswerEntry> answerEntries(const AnswerReading& reading)
{
    QList<AnswerEntry> entries = reading.hints;
    for (const OutlineRow& row : reading.outline.rows())
        entries.append({ answerRankOf(row), row });

    if (reading.tally.state == ProblemTally::State::Unknown) {
        entries += statusEntry(AnswerRank::Unknown, { AnswerWords::tr("Unknown"), tallySentence(reading.tally) });
    } else {
        addGroupAnswers(entries, reading);
        if (reading.tally.quietSinceMs != 0) {
            const ProblemTally quiet { .state = ProblemTally::State::Incomplete,
                .quietSinceMs = reading.tally.quietSinceMs };
            entries.append(
                { AnswerRank::Standstill, { .id = "standstill" }, { AnswerWords::tr("Quiet"), tallySentence(quiet) } });
        }

        // A hint says nothing about the locks.
        const bool isOutranked = std::ranges::any_of(
            entries, [](const AnswerEntry& entry) { return entry.rank > AnswerRank::WarningHint; });
        if (const std::optional<AnswerEntry> status = statusAnswer(reading, isOutranked))
            entries += *status;
    }

    for (qsizetype i = 0; i < reading.leftOut.size(); ++i) {
        entries.append({ AnswerRank::LeftOut, { .id = "left out " + QByteArray::number(i) },
            { AnswerWords::tr("Not listed"), capitalized(reading.leftOut.at(i)) + u'.' } });
    }

    std::ranges::stable_sort(entries, std::ranges::greater(), &AnswerEntry::rank);
    return entries;
}

} // namespace lockscope
