// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "support/steppedclock.h"
#include "support/watchfixture.h"

#include <QTest>

#include <concepts>
#include <utility>

namespace lockscope {

/// A watch of a real server whose clock advances only while the watch and the server have nothing left to do. Budgets,
/// intervals and round trips are therefore the same on every machine. The watch's timers still run in real time, and
/// its clock never gets ahead of them, except by skip().
class SteppedWatch {
public:
    /// A budget can save up its reads for this long.
    static constexpr Milliseconds stepLength { 50 };

    /// The server's own clock would seem to jump, so the watch may not read it.
    SteppedWatch() { m_fixture.run({ "ACL", "SETUSER", "default", "-time" }); }

    void start(const WatchOptions& options) { m_fixture.watch(options, false, m_clock); }
    [[nodiscard]] WatchFixture& fixture() { return m_fixture; }
    [[nodiscard]] const WatchStatus& status() { return m_fixture.engine().status(); }
    [[nodiscard]] SteadyTime now() const { return m_clock.now(); }

    /// Advances the clock without a turn of the event loop.
    void skip(Milliseconds time) { m_clock.advance(time); }

    void step()
    {
        finishExchanges();
        m_clock.advance(stepLength);
        QTest::qWait(int(stepLength.count()));
        finishExchanges();
    }

    /// Returns false if the condition is not met within `limit` by the watch's clock.
    [[nodiscard]] bool stepUntil(std::predicate auto isMet, Milliseconds limit)
    {
        const SteadyTime end = now() + limit;
        while (!isMet()) {
            if (now() >= end)
                return false;
            step();
        }
        return true;
    }

private:
    /// Returns once the watch has sent what its budget allows, and has handled the replies and notifications.
    void finishExchanges()
    {
        // A reply causes further commands only in a later turn of the event loop, which writes them in yet another.
        constexpr int quietTurnsNeeded = 3;
        quint64 latest = activity();
        for (int quietTurns = 0; quietTurns < quietTurnsNeeded;) {
            m_fixture.run({ "PING" }); // the server has then run what the watch has written
            QCoreApplication::processEvents();
            const quint64 earlier = std::exchange(latest, activity());
            quietTurns = latest == earlier ? quietTurns + 1 : 0;
        }
    }

    /// A number that changes whenever the watch communicates.
    [[nodiscard]] quint64 activity()
    {
        const TrafficCounters traffic = m_fixture.engine().trafficTo(m_fixture.server().spec().endpoint());
        return traffic.commands + traffic.bytesSent + traffic.bytesReceived + status().eventsTotal;
    }

    SteppedClock m_clock;
    WatchFixture m_fixture;
};

} // namespace lockscope
