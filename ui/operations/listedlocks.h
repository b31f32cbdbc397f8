// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/seenhold.h"

#include <QByteArrayList>

#include <optional>

// Looks up typed keys in a tab's list, whatever its filter shows. GUI thread.

namespace lockscope {

class LockTableModel;

/// A few keys that contain `part`, sorted. Only the beginning of a very long list is searched.
[[nodiscard]] QByteArrayList listedKeysContaining(const LockTableModel& model, const QByteArray& part);
/// The current hold of the key, or the last one if its row is still shown. A negative `database` stands for any.
[[nodiscard]] std::optional<SeenHold> listedHoldOf(const LockTableModel& model, const QByteArray& key, qint32 database);

} // namespace lockscope
