// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/rowcontrol.h"

#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/traceadvice.h"
#include "connections/choicetarget.h"
#include "connections/connector.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/grouprows.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/selectedholds.h"
#include "operations/model/safetysettings.h"
#include "problemlines/normalgroup.h"
#include "problemlines/outlinetext.h"
#include "problems/groupdeclarer.h"
#include "problems/problemlist.h"
#include "tab/ownlockcontrol.h"
#include "tab/tablecontrol.h"

#include <QMenu>
#include <QScopedValueRollback>

namespace lockscope {

RowControl::RowControl(const WindowContext& context, const Parts& parts)
    : QObject(context.window)
    , m_context(context)
    , m_parts(parts)
    , m_menu(new QMenu(context.window))
    , m_normal(new QAction(tr("This is normal…"), this))
{
    const LockTableView* view = parts.table.view();
    const auto popUp = [this](const QPoint& at) { m_menu->popup(at); };
    connect(m_menu, &QMenu::aboutToShow, this, &RowControl::fillMenu);
    connect(&parts.problems, &ProblemList::menuRequested, this, popUp);
    connect(view, &LockTableView::lockMenuRequested, this, popUp);

    m_normal->setToolTip(tr("Declare the role of this lock group, so that its behavior is not reported"));
    m_normal->setVisible(false);
    connect(m_normal, &QAction::triggered, this, &RowControl::declareNormal);

    connect(&parts.problems, &ProblemList::lineChosen, this, &RowControl::showProblem);
    connect(&parts.problems, &ProblemList::refreshed, this, &RowControl::refreshDetails);
    connect(&Presentation::instance(), &Presentation::changed, this, &RowControl::refreshDetails);
    // The view's own signal for the current row comes first, and shows a lock in the details.
    connect(view, &LockTableView::rowChosen, this, &RowControl::followList);
    connect(view, &LockTableView::groupActivated, this, [this] {
        if (const LockSubject subject = historySubject(); !subject.locks.isEmpty())
            sendLockRequest(*this, LockRequest::Action::History, subject);
    });
    connect(view, &LockTableView::selectionCountChanged, this, [this] {
        if (currentGroup())
            refreshDetails();
    });
    connect(&parts.details, &LockDetailsPanel::lockChanged, this, [this] {
        if (!m_parts.details.lock())
            m_parts.table.view()->selectedHolds().setRowless({});
    });
}

void RowControl::clear()
{
    m_parts.problems.clearSelection();
    m_parts.table.view()->selectionModel()->clear();
    m_parts.details.setSelection({}); // it would follow only from the event loop
    m_parts.details.showNothing();
    refreshDetails();
}

void RowControl::showProblem()
{
    const OutlineRow row = m_parts.problems.selectedLine()->row;
    const qsizetype suggested = row.problem ? suggestedReleaseCount(*row.problem) : 0;
    const QScopedValueRollback showing(m_isShowingProblem, true);

    refreshDetails(); // first, so that open details do not close in between
    m_parts.table.showHolds(row.locks, suggested > 0 ? suggested : -1);
    if (!m_parts.table.view()->currentLock().isValid())
        m_parts.details.showNothing();
    refreshGroup();
}

void RowControl::followList()
{
    if (m_isShowingProblem)
        return;
    m_parts.problems.clearSelection();
    refreshDetails();

    const LockTableView* view = m_parts.table.view();
    const int row = view->currentIndex().row();
    if (row < 0 || view->currentLock().isValid())
        return;
    m_parts.details.showNothing();
    // The details can read a key that exists although it is not listed.
    if (const ExtraRow* extra = m_parts.table.model()->rows().extraAt(row);
        extra && (extra->match.exists || extra->match.isHeld))
        sendLockRequest(*this, LockRequest::Action::Show, { { { extra->match.key, extra->match.database } } });
}

const ListSection* RowControl::currentGroup() const
{
    const ListRows& rows = m_parts.table.model()->rows();
    const int row = m_parts.table.view()->currentIndex().row();
    return rows.restAt(row) ? rows.restAt(row) : rows.groupAt(row);
}

/// Beside other selected rows, and for the rest of a group, the card is that of the selection.
void RowControl::refreshGroup()
{
    const ListSection* section = m_parts.table.model()->rows().groupAt(m_parts.table.view()->currentIndex().row());
    if (section && m_parts.table.view()->selectedHolds().rows().size() <= 1)
        m_parts.details.setGroup(m_parts.table.model()->groupRows().description(*section), groupSubject());
    else
        m_parts.details.setGroup({});
}

void RowControl::refreshDetails()
{
    const LockTableModel* model = m_parts.table.model();
    const int row = m_parts.table.view()->currentIndex().row();
    const ExtraRow* extra = model->recordAt(row) ? nullptr : model->rows().extraAt(row);

    QString text;
    if (extra && extra->kind == ExtraRow::Kind::Match)
        text = extra->text + u"\n\n" + tr("Press Enter or double-click the row to see what happened to this key.");
    m_parts.details.setFinding(text);
    refreshGroup();

    const ProblemLine* selected = m_parts.problems.selectedLine();
    m_parts.details.setProblem(selected ? selected->row.problem : nullptr, selected ? selected->row.lead : nullptr);
    m_normal->setVisible(normalRole().has_value());
}

LockSubject RowControl::groupSubject() const
{
    const LockTableModel* model = m_parts.table.model();
    const ListGroup group = currentGroup() ? currentGroup()->group : ListGroup();
    if (group.kind != ListGroup::Kind::Pattern)
        return {};

    // The past has no trends.
    const ActivityRow* activity = model->groupRows().activityOf(group);
    const SharedLock hold = model->rows().sections().firstLocksOf(*currentGroup(), 1).value(0);
    const GroupTrend* trend = model->groupRows().trendOf(group);
    const QByteArray known = trend ? trend->firstKey : activity ? activity->group.firstKey : group.name;
    return { .locks = { { hold ? hold->key : known, group.database, hold } },
        .pattern = currentGroup()->isPlain ? QByteArray() : group.name };
}

/// The locks of a holder need not have similar names.
LockSubject RowControl::historySubject() const
{
    const LockSubject group = groupSubject();
    return group.locks.isEmpty() ? m_parts.table.selection() : group;
}

std::optional<LockRole> RowControl::normalRole() const
{
    const ProblemLine* line = m_parts.problems.selectedLine();
    if (Presentation::isOn())
        return {};
    if (line && line->row.problem)
        return normalRoleOf(*line->row.problem);

    const ListSection* section = currentGroup();
    const GroupTrend* trend = line ? line->group()
        : section                  ? m_parts.table.model()->groupRows().trendOf(section->group)
                                   : nullptr;
    return trend && !trend->name().isEmpty() ? std::optional(trend->role) : std::nullopt;
}

void RowControl::declareNormal()
{
    const ProblemLine* line = m_parts.problems.selectedLine();
    if (const std::optional<LockRole> role = normalRole())
        m_parts.declarer.ask((line ? line->subject() : groupSubject()).locks.value(0).key, *role);
}

void RowControl::addRequest(const QString& text, LockRequest::Action action, const LockSubject& subject)
{
    m_menu->addAction(text, this, [this, action, subject] { sendLockRequest(*this, action, subject); });
}

void RowControl::addFindingActions(const ProblemLine& line)
{
    const LockSubject subject = line.subject();
    const std::shared_ptr<const Problem> problem = line.row.problem;
    if (problem && subject.mostReleased > 0 && m_parts.table.hasLiveSelection())
        addRequest(tr("Force-release…"), LockRequest::Action::Release, m_parts.table.selection());
    addRequest(tr("History"), LockRequest::Action::History, subject);
    if (problem && line.row.locks.isEmpty() && !subject.locks.isEmpty())
        addRequest(tr("Look up the key"), LockRequest::Action::Show, subject);
    if (problem && problem->kind == ProblemKind::LeaseTooShort)
        addRequest(tr("Test this lock"), LockRequest::Action::Test, subject);
    m_menu->addAction(m_normal);

    if (problem && !Presentation::isOn()) { // commands name the server
        m_menu->addAction(tr("Copy suggested commands"), this, [this, problem] {
            const CommandTarget target
                = adviceTarget(m_context.session.trace(), commandTarget(m_parts.connector.choice()));
            copyText(suggestedCommandsText(*problem, target, SafetySettings::read().maximumLocksPerAct));
        });
    }
    m_menu->addAction(m_context.registry.action(ActionId::ExportIncident));
    m_menu->addSeparator();
}

void RowControl::addLockActions(bool hasRelease, bool hasHistory)
{
    const auto add = [this](std::initializer_list<ActionId> ids) {
        for (const ActionId id : ids)
            m_menu->addAction(m_context.registry.action(id));
    };
    m_parts.ownLocks.addMenuActions(*m_menu);
    if (hasRelease)
        add({ ActionId::ForceRelease });
    add({ ActionId::Acquire, ActionId::Trace, ActionId::Look, ActionId::Why, ActionId::ShowValue,
        ActionId::ShowHolder });
    if (hasHistory)
        add({ ActionId::ShowLockHistory });
    if (const std::optional<LockRecord>& lock = m_parts.details.lock(); lock && hasHistory)
        addRequest(tr("Test this lock"), LockRequest::Action::Test, { { { lock->key, lock->database, *lock } } });

    m_menu->addSeparator();
    m_menu->addMenu(&m_parts.copyMenu);
    m_menu->addMenu(m_parts.table.markMenu());
}

// Each action appears once: a problem's own release and history replace those of its first lock.
void RowControl::fillMenu()
{
    m_menu->clear();
    if (const ProblemLine* line = m_parts.problems.selectedLine()) {
        addFindingActions(*line);
        if (m_parts.details.lock())
            addLockActions(!line->row.problem || line->subject().mostReleased == 0, false);
        return;
    }
    if (!currentGroup())
        return addLockActions(true, true);

    m_menu->addAction(m_context.registry.action(ActionId::ForceRelease));
    m_menu->addAction(m_context.registry.action(ActionId::ShowHolder));
    if (const LockSubject subject = historySubject(); !subject.locks.isEmpty())
        addRequest(tr("History"), LockRequest::Action::History, subject);
    if (const LockSubject subject = groupSubject(); !subject.locks.isEmpty()) {
        addRequest(tr("Test this lock"), LockRequest::Action::Test, subject);
        m_menu->addAction(m_normal);
    }
}

} // namespace lockscope
