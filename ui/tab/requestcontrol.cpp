// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/requestcontrol.h"

#include "common/widgets/messagestrip.h"
#include "locks/evidence/tracereport.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "tab/guide.h"
#include "tab/operationcontrol.h"
#include "tab/pagelist.h"
#include "tab/storycontrol.h"
#include "tab/tablecontrol.h"
#include "table/lockrows.h"

namespace lockscope {

namespace {

constexpr qsizetype mostRequestedLocks = 10'000; // as many as the user can select in the table

/// Whether the lock has passed to another holder since the trace that `subject` comes from.
bool hasUntracedHolder(const LockRecord& lock, const LockSubject& subject)
{
    return std::ranges::any_of(subject.locks, [&lock](const LockSubject::Lock& named) {
        const auto isTraced
            = [&named](const LockHolder& holder) { return named.tracedTokens.contains(traceTokenId(holder.token)); };
        return !named.tracedTokens.isEmpty() && named.key == lock.key && named.database == lock.database
            && !named.tracedTokens.contains(traceTokenId(lock.token))
            && !(lock.extras->holders && std::ranges::any_of(*lock.extras->holders, isTraced));
    });
}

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
}

bool RequestControl::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != LockRequest::eventType)
        return QObject::eventFilter(watched, event);
    const auto* request = static_cast<LockRequest*>(event);
    if (request->action == LockRequest::Action::Show)
        show(request->subject);
    else if (request->action == LockRequest::Action::History)
        m_story.show(request->subject);
    else
        release(request->subject);
    event->accept();
    return true;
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
    Q_EMIT m_table.tableWanted();
    if (locks.size() > 1
        && std::ranges::any_of(locks, [model](const LockRecord& lock) { return model->rowOf(lock.id) < 0; }))
        m_table.filterBar()->setText({});
    m_guide.showLock(locks.constFirst().id);
    QItemSelection rows;
    for (const LockRecord& lock : std::as_const(locks)) {
        if (const QModelIndex row = model->index(model->rowOf(lock.id), 0); row.isValid())
            rows.select(row, row);
    }
    m_table.view()->selectionModel()->select(rows, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void RequestControl::release(const LockSubject& subject)
{
    QList<LockRecord> locks = listedLocks(subject);
    const bool isTraced = !subject.locks.isEmpty() && !subject.locks.constFirst().tracedTokens.isEmpty();
    if (isTraced && std::ranges::any_of(locks, [&subject](const LockRecord& lock) {
            return hasUntracedHolder(lock, subject);
        })) {
        return m_context.notice.showMessage(Tone::Info, tr("The holder has changed since the trace."),
            tr("Click Show to see the current holder, or run a new trace."));
    }
    locks = locks.mid(0, subject.mostReleased);
    if (locks.isEmpty())
        m_context.notice.showMessage(
            Tone::Info, tr("There is nothing to release: no matching lock is currently listed."));
    else
        m_operations.release(locks);
}

} // namespace lockscope
