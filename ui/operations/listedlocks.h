// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/seenhold.h"

#include <QByteArrayList>
#include <QHash>
#include <QObject>

#include <optional>
#include <utility>

namespace lockscope {

class LockTableModel;

/// Looks up typed keys in a tab's list, whatever its filter shows. A busy lock is listed only now and then, so the
/// object also remembers the holds that have come and gone during its life. GUI thread.
class ListedLocks final : public QObject {
public:
    /// `model` outlives the object.
    ListedLocks(const LockTableModel& model, QObject* parent);

    /// A few keys that contain `part`, sorted. Only the beginning of a very long list is searched.
    [[nodiscard]] QByteArrayList keysContaining(const QByteArray& part) const;
    /// The current hold of the key, or else the last one that was listed. A negative `database` stands for any.
    [[nodiscard]] std::optional<SeenHold> holdOf(const QByteArray& key, qint32 database) const;

private:
    void rememberHolds();

    const LockTableModel& m_model;
    QHash<std::pair<qint32, QByteArray>, SeenHold> m_earlier; // by database and key
};

} // namespace lockscope
