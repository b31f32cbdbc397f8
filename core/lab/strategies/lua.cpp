// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/singleserver.h"
#include "lab/strategies/strategies.h"

namespace lockscope {

namespace {

/// Answers 1, or -1 - the TTL that the holder has left.
const LuaScript& luaAcquireScript()
{
    static const LuaScript script(R"(if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 1 end
return -1 - math.max(redis.call('PTTL', KEYS[1]), 0))");
    return script;
}

class LuaStrategy final : public SingleServerStrategy {
public:
    using SingleServerStrategy::SingleServerStrategy;
    [[nodiscard]] std::vector<const LuaScript*> scripts() const override
    {
        std::vector<const LuaScript*> all = SingleServerStrategy::scripts();
        all.push_back(&luaAcquireScript());
        return all;
    }

protected:
    void acquire(LockSession& session) const override
    {
        session.sendScript(LockPhase::Acquire, 0, firstStep, luaAcquireScript(),
            { session.key(), session.token(), session.ttlText() }, 1);
    }
};

} // namespace

std::unique_ptr<Strategy> makeLuaStrategy()
{
    StrategyFacts facts;
    facts.name = "lua";
    facts.summary = QT_TRANSLATE_NOOP(
        "lockscope::Stress", "acquires the lock with a script that returns the current holder's TTL");
    facts.promises = QT_TRANSLATE_NOOP(
        "lockscope::Stress", "this strategy is as safe as set-nx, and waiters are told the lock's remaining TTL");
    facts.doesNot = QT_TRANSLATE_NOOP("lockscope::Stress",
        "provide stronger guarantees than set-nx: the script is atomic, but a lock can still expire while it is in "
        "use");
    facts.demonstration = "--clients 16 --keys 4 --ttl 300 --hold 5..20 --fault pause-client:every=1s,for=800ms";
    return std::make_unique<LuaStrategy>(facts);
}

} // namespace lockscope
