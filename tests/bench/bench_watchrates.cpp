// SPDX-License-Identifier: GPL-3.0-or-later
// The rates at which a watch loads its server: the peak read rate of a scan relative to its budget, the commands per
// second of an idle watch, and the share of a burst of events that needs no read of its own.
#include "bench/benchreport.h"
#include "redis/serverfacts.h"
#include "support/watchfixture.h"

#include <QCoreApplication>
#include <QTest>

using namespace lockscope;

namespace {

constexpr int patienceMs = 60'000;

qint64 valueReads(WatchFixture& fixture)
{
    const QByteArray calls = infoField(fixture.run({ "INFO", "commandstats" }).text, "cmdstat_getrange");
    return calls.split(',').first().mid(qsizetype(qstrlen("calls="))).toLongLong();
}

/// The most reads above the budget in any period of a scan, in seconds of that budget.
double largestBurst()
{
    constexpr int rate = 5000;
    WatchFixture fixture;
    fixture.run({ "EVAL", "for i = 1, 20000 do redis.call('SET', 'k' .. i, 't' .. i, 'PX', 600000) end", "0" });
    WatchOptions options = WatchFixture::allKeys();
    options.verifyRate = rate;

    struct Sample {
        qint64 beforeMs;
        qint64 reads;
        qint64 afterMs;
    };
    std::vector<Sample> samples;
    QElapsedTimer clock;
    clock.start();
    fixture.watch(options);
    const auto sampleUntilComplete = [&] {
        samples.push_back({ clock.elapsed(), valueReads(fixture), clock.elapsed() });
        return fixture.isWhole();
    };
    if (!QTest::qWaitFor(sampleUntilComplete, patienceMs) || samples.back().reads == 0)
        return bench::notMeasured;

    double largest = 0;
    for (auto from = samples.begin(); from != samples.end(); ++from) {
        for (auto to = from + 1; to != samples.end(); ++to) {
            const double seconds = double(to->afterMs - from->beforeMs) / 1000;
            largest = std::max(largest, double(to->reads - from->reads) / rate - seconds);
        }
    }
    return largest;
}

/// With 12 visible locks among 300 other keys.
double idleCommandsPerSecond(ListenChoice listen)
{
    WatchFixture fixture;
    fixture.run({ "EVAL",
        "for i = 10, 21 do redis.call('SET', 'lock:order:' .. i, ARGV[1] .. i, 'PX', 3600000) end "
        "for i = 1, 150 do redis.call('SET', 'page:' .. i, 'text ' .. i) redis.call('HSET', 'user:' .. i, 'a', i) end",
        "0", "f47ac10b-58cc-4372-a567-0e02b2c3d4" });
    WatchOptions options;
    options.listen = listen;
    fixture.watch(options);
    if (!QTest::qWaitFor([&] { return fixture.isWhole() && fixture.mirror().size() == 12; }, patienceMs))
        return bench::notMeasured;

    std::vector<LockId> visible;
    for (const QList<LockRecord> records = fixture.mirror().locks(); const LockRecord& record : records)
        visible.push_back(record.id);
    fixture.engine().setVisibleLocks(visible);

    const auto awaitScans = [&fixture](quint32 count) {
        const quint32 last = fixture.engine().status().completeness.pass + count;
        return QTest::qWaitFor([&] { return fixture.engine().status().completeness.pass >= last; }, patienceMs);
    };
    if (!awaitScans(2))
        return bench::notMeasured;

    QElapsedTimer clock;
    clock.start();
    fixture.run({ "CONFIG", "RESETSTAT" });
    if (!awaitScans(4))
        return bench::notMeasured;
    const double commands = infoField(fixture.run({ "INFO", "stats" }).text, "total_commands_processed").toDouble();
    return commands * 1000 / bench::elapsedMs(clock);
}

double mergedShareOfBurst()
{
    constexpr quint64 events = 10'000; // two for each SET
    WatchFixture fixture;
    fixture.watch();
    if (!QTest::qWaitFor([&] { return fixture.isWhole(); }, patienceMs))
        return bench::notMeasured;

    fixture.run({ "EVAL", "for i = 1, 5000 do redis.call('SET', 'k', 't' .. i, 'PX', 600000 + i) end", "0" });
    if (!QTest::qWaitFor([&] { return fixture.engine().status().eventsTotal == events; }, patienceMs))
        return bench::notMeasured;
    return double(fixture.engine().status().eventsMerged) / events;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const bool met = bench::report("rates of a watch", {},
        { { "largest burst of a scan, in seconds of its budget", largestBurst(), 0.2 },
            { "idle commands per second, notifications", idleCommandsPerSecond(ListenChoice::Notifications), 20 },
            { "idle commands per second, tracking", idleCommandsPerSecond(ListenChoice::Tracking), 20 },
            { "merged share of a burst of events", mergedShareOfBurst(), 0.9, bench::Goal::Kind::AtLeast } });
    return met ? 0 : 1;
}
