// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QHash>
#include <QString>

#include <optional>
#include <utility>

namespace lockscope {

/// What an operator has said of one key.
enum class KeyMark : quint8 { Lock, None };
[[nodiscard]] QLatin1StringView keyMarkName(KeyMark mark); ///< `lock`, `none`
[[nodiscard]] std::optional<KeyMark> keyMarkByName(QStringView name);

/// What is known of single keys of one deployment that they don't show themselves: what an operator said of them, and
/// which locks Lockscope has taken. A value.
class KeyMarks {
public:
    struct Entry {
        std::optional<KeyMark> mark;
        QString takenWith; ///< fingerprint of the token that Lockscope itself wrote; empty: it did not
        bool isDiscovered = false; ///< `mark` comes from a trace, not from the operator; never stored
        /// traceTokenId() of the value with which an earlier trace found the key blocking; 0: none. Never stored.
        quint64 blockingTokenId = 0;
        qint64 takenUntilMs = 0; ///< when the hold of `takenWith` expires: wall clock, ms since the epoch; 0: unknown

        [[nodiscard]] bool isMarkedAsLock() const { return mark == KeyMark::Lock && !isDiscovered; }

        friend bool operator==(const Entry&, const Entry&) = default;
    };
    using Place = std::pair<qint32, QByteArray>; ///< database and key

    [[nodiscard]] bool isEmpty() const { return m_entries.isEmpty(); }
    [[nodiscard]] Entry entryOf(qint32 database, const QByteArray& key) const
    {
        return m_entries.value(Place(database, key));
    }
    [[nodiscard]] QList<Place> places() const { return m_entries.keys(); }
    void set(qint32 database, const QByteArray& key, const Entry& entry);
    /// The mark of a key that holds this value: a lock of our own is one as long as it holds our token.
    [[nodiscard]] std::optional<KeyMark> markOf(qint32 database, const QByteArray& key, const QByteArray& value) const;

private:
    QHash<Place, Entry> m_entries;
};

} // namespace lockscope
