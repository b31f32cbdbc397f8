// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/otherlocks.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

bool isNumberWord(const QByteArray& word)
{
    bool isNumber = false;
    word.toDouble(&isNumber);
    return isNumber;
}

/// A sliding window also drops members, but only in the step that adds one.
bool isGivenBackAfter(const ProgramTrace& trace, SteadyTime time, const ProgramKey& key)
{
    return std::ranges::any_of(trace.steps, [&](const ProgramStep& step) {
        const SnapshotKey* const before = step.stateBefore(key);
        const SnapshotKey* const after = step.stateAfter(key);
        const bool dropsMember = before && after && after->parts.size() < before->parts.size();
        return step.sentAt() > time && (step.releases(key) || dropsMember);
    });
}

/// Whether the run deletes the key after `write`, or prints its work while the key has a TTL.
bool isUsedLikeLock(const ProgramTrace& trace, const ProgramStep& write, const ProgramKey& key)
{
    const ProgramTrace later = trace.between(write.sentAt());
    const auto deletes = [&](const ProgramStep& step) { return step.mayDelete.contains(key); };
    const auto setsTtl = [](const QByteArray& word) {
        const QByteArray option = word.toUpper();
        return option == "EX" || option == "PX" || option.endsWith("SETEX");
    };

    const bool coversWork
        = std::ranges::any_of(write.words(), setsTtl) && std::ranges::any_of(later.lines, &ProgramLine::matchesWork);
    return coversWork || std::ranges::any_of(later.steps, deletes);
}

} // namespace

bool isProgramCounter(const ProgramTrace& trace, const ProgramKey& key)
{
    const auto increments = [&key](const auto& command) {
        const QByteArray& name = command->words.constFirst();
        return (name.startsWith("INCR") || name.startsWith("DECR")) && command->words.value(1) == key.name;
    };
    return std::ranges::any_of(trace.stepsOn(key), [&](const ProgramStep& step) {
        const SnapshotKey* const state = step.stateAfter(key);
        const bool writesNumber = step.mayCompare && state && state->type == "string" && step.hasWritten()
            && isNumberWord(state->parts.value(0)) && !mayHoldTime(*state);
        return std::ranges::any_of(step.commands, increments)
            || (writesNumber && !isGivenBackAfter(trace, step.sentAt(), key));
    });
}

bool isAcquiredLikeLock(const ProgramTrace& trace, const ProgramStep& step, const ProgramKey& key)
{
    if (isProgramCounter(trace, key))
        return false;
    if (!step.mayCompare && step.name() != "EXEC")
        return true;

    // A token bucket stores only numbers, and a sliding window stores its entries in a sorted set.
    const SnapshotKey& state = *step.stateAfter(key);
    const QByteArrayList words = step.words();
    const auto isToken = [&words](const QByteArray& part) { return words.contains(part) && !isNumberWord(part); };

    // A rate limiter that keeps its state in a string computes each new value from the old one.
    const bool isNewString = state.type == "string" && (!step.stateBefore(key) || words.contains(state.parts.value(0)));
    const bool storesToken = isNewString || (state.type == "hash" && std::ranges::any_of(state.parts, isToken));
    return storesToken || isGivenBackAfter(trace, step.sentAt(), key);
}

bool acquiresNewLock(const ProgramTrace& trace, const ProgramKeys& usual)
{
    return std::ranges::any_of(trace.steps, [&](const ProgramStep& step) {
        const auto isNew
            = [&](const ProgramKey& key) { return !usual.contains(key) && isAcquiredLikeLock(trace, step, key); };
        return step.isConditional && std::ranges::any_of(step.acquiredKeys(), isNew);
    });
}

ProgramKeys plainlyHeldKeys(const ProgramTrace& trace)
{
    const ProgramKeys created = trace.createdKeys();
    QSet<ProgramKey> written;
    ProgramKeys held;
    for (const ProgramStep& step : trace.steps) {
        held += itemsWhere(step.mayDelete, [&written](const ProgramKey& key) { return written.contains(key); });
        if (const ProgramKey key = step.keys.value(0);
            !step.isConditional && step.mayDelete.isEmpty() && step.hasWritten() && hasLockName(key))
            written.insert(key);
    }
    return itemsWhere(
        held.mid(0, mostComparedKeys), [&created](const ProgramKey& key) { return !created.contains(key); });
}

std::optional<UnseenLock> findUnseenLock(const ProgramTrace& trace)
{
    const ProgramKeys visible = trace.acquiredKeys();
    QSet<ProgramKey> known(visible.begin(), visible.end());
    QSet<ProgramKey> read;
    QSet<ProgramKey> incremented;
    QList<UnseenLock> found;
    for (const ProgramStep& step : trace.steps) {
        for (const auto& command : step.commands) {
            const QByteArray& name = command->words.constFirst();
            const ProgramKey key { step.database, possibleKeys(command->words).value(0) };
            if ((name.startsWith("DECR") || name == "DEL" || name == "UNLINK") && incremented.contains(key))
                return UnseenLock { UnseenLock::Kind::Counter, key };
            if (name.startsWith("INCR"))
                incremented.insert(key);

            const bool isHash = (name == "HSET" || name == "HMSET") && read.contains(key);
            const bool isSet = (name == "SET" || name.endsWith("SETEX")) && !step.isConditional && !step.mayCompare;
            if (!step.hasWritten())
                read.insert(key);
            if ((!isHash && !isSet) || known.contains(key) || found.size() == mostComparedKeys)
                continue;

            known.insert(key);
            const bool isLikely = hasLockName(key) || isUsedLikeLock(trace, step, key);
            if (isLikely || step.sentAt() > trace.triggeredAt)
                found.append({ isHash ? UnseenLock::Kind::Hash : UnseenLock::Kind::PlainSet, key, isLikely });
        }
    }

    // Any program sets keys, so a plain SET says least.
    const auto rankOf
        = [](const UnseenLock& lock) { return std::tuple(!lock.isLikely, !hasLockName(lock.key), lock.kind); };
    return found.isEmpty() ? std::nullopt : std::optional(std::ranges::min(found, {}, rankOf));
}

} // namespace lockscope
