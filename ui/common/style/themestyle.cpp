// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/themestyle.h"

#include "common/style/buttonpaint.h"
#include "common/style/fieldpaint.h"
#include "common/style/icons.h"
#include "common/style/menupaint.h"
#include "common/style/shapepaint.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/style/viewpaint.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QStyleOption>

#include <algorithm>
#include <optional>

namespace lockscope {

namespace {

constexpr int fieldTextPadding = 6;
constexpr int cellTextPadding = 6;

std::optional<Qt::ArrowType> arrowOfPrimitive(QStyle::PrimitiveElement element, const QStyleOption& option)
{
    switch (element) {
    case QStyle::PE_IndicatorArrowUp:
        return Qt::UpArrow;
    case QStyle::PE_IndicatorArrowDown:
        return Qt::DownArrow;
    case QStyle::PE_IndicatorArrowLeft:
        return Qt::LeftArrow;
    case QStyle::PE_IndicatorArrowRight:
        return Qt::RightArrow;
    case QStyle::PE_IndicatorBranch:
        if (!option.state.testFlag(QStyle::State_Children))
            return std::nullopt;
        return option.state.testFlag(QStyle::State_Open) ? Qt::DownArrow : Qt::RightArrow;
    default:
        return std::nullopt;
    }
}

std::optional<int> flatPixelMetric(QStyle::PixelMetric metric)
{
    switch (metric) {
    case QStyle::PM_ButtonShiftHorizontal:
    case QStyle::PM_ButtonShiftVertical:
    case QStyle::PM_TabBarTabShiftVertical:
    case QStyle::PM_TabBarTabOverlap:
    case QStyle::PM_MenuBarItemSpacing:
        return 0;
    case QStyle::PM_SplitterWidth: // Qt widens the area that the pointer can grab
    case QStyle::PM_MenuPanelWidth:
        return 1;
    case QStyle::PM_MenuVMargin:
    case QStyle::PM_MenuBarHMargin:
        return 4;
    case QStyle::PM_ScrollBarExtent:
        return 12;
    case QStyle::PM_IndicatorWidth:
    case QStyle::PM_IndicatorHeight:
    case QStyle::PM_ExclusiveIndicatorWidth:
    case QStyle::PM_ExclusiveIndicatorHeight:
    case QStyle::PM_MenuButtonIndicator:
        return 16;
    case QStyle::PM_MessageBoxIconSize:
        return 24;
    case QStyle::PM_HeaderMargin:
        return cellTextPadding;
    default:
        return std::nullopt;
    }
}

bool isLayoutMargin(QStyle::PixelMetric metric)
{
    return metric == QStyle::PM_LayoutLeftMargin || metric == QStyle::PM_LayoutTopMargin
        || metric == QStyle::PM_LayoutRightMargin || metric == QStyle::PM_LayoutBottomMargin;
}

} // namespace

ThemeStyle::ThemeStyle()
    : QProxyStyle(QStringLiteral("Fusion"))
{
}

void ThemeStyle::drawControl(
    ControlElement element, const QStyleOption* option, QPainter* painter, const QWidget* widget) const
{
    const auto* button = qstyleoption_cast<const QStyleOptionButton*>(option);
    const auto* menuItem = qstyleoption_cast<const QStyleOptionMenuItem*>(option);
    const auto* progress = qstyleoption_cast<const QStyleOptionProgressBar*>(option);
    if (element == CE_PushButton && button)
        return paintPushButton(*this, *button, *painter, widget);
    if (element == CE_MenuItem && menuItem)
        return paintMenuItem(*baseStyle(), *menuItem, *painter, widget);
    if (element == CE_MenuBarItem && menuItem)
        return paintMenuBarItem(*this, *menuItem, *painter, widget);
    if (const auto* header = qstyleoption_cast<const QStyleOptionHeader*>(option); header && element == CE_Header)
        return paintHeaderSection(*this, *header, *painter, widget);
    if (element == CE_ProgressBar && progress)
        return paintProgressBar(*progress, *painter);

    switch (element) {
    case CE_HeaderSection:
    case CE_HeaderEmptyArea:
        return paintHeaderGround(*option, *painter);
    case CE_TabBarTabLabel:
        return drawTabLabel(*option, *painter, widget);
    case CE_TabBarTabShape:
        return paintTabGround(*option, *painter);
    case CE_MenuBarEmptyArea:
        return painter->fillRect(option->rect, currentColors().window);
    case CE_Splitter:
        return painter->fillRect(option->rect, currentColors().border);
    default:
        QProxyStyle::drawControl(element, option, painter, widget);
    }
}

/// The title of a tab in the background is secondary text.
void ThemeStyle::drawTabLabel(const QStyleOption& option, QPainter& painter, const QWidget* widget) const
{
    const auto* tab = qstyleoption_cast<const QStyleOptionTab*>(&option);
    if (!tab)
        return;

    QStyleOptionTab label(*tab);
    if (tab->state.testFlag(State_Enabled) && !tab->state.testFlag(State_Selected))
        label.palette.setColor(QPalette::WindowText, currentColors().muted);

    // Fusion would draw its own focus frame.
    label.state.setFlag(State_HasFocus, false);
    QProxyStyle::drawControl(CE_TabBarTabLabel, &label, &painter, widget);
    if (tab->state.testFlag(State_HasFocus)) {
        label.rect.adjust(3, 3, -3, -4);
        drawPrimitive(PE_FrameFocusRect, &label, &painter, widget);
    }
}

void ThemeStyle::drawPrimitive(
    PrimitiveElement element, const QStyleOption* option, QPainter* painter, const QWidget* widget) const
{
    const ThemeColors& colors = currentColors();
    const QRect& rect = option->rect;
    const auto* field = qstyleoption_cast<const QStyleOptionFrame*>(option);
    const auto* item = qstyleoption_cast<const QStyleOptionViewItem*>(option);
    if (element == PE_PanelLineEdit && field)
        return paintLineEdit(*field, *painter, widget);
    if (element == PE_PanelItemViewItem && item)
        return paintItemGround(*item, *painter);
    if (const std::optional<Qt::ArrowType> arrow = arrowOfPrimitive(element, *option))
        return paintChevron(
            *painter, rect, *arrow, option->state.testFlag(State_Enabled) ? colors.muted : colors.buttonOutline);

    switch (element) {
    case PE_IndicatorCheckBox:
    case PE_IndicatorItemViewItemCheck:
        return paintCheckBox(*option, *painter);
    case PE_IndicatorRadioButton:
        return paintRadioButton(*option, *painter);
    case PE_PanelButtonCommand:
        return paintButtonBox(*option, *painter);
    case PE_Frame:
        return paintPanelFrame(*option, *painter, widget);
    case PE_FrameFocusRect:
        if (option->state.testFlag(State_KeyboardFocusChange))
            paintRoundedBox(*painter, rect, { .outline = colors.link, .radius = 3 });
        return;
    case PE_PanelMenu:
        return paintMenuPanel(*option, *painter);
    case PE_PanelStatusBar:
        return painter->fillRect(rect, colors.window);
    case PE_FrameTabBarBase:
        return painter->fillRect(rect.left(), rect.bottom(), rect.width(), 1, colors.border);
    case PE_FrameTabWidget:
        return painter->fillRect(rect.left(), rect.top(), rect.width(), 1, colors.border);
    case PE_FrameMenu:
    case PE_FrameStatusBarItem:
    case PE_IndicatorBranch:
    case PE_PanelScrollAreaCorner:
        return;
    default:
        QProxyStyle::drawPrimitive(element, option, painter, widget);
    }
}

void ThemeStyle::drawComplexControl(
    ComplexControl control, const QStyleOptionComplex* option, QPainter* painter, const QWidget* widget) const
{
    const auto* slider = qstyleoption_cast<const QStyleOptionSlider*>(option);
    if (control == CC_ScrollBar && slider)
        paintScrollBar(*slider, *painter);
    else if (const auto* button = qstyleoption_cast<const QStyleOptionToolButton*>(option))
        paintToolButton(*this, *button, *painter, widget);
    else if (const auto* combo = qstyleoption_cast<const QStyleOptionComboBox*>(option))
        paintComboBox(*this, *combo, *painter, widget);
    else if (const auto* spin = qstyleoption_cast<const QStyleOptionSpinBox*>(option))
        paintSpinBox(*this, *spin, *painter, widget);
    else
        QProxyStyle::drawComplexControl(control, option, painter, widget);
}

QSize ThemeStyle::sizeFromContents(
    ContentsType type, const QStyleOption* option, const QSize& contents, const QWidget* widget) const
{
    const auto* button = qstyleoption_cast<const QStyleOptionButton*>(option);
    const auto* tool = qstyleoption_cast<const QStyleOptionToolButton*>(option);
    if (type == CT_PushButton && button)
        return pushButtonSize(*button, contents);
    if (type == CT_ToolButton && tool)
        return toolButtonSize(*tool, contents);

    const QSize size = QProxyStyle::sizeFromContents(type, option, contents, widget);
    if (!option)
        return size;

    const int control = controlHeightFor(option->fontMetrics);
    const int row = rowHeightFor(option->fontMetrics);
    const auto* menuItem = qstyleoption_cast<const QStyleOptionMenuItem*>(option);
    switch (type) {
    case CT_LineEdit:
    case CT_ComboBox:
    case CT_SpinBox:
        return { size.width() + 2 * fieldTextPadding, control };
    case CT_ItemViewItem:
        return { size.width(), std::max(row, size.height() + 4) };
    case CT_HeaderSection: // Qt adds the horizontal margin above and below the title too
        if (const auto* header = qstyleoption_cast<const QStyleOptionHeader*>(option);
            header && header->orientation == Qt::Vertical)
            return size;
        return { size.width(),
            std::max(control, size.height() - 2 * pixelMetric(PM_HeaderMargin, option, widget) + 8) };
    case CT_TabBarTab:
        return { size.width(), control + 4 };
    case CT_MenuBarItem:
        return { contents.width() + 18, row };
    case CT_MenuItem:
        if (menuItem && menuItem->menuItemType == QStyleOptionMenuItem::Separator && menuItem->text.isEmpty())
            return { size.width(), 9 };
        return { size.width(), std::max(row + 2, size.height()) };
    default:
        return size;
    }
}

QRect ThemeStyle::subElementRect(SubElement element, const QStyleOption* option, const QWidget* widget) const
{
    const QRect rect = QProxyStyle::subElementRect(element, option, widget);
    const auto* field = qstyleoption_cast<const QStyleOptionFrame*>(option);
    if (element == SE_LineEditContents && field && field->lineWidth > 0)
        return rect.adjusted(fieldTextPadding, 0, -fieldTextPadding, 0);
    return rect;
}

QRect ThemeStyle::subControlRect(
    ComplexControl control, const QStyleOptionComplex* option, SubControl part, const QWidget* widget) const
{
    const auto* slider = qstyleoption_cast<const QStyleOptionSlider*>(option);
    if (control == CC_ScrollBar && slider)
        return scrollBarPart(*slider, part);

    const QRect rect = QProxyStyle::subControlRect(control, option, part, widget);
    const bool isText = (control == CC_ComboBox && part == SC_ComboBoxEditField)
        || (control == CC_SpinBox && part == SC_SpinBoxEditField);
    return isText ? rect.adjusted(fieldTextPadding - 1, 0, 0, 0) : rect;
}

int ThemeStyle::pixelMetric(PixelMetric metric, const QStyleOption* option, const QWidget* widget) const
{
    const QVariant margin = metric == PM_HeaderMargin && widget ? widget->property(headerMargin) : QVariant();
    if (margin.isValid())
        return margin.toInt();

    // The margin of a vertical header sets the least height of a row.
    const auto* header = qobject_cast<const QHeaderView*>(widget);
    if (metric == PM_HeaderMargin && header && header->orientation() == Qt::Vertical)
        return 2;

    // Qt pads the text of a cell by this margin plus one pixel.
    if (metric == PM_FocusFrameHMargin && qobject_cast<const QAbstractItemView*>(widget))
        return cellTextPadding - 1;
    if (isLayoutMargin(metric))
        return widget && widget->isWindow() ? widePaneMargin : paneMargin;
    if (metric == PM_LayoutHorizontalSpacing)
        return controlSpacing;

    const std::optional<int> flat = flatPixelMetric(metric);
    return flat ? *flat : QProxyStyle::pixelMetric(metric, option, widget);
}

int ThemeStyle::styleHint(
    StyleHint hint, const QStyleOption* option, const QWidget* widget, QStyleHintReturn* result) const
{
    switch (hint) {
    case SH_DialogButtonBox_ButtonsHaveIcons:
    case SH_ComboBox_Popup:
    case SH_EtchDisabledText:
        return 0;
    case SH_Table_GridLineColor:
        return int(currentColors().border.rgba());
    case SH_UnderlineShortcut:
        // In an open menu, a letter works without Alt.
        return int((m_isAltHeld || qobject_cast<const QMenu*>(widget))
            && QProxyStyle::styleHint(hint, option, widget, result) != 0);
    default:
        return QProxyStyle::styleHint(hint, option, widget, result);
    }
}

QIcon ThemeStyle::standardIcon(StandardPixmap icon, const QStyleOption* option, const QWidget* widget) const
{
    switch (icon) {
    case SP_MessageBoxWarning:
    case SP_MessageBoxCritical:
        return themedIcon(QStringLiteral("warning"));
    case SP_MessageBoxInformation:
    case SP_MessageBoxQuestion:
        return themedIcon(QStringLiteral("info"));
    default:
        return QProxyStyle::standardIcon(icon, option, widget);
    }
}

void ThemeStyle::polish(QWidget* widget)
{
    QProxyStyle::polish(widget);
    if (auto* header = qobject_cast<QHeaderView*>(widget)) {
        header->viewport()->setAttribute(Qt::WA_Hover);
        return;
    }

    // On a page, a list or chart is a pane, and a pane has no frame. In a dialog or popup, the frame shows where it
    // ends.
    auto* view = qobject_cast<QAbstractScrollArea*>(widget);
    const bool isPane = view && !view->inherits("QPlainTextEdit") && !view->inherits("QTextEdit");
    if (isPane && view->window()->windowType() == Qt::Window)
        view->setFrameShape(QFrame::NoFrame);
}

void ThemeStyle::polish(QApplication* application)
{
    QProxyStyle::polish(application);
    application->installEventFilter(this);
}

/// Underlines the access keys while Alt is held.
bool ThemeStyle::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    const bool isKey = type == QEvent::KeyPress || type == QEvent::KeyRelease;
    const bool isAlt = isKey && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Alt;
    const bool isHeld = type == QEvent::KeyPress;
    if ((isAlt || type == QEvent::ApplicationStateChange) && isHeld != m_isAltHeld) {
        m_isAltHeld = isHeld;
        const QWidgetList windows = QApplication::topLevelWidgets();
        for (QWidget* window : windows)
            window->update();
    }
    return QProxyStyle::eventFilter(watched, event);
}

} // namespace lockscope
