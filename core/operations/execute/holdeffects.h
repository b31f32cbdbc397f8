// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockwriter.h"

// How the writes of one hold show on a new master. No I/O; any thread.

namespace lockscope {

/// Whether different holders write this token, such as `1`, so that a comparison cannot tell their holds apart.
[[nodiscard]] bool isTokenOfMany(const QByteArray& token, FamilyId family = FamilyId::None);

/// Whether another hold may have this token too: it is shared, or a name such as `deploy`.
[[nodiscard]] bool mayTokenRecur(const QByteArray& token);
/// Whether `seen` has the token, but nothing proves that this is the own hold with that deadline.
[[nodiscard]] bool mayBeOtherClientsHold(const LockInspection& seen, const QByteArray& token, DeadlineRange deadline);

/// The write has created a hold with this token.
[[nodiscard]] WriteEffect presenceOfHold(const QByteArray& token);
/// The write has removed the hold with this token, or found none. An empty token stands for any holder.
[[nodiscard]] WriteEffect absenceOfHold(const QByteArray& token);

} // namespace lockscope
