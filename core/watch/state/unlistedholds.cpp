// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/unlistedholds.h"

#include "families/model/valuekind.h"
#include "watch/lockexaminer.h"

#include <algorithm>
#include <chrono>

namespace lockscope {

namespace {

constexpr qsizetype mostUnlistedHolds = 100'000;
/// Successive holders may all write the same short value.
constexpr qsizetype shortestUniqueValue = 16;
/// Two readings of one deadline differ by less.
constexpr std::chrono::seconds unlistedDeadlineTolerance(1);

SteadyTime unlistedDeadlineOf(const KeyReading& reading)
{
    return leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs }).at;
}

} // namespace

bool UnlistedHolds::continueHold(Entry& entry, const KeyReading& reading) const
{
    const bool isIdentifiable = m_hearsChanges || reading.sample.value.size() >= shortestUniqueValue;
    if (entry.value != qHash(reading.sample.value) || !isIdentifiable)
        return false;

    const SteadyTime deadline = unlistedDeadlineOf(reading);
    const bool isExtended = entry.deadline != noDeadline && deadline - unlistedDeadlineTolerance > entry.deadline;
    if (isExtended && !entry.isGenerated)
        return false;

    if (isExtended)
        entry.hold.writtenAt = reading.receivedAt;
    entry.deadline = deadline;

    const auto elapsed = std::chrono::ceil<std::chrono::seconds>(reading.receivedAt - entry.hold.firstSeen);
    entry.hold.idleSeconds = std::max<qint64>(entry.hold.idleSeconds, reading.idleSeconds - elapsed.count());
    return true;
}

void UnlistedHolds::keep(const KeyReading& reading)
{
    const KeySample& sample = reading.sample;
    if (sample.type != KeyType::String || !isTokenKnown(reading))
        return;

    const size_t id = qHash(QByteArrayView(sample.key));
    const auto known = m_entries.find(id);
    const bool isSettled
        = known == m_entries.end() ? m_entries.size() >= mostUnlistedHolds : continueHold(*known, reading);
    if (isSettled)
        return;

    m_entries.insert(id,
        { .hold = { .firstSeen = reading.receivedAt, .idleSeconds = reading.idleSeconds },
            .value = qHash(sample.value),
            .deadline = unlistedDeadlineOf(reading),
            .isGenerated = valueSenseOf(sample.value).isGenerated() });
}

void UnlistedHolds::noteChange(QByteArrayView key, KeyVerb verb, SteadyTime now)
{
    const auto known = m_entries.isEmpty() ? m_entries.end() : m_entries.find(qHash(key));
    if (known == m_entries.end())
        return;

    if (isFinal(verb) || !known->isGenerated)
        m_entries.remove(qHash(key));
    else
        known->hold.writtenAt = now;
}

void UnlistedHolds::forget(QByteArrayView key)
{
    if (!m_entries.isEmpty())
        m_entries.remove(qHash(key));
}

void UnlistedHolds::noteGap()
{
    m_entries.removeIf([](QHash<size_t, Entry>::iterator entry) { return !entry->isGenerated; });
}

std::optional<UnlistedHolds::Hold> UnlistedHolds::take(const KeyReading& reading)
{
    const auto known
        = m_entries.isEmpty() ? m_entries.end() : m_entries.find(qHash(QByteArrayView(reading.sample.key)));
    if (known == m_entries.end())
        return {};

    Entry entry = *known;
    m_entries.remove(qHash(QByteArrayView(reading.sample.key)));
    return continueHold(entry, reading) ? std::optional(entry.hold) : std::nullopt;
}

} // namespace lockscope
