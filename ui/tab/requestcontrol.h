// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "tab/windowcontext.h"

namespace lockscope {

class Guide;
class OperationControl;
class PageSubject;
class ServerWindows;
class StoryControl;
class TableControl;

/// Carries out the lock requests of all pages of a tab. GUI thread.
class RequestControl final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive it.
    RequestControl(const WindowContext& context, PageSubject& subject, TableControl& table, Guide& guide,
        OperationControl& operations, StoryControl& story, ServerWindows& serverWindows);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void show(const LockSubject& subject);
    void release(LockSubject subject);
    /// Tells the user if the selection was made in an earlier deployment of the tab.
    [[nodiscard]] bool isOfThisDeployment(const LockSubject& subject) const;

    const WindowContext m_context;
    PageSubject& m_subject;
    TableControl& m_table;
    Guide& m_guide;
    OperationControl& m_operations;
    StoryControl& m_story;
    ServerWindows& m_serverWindows;
};

} // namespace lockscope
