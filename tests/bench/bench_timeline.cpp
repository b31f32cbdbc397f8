// SPDX-License-Identifier: GPL-3.0-or-later
// The time line with a million holds in 40 lanes: what a picture costs while it is zoomed and moved, and the memory.
// Usage: bench_timeline [holds]
#include "bench/benchreport.h"
#include "past/timeline.h"

#include <QApplication>
#include <QTest>

#include <random>

using namespace lockscope;
using bench::elapsedMs;

namespace {

constexpr int lanes = 40;
constexpr qint64 dayMs = 24LL * 3600 * 1000;
constexpr qint64 beginMs = 1'700'000'000'000;

/// A day in which each lock is held and free by turns, and waited for now and then.
SharedHistory busyDay(size_t holds)
{
    std::mt19937 random(1);
    auto history = std::make_shared<LockHistory>();
    history->firstMs = beginMs;
    history->lastMs = beginMs + dayMs;
    for (int i = 0; i < lanes; ++i)
        history->locks.push_back({ 0, 0, KeyType::String, "lock:stock:" + QByteArray::number(i), "plain" });
    history->intervals.reserve(holds);
    const qint64 stride = std::max<qint64>(2, dayMs * lanes / qint64(holds));
    for (size_t i = 0; i < holds; ++i) {
        HeldInterval held;
        held.lock = quint32(i % lanes);
        held.holder = 1 + quint32(random() % 200);
        held.fromMs = beginMs + qint64(i / lanes) * stride;
        held.untilMs = held.fromMs + 1 + qint64(random() % quint32(stride));
        held.ended = HoldEnd::Released;
        history->intervals.push_back(held);
        if (i % 50 == 0)
            history->waits.push_back({ held.lock, 1, held.fromMs, held.fromMs + 1 });
    }
    return history;
}

} // namespace

int main(int argc, char** argv)
{
    if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    const size_t holds = argc > 1 ? QByteArray(argv[1]).toUInt() : 1'000'000;
    Timeline timeline;
    timeline.resize(1600, 28 + lanes * 20);
    timeline.setFolded(false);
    timeline.show();
    QElapsedTimer loading;
    loading.start();
    timeline.setHistory(busyDay(holds));
    while (timeline.lanes().isEmpty())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    const double loadedMs = elapsedMs(loading);
    std::vector<double> frames;
    // From the whole day down to milliseconds and back, and along it.
    timeline.showAll();
    for (int i = 0; i < 200; ++i) {
        if (i % 2 == 0)
            timeline.axis().zoom(i < 100 ? 0.75 : 1 / 0.75, 0.4);
        else
            timeline.axis().pan(i % 4 == 1 ? 0.01 : -0.01);
        QElapsedTimer frame;
        frame.start();
        timeline.viewport()->repaint();
        frames.push_back(elapsedMs(frame));
    }
    std::vector<double> wholeDay;
    timeline.showAll();
    for (int i = 0; i < 50; ++i) {
        timeline.axis().pan(i % 2 == 0 ? -0.01 : 0.01);
        QElapsedTimer frame;
        frame.start();
        timeline.viewport()->repaint();
        wholeDay.push_back(elapsedMs(frame));
    }
    const bool isMet = bench::report("R6 time line",
        { { QStringLiteral("holds"), qint64(holds) }, { QStringLiteral("lanes"), lanes },
            { QStringLiteral("loading_ms"), loadedMs }, { QStringLiteral("p99_ms"), bench::percentile(frames, 0.99) } },
        { { "median frame ms", bench::median(frames), 16 },
            { "median frame of the whole day ms", bench::median(wholeDay), 16 },
            { "memory MB", bench::residentMb(), 150 } });
    return isMet ? 0 : 1;
}
