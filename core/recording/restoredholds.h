// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

// A recording cannot tell a restore from an acquisition, but the audit log can. Pure functions, for any thread.
namespace lockscope {

/// Marks the holds that the successful or announced restores among `entries` began. It may be called repeatedly.
void noteRestores(LockHistory& history, const QList<AuditEntry>& entries);
/// `user@host` of the operator who restored the hold; empty if it is not known to be restored.
[[nodiscard]] QString restorerOf(const LockHistory& history, const HeldInterval& held);

} // namespace lockscope
