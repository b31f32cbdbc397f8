// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/plainthread.h"
#include "recording/deltawriter.h"

#include <condition_variable>
#include <functional>
#include <mutex>

namespace lockscope {

struct RecordedIncident;

struct RecordingOptions {
    QString file; ///< made with its folder where it is missing
    RecordingLimits limits;
    /// Where the file can't be written, or another program writes it: look again now and then, instead of giving up.
    bool isPatient = false;
    /// How many leading bytes of each token are recorded, but never more than half of a token. 0: none.
    int tokenPrefix = 0;
    LockSelection watched {}; ///< what the watch is limited to, so that readers do not take the rest for unlocked
    /// As IncidentWriter::IncidentSource; runs in the thread of the problem log. May be empty.
    std::function<QList<RecordedIncident>(const QList<ServerIdentity>&)> otherIncidents {};
};

/// How a recording fares.
struct RecorderStatus {
    bool isWriting = false;
    std::optional<Error> error; ///< why not: Taken (another program does), Storage (full, read-only…)
    QString file;
    qint64 fileBytes = 0;
    quint64 events = 0; ///< that were recorded
    qint64 sinceMs = 0; ///< wall clock, ms since the epoch
    qint64 unsavedSinceMs = 0; ///< as in RecorderTroubles, even if the recording cannot be marked
};

/// Keeps in a file what a watch tells: a thread of its own writes, five times a second. What a full disk, or too much
/// at a time, keeps from the file stands there as a gap.
class LockRecorder {
public:
    /// `told`: called from the recorder's thread when isWriting or the error has changed. Errors: as
    /// SegmentWriter::open, except for a full disk, and PlainThread::start.
    [[nodiscard]] static Result<std::unique_ptr<LockRecorder>> start(
        const RecordingOptions& options, std::function<void()> told = {}, const Clock& clock = SystemClock::instance());
    ~LockRecorder(); ///< writes what is left
    Q_DISABLE_COPY_MOVE(LockRecorder)

    /// Every delta of one watch, in their order. Cheap: shares the records. One thread.
    void take(const LockDelta& delta);
    /// Whether the incidents beside the recording could not be saved, which its readers must learn. Any thread.
    void setIncidentsBehind(bool isBehind);
    [[nodiscard]] const RecordingOptions& options() const { return m_options; } ///< any thread
    [[nodiscard]] RecorderStatus status() const; ///< any thread
    /// Writes what is queued and unlocks the file before it returns. Later deltas are not recorded. Owner's thread.
    void finish();

private:
    struct Taken {
        LockDelta delta;
        SteadyTime now;
        qint64 wallMs;
    };

    LockRecorder(const RecordingOptions& options, std::function<void()> told, const Clock& clock);
    void run();
    [[nodiscard]] Status openFile();
    void lookAtFile();
    void flush();
    void noteTroubles(bool isBehind, qint64 droppedAtMs);
    void tell(const std::optional<Error>& error);

    const RecordingOptions m_options;
    const std::function<void()> m_told;
    const Clock& m_clock;

    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<Taken> m_queue; // under m_mutex, as what follows
    size_t m_queuedEvents = 0;
    bool m_areIncidentsBehind = false;
    bool m_isEnding = false;
    RecorderStatus m_status;

    // The recorder's thread.
    TokenSource m_tokens;
    DeltaWriter m_writer;
    PlainThread m_thread;
};

} // namespace lockscope
