// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/lockspage.h"

#include "common/session.h"
#include "common/settings.h"
#include "common/style/icons.h"
#include "common/widgets/labels.h"
#include "common/widgets/separatorline.h"
#include "locktable/filterbar.h"
#include "monitor/locktree.h"
#include "tab/pagelist.h"

#include <QBoxLayout>
#include <QFocusEvent>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QScrollArea>
#include <QSplitter>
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
    StoredPanel { ActionId::ShowMonitor, "monitor", true } };

/// Version 0.1 had docks. QMainWindow::saveState() wrote each dock's name, and then flags whose lowest bit is
/// "visible".
bool wasDockShown(const QByteArray& windowState, const StoredPanel& panel)
{
    QByteArray name; // in big-endian UTF-16
    const QByteArray dock = QByteArray(panel.name) + "Dock";
    for (const char letter : dock)
        name.append('\0').append(letter);
    const qsizetype at = windowState.indexOf(name);
    if (at < 0 || at + name.size() >= windowState.size())
        return panel.isShownByDefault;
    return (windowState.at(at + name.size()) & 1) != 0;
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
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(buildToolBar());
    layout->addWidget(parts.problems);
    layout->addWidget(separatorLine(this));
    buildSplitters();
    parts.table->installEventFilter(this);
    context.pages.setLocksPage(this);
    context.pages.addPanel(ActionId::ShowMonitor, parts.tree);
    restorePanels();
    for (const ActionId id : { ActionId::ShowDetails, ActionId::ShowHoldings })
        connect(context.registry.action(id), &QAction::toggled, this, &LocksPage::showPanels);
    QAction* treeChoice = context.registry.action(ActionId::ShowMonitor);
    connect(treeChoice, &QAction::toggled, this, &LocksPage::showView);
    connect(treeChoice, &QAction::triggered, this, [this] {
        if (m_isFiltered || m_isTableWanted)
            showTree();
    });
    connect(context.registry.action(ActionId::FocusProblems), &QAction::triggered, this, [this] {
        m_context.pages.open(ActionId::FocusTable);
        showTree();
        window()->setAttribute(Qt::WA_KeyboardFocusChange); // or the focus would not be marked
        if (!m_parts.tree->isHidden())
            m_parts.tree->setCurrentItem(m_parts.tree->topLevelItem(0));
        m_parts.tree->setFocus(Qt::ShortcutFocusReason);
    });
    connect(parts.filter, &FilterBar::filterChanged, this, [this] {
        m_isFiltered = !m_parts.filter->text().trimmed().isEmpty();
        showView();
    });
    connect(parts.filter, &FilterBar::possibleToggled, this, [this](bool isShown) {
        m_isTableWanted = isShown;
        showView();
    });
    connect(parts.tree, &LockTree::refreshed, this, &LocksPage::showView);
    connect(&context.session, &Session::momentChanged, this, &LocksPage::showView);
    showView();
    showPanels();
}

QLayout* LocksPage::buildViewSwitch()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    const auto add = [this, row](const char* name, const QString& text) {
        auto* button = new QToolButton(this);
        button->setObjectName(QString::fromLatin1(name));
        button->setText(text);
        button->setToolTip(m_context.registry.action(ActionId::ShowMonitor)->toolTip());
        button->setCheckable(true);
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
        row->addWidget(button);
        return button;
    };
    m_treeButton = add("treeButton", tr("Tree"));
    m_tableButton = add("tableButton", tr("Table"));
    connect(m_treeButton, &QToolButton::clicked, this, &LocksPage::showTree);
    connect(m_tableButton, &QToolButton::clicked, this, [this] {
        m_context.registry.action(ActionId::ShowMonitor)->setChecked(false);
        showView();
    });
    return row;
}

QLayout* LocksPage::buildToolBar()
{
    buildAlertButton(*m_parts.filter);
    auto* actions = new QHBoxLayout;
    actions->setSpacing(6);
    actions->addWidget(m_parts.completeness);
    actions->addStretch();
    actions->addLayout(buildViewSwitch());
    for (const ActionId id : { ActionId::ShowHistory, ActionId::Diagnose, ActionId::Acquire, ActionId::ForceRelease }) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(m_context.registry.action(id));
        button->setObjectName(button->defaultAction()->objectName() + QStringLiteral("Tool"));
        button->setToolButtonStyle(id == ActionId::ShowHistory ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
        actions->addWidget(button);
        m_releaseButton = button; // the last one
    }
    m_toolBar = new QBoxLayout(QBoxLayout::LeftToRight);
    m_toolBar->setContentsMargins(8, 5, 8, 5);
    m_toolBar->setSpacing(8);
    m_toolBar->addWidget(m_parts.filter, 1);
    m_toolBar->addLayout(actions);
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
    m_details = buildPanel(ActionId::ShowDetails, m_parts.details);
    m_holdings = buildPanel(ActionId::ShowHoldings, m_parts.holdings);
    m_side = splitterOf(Qt::Vertical, { m_details, m_holdings }, 0);
    auto* locks = new QWidget;
    auto* column = new QVBoxLayout(locks);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_parts.filter->remarks());
    column->addWidget(m_parts.matches);
    for (QWidget* list : std::initializer_list<QWidget*> { m_parts.table, m_parts.tree }) {
        list->setMinimumHeight(6 * fontMetrics().height()); // the header and about three rows
        column->addWidget(list, 1);
    }
    m_tableAndSide = splitterOf(Qt::Horizontal, { locks, m_side }, 0);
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

QWidget* LocksPage::buildPanel(ActionId id, QWidget* content)
{
    QAction* action = m_context.registry.action(id);
    auto* panel = new QWidget;
    QLabel* title = headingLabel(actionTitle(action), panel);
    title->setContentsMargins(9, 0, 0, 0);
    auto* close = new QToolButton(panel);
    close->setObjectName(action->objectName() + QStringLiteral("Close"));
    close->setIcon(themedIcon(QStringLiteral("close")));
    close->setAutoRaise(true);
    close->setToolTip(tr("Close this panel"));
    close->setAccessibleName(close->toolTip());
    // Closed details come back with the next selection.
    if (id == ActionId::ShowDetails)
        connect(close, &QToolButton::clicked, this, &LocksPage::detailsClosed);
    else
        connect(close, &QToolButton::clicked, action, [action] { action->setChecked(false); });
    auto* header = new QHBoxLayout;
    header->addWidget(title, 1);
    if (id == ActionId::ShowDetails) {
        m_rowActions = new QToolButton(panel);
        m_rowActions->setText(tr("Actions"));
        m_rowActions->setAutoRaise(true);
        m_rowActions->setPopupMode(QToolButton::InstantPopup);
        m_rowActions->setMenu(m_parts.rowMenu);
        header->addWidget(m_rowActions);
    }
    header->addWidget(close);
    auto* layout = new QVBoxLayout(panel);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(header);
    layout->addWidget(content, 1);
    m_context.pages.addPanel(id, content);
    return panel;
}

void LocksPage::restorePanels()
{
    const QJsonObject stored = QJsonDocument::fromJson(m_context.settings.bytes(Setting::Panels)).object();
    const QByteArray docks = m_context.settings.bytes(Setting::WindowState);
    for (const StoredPanel& panel : storedPanels) {
        QAction* action = m_context.registry.action(panel.id);
        action->setChecked(stored.value(QLatin1StringView(panel.name)).toBool(wasDockShown(docks, panel)));
        connect(action, &QAction::toggled, this, &LocksPage::savePanels);
    }
}

void LocksPage::savePanels()
{
    QJsonObject stored;
    for (const StoredPanel& panel : storedPanels)
        stored.insert(QLatin1StringView(panel.name), m_context.registry.action(panel.id)->isChecked());
    m_context.settings.setValue(Setting::Panels, QJsonDocument(stored).toJson(QJsonDocument::Compact));
}

void LocksPage::setHasLock(bool hasLock)
{
    if (std::exchange(m_hasLock, hasLock) != hasLock)
        showPanels();
}

void LocksPage::showPanels()
{
    const auto isChecked = [this](ActionId id) { return m_context.registry.action(id)->isChecked(); };
    m_details->setVisible(m_hasLock && isChecked(ActionId::ShowDetails));
    m_holdings->setVisible(isChecked(ActionId::ShowHoldings));
    m_side->setVisible(!m_details->isHidden() || !m_holdings->isHidden());
}

void LocksPage::showTable()
{
    m_isTableWanted = true;
    showView();
}

void LocksPage::showTree()
{
    m_isTableWanted = false;
    if (m_isFiltered)
        m_parts.filter->setText({});
    m_context.registry.action(ActionId::ShowMonitor)->setChecked(true);
    showView();
}

// Problems and groups are those of the present. An empty table says why there are no locks.
void LocksPage::showView()
{
    const bool wantsTree = m_context.registry.action(ActionId::ShowMonitor)->isChecked() && !m_isFiltered
        && !m_isTableWanted && !m_context.session.past();
    m_treeButton->setEnabled(!m_context.session.past());
    m_treeButton->setChecked(wantsTree);
    m_tableButton->setChecked(!wantsTree);
    colorButtons();
    const bool isTree = wantsTree && m_parts.tree->topLevelItemCount() > 0;
    QWidget* shown = isTree ? m_parts.tree : m_parts.table;
    QWidget* hidden = isTree ? m_parts.table : m_parts.tree;
    if (hidden->focusProxy() == shown)
        return;
    shown->setFocusProxy(nullptr);
    shown->show();
    if (window()->focusWidget() == hidden)
        shown->setFocus(Qt::MouseFocusReason); // selects no row
    hidden->setFocusProxy(shown); // for everything that leads to the locks
    hidden->hide();
    m_rowActions->setVisible(isTree);
    Q_EMIT viewChanged();
}

// The style alone hardly marks a checked button in the dark theme.
void LocksPage::colorButtons()
{
    for (QToolButton* button : { m_treeButton, m_tableButton, m_releaseButton }) {
        QPalette colors;
        for (const QPalette::ColorGroup group : { QPalette::Active, QPalette::Inactive }) {
            if (button->isChecked())
                colors.setColor(group, QPalette::Button, currentColors().infoGround);
            if (button->isChecked() || button == m_releaseButton)
                colors.setColor(
                    group, QPalette::ButtonText, currentColors().tone(button->isChecked() ? Tone::Info : Tone::Danger));
        }
        button->setPalette(colors);
    }
}

// The parts must not widen the window when bad news adds badges to the toolbar.
QSize LocksPage::minimumSizeHint() const { return smallestLocksPage; }

bool LocksPage::event(QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        adaptToWidth();
    if (event->type() == QEvent::PaletteChange && m_tableAndSide)
        colorButtons();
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

void LocksPage::adaptToWidth()
{
    if (!m_tableAndSide)
        return;
    const bool isNarrow = width() < (height() < lowLocksPage ? narrowestSideBySide : narrowLocksPage);
    const bool hasText = !m_alertButton->isHidden() && m_alertButton->toolButtonStyle() != Qt::ToolButtonIconOnly;
    const int filterRow
        = m_toolBar->itemAt(0)->minimumSize().width() - (hasText ? m_alertTextWidth : 0) + 2 * m_toolBar->spacing();
    const int oneRow = filterRow + m_toolBar->itemAt(1)->sizeHint().width() + m_toolBar->spacing();
    const bool wraps = isNarrow || oneRow > width();
    m_toolBar->setDirection(wraps ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    const bool textFits = (wraps ? filterRow : oneRow) + m_alertTextWidth <= width();
    m_alertButton->setToolButtonStyle(textFits ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    const Qt::Orientation orientation = isNarrow ? Qt::Vertical : Qt::Horizontal;
    if (orientation == m_tableAndSide->orientation())
        return;
    m_tableAndSide->setOrientation(orientation);
    m_side->setOrientation(isNarrow ? Qt::Horizontal : Qt::Vertical);
    // Stacked details share the height with the table, so that both shrink when problems or banners appear.
    m_tableAndSide->setStretchFactor(1, isNarrow ? 1 : 0);
    m_tableAndSide->setSizes({ sidePanelWidth, sidePanelWidth });
}

} // namespace lockscope
