// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"

#include <QSet>

namespace lockscope::cli {

/// Tells the operator of a recorder, once, that the keys which only a pattern has selected raise no alerts. One thread.
class SelectedKeysNote {
public:
    /// Call it for every delta. The result is the note, which ends with a declaration for `familiesFile`, or is empty.
    [[nodiscard]] QString take(const LockDelta& delta, const QByteArrayList& patterns, const QString& familiesFile);

private:
    QSet<QByteArray> m_keys; // until the first scan is complete
    bool m_wasSaid = false;
};

} // namespace lockscope::cli
