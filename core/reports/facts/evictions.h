// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <QHash>

#include <optional>

namespace lockscope {

/// What the servers have evicted since a watch began, or since restart(). A value without I/O.
class Evictions {
public:
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// Counts only what later deltas add.
    void restart();

    /// Of all masters; empty if none reports its evictions.
    [[nodiscard]] std::optional<qint64> keys() const;
    /// The known locks that were evicted.
    [[nodiscard]] qint64 locks() const { return m_locks; }
    /// Translated sentences for the first line of a report; empty if nothing was evicted.
    [[nodiscard]] QString text() const;

private:
    QHash<QString, qint64> m_keys; // by master
    qint64 m_earlierKeys = 0; // the sum of m_keys at restart()
    qint64 m_locks = 0;
    qint64 m_unclearEndings = 0; // holds that were released or evicted
};

} // namespace lockscope
