// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programevidence.h"

#include "base/lookup.h"
#include "lab/model/stressprogram.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

/// A killed run has skipped a write only if it had this much more than twice the time that the holder needed.
constexpr Milliseconds skippedWriteMargin { 500 };
constexpr qint64 yearSeconds = qint64(366) * 24 * 3600;

using StepsByShape = QHash<QByteArray, const ProgramStep*>;

/// The first step of each shape.
StepsByShape stepsByShape(const ProgramSteps& steps)
{
    StepsByShape found;
    std::for_each(steps.crbegin(), steps.crend(), [&found](const ProgramStep& step) { found[step.shape] = &step; });
    return found;
}

/// The first of `writes` of each shape that `twin` sends too.
ProgramSteps usualWritesAmong(const ProgramSteps& writes, const ProgramHold& twin)
{
    const StepsByShape twins = stepsByShape(twin.steps);
    return itemsWhere(
        firstOfEach(writes, &ProgramStep::shape), [&](const auto& step) { return twins.contains(step.shape); });
}

QString lockValueText(const SnapshotKey& key) { return QString::fromLatin1(key.parts.join(' ').append(key.numbers)); }

/// What remains of an argument without the characters of timestamps and hexadecimal IDs.
QByteArray argumentSkeleton(QByteArray word)
{
    word.removeIf([](char c) { return QByteArrayView("0123456789abcdef.-").contains(c); });
    return word;
}

bool hasSameArguments(const QByteArrayList& words, const QByteArrayList& first, const QByteArrayList& second)
{
    if (words.size() != first.size())
        return false;
    for (qsizetype i = 0; i < words.size(); ++i) {
        const QByteArray skeleton = argumentSkeleton(first[i]);
        if (first[i] == second.value(i) && words[i] != first[i])
            return false;
        if (skeleton == argumentSkeleton(second.value(i)) && skeleton != argumentSkeleton(words[i]))
            return false;
    }
    return true;
}

/// A cache also sets its TTL, or replaces a placeholder, only after it has created its key.
bool isWriteOfLockHolder(const ProgramStep& step, const ProgramKey& key)
{
    const bool needsOwnKey = step.words().contains("XX") || step.words().contains("xx");
    return step.deletes(key) || (step.shortens(key) && needsOwnKey)
        || (step.changes(key) && step.mayCompare && step.stateBefore(key)->ttlMs >= 0);
}

bool takesOrFreesLock(const ProgramStep& step)
{
    return step.isConditional && (step.acquires(step.keys.value(0)) || step.releases(step.keys.value(0)));
}

ProgramKeys keysAcquiredIn(const ProgramSteps& steps, bool isConditional)
{
    ProgramKeys created;
    for (const ProgramStep& step : steps)
        created += step.isConditional == isConditional ? step.acquiredKeys() : ProgramKeys();
    return firstOfEach(created, std::identity());
}

/// Whether the step does no more than prolong some of `locks`, by their TTLs or by a time in their values.
bool onlyRenewsLocks(const ProgramStep& step, const ProgramKeys& locks)
{
    const auto isRenewed = [&](const ProgramKey& key) {
        const SnapshotKey* const before = step.stateBefore(key);
        const SnapshotKey* const after = step.stateAfter(key);
        return before && after && locks.contains(key) && !step.shortens(key) && hasSameOwnerName(*before, *after);
    };
    const auto isWork
        = [&](const ProgramKey& key) { return !isRenewed(key) && (step.storesValue(key) || step.releases(key)); };
    return std::ranges::any_of(step.keys, isRenewed) && std::ranges::none_of(step.keys, isWork);
}

// A retry or a blocking command is a sign of waiting only if the holder does not send it too.
void findRefusalWait(ProgramRefusal& refusal, const ProgramSteps& steps, const ProgramHold& hold)
{
    const bool holderRepeats = std::ranges::contains(hold.steps, refusal.attempt.shape, &ProgramStep::shape);
    bool hasWritten = false;
    for (const ProgramStep& step : steps) {
        const bool blocks = step.isBlocking() && !hold.shapesOfRun.contains(step.shape);
        refusal.hasRetried = refusal.hasRetried || (step.shape == refusal.attempt.shape && !holderRepeats);
        refusal.hasWaited = refusal.hasWaited || (!hasWritten && (blocks || refusal.hasRetried));
        hasWritten = hasWritten || step.hasWritten();
    }
}

void findSkippedWrites(
    ProgramRefusal& refusal, const ProgramTrace& trace, const ProgramHold& hold, const ProgramHold& twin)
{
    // Threads may send a write before the attempt in one run, and after it in the next.
    const StepsByShape usualBeginning = stepsByShape(hold.earlier);
    QSet<QByteArray> sent;
    for (const ProgramStep& step : trace.steps) {
        if (step.sentAt() >= refusal.attempt.sentAt() || !usualBeginning.contains(step.shape))
            sent.insert(step.shape);
    }

    // The heartbeat of a lock that the run already had shows nothing, whether a refused run repeats or omits it.
    const ProgramKeys outerLocks = keysAcquiredIn(hold.earlier, true);
    const ProgramKeys innerLocks = keysAcquiredIn(hold.steps, true);
    const auto counts = [&key = hold.key, &outerLocks](const ProgramStep& step) {
        return step.names(key) ? isWriteOfLockHolder(step, key)
                               : step.hasWritten() && !onlyRenewsLocks(step, outerLocks);
    };
    for (const ProgramSteps writes = usualWritesAmong(itemsWhere(hold.steps, counts), twin);
         const ProgramStep& step : writes) {
        const bool isOwn = step.names(hold.key);
        const auto needed = timeToProveSkipping(step.sentAt() - hold.acquisition.sentAt());
        const bool hadTime = trace.hasFinished() || refusal.hasWaited || refusal.hasRetried
            || trace.endedAt - refusal.attempt.sentAt() > needed;
        if (sent.contains(step.shape))
            refusal.repeatsWrites
                = refusal.repeatsWrites || (!isOwn && !takesOrFreesLock(step) && !onlyRenewsLocks(step, innerLocks));
        else if (hadTime && isOwn)
            refusal.hasSkippedOwnWrite = true;
        else if (hadTime)
            refusal.work.append(step);
    }
}

QSet<QByteArray> skeletonsOf(const ProgramSteps& steps)
{
    return steps | std::views::transform([](const ProgramStep& step) { return argumentSkeleton(step.shape); })
        | std::ranges::to<QSet<QByteArray>>();
}

/// The writes to keys that the `other` run did not use.
QSet<QByteArray> varyingWritesOf(const ProgramHold& hold, const ProgramHold& other)
{
    return skeletonsOf(itemsWhere(
        hold.workWrites(), [&other](const ProgramStep& step) { return !other.shapesOfRun.contains(step.shape); }));
}

/// The queue to which the step adds the ID that ends the key's name.
std::optional<ProgramKey> queueOfRecord(const ProgramStep& step, const ProgramKey& key)
{
    const auto isId
        = [&key](const QByteArray& word) { return key.name == word || key.name.endsWith(QByteArray(':' + word)); };
    for (const auto& command : step.commands) {
        const QByteArrayList& words = command->words;
        const bool enqueues = words.first().endsWith("PUSH") || words.first() == "ZADD";
        if (enqueues && words.size() > 2 && isId(words.last()))
            return ProgramKey { step.database, words[1] };
    }
    return std::nullopt;
}

/// Whether the key is created for a queued job, which the run then fetches. Any worker may delete such a key.
bool isRecordOfQueuedJob(const ProgramHold& hold)
{
    std::optional<ProgramKey> queue = queueOfRecord(hold.acquisition, hold.key);
    if (!queue && !hold.steps.isEmpty())
        queue = queueOfRecord(hold.steps.first(), hold.key);

    return queue && std::ranges::any_of(hold.steps, [&queue](const ProgramStep& step) {
        const QByteArray& name = step.name();
        return step.names(*queue) && (name.contains("POP") || name.endsWith("LMOVE") || name.startsWith("ZRANGE"));
    });
}

/// Whether the refusal only skips an initialization, after which every run uses the value, whoever has written it.
bool isValueOfEveryRun(const ProgramRefusal& refusal, const ProgramSteps& steps, const ProgramHold& hold)
{
    if (!refusal.harm || refusal.hasWaited || refusal.hasSkippedOwnWrite || refusal.work.isEmpty())
        return false;

    const StepsByShape sent = stepsByShape(steps);
    for (qsizetype i = 0; i < hold.steps.size(); ++i) {
        const ProgramStep& step = hold.steps[i];
        const bool followsWork = step.sentAt() > refusal.work.last().sentAt();
        if (!followsWork || !step.names(hold.key) || !sent.contains(step.shape))
            continue;

        // A read just before the release is the comparison of a token.
        const bool precedesRelease = hold.isReleased() && i + 2 == hold.steps.size();
        if (step.name().contains("INCR") || (step.name().contains("GET") && !precedesRelease))
            return true;
    }
    return false;
}

// Redlock clients send their release after a refusal too, so a refused run omits nothing.
bool isReleasedByUniqueToken(const ProgramHold& hold, const ProgramHold& twin)
{
    if (!hold.isReleased())
        return false;
    const ProgramStep& release = hold.steps.last();
    const QByteArrayList words = release.words();
    const auto isToken = [&](const QByteArray& part) {
        const QByteArray token = hold.token().type == "zset" ? part.left(part.lastIndexOf(' ')) : part;
        const auto isShared
            = [&](const QByteArray& other) { return other == part || other.startsWith(QByteArray(token + ' ')); };
        return words.contains(token) && !release.isKey(token) && std::ranges::none_of(twin.token().parts, isShared);
    };
    const bool compares = isScriptCall(release.name()) || (release.mayCompare && release.name().startsWith("DEL"));
    return compares && std::ranges::any_of(hold.token().parts, isToken);
}

/// Printed work decides if there is any. A note about the holder, in a key that is named after the lock, is not work.
bool followsWorkOfHold(const ProgramTrace& trace, const ProgramHold& hold, const ProgramStep& step)
{
    const ProgramTrace held = trace.between(hold.acquisition.sentAt());
    const ProgramLines lines = itemsWhere(held.lines, [](const ProgramLine& line) { return line.matchesWork; });
    if (const ProgramLine* const printed = findBy(lines, false, &ProgramLine::isFromTrigger))
        return printed->at <= step.sentAt();

    const ProgramKeys locks = keysAcquiredIn(trace.steps, true);
    const auto isWork = [&](const ProgramStep& other) {
        return other.sentAt() < step.sentAt() && other.hasWritten() && !onlyRenewsLocks(other, locks)
            && !other.keys.value(0).name.startsWith(hold.key.name);
    };
    return (!lines.isEmpty() && lines.first().at <= step.sentAt()) || std::ranges::any_of(held.steps, isWork);
}

const QRegularExpression& unixTimePattern()
{
    static const QRegularExpression time(QStringLiteral(R"((?<![[:alnum:]])[12]\d{9,}(?:\.\d+)?)"));
    return time;
}

double latestTimeInValue(const SnapshotKey& key)
{
    double latest = 0;
    for (const QRegularExpressionMatch& time : unixTimePattern().globalMatch(lockValueText(key)))
        latest = std::max(latest, time.captured().toDouble());
    return latest;
}

/// Also true if the deadline is zeroed or removed. A write that adds words may store the result of the work instead.
bool lowersDeadlineInValue(const SnapshotKey& before, const SnapshotKey& after)
{
    static const QRegularExpression separator(QStringLiteral("[^[:alpha:]]+"));
    const QString held = lockValueText(before);
    const auto isOld = [&held](const QString& word) { return held.contains(word); };
    const bool addsNoWords = std::ranges::all_of(lockValueText(after).split(separator), isOld);
    return addsNoWords && mayHoldTime(before) && latestTimeInValue(after) < latestTimeInValue(before);
}

/// Cuts the hold after a write that shortens its lease, unless a later write prolongs the lease again.
void findShorteningRelease(ProgramHold& hold, const ProgramTrace& trace)
{
    qsizetype release = -1;
    qint64 lease = hold.token().expiresAtMs;
    for (qsizetype i = 0; i < hold.steps.size(); ++i) {
        const ProgramStep& step = hold.steps.at(i);
        if (!step.changes(hold.key))
            continue;

        const SnapshotKey& before = *step.stateBefore(hold.key);
        const SnapshotKey& after = *step.stateAfter(hold.key);
        const bool setsTtl = before.ttlMs < 0 && after.ttlMs >= 0;
        const bool isSooner
            = (setsTtl && (lease < 0 || after.expiresAtMs < lease)) || lowersDeadlineInValue(before, after);
        if (step.shortens(hold.key) || (isSooner && followsWorkOfHold(trace, hold, step)))
            release = i;
        else if (before.expiresAtMs != after.expiresAtMs)
            release = -1;
        lease = after.ttlMs >= 0 ? after.expiresAtMs : lease;
    }

    if (release >= 0) {
        hold.steps.resize(release + 1);
        hold.release = hold.steps.constLast().shortens(hold.key) ? ProgramHold::Release::Removal
                                                                 : ProgramHold::Release::NewExpiry;
    }
}

} // namespace

ProgramTrace ProgramTrace::between(SteadyTime from, SteadyTime to) const
{
    ProgramTrace part = *this;
    part.steps.removeIf([=](const ProgramStep& step) { return step.sentAt() <= from || step.sentAt() > to; });
    part.lines.removeIf([=](const ProgramLine& line) { return line.at <= from || line.at > to; });
    return part;
}

ProgramTrace ProgramTrace::sinceRelease(const ProgramKey& key, SteadyTime time) const
{
    SteadyTime from = SteadyTime::min();
    for (const ProgramStep& step : steps)
        from = step.sentAt() < time && step.releases(key) ? step.sentAt() : from;
    return between(from);
}

ProgramSteps ProgramTrace::stepsOn(const ProgramKey& key) const
{
    return itemsWhere(steps, [&key](const ProgramStep& step) { return step.names(key) && !step.isBlocking(); });
}

ProgramSteps ProgramTrace::acquisitionsOf(const ProgramKey& key) const
{
    return itemsWhere(steps, [&key](const ProgramStep& step) { return step.acquires(key); });
}

// A short token can look like an option, but it also appears in the run's attempt, or the server has counted it.
ProgramWrites ProgramTrace::writesOn(const ProgramKey& key, SteadyTime from) const
{
    const ProgramSteps all = itemsWhere(steps, [&key](const ProgramStep& step) { return step.mayWrite(key); });
    const auto* const attempt
        = findWhere(all, [](const ProgramStep& step) { return step.isConditional || step.followsRead; });
    ProgramWrites writes;
    std::optional<QByteArray> counted;
    QByteArrayList ofAttempt = attempt ? attempt->options() : QByteArrayList();
    for (const ProgramStep& step : all) {
        ofAttempt = attempt && step.shape == attempt->shape ? step.options() : ofAttempt;
        if (step.acquires(key) && !step.words().contains(step.stateAfter(key)->parts.first()))
            counted = step.stateAfter(key)->parts.first();
        const auto isOption = [&](const QByteArray& word) {
            return word != counted && (word.size() <= 1 || !ofAttempt.contains(word));
        };
        if (step.sentAt() >= from && !step.setsFirstTtl(key))
            writes.insert(step.verbOn(key) + itemsWhere(step.options(), isOption).join(' '), step);
    }
    return writes;
}

const ProgramStep* ProgramTrace::find(const QByteArray& shape) const
{
    return findBy(steps, shape, &ProgramStep::shape);
}

QSet<QString> ProgramTrace::activityBeside(const ProgramKey& key) const
{
    QSet<QString> activity;
    for (const ProgramLine& line : lines) {
        if (!mentionsLock(line.text))
            activity.insert(line.wording());
    }
    for (const ProgramStep& step : steps) {
        // A part of a run may lack the acquisition, so any key counts as a lock here if only its TTL changes.
        const auto keepsValue = [&step](const ProgramKey& other) { return !step.storesValue(other); };
        const bool isHeartbeat = step.isConditional && onlyRenewsLocks(step, itemsWhere(step.keys, keepsValue));
        if (step.hasWritten() && !step.names(key) && !takesOrFreesLock(step) && !isHeartbeat)
            activity.insert(QString::fromLatin1(argumentSkeleton(step.shape)));
    }
    return activity;
}

ProgramKeys ProgramTrace::createdKeys() const { return keysAcquiredIn(steps, true); }

ProgramKeys ProgramTrace::readThenSetKeys() const
{
    const ProgramKeys created = createdKeys();
    return itemsWhere(keysAcquiredIn(steps, false), [&](const ProgramKey& key) { return !created.contains(key); });
}

QHash<ProgramKey, SteadyTime> ProgramTrace::firstReleases() const
{
    QHash<ProgramKey, SteadyTime> deletions;
    QHash<ProgramKey, SteadyTime> releases;
    QSet<ProgramKey> acquired;
    for (const ProgramStep& step : steps) {
        for (const ProgramKey& key : step.keys) {
            const bool deletes = step.releases(key) || (acquired.contains(key) && step.releasesInVain(key));
            if (step.acquires(key))
                acquired.insert(key);
            else if (deletes && !deletions.contains(key))
                deletions.insert(key, step.sentAt());
            else if (step.shortens(key) && !releases.contains(key))
                releases.insert(key, step.sentAt());
        }
    }
    releases.insert(deletions);
    return releases;
}

ProgramHold ProgramHold::of(const ProgramTrace& trace, const ProgramKey& key)
{
    const auto acquires = [&key](const ProgramStep& step) { return step.acquires(key); };
    auto first = std::ranges::find_if(
        trace.steps, [&](const ProgramStep& step) { return step.isConditional && acquires(step); });
    if (first == trace.steps.end())
        first = std::ranges::find_if(trace.steps, acquires);
    ProgramHold hold { key, ProgramSteps(trace.steps.begin(), first), *first, {}, trace.exitCode.has_value() };
    hold.shapesOfRun = trace.steps | std::views::transform(&ProgramStep::shape) | std::ranges::to<QSet<QByteArray>>();

    const auto end = trace.steps.end();
    const auto deletes = [&key](const ProgramStep& step) { return step.deletes(key); };
    const auto expiry = std::find_if(first + 1, end, [&key](const ProgramStep& step) { return step.misses(key); });
    const auto deletion = std::find_if(first + 1, end, deletes);
    if (deletion >= expiry) {
        hold.steps = ProgramSteps(first + 1, expiry);
        findShorteningRelease(hold, trace);
        const auto write = std::find_if(expiry, end, [&key](const ProgramStep& step) { return step.mayWrite(key); });
        hold.hasOutlivedTtl = !hold.isReleased() && write != end && write->shape != first->shape;
    }
    if (deletion < expiry || (hold.hasOutlivedTtl && deletion != end)) {
        hold.steps = ProgramSteps(first + 1, deletion + 1);
        hold.release = Release::Removal;
    }
    return hold;
}

SnapshotKey ProgramHold::heldState() const
{
    const ProgramStep* const setter = findWhere(
        steps, [this](const ProgramStep& step) { return step.stateAfter(key) && step.stateAfter(key)->ttlMs >= 0; });
    return token().ttlMs < 0 && ttl() ? *setter->stateAfter(key) : token();
}

bool ProgramHold::isRelease(qsizetype step) const
{
    const ProgramStep& write = steps[step];
    if ((isReleased() && step + 1 == steps.size()) || write.releasesInVain(key))
        return true;
    if (release != Release::NewExpiry || !write.changes(key))
        return false;

    const SnapshotKey& written = *write.stateAfter(key);
    const bool raisesDeadline = lowersDeadlineInValue(written, *write.stateBefore(key));
    return written.ttlMs < 0 && (token().ttlMs >= 0 || !raisesDeadline);
}

bool ProgramHold::mayBeLock() const
{
    const bool isCreatedWithNx = acquisition.isConditional && !acquisition.mayCompare && !acquisition.isSwap;
    return isReleased() || hasLockName(key) || (token().type == "string" && (isCreatedWithNx || ttl()));
}

bool ProgramHold::overlaps(const ProgramHold& other) const
{
    return acquisition.sentAt() <= other.releasedAt() && other.acquisition.sentAt() <= releasedAt();
}

bool ProgramHold::hasCheckedRelease() const
{
    const ProgramStep* const previous = steps.size() > 1 ? &steps[steps.size() - 2] : nullptr;
    return isReleased() && (steps.last().mayCompare || (previous && previous->isRead() && previous->names(key)));
}

bool ProgramHold::readsCopyOfToken(const ProgramStep& step, const ProgramHold& twin) const
{
    constexpr qsizetype shortestUniqueToken = 4;
    const QByteArray value = token().parts.value(0);
    return !step.names(key) && !step.keys.isEmpty() && !step.hasWritten() && value.size() >= shortestUniqueToken
        && value != twin.token().parts.value(0) && step.reply().contains(value);
}

bool ProgramHold::isReadAsData() const
{
    const auto reads = [this](const ProgramStep& step) { return step.name().contains("GET") && step.names(key); };
    const auto edits = [this](const ProgramStep& step) {
        return step.changes(key) && step.stateAfter(key) && step.stateAfter(key)->dump != token().dump;
    };
    const ProgramSteps inner = steps.mid(0, steps.size() - 1);
    const bool isRead = std::ranges::any_of(inner, reads);

    // Comparing a token that is the same in every run looks like any other read, so the name or the value has to tell.
    const bool mayCompareToken = hasCheckedRelease() && (hasMarkerValue() || hasLockName(key));
    return std::ranges::any_of(earlier, reads) || std::ranges::any_of(inner, edits) || (isRead && !mayCompareToken);
}

bool ProgramHold::hasMarkerValue() const
{
    static const QRegularExpression marker(
        QStringLiteral(R"(^"?(?:1|x|y|yes|true|on|busy|taken|held|lock\w*|running|processing|[12]\d{9}[\d.]*)\"?$)"),
        QRegularExpression::CaseInsensitiveOption);
    const QByteArray value = token().parts.value(0);
    const bool repeatsName = key.name == value || key.name.endsWith(QByteArray(':' + value));
    return repeatsName || lockValueText(token()).contains(marker);
}

ProgramSteps ProgramHold::workWrites() const
{
    const ProgramKeys locks = keysAcquiredIn(earlier + steps, true);
    return itemsWhere(steps, [&](const ProgramStep& step) {
        return !step.names(key) && step.hasWritten() && !onlyRenewsLocks(step, locks);
    });
}

SteadyTime::duration ProgramHold::activeTime(const ProgramHold& twin) const
{
    if (isReleased())
        return releasedAt() - acquisition.sentAt();

    const ProgramSteps writes = usualWritesAmong(itemsWhere(steps, &ProgramStep::hasWritten), twin);
    return writes.value(writes.size() - 1, acquisition).sentAt() - acquisition.sentAt();
}

QByteArray ProgramHold::attemptShape() const
{
    const ProgramStep* const look = findWhere(earlier, [this](const ProgramStep& step) {
        const bool isWatch = acquisition.name() == "EXEC" && step.name() == "WATCH";
        return step.names(key) && (acquisition.isConditional ? isWatch : step.isRead());
    });
    return look ? look->shape : acquisition.shape;
}

std::optional<Milliseconds> ProgramHold::ttl() const
{
    const ProgramStep* setter = &acquisition;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (steps[i].changes(key) && !isRelease(i))
            setter = &steps[i];
    }
    const Milliseconds left(setter->stateAfter(key)->ttlMs);
    if (left < 0ms)
        return std::nullopt;

    // The key was read a moment after it was written.
    const auto delay = setter->after.receivedAt - setter->before.receivedAt + 1ms;
    for (const Milliseconds unit : { 1000ms, 100ms, 10ms }) {
        if (const Milliseconds round = (left + unit - 1ms) / unit * unit; round - left <= delay)
            return round;
    }
    return left;
}

QList<ProgramHold> releasedHoldsBeside(const ProgramTrace& trace, const ProgramKey& key)
{
    const QHash<ProgramKey, SteadyTime> releases = trace.firstReleases();
    const ProgramHold hold = ProgramHold::of(trace, key);
    const ProgramKeys keys = itemsWhere(trace.createdKeys(), [&](const ProgramKey& other) {
        return other != key && releases.value(other, SteadyTime::min()) >= hold.acquisition.sentAt();
    });

    // The keys are in the order of their acquisitions.
    QList<ProgramHold> found;
    for (const ProgramKey& other : keys) {
        const ProgramHold beside = ProgramHold::of(trace, other);
        if (beside.acquisition.sentAt() > hold.releasedAt() || found.size() == programlimits::keys)
            break;
        found.append(beside);
    }
    return found;
}

Milliseconds timeToProveSkipping(SteadyTime::duration time)
{
    return 2 * std::chrono::ceil<Milliseconds>(time) + skippedWriteMargin;
}

// Celery, Bull and BullMQ, Bee-Queue, Kue, RQ, Sidekiq and Resque.
bool isBrokerMutex(const ProgramKey& key)
{
    static const QRegularExpression name(
        QStringLiteral(R"(unacked_mutex$|:stalled-check$|:stallBlock$|:(?:promotion|activeJobsTTL):lock$)"
                       R"(|^rq:(?:clean_registries|clean_started_registry|scheduler-lock):|(?:^|:)process_cleanup$)"
                       R"(|:pruning_dead_workers_in_progress$)"));
    return QString::fromLatin1(key.name).contains(name);
}

bool belongsToBroker(const ProgramKey& key)
{
    static const QRegularExpression name(QStringLiteral(R"(^\{?bull(?:mq)?\}?:|_kombu\.binding\.|^arq:in-progress:)"));
    return isBrokerMutex(key) || QString::fromLatin1(key.name).contains(name);
}

bool hasLockName(const ProgramKey& key)
{
    static const QRegularExpression word(QStringLiteral("(?<![BbCc])lock|(?<![BC])LOCK|Lock|(?i)mutex"));
    return QString::fromLatin1(key.name).contains(word);
}

bool mayHoldTime(const SnapshotKey& key)
{
    static const QRegularExpression timeOfDay(QStringLiteral(R"((?<!\d)\d\d:\d\d(?!\d))"));
    const QString text = lockValueText(key);
    return text.contains(timeOfDay) || withMovedTimes(text.toLatin1(), longAgo) != text.toLatin1();
}

QByteArray withMovedTimes(const QByteArray& value, std::chrono::seconds shift)
{
    static const QRegularExpression time(QStringLiteral(R"((?<!\d)(?:(20\d\d)[-/]?[01]\d[-/]?[0-3]\d|(\d{10})))"));

    const int years = shift < 0s ? -4 : (shift < lastingLease ? 0 : 4); // keeps leap days

    QByteArray moved = value;
    for (auto found = time.globalMatch(QString::fromLatin1(value)); found.hasNext();) {
        const QRegularExpressionMatch match = found.next();
        const qint64 seconds = match.captured(2).toLongLong();
        if (match.hasCaptured(1))
            moved.replace(match.capturedStart(), 4, QByteArray::number(match.captured(1).toInt() + years));
        else if (qAbs(seconds - QDateTime::currentSecsSinceEpoch()) < yearSeconds)
            moved.replace(match.capturedStart(), match.capturedLength(), QByteArray::number(seconds + shift.count()));
    }
    return moved;
}

std::optional<SteadyTime> deadlineInValue(const SnapshotKey& key, SteadyTime writtenAt)
{
    constexpr double firstOfElevenDigits = 1e10;
    double seconds = latestTimeInValue(key);
    while (seconds >= firstOfElevenDigits)
        seconds /= 10;

    // A time in whole seconds may have been rounded up, and has passed only when the next second begins.
    const Milliseconds time(qint64(seconds * 1000));
    const SteadyTime deadline = steadyNow() + (time - Milliseconds(QDateTime::currentMSecsSinceEpoch()));
    const Milliseconds rounding = time % 1s == 0ms ? 1000ms : 0ms;
    return deadline > writtenAt + rounding + 100ms ? std::optional<SteadyTime>(deadline + rounding) : std::nullopt;
}

SnapshotKey withTtlOfAtLeast(SnapshotKey key, Milliseconds ttl)
{
    if (key.ttlMs >= 0)
        key.ttlMs = std::max<qint64>(key.ttlMs, ttl.count());
    return key;
}

bool hasSameOwnerName(const SnapshotKey& one, const SnapshotKey& other)
{
    static const QRegularExpression time(
        unixTimePattern().pattern() + QStringLiteral(R"(|(?<![\d:])\d\d:\d\d:\d\d(?:\.\d+)?)"));
    return lockValueText(one).remove(time) == lockValueText(other).remove(time);
}

bool isNamedAfterPeriod(const QByteArray& name, Milliseconds ttl, const QDateTime& now)
{
    static const QRegularExpression separator(QStringLiteral("\\D+"));
    const QStringList numbers = QString::fromLatin1(name).split(separator, Qt::SkipEmptyParts);
    const QString digits = numbers.join(QString());
    const auto hasPeriod = [&](std::chrono::seconds period, QStringView format) {
        if (period <= 0s || ttl < period)
            return false;
        const qint64 index = now.toSecsSinceEpoch() / period.count();
        const bool hasDate = !format.isEmpty()
            && (digits.contains(now.toString(format)) || digits.contains(now.toUTC().toString(format)));
        return hasDate || numbers.contains(QString::number(index))
            || numbers.contains(QString::number(index * period.count()));
    };
    return hasPeriod(1min, u"yyyyMMddHHmm") || hasPeriod(1h, u"yyyyMMddHH") || hasPeriod(24h, u"yyyyMMdd")
        || hasPeriod(std::chrono::floor<std::chrono::seconds>(ttl), {});
}

std::optional<ProgramRefusal> ProgramRefusal::of(
    const ProgramTrace& trace, const ProgramHold& hold, const ProgramHold& twin)
{
    const auto attempt = std::ranges::find(trace.steps, hold.attemptShape(), &ProgramStep::shape);
    if (attempt == trace.steps.end())
        return std::nullopt;
    const SnapshotKey* const before = attempt->stateBefore(hold.key);
    const SnapshotKey* const after = attempt->stateAfter(hold.key);
    if (!before || !after || (before->dump != after->dump && !attempt->isSwap))
        return std::nullopt;

    const ProgramSteps steps(attempt, trace.steps.end());
    const auto write = std::ranges::find(steps, hold.acquisition.shape, &ProgramStep::shape);
    const bool isOptimisticUpdate = write != steps.begin() && write != steps.end() && write->changes(hold.key);
    if (isOptimisticUpdate)
        return std::nullopt;

    ProgramRefusal refusal { *attempt };
    refusal.hasTakenOver
        = std::ranges::any_of(steps, [&hold](const ProgramStep& step) { return step.acquires(hold.key); });
    refusal.isReleasedByToken = isReleasedByUniqueToken(hold, twin);
    findRefusalWait(refusal, steps.mid(1), hold);
    findSkippedWrites(refusal, trace, hold, twin);
    if (const ProgramStep* harm = findWhere(steps, [&](const ProgramStep& step) { return step.harms(hold.key); }))
        refusal.harm = *harm;
    const QSet<QByteArray> varying = varyingWritesOf(hold, twin) & varyingWritesOf(twin, hold);
    refusal.hasSkippedVaryingWrite = trace.hasFinished() && !skeletonsOf(trace.steps).contains(varying);
    refusal.isData = isRecordOfQueuedJob(hold) || isValueOfEveryRun(refusal, steps, hold);
    return refusal;
}

bool isRecognizableWork(const ProgramSteps& work, const ProgramHold& hold, const ProgramHold& twin)
{
    const StepsByShape twins = stepsByShape(twin.steps);
    return std::ranges::any_of(work, [&](const ProgramStep& step) {
        const bool isCleanup = step.after.keys.size() < step.before.keys.size();
        const bool isRegular
            = std::ranges::equal(step.words(), twins[step.shape]->words(), {}, argumentSkeleton, argumentSkeleton);
        return isRegular && !isCleanup && !std::ranges::contains(hold.earlier, step.shape, &ProgramStep::shape);
    });
}

ProgramSteps repetitionOf(const ProgramSteps& work, const ProgramHold& twin, const ProgramSteps& steps)
{
    const StepsByShape twins = stepsByShape(twin.steps);
    const StepsByShape sent = stepsByShape(steps);

    ProgramSteps repeated;
    for (const ProgramStep& write : work) {
        const ProgramStep* const step = sent.value(write.shape);
        if (!step || !step->hasWritten()
            || !hasSameArguments(step->words(), write.words(), twins[write.shape]->words()))
            return {};
        repeated.append(*step);
    }
    return repeated;
}

} // namespace lockscope
