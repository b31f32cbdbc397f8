// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardselection.h"

#include "families/model/ownerfield.h"

#include <QDateTime>

#include <algorithm>
#include <tuple>

namespace lockscope::cli {

void BoardSelection::toggle(const LockRecord& lock)
{
    if (!m_tokens.remove(lock.id))
        m_tokens.insert(lock.id, lock.token);
}

bool BoardSelection::toggleAll(const LockView& view)
{
    if (view.rowCount() - view.ghostCount() > mostLocks)
        return false;
    QHash<LockId, QByteArray> all;
    for (qsizetype row = 0; row < view.rowCount(); ++row) {
        if (const LockRecord* lock = view.recordAt(row); lock && !view.isGhost(row))
            all.insert(lock->id, lock->token);
    }
    m_tokens = all == m_tokens ? QHash<LockId, QByteArray>() : all;
    return true;
}

void BoardSelection::follow(const LockView& view)
{
    m_tokens.removeIf([&view](QHash<LockId, QByteArray>::iterator selected) {
        const LockRecord* lock = view.record(selected.key());
        if (lock && lock->renewals > 0
            && isRenewedValue(selected.value(), lock->token, QDateTime::currentMSecsSinceEpoch()))
            selected.value() = lock->token;
        return !lock || lock->token != selected.value();
    });
}

QList<LockRecord> BoardSelection::locks(const LockView& view) const
{
    QList<LockRecord> locks;
    for (auto selected = m_tokens.cbegin(); selected != m_tokens.cend(); ++selected) {
        if (const LockRecord* lock = view.record(selected.key()); lock && lock->token == selected.value())
            locks.append(*lock);
    }
    std::sort(locks.begin(), locks.end(), [](const LockRecord& one, const LockRecord& other) {
        return std::tie(one.key, one.database) < std::tie(other.key, other.database);
    });
    return locks;
}

} // namespace lockscope::cli
