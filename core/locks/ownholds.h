// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QByteArray>
#include <QSet>

// The holds that the operator has acquired in this process and watches there, so that they need no warning. Their
// tokens are new for each hold. Other processes, such as a recorder, judge these holds like any other. Any thread.

namespace lockscope {

void noteOwnHold(const QByteArray& token);
void forgetOwnHold(const QByteArray& token); ///< after an attempt that has failed

[[nodiscard]] QSet<QByteArray> tokensOfOwnHolds();
[[nodiscard]] bool isOwnHoldToken(const QByteArray& token);
/// Whether the lock's only holder is such a hold.
[[nodiscard]] bool isOwnHold(const LockRecord& record);

} // namespace lockscope
