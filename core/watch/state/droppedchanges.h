// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArrayView>
#include <QHash>

#include <optional>

namespace lockscope {

/// The keys whose change was announced but not read, until they are read or known to be gone. Keeps a hash of each key,
/// up to a limit; further keys are left to a regular scan. No I/O; one thread.
class DroppedChanges {
public:
    static constexpr qsizetype mostKeys = 500'000;

    enum class Name : quint8 {
        New, ///< a lock is a key that did not exist before it was acquired
        Known, ///< the key was read as no lock before it changed
    };
    /// Identifies the beginning of a scan.
    using Mark = quint32;

    /// `clock` outlives it.
    explicit DroppedChanges(const Clock& clock)
        : m_clock(clock)
    {
    }

    /// A change was dropped. `name` counts only for the first unread change of the key.
    void add(QByteArrayView key, Name name);
    /// The key was read, or is gone.
    void remove(QByteArrayView key);
    [[nodiscard]] bool contains(QByteArrayView key) const;

    [[nodiscard]] Mark beginScan() { return ++m_mark; }
    /// A scan has returned the key, so forgetBefore() keeps it. Empty if the key has no unread change.
    [[nodiscard]] std::optional<Name> noteScanned(QByteArrayView key);
    /// Forgets the keys that have neither changed nor been passed to noteScanned() since that scan began.
    void forgetBefore(Mark scan);
    /// A regular scan has completed, and so has dealt with the earlier changes that exceeded the limit.
    void forgetExcessBefore(Mark scan);

    [[nodiscard]] bool hasKeys() const { return !m_keys.isEmpty(); }
    /// Whether changes were dropped within the last two seconds.
    [[nodiscard]] bool isDropping() const;
    /// Whether a lock may be missing because of a dropped change.
    [[nodiscard]] bool mayHideLocks() const { return hasKeys() || m_excessMark || isDropping(); }
    [[nodiscard]] quint64 total() const { return m_total; } ///< changes, ever

private:
    struct Entry {
        Mark mark = 0;
        Name name = Name::New;
    };

    const Clock& m_clock;
    QHash<size_t, Entry> m_keys;
    Mark m_mark = 0;
    std::optional<Mark> m_excessMark; ///< of the latest change for which there was no room
    std::optional<SteadyTime> m_droppedAt;
    quint64 m_total = 0;
};

} // namespace lockscope
