// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"
#include "watch/listening/keyevent.h"

#include <QHash>
#include <QMap>

#include <set>

namespace lockscope::replay {

/// One database of a Redis server, with the write commands that lock and queue libraries use. A command for another
/// type than the key's has no effect. Of a stream, only the existence is kept. Times are in ms since the epoch.
class ModelKeyspace {
public:
    struct Key {
        KeyType type = KeyType::String;
        QByteArray value {};
        QMap<QByteArray, QByteArray> fields {}; ///< of a hash; the members of a set; of a sorted set, with their scores
        QByteArrayList items {}; ///< of a list
        qint64 expiresMs = 0; ///< 0: no TTL
        qint64 usedMs = 0; ///< the last access by an application
        qint64 readMs = 0; ///< the last read by Lockscope, which resets the idle time before Redis 7.2
    };
    /// What really happened to a key, to check the product's counts against.
    struct Changes {
        qint64 creations = 0;
        qint64 deletions = 0;
        qint64 expiries = 0;
        qint64 evictions = 0;
        qint64 overwrites = 0; ///< a string was set to another value
        qint64 partChanges = 0; ///< an element was added to or removed from an existing key, or a counter changed
    };

    /// Expires the keys that are due.
    void advanceTo(qint64 nowMs);
    [[nodiscard]] qint64 nowMs() const { return m_nowMs; }
    [[nodiscard]] qint64 nextExpiryMs() const;

    /// `name` is in lower case. Unknown commands only count as an access to their first argument.
    void execute(const QByteArray& name, const QByteArrayList& arguments);
    void evict(const QByteArray& key)
    {
        m_evictedKeys += m_keys.contains(key) ? 1 : 0;
        remove(key, KeyVerb::Evicted);
    }
    [[nodiscard]] qint64 evictedKeys() const { return m_evictedKeys; }
    /// Changes the idle time and the TTL as if the key had not been touched for that long.
    void age(const QByteArray& key, qint64 ageMs);

    [[nodiscard]] const Key* find(const QByteArray& key) const;
    [[nodiscard]] QByteArrayList keys() const { return m_keys.keys(); }
    [[nodiscard]] KeySample sample(const QByteArray& key) const;
    /// Returns OBJECT IDLETIME, and then resets it as a read of the value does.
    qint32 readIdleSeconds(const QByteArray& key);
    /// The keyspace notifications since the last call.
    [[nodiscard]] QList<std::pair<QByteArray, KeyVerb>> takeNotifications() { return std::exchange(m_events, {}); }
    /// The changes since the last call.
    [[nodiscard]] QHash<QByteArray, Changes> takeChanges() { return std::exchange(m_changes, {}); }

private:
    void executeForString(const QByteArray& name, const QByteArrayList& arguments);
    void executeForKey(const QByteArray& name, const QByteArrayList& arguments);
    void executeForMembers(const QByteArray& name, const QByteArrayList& arguments);
    void executeForList(const QByteArray& name, const QByteArrayList& arguments);
    void set(const QByteArrayList& arguments);
    void increment(const QByteArray& key, qint64 amount);
    void addToSortedSet(const QByteArrayList& arguments);
    void setMember(const QByteArray& key, KeyType type, const QByteArray& member, const QByteArray& value);
    void removeMembers(const QByteArray& key, KeyType type, const QByteArrayList& members);
    void push(const QByteArray& key, const QByteArray& item, bool isLeft);
    std::optional<QByteArray> pop(const QByteArray& key, bool isLeft);
    /// Null if the key has another type.
    [[nodiscard]] Key* findOrCreate(const QByteArray& key, KeyType type);
    [[nodiscard]] Key* findOfType(const QByteArray& key, KeyType type);
    void noteRemovedElement(const QByteArray& key, const Key& stored);
    void setExpiry(const QByteArray& key, qint64 expiresMs);
    void storeExpiry(const QByteArray& key, Key& stored, qint64 expiresMs);
    void remove(const QByteArray& key, KeyVerb verb);

    qint64 m_nowMs = 0;
    qint64 m_evictedKeys = 0;
    QMap<QByteArray, Key> m_keys;
    std::set<std::pair<qint64, QByteArray>> m_expiries;
    QList<std::pair<QByteArray, KeyVerb>> m_events;
    QHash<QByteArray, Changes> m_changes;
};

} // namespace lockscope::replay
