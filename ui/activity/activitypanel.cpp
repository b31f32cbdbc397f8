// SPDX-License-Identifier: GPL-3.0-or-later
#include "activity/activitypanel.h"

#include "activity/activitycolumns.h"
#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/figure.h"
#include "common/widgets/listkeys.h"

#include <QAction>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr int maximumHintKey = 60;

QToolButton* makeButton(QAction* action, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    return button;
}

QTableView* makeView(ActivityModel* model, QWidget* parent)
{
    auto* view = new QTableView(parent);
    view->setModel(model);
    view->setAccessibleName(ActivityPanel::tr("Recent events"));
    view->setSelectionBehavior(QAbstractItemView::SelectRows);
    view->setSelectionMode(QAbstractItemView::SingleSelection);
    view->setAlternatingRowColors(true);
    view->setShowGrid(false);
    view->setWordWrap(false);
    view->setTabKeyNavigation(false);
    view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    view->verticalHeader()->hide();
    view->verticalHeader()->setDefaultSectionSize(view->fontMetrics().height() + 7);
    QHeaderView* header = view->horizontalHeader();
    header->setHighlightSections(false);
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    for (const ActivityColumn column :
        { ActivityColumn::Time, ActivityColumn::Event, ActivityColumn::Token, ActivityColumn::Ttl })
        header->resizeSection(int(column), activityColumnWidth(column, *view));
    header->setSectionResizeMode(int(ActivityColumn::Key), QHeaderView::Stretch);
    return view;
}

} // namespace

ActivityPanel::ActivityPanel(ActivityModel* model, QAction* pauseAction, QAction* selectedOnlyAction, QWidget* parent)
    : QWidget(parent)
    , m_model(model)
    , m_pauseAction(pauseAction)
    , m_selectedOnlyAction(selectedOnlyAction)
    , m_view(makeView(model, this))
    , m_hint(new QLabel(this))
{
    setAutoFillBackground(true); // else the dock below is painted with each new row
    m_hint->setTextFormat(Qt::PlainText);
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(6, 2, 8, 2);
    bar->addWidget(makeButton(pauseAction, this));
    bar->addWidget(makeButton(selectedOnlyAction, this));
    bar->addStretch();
    bar->addWidget(m_hint);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(bar);
    layout->addWidget(m_view);

    connect(pauseAction, &QAction::toggled, this, [this](bool paused) {
        m_model->setPaused(paused);
        updateHint();
    });
    connect(selectedOnlyAction, &QAction::toggled, this, &ActivityPanel::applyFilter);
    connect(model, &QAbstractItemModel::rowsInserted, this, &ActivityPanel::updateHint);
    connect(model, &QAbstractItemModel::modelReset, this, &ActivityPanel::updateHint);
    connect(m_view, &QAbstractItemView::activated, this, [this](const QModelIndex& index) {
        const LockEvent* event = m_model->eventAt(index.row());
        if (event && event->kind != LockEventKind::Gap)
            Q_EMIT keyActivated(event->key, event->database, event->node);
    });
    new ListKeys(this, m_view, [this] {
        if (const LockEvent* event = m_model->eventAt(m_view->currentIndex().row()))
            copyBytes(event->key);
    });
    updateHint();
}

void ActivityPanel::setSelectedLock(const std::optional<ActivityFilter>& lock)
{
    m_selected = lock;
    applyFilter();
}

QByteArray ActivityPanel::saveLayout() const { return m_view->horizontalHeader()->saveState(); }

void ActivityPanel::restoreLayout(const QByteArray& layout)
{
    if (!layout.isEmpty())
        m_view->horizontalHeader()->restoreState(layout);
}

void ActivityPanel::applyFilter()
{
    m_model->setFilter(m_selectedOnlyAction->isChecked() ? m_selected : std::nullopt);
    updateHint();
}

void ActivityPanel::updateHint()
{
    QString hint;
    if (m_model->isPaused())
        hint = tr("Paused; new events are buffered");
    else if (m_selectedOnlyAction->isChecked() && m_selected)
        hint = tr("Only %1").arg(displayText(m_selected->key, maximumHintKey));
    else if (m_selectedOnlyAction->isChecked())
        hint = tr("Select a lock to see only its events");
    else if (m_model->rowCount() == 0)
        hint = tr("See the timeline for earlier events");
    else
        hint = tr("Newest first: %1").arg(m_model->rowCount());
    setFigureAmongWords(m_hint, hint);
}

} // namespace lockscope
