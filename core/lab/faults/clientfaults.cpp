// SPDX-License-Identifier: GPL-3.0-or-later

// What befalls clients: a stop of the world, death, a clock that jumps, a broken connection.
#include "lab/faults/faultlist.h"
#include "lab/model/labtime.h"
#include "lab/model/schedule.h"

namespace lockscope {

namespace {

quint32 victimOf(const FaultContext& context, const FaultOccurrence& occurrence, int which)
{
    const quint64 number = occurrence.number * 1000 + quint64(which);
    return schedule::victim(context.config(), occurrence.fault, number, quint32(context.config().clients));
}

/// With an adapter, the worker chooses among the clients that hold a lock.
qint32 markedVictim(const FaultContext& context, quint32 victim)
{
    return context.config().usesAdapter() ? -1 : qint32(victim);
}

class PauseClientFault final : public Fault {
public:
    using Fault::Fault;
    void begin(FaultContext& context, const FaultOccurrence& occurrence) const override
    {
        for (int i = 0; i < occurrence.count("clients", 1); ++i) {
            const quint32 victim = victimOf(context, occurrence, i);
            context.pauseClient(victim, occurrence.lengthNs);
            occurrence.mark.client = markedVictim(context, victim);
        }
    }
};

class CrashClientFault final : public Fault {
public:
    using Fault::Fault;
    void begin(FaultContext& context, const FaultOccurrence& occurrence) const override
    {
        for (int i = 0; i < occurrence.count("clients", 1); ++i) {
            const quint32 victim = victimOf(context, occurrence, i);
            context.crashClient(victim, occurrence.lengthNs);
            occurrence.mark.client = markedVictim(context, victim);
        }
    }
};

class ClockJumpFault final : public Fault {
public:
    using Fault::Fault;
    void begin(FaultContext& context, const FaultOccurrence& occurrence) const override
    {
        context.jumpClocks(jump(context, occurrence));
    }
    void end(FaultContext& context, const FaultOccurrence& occurrence) const override
    {
        context.jumpClocks(-jump(context, occurrence));
    }

private:
    static qint64 jump(const FaultContext& context, const FaultOccurrence& occurrence)
    {
        return occurrence.duration("by", -2 * context.config().ttl).count() * millisecond;
    }
};

class KillConnectionFault final : public Fault {
public:
    using Fault::Fault;
    void begin(FaultContext& context, const FaultOccurrence& occurrence) const override
    {
        context.killConnections(victimOf(context, occurrence, 0));
    }
};

} // namespace

std::unique_ptr<Fault> makePauseClientFault()
{
    FaultFacts facts;
    facts.name = "pause-client";
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress",
        "pauses a client inside its critical section, like a GC pause (default duration: twice the TTL)");
    facts.usualLength = -1ms;
    facts.parameters = { { "clients", false } };
    facts.onset = FaultFacts::Onset::ClientHit;
    return std::make_unique<PauseClientFault>(std::move(facts));
}

std::unique_ptr<Fault> makeCrashClientFault()
{
    FaultFacts facts;
    facts.name = "crash-client";
    facts.summary = QT_TRANSLATE_NOOP(
        "lockscope::Stress", "crashes a client immediately after it acquires a lock (default: for=1s)");
    facts.usualLength = 1s;
    facts.parameters = { { "clients", false } };
    facts.onset = FaultFacts::Onset::ClientHit;
    return std::make_unique<CrashClientFault>(std::move(facts));
}

std::unique_ptr<Fault> makeClockJumpFault()
{
    FaultFacts facts;
    facts.name = "clock-jump";
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress",
        "shifts the simulated clocks of all clients by the offset in by= for the duration in for= (default: back by "
        "twice the TTL, for the rest of the run)");
    facts.parameters = { { "by", true } };
    return std::make_unique<ClockJumpFault>(std::move(facts));
}

std::unique_ptr<Fault> makeKillConnectionFault()
{
    FaultFacts facts;
    facts.name = "kill-connection";
    facts.summary = QT_TRANSLATE_NOOP("lockscope::Stress", "closes a connection while commands are in flight");
    facts.isInstant = true;
    return std::make_unique<KillConnectionFault>(std::move(facts));
}

} // namespace lockscope
