// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope::cli {

class Session;

/// Says how to undo the change of another client's hold. If there is no undo, it warns, even with --quiet.
void noteForeignHold(Session& session, const std::optional<ForeignHoldEntry>& entry);

} // namespace lockscope::cli
