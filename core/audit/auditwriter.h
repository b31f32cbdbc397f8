// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditappender.h"
#include "audit/auditlog.h"
#include "base/async/plainthread.h"
#include "base/async/taskqueue.h"

#include <QObject>

#include <condition_variable>

namespace lockscope {

/// AuditLog for a thread that must not block: writes on a thread of its own, in order, and answers on the thread that
/// this object lives in. Every handler is called exactly once; the destructor waits for what was asked and calls what
/// is left. Lets go of the file after a second without an append. If no thread can be started, it writes on the
/// caller's thread, because an action must not go unlogged.
class AuditWriter final : public QObject {
    Q_OBJECT
public:
    explicit AuditWriter(const QString& file, QObject* parent = nullptr);
    ~AuditWriter() override;

    void appendIntents(const QList<AuditIntent>& intents, UniqueFunction<void(Result<QList<qint64>>)> handler);
    void appendOutcomes(const QList<AuditOutcome>& outcomes, UniqueFunction<void(Status)> handler);
    void appendAftermaths(const QList<AuditAftermath>& aftermaths, UniqueFunction<void(Status)> handler);
    /// AuditLog::oldValues(), for `restore`.
    void readOldValues(const QList<qint64>& ids, UniqueFunction<void(QList<Result<AuditOldValue>>)> handler);
    [[nodiscard]] const QString& file() const { return m_log.file(); }

Q_SIGNALS:
    void answersReady(); ///< internal: from the writing thread to this object's

private:
    void post(TaskQueue::Task job);
    void answer(TaskQueue::Task handler);
    void runAnswers();
    void write();

    const AuditLog m_log; // read by the writing thread only
    AuditAppender* m_appender = nullptr; // the same; it lives there
    std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<TaskQueue::Task> m_jobs; // under m_mutex
    bool m_stopping = false; // under m_mutex
    TaskQueue m_answers;
    PlainThread m_thread; // last: everything it uses is there before it
};

} // namespace lockscope
