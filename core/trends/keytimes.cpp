// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/keytimes.h"

#include <QHashFunctions>

#include <algorithm>
#include <functional>

namespace lockscope {

namespace {

/// The error is at most the time of all keys, divided by this number.
constexpr qsizetype keptBusyKeys = 32;
/// The surplus makes trimming rare.
constexpr qsizetype mostBusyKeys = 48;

} // namespace

quint32 KeyTimes::printOf(const QByteArray& key) { return quint32(qHash(key)); }

KeyTimes::Key& KeyTimes::keyOf(quint32 print)
{
    const auto found = std::ranges::find(m_keys, print, &Key::print);
    return found != m_keys.end() ? *found : m_keys.emplace_back(Key { print, 0, m_unlistedMs });
}

void KeyTimes::trim()
{
    if (m_keys.size() <= mostBusyKeys)
        return;

    std::ranges::nth_element(m_keys, m_keys.begin() + keptBusyKeys, std::greater(), &Key::mostMs);
    m_unlistedMs = std::max(m_unlistedMs, m_keys.at(keptBusyKeys).mostMs());
    m_keys.resize(keptBusyKeys);
}

void KeyTimes::add(quint32 print, qint64 ms)
{
    keyOf(print).ms += float(ms);
    trim();
}

void KeyTimes::addUncounted(qint64 ms)
{
    for (Key& key : m_keys)
        key.uncountedMs += float(ms);
    m_unlistedMs += float(ms);
}

void KeyTimes::add(const KeyTimes& other)
{
    if (other.m_keys.isEmpty() && other.m_unlistedMs == 0)
        return;
    if (m_keys.isEmpty() && m_unlistedMs == 0) {
        *this = other;
        return;
    }

    // The second loop adds the bound of `other` to every key, but it applies only to those that `other` omits.
    for (const Key& added : other.m_keys) {
        Key& key = keyOf(added.print);
        key.ms += added.ms;
        key.uncountedMs += added.uncountedMs - other.m_unlistedMs;
    }
    for (Key& key : m_keys)
        key.uncountedMs += other.m_unlistedMs;
    m_unlistedMs += other.m_unlistedMs;
    trim();
}

double KeyTimes::leastMs() const
{
    return m_keys.isEmpty() ? 0 : std::max(std::ranges::max(m_keys, {}, &Key::ms).ms, 0.0F);
}

double KeyTimes::mostMs() const
{
    return std::max(m_keys.isEmpty() ? 0 : std::ranges::max(m_keys, {}, &Key::mostMs).mostMs(), m_unlistedMs);
}

} // namespace lockscope
