// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/singleserver.h"
#include "lab/strategies/strategies.h"

namespace lockscope {

namespace {

/// Answers the fencing token (1 or more), or -1 - the TTL that the holder has left.
const LuaScript& labFencedAcquireScript()
{
    static const LuaScript script(
        R"(if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return redis.call('INCR', KEYS[2]) end
return -1 - math.max(redis.call('PTTL', KEYS[1]), 0))");
    return script;
}

class FencedStrategy final : public SingleServerStrategy {
public:
    using SingleServerStrategy::SingleServerStrategy;
    [[nodiscard]] std::vector<const LuaScript*> scripts() const override
    {
        std::vector<const LuaScript*> all = SingleServerStrategy::scripts();
        all.push_back(&labFencedAcquireScript());
        return all;
    }

protected:
    void acquire(LockSession& session) const override
    {
        session.sendScript(LockPhase::Acquire, 0, firstStep, labFencedAcquireScript(),
            { session.key(), session.fenceKey(), session.token(), session.ttlText() }, 2);
    }
    [[nodiscard]] LockOutcome judge(LockPhase phase, const LockAnswer& answer) const override
    {
        LockOutcome outcome = SingleServerStrategy::judge(phase, answer);
        if (phase == LockPhase::Acquire && outcome.kind == LockOutcome::Kind::Done)
            outcome.fence = answer.integer;
        return outcome;
    }
};

} // namespace

std::unique_ptr<Strategy> makeFencedStrategy()
{
    StrategyFacts facts;
    facts.name = "fenced";
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress", "issues an increasing fencing token with each acquisition");
    facts.promises = QT_TRANSLATE_NOOP("lockscope::Stress",
        "writes from a holder whose lock has expired are blocked, as long as the protected resource rejects older "
        "tokens");
    facts.doesNot = QT_TRANSLATE_NOOP("lockscope::Stress",
        "prevent two clients from running concurrently or tolerate the loss of the fencing counter");
    facts.isFenced = true;
    facts.demonstration = "--clients 16 --keys 4 --ttl 300 --hold 5..20 --fault pause-client:every=1s,for=800ms";
    return std::make_unique<FencedStrategy>(facts);
}

} // namespace lockscope
