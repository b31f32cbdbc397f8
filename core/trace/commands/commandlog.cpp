// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/commandlog.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Two holds: the one that an anomaly concerns, and its successor.
constexpr int latestLoggedTurns = 4;
constexpr int entriesAfterNotable = 3;
/// Further occurrences of an anomaly are collapsed like any other cycle.
constexpr int mostKeptOccurrences = 2;
/// Entries of one shape that differ in client or arguments. The last of them takes all further variants.
constexpr int mostCommandVariants = 4;
constexpr qsizetype neverDroppedEntries = 6;

void addRepetitions(LoggedCommand& entry, const LoggedCommand& more)
{
    entry.count += more.count;
    entry.untilUs = std::max(entry.untilUs, more.untilUs);
    entry.hasOtherClients = entry.hasOtherClients || more.hasOtherClients || entry.address != more.address;
    entry.hasOtherArguments
        = entry.hasOtherArguments || more.hasOtherArguments || entry.signature.whole != more.signature.whole;
}

/// The entry that can count `command`; null if there is none.
LoggedCommand* likeEntryIn(std::span<LoggedCommand> entries, const LoggedCommand& command, bool comparesTokens)
{
    LoggedCommand* last = nullptr;
    int variants = 0;
    for (LoggedCommand& entry : entries) {
        if (entry.signature.shape != command.signature.shape)
            continue;
        if (entry.address == command.address && entry.signature.durations == command.signature.durations
            && (!comparesTokens || entry.signature.tokens == command.signature.tokens))
            return &entry;
        last = &entry;
        ++variants;
    }
    return variants >= mostCommandVariants ? last : nullptr;
}

/// The entries after the last one for which `isBoundary` holds.
template <typename Test> std::span<LoggedCommand> entriesAfterLast(std::span<LoggedCommand> entries, Test isBoundary)
{
    return { std::find_if(entries.rbegin(), entries.rend(), isBoundary).base(), entries.end() };
}

/// The shape changes too, so that the entry counts no further command that has the former outcome.
void reviseEntry(LoggedCommand& entry, CommandOutcome outcome)
{
    entry.outcome = outcome;
    entry.signature.shape = entry.signature.shape * 31 + quint32(outcome) + 1;
}

int worthOfEntry(const LoggedCommand& entry)
{
    if (entry.isNotable && (entry.isKept || entry.isAnomaly))
        return 3;
    if (entry.isTurn && (entry.isKept || !entry.isOld))
        return 2;
    return entry.isKept ? 1 : 0;
}

} // namespace

bool CommandLog::repeat(const LoggedCommand& command)
{
    LoggedCommand* like = nullptr;
    if (!command.isTurn) {
        // Many waiters offer a new token with each attempt.
        const bool isAttempt = command.outcome == CommandOutcome::Refused || command.outcome == CommandOutcome::Unknown;
        like = likeEntryIn(
            entriesAfterLast(m_entries, [](const LoggedCommand& entry) { return entry.isTurn; }), command, !isAttempt);
    } else if (!m_entries.empty()) {
        LoggedCommand& last = m_entries.back();
        const bool isSame = last.isTurn && last.address == command.address
            && last.signature.shape == command.signature.shape && last.signature.whole == command.signature.whole;
        like = isSame ? &last : nullptr;
    }

    if (like)
        addRepetitions(*like, command);
    return like != nullptr;
}

void CommandLog::append(LoggedCommand command)
{
    command.isKept = m_entriesToKeep > 0;
    m_entriesToKeep -= command.isKept ? 1 : 0;
    // Most keys have a few entries, and there can be thousands of keys.
    if (m_entries.size() == m_entries.capacity())
        m_entries.reserve(m_entries.size() + 1 + m_entries.size() / 4);
    m_entries.push_back(std::move(command));

    if (m_entries.back().isNotable)
        keepContext();
    if (m_entries.back().isTurn)
        collapseOldTurns();
    if (std::ssize(m_entries) > mostKeyCommands)
        dropOne();
}

void CommandLog::correctToRefusal(qint64 atUs, LoggedCommand& retry)
{
    const auto entry = std::ranges::find_if(m_entries.rbegin(), m_entries.rend(), [atUs](const LoggedCommand& known) {
        return known.outcome == CommandOutcome::NoEffect && known.atUs <= atUs && atUs <= known.untilUs;
    });
    if (entry == m_entries.rend())
        return;

    if (entry->count > 1) {
        --entry->count;
        ++retry.count;
    } else {
        entry->outcome = retry.outcome;
        entry->signature.shape = retry.signature.shape;
        entry->isTurn = entry->isNotable = entry->isAnomaly = false;
    }
}

void CommandLog::reviseOne(const LoggedCommand& command, quint32 stepShape, CommandOutcome outcome)
{
    const auto entry = std::ranges::find_if(m_entries, [&](const LoggedCommand& known) {
        return known.outcome == command.outcome && (stepShape == 0 || known.stepShape == stepShape)
            && (known.hasOtherClients || known.address == command.address) && known.atUs <= command.atUs
            && command.atUs <= known.untilUs;
    });
    if (entry == m_entries.end())
        return;
    if (entry->count == 1)
        return reviseEntry(*entry, outcome);

    --entry->count;
    LoggedCommand single = *entry;
    single.atUs = single.untilUs = command.atUs;
    single.count = 1;
    single.omittedBefore = 0;
    single.address = command.address;
    single.hasOtherClients = false;
    reviseEntry(single, outcome);
    const auto place = std::find_if(
        entry, m_entries.end(), [&command](const LoggedCommand& known) { return known.atUs > command.atUs; });
    m_entries.insert(place, std::move(single));
    if (std::ssize(m_entries) > mostKeyCommands)
        dropOne();
}

void CommandLog::refuseAll(quint32 stepShape, qint64 sinceUs, qint64 untilUs)
{
    for (LoggedCommand& entry : m_entries) {
        const bool isInPeriod = entry.atUs >= sinceUs && entry.untilUs <= untilUs;
        if (isInPeriod && entry.stepShape == stepShape && entry.outcome == CommandOutcome::Unknown)
            reviseEntry(entry, CommandOutcome::Refused);
    }
}

void CommandLog::keepContext()
{
    const auto isKeptOccurrence = [shape = m_entries.back().signature.shape](const LoggedCommand& entry) {
        return entry.isKept && entry.isNotable && entry.signature.shape == shape;
    };
    if (std::count_if(m_entries.begin(), m_entries.end() - 1, isKeptOccurrence) >= mostKeptOccurrences)
        return;

    for (LoggedCommand& entry : m_entries)
        entry.isKept = entry.isKept || !entry.isOld;
    m_entriesToKeep = entriesAfterNotable;
}

void CommandLog::collapseOldTurns()
{
    size_t recent = m_entries.size();
    for (int turns = 0; recent > 0 && turns < latestLoggedTurns;)
        turns += m_entries[--recent].isTurn ? 1 : 0;

    for (size_t i = 0; i < recent; ++i) {
        LoggedCommand& entry = m_entries[i];
        const bool wasOld = entry.isOld;
        entry.isOld = true;
        if (wasOld || entry.isKept || entry.omittedBefore > 0)
            continue;

        // No count spans an anomaly.
        const std::span<LoggedCommand> run = entriesAfterLast(
            std::span(m_entries).first(i), [](const LoggedCommand& earlier) { return earlier.isKept; });
        if (LoggedCommand* like = likeEntryIn(run, entry, false)) {
            addRepetitions(*like, entry);
            m_entries.erase(m_entries.begin() + qsizetype(i--));
            --recent;
        }
    }
}

void CommandLog::dropOne()
{
    const auto dropped = std::ranges::min_element(
        m_entries.begin(), m_entries.end() - neverDroppedEntries, std::ranges::less(), worthOfEntry);
    std::next(dropped)->omittedBefore += dropped->omittedBefore + dropped->count;
    m_entries.erase(dropped);
}

size_t CommandLog::approximateBytes() const
{
    constexpr size_t perAllocation = 32;
    size_t bytes = m_entries.capacity() * sizeof(LoggedCommand);
    for (const LoggedCommand& entry : m_entries)
        bytes += size_t(entry.text.size()) + perAllocation;
    return bytes;
}

} // namespace lockscope
