// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/discovery.h"

#include "base/text/plural.h"

#include <QCoreApplication>

namespace lockscope {

Coverage coverageOf(const DiscoveryReport& report)
{
    Coverage coverage = Coverage::complete();
    if (report.isCutShort)
        coverage.add({ BlindSpot::Kind::ScanUnfinished,
            QCoreApplication::translate("lockscope::Coverage",
                "the search reached its limit and stopped after reading %n keys", nullptr,
                pluralCount(report.keysRead)) });
    for (const BlindSpot& spot : coverageOf(report.server).blindSpots()) {
        if (spot.kind != BlindSpot::Kind::ScanUnfinished || (!report.isCutShort && report.server.unreadable == 0))
            coverage.add(spot);
    }
    if (report.longLockNames > 0)
        coverage.add({ BlindSpot::Kind::LongKeys,
            QCoreApplication::translate("lockscope::Coverage", "%n keys were not read because their names are too long",
                nullptr, pluralCount(report.longLockNames)) });
    if (report.movedKeys > 0)
        coverage.add({ BlindSpot::Kind::SlotMove,
            QCoreApplication::translate("lockscope::Coverage", "some keys moved to another node during the scan") });
    if (report.isOneOfQuorum)
        coverage.add({ BlindSpot::Kind::PartialDeployment,
            QCoreApplication::translate("lockscope::Coverage", "only one master in the quorum was scanned"), false });
    return coverage;
}

} // namespace lockscope
