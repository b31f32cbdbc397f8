// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>
#include <QSet>

namespace lockscope {

/// Counts the keys that something is true of, each once: those that the last pass came upon, and what single readings
/// have told since. Keeps a few bytes a key, and the names of the first few.
class KeyCounter {
public:
    static constexpr qsizetype mostNames = 5;

    void beginPass();
    /// What the pass did not come upon is not there any more.
    void endPass();
    void note(const QByteArray& key);
    /// The pass came upon a key that need not be read again: what was true of it still is.
    void confirm(QByteArrayView key);
    void forget(QByteArrayView key);
    [[nodiscard]] bool contains(QByteArrayView key) const;
    [[nodiscard]] quint64 count() const { return quint64(m_keys.size()); }
    [[nodiscard]] const QList<QByteArray>& names() const { return m_names; }

private:
    QSet<size_t> m_keys; // hashes of their names
    QSet<size_t> m_ofPass; // those of the running pass
    QList<QByteArray> m_names;
    bool m_isPassing = false;
};

} // namespace lockscope
