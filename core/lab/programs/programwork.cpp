// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programwork.h"

#include "base/lookup.h"
#include "lab/programs/otherlocks.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

ProgramLines linesDuringHold(const ProgramTrace& trace, const ProgramHold& hold)
{
    return trace.between(hold.acquisition.sentAt(), hold.releasedAt()).lines;
}

QSet<QString> programWordingsOf(const ProgramLines& lines)
{
    return lines | std::views::transform(&ProgramLine::wording) | std::ranges::to<QSet<QString>>();
}

/// A loop prints the lines that precede its first hold after that hold too.
ProgramLines newLinesSinceHold(const ProgramTrace& trace, const ProgramHold& hold)
{
    const SteadyTime start = hold.acquisition.sentAt();
    const QSet<QString> early = programWordingsOf(trace.between(SteadyTime::min(), start).lines);
    return itemsWhere(trace.between(start).lines, [&](const auto& line) { return !early.contains(line.wording()); });
}

/// Whether the run went on to something else between the release and the line, as a worker does after a mutex of its
/// queue library.
bool isSeparatedFromHold(const ProgramTrace& trace, const ProgramHold& hold, SteadyTime printedAt)
{
    const auto isPartOfRelease = [&hold](const ProgramStep& step) {
        return !step.keys.isEmpty() && hold.steps.last().keys.contains(step.keys.first());
    };
    const auto intervenes = [&](const ProgramStep& step) {
        return step.sentAt() > hold.releasedAt() && step.sentAt() < printedAt && !isPartOfRelease(step)
            && (step.hasWritten() || (step.isBlocking() && !step.keys.isEmpty()));
    };
    const auto containsLine = [printedAt](const ProgramHold& other) { return printedAt < other.releasedAt(); };
    return printedAt > hold.releasedAt()
        && (std::ranges::any_of(trace.steps, intervenes)
            || std::ranges::any_of(releasedHoldsBeside(trace, hold.key), containsLine));
}

/// Whether a matching line follows every earlier command of the run, and precedes the release.
bool printsWorkAroundAcquisition(const ProgramTrace& trace, const ProgramHold& hold)
{
    const SteadyTime from = hold.earlier.isEmpty() ? SteadyTime::min() : hold.earlier.constLast().sentAt();
    return std::ranges::any_of(trace.between(from, hold.releasedAt()).lines, &ProgramLine::matchesWork);
}

/// Whether the trigger's line only confirms that a job was handed over, as it does if no work follows.
bool isReceiptOfJob(const ProgramLine& line, const ProgramTrace& trace, const ProgramHold& hold, bool isAlwaysPrinted)
{
    constexpr Milliseconds releaseTime { 100 };
    static const QRegularExpression handover(
        QStringLiteral(R"(queued|(?:accepted|scheduled|submitted|dispatched|pending)|(?:task|job)_?id)"),
        QRegularExpression::CaseInsensitiveOption);
    const bool isEarly = line.at + releaseTime < std::min(hold.releasedAt(), trace.endedAt);
    return line.isFromTrigger && (line.text.contains(handover) || (isAlwaysPrinted && isEarly));
}

} // namespace

// A number that all holders agree on may be the result, such as a status code. So may zero or a negative number.
bool ProgramWork::Sign::allows(const QList<double>& numbers) const
{
    const auto valuesAt = [&numbers](const Numbers& lines, qsizetype place) {
        QSet<double> values;
        for (const QList<double>& line : lines) {
            if (line.size() == numbers.size())
                values.insert(line[place]);
        }
        return values;
    };

    for (qsizetype i = 0; i < numbers.size(); ++i) {
        const QSet<double> some = valuesAt(first, i);
        const QSet<double> others = valuesAt(second, i);
        const bool isNew = !some.contains(numbers[i]) && !others.contains(numbers[i]);
        if (isNew && (numbers[i] <= 0 || (!some.isEmpty() && some == others)))
            return false;
    }
    return true;
}

ProgramWork::ProgramWork(const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key)
    : m_key(key)
{
    if (isBrokerMutex(key) || std::ranges::none_of(first.lines, &ProgramLine::matchesWork))
        return;
    const ProgramHold hold = ProgramHold::of(first, key);
    const ProgramHold twin = ProgramHold::of(second, key);
    m_hasOneToken = hold.token().dump == twin.token().dump;
    m_usualMatches = programWordingsOf(itemsWhere(first.lines, &ProgramLine::matchesWork));

    learnSigns(linesDuringHold(first, hold), linesDuringHold(second, twin));
    if (!isKnown()) {
        m_followsRelease = true;
        const ProgramLines held = linesDuringHold(first, hold) + linesDuringHold(second, twin);
        const auto isReport
            = [](const ProgramLine& line) { return onlyReportsLocking(workPatternOf(line.comparable())); };
        m_wordingsOfHold = programWordingsOf(held) & programWordingsOf(first.lines) & programWordingsOf(second.lines);
        m_lockReports = programWordingsOf(itemsWhere(held, isReport));
        learnSigns(newLinesSinceHold(first, hold), newLinesSinceHold(second, twin));
    }
    if (isKnown()) {
        learnCourse(first, hold);
        learnCourse(second, twin);
    } else {
        m_mayPrecedeReply = printsWorkAroundAcquisition(first, hold) && printsWorkAroundAcquisition(second, twin);
    }
}

std::optional<ProgramWork> ProgramWork::ofLaterHold(
    const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, int earlierHolds)
{
    const ProgramSteps some = first.acquisitionsOf(key);
    const ProgramSteps others = second.acquisitionsOf(key);
    if (std::min(some.size(), others.size()) <= earlierHolds)
        return std::nullopt;
    ProgramWork work(first.sinceRelease(key, some[earlierHolds].sentAt()),
        second.sinceRelease(key, others[earlierHolds].sentAt()), key);
    if (const qsizetype signs = work.countSigns(second); signs % others.size() == 0)
        work.m_signsOfEarlierHolds = signs / others.size() * earlierHolds;
    return work.isKnown() && !work.followsRelease() ? std::optional(work) : std::nullopt;
}

qsizetype ProgramWork::countSigns(const ProgramTrace& trace) const
{
    return std::ranges::count_if(
        trace.lines, [this](const auto& line) { return line.matchesWork && m_signs.contains(line.wording()); });
}

// A logger may print late, and another task of the run may still be at work.
WorkSighting ProgramWork::unlessOwed(WorkSighting sighting, const ProgramTrace& run) const
{
    if (sighting.lacksExcuse() && countSigns(run) <= m_signsOfEarlierHolds)
        sighting.kind = WorkSighting::Kind::Unclear;
    return sighting;
}

void ProgramWork::learnSigns(const ProgramLines& first, const ProgramLines& second)
{
    const auto add = [this](const ProgramLines& lines, Numbers Sign::*run) {
        for (const ProgramLine& line : lines) {
            if (!line.matchesWork)
                continue;
            const ProgramLineForm form = ProgramLineForm::of(line.comparable());
            (m_signs[form.wording].*run).append(form.numbers);
        }
    };
    add(first, &Sign::first);
    add(second, &Sign::second);
    m_signs.removeIf(
        [](QHash<QString, Sign>::iterator sign) { return sign->first.isEmpty() || sign->second.isEmpty(); });
}

void ProgramWork::learnCourse(const ProgramTrace& trace, const ProgramHold& hold)
{
    const SteadyTime acquiredAt = hold.acquisition.sentAt();
    const ProgramLines signs = signsAfter(trace, acquiredAt);
    m_delay = std::max(m_delay, signs.last().at - acquiredAt);
    m_precedesAnswer = m_precedesAnswer && signs.last().at <= trace.triggerEndedAt;

    const auto isFollowedByWork = [&](const ProgramStep& release) {
        const ProgramLine* const work = findWhere(trace.lines, [&release](const ProgramLine& line) {
            return line.matchesWork && !line.isFromTrigger && line.at > release.sentAt();
        });
        return work && !takesLock(trace, release.sentAt(), work->at);
    };
    const auto releases
        = [&](const ProgramStep& step) { return step.releases(m_key) || step.sentAt() == hold.releasedAt(); };
    const ProgramLine first = signsAfter(trace, SteadyTime::min()).constFirst();
    const bool startsEarly
        = first.at < acquiredAt && !first.isFromTrigger && !takesLock(trace, SteadyTime::min(), first.at);
    const ProgramSteps ends = itemsWhere(trace.steps, releases).mid(0, mostComparedKeys);
    m_isUnprotected = m_isUnprotected && (startsEarly || std::ranges::any_of(ends, isFollowedByWork));

    const bool isStartupLock = acquiredAt < trace.triggeredAt;
    m_mayLackLines = m_mayLackLines || (m_followsRelease && trace.isOutputCut);
    if (isStartupLock || isSeparatedFromHold(trace, hold, signs.first().at))
        m_belongsToKey = false;
}

/// The first line of each wording.
ProgramLines ProgramWork::signsAfter(const ProgramTrace& trace, SteadyTime since) const
{
    const auto isSign = [&](const ProgramLine& line) {
        return line.at > since && line.matchesWork && m_signs.contains(line.wording());
    };
    return firstOfEach(itemsWhere(trace.lines, isSign), &ProgramLine::wording);
}

bool ProgramWork::appearsIn(const ProgramTrace& trace, SteadyTime from, SteadyTime to) const
{
    const ProgramLines signs = signsAfter(trace, from);
    return !signs.isEmpty() && signs.first().at <= to;
}

bool ProgramWork::takesLock(const ProgramTrace& trace, SteadyTime from, SteadyTime to) const
{
    return std::ranges::any_of(trace.between(from, to).steps, [&](const ProgramStep& step) {
        return std::ranges::any_of(step.keys, [&](const ProgramKey& key) {
            const bool isWritten = step.storesValue(key) && !step.stateAfter(key)->parts.isEmpty();
            return isWritten && (key == m_key || (step.isConditional && isAcquiredLikeLock(trace, step, key)));
        });
    });
}

// A run may do the work, and then fail in its release before it prints the line that follows. It may also
// append a note to that line.
WorkSighting ProgramWork::withoutSign(const ProgramTrace& trace, SteadyTime since) const
{
    QSet<QString> missing = m_wordingsOfHold;
    for (const ProgramLine& line : trace.lines) {
        const auto isExtended = [&line](const QString& sign) { return line.wording().startsWith(sign); };
        const bool extendsSign = line.matchesWork && !m_usualMatches.contains(line.wording())
            && std::any_of(m_signs.keyBegin(), m_signs.keyEnd(), isExtended);
        if (line.at > since && (extendsSign || (missing.remove(line.wording()) && missing.isEmpty())))
            return { WorkSighting::Kind::Unclear, line.text };
    }
    return {};
}

WorkSighting ProgramWork::after(const ProgramTrace& trace, SteadyTime since) const
{
    const ProgramLines signs = signsAfter(trace, since);
    if (signs.isEmpty())
        return withoutSign(trace, since);

    const bool hasEarlySign = appearsIn(trace, SteadyTime::min(), since);
    if (!m_belongsToKey || takesLock(trace, hasEarlySign ? SteadyTime::min() : since, signs.first().at))
        return { WorkSighting::Kind::Excused, signs.first().text };

    const auto hasUsualNumbers = [this](const ProgramLine& line) {
        const ProgramLineForm form = ProgramLineForm::of(line.comparable());
        return m_signs.value(form.wording).allows(form.numbers);
    };

    // A cleanup may announce its release whether or not it has the lock.
    const auto isCleanup = [](const ProgramLine& line) { return mentionsUnlocking(workPatternOf(line.text)); };
    const QSet<QString> printed = programWordingsOf(trace.lines);
    const bool isComplete = !std::ranges::all_of(signs, isCleanup) && signs.size() == m_signs.size()
        && std::ranges::all_of(signs, hasUsualNumbers) && !takesLock(trace, since, signs.last().at)
        && printed.contains(m_wordingsOfHold - m_lockReports);
    if (!isComplete)
        return { WorkSighting::Kind::Unclear, signs.first().text };

    // A run without the lock omits "lock acquired" whether or not it goes on to work.
    const bool isProven = printed.contains(m_wordingsOfHold) && !hasEarlySign && !m_mayLackLines;
    return { isProven ? WorkSighting::Kind::Done : WorkSighting::Kind::Unexplained, signs.first().text };
}

WorkSighting ProgramWork::afterRefusal(const ProgramTrace& trace, const ProgramStep& attempt) const
{
    WorkSighting sighting = after(trace, attempt.sentAt());
    if (!sighting.lacksExcuse())
        return sighting;

    // A run that finds its own token in the key may rightly take itself for the holder.
    const SteadyTime printedAt = signsAfter(trace, attempt.sentAt()).constFirst().at;
    const auto readsToken = [&](const ProgramStep& step) {
        return step.readsValue() && step.names(m_key) && step.sentAt() >= attempt.sentAt() && step.sentAt() < printedAt;
    };
    const SnapshotKey* const held = attempt.stateBefore(m_key);
    const bool sharesToken = m_hasOneToken || (held && attempt.words().contains(held->parts.value(0)));
    const bool mayBeSameHolder = sharesToken && std::ranges::any_of(trace.steps, readsToken);

    if (mayBeSameHolder || takesLock(trace, SteadyTime::min(), attempt.sentAt()))
        sighting.kind = WorkSighting::Kind::Excused;
    return sighting;
}

bool omitsHolderLine(
    const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, const ProgramLines& refused)
{
    const auto wordingsOf = [&key](const ProgramTrace& trace) {
        return programWordingsOf(trace.between(ProgramHold::of(trace, key).acquisition.sentAt()).lines);
    };
    return !programWordingsOf(refused).contains(wordingsOf(first) & wordingsOf(second));
}

QStringList holderLinesOf(
    const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, const ProgramLines& refused)
{
    if (isBrokerMutex(key))
        return {};
    const ProgramHold hold = ProgramHold::of(first, key);
    const QSet<QString> withoutLock = programWordingsOf(refused);
    QSet<QString> unlisted = programWordingsOf(second.lines);

    QStringList telling;
    QStringList others;
    const auto add = [&](const ProgramLines& lines, bool isDuringHold) {
        for (const ProgramLine& line : lines) {
            const QString wording = line.wording();
            if (!unlisted.remove(wording) || isReceiptOfJob(line, first, hold, withoutLock.contains(wording))
                || !mayShowWork(line.comparable()))
                continue;
            if (!withoutLock.contains(wording))
                telling.append(line.comparable());
            else if (isDuringHold && !mentionsLock(workPatternOf(line.text)))
                others.append(line.comparable());
        }
    };
    add(linesDuringHold(first, hold), true);

    const auto isAboutLock = [](const QString& line) { return mentionsLock(workPatternOf(line)); };
    if (others.isEmpty() && std::all_of(telling.cbegin(), telling.cend(), isAboutLock))
        add(newLinesSinceHold(first, hold), false);
    return telling + others;
}

} // namespace lockscope
