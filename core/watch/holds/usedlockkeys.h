// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QHash>
#include <QJsonArray>
#include <QStringList>

#include <atomic>
#include <mutex>

namespace lockscope {

/// The keys that a watch or a trace has seen used as locks, although their names and values leave doubt. Keeps a digest
/// of each name, and drops the oldest one when it is full. Thread-safe.
class UsedLockKeys {
public:
    static constexpr qsizetype mostKeys = 1024;

    /// Returns whether the key is new.
    bool add(QByteArrayView key);
    void remove(QByteArrayView key);
    void clear();
    [[nodiscard]] bool contains(QByteArrayView key) const;

    /// Grows with every change except addStored().
    [[nodiscard]] quint64 changes() const { return m_changes; }
    /// The digests in hexadecimal, the oldest first.
    [[nodiscard]] QStringList stored() const;
    /// Adds what stored() returned, and ignores other elements.
    void addStored(const QJsonArray& digests);

private:
    bool insert(quint64 digest); ///< the caller has locked the mutex

    mutable std::mutex m_mutex; // guards the next two members
    QHash<quint64, quint64> m_order; ///< for each digest, the number of insertions before it
    quint64 m_insertions = 0;
    std::atomic<bool> m_isEmpty = true; ///< spares the changes of a busy cache the mutex
    std::atomic<quint64> m_changes = 0;
};

} // namespace lockscope
