// SPDX-License-Identifier: GPL-3.0-or-later
// What encoding a recording costs, how large it is, and how long its queries take. bench_record.py measures the whole
// recorder.
#include "bench/benchreport.h"
#include "families/familyregistry.h"
#include "recording/deltawriter.h"
#include "recording/holdstatistics.h"
#include "recording/recordingcut.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTemporaryDir>

#include <cmath>
#include <ctime>

using namespace lockscope;

namespace {

constexpr qint64 startMs = 1'700'000'000'000;
constexpr int perSecond = 10'000;

/// Locks that are acquired and released in turn, told sixty times a second.
class Crowd {
public:
    explicit Crowd(int size)
        : m_locks(size_t(size))
        , m_generations(size_t(size))
    {
    }
    LockDelta next(int events, qint64 atMs)
    {
        LockDelta delta;
        delta.status.link = LinkState::Ready;
        delta.status.completeness.complete = true;
        for (int i = 0; i < events; ++i) {
            const auto slot = quint32(m_random.bounded(int(m_locks.size())));
            SharedLock& lock = m_locks[slot];
            LockEvent event;
            event.atMs = atMs;
            event.hasToken = true;
            event.family = m_plain;
            event.key = "lock:orders:" + QByteArray::number(slot);
            if (lock) {
                event.kind = LockEventKind::Released;
                event.id = lock->id;
                event.token = lock->token;
                delta.removed.push_back(lock->id);
                std::erase_if(delta.changed, [&](const SharedLock& other) { return other->id == lock->id; });
                lock = {};
            } else {
                LockRecord record;
                record.id = { slot, ++m_generations[slot] };
                record.key = event.key;
                record.token
                    = QByteArray::number(m_random.generate64(), 16) + QByteArray::number(m_random.generate64(), 16);
                record.family = m_plain;
                record.confidence = 0.9F;
                record.firstSeen = record.acquiredAt = record.verifiedAt = pastTime(atMs);
                record.deadline = pastTime(atMs + 30'000);
                record.lease = Milliseconds(30'000);
                event.kind = LockEventKind::Acquired;
                event.id = record.id;
                event.token = record.token;
                lock = SharedLock(std::move(record));
                delta.changed.push_back(lock);
            }
            delta.events.push_back(event);
        }
        return delta;
    }

private:
    std::vector<SharedLock> m_locks;
    std::vector<quint32> m_generations;
    QRandomGenerator m_random { 1 };
    const FamilyId m_plain = FamilyRegistry::instance().byName("plain");
};

/// In CPU time: nothing waits for a disk here, and what else the machine does is not measured.
template <typename Task> double timed(const Task& task)
{
    const double before = bench::threadCpuSeconds();
    task();
    return (bench::threadCpuSeconds() - before) * 1000;
}

/// What a person waits for: the median of some times.
template <typename Task> double waited(const Task& task)
{
    std::vector<double> times;
    for (int i = 0; i < 9; ++i) {
        QElapsedTimer timer;
        timer.start();
        task();
        times.push_back(double(timer.nsecsElapsed()) / 1e6);
    }
    return bench::percentile(times, 0.5);
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const int events = qMax(1'000'000, qEnvironmentVariableIntValue("LOCKSCOPE_BENCH_EVENTS"));
    QTemporaryDir folder;
    folder.setAutoRemove(!qEnvironmentVariableIsSet("LOCKSCOPE_BENCH_KEEP"));
    const QString file = folder.filePath(QStringLiteral("bench.lockrec"));
    auto segments = SegmentWriter::open(file, { 0, Milliseconds(0) }, startMs);
    if (!segments)
        return 1;
    TokenSource tokens;
    DeltaWriter writer(tokens);
    writer.writeTo(std::move(*segments));
    Crowd crowd(20'000);
    constexpr int frames = 60;
    qint64 atMs = startMs;
    double cpu = 0;
    for (int written = 0, frame = 1; written < events; written += perSecond / frames, ++frame) {
        atMs = startMs + frame * 1000LL / frames;
        const LockDelta delta = crowd.next(perSecond / frames, atMs);
        const double before = bench::threadCpuSeconds();
        writer.write(delta, pastTime(atMs), atMs);
        if (frame % (frames / 5) == 0)
            writer.flush();
        if (frame % frames == 0)
            writer.tick(pastTime(atMs));
        cpu += bench::threadCpuSeconds() - before;
    }
    writer.flush();
    writer.tick(pastTime(atMs));
    const double bytes = double(writer.fileBytes()) / double(writer.events());
    writer.writeTo(nullptr);
    const double share = cpu / (double(atMs - startMs) / 1000) * 100;

    const qint64 middleMs = (startMs + atMs) / 2;
    std::vector<double> tables;
    for (int i = 0; i < 20; ++i) {
        tables.push_back(timed([&] {
            Result<Recording> recording = Recording::open(file);
            (void)recording->at(startMs + (atMs - startMs) * (i + 1) / 21);
        }));
    }
    Result<Recording> recording = Recording::open(file);
    HistoryQuery million;
    million.sinceMs = std::max(startMs, middleMs - 50'000);
    million.untilMs = million.sinceMs + 100'000;
    LockHistory history;
    const double all = waited([&] { history = historyOf(*recording, million); });
    const auto summed = [&](HistoryGrouping grouping) {
        return waited([&] { (void)longestFirst(statisticsOf(history, grouping)); });
    };
    const double byLock = summed(HistoryGrouping::Lock);
    const double byPrefix = summed(HistoryGrouping::Prefix);
    const double byHolder = summed(HistoryGrouping::Holder);
    HistoryQuery one = million;
    one.key = "lock:orders:42";
    const double single = waited([&] { (void)historyOf(*recording, one); });
    CutOptions cut;
    cut.wanted.sinceMs = middleMs - 10'000;
    cut.wanted.untilMs = middleMs + 10'000;
    const double cutting = timed([&] { (void)cutRecording(*recording, cut, folder.filePath(QStringLiteral("cut"))); });

    const bool met = bench::report("flight recorder",
        { { QStringLiteral("events"), events }, { QStringLiteral("intervals"), qint64(history.intervals.size()) } },
        { { "R1 percent of a core at 10 000 events/s", share, 15 }, { "R12 bytes an event", bytes, 24 },
            { "R3 ms to the table of a moment, the slowest of 20", bench::percentile(tables, 1), 300 },
            { "R16 ms to the history of one lock in 10^6 events", single, 200 },
            { "R16 ms to all holds in 10^6 events and their sums by lock", all + byLock, 550 },
            { "R16 the same by prefix", all + byPrefix, 540 }, { "R16 the same by holder", all + byHolder, 630 },
            { "R11 ms to cut out 200 000 events", cutting, 2000 } });
    return met ? 0 : 1;
}
