// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/topology/topologymap.h"

#include <bitset>

namespace lockscope {

using SlotSet = std::bitset<clusterSlotCount>;

/// What one cluster node says about its own slots. Other nodes learn of a change later, and never of an unfinished
/// migration. A value.
struct OwnSlots {
    SlotSet served;
    SlotSet migrating; ///< still served, but their keys are leaving
    SlotSet importing; ///< not served yet, but their keys are arriving
    QByteArray epoch; ///< changes when the node takes a slot from a node with a later epoch
};

/// Reads the line `myself` of a CLUSTER NODES reply. Empty if the reply has no such line. Any thread.
[[nodiscard]] std::optional<OwnSlots> ownSlotsOf(QByteArrayView clusterNodes);

/// The slots from `first` to `last`, both included, that exist.
[[nodiscard]] SlotSet slotRange(qint64 first, qint64 last);

} // namespace lockscope
