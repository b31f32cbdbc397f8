// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/operationlog.h"

#include <functional>

namespace lockscope {

/// Writes acquisitions and releases in the format of Jepsen's history.edn: one map per line, an `:invoke` and a
/// completion (`:ok`, `:fail` or `:info`) for each operation, in time order. Renewals are left out, because the mutex
/// model has no such operation. `history` is sorted by invocation time; `clients` exceeds every client number in it.
void writeEdnHistory(
    const std::vector<LockOperation>& history, int clients, const std::function<void(const QByteArray&)>& write);

} // namespace lockscope
