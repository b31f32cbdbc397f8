// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelkeyspace.h"

#include <QSet>

#include <algorithm>
#include <limits>

namespace lockscope::replay {

namespace {

/// When a key expires, given an option or command such as `px` or `expireat`; 0 for other words.
qint64 modelExpiryOf(const QByteArray& unit, const QByteArray& amount, qint64 nowMs)
{
    if (unit == "px" || unit == "pexpire")
        return nowMs + amount.toLongLong();
    if (unit == "ex" || unit == "expire")
        return nowMs + 1000 * amount.toLongLong();
    if (unit == "pxat" || unit == "pexpireat")
        return amount.toLongLong();
    return unit == "exat" || unit == "expireat" ? 1000 * amount.toLongLong() : 0;
}

QByteArray modelScoreText(double score) { return QByteArray::number(score, 'g', 17); }

bool isWithinScores(double score, const QByteArray& least, const QByteArray& most)
{
    const auto bound = [](const QByteArray& text) { return text.mid(text.startsWith('(') ? 1 : 0).toDouble(); };
    return (least.startsWith('(') ? score > bound(least) : score >= bound(least))
        && (most.startsWith('(') ? score < bound(most) : score <= bound(most));
}

} // namespace

void ModelKeyspace::advanceTo(qint64 nowMs)
{
    m_nowMs = nowMs;
    while (nextExpiryMs() <= nowMs)
        remove(QByteArray(m_expiries.begin()->second), KeyVerb::Expired);
}

qint64 ModelKeyspace::nextExpiryMs() const
{
    return m_expiries.empty() ? std::numeric_limits<qint64>::max() : m_expiries.begin()->first;
}

const ModelKeyspace::Key* ModelKeyspace::find(const QByteArray& key) const
{
    const auto found = m_keys.constFind(key);
    return found == m_keys.cend() ? nullptr : &*found;
}

KeySample ModelKeyspace::sample(const QByteArray& key) const
{
    const Key* stored = find(key);
    KeySample result { key, {}, -2 };
    result.serverMs = m_nowMs;
    if (!stored)
        return result;
    result.value = stored->value;
    result.ttlMs = stored->expiresMs == 0 ? -1 : stored->expiresMs - m_nowMs;
    result.type = stored->type;
    const bool hasScores = stored->type == KeyType::SortedSet;
    for (auto it = stored->fields.begin(); it != stored->fields.end(); ++it)
        result.elements.push_back({ it.key(), hasScores ? QByteArray() : *it, hasScores ? it->toDouble() : 0 });
    std::ranges::stable_sort(result.elements, {}, &KeyElement::score);
    for (const QByteArray& item : stored->items)
        result.elements.push_back({ item });
    result.size = result.elements.size();
    result.elements.resize(std::min(result.elements.size(), size_t(maximumSampleElements)));
    return result;
}

qint32 ModelKeyspace::readIdleSeconds(const QByteArray& key)
{
    const auto found = m_keys.find(key);
    if (found == m_keys.end())
        return -1;
    return qint32(m_nowMs / 1000 - std::max(found->usedMs, std::exchange(found->readMs, m_nowMs)) / 1000);
}

void ModelKeyspace::age(const QByteArray& key, qint64 ageMs)
{
    if (const auto found = m_keys.find(key); found != m_keys.end()) {
        found->usedMs = m_nowMs - ageMs;
        storeExpiry(key, *found, found->expiresMs == 0 ? 0 : found->expiresMs - ageMs);
    }
}

void ModelKeyspace::execute(const QByteArray& name, const QByteArrayList& arguments)
{
    static const QSet<QByteArray> keepIdleTime { "exists", "object", "pttl", "ttl", "type", "watch" };
    if (arguments.isEmpty())
        return;
    executeForString(name, arguments);
    executeForKey(name, arguments);
    executeForMembers(name, arguments);
    executeForList(name, arguments);
    if (const auto found = m_keys.find(arguments.first()); found != m_keys.end() && !keepIdleTime.contains(name))
        found->usedMs = m_nowMs;
}

void ModelKeyspace::executeForString(const QByteArray& name, const QByteArrayList& arguments)
{
    const QByteArray& key = arguments.first();
    if (name == "set" || name == "getset") {
        set(arguments);
    } else if (name == "setnx") {
        set({ key, arguments.value(1), "nx" });
    } else if (name == "setex" || name == "psetex") {
        set({ key, arguments.value(2), name == "setex" ? "ex" : "px", arguments.value(1) });
    } else if (name == "mset" || name == "msetnx") {
        bool isRefused = false;
        for (qsizetype i = 0; name == "msetnx" && i < arguments.size(); i += 2)
            isRefused = isRefused || m_keys.contains(arguments[i]);
        for (qsizetype i = 0; !isRefused && i + 1 < arguments.size(); i += 2)
            set(arguments.mid(i, 2));
    } else if (name == "incr" || name == "incrby" || name == "decr" || name == "decrby") {
        increment(key, arguments.value(1, "1").toLongLong() * (name.startsWith("decr") ? -1 : 1));
    }
}

void ModelKeyspace::executeForKey(const QByteArray& name, const QByteArrayList& arguments)
{
    const QByteArray& key = arguments.first();
    if (name == "del" || name == "unlink" || name == "getdel") {
        for (const QByteArray& each : arguments)
            remove(each, KeyVerb::Deleted);
    } else if (name.contains("expire") && arguments.size() > 1 && !name.startsWith('h')) {
        setExpiry(key, modelExpiryOf(name, arguments[1], m_nowMs));
    } else if (const auto found = m_keys.find(key); name == "persist" && found != m_keys.end()) {
        storeExpiry(key, *found, 0);
        m_events.append({ key, KeyVerb::Other });
    } else if (name == "xadd" && findOrCreate(key, KeyType::Other)) {
        m_events.append({ key, KeyVerb::OtherType });
    }
}

void ModelKeyspace::executeForMembers(const QByteArray& name, const QByteArrayList& arguments)
{
    const QByteArray& key = arguments.first();
    const Key* stored = find(key);
    const auto valueOf = [stored](const QByteArray& member) { return stored ? stored->fields.value(member) : ""; };
    if (name == "hset" || name == "hmset"
        || (name == "hsetnx" && !(stored && stored->fields.contains(arguments.value(1))))) {
        for (qsizetype i = 1; i + 1 < arguments.size(); i += 2)
            setMember(key, KeyType::Hash, arguments[i], arguments[i + 1]);
    } else if (name == "hincrby") {
        const qint64 sum = valueOf(arguments.value(1)).toLongLong() + arguments.value(2).toLongLong();
        setMember(key, KeyType::Hash, arguments.value(1), QByteArray::number(sum));
    } else if (name == "sadd") {
        for (qsizetype i = 1; i < arguments.size(); ++i)
            setMember(key, KeyType::Set, arguments[i], {});
    } else if (name == "zadd") {
        addToSortedSet(arguments);
    } else if (name == "zincrby") {
        const double sum = valueOf(arguments.value(2)).toDouble() + arguments.value(1).toDouble();
        setMember(key, KeyType::SortedSet, arguments.value(2), modelScoreText(sum));
    } else if (name == "hdel" || name == "srem") {
        removeMembers(key, name == "hdel" ? KeyType::Hash : KeyType::Set, arguments.mid(1));
    } else if (name == "zrem") {
        removeMembers(key, KeyType::SortedSet, arguments.mid(1));
    } else if (stored && (name == "zremrangebyscore" || name == "zpopmin")) {
        QByteArrayList members;
        for (auto it = stored->fields.begin(); it != stored->fields.end(); ++it) {
            if (name == "zpopmin" || isWithinScores(it->toDouble(), arguments.value(1), arguments.value(2)))
                members += it.key();
        }
        std::ranges::stable_sort(members, {}, [&](const QByteArray& member) { return valueOf(member).toDouble(); });
        removeMembers(key, KeyType::SortedSet, name == "zpopmin" ? members.mid(0, 1) : members);
    }
}

void ModelKeyspace::executeForList(const QByteArray& name, const QByteArrayList& arguments)
{
    const QByteArray& key = arguments.first();
    const bool isLeft = name.startsWith('l');
    if (name == "lpush" || name == "rpush") {
        for (qsizetype i = 1; i < arguments.size(); ++i)
            push(key, arguments[i], isLeft);
    } else if (name == "lpop" || name == "rpop") {
        pop(key, isLeft);
    } else if (name == "rpoplpush" || name == "lmove") {
        if (const std::optional<QByteArray> item = pop(key, arguments.value(2).toLower() == "left"))
            push(arguments.value(1), *item, arguments.value(3).toLower() != "right");
    } else if (Key* list = name == "lrem" ? findOfType(key, KeyType::List) : nullptr) {
        const QByteArray item = arguments.value(2);
        if (arguments.value(1) == "0" ? list->items.removeAll(item) > 0 : list->items.removeOne(item))
            noteRemovedElement(key, *list);
    }
}

// SET key value option...
void ModelKeyspace::set(const QByteArrayList& arguments)
{
    const QByteArray& key = arguments.first();
    const Key* old = find(key);
    qint64 expiresMs = 0;
    for (qsizetype i = 2; i < arguments.size(); ++i) {
        const QByteArray option = arguments[i].toLower();
        const qint64 timeMs = modelExpiryOf(option, arguments.value(i + 1), m_nowMs);
        if (option == (old ? "nx" : "xx") || (timeMs != 0 && timeMs <= m_nowMs))
            return;
        expiresMs = std::max(expiresMs, option == "keepttl" && old ? old->expiresMs : timeMs);
    }
    m_changes[key].creations += old ? 0 : 1;
    m_changes[key].overwrites += old && old->value != arguments.value(1) ? 1 : 0;
    Key& stored = m_keys[key];
    storeExpiry(key, stored, 0);
    stored = { .value = arguments.value(1), .usedMs = m_nowMs };
    m_events.append({ key, KeyVerb::Set });
    if (expiresMs != 0)
        setExpiry(key, expiresMs);
}

void ModelKeyspace::increment(const QByteArray& key, qint64 amount)
{
    Key* stored = findOrCreate(key, KeyType::String);
    bool isNumber = false;
    const qint64 number = stored ? stored->value.toLongLong(&isNumber) : 0;
    if (!stored || (!isNumber && !stored->value.isEmpty()))
        return;
    m_changes[key].partChanges += isNumber ? 1 : 0;
    stored->value = QByteArray::number(number + amount);
    m_events.append({ key, KeyVerb::Other });
}

// ZADD key option... score member...
void ModelKeyspace::addToSortedSet(const QByteArrayList& arguments)
{
    const QByteArray& key = arguments.first();
    const QByteArray option = arguments.value(1).toLower();
    for (qsizetype i = 1 + (arguments.size() + 1) % 2; i + 1 < arguments.size(); i += 2) {
        const Key* stored = find(key);
        if (option != (stored && stored->fields.contains(arguments[i + 1]) ? "nx" : "xx"))
            setMember(key, KeyType::SortedSet, arguments[i + 1], arguments[i]);
    }
}

void ModelKeyspace::setMember(const QByteArray& key, KeyType type, const QByteArray& member, const QByteArray& value)
{
    if (Key* stored = findOrCreate(key, type)) {
        m_changes[key].partChanges += stored->fields.isEmpty() || stored->fields.contains(member) ? 0 : 1;
        stored->fields.insert(member, value);
        m_events.append({ key, KeyVerb::ElementSet });
    }
}

void ModelKeyspace::removeMembers(const QByteArray& key, KeyType type, const QByteArrayList& members)
{
    for (const QByteArray& member : members) {
        if (Key* stored = findOfType(key, type); stored && stored->fields.remove(member) > 0)
            noteRemovedElement(key, *stored);
    }
}

void ModelKeyspace::push(const QByteArray& key, const QByteArray& item, bool isLeft)
{
    if (Key* list = findOrCreate(key, KeyType::List)) {
        m_changes[key].partChanges += list->items.isEmpty() ? 0 : 1;
        list->items.insert(isLeft ? 0 : list->items.size(), item);
        list->usedMs = m_nowMs;
        m_events.append({ key, KeyVerb::ElementSet });
    }
}

std::optional<QByteArray> ModelKeyspace::pop(const QByteArray& key, bool isLeft)
{
    Key* list = findOfType(key, KeyType::List);
    if (!list)
        return {};
    QByteArray item = isLeft ? list->items.takeFirst() : list->items.takeLast();
    noteRemovedElement(key, *list);
    return item;
}

ModelKeyspace::Key* ModelKeyspace::findOrCreate(const QByteArray& key, KeyType type)
{
    if (!m_keys.contains(key)) {
        m_keys.insert(key, { .type = type });
        ++m_changes[key].creations;
    }
    return findOfType(key, type);
}

ModelKeyspace::Key* ModelKeyspace::findOfType(const QByteArray& key, KeyType type)
{
    const auto found = m_keys.find(key);
    return found != m_keys.end() && found->type == type ? &*found : nullptr;
}

void ModelKeyspace::noteRemovedElement(const QByteArray& key, const Key& stored)
{
    m_events.append({ key, KeyVerb::ElementRemoved });
    if (stored.fields.isEmpty() && stored.items.isEmpty())
        remove(key, KeyVerb::Deleted);
    else
        ++m_changes[key].partChanges;
}

void ModelKeyspace::setExpiry(const QByteArray& key, qint64 expiresMs)
{
    const auto found = m_keys.find(key);
    if (found == m_keys.end() || expiresMs <= m_nowMs)
        return remove(key, KeyVerb::Deleted);
    storeExpiry(key, *found, expiresMs);
    m_events.append({ key, KeyVerb::ExpireSet });
}

void ModelKeyspace::storeExpiry(const QByteArray& key, Key& stored, qint64 expiresMs)
{
    m_expiries.erase({ std::exchange(stored.expiresMs, expiresMs), key });
    if (expiresMs != 0)
        m_expiries.emplace(expiresMs, key);
}

void ModelKeyspace::remove(const QByteArray& key, KeyVerb verb)
{
    const auto found = m_keys.find(key);
    if (found == m_keys.end())
        return;
    storeExpiry(key, *found, 0);
    m_keys.remove(QByteArray(key));
    m_events.append({ key, verb });
    Changes& changes = m_changes[key];
    ++(verb == KeyVerb::Expired ? changes.expiries : verb == KeyVerb::Evicted ? changes.evictions : changes.deletions);
}

} // namespace lockscope::replay
