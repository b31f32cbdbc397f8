// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "past/newestjob.h"
#include "recording/lockhistory.h"

#include <QObject>

namespace lockscope {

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
    /// arrived() or failed() follows, unless another wish comes before it is read.
    void read(const HistoryQuery& query);
    /// The same for all that is recorded. Again: only what is new is read.
    void follow();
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
    };
    static void work(Job& job);
    static Result<SharedHistory> answer(Job& job);

    const QString m_auditFile;
    QString m_file;
    Milliseconds m_took { 0 };
    std::shared_ptr<HistoryFollower> m_follower;
    NewestJob<Job> m_reading;
};

} // namespace lockscope
