// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/holdexcerpts.h"

#include "base/lookup.h"
#include "families/lockrole.h"

#include <algorithm>
#include <span>
#include <tuple>

namespace lockscope {

namespace {

/// A report is read for each refresh of a card, so it searches only this many keys for the usual hold.
constexpr qsizetype mostExaminedKeys = 200;

const TracedLock* tracedLockOfExcerpt(const ExcerptSources& sources)
{
    if (const TracedLock* lock = sources.report.find(sources.database, sources.key))
        return lock;
    const QList<TracedLock>& stalled = sources.report.stalledKeys;
    return findWhere(
        stalled, [&](const TracedLock& lock) { return lock.database == sources.database && lock.key == sources.key; });
}

/// Lockscope's first reads can precede the list that identifies its connections.
bool mayBeLockscopesStep(const CourseStep& step, const NodeActivity& node)
{
    return step.outcome == StepOutcome::Read && !step.isMistake
        && ((node.ownAddresses.contains(step.address) && !step.hasOtherClients)
            || (node.mayIncludeLockscope && step.address.startsWith("unix:")));
}

/// A former holder can run several scripts with its token, whose rows would all read the same.
void joinLateSteps(QList<HoldStep>& steps)
{
    const auto traits = [](const HoldStep& step) {
        return std::tie(step.client.address, step.command, step.token, step.outcome, step.detail, step.isCertain,
            step.hasOtherClients, step.hasSeveralTokens, step.isOfSuccessor);
    };
    for (qsizetype i = steps.size() - 1; i > 0; --i) {
        if (steps.at(i).detail != StepDetail::FormerToken || traits(steps.at(i)) != traits(steps.at(i - 1)))
            continue;

        const HoldStep later = steps.takeAt(i);
        HoldStep& step = steps[i - 1];
        step.count += later.count;
        step.untilMs = std::max(step.untilMs, later.untilMs);
        step.isMistake = step.isMistake || later.isMistake;
    }
}

/// `isCurrent`: the course has received all commands up to now.
HoldExcerpt excerptOfCourse(HoldCourse course, const ExcerptSources& sources, bool isCurrent = false)
{
    if (course.beginning() == HoldCourse::Beginning::None)
        return {};

    const NodeActivity& node = sources.node;
    const bool isFound = course.beginning() == HoldCourse::Beginning::Found;
    course.shorten(size_t(mostHoldSteps - (isFound || course.wait().refusals > 0 ? 1 : 0)));
    qint64 sinceUs = course.sinceUs();
    if (isFound && !course.steps().empty())
        sinceUs = std::min(sinceUs, course.steps().front().atUs);
    sinceUs = std::max(sinceUs, node.firstUs);

    HoldExcerpt excerpt { .sinceMs = sinceUs / traceMillisecond + node.clockOffsetMs,
        .omittedCommands = course.omittedCommands(),
        .wait = course.wait(),
        .renewal = isCurrent || course.hasEnded() ? course.renewal(node.nowUs) : HoldRenewal::Unremarkable,
        .renewedMs = std::max<qint64>(course.renewedUs() - sinceUs, 0) / traceMillisecond,
        .fault = course.fault() };
    if (isFound)
        excerpt.steps.append({ .outcome = StepOutcome::AlreadyHeld });

    QList<quint64> tokens;
    for (const CourseStep& step : course.steps()) {
        if (mayBeLockscopesStep(step, node))
            continue;
        const bool hasLetter = step.tokenId != 0 && !step.hasSeveralTokens && !step.hasConstantToken;
        excerpt.hasConstantToken = excerpt.hasConstantToken || step.hasConstantToken;
        if (hasLetter && !tokens.contains(step.tokenId))
            tokens += step.tokenId;

        excerpt.steps.append({ .atMs = std::max<qint64>(step.atUs - sinceUs, 0) / traceMillisecond,
            .untilMs = std::max<qint64>(step.untilUs - sinceUs, 0) / traceMillisecond,
            .count = step.count,
            .client = step.address.isEmpty() ? TracedClient() : node.client(step.address, sources.names),
            .command = QString::fromUtf8(step.command),
            .token = char(hasLetter ? 'A' + tokens.indexOf(step.tokenId) : 0),
            .ttlMs = step.ttlUs / traceMillisecond,
            .outcome = step.hasOverwritten ? StepOutcome::Overwrote : step.outcome,
            .isCertain = step.isCertain,
            .isMistake = step.isMistake,
            .hasOtherClients = step.hasOtherClients,
            .hasSeveralTokens = step.hasSeveralTokens,
            .isOfSuccessor = step.isOfSuccessor,
            .detail = step.detail });
    }
    joinLateSteps(excerpt.steps);
    return excerpt;
}

QSet<QByteArray> addressesThatAsk(const TracedLock& lock, const KeyCommands* commands)
{
    QSet<QByteArray> addresses;
    for (const TracedWaiter& waiter : lock.waiters)
        addresses += waiter.client.address;
    for (const CountedAccess& row :
        commands ? std::span(commands->accesses.rows()) : std::span<const CountedAccess>()) {
        if (row.outcomes[size_t(CommandOutcome::Refused)] > 0)
            addresses += row.address;
    }
    for (const TracedHolder& holder : lock.holders)
        addresses.remove(holder.client.address);
    return addresses;
}

void countPossibleAcquirers(HoldExcerpt& excerpt, const TracedLock& lock, const ExcerptSources& sources)
{
    const NodeActivity& node = sources.node;
    if (!node.clients || !lock.heldMs || lock.holdsData)
        return;

    // A list from before the hold may lack its connection.
    const qint64 heldSinceUs = node.nowUs - *lock.heldMs * traceMillisecond;
    if (node.clientsListedUs < heldSinceUs - traceMillisecond)
        return;

    const QSet<QByteArray> asking = addressesThatAsk(lock, sources.commands);
    qint64 others = 0;
    for (const ListedClient& client : *node.clients) {
        // The server counts ages in whole seconds.
        const bool isYounger
            = client.ageSeconds >= 0 && node.clientsListedUs - (client.ageSeconds + 1) * traceSecond > heldSinceUs;
        const bool isObserver = isLockscopeClientName(client.name) || client.lastCommand == "replconf"
            || client.lastCommand == "psync" || client.lastCommand == "monitor";
        if (!isYounger && !isObserver)
            ++(asking.contains(client.address) ? excerpt.askingAcquirers : others);
    }
    excerpt.possibleAcquirers = others;
}

/// Many applications use each key once, so that only other keys of the group can show a usual hold.
std::vector<const HoldRecorder*> recordersOfSimilarKeys(const ExcerptSources& sources)
{
    const QByteArray group = groupPatternOf(sources.key);
    const QByteArray prefix = group.left(group.indexOf('*'));
    QSet<quint64> ids;
    qsizetype examined = 0;
    for (const TracedLock& lock : sources.report.locks) {
        if (lock.releases == 0 || lock.database != sources.database || lock.key == sources.key
            || !lock.key.startsWith(prefix))
            continue;
        if (++examined > mostExaminedKeys)
            break;
        if (groupPatternOf(lock.key) == group)
            ids += traceKeyId(lock.database, traceView(lock.key));
    }

    std::vector<const HoldRecorder*> recorders;
    for (const auto& [id, commands] : sources.node.keys) {
        if (commands && ids.contains(id))
            recorders.push_back(&commands->holds);
    }
    return recorders;
}

UsualHold usualHoldOf(const std::vector<const HoldRecorder*>& recorders)
{
    std::vector<HoldHabit> habits;
    qint64 endedHolds = 0;
    for (const HoldRecorder* recorder : recorders) {
        endedHolds += recorder->endedHolds();
        for (const HoldHabit& habit : recorder->habits()) {
            if (const auto known = std::ranges::find(habits, habit.pattern, &HoldHabit::pattern);
                known != habits.end()) {
                known->count += habit.count;
                known->totalUs += habit.totalUs;
            } else {
                habits.push_back(habit);
            }
        }
    }
    if (habits.empty())
        return {};

    const HoldHabit& usual = *std::ranges::max_element(habits, {}, &HoldHabit::count);
    return { QString::fromUtf8(usual.acquisition), QString::fromUtf8(usual.release), usual.isRenewed,
        usual.totalUs / usual.count / traceMillisecond, usual.count, endedHolds };
}

} // namespace

HoldExcerpts holdExcerptsOf(const ExcerptSources& sources)
{
    const TracedLock* lock = tracedLockOfExcerpt(sources);
    HoldRecorder recorder = sources.commands ? sources.commands->holds : HoldRecorder();
    if (!recorder.isExclusive() || (lock && lock->tokenIds.size() > 1))
        return { .canHaveSteps = false };
    recorder.finish(lock, sources.node.nowUs);

    HoldExcerpts excerpts { .current = excerptOfCourse(recorder.current(), sources, true),
        .odd = excerptOfCourse(recorder.oddest(ShownHold::Odd), sources),
        .expired = excerptOfCourse(recorder.oddest(ShownHold::Expired), sources),
        .disappeared = excerptOfCourse(recorder.oddest(ShownHold::Disappeared), sources),
        .lost = excerptOfCourse(recorder.oddest(ShownHold::Lost), sources),
        .canHaveSteps = !recorder.hasMemberLocks() };
    if (lock && recorder.current().beginning() == HoldCourse::Beginning::Found) {
        // The recorder has missed the acquisition: the lock is one field of its key, or its commands were dropped.
        if (lock->isHeldExact || lock->holdsData)
            excerpts.current = {};
        else
            countPossibleAcquirers(excerpts.current, *lock, sources);
    }

    std::vector<const HoldRecorder*> recorders;
    if (recorder.habits().empty())
        recorders = recordersOfSimilarKeys(sources);
    recorders.push_back(&recorder);
    excerpts.usual = usualHoldOf(recorders);
    return excerpts;
}

} // namespace lockscope
