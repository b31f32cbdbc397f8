// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"

namespace lockscope {

/// The newest entries in the audit log `file` that saw `key` exist, the newest first, with their old values if those
/// were kept. Empty if the log cannot be read. Blocks for the read, but never waits for another process. Any thread.
[[nodiscard]] QList<AuditOldValue> readAuditedHolds(const QString& file, const QByteArray& key);

} // namespace lockscope
