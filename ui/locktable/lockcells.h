// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "table/listrows.h"
#include "table/lockcolumn.h"
#include "table/recentchanges.h"

#include <QVariant>

#include <optional>

namespace lockscope {

/// The item data of the lock table's cells, by Qt role. Keeps what cells show beyond their own record: the server
/// names, the connection state and the libraries seen. GUI thread.
class LockCells {
public:
    void update(const LockDelta& delta);

    [[nodiscard]] QString nodeName(const LockRecord& lock) const; ///< empty if the node is unknown
    /// Whether locks of more than one library have been listed since the last reset.
    [[nodiscard]] bool hasSeveralFamilies() const { return m_hasSeveralFamilies; }
    /// Whether a lock has been listed since the last reset, and none had a known holder.
    [[nodiscard]] bool lacksHolders() const { return m_firstFamily && !m_knowsHolder; }
    [[nodiscard]] LinkState link() const { return m_link; }

    [[nodiscard]] QVariant ofLock(const LockRecord& lock, LockColumn column, int role, SteadyTime now) const;
    [[nodiscard]] QVariant ofEnded(const LockEnding& ending, LockColumn column, int role, SteadyTime now) const;
    [[nodiscard]] QVariant ofBrief(const BriefRows::Row& row, LockColumn column, int role, SteadyTime now) const;
    [[nodiscard]] static QVariant ofMatch(const ExtraRow& match, LockColumn column, int role);
    [[nodiscard]] static QVariant ofHeader(LockColumn column, int role);

private:
    [[nodiscard]] QVariant ofRecord(const LockRecord& lock, LockColumn column, int role, SteadyTime now) const;

    QList<NodeStatus> m_nodes;
    LinkState m_link = LinkState::Connecting;
    std::optional<FamilyId> m_firstFamily;
    bool m_hasSeveralFamilies = false;
    bool m_knowsHolder = false;
};

} // namespace lockscope
