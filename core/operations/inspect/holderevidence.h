// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope {

/// The connections in a CLIENT LIST reply that may belong to a holder, as clientTie() decides. `owner` is what the
/// token reveals (LockInspection::owner). At most 20 clients are returned.
[[nodiscard]] HolderEvidence holderEvidence(
    QByteArrayView clientList, const QByteArray& token, const QList<OwnerHint>& owner);

} // namespace lockscope
