// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "redis/connectionuri.h"

namespace lockscope {

struct SavedConnections;

/// Whether the saved connections say for certain if `servers` are production. Errors: why the file, or an entry that
/// may be about one of these servers, was not understood. Any thread.
[[nodiscard]] Status checkProductionIsKnown(const QList<ConnectionSpec>& servers, const Result<SavedConnections>& book);

} // namespace lockscope
