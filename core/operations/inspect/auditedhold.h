// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "families/familyregistry.h"
#include "families/model/seenhold.h"

// What the audit log remembers of a key's holders. No I/O; any thread.

namespace lockscope {

/// The value in the DUMP payload of a string; empty if the payload has another type or is damaged.
[[nodiscard]] QByteArray dumpedString(QByteArrayView payload);

/// The first of `holds` that was in `database` on one of `nodes`, which are `host:port` or socket paths. Null if there
/// is none; otherwise it points into `holds`.
[[nodiscard]] const AuditOldValue* auditedHold(
    const QList<AuditOldValue>& holds, const QStringList& nodes, int database);

[[nodiscard]] SeenHold seenHoldOf(const FamilyRegistry& registry, const AuditOldValue& hold);

} // namespace lockscope
