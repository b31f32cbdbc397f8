// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/singleserver.h"
#include "lab/strategies/strategies.h"

namespace lockscope {

std::unique_ptr<Strategy> makeUnsafeShortTtlStrategy()
{
    StrategyFacts facts;
    facts.name = "unsafe-short-ttl";
    facts.summary = QT_TRANSLATE_NOOP(
        "lockscope::Stress", "works like set-nx, but the lock is never renewed and expires before the work finishes");
    facts.promises = QT_TRANSLATE_NOOP("lockscope::Stress", "no protection after the lock expires");
    facts.doesNot = QT_TRANSLATE_NOOP("lockscope::Stress",
        "protect work that outlasts the lock (once the lock expires, another client can enter the critical section)");
    facts.isSafe = false;
    facts.ttlDivisor = 10;
    facts.demonstration = "--clients 8 --keys 2 --ttl 200 --hold 30..60 --retry 5..20";
    return std::make_unique<SingleServerStrategy>(facts);
}

} // namespace lockscope
