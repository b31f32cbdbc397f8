// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "table/listrows.h"
#include "table/lockcolumn.h"
#include "table/recentchanges.h"

#include <QSet>
#include <QVariant>

#include <optional>
#include <utility>

namespace lockscope {

/// The item data of the lock table's cells, by Qt role. Keeps what cells show beyond their own record: the server
/// names, the connection state, the libraries seen and this window's own locks. GUI thread.
class LockCells {
public:
    using OwnTokens = QSet<std::pair<QByteArray, QByteArray>>; ///< key and token

    void update(const LockDelta& delta);
    /// Returns whether the tokens changed.
    bool setOwnTokens(const OwnTokens& tokens);

    [[nodiscard]] bool isOwn(const LockRecord& lock) const;
    [[nodiscard]] QString nodeName(const LockRecord& lock) const; ///< empty if the node is unknown
    /// Whether locks of more than one library have been listed since the last reset.
    [[nodiscard]] bool hasSeveralFamilies() const { return m_hasSeveralFamilies; }
    [[nodiscard]] LinkState link() const { return m_link; }

    [[nodiscard]] QVariant ofLock(const LockRecord& lock, LockColumn column, int role, SteadyTime now) const;
    [[nodiscard]] QVariant ofEnded(const LockEnding& ending, LockColumn column, int role, SteadyTime now) const;
    [[nodiscard]] static QVariant ofBrief(const BriefLocks::Group& group, LockColumn column, int role);
    [[nodiscard]] static QVariant ofMatch(const ExtraRow& match, LockColumn column, int role);
    [[nodiscard]] static QVariant ofHeader(LockColumn column, int role);

private:
    [[nodiscard]] QVariant ofRecord(const LockRecord& lock, LockColumn column, int role, SteadyTime now) const;

    OwnTokens m_ownTokens;
    QList<NodeStatus> m_nodes;
    LinkState m_link = LinkState::Connecting;
    std::optional<FamilyId> m_firstFamily;
    bool m_hasSeveralFamilies = false;
};

} // namespace lockscope
