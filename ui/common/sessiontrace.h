// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/traceflow.h"

namespace lockscope {

class Session;

/// The trace of one window, and the part of its results that may be shown. GUI thread.
class SessionTrace final : public QObject {
    Q_OBJECT
public:
    /// `session` owns it.
    explicit SessionTrace(Session* session);

    [[nodiscard]] TraceFlow& flow() const { return *m_flow; }
    /// Why no trace can start now, translated; empty if one can.
    [[nodiscard]] QString refusal() const;
    /// Asks for consent to trace this lock, or all locks if it is null. Does nothing if there is a refusal.
    void prepare(const LockRecord* lock);
    /// Empty while a past time is shown, and in presentation mode.
    [[nodiscard]] LockTraces locks() const;

Q_SIGNALS:
    void locksChanged();
    void refusalChanged();

private:
    void followRefusal();

    const Session& m_session;
    TraceFlow* m_flow;
    QString m_refusal;
};

} // namespace lockscope
