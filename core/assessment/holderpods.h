// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"
#include "locks/evidence/tracerequest.h"

// An address is not a process: it can belong to a proxy or a node, and Kubernetes reuses it. These functions tie a
// client to one pod, once, and afterwards ask only about that pod. No I/O; any thread.

namespace lockscope {

/// Names the clients of a hold and ties them to their pods. Returns whether the evidence has changed.
bool nameClients(HoldEvidence& hold, const HostNames& names);

/// Whether every holder was observed in a pod that has since finished or been deleted. `isTraceCurrent`: the
/// connection states in `hold` are as recent as `names`, so that an open connection disproves the pod's end.
[[nodiscard]] bool areHolderPodsGone(const HoldEvidence& hold, const HostNames& names, bool isTraceCurrent);

} // namespace lockscope
