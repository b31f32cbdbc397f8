// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/search/querymatcher.h"
#include "memory/recall.h"
#include "redis/connectionuri.h"

namespace lockscope {

/// Adds the holds that earlier commands have seen on the servers of `recall` during its period. Blocks; any thread.
void addEarlierSightings(QueryMatcher& matcher, const QList<ConnectionSpec>& specs, const Recall& recall);

} // namespace lockscope
