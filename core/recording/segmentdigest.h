// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/slottable.h"
#include "recording/packedbytes.h"

#include <QByteArray>

#include <optional>
#include <vector>

// A digest summarizes what a segment contains after its initial state, so that a small question can skip that part.

namespace lockscope {

/// How a lock has changed. A change of its holders includes the other kind.
enum class LockChange : quint8 { None, Details, Holders };

/// A value.
class SegmentDigest {
public:
    /// Returns nothing if the bytes are incomplete or have an unknown layout.
    [[nodiscard]] static std::optional<SegmentDigest> decode(QByteArrayView bytes);

    /// False if the key certainly had no change of the kind `least` or a greater one, in any database. About one
    /// unchanged key in a hundred yields true.
    [[nodiscard]] bool mayHaveChanged(QByteArrayView key, LockChange least) const;
    [[nodiscard]] qint64 lastMs() const { return m_lastMs; } ///< the time of the last entry, since the epoch
    /// The number of acquisitions whose holder could not be read.
    [[nodiscard]] quint64 unreadHolds() const { return m_unreadHolds; }
    /// The entries that concern no lock, for an EntryReader that has read the initial state.
    [[nodiscard]] const QByteArray& outline() const { return m_outline; }

private:
    qint64 m_lastMs = 0;
    quint64 m_unreadHolds = 0;
    QByteArray m_filter;
    QByteArray m_outline;
};

/// Collects the digest of one segment while it is written. One thread.
class DigestMaker {
public:
    /// A segment whose digest would be larger gets none.
    static constexpr qsizetype mostBytes = 4 * 1024 * 1024;

    /// Must precede the changes in that slot.
    void noteName(quint32 slot, QByteArrayView key);
    /// Changes and entries before this call belong to the initial state, and are ignored.
    void endState() { m_hasState = true; }
    [[nodiscard]] bool hasState() const { return m_hasState; }
    void noteChange(quint32 slot, LockChange change);
    void noteUnreadHold() { m_unreadHolds += m_hasState ? 1 : 0; }
    void addToOutline(QByteArrayView entry);

    /// The bytes for SegmentDigest::decode(); empty if the segment has no complete state or exceeds the limit.
    [[nodiscard]] QByteArray encode(qint64 lastMs) const;

private:
    struct NamedSlot {
        quint32 keyHash = 0;
        LockChange noted = LockChange::None;
    };

    bool m_hasState = false;
    SlotTable<NamedSlot> m_slots;
    std::vector<quint64> m_changes; // as changeCode() returns them
    quint64 m_unreadHolds = 0;
    QByteArray m_outline;
};

} // namespace lockscope
