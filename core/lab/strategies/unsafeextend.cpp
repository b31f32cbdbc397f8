// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/singleserver.h"
#include "lab/strategies/strategies.h"

namespace lockscope {

namespace {

class UnsafeExtendStrategy final : public SingleServerStrategy {
public:
    using SingleServerStrategy::SingleServerStrategy;

protected:
    void renew(LockSession& session) const override
    {
        session.send(LockPhase::Renew, 0, firstStep, { "PEXPIRE", session.key(), session.ttlText() });
    }
    [[nodiscard]] LockOutcome judge(LockPhase phase, const LockAnswer& answer) const override
    {
        LockOutcome outcome = SingleServerStrategy::judge(phase, answer);
        outcome.comparedToken = phase != LockPhase::Renew;
        return outcome;
    }
};

} // namespace

std::unique_ptr<Strategy> makeUnsafeExtendStrategy()
{
    StrategyFacts facts;
    facts.name = "unsafe-extend";
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress",
        "renews the lock with PEXPIRE without checking the token, and sends one more renewal after releasing it");
    facts.promises = QT_TRANSLATE_NOOP("lockscope::Stress", "mutual exclusion, provided that no renewal is late");
    facts.doesNot = QT_TRANSLATE_NOOP("lockscope::Stress",
        "check the token when renewing (a previous holder can extend the new holder's lease and keep working)");
    facts.isSafe = false;
    facts.alwaysRenews = true;
    facts.renewsAfterRelease = true;
    facts.demonstration = "--clients 8 --keys 2 --ttl 90 --hold 20..60 --retry 1..5";
    return std::make_unique<UnsafeExtendStrategy>(facts);
}

} // namespace lockscope
