// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockgrouper.h"

namespace lockscope {

/// What a lock group did during the last two minutes, as far as its rows depend on it. A value.
struct GroupPast {
    ListGroup group {};
    qint64 acquisitions = 0;
    bool hasOtherKeys = false; ///< false: the lock has a name of its own
    bool hasBriefHolds = false; ///< they last under a second
    bool hadWaiters = false;
    bool hasNote = false;
};

/// Decides which groups keep a row while they are free, which start folded, and which come first. One thread.
class RecentGroups {
public:
    /// Of the locks with a name of their own, so many keep their row while they are free.
    static constexpr qsizetype mostFreeLocks = 20;

    struct Standing {
        bool staysWhileFree = false;
        bool hasOtherKeys = false;
        bool startsFolded = false;
        bool hadWaiters = false;
        bool hasNote = false;

        friend bool operator==(const Standing&, const Standing&) = default;
    };

    /// Replaces all groups. Returns whether a standing has changed.
    bool set(const QList<GroupPast>& groups);
    [[nodiscard]] const QHash<ListGroup, Standing>& all() const { return m_standings; }

private:
    QHash<ListGroup, Standing> m_standings;
};

} // namespace lockscope
