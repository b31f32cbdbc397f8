// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"

namespace lockscope {

/// `entry` for everything but the audit log and a restore: without its fingerprints if they may reveal a short secret.
/// Any thread.
[[nodiscard]] AuditEntry withoutSecretFingerprints(AuditEntry entry);
/// The token in the entry's saved value, if that is a short string or a TTL; otherwise empty.
[[nodiscard]] QByteArray savedTokenOf(const AuditEntry& entry);

} // namespace lockscope
