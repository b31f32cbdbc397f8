// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "base/uniquefunction.h"
#include "locks/keytype.h"

#include <functional>

namespace lockscope {

/// A client that has held a lock since its force-release. A value.
struct LaterHolder {
    QString fingerprint {}; ///< of its token; empty if the token was not read
    QString name {}; ///< what the token says about the client; may be empty
    KeyType type = KeyType::Other; ///< of the key during this hold; Other if unknown
};
using LaterHolders = QList<LaterHolder>;

/// Reports the later holders that were observed for each of these entries, in their order. The handler is called at
/// most once, in the engine thread.
using LaterHolderSource = std::function<void(const QList<AuditEntry>&, UniqueFunction<void(QList<LaterHolders>)>)>;

/// The translated warning that the released hold was interrupted, by the audit log and `observed`. Empty if no later
/// holder is known. No I/O.
[[nodiscard]] QString laterHolderCaution(const AuditOldValue& released, const LaterHolders& observed);

} // namespace lockscope
