// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/slotcoverage.h"

namespace lockscope {

void SlotCoverage::addRound(const std::vector<Scan>& scans)
{
    SlotSet scannedAtSource;
    for (const auto& [before, after] : scans) {
        const SlotSet stayed = (after.served & ~after.migrating) | after.importing;
        m_missing &= ~(before.importing & stayed & m_scannedAtSource);

        // A slot that has left and come back shows only in the epoch.
        if (before.epoch != after.epoch)
            continue;

        const SlotSet served = before.served & after.served;
        m_missing &= ~(served & ~before.migrating & ~after.migrating);
        scannedAtSource |= served;
    }
    m_scannedAtSource = scannedAtSource;
}

bool SlotCoverage::needsScan(const OwnSlots& master) const
{
    const SlotSet alreadyScanned = master.migrating & m_scannedAtSource;
    return (m_missing & (master.served | master.importing) & ~alreadyScanned).any();
}

} // namespace lockscope
