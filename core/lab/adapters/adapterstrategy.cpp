// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterstrategy.h"

#include "lab/model/stressconfig.h"

// A slow pipe or a starved process must not cause a violation. A section therefore starts when the lab reads the grant,
// and ends before the lab requests the release. It is checked only until the later of its lease's earliest expiry and
// its planned end (hold time plus injected delays), both counted from the request. With renewals, the hold time counts
// only after a renewal fails. A grant that arrives after both times is a late grant. The linearizability check ignores
// refusals, because their meaning varies between libraries.

namespace lockscope {

namespace {

class AdapterStrategy final : public Strategy {
public:
    using Strategy::Strategy;

    void begin(LockPhase phase, LockSession& session) const override { session.callAdapter(phase); }
    void onAnswer(
        LockPhase phase, LockSession& session, int /*step*/, int /*node*/, const LockAnswer& answer) const override
    {
        if (answer.kind != LockAnswer::Kind::Ok)
            return session.finish(phase, answer.isFailed() ? LockOutcome::from(answer) : LockOutcome::refused());
        LockOutcome outcome;
        outcome.fence = answer.integer;
        session.finish(phase, outcome);
    }
    [[nodiscard]] std::vector<const LuaScript*> scripts() const override { return {}; }
};

StrategyFacts adapterStrategyFacts()
{
    StrategyFacts facts;
    facts.name = adapterStrategyName;
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress", "runs your own locking code, with one process per client");
    facts.promises = QT_TRANSLATE_NOOP("lockscope::Stress", "the guarantees depend on your lock library");
    facts.doesNot = QT_TRANSLATE_NOOP("lockscope::Stress", "support Cluster, TLS, SSH or the clock-jump fault");
    facts.usesQuorum = true;
    facts.mayRefuseFreeLock = true;
    facts.demonstration = "--clients 4 --keys 1 --ttl 1000 --hold 5..20 --retry 10..30 "
                          "--fault pause-client:at=1s,every=3s,for=2s";
    return facts;
}

} // namespace

const Strategy& adapterStrategy()
{
    static const AdapterStrategy strategy(adapterStrategyFacts());
    return strategy;
}

} // namespace lockscope
