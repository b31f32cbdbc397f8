// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keycounter.h"

#include <QHash>

#include <algorithm>

namespace lockscope {

namespace {

size_t tallyHash(QByteArrayView key) { return qHash(key, 0); }

qsizetype sharedBeginning(const QByteArray& a, const QByteArray& b)
{
    const auto [end, other] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    return end - a.begin();
}

/// Few names stand for all: what they begin with in common, all do.
void keepAsExample(QList<QByteArray>& names, const QByteArray& key)
{
    if (names.size() < KeyCounter::mostNames) {
        if (!names.contains(key))
            names.append(key);
        return;
    }
    const auto isNearer = [&](const QByteArray& a, const QByteArray& b) {
        return sharedBeginning(names.first(), a) < sharedBeginning(names.first(), b);
    };
    if (std::all_of(names.begin() + 1, names.end(), [&](const QByteArray& name) { return isNearer(key, name); }))
        names.last() = key;
}

} // namespace

void KeyCounter::beginPass()
{
    m_isPassing = true;
    m_ofPass.clear();
}

void KeyCounter::endPass()
{
    if (!std::exchange(m_isPassing, false))
        return;
    m_keys = std::exchange(m_ofPass, {});
    m_names.removeIf([this](const QByteArray& key) { return !m_keys.contains(tallyHash(key)); });
}

void KeyCounter::note(const QByteArray& key)
{
    const size_t hash = tallyHash(key);
    if (m_isPassing)
        m_ofPass.insert(hash);
    keepAsExample(m_names, key);
    m_keys.insert(hash);
}

void KeyCounter::confirm(QByteArrayView key)
{
    if (m_keys.isEmpty() || !m_isPassing)
        return;
    if (const size_t hash = tallyHash(key); m_keys.contains(hash))
        m_ofPass.insert(hash);
}

bool KeyCounter::contains(QByteArrayView key) const { return !m_keys.isEmpty() && m_keys.contains(tallyHash(key)); }

void KeyCounter::forget(QByteArrayView key)
{
    if (m_keys.isEmpty())
        return; // nearly always
    const size_t hash = tallyHash(key);
    m_ofPass.remove(hash);
    if (m_keys.remove(hash))
        m_names.removeIf([key](const QByteArray& name) { return name == key; });
}

} // namespace lockscope
