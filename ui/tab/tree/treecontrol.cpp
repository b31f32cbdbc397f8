// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/tree/treecontrol.h"

#include "common/clipboard.h"
#include "common/presentation.h"
#include "connections/choicetarget.h"
#include "connections/connector.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "monitor/groupdeclarer.h"
#include "monitor/locktree.h"
#include "monitor/normalgroup.h"
#include "monitor/rowfacts.h"
#include "operations/model/safetysettings.h"
#include "tab/tablecontrol.h"
#include "table/filterterms.h"

#include <QMenu>

namespace lockscope {

TreeControl::TreeControl(const WindowContext& context, const Parts& parts)
    : QObject(context.window)
    , m_context(context)
    , m_parts(parts)
    , m_menu(new QMenu(context.window))
{
    connect(m_menu, &QMenu::aboutToShow, this, &TreeControl::fillMenu);
    connect(&parts.tree, &LockTree::menuRequested, m_menu, [this](const QPoint& at) { m_menu->popup(at); });
    connect(&parts.tree, &LockTree::itemSelectionChanged, this, [this] { followSelection(true); });
    connect(&parts.tree, &LockTree::refreshed, this, [this] { followSelection(false); });
    connect(&Presentation::instance(), &Presentation::changed, this, [this] { followSelection(false); });
    connect(&parts.tree, &LockTree::groupChosen, this, [&table = parts.table](const QByteArray& pattern) {
        if (pattern.isEmpty())
            Q_EMIT table.tableWanted();
        else
            table.filterBar()->setText(keyPatternTerm(pattern));
    });
    connect(&parts.details, &LockDetailsPanel::lockChanged, this, [this] {
        const std::optional<LockRecord>& lock = m_parts.details.lock();
        const LockPlace shown = lock ? LockPlace(lock->database, lock->key) : LockPlace();
        if (std::exchange(m_shown, shown) != shown)
            followDetails();
        publishSelection();
    });
}

void TreeControl::followDetails()
{
    const std::optional<LockRecord>& shown = m_parts.details.lock();
    const LockTreeItem* item = m_parts.tree.selectedRow();
    const SharedLock lock = item ? item->row.mainLock() : SharedLock();
    if (m_parts.tree.isHidden())
        m_parts.tree.selectionModel()->clear();
    else if (shown && (!lock || LockPlace(lock->database, lock->key) != m_shown))
        m_parts.tree.selectLock(*shown);
}

void TreeControl::followSelection(bool isNew)
{
    const LockTreeItem* item = m_parts.tree.selectedRow();
    const Problem* problem = item && item->isFinding() && !item->isOutdated ? item->row.problem.get() : nullptr;
    m_problemLocks.clear();
    for (size_t i = 0; problem && i < std::min(size_t(suggestedReleaseCount(*problem)), problem->locks.size()); ++i) {
        if (problem->locks[i]->id.isValid())
            m_problemLocks += *problem->locks[i];
    }
    publishSelection();
    const SharedLock lock = item ? item->row.mainLock() : SharedLock();
    m_parts.details.setFinding(item && item->isFinding() && !lock
            ? findingRowDetails(item->row, item->sources.report, !Presentation::isOn())
            : QString());
    const LockRecord* held = lock ? m_parts.table.model()->record(lock->id) : nullptr;
    const bool isShown = lock && LockPlace(lock->database, lock->key) == m_shown;
    if (!item || (isShown ? !held || !m_parts.details.isGone() : !isNew && !held))
        return;
    // The table has the same selection when the user switches to it.
    m_parts.table.view()->selectionModel()->clear();
    if (!lock)
        return m_parts.details.showNothing();
    m_parts.details.showLock(held ? *held : *lock);
    if (held)
        m_parts.table.view()->selectLock(held->id);
    else
        m_parts.details.updateLock(nullptr);
    Q_EMIT lockShown(*lock);
}

// The lock in the details also counts if the tree has no row for it.
void TreeControl::publishSelection()
{
    const std::optional<LockRecord>& shown = m_parts.details.lock();
    const bool isOneLock = m_problemLocks.isEmpty() && shown && !m_parts.details.isGone();
    m_parts.table.setTreeSelection(isOneLock ? QList { *shown } : m_problemLocks);
}

void TreeControl::fillMenu()
{
    m_menu->clear();
    const LockTreeItem* item = m_parts.tree.selectedRow();
    if (item && item->row.kind != OutlineRow::Kind::Lock) {
        const LockSubject subject = item->subject();
        const auto request = [this, subject](LockRequest::Action action) { sendLockRequest(*this, action, subject); };
        const std::shared_ptr<const Problem> problem = item->row.problem;
        if (problem && subject.mostReleased > 0) {
            m_menu->addAction(isReleaseMainAction(*problem) ? item->findingText().action : tr("Release…"), this,
                [request] { request(LockRequest::Action::Release); });
        }
        m_menu->addAction(tr("History"), this, [request] { request(LockRequest::Action::History); });
        m_menu->addAction(tr("Show in the table"), this, [this, request, problem, pattern = item->row.place.second] {
            if (problem)
                request(LockRequest::Action::Show);
            else
                Q_EMIT m_parts.tree.groupChosen(pattern);
        });
        const std::optional<LockRole> role = problem            ? normalRoleOf(*problem)
            : item->group() && !item->group()->name().isEmpty() ? std::optional(item->group()->role)
                                                                : std::nullopt;
        if (role && !Presentation::isOn()) {
            m_menu->addAction(tr("This is normal…"), this,
                [this, key = subject.locks.value(0).key, normal = *role] { m_parts.declarer.ask(key, normal); });
        }
        if (problem && !Presentation::isOn()) { // commands name the server
            m_menu->addAction(tr("Copy suggested commands"), this, [this, problem] {
                copyText(suggestedCommandsText(
                    *problem, commandTarget(m_parts.connector.choice()), SafetySettings::read().maximumLocksPerAct));
            });
        }
        if (item->isFinding())
            m_menu->addAction(m_context.registry.action(ActionId::ExportIncident));
        m_menu->addSeparator();
    }
    if (m_lockMenu && m_parts.details.lock())
        m_menu->addActions(m_lockMenu->actions());
}

} // namespace lockscope
