// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/lockrecorder.h"

#include "base/files/savefile.h"
#include "base/progresslog.h"
#include "recording/announcements/announcementwriter.h"
#include "recording/recordertroubles.h"

namespace lockscope {

namespace {

constexpr auto writeInterval = 200ms; // what a kill may cost
constexpr auto tickInterval = 1000ms;
constexpr auto reopenInterval = 5000ms;
/// That wait for a slow disk: some 50 MB. The states of the locks are kept whatever comes.
constexpr size_t mostQueuedEvents = 200'000;
/// Longer than the stall at which the watch reports a gap.
constexpr auto longestRecorderPause = 6s;

/// Marks a period in which the process did not run, before a tick or an earlier delta can declare it recorded. The
/// watch reports the same period, but possibly only after a new segment has begun.
class RecorderPauses {
public:
    RecorderPauses(DeltaWriter& writer, const Clock& clock)
        : m_writer(writer)
        , m_ranAt(clock.now())
    {
    }

    void noteStatus(const WatchStatus& status) { m_status = status; }
    /// The process was running at `now`, which is `wallMs` on the wall clock.
    void noteRunning(SteadyTime now, qint64 wallMs)
    {
        const SteadyTime before = std::exchange(m_ranAt, std::max(m_ranAt, now));
        if (now - before <= longestRecorderPause || !m_status || m_status->gapOpen)
            return;
        LockDelta paused;
        paused.status = *m_status;
        paused.status.completeness.complete = false;
        paused.status.gapOpen = true;
        paused.status.gapSinceMs = wallMs - std::chrono::duration_cast<Milliseconds>(now - before).count();
        m_writer.write(paused, before, paused.status.gapSinceMs);
        paused.status = *m_status;
        m_writer.write(paused, now, wallMs);
    }

private:
    DeltaWriter& m_writer;
    SteadyTime m_ranAt;
    std::optional<WatchStatus> m_status;
};

} // namespace

LockRecorder::LockRecorder(const RecordingOptions& options, std::function<void()> told, const Clock& clock)
    : m_options(options)
    , m_told(std::move(told))
    , m_clock(clock)
    , m_tokens(options.tokenPrefix)
    , m_writer(m_tokens)
{
    if (!options.watched.isEverything())
        m_writer.setScope({ { { options.watched, false } }, false });
    m_status.file = options.file;
    m_status.sinceMs = clock.wallNow().toMSecsSinceEpoch();
}

Result<std::unique_ptr<LockRecorder>> LockRecorder::start(
    const RecordingOptions& options, std::function<void()> told, const Clock& clock)
{
    std::unique_ptr<LockRecorder> recorder(new LockRecorder(options, std::move(told), clock));
    const Status opened = recorder->openFile();
    if (!opened && !options.isPatient && !isDiskFull(opened.error()))
        return fail(opened.error());
    recorder->tell(opened ? std::nullopt : std::optional(opened.error()));
    if (const Status started = recorder->m_thread.start([recorder = recorder.get()] { recorder->run(); }); !started)
        return fail(started.error());
    return recorder;
}

LockRecorder::~LockRecorder() { finish(); }

void LockRecorder::finish()
{
    {
        const std::lock_guard guard(m_mutex);
        if (std::exchange(m_isEnding, true))
            return;
    }
    m_wake.notify_one();
    m_thread.join();
}

RecorderStatus LockRecorder::status() const
{
    const std::lock_guard guard(m_mutex);
    return m_status;
}

void LockRecorder::take(const LockDelta& delta)
{
    Taken taken { delta, m_clock.now(), m_clock.wallNow().toMSecsSinceEpoch() };
    {
        const std::lock_guard guard(m_mutex);
        if (m_queuedEvents + taken.delta.events.size() > mostQueuedEvents) {
            taken.delta.eventsDropped += taken.delta.events.size();
            taken.delta.events.clear();
        }
        m_queuedEvents += taken.delta.events.size();
        m_queue.push_back(std::move(taken));
    }
    m_wake.notify_one();
}

void LockRecorder::setIncidentsBehind(bool isBehind)
{
    const std::lock_guard guard(m_mutex);
    m_areIncidentsBehind = isBehind;
}

void LockRecorder::run()
{
    SteadyTime nextTick = steadyNow();
    SteadyTime nextTry = steadyNow() + reopenInterval;
    RecorderPauses pauses(m_writer, m_clock);
    AnnouncementWriter announcements(m_options.file, m_options.limits);
    bool areIncidentsBehind = false;
    const auto saveDocuments = [&] {
        announcements.tick(m_clock.wallNow().toMSecsSinceEpoch(), m_writer.isWriting());
        noteTroubles(areIncidentsBehind || announcements.isBehind(), announcements.droppedAtMs());
    };
    while (true) {
        std::vector<Taken> queue;
        SteadyTime queuedUntil;
        bool isEnding = false;
        {
            std::unique_lock guard(m_mutex);
            m_wake.wait_for(guard, tickInterval, [this] { return m_isEnding || !m_queue.empty(); });
            queue = std::exchange(m_queue, {});
            queuedUntil = steadyNow();
            m_queuedEvents = 0;
            isEnding = m_isEnding;
            areIncidentsBehind = m_areIncidentsBehind;
        }
        for (const Taken& taken : queue) {
            pauses.noteRunning(taken.now, taken.wallMs);
            m_writer.write(taken.delta, taken.now, taken.wallMs);
            pauses.noteStatus(taken.delta.status);
            announcements.take(taken.delta.announcements);
        }
        pauses.noteRunning(m_clock.now(), m_clock.wallNow().toMSecsSinceEpoch());
        flush();
        if (isEnding) {
            saveDocuments();
            lookAtFile(); // until this moment all is known
            return m_writer.writeTo(nullptr);
        }
        const SteadyTime now = steadyNow();
        if (now >= nextTick) {
            lookAtFile();
            saveDocuments();
            nextTick = now + tickInterval;
        }
        if (!m_writer.isWriting() && now >= nextTry) {
            const Status opened = openFile();
            tell(opened ? std::nullopt : std::optional(opened.error()));
            nextTry = now + reopenInterval;
        }
        if (m_writer.isWriting())
            logProgress(queuedUntil, QStringLiteral("saved recording"));
        // Together they pack better, and the disk is left alone in between.
        std::unique_lock guard(m_mutex);
        m_wake.wait_for(guard, writeInterval, [this] { return m_isEnding; });
    }
}

Status LockRecorder::openFile()
{
    if (const Status made = makeFolderOf(m_options.file); !made)
        return made;
    Result<std::unique_ptr<SegmentWriter>> segments
        = SegmentWriter::open(m_options.file, m_options.limits, m_clock.wallNow().toMSecsSinceEpoch());
    if (!segments)
        return fail(segments.error());
    m_writer.writeTo(std::move(*segments));
    return {};
}

void LockRecorder::lookAtFile()
{
    m_writer.tick(m_clock.now());
    if (const std::optional<Error> error = m_writer.takeError())
        tell(error);
    const std::lock_guard guard(m_mutex);
    if (m_writer.isWriting())
        m_status.fileBytes = m_writer.fileBytes();
}

void LockRecorder::flush()
{
    m_writer.flush();
    const std::lock_guard guard(m_mutex);
    m_status.events = m_writer.events();
}

void LockRecorder::noteTroubles(bool isBehind, qint64 droppedAtMs)
{
    const RecorderStatus before = status();
    const bool isOwner = !before.error || before.error->kind != ErrorKind::Taken;
    RecorderTroubles troubles;
    if (isOwner && (isBehind || !m_writer.isWriting()))
        troubles.unsavedSinceMs
            = before.unsavedSinceMs > 0 ? before.unsavedSinceMs : m_clock.wallNow().toMSecsSinceEpoch();
    if (isOwner) {
        const RecorderTroubles marked = troublesOfRecording(m_options.file);
        troubles.droppedAtMs = std::max(droppedAtMs, marked.droppedAtMs);
        const qint64 ageMs = m_options.limits.age.count();
        troubles = troubles.since(ageMs > 0 ? m_clock.wallNow().toMSecsSinceEpoch() - ageMs : 0);
        if (troubles != marked)
            markRecording(m_options.file, troubles);
    }
    const std::lock_guard guard(m_mutex);
    m_status.unsavedSinceMs = troubles.unsavedSinceMs;
}

void LockRecorder::tell(const std::optional<Error>& error)
{
    {
        const std::lock_guard guard(m_mutex);
        if (m_status.isWriting == !error && m_status.error == error)
            return;
        m_status.isWriting = !error;
        m_status.error = error;
    }
    if (m_told)
        m_told();
}

} // namespace lockscope
