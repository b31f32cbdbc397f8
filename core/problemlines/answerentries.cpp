// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/answerentries.h"

#include "assessment/advice/contentiontext.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "connections/suggestedcommand.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "locks/ownholds.h"
#include "trends/activitytext.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

struct AnswerWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::AnswerLine)
};

AnswerRank answerRankOf(const OutlineRow& row)
{
    if (row.isProblem() && row.problem->isHazard())
        return AnswerRank::Hazard;
    if (row.isProblem())
        return urgencyOf(*row.problem) == Urgency::Blocking ? AnswerRank::Blocking : AnswerRank::Warning;
    return AnswerRank::Lead;
}

/// Whether the problem says no more than that one of the slow holds is long.
bool isAboutAnotherSlowHold(const OutlineRow& row, std::span<const GroupTrend> groups)
{
    if (!row.isProblem() || row.problem->keys.size() != 1 || !row.problem->possibleCycle.isEmpty())
        return false;

    const bool isAboutLength = row.problem->rule == Rule::LongerThanPeers || row.problem->rule == Rule::NoHandover;
    const auto trend = std::ranges::find(groups, row.place, &GroupTrend::place);
    return isAboutLength && trend != groups.end() && !trend->hasOtherKeys && trend->slow.explains(trend->unchangedMs);
}

/// Reentrant locks are hashes, whose token names a thread.
bool repeatsItsTokens(FamilyId id)
{
    const LockFamily* family = id == FamilyId::None ? nullptr : &FamilyRegistry::instance().family(id);
    return family && (family->keyType() == KeyType::Hash || family->reusesToken());
}

/// What each source knows about one lock group. Any of them may be null.
struct GroupNews {
    ActivityGroup group {};
    const GroupTrend* trend = nullptr;
    const ActivityRow* row = nullptr;
    const TracedCause* traced = nullptr;
    bool hasStandbys = false;
    bool hasLead = false;
    qint64 problemEndedMs = 0; ///< of its latest problem; wall clock

    [[nodiscard]] QString name() const { return ActivityRowText({}, { .group = group }).name(); }
    [[nodiscard]] bool has(ActivityNote::Kind kind) const
    {
        const auto isWanted = [kind](const ActivityNote& note) { return note.kind == kind && note.isCurrent; };
        return row && std::ranges::any_of(row->notes(), isWanted);
    }
    [[nodiscard]] bool isTraced(TracedCause::State state) const { return traced && traced->state == state; }

    /// While the operator holds the group's only lock, its earlier holds say nothing about the present.
    [[nodiscard]] bool isPausedByOperator() const
    {
        return trend && trend->isOnlyLockHeld() && !trend->holds.oldest.isEmpty()
            && isOwnHold(*trend->holds.oldest.constFirst());
    }
    /// The standbys of a leader and the clients of a throttle are meant to wait.
    [[nodiscard]] bool isWaitedFor() const
    {
        // A problem ends at once, but the trend learns of that only with its next sample.
        return trend && trend->waiting.sustainedFromMs != 0 && trend->waiting.untilMs >= problemEndedMs
            && trend->role == LockRole::Mutex && !hasStandbys;
    }
    [[nodiscard]] bool hasSlowHolds() const { return trend && trend->slow.isOngoing() && !hasStandbys; }
    /// An earlier trace says nothing about the present slow holds.
    [[nodiscard]] bool wereSlowHoldsTraced() const
    {
        return hasSlowHolds() && traced && trend->slow.fromMs <= traced->endMs;
    }
    [[nodiscard]] bool hasSlowdown() const
    {
        if (!has(ActivityNote::Kind::Slowdown) || !row->slowdown)
            return false;

        // A slowdown needs many usual holds to end, which a quiet lock lacks.
        const Slowdown& slowdown = *row->slowdown;
        const bool isOver = trend && trend->slow.endedMs > slowdown.untilMs;
        // If a worker acquires its lock again at once with the same token, a busy watch takes several holds for one.
        const bool isSlightMinority = slowdown.oneIn > 1 && slowdown.factor() < 10;
        const bool mayBeMergedHolds
            = row->busy >= 0.8 && (isSlightMinority || (trend && repeatsItsTokens(trend->family)));
        return !isOver && (!mayBeMergedHolds || isWaitedFor());
    }
};

qint64 groupAnswerSinceMs(AnswerRank rank, const GroupNews& news)
{
    switch (rank) {
    case AnswerRank::Quiet:
        return news.row->group.quietSinceMs;
    case AnswerRank::Waiting:
        return news.trend->waiting.sustainedFromMs;
    case AnswerRank::Slowdown:
        return news.row->slowdown.value_or(Slowdown()).fromMs;
    case AnswerRank::SlowHolds:
        return news.trend->slow.fromMs;
    case AnswerRank::Cause:
        return news.traced->startedMs;
    default:
        return 0;
    }
}

AnswerEntry groupAnswer(AnswerRank rank, const GroupNews& news, const QString& title, const QString& sentence)
{
    const ActivityGroup& group = news.group;
    const bool hasPage = !group.place.second.isEmpty();
    return { rank,
        { .id = 'g' + QByteArray::number(group.place.first) + ' ' + group.place.second, .place = group.place },
        { .title = title,
            .sentence = sentence,
            .target = hasPage ? AnswerNote::Target::Group : AnswerNote::Target::None,
            .firstKey = group.firstKey,
            .hasOtherKeys = group.hasOtherKeys,
            .isTrouble = rank >= AnswerRank::SlowHolds || (rank >= AnswerRank::Waiting && news.isWaitedFor()),
            .offersDiagnose = rank == AnswerRank::SlowHolds,
            .sinceMs = groupAnswerSinceMs(rank, news) } };
}

QString waitingSentence(const GroupNews& news)
{
    return AnswerWords::tr("Clients have been waiting for %1 since %2.")
        .arg(news.name(), wallSecondText(news.trend->waiting.sustainedFromMs));
}

/// Without the figures of Activity, which change with every hold.
QString slowdownSentence(const GroupNews& news)
{
    const QString sentence = AnswerWords::tr("Holds of %1 have been slower than usual since %2.")
                                 .arg(news.name(), wallSecondText(news.row->slowdown.value_or(Slowdown()).fromMs));
    return news.isWaitedFor() ? QString(sentence + u' ' + waitingSentence(news)) : sentence;
}

QString pastCauseSentence(const AnswerReading& reading, const GroupNews& news)
{
    const QString time = wallSecondText(news.traced->appliedMs());
    return reading.hidesNames
        ? AnswerWords::tr("At %1, a trace found why clients waited for %2.").arg(time, news.name())
        : pastContentionHeadline(news.traced->group, time);
}

/// A cause, if something shows that clients are still held up.
std::optional<AnswerEntry> currentCauseAnswer(const AnswerReading& reading, const GroupNews& news)
{
    using enum TracedCause::State;
    const QString title = AnswerWords::tr("Clients wait");

    if (news.isTraced(Tracing) || news.isTraced(Live)) {
        const QString sentence = reading.hidesNames
            ? AnswerWords::tr("The trace has found why clients wait for %1.").arg(news.name())
            : contentionHeadline(news.traced->group);
        return groupAnswer(AnswerRank::Cause, news, title, sentence);
    }

    const bool isWaitingTraced
        = news.traced && news.isWaitedFor() && news.trend->waiting.sustainedFromMs <= news.traced->endMs;
    if (news.isTraced(Dated) && isWaitingTraced && (!news.hasSlowHolds() || news.wereSlowHoldsTraced()))
        return groupAnswer(
            AnswerRank::Cause, news, title, waitingSentence(news) + u' ' + pastCauseSentence(reading, news));
    return {};
}

/// The most important thing that the watch alone says about one group.
std::optional<AnswerEntry> watchedAnswer(const AnswerReading& reading, const GroupNews& news)
{
    using enum TracedCause::State;
    const bool isDismissed = news.isTraced(Dated) || (news.isTraced(NoWaits) && !news.isWaitedFor());

    if (news.hasSlowHolds() && !(isDismissed && news.wereSlowHoldsTraced())) {
        const SlowSpell& slow = news.trend->slow;
        const QString sentence = slow.isLowerBound
            ? AnswerWords::tr("%1 is held most of the time, mostly by a few holds of at least %2 instead of %3.")
            : AnswerWords::tr("%1 is held most of the time, mostly by a few holds of about %2 instead of %3.");
        AnswerEntry entry = groupAnswer(AnswerRank::SlowHolds, news, AnswerWords::tr("Slow holds"),
            sentence.arg(news.name(), measuredLengthText(slow.slowMs), ActivityRowText::length(slow.usualMs)));
        const qint64 diagnosedMs = reading.causes.allDiagnosedMs();
        entry.note.offersDiagnose
            = slow.fromMs > diagnosedMs || Milliseconds(reading.nowMs - diagnosedMs) >= diagnosisAdvicePause;
        return entry;
    }
    if (news.hasSlowdown() && !news.hasSlowHolds())
        return groupAnswer(AnswerRank::Slowdown, news, AnswerWords::tr("Slower than usual"), slowdownSentence(news));
    if (news.isWaitedFor())
        return groupAnswer(AnswerRank::Waiting, news, AnswerWords::tr("Clients wait"), waitingSentence(news));
    if (news.has(ActivityNote::Kind::Quiet) && reading.tally.quietSinceMs == 0 && !news.hasLead) {
        return groupAnswer(AnswerRank::Quiet, news, AnswerWords::tr("Quiet"),
            AnswerWords::tr("%1 has not been acquired since %2.")
                .arg(news.name(), wallSecondText(news.row->group.quietSinceMs)));
    }
    return {};
}

/// A group gets at most one entry.
void addAnswersOfGroup(QList<AnswerEntry>& entries, const AnswerReading& reading, const GroupNews& news)
{
    using enum TracedCause::State;
    if (const std::optional<AnswerEntry> cause = currentCauseAnswer(reading, news)) {
        entries += *cause;
        return;
    }

    const std::optional<AnswerEntry> watched = watchedAnswer(reading, news);
    if (news.isTraced(Dated) && (!watched || watched->rank < AnswerRank::DatedCause)) {
        entries += groupAnswer(
            AnswerRank::DatedCause, news, AnswerWords::tr("Clients waited"), pastCauseSentence(reading, news));
    } else if (watched) {
        entries += *watched;
    }
}

/// A group gets no entry if a problem already explains its waits and its silence.
void addGroupAnswers(QList<AnswerEntry>& entries, const AnswerReading& reading)
{
    QSet<LockPlace> explained;
    for (const OutlineRow& row : reading.outline.rows()) {
        if (!row.isProblem() || row.problem->isHazard() || isAboutAnotherSlowHold(row, reading.groups))
            continue;
        for (qsizetype i = 0; i < std::min<qsizetype>(row.problem->keys.size(), 50); ++i)
            explained.insert({ row.problem->database, groupPatternOf(row.problem->keys.at(i)) });
    }

    // The order of the traces and of the trends is stable, so equal entries do not swap.
    std::vector<GroupNews> all;
    QHash<LockPlace, size_t> indexes;
    const auto newsOf = [&](const LockPlace& place, const QByteArray& key, bool hasOtherKeys) -> GroupNews& {
        if (!indexes.contains(place)) {
            indexes.insert(place, all.size());
            all.push_back(
                { .group = { place, key, hasOtherKeys }, .hasStandbys = reading.outline.standbys().contains(place) });
        }
        return all[indexes.value(place)];
    };
    for (const TracedCause& traced : reading.causes.all())
        newsOf(traced.place(), traced.group.topKey.key, traced.group.keyCount > 1).traced = &traced;
    // Most groups of a large deployment have nothing to say.
    const bool hasTraces = !all.empty();
    for (const GroupTrend& trend : reading.groups) {
        const bool hasNews = trend.acquisitions > 0 || trend.waiting.sustainedFromMs != 0 || trend.slow.isOngoing();
        if (hasNews || (hasTraces && indexes.contains(trend.place)))
            newsOf(trend.place, trend.firstKey, trend.hasOtherKeys).trend = &trend;
    }
    for (const ActivityRow& row : reading.activity.rows) {
        if (row.isActive() || row.slowdown || indexes.contains(row.group.place))
            newsOf(row.group.place, row.group.firstKey, row.group.hasOtherKeys).row = &row;
    }
    for (const OutlineRow& row : reading.outline.rows()) {
        if (!indexes.contains(row.place))
            continue;
        GroupNews& news = all[indexes.value(row.place)];
        news.hasLead = news.hasLead || row.lead;
        news.problemEndedMs = std::max(news.problemEndedMs, row.problem ? row.problem->endedAtMs : 0);
    }

    for (const GroupNews& news : all) {
        if (!explained.contains(news.group.place) && !news.isPausedByOperator())
            addAnswersOfGroup(entries, reading, news);
    }
}

/// If each slow hold raises a problem of its own, the entry about all of them keeps the line still.
void rankSlowHoldProblems(QList<AnswerEntry>& entries, const AnswerReading& reading)
{
    for (AnswerEntry& entry : entries) {
        const auto describesItsGroup = [&entry](const AnswerEntry& other) {
            return other.isNote() && other.rank >= AnswerRank::SlowHolds && other.row.place == entry.row.place;
        };
        if (isAboutAnotherSlowHold(entry.row, reading.groups) && std::ranges::any_of(entries, describesItsGroup))
            entry.rank = AnswerRank::SlowHoldProblem;
    }
}

/// Whether locks may be missing from the list, and not only evidence about the listed ones.
bool mayOmitLocks(const BlindSpot& spot)
{
    using enum BlindSpot::Kind;
    return spot.kind != TraceStopped && spot.kind != WaitersUnseen && spot.kind != NotChecked
        && spot.kind != UnknownAges && spot.kind != UnparsedInput && spot.kind != NotRecorded;
}

/// A gap that could hide a problem, apart from the lack of a trace. One that omits locks comes first.
std::optional<BlindSpot> answerGapOf(const AnswerReading& reading)
{
    QList<BlindSpot> spots = reading.listCoverage.blindSpots() + reading.report.coverage.blindSpots();
    spots.removeIf([](const BlindSpot& spot) {
        const bool isUsual = spot.kind == BlindSpot::Kind::NotAssessed || spot.kind == BlindSpot::Kind::TraceNotRun;
        return !spot.couldChangeAnswer || isUsual;
    });
    std::stable_partition(spots.begin(), spots.end(), mayOmitLocks);
    return spots.isEmpty() ? std::nullopt : std::optional(spots.constFirst());
}

QString answerGapText(const AnswerReading& reading, const BlindSpot& spot)
{
    if (const qint64 endMs = reading.causes.allTracedMs();
        spot.kind == BlindSpot::Kind::TraceStopped && endMs != 0 && !reading.hidesNames && !reading.isTracing)
        return AnswerWords::tr("The trace that ended at %1 may have missed problems: %2.")
            .arg(wallSecondText(endMs), spot.message);
    return reading.hidesNames ? AnswerWords::tr("Problems may be missed.")
                              : AnswerWords::tr("Problems may be missed: %1.").arg(spot.message);
}

AnswerEntry statusEntry(AnswerRank rank, const AnswerNote& note) { return { rank, { .id = "status" }, note }; }

/// Without the number of ended problems, which the line cannot show. The Incidents page has them.
QString currentTallySentence(ProblemTally tally)
{
    const bool hadProblems = std::exchange(tally.all, {}).past() > 0;
    const bool isCalm = tally.problems == 0 && tally.groups.unverified == 0 && tally.quietSinceMs == 0;
    return hadProblems && isCalm ? noCurrentProblemsText(tally.state == ProblemTally::State::Complete)
                                 : tallySentence(tally);
}

/// Why the latest diagnosis of all locks is no longer an all-clear. Empty if it still is, or if there was none.
QString outdatedDiagnosisText(const AnswerReading& reading)
{
    const qint64 endMs = reading.causes.allTracedMs();
    if (const std::optional<TracedCauses::LongHold>& hold = reading.causes.longHold(); hold && endMs != 0) {
        return AnswerWords::tr("At %1, %2 had been held far longer than usual. The diagnosis ended at %3.")
            .arg(wallSecondText(hold->seenMs), displayText(hold->key, 120), wallSecondText(endMs));
    }
    if (endMs == 0 || Milliseconds(reading.nowMs - endMs) < threshold::mistakeLifetime)
        return {};
    return AnswerWords::tr("The diagnosis that ended at %1 is out of date.").arg(wallSecondText(endMs));
}

QString calmAnswerTitle(const ProblemTally& tally)
{
    return tally.all.past() > 0 ? AnswerWords::tr("No current problems") : AnswerWords::tr("No problems seen");
}

AnswerNote answerGapNote(
    const AnswerReading& reading, const ProblemTally& tally, const BlindSpot& gap, bool isOutranked)
{
    const QString text = answerGapText(reading, gap);
    if (!mayOmitLocks(gap))
        return { isOutranked ? AnswerWords::tr("Not checked") : calmAnswerTitle(tally), text,
            AnswerNote::Target::Server };

    const QString sentence = isOutranked ? text : QString(currentTallySentence(tally) + u' ' + text);
    return { AnswerWords::tr("Incomplete"), sentence, AnswerNote::Target::Server };
}

/// How far the assessment has come. Beside a worse entry, only a gap is worth saying.
std::optional<AnswerEntry> statusAnswer(const AnswerReading& reading, bool isOutranked)
{
    using State = ProblemTally::State;
    ProblemTally tally = reading.tally;
    tally.worthChecking = 0; // each has its own entry, except for a leader with standbys, which is healthy
    const bool isChecking = tally.state == State::Checking;
    if (const std::optional<BlindSpot> gap = isChecking ? std::nullopt : answerGapOf(reading))
        return statusEntry(AnswerRank::Status, answerGapNote(reading, tally, *gap, isOutranked));
    if (isOutranked)
        return {};
    if (isChecking || tally.problems > 0) // the entry of a counted problem follows at once
        return statusEntry(AnswerRank::Status, { AnswerWords::tr("Checking…") });
    if (tally.groups.total() == 0 && tally.all.past() == 0 && !tally.hasPolledKeys)
        return statusEntry(AnswerRank::Status, { AnswerWords::tr("No activity"), tallySentence(tally) });

    if (tally.state != State::Complete || tally.groups.unverified > 0) {
        QString sentence = tally.groups.unverified > 0 ? currentTallySentence(tally) : QString();
        if (!reading.report.wasTraced && !reading.isTracing)
            sentence += u' ' + AnswerWords::tr("Diagnose also looks for deadlocks and waiting clients.");
        return statusEntry(AnswerRank::Status, { calmAnswerTitle(tally), sentence.trimmed() });
    }

    if (const QString outdated = outdatedDiagnosisText(reading); !outdated.isEmpty())
        return statusEntry(AnswerRank::Status, { calmAnswerTitle(tally), outdated });

    const QString title
        = tally.all.past() > 0 ? AnswerWords::tr("No current problems") : AnswerWords::tr("No problems found");
    const qint64 tracedMs = reading.causes.allTracedMs();
    QString sentence
        = tracedMs == 0 ? QString() : AnswerWords::tr("The diagnosis ended at %1.").arg(wallSecondText(tracedMs));
    if (reading.mayBeWrongDatabase)
        sentence = QString(sentence + u' ' + AnswerWords::tr("Only the default database was checked.")).trimmed();
    return statusEntry(
        AnswerRank::Status, { .title = title, .sentence = sentence, .isAllClear = !reading.mayBeWrongDatabase });
}

/// Evictions qualify an answer that names no problem. Beside a worse entry, they get their own.
void addEvictionAnswer(QList<AnswerEntry>& entries, const QString& evictions)
{
    const auto first = std::ranges::max_element(entries, {}, &AnswerEntry::rank);
    if (first != entries.end() && first->rank == AnswerRank::Status)
        first->note.sentence = QString(evictions + u' ' + first->note.sentence).trimmed();
    else
        entries.append({ AnswerRank::Hint, { .id = "evictions" }, { AnswerWords::tr("Evictions"), evictions } });
}

} // namespace

QList<AnswerEntry> answerEntries(const AnswerReading& reading)
{
    QList<AnswerEntry> entries = reading.hints;
    for (const OutlineRow& row : reading.outline.rows()) {
        if (!row.problem || row.problem->isCurrent())
            entries.append({ answerRankOf(row), row });
    }
    // Among the leads, a doubt about the present comes before one about an earlier event.
    std::stable_partition(entries.begin(), entries.end(),
        [](const AnswerEntry& entry) { return !entry.row.lead || !isAboutPastEvents(entry.row.lead->lead.cause); });

    if (reading.tally.state == ProblemTally::State::Unknown) {
        entries += statusEntry(AnswerRank::Unknown, { AnswerWords::tr("Unknown"), tallySentence(reading.tally) });
    } else {
        addGroupAnswers(entries, reading);
        rankSlowHoldProblems(entries, reading);
        if (reading.tally.quietSinceMs != 0) {
            const ProblemTally quiet { .state = ProblemTally::State::Incomplete,
                .quietSinceMs = reading.tally.quietSinceMs };
            entries.append({ AnswerRank::Standstill, { .id = "standstill" },
                { .title = AnswerWords::tr("Quiet"),
                    .sentence = tallySentence(quiet),
                    .sinceMs = quiet.quietSinceMs } });
        }

        // A hint says nothing about the locks.
        const bool isOutranked = std::ranges::any_of(
            entries, [](const AnswerEntry& entry) { return entry.rank > AnswerRank::WarningHint; });
        if (const std::optional<AnswerEntry> status = statusAnswer(reading, isOutranked))
            entries += *status;
    }

    if (!reading.evictions.isEmpty())
        addEvictionAnswer(entries, reading.evictions);
    for (qsizetype i = 0; i < reading.leftOut.size(); ++i) {
        entries.append({ AnswerRank::LeftOut, { .id = "left out " + QByteArray::number(i) },
            { AnswerWords::tr("Not listed"), capitalized(reading.leftOut.at(i)) + u'.' } });
    }

    std::ranges::stable_sort(entries, std::ranges::greater(), &AnswerEntry::rank);
    return entries;
}

} // namespace lockscope
