// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/requestcontrol.h"

#include "assessment/holdidentity.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "families/model/lockholders.h"
#include "locks/evidence/tracereport.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "recording/recordedlock.h"
#include "story/storypage.h"
#include "tab/guide.h"
#include "tab/operationcontrol.h"
#include "tab/pagelist.h"
#include "tab/serverwindows.h"
#include "tab/storycontrol.h"
#include "tab/tablecontrol.h"
#include "table/lockrows.h"

namespace lockscope {

namespace {

/// Whether a trace has shown the present holder of `lock`.
bool hasTracedHolder(const LockRecord& lock, const QList<quint64>& tracedTokens)
{
    const auto isTraced
        = [&tracedTokens](const LockHolder& holder) { return tracedTokens.contains(traceTokenId(holder.token)); };
    return tracedTokens.contains(traceTokenId(lock.token))
        || (lock.extras->holders && std::ranges::any_of(*lock.extras->holders, isTraced));
}

/// A recording has only a hash of the token, which proves nothing if every holder writes that token.
bool isRecordedHold(const LockRecord& lock, TokenPrint recorded)
{
    return lock.hasToken && holderCountOf(lock) <= 1 && tokenPrintOf(lock.token) == recorded
        && tokenScopeOf(lock.token, lock.type, lock.family) != TokenScope::Shared;
}

constexpr qsizetype mostRequestedLocks = 10'000; // that Show selects for a filter

} // namespace

RequestControl::RequestControl(
    const WindowContext& context, TableControl& table, Guide& guide, OperationControl& operations, StoryControl& story)
    : QObject(context.window)
    , m_context(context)
    , m_table(table)
    , m_guide(guide)
    , m_operations(operations)
    , m_story(story)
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
        m_context.window->findChild<ServerWindows*>()->testLock(request->subject);
        break;
    case LockRequest::Action::Trace:
        if (const QString refusal = m_context.session.trace().refusal(); refusal.isEmpty())
            m_story.show(request->subject)->showTrace();
        else
            m_context.notice.showMessage(Tone::Info, tr("A trace is not available."), refusal);
        break;
    case LockRequest::Action::CheckServer:
        m_context.pages.open(ActionId::ShowServer);
        break;
    case LockRequest::Action::NoteSelection:
        // Queued, because a page also reports this while the tab is being destroyed.
        QMetaObject::invokeMethod(
            this, [this] { m_operations.updateActions(); }, Qt::QueuedConnection);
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

QList<LockRecord> RequestControl::listedLocks(const LockSubject& subject) const
{
    QHash<std::pair<qint32, QByteArray>, SharedLock> named;
    for (const LockSubject::Lock& lock : subject.locks) {
        if (!lock.hold)
            named.insert({ lock.database, lock.key }, {});
    }
    const LockFilter filter = LockFilter::parse(subject.filter);
    const LockCensus all = m_table.model()->census();
    QList<LockRecord> locks;
    for (quint32 slot = 0; (!named.isEmpty() || !filter.isEmpty()) && slot < all.rows->slotEnd(); ++slot) {
        const LockRecord* lock = all.rows->at(slot);
        if (!lock)
            continue;
        if (const auto found = named.find({ lock->database, lock->key }); found != named.end())
            *found = all.rows->shared(slot);
        else if (!filter.isEmpty() && locks.size() < mostRequestedLocks && filter.accepts(*lock, all.now))
            locks += *lock;
    }
    for (const LockSubject::Lock& lock : subject.locks) {
        if (const SharedLock hold = lock.hold ? lock.hold : named.take({ lock.database, lock.key }))
            locks += *hold;
    }
    return locks;
}

void RequestControl::show(const LockSubject& subject)
{
    m_context.pages.open(ActionId::FocusTable);
    const LockTableModel* model = m_table.model();
    QList<LockRecord> locks = listedLocks(subject);
    locks.removeIf([model](const LockRecord& lock) { return !model->record(lock.id); });
    if (locks.isEmpty() && subject.locks.isEmpty())
        return m_table.filterBar()->setText(subject.filter);
    if (locks.isEmpty())
        return m_guide.showKey({ subject.locks.constFirst().key }, subject.locks.constFirst().database);

    m_guide.showLock(locks.constFirst().id);
    m_table.showHolds({ locks.cbegin(), locks.cend() });
}

/// A trace knows its holders only by their token IDs, so their records come from the list. False if one has changed.
bool RequestControl::findTracedHolds(LockSubject& subject) const
{
    const auto isTraced = [](const LockSubject::Lock& lock) { return !lock.hold && !lock.tracedTokens.isEmpty(); };
    if (std::ranges::none_of(subject.locks, isTraced))
        return true;

    const QList<LockRecord> listed = listedLocks(subject);
    for (LockSubject::Lock& lock : subject.locks) {
        const auto found = std::ranges::find_if(
            listed, [&lock](const LockRecord& one) { return one.key == lock.key && one.database == lock.database; });
        if (!isTraced(lock) || found == listed.end())
            continue;
        if (!hasTracedHolder(*found, lock.tracedTokens))
            return false;
        lock.hold = *found;
    }
    subject.locks.removeIf(isTraced);
    return true;
}

void RequestControl::release(LockSubject subject)
{
    if (!findTracedHolds(subject)) {
        return m_context.notice.showMessage(Tone::Info, tr("The holder has changed since the trace."),
            tr("Click Show to see the current holder, or run a new trace."));
    }

    subject.locks = subject.locks.mid(0, subject.mostReleased);
    for (LockSubject::Lock& lock : subject.locks) {
        // Any other holder remains unselected, so the dialog asks for a new choice.
        const bool isRecorded = !lock.hold && lock.recordedToken != 0;
        const QList<LockRecord> listed = isRecorded ? listedLocks({ .locks = { lock } }) : QList<LockRecord>();
        if (!listed.isEmpty() && isRecordedHold(listed.constFirst(), lock.recordedToken))
            lock.hold = listed.constFirst();
    }

    if (subject.locks.isEmpty())
        m_context.notice.showMessage(
            Tone::Info, tr("There is nothing to release: no matching lock is currently listed."));
    else
        m_operations.release(subject);
}

} // namespace lockscope
