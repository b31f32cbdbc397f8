// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/possiblelock.h"
#include "watch/scanning/keycrowds.h"

#include <QByteArrayList>

#include <optional>
#include <utility>

namespace lockscope {

class EarlierHolds;
struct LockLook;

/// Keeps and ranks the possible locks of one database, because the table does not list them. A crowd is represented by
/// its likeliest keys, so that it displaces no other key. No I/O; one thread.
class PossibleSample {
public:
    static constexpr qsizetype mostLoneKeys = 10'000;
    static constexpr qsizetype mostCrowdedKeys = 10'000; ///< of all crowds together
    /// Enough to tell a group of a few keys from a large one.
    static constexpr qsizetype mostKeysOfCrowd = 4;
    /// The ages of only so many of the likeliest are stored.
    static constexpr qsizetype mostAgedKeys = 128;

    /// Whether to keep all keys of a crowd, up to `mostCrowdedKeys`. Returns true if some may be missing now.
    bool keepCrowds(bool keeps);
    /// As in KeyCrowds.
    void setReadsScreened(bool areScreened) { m_crowds.setReadsScreened(areScreened); }

    /// Call for each reading of a possible lock.
    void note(qint32 database, const LockLook& look, const EarlierHolds& earlier);
    /// Whether few enough keys are similar for a value alone to make a possible lock of this key.
    [[nodiscard]] bool hasRoomFor(QByteArrayView key) const;
    /// Whether the key was noted with Verdict::None as its own verdict, and is in no crowd.
    [[nodiscard]] bool isOnlyByValue(QByteArrayView key) const;
    [[nodiscard]] quint64 onlyByValueCount() const { return m_onlyByValue; }
    /// The keys that were possible locks only by their values until their crowd formed.
    [[nodiscard]] QByteArrayList takeOutnumbered() { return std::exchange(m_outnumbered, {}); }

    void beginScan();
    /// The scan has seen a key that need not be read again.
    void confirm(QByteArrayView key);
    /// Forgets the keys that the scan has not seen.
    void endScan();
    void forget(QByteArrayView key);

    /// The likeliest first. Cheap unless a key has changed.
    [[nodiscard]] QList<PossibleLock> list() const;

private:
    struct Entry {
        PossibleLock lock;
        KeyCrowds::Circles circles {}; // empty once the key is in a crowd
        size_t value = 0; // a hash
        bool isSeenByScan = true;
    };

    void update(Entry& entry, const LockLook& look);
    void insert(Entry entry);
    void insertIntoCrowd(Entry entry);
    void collectCrowds();
    Entry take(size_t id);

    QHash<size_t, Entry> m_entries; // by a hash of the key
    QHash<quint64, QList<size_t>> m_members; // of each crowd, among the entries
    KeyCrowds m_crowds;
    QByteArrayList m_outnumbered;
    mutable std::optional<QList<PossibleLock>> m_ranked; // empty after a change
    qsizetype m_crowdedKeys = 0;
    quint64 m_onlyByValue = 0;
    bool m_keepsCrowds = false;
};

/// Gives each key the age that an earlier command has stored for it, because that command's read reset its idle time.
void addEarlierAges(QList<PossibleLock>& sample, const EarlierHolds& earlier);

} // namespace lockscope
