// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

namespace lockscope {

/// Reduces recorded locks and events to the holds of some holders, so that an export says nothing about the others.
class SelectedHolders {
public:
    /// Selects the holders of all holds in `history`.
    explicit SelectedHolders(const LockHistory& history);

    [[nodiscard]] bool isEmpty() const { return m_holders.isEmpty(); }
    [[nodiscard]] bool everHeld(const RecordedName& name) const
    {
        return m_locks.contains({ name.database, name.key });
    }
    /// Empty if none of the holders holds the lock.
    [[nodiscard]] std::optional<RecordedLock> reduce(RecordedLock lock) const;
    /// Empty if the event concerns only other holders. `isHeld`: one of the holders held the lock before the event. A
    /// handover to another holder becomes a HolderChanged without tokens.
    [[nodiscard]] std::optional<RecordedEvent> reduce(RecordedEvent event, bool isHeld) const;

private:
    [[nodiscard]] bool has(const std::optional<TokenPrint>& token) const { return token && m_holders.contains(*token); }

    QSet<TokenPrint> m_holders;
    QSet<std::pair<qint32, QByteArray>> m_locks;
};

} // namespace lockscope
