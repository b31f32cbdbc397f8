// SPDX-License-Identifier: GPL-3.0-or-later
// How long a list of 50 000 locks takes at the pace that people get without asking, and how much longer others wait for
// the server meanwhile: single GETs of a client of its own, while we list, and while one socket goes through the same
// keys by bare SCAN again and again for as long. In pairs on one server, medians.
#include "bench/benchreport.h"
#include "bench/otherclient.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "watch/watchengine.h"

#include <QCoreApplication>

#include <cmath>
#include <thread>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int locks = 50'000;
constexpr int pairs = 10;
/// Of one call: a tenth of a millisecond of the server's time.
constexpr const char* bareCount = "100";

/// Seconds; nothing if it did not show all.
double list(const SandboxServer& server)
{
    QElapsedTimer timer;
    timer.start();
    WatchOptions options;
    options.follow = false;
    options.keepEvents = false;
    WatchEngine engine(server.spec(), std::make_shared<CommandGate>(true), options);
    QObject::connect(&engine, &WatchEngine::passCompleted, qApp, [] { qApp->exit(0); });
    QObject::connect(&engine, &WatchEngine::failed, qApp, [] { qApp->exit(1); });
    engine.start();
    const bool isWhole = qApp->exec() == 0 && engine.snapshot().locks.size() == size_t(locks);
    return isWhole ? bench::elapsedMs(timer) / 1000 : bench::notMeasured;
}

void scanFor(const SandboxServer& server, double seconds)
{
    QElapsedTimer timer;
    timer.start();
    BlockingClient client(server.socketPath());
    QByteArray cursor = "0";
    while (bench::elapsedMs(timer) < seconds * 1000 && client.isConnected())
        cursor = client.run({ "SCAN", cursor, "COUNT", bareCount }).items.value(0).text;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    auto server = SandboxServer::start();
    if (!server)
        return 1;
    BlockingClient client((*server)->socketPath());
    client.run({ "EVAL",
        "for i = 1, ARGV[1] do redis.call('SET', 'lock:order:' .. i, string.format('%032x', i * 7919), 'PX', 3600000) "
        "end",
        "0", QByteArray::number(locks) });
    const QString socket = (*server)->socketPath();
    std::vector<double> times;
    std::vector<double> idle;
    std::vector<double> listing;
    std::vector<double> scanning;
    std::vector<double> more;
    for (int pair = 0; pair < pairs; ++pair) {
        bench::OtherClient besideList(socket);
        const double seconds = list(**server);
        if (std::isnan(seconds)) {
            [[maybe_unused]] const auto waits = besideList.end();
            return 1;
        }
        listing.push_back(bench::percentile(besideList.end(), 0.99));
        times.push_back(seconds);
        bench::OtherClient besideScan(socket);
        scanFor(**server, seconds);
        scanning.push_back(bench::percentile(besideScan.end(), 0.99));
        more.push_back(listing.back() - scanning.back());
        bench::OtherClient alone(socket);
        std::this_thread::sleep_for(500ms);
        idle.push_back(bench::percentile(alone.end(), 0.99));
    }
    const bool met = bench::report("list of 50 000 locks at the usual pace",
        { { QStringLiteral("other_p99_ms_alone"), bench::median(idle) },
            { QStringLiteral("other_p99_ms_list"), bench::median(listing) },
            { QStringLiteral("other_p99_ms_bare_scan"), bench::median(scanning) } },
        { { "seconds", bench::median(times), 2 },
            { "others wait longer than for bare SCAN, p99 in ms", bench::median(more), 0.74 } });
    return met ? 0 : 1;
}
