// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/singleserver.h"
#include "lab/strategies/strategies.h"

namespace lockscope {

std::unique_ptr<Strategy> makeSetNxStrategy()
{
    StrategyFacts facts;
    facts.name = "set-nx";
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress", "SET NX PX, released by compare-and-delete");
    facts.promises = QT_TRANSLATE_NOOP("lockscope::Stress",
        "one holder at a time, as long as the server keeps its data and every section finishes within its lease");
    facts.doesNot = QT_TRANSLATE_NOOP(
        "lockscope::Stress", "stop a holder that was paused past its lease, or survive the loss of the key");
    facts.demonstration = "--clients 16 --keys 4 --ttl 300 --hold 5..20 --fault pause-client:every=1s,for=800ms";
    return std::make_unique<SingleServerStrategy>(facts);
}

} // namespace lockscope
