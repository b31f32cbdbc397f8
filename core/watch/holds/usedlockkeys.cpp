// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/usedlockkeys.h"

#include "locks/evidence/tracereport.h"

#include <QJsonValue>

#include <algorithm>
#include <ranges>

namespace lockscope {

bool UsedLockKeys::insert(quint64 digest)
{
    if (m_order.contains(digest))
        return false;

    if (m_order.size() >= mostKeys)
        m_order.erase(std::min_element(m_order.cbegin(), m_order.cend()));
    m_order.insert(digest, m_insertions++);
    m_isEmpty = false;
    return true;
}

bool UsedLockKeys::add(QByteArrayView key)
{
    const std::lock_guard guard(m_mutex);
    const bool isNew = insert(traceTokenId(key));
    m_changes += isNew ? 1 : 0;
    return isNew;
}

void UsedLockKeys::remove(QByteArrayView key)
{
    const std::lock_guard guard(m_mutex);
    m_changes += m_order.remove(traceTokenId(key)) ? 1 : 0;
    m_isEmpty = m_order.isEmpty();
}

void UsedLockKeys::clear()
{
    const std::lock_guard guard(m_mutex);
    m_order.clear();
    m_isEmpty = true;
    ++m_changes;
}

bool UsedLockKeys::contains(QByteArrayView key) const
{
    if (m_isEmpty)
        return false;

    const std::lock_guard guard(m_mutex);
    return m_order.contains(traceTokenId(key));
}

QStringList UsedLockKeys::stored() const
{
    const std::lock_guard guard(m_mutex);
    QList<quint64> digests = m_order.keys();
    std::ranges::sort(digests, {}, [this](quint64 digest) { return m_order.value(digest); });

    return digests | std::views::transform([](quint64 digest) { return QString::number(digest, 16); })
        | std::ranges::to<QStringList>();
}

void UsedLockKeys::addStored(const QJsonArray& digests)
{
    const std::lock_guard guard(m_mutex);
    for (qsizetype i = 0; i < std::min(digests.size(), mostKeys); ++i) {
        if (const quint64 digest = digests.at(i).toString().toULongLong(nullptr, 16); digest != 0)
            insert(digest);
    }
}

} // namespace lockscope
