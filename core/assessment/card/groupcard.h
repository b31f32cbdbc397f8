// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"

namespace lockscope {

/// What the card of a lock group or a holder says beyond its locks. Translated plain text. A value.
struct GroupDescription {
    /// So many locks are enough for the facts, and few enough to be described in any thread.
    static constexpr qsizetype sampleSize = 20;

    QString name {};
    qsizetype held = 0;
    QList<SharedLock> sample {}; ///< the first held locks
    QString remarks {}; ///< its role and its notes
    // Empty if they do not apply.
    QString usualHold {};
    QString rate {};
    QStringList endings {}; ///< the latest first
};

/// `selected` are the holds that an action would take. The card advises an action only if they are what it describes.
/// A pure function, for any thread.
[[nodiscard]] LockCard groupCard(
    const GroupDescription& group, std::span<const SharedLock> selected, const CardContext& context);

} // namespace lockscope
