// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/requestcontrol.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "story/storypage.h"
#include "tab/guide.h"
#include "tab/operationcontrol.h"
#include "tab/pagelist.h"
#include "tab/pagesubject.h"
#include "tab/serverwindows.h"
#include "tab/storycontrol.h"
#include "tab/subjectholds.h"
#include "tab/tablecontrol.h"

namespace lockscope {

RequestControl::RequestControl(const WindowContext& context, PageSubject& subject, TableControl& table, Guide& guide,
    OperationControl& operations, StoryControl& story, ServerWindows& serverWindows)
    : QObject(context.window)
    , m_context(context)
    , m_subject(subject)
    , m_table(table)
    , m_guide(guide)
    , m_operations(operations)
    , m_story(story)
    , m_serverWindows(serverWindows)
{
    context.window->installEventFilter(this);
    renewDeploymentTag(*context.window);
    connect(&context.session, &Session::deploymentChanged, this, [this] { renewDeploymentTag(*m_context.window); });
}

bool RequestControl::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != LockRequest::eventType)
        return QObject::eventFilter(watched, event);
    const auto* request = static_cast<LockRequest*>(event);
    event->accept();
    if (!isOfThisDeployment(request->subject))
        return true;

    switch (request->action) {
    case LockRequest::Action::Show:
        show(request->subject);
        break;
    case LockRequest::Action::History:
        m_story.show(request->subject);
        break;
    case LockRequest::Action::Release:
        release(request->subject);
        break;
    case LockRequest::Action::Acquire:
        m_operations.acquire(request->subject);
        break;
    case LockRequest::Action::Test:
        m_serverWindows.testLock(request->subject);
        break;
    case LockRequest::Action::Trace:
        if (const QString refusal = m_context.session.trace().refusal(); refusal.isEmpty())
            m_story.show(request->subject)->showTrace();
        else
            m_context.notice.showMessage(Tone::Info, tr("Diagnose is not available."), refusal);
        break;
    case LockRequest::Action::CheckServer:
        m_context.pages.open(ActionId::ShowServer);
        break;
    case LockRequest::Action::NoteSelection:
        m_subject.noteChange();
        break;
    }
    return true;
}

bool RequestControl::isOfThisDeployment(const LockSubject& subject) const
{
    if (subject.deployment == 0 || subject.deployment == deploymentTagOf(*this))
        return true;
    m_context.notice.showMessage(
        Tone::Info, tr("The connection has changed since you selected the lock."), tr("Select the lock again."));
    return false;
}

void RequestControl::show(const LockSubject& subject)
{
    m_context.pages.open(ActionId::FocusTable);
    const LockTableModel* model = m_table.model();
    QList<LockRecord> locks = locksOfSubject(*model, subject);
    locks.removeIf([model](const LockRecord& lock) { return !model->record(lock.id); });
    if (locks.isEmpty() && subject.locks.isEmpty())
        return m_table.filterBar()->setText(subject.filter);
    if (locks.isEmpty())
        return m_guide.showKey({ subject.locks.constFirst().key }, subject.locks.constFirst().database);

    m_guide.showLock(locks.constFirst().id);
    m_table.showHolds({ locks.cbegin(), locks.cend() });
}

void RequestControl::release(LockSubject subject)
{
    if (!findTracedHolds(*m_table.model(), subject)) {
        return m_context.notice.showMessage(Tone::Info, tr("The holder has changed since the trace."),
            tr("Click Show to see the current holder, or diagnose the lock again."));
    }

    subject.locks = subject.locks.mid(0, subject.mostReleased);
    findRecordedHolds(*m_table.model(), subject);

    if (subject.locks.isEmpty())
        m_context.notice.showMessage(
            Tone::Info, tr("There is nothing to release: no matching lock is currently listed."));
    else
        m_operations.release(subject);
}

} // namespace lockscope
