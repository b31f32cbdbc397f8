// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/singleserver.h"
#include "lab/strategies/strategies.h"

namespace lockscope {

std::unique_ptr<Strategy> makeSetNxStrategy()
{
    StrategyFacts facts;
    facts.name = "set-nx";
    facts.summary = QT_TRANSLATE_NOOP(
        "lockscope::Stress", "acquires the lock with SET NX PX, and releases it with an atomic compare-and-delete");
    facts.promises = QT_TRANSLATE_NOOP("lockscope::Stress",
        "only one client holds the lock at a time, as long as the server keeps its data and every holder finishes "
        "before its lock expires");
    facts.doesNot = QT_TRANSLATE_NOOP("lockscope::Stress",
        "protect against a paused holder that resumes after its lock has expired, or against the loss of the key");
    facts.demonstration = "--clients 16 --keys 4 --ttl 300 --hold 5..20 --fault pause-client:every=1s,for=800ms";
    return std::make_unique<SingleServerStrategy>(facts);
}

} // namespace lockscope
