// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/possiblesample.h"

#include "families/guessablevalue.h"
#include "families/lockrole.h"
#include "watch/holds/earlierholds.h"
#include "watch/lockexaminer.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Null if the age must not be stored, or if the key has just been written.
SharedLock holdOfPossibleLock(const PossibleLock& key, const LockLook& look)
{
    const KeyReading& reading = look.reading;
    if (reading.sample.type != KeyType::String || !isTokenKnown(reading) || look.hints.byEvent)
        return {};
    // The key may be a PIN such as `door:lock:code`, which a stored fingerprint would reveal.
    if (isGuessableData(reading.sample.value))
        return {};

    LockRecord hold;
    hold.key = key.key;
    hold.database = key.database;
    hold.token = reading.sample.value;
    hold.family = look.match.id;
    hold.ownVerdict = Verdict::Possible;
    hold.deadline = key.deadline;
    hold.firstSeen = hold.verifiedAt = reading.receivedAt;
    hold.setIdleSeconds(std::chrono::floor<std::chrono::seconds>(reading.receivedAt - key.unchangedSince).count());
    hold.ageDoubt = AgeDoubt::Unchecked;
    return hold;
}

} // namespace

void addEarlierAges(QList<PossibleLock>& sample, const EarlierHolds& earlier)
{
    if (earlier.isEmpty())
        return;

    for (PossibleLock& key : sample) {
        if (!key.hold)
            continue;
        if (LockRecord aged = *key.hold; earlier.recognize(aged, true)) {
            key.unchangedSince = std::min(key.unchangedSince, aged.surelyHeldSince());
            key.hold = std::move(aged);
        }
    }
}

void PossibleSample::note(qint32 database, const LockLook& look)
{
    const KeyReading& reading = look.reading;
    const KeySample& sample = reading.sample;
    const SteadyTime deadline
        = sample.ttlMs < 0 ? noDeadline : reading.receivedAt + Milliseconds(std::min(sample.ttlMs, maximumTtlMs));
    const size_t value = qHashMulti(0, sample.value, sample.size);
    const auto known = std::ranges::find(m_entries, sample.key, [](const Entry& entry) { return entry.lock.key; });
    if (known != m_entries.end()) {
        const bool isRenewed = deadline - (reading.receivedAt - reading.sentAt) - 1s > known->lock.deadline;
        if (std::exchange(known->value, value) != value || isRenewed)
            known->lock.unchangedSince = reading.receivedAt;
        known->lock.deadline = deadline;
        // An earlier age does not apply to a key that was seen to change.
        const bool isUnchanged = known->lock.hold && known->lock.unchangedSince != reading.receivedAt;
        known->lock.hold = isUnchanged ? holdOfPossibleLock(known->lock, look) : SharedLock();
        return;
    }
    if (m_entries.size() >= mostKeys)
        return;
    const size_t group = qHash(groupPatternOf(sample.key));
    const SteadyTime since = reading.receivedAt - std::chrono::seconds(std::max(reading.idleSeconds, 0));
    if (std::ranges::count(std::as_const(m_entries), group, &Entry::group) >= mostKeysOfGroup)
        return;

    PossibleLock lock { sample.key, database, since, deadline };
    lock.hold = holdOfPossibleLock(lock, look);
    m_entries.append({ lock, group, value });
}

void PossibleSample::forget(QByteArrayView key)
{
    m_entries.removeIf([key](const Entry& entry) { return QByteArrayView(entry.lock.key) == key; });
}

QList<PossibleLock> PossibleSample::list() const
{
    QList<PossibleLock> locks;
    for (const Entry& entry : m_entries)
        locks += entry.lock;
    return locks;
}

} // namespace lockscope
