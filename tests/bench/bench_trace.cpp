// SPDX-License-Identifier: GPL-3.0-or-later

// Throughput and peak memory of the trace analysis, from MONITOR bytes to the report. An argument sets the lines per
// workload (default 3,000,000).
#include "bench/benchreport.h"
#include "support/monitorcapture.h"
#include "trace/analysis/traceanalysis.h"

#include <QCoreApplication>
#include <QCryptographicHash>

#include <cmath>
#include <ctime>

#include <sys/resource.h>

using namespace lockscope;

namespace {

QByteArray tokenOf(int number)
{
    return QCryptographicHash::hash(QByteArray::number(number), QCryptographicHash::Md5).toHex();
}
QByteArray clientOf(int number) { return "10.0.3." + QByteArray::number(number % 50) + ":40000"; }

/// One acquisition with a refused attempt, a renewal and a release: 8 lines.
template <int keyCount> void addLockCycle(MonitorCapture& capture, int step)
{
    const QByteArray key = "lock:order:" + QByteArray::number(step % keyCount);
    capture.setNx(clientOf(step), key, tokenOf(step));
    capture.setNx(clientOf(step + 1), key, tokenOf(-step));
    capture.extend(clientOf(step), key, tokenOf(step));
    capture.release(clientOf(step), key, tokenOf(step));
}

void addCacheTraffic(MonitorCapture& capture, int step)
{
    for (int i = 0; i < 72; ++i) {
        const QByteArray key = "cache:page:" + QByteArray::number(step * 72 + i);
        capture.command(clientOf(i),
            i % 4 == 0 ? QByteArrayList { "SET", key, QByteArray(200, 'x'), "EX", "60" }
                       : QByteArrayList { "GET", key });
    }
    addLockCycle<1000>(capture, step);
}

/// The worst case for memory: every line has a new lock and a new connection, and nothing is released.
void addEndlessLock(MonitorCapture& capture, int step)
{
    capture.setNx(
        "10.1.0.1:" + QByteArray::number(step), "lock:job:" + QByteArray::number(step), tokenOf(step), 3'600'000);
}

bool measure(const char* name, void (*addStep)(MonitorCapture&, int), qint64 lines, double leastRate)
{
    TraceAnalysis analysis;
    NodeTrace& node = analysis.addNode();
    MonitorCapture capture;
    std::clock_t ticks = 0;
    for (int step = 0; node.lines() < lines;) {
        while (capture.text().size() < 256 * 1024) {
            addStep(capture, ++step);
            capture.wait(0.1);
        }
        const QByteArray chunk = capture.take();
        ticks -= std::clock();
        node.feed(chunk);
        ticks += std::clock();
    }
    ticks -= std::clock();
    node.finish();
    const TraceReport report = analysis.report();
    ticks += std::clock();
    rusage usage {};
    ::getrusage(RUSAGE_SELF, &usage);
    return bench::report(name,
        { { QStringLiteral("lines"), node.lines() }, { QStringLiteral("bytes"), node.bytes() },
            { QStringLiteral("locks"), report.locks.size() } },
        { { "lines per CPU second", std::round(double(node.lines()) * CLOCKS_PER_SEC / double(ticks)), leastRate,
              bench::Goal::Kind::AtLeast },
            { "peak resident MB", std::round(double(usage.ru_maxrss) * 1024 / 1e6), 100 } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const qint64 lines = QCoreApplication::arguments().value(1, QStringLiteral("3000000")).toLongLong();
    bool isMet = measure("trace: 90% cache commands", addCacheTraffic, lines, 680'000);
    isMet = measure("trace: lock commands only, 1,000 keys", addLockCycle<1000>, lines, 200'000) && isMet;
    isMet = measure("trace: lock commands only, a new key for every hold", addLockCycle<1'000'000'000>, lines, 120'000)
        && isMet;
    // The safety check admits a faster server. A trace of such traffic falls behind, and then stops.
    isMet = measure("trace: a new lock and connection on every line", addEndlessLock, lines, 24'000) && isMet;
    return isMet ? 0 : 1;
}
