// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "past/newestjob.h"
#include "recording/recentholds.h"

#include <QObject>

namespace lockscope {

class LockRows;

/// What a window knows without a recording. A value.
struct UnrecordedHolds {
    RecentHolds recent {};
    std::shared_ptr<const LockRows> rows {}; ///< the locks that are held now; may be null
};
/// Returns nothing while the connection is recorded. Called in the GUI thread.
using UnrecordedSource = std::function<std::optional<UnrecordedHolds>()>;

/// Names a lock wherever it is shown, whatever slot it has.
struct LockName {
    QByteArray key;
    qint32 database = 0;

    friend bool operator==(const LockName&, const LockName&) = default;
};

/// Reads who held what out of a recording, and out of the audit log which holds were ended by force. GUI thread.
class HistoryReader final : public QObject {
    Q_OBJECT
public:
    /// `auditFile` empty: the standard place.
    explicit HistoryReader(const QString& auditFile, QObject* parent = nullptr);

    void setFile(const QString& file); ///< what was wanted of another one is forgotten
    [[nodiscard]] const QString& file() const { return m_file; }
    /// read() adds these holds to a recording that has ended, or uses them alone.
    void setUnrecordedSource(const UnrecordedSource& source) { m_unrecorded = source; }
    [[nodiscard]] bool hasSource() const { return !m_file.isEmpty() || m_unrecorded; }
    [[nodiscard]] bool lastWasUnrecorded() const { return m_wasUnrecorded; }
    /// arrived() or failed() follows, unless another wish comes before it is read.
    void read(const HistoryQuery& query);
    /// The same for all that is recorded. Again: only what is new is read.
    void follow();
    [[nodiscard]] const HistoryQuery& lastQuery() const { return m_query; } ///< that was answered
    [[nodiscard]] Milliseconds lastTook() const { return m_took; }

Q_SIGNALS:
    void arrived(const lockscope::SharedHistory& history);
    void failed(const lockscope::Error& error); ///< Unreadable: there is none yet

private:
    struct Job {
        QString file;
        QString auditFile;
        HistoryQuery query;
        std::shared_ptr<HistoryFollower> follower; ///< null: the query is asked
        Result<SharedHistory> history;
        Milliseconds took { 0 };
        std::optional<UnrecordedHolds> unrecorded {};
    };
    static void work(Job& job);
    static Result<SharedHistory> answer(Job& job);

    const QString m_auditFile;
    QString m_file;
    HistoryQuery m_query;
    UnrecordedSource m_unrecorded;
    bool m_wasUnrecorded = false;
    Milliseconds m_took { 0 };
    std::shared_ptr<HistoryFollower> m_follower;
    NewestJob<Job> m_reading;
};

} // namespace lockscope
