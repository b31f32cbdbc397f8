// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/topology/ownslots.h"

namespace lockscope {

/// The cluster slots whose keys a listing is certain to have seen. SCAN returns only the keys that stay on a node for
/// the whole scan, so a key that migrates can be missed on both of its nodes. A value without I/O.
class SlotCoverage {
public:
    /// One master's slots before the start and after the end of its scan.
    struct Scan {
        OwnSlots before;
        OwnSlots after;
    };

    explicit SlotCoverage(const SlotSet& wanted = {})
        : m_missing(wanted)
    {
    }

    /// Adds scans that ran together. All of them must have started after those of the previous round had ended.
    void addRound(const std::vector<Scan>& scans);
    [[nodiscard]] bool isComplete() const { return m_missing.none(); }
    /// Whether a master with these slots can have keys that no scan has returned.
    [[nodiscard]] bool needsScan(const OwnSlots& master) const;

private:
    SlotSet m_missing;
    SlotSet m_scannedAtSource; // only the keys that have left the slot's owner are missing
};

} // namespace lockscope
