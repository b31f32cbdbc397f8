// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/ownlockcontrol.h"

#include "base/text/bytetext.h"
#include "common/presentation.h"
#include "common/widgets/messagestrip.h"
#include "errors/errortext.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/selectedholds.h"
#include "operations/ownlockbox.h"
#include "tab/pagelist.h"
#include "tab/tablecontrol.h"

#include <QMenu>

namespace lockscope {

namespace {

constexpr int longestLostKey = 120;
/// How long the row of an own lock stays after its end. A selected row stays longer.
constexpr Milliseconds endedOwnRowTime { 5000 };
constexpr Milliseconds ownLockReviewInterval { 1000 };

LockEnd endOfOwnLock(HoldState state)
{
    switch (state) {
    case HoldState::Released:
        return LockEnd::Released;
    case HoldState::Lost:
        return LockEnd::Lost;
    case HoldState::Held:
        break;
    }
    return LockEnd::StillHeld;
}

OwnHold holdOfOwnLock(const HeldLock& lock, qint32 connectedDatabase)
{
    const AcquireGrant& grant = lock.grant;
    const qint32 database = grant.place.database < 0 ? connectedDatabase : grant.place.database;
    return { .id = lock.id,
        .name = { grant.key, database, grant.token },
        .acquiredAt = lock.acquiredAt,
        .validUntil = grant.validUntil,
        .ttl = grant.ttl,
        .isAtRisk = lock.error.has_value(),
        .end = endOfOwnLock(lock.state) };
}

} // namespace

OwnLockControl::OwnLockControl(
    const WindowContext& context, HeldLocks& held, const TableControl& table, LockDetailsPanel& details)
    : QObject(context.window)
    , m_context(context)
    , m_held(held)
    , m_table(table)
    , m_details(details)
    , m_box(new OwnLockBox(held))
{
    details.setOwnControls(m_box);
    m_review.setInterval(ownLockReviewInterval);
    connect(&m_review, &QTimer::timeout, this, &OwnLockControl::verifyUnwatched);
    connect(&m_review, &QTimer::timeout, this, &OwnLockControl::forgetEnded);

    connect(&held, &HeldLocks::changed, this, &OwnLockControl::updateRow);
    connect(&held, &HeldLocks::lost, this, &OwnLockControl::showLoss);
    connect(table.model(), &LockTableModel::ownHoldMissing, &held, &HeldLocks::verify);
    connect(&context.session, &Session::momentChanged, this, &OwnLockControl::followMoment);

    connect(&details, &LockDetailsPanel::lockChanged, this, &OwnLockControl::showControls);
    connect(&table, &TableControl::selectionChanged, this, &OwnLockControl::showControls);
    connect(&Presentation::instance(), &Presentation::changed, this, &OwnLockControl::showControls);
    connect(context.registry.action(ActionId::ShowHoldings), &QAction::triggered, this, &OwnLockControl::selectNext);
}

void OwnLockControl::updateRow(quint64 id)
{
    LockTableModel* model = m_table.model();
    const HeldLock* lock = m_held.find(id);
    if (lock && !m_context.session.past())
        model->setOwnHold(holdOfOwnLock(*lock, m_context.session.status().database));
    else
        model->removeOwnHold(id);

    if (m_details.lock() && m_details.lock()->id == pinnedIdOf(id))
        m_details.updateLock(model->record(pinnedIdOf(id)));
    if (lock && !m_review.isActive())
        m_review.start();
}

// A list of the past must not contain locks of the present.
void OwnLockControl::followMoment()
{
    for (const HeldLock& lock : m_held.locks())
        updateRow(lock.id);
    if (!m_held.locks().empty())
        m_table.model()->settle();
}

// The list reports a loss at once only if it is live and contains the lock.
void OwnLockControl::verifyUnwatched()
{
    const bool isLive = m_context.session.status().listening != ListenMode::Polling;
    const PinnedRows& pinned = m_table.model()->rows().pinned();
    for (const HeldLock& lock : m_held.locks()) {
        const qsizetype row = pinned.rowOf(pinnedIdOf(lock.id));
        const bool isListed = row >= 0 && pinned.watchedId(row).isValid();
        if (!isListed || !isLive)
            m_held.verify(lock.id);
    }
}

void OwnLockControl::forgetEnded()
{
    const SteadyTime now = SystemClock::instance().now();
    const SelectedHolds& selected = m_table.view()->selectedHolds();
    QList<quint64> outdated;
    for (const HeldLock& lock : m_held.locks()) {
        const bool isOld = lock.state != HoldState::Held && now - lock.endedAt >= endedOwnRowTime;
        if (isOld && !selected.hasLockRow(pinnedIdOf(lock.id)))
            outdated += lock.id;
    }

    for (const quint64 id : std::as_const(outdated))
        m_held.forget(id);
    if (m_held.locks().empty())
        m_review.stop();
}

// The controls act on one lock, which must be both the highlighted one and the one in the details.
quint64 OwnLockControl::controlledLock() const
{
    const LockId shown = m_details.lock() ? m_details.lock()->id : LockId();
    if (ownHoldOf(shown) == 0)
        return 0;

    const QList<int> selected = m_table.view()->selectedHolds().rows();
    return selected == QList { m_table.model()->rowOf(shown) } ? ownHoldOf(shown) : 0;
}

void OwnLockControl::showControls()
{
    const quint64 id = controlledLock();
    m_box->setLock(Presentation::isOn() ? 0 : id); // the card still describes the lock as an own one
    m_details.showOwnControls(id != 0);
}

void OwnLockControl::addMenuActions(QMenu& menu) const
{
    const HeldLock* lock = m_held.find(controlledLock());
    if (!lock || lock->state != HoldState::Held || Presentation::isOn())
        return;

    menu.addAction(tr("Extend…"), this, [this] {
        m_context.pages.open(ActionId::ShowDetails);
        m_box->focusTtl();
    });
    menu.addAction(tr("Release"), this, [this, id = lock->id] { m_held.release(id); });
    if (m_held.heldCount() > 1)
        menu.addAction(tr("Release all"), &m_held, &HeldLocks::releaseAll);
    menu.addSeparator();
}

void OwnLockControl::showLoss(quint64 id)
{
    const HeldLock* lock = m_held.find(id);
    if (!lock)
        return;

    // The details of an error can name a host or another holder.
    const Error why = lock->error.value_or(makeError(ErrorKind::Expired));
    const QString reason = errorMessage(Presentation::isOn() ? makeError(why.kind) : why);
    m_context.notice.showMessage(Tone::Danger,
        tr("You have lost the lock %1: %2").arg(displayText(lock->grant.key, longestLostKey), reason),
        tr("Another client may now hold the lock. Stop any work that depends on it."));
}

void OwnLockControl::select(quint64 id)
{
    if (m_context.session.past())
        m_context.registry.action(ActionId::ShowPresent)->trigger();
    m_context.pages.open(ActionId::ShowDetails);

    LockTableView* view = m_table.view();
    view->setPaused(false);
    view->releasePointer();
    m_table.model()->settle();
    view->selectLock(pinnedIdOf(id));
    view->setFocus(Qt::OtherFocusReason);
}

void OwnLockControl::selectNext()
{
    QList<quint64> held;
    for (const HeldLock& lock : m_held.locks()) {
        if (lock.state == HoldState::Held)
            held += lock.id;
    }
    if (held.isEmpty()) {
        m_context.pages.open(ActionId::FocusTable);
        return m_context.notice.showMessage(Tone::Info, tr("You hold no locks. Use Acquire to create one."));
    }

    const bool isOnScreen = m_table.view()->isVisible() && m_table.hasLiveSelection();
    const qsizetype current = isOnScreen ? held.indexOf(ownHoldOf(m_table.view()->currentLock())) : -1;
    select(held.at((current + 1) % held.size()));
}

} // namespace lockscope
