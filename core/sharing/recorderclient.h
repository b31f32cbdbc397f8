// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertstate.h"
#include "locks/status/databasechoice.h"
#include "redis/serverfacts.h"
#include "sharing/recorderlink.h"
#include "sharing/recordingmirror.h"

#include <QTemporaryDir>

namespace lockscope {

class HoldHistory;

/// What a recorder knows, for both programs. It copies the recorder's files into a private folder, which is removed
/// with this object, and the ordinary readers read them there. One thread.
///
/// Each handler is called once, from the event loop, unless the client is destroyed first, and must not destroy the
/// client. Errors are those of RecorderLink; show them with explain().
class RecorderClient {
public:
    template <typename T> using Handler = UniqueFunction<void(Result<T>)>;
    struct Alerts {
        AlertState state; ///< its commands are built here, never taken from the recorder
        QList<Silence> silences;
    };

    /// Starts connecting. `timeout`: as for RecorderLink; kubectl gets at least its usual time.
    RecorderClient(const RecorderAddress& address, Milliseconds timeout);

    /// Asks what the recorder watches. It must succeed before choose(); later calls update deployment().
    void open(Handler<void> done);
    /// Selects the recorder's deployment for the operator's own connection; this must succeed before anything is
    /// fetched. `facts`: from that connection, or empty if it failed. Returns whether run IDs confirm the choice.
    /// Errors: Usage, if the recorder watches other servers or databases.
    [[nodiscard]] Result<bool> choose(
        const QList<ConnectionSpec>& masters, const DatabaseChoice& databases, const ServerFacts& facts);
    [[nodiscard]] const RecordedServers& deployment() const { return m_about.deployments[m_chosen]; }
    /// The recorder's wall clock minus ours.
    [[nodiscard]] Milliseconds clockOffset() const { return m_clockOffset; }
    /// Why the recorder's knowledge is incomplete or behind, as of the last open(): translated sentences without a
    /// final period. Dropped announcements are mentioned for an hour.
    [[nodiscard]] QStringList troubles() const;

    /// The copy of the recording. The incidents and announcements are beside it.
    [[nodiscard]] QString recording() const { return m_folder.filePath(QStringLiteral("recorder.lockrec")); }
    /// Copies what is missing of the period, the newest part first; one call at a time. `grown` is called whenever
    /// readers can see more, and may be empty.
    void fetchRecording(const MirrorPeriod& period, std::function<void()> grown, Handler<void> done);
    /// As RecordingMirror::truncatedAtMs().
    [[nodiscard]] qint64 truncatedAtMs() const { return m_mirror.truncatedAtMs(); }
    /// Copies the announcements.
    void fetchActions(Handler<void> done);
    /// Copies the incidents, and the announcements that explain their endings.
    void fetchIncidents(Handler<void> done);
    /// Adds the usual hold times that the recorder has learned to `history`, which may be null.
    void fetchHoldTimes(std::shared_ptr<HoldHistory> history, Handler<void> done);
    /// `target`: of the suggested commands.
    void fetchAlerts(const CommandTarget& target, Handler<Alerts> done);
    /// Never sent again after OutcomeUnknown.
    void addSilence(const Silence& silence, Handler<void> done);

    /// One translated sentence without a final period, which names the recorder and says what went wrong.
    [[nodiscard]] QString explain(const Error& error) const;

private:
    void fetchDocument(ShareRequest::Kind kind, const QString& file, Handler<void> done);
    void requestRanges();
    void takeRange(const RecordingMirror::Range& range, const Result<QByteArray>& bytes);

    const QString m_address;
    QTemporaryDir m_folder;
    RecordingMirror m_mirror;
    RecorderAbout m_about;
    int m_chosen = 0;
    Milliseconds m_clockOffset { 0 };
    QHash<QString, QByteArray> m_digests; // of the copied documents, by file

    // The running fetchRecording().
    std::deque<RecordingMirror::Range> m_ranges; // not yet requested
    int m_requestedRanges = 0;
    Status m_fetchStatus;
    std::function<void()> m_grown;
    Handler<void> m_fetched;

    RecorderLink m_link;
};

} // namespace lockscope
