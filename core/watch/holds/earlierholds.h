// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QHash>

#include <atomic>
#include <mutex>

namespace lockscope {

/// Which earlier ages a lock takes. Each value includes those before it.
enum class RememberedAges : quint8 { Proven, OfSameHold, Presumed };

/// The holds that earlier commands and recorders have seen, so that a new watch does not reset their ages.
/// compareHolds() decides which hold an earlier record belongs to. Thread-safe.
class EarlierHolds {
public:
    static constexpr qsizetype mostHolds = 100'000;

    /// Each record has the token's fingerprint in place of the token, and times of the steady clock. Its `verifiedAt`
    /// is the last time at which the hold is known to have lasted. A key may occur once for each source.
    /// With `needsProof`, an unproven earlier age does not replace the age that a lock has by itself.
    void replace(std::vector<LockRecord> holds, bool needsProof = false);
    /// Gives `lock` the age and renewals of its hold, and, unless proof is needed, the evidence that its holder has
    /// stopped. Returns whether that changed it. Only the first call for a key after replace() compares the holds.
    [[nodiscard]] bool restore(LockRecord& lock);
    /// Like restore(), but compares every time. With `mayPresume`, it also accepts a hold that has probably continued.
    /// Such an age has AgeDoubt::Rewritten. It is meant for display, and never for a selection.
    [[nodiscard]] bool recognize(LockRecord& lock, bool mayPresume) const;
    [[nodiscard]] bool isEmpty() const { return m_isEmpty; }
    [[nodiscard]] quint32 replacements() const { return m_replacements; } ///< the calls of replace()
    /// Whether restore() would compare this lock with an earlier hold.
    [[nodiscard]] bool isPending(const LockRecord& lock) const;

private:
    struct Earlier {
        LockRecord lock;
        bool wasCompared = false;
    };

    bool takeStoppedHolder(LockRecord& lock, const LockRecord& own) const;

    mutable std::mutex m_mutex;
    QMultiHash<std::pair<qint32, QByteArray>, Earlier> m_holds; // by database and key
    RememberedAges m_restored = RememberedAges::OfSameHold;
    std::atomic<bool> m_isEmpty = true;
    std::atomic<qsizetype> m_pending = 0;
    std::atomic<quint32> m_replacements = 0;
};

} // namespace lockscope
