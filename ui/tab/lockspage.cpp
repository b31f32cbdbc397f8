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
#include "locktable/locktableview.h"
#include "tab/pagelist.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QFocusEvent>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QMenu>
#include <QScrollArea>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr int sidePanelWidth = 320;
constexpr int narrowLocksPage = 930; // leaves the table too little room beside the details
constexpr int lowLocksPage = 460; // leaves the table too little room above the details
constexpr int narrowestSideBySide = 800;
constexpr QSize smallestLocksPage { 560, 240 };

struct ListView {
    ListGrouping grouping;
    const char* name; ///< in the settings
    const char* title;
};
/// In the order of their buttons, which Activity's follows.
constexpr std::array listViews {
    ListView { ListGrouping::LockGroup, "groups", QT_TRANSLATE_NOOP("lockscope::LocksPage", "Groups") },
    ListView { ListGrouping::Holder, "holders", QT_TRANSLATE_NOOP("lockscope::LocksPage", "Holders") },
    ListView { ListGrouping::None, "all", QT_TRANSLATE_NOOP("lockscope::LocksPage", "All") },
};
constexpr int activityViewIndex = int(listViews.size());

size_t indexOfListView(ListGrouping grouping)
{
    return size_t(std::ranges::find(listViews, grouping, &ListView::grouping) - listViews.begin());
}

/// Earlier releases stored whether the list was grouped, also if the user had never chosen. Only their list by holder
/// is surely a choice.
ListGrouping storedListGrouping(const QJsonObject& stored)
{
    for (const ListView& view : listViews) {
        if (stored.value(u"view").toString() == QLatin1StringView(view.name))
            return view.grouping;
    }
    const bool wasByHolder = stored.value(u"monitor").toBool() && stored.value(u"groupBy").toString() == u"holder";
    return wasByHolder ? ListGrouping::Holder : ListGrouping::LockGroup;
}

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
    connect(context.registry.action(ActionId::ShowMonitor), &QAction::triggered, this, &LocksPage::stepGrouping);
    showView();
    showPanels();
}

void LocksPage::buildGrouping()
{
    m_groupingMenu = new QMenu(tr("Grou&ping"), this);
    m_groupingMenu->setObjectName(QStringLiteral("grouping"));
    auto* choices = new QActionGroup(m_groupingMenu);

    for (const ListView& view : listViews) {
        QAction* choice = m_groupingMenu->addAction(tr(view.title), this, [this, grouping = view.grouping] {
            m_context.pages.open(ActionId::FocusTable);
            setView(grouping, false);
        });
        choice->setCheckable(true);
        choice->setData(int(view.grouping));
        choices->addAction(choice);
    }
    m_parts.filter->addMenu(m_groupingMenu);
}

QLayout* LocksPage::buildViewButtons()
{
    auto* row = spacedLayout<QHBoxLayout>(2);
    m_viewButtons = new QButtonGroup(this);
    const auto add = [this, row](const char* name, const QString& title) {
        auto* button = new QToolButton(this);
        button->setObjectName(QLatin1StringView(name) + QStringLiteral("View"));
        button->setText(title);
        button->setCheckable(true);
        button->setAutoRaise(true);
        m_viewButtons->addButton(button, row->count());
        row->addWidget(button);
    };
    for (const ListView& view : listViews)
        add(view.name, tr(view.title));
    add("activity", tr("Activity"));

    connect(m_viewButtons, &QButtonGroup::idClicked, this, [this](int index) {
        const bool isActivity = index == activityViewIndex;
        setView(isActivity ? m_grouping : listViews.at(size_t(index)).grouping, isActivity);
    });
    return row;
}

void LocksPage::setView(ListGrouping grouping, bool showsActivity)
{
    // First, because the details lead back to the list for as long as they show something.
    if (showsActivity && !m_showsActivity)
        Q_EMIT listHidden();

    const bool isRegrouped = std::exchange(m_grouping, grouping) != grouping;
    const bool isOtherTable = std::exchange(m_showsActivity, showsActivity) != showsActivity;
    if (!isRegrouped && !isOtherTable)
        return;

    showView();
    savePanels();
    if (isRegrouped)
        Q_EMIT groupingChanged(grouping);
}

void LocksPage::showView()
{
    const auto index = int(indexOfListView(m_grouping));
    m_groupingMenu->actions().at(index)->setChecked(true);
    m_viewButtons->button(m_showsActivity ? activityViewIndex : index)->setChecked(true);

    // Hiding the focused table would pass the focus on, and the list would select its first row.
    QWidget* hidden = m_showsActivity ? m_list : m_parts.activity;
    const bool hadFocus = hidden->isAncestorOf(window()->focusWidget());
    if (hadFocus)
        window()->focusWidget()->clearFocus();
    hidden->hide();
    (m_showsActivity ? m_parts.activity : m_list)->show();
    if (hadFocus && m_showsActivity)
        m_parts.activity->focusRows();
    else if (hadFocus)
        m_parts.table->setFocus(Qt::MouseFocusReason);
}

void LocksPage::stepGrouping()
{
    m_context.pages.open(ActionId::FocusTable);
    const size_t next = m_showsActivity ? 0 : (indexOfListView(m_grouping) + 1) % listViews.size();
    setView(listViews.at(next).grouping, false);
}

QLayout* LocksPage::buildToolBar()
{
    buildAlertButton(*m_parts.filter);
    m_toolButtons = spacedLayout<QHBoxLayout>(6);
    m_toolButtons->addStretch();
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
    auto* search = spacedLayout<QHBoxLayout>(8);
    addParts(search, { buildViewButtons(), { m_parts.filter, 1 } });
    addParts(m_toolBar, { { search, 1 }, m_toolButtons });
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

    m_list = new QWidget;
    auto* column = flushLayout<QVBoxLayout>(m_list, 0);
    column->addWidget(m_parts.table, 1);
    column->addWidget(m_parts.filter->remarks()); // below the rows, so that it does not move them
    column->addWidget(m_parts.holderHint);
    column->addWidget(m_parts.matches);
    column->addWidget(m_parts.possibleLocks);
    m_parts.table->setMinimumHeight(6 * fontMetrics().height()); // the header and about three rows

    auto* tables = new QWidget;
    addParts(flushLayout<QVBoxLayout>(tables, 0), { { m_list, 1 }, { m_parts.activity, 1 } });
    m_tableAndSide = splitterOf(Qt::Horizontal, { tables, m_details }, 0);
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
    m_grouping = storedListGrouping(stored);

    const QJsonObject activity = stored.value(u"activity").toObject();
    m_showsActivity = activity.value(u"shown").toBool();
    if (const int period = activity.value(u"period").toInt(); period >= 0 && period < activityPeriodCount)
        m_parts.activity->setPeriod(ActivityPeriod(period));

    QAction* details = m_context.registry.action(ActionId::ShowDetails);
    details->setChecked(stored.value(u"details").toBool(true));
    connect(details, &QAction::toggled, this, &LocksPage::savePanels);
}

void LocksPage::savePanels()
{
    const QJsonObject activity { { QStringLiteral("shown"), m_showsActivity },
        { QStringLiteral("period"), int(m_parts.activity->period()) } };
    const QJsonObject stored { { QStringLiteral("details"),
                                   m_context.registry.action(ActionId::ShowDetails)->isChecked() },
        { QStringLiteral("view"), QLatin1StringView(listViews.at(indexOfListView(m_grouping)).name) },
        { QStringLiteral("activity"), activity } };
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
    connect(m_parts.activity, &ActivityPane::periodChanged, this, &LocksPage::savePanels);
    connect(m_parts.activity, &ActivityPane::requested, this, &LocksPage::serveActivity);

    // A search lists the matching locks. It still narrows Activity when the user returns there.
    connect(m_parts.filter, &FilterBar::filterChanged, this, [this](const LockFilter& filter) {
        if (!filter.isEmpty())
            showList();
    });
    connect(m_context.registry.action(ActionId::FocusTable), &QAction::triggered, this, &LocksPage::showList);
    connect(&m_context.session, &Session::momentChanged, this, &LocksPage::showList);
    connect(m_parts.filter, &FilterBar::downPressed, this, &LocksPage::showList);
}

/// Activity has no selection, so the list shows what a command acts on.
void LocksPage::serveActivity(ActivityPane::Request request, const LockPlace& group)
{
    using Request = ActivityPane::Request;
    if (request == Request::Leave || request == Request::SelectAll) {
        showList();
        if (request == Request::SelectAll)
            m_parts.table->selectAll();
        return;
    }
    if (group.second.isEmpty())
        return;

    // The filter stays, so that no command reaches a lock that it excludes.
    setView(ListGrouping::LockGroup, false);
    m_parts.table->selectGroup({ ListGroup::Kind::Pattern, group.second, group.first });
    m_context.registry.action(request == Request::Release ? ActionId::ForceRelease : ActionId::ShowHolder)->trigger();
}

void LocksPage::showActivity()
{
    m_context.pages.open(ActionId::FocusTable);
    setView(m_grouping, true);
    m_parts.activity->focusRows();
}

void LocksPage::showList() { setView(m_grouping, false); }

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
        if (const QWidget* part = m_toolButtons->itemAt(i)->widget())
            buttons += part->sizeHint().width() + spacing;
    }

    const bool wraps = isNarrow || filterRow + buttons > width();
    m_toolBar->setDirection(wraps ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);

    const int used = filterRow + (wraps ? 0 : buttons);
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
