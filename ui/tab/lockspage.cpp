// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/lockspage.h"

#include "common/session.h"
#include "common/settings.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/separatorline.h"
#include "locktable/filterbar.h"
#include "tab/pagelist.h"
#include "trends/activitypane.h"
#include "trends/activitysplitter.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QFocusEvent>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QMenu>
#include <QScrollArea>
#include <QSplitter>
#include <QTableView>
#include <QToolButton>

#include <array>

namespace lockscope {

namespace {

constexpr int sidePanelWidth = 320;
constexpr int narrowLocksPage = 930; // leaves the table too little room beside the details
constexpr int lowLocksPage = 460; // leaves the table too little room above the details
constexpr int narrowestSideBySide = 800;
constexpr QSize smallestLocksPage { 560, 240 };

struct StoredPanel {
    ActionId id;
    const char* name;
    bool isShownByDefault;
};
constexpr std::array storedPanels { StoredPanel { ActionId::ShowDetails, "details", true },
    StoredPanel { ActionId::ShowMonitor, "monitor", false } };

QSplitter* splitterOf(Qt::Orientation orientation, std::initializer_list<QWidget*> widgets, int stretched)
{
    auto* splitter = new QSplitter(orientation);
    splitter->setChildrenCollapsible(false);
    for (QWidget* widget : widgets)
        splitter->addWidget(widget);
    splitter->setStretchFactor(stretched, 1);
    return splitter;
}

} // namespace

LocksPage::LocksPage(const WindowContext& context, const Parts& parts)
    : QWidget(context.window)
    , m_context(context)
    , m_parts(parts)
{
    setObjectName(QStringLiteral("locksPage"));
    auto* layout = flushLayout<QVBoxLayout>(this, 0);
    layout->addLayout(buildToolBar());
    addParts(layout, { separatorLine(this), parts.answer });
    buildGrouping();
    buildSplitters();
    parts.table->installEventFilter(this);
    context.pages.setLocksPage(this);
    restorePanels();
    wireActivity();
    connect(context.registry.action(ActionId::ShowDetails), &QAction::toggled, this, &LocksPage::showPanels);
    connect(context.registry.action(ActionId::ShowMonitor), &QAction::toggled, this, &LocksPage::showGrouping);
    showGrouping();
    showPanels();
}

void LocksPage::buildGrouping()
{
    m_groupingMenu = new QMenu(tr("Grou&ping"), this);
    m_groupingMenu->setObjectName(QStringLiteral("grouping"));
    auto* choices = new QActionGroup(m_groupingMenu);

    // In the order of ListGrouping.
    for (const QString& title : { tr("No grouping"), tr("By lock group"), tr("By holder") }) {
        const auto grouping = ListGrouping(choices->actions().size());
        QAction* choice = m_groupingMenu->addAction(title, this, [this, grouping] { setGrouping(grouping); });
        choice->setCheckable(true);
        choice->setChecked(grouping == m_grouping);
        choices->addAction(choice);
    }
    m_parts.filter->addMenu(m_groupingMenu);
}

void LocksPage::setGrouping(ListGrouping grouping)
{
    if (std::exchange(m_grouping, grouping) == grouping)
        return;

    if (grouping != ListGrouping::None)
        m_lastGrouping = grouping;
    m_groupingMenu->actions().at(int(grouping))->setChecked(true);
    m_context.registry.action(ActionId::ShowMonitor)->setChecked(grouping != ListGrouping::None);
    savePanels();
    Q_EMIT groupingChanged(grouping);
}

void LocksPage::showGrouping()
{
    const bool isGrouped = m_context.registry.action(ActionId::ShowMonitor)->isChecked();
    setGrouping(isGrouped ? m_lastGrouping : ListGrouping::None);
}

QLayout* LocksPage::buildToolBar()
{
    buildAlertButton(*m_parts.filter);
    m_toolButtons = spacedLayout<QHBoxLayout>(6);
    addParts(m_toolButtons, { m_parts.trends, boxStretch() });
    for (const ActionId id : { ActionId::Diagnose, ActionId::Acquire, ActionId::ForceRelease }) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(m_context.registry.action(id));
        button->setObjectName(button->defaultAction()->objectName() + QStringLiteral("Tool"));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        m_toolButtons->addWidget(button);
        if (id == ActionId::ForceRelease)
            markDestructive(button);
    }
    m_toolBar = new QBoxLayout(QBoxLayout::LeftToRight);
    m_toolBar->setContentsMargins(paneMargin, controlSpacing, paneMargin, controlSpacing);
    m_toolBar->setSpacing(8);
    addParts(m_toolBar, { { m_parts.filter, 1 }, m_toolButtons });
    return m_toolBar;
}

void LocksPage::buildAlertButton(FilterBar& filter)
{
    QAction* action = m_context.registry.action(ActionId::AlertOnFilter);
    m_alertButton = new QToolButton(&filter);
    m_alertButton->setObjectName(QStringLiteral("alertOnFilterButton"));
    m_alertButton->setDefaultAction(action);
    m_alertButton->setAccessibleName(actionTitle(action));
    const int iconWidth = m_alertButton->sizeHint().width();
    m_alertButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_alertTextWidth = m_alertButton->sizeHint().width() - iconWidth;
    filter.addFilterButton(m_alertButton);
    // The action is enabled while there is a filter, except in presentation mode.
    m_alertButton->setVisible(action->isEnabled());
    connect(action, &QAction::enabledChanged, m_alertButton, &QWidget::setVisible);
}

void LocksPage::buildSplitters()
{
    m_details = buildDetails();

    auto* locks = new QWidget;
    auto* column = flushLayout<QVBoxLayout>(locks, 0);
    column->addWidget(m_parts.table, 1);
    column->addWidget(m_parts.filter->remarks()); // below the rows, so that it does not move them
    column->addWidget(m_parts.holderHint);
    column->addWidget(m_parts.matches);
    column->addWidget(m_parts.possibleLocks);
    m_parts.table->setMinimumHeight(6 * fontMetrics().height()); // the header and about three rows

    m_listAndActivity = new ActivitySplitter(locks, *m_parts.table, m_parts.activity);
    m_tableAndSide = splitterOf(Qt::Horizontal, { m_listAndActivity, m_details }, 0);
    m_tableAndSide->setSizes({ sidePanelWidth, sidePanelWidth });
    // If the open panels do not fit, the page scrolls. A splitter would let them overlap.
    auto* area = new QScrollArea(this);
    area->setObjectName(QStringLiteral("locksArea"));
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(m_tableAndSide);
    static_cast<QVBoxLayout*>(layout())->addWidget(area, 1);
}

QWidget* LocksPage::buildDetails()
{
    auto* panel = new QWidget;
    auto* actions = new QToolButton(panel);
    actions->setText(tr("Actions"));
    actions->setAutoRaise(true);
    actions->setPopupMode(QToolButton::InstantPopup);
    actions->setMenu(m_parts.rowMenu);

    // Closed details come back with the next selection.
    auto* close = new QToolButton(panel);
    close->setObjectName(QStringLiteral("showDetailsClose"));
    close->setIcon(themedIcon(QStringLiteral("close")));
    close->setAutoRaise(true);
    close->setToolTip(tr("Close this panel"));
    close->setAccessibleName(close->toolTip());
    connect(close, &QToolButton::clicked, this, &LocksPage::detailsClosed);

    // A long verdict must not push the divider.
    m_parts.verdict->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* header = addParts(new QHBoxLayout, { { m_parts.verdict, 1 }, actions, close });
    header->setContentsMargins(paneMargin, controlSpacing, tightMargin, 0);
    addParts(flushLayout<QVBoxLayout>(panel, 0), { header, { m_parts.details, 1 }, buildNormalButton(panel) });
    m_context.pages.addPanel(ActionId::ShowDetails, m_parts.details);
    return panel;
}

QWidget* LocksPage::buildNormalButton(QWidget* panel)
{
    auto* row = new QWidget(panel);
    auto* normal = new QToolButton(row);
    normal->setObjectName(QStringLiteral("normalButton"));
    normal->setDefaultAction(m_parts.normalAction);
    addParts(paddedLayout<QHBoxLayout>(row, { paneMargin, controlSpacing, paneMargin, controlSpacing }),
        { normal, boxStretch(1) });

    row->setVisible(m_parts.normalAction->isVisible());
    connect(m_parts.normalAction, &QAction::changed, row,
        [row, normal] { row->setVisible(normal->defaultAction()->isVisible()); });
    return row;
}

void LocksPage::restorePanels()
{
    const QJsonObject stored = QJsonDocument::fromJson(m_context.settings.bytes(Setting::Panels)).object();
    if (stored.value(u"groupBy").toString() == u"holder")
        m_lastGrouping = ListGrouping::Holder;
    m_listAndActivity->setChoices(stored.value(u"activity").toObject());
    for (const StoredPanel& panel : storedPanels) {
        QAction* action = m_context.registry.action(panel.id);
        action->setChecked(stored.value(QLatin1StringView(panel.name)).toBool(panel.isShownByDefault));
        connect(action, &QAction::toggled, this, &LocksPage::savePanels);
    }
}

void LocksPage::savePanels()
{
    QJsonObject stored;
    for (const StoredPanel& panel : storedPanels)
        stored.insert(QLatin1StringView(panel.name), m_context.registry.action(panel.id)->isChecked());
    if (m_lastGrouping == ListGrouping::Holder)
        stored.insert(u"groupBy", QStringLiteral("holder"));
    if (const QJsonObject activity = m_listAndActivity->choices(); !activity.isEmpty())
        stored.insert(u"activity", activity);
    m_context.settings.setValue(Setting::Panels, QJsonDocument(stored).toJson(QJsonDocument::Compact));
}

void LocksPage::setHasLock(bool hasLock)
{
    if (hasLock)
        showList();
    if (std::exchange(m_hasLock, hasLock) != hasLock)
        showPanels();
}

void LocksPage::wireActivity()
{
    connect(m_listAndActivity, &ActivitySplitter::choicesChanged, this, &LocksPage::savePanels);
    connect(m_listAndActivity, &ActivitySplitter::expandedChanged, this, [this](bool isExpanded) {
        if (isExpanded)
            Q_EMIT listHidden();
        else if (m_parts.activity->isAncestorOf(focusWidget()))
            m_parts.table->setFocus(Qt::MouseFocusReason); // any other reason would select the first row
    });

    connect(m_context.registry.action(ActionId::FocusTable), &QAction::triggered, this, &LocksPage::showList);
    connect(&m_context.session, &Session::momentChanged, this, &LocksPage::showList);
    connect(m_parts.filter, &FilterBar::downPressed, this, &LocksPage::showList);
}

void LocksPage::expandActivity()
{
    m_context.pages.open(ActionId::FocusTable);
    m_listAndActivity->setExpanded(true);
    m_parts.activity->focusRows();
}

void LocksPage::showList() { m_listAndActivity->setExpanded(false); }

void LocksPage::showPanels()
{
    const auto isChecked = [this](ActionId id) { return m_context.registry.action(id)->isChecked(); };
    m_details->setVisible(m_hasLock && isChecked(ActionId::ShowDetails));
    // The splitter would make room only with the next events, and a frame that is already due would precede them.
    m_tableAndSide->refresh();
}

// The parts must not widen the window when bad news adds badges to the toolbar.
QSize LocksPage::minimumSizeHint() const { return smallestLocksPage; }

bool LocksPage::event(QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        adaptToWidth();
    // The layout ran before the toolbar was adapted, and its next run would come a frame later.
    if (event->type() == QEvent::LayoutRequest)
        layout()->activate();
    return QWidget::event(event);
}

// Returning from another window or from a menu must not select the first row and open the details.
bool LocksPage::eventFilter(QObject* watched, QEvent* event)
{
    const Qt::FocusReason reason
        = event->type() == QEvent::FocusIn ? static_cast<QFocusEvent*>(event)->reason() : Qt::NoFocusReason;
    if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason && reason != Qt::MenuBarFocusReason)
        return QWidget::eventFilter(watched, event);
    QFocusEvent quiet(QEvent::FocusIn, Qt::MouseFocusReason);
    return watched->event(&quiet);
}

void LocksPage::adaptToolBar(bool isNarrow)
{
    // The decision must not depend on the parts that it shows or hides.
    const int spacing = m_toolBar->spacing();
    const bool hasText = !m_alertButton->isHidden() && m_alertButton->toolButtonStyle() != Qt::ToolButtonIconOnly;
    const int filterRow = m_toolBar->itemAt(0)->minimumSize().width() - (hasText ? m_alertTextWidth : 0) + 3 * spacing;
    int buttons = 0;
    for (int i = 0; i < m_toolButtons->count(); ++i) {
        const QWidget* part = m_toolButtons->itemAt(i)->widget();
        if (part && part != m_parts.trends)
            buttons += part->sizeHint().width() + spacing;
    }

    const bool wraps = isNarrow || filterRow + buttons > width();
    m_toolBar->setDirection(wraps ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);

    const int trends = m_parts.trends->minimumSizeHint().width() + spacing;
    const bool trendsFit = (wraps ? 3 * spacing : filterRow) + buttons + trends <= width();
    m_parts.trends->setVisible(trendsFit);

    const int used = filterRow + (wraps ? 0 : buttons + (trendsFit ? m_parts.trends->sizeHint().width() + spacing : 0));
    const bool textFits = used + m_alertTextWidth <= width();
    m_alertButton->setToolButtonStyle(textFits ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
}

void LocksPage::adaptToWidth()
{
    if (!m_tableAndSide)
        return;
    const bool isNarrow = width() < (height() < lowLocksPage ? narrowestSideBySide : narrowLocksPage);
    adaptToolBar(isNarrow);

    const Qt::Orientation orientation = isNarrow ? Qt::Vertical : Qt::Horizontal;
    if (orientation == m_tableAndSide->orientation())
        return;
    m_tableAndSide->setOrientation(orientation);
    // Stacked details share the height with the table, so that both shrink with the window.
    m_tableAndSide->setStretchFactor(1, isNarrow ? 1 : 0);
    m_tableAndSide->setSizes({ sidePanelWidth, sidePanelWidth });
}

} // namespace lockscope
