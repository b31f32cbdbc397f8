// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/ratehistory.h"
#include "tab/windowcontext.h"

class QWidget;

namespace lockscope {

class Connector;
class LockTableModel;
struct LockSubject;

/// The pages and dialogs about the server and not about one lock: its figures, the doctor, the search for locks, the
/// stress lab, and the log of what was done. Each is made when it is wanted. GUI thread.
class ServerWindows final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive it.
    ServerWindows(const WindowContext& context, Connector& connector, const LockTableModel& list);

    /// Opens the stress lab with the timings of the subject's group. LockRequest::Action::Test leads here.
    void testLock(const LockSubject& subject);

Q_SIGNALS:
    void recordingRequested(const QString& file); ///< in a new tab

private:
    void followStatus();
    [[nodiscard]] QWidget* makeFindDialog();
    [[nodiscard]] QWidget* makeStressLab();
    [[nodiscard]] QWidget* makeAuditWindow();

    const WindowContext m_context;
    Connector& m_connector;
    const LockTableModel& m_list;
    RateHistory m_rates; // kept while nobody looks
};

} // namespace lockscope
