// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/themestyle.h"

#include "common/style/theme.h"

#include <QPainter>
#include <QStyleOption>
#include <QWidget>

namespace lockscope {

namespace {

constexpr QRgb boxOutlineSource = 0xff9aa3ae; // Fusion's shade of it is seen on light and on dark
constexpr int arrowSpace = 14; // beside the text, for the arrow and the gap before it
constexpr int arrowSize = 8;
constexpr int lineSpace = 4;

/// The whole button opens a menu; one that has a part of its own for it is Fusion's.
const QStyleOptionToolButton* menuButton(const QStyleOption* option)
{
    const auto* button = qstyleoption_cast<const QStyleOptionToolButton*>(option);
    return button && button->features.testFlag(QStyleOptionToolButton::HasMenu)
            && !button->features.testFlag(QStyleOptionToolButton::MenuButtonPopup)
        ? button
        : nullptr;
}

/// Fusion derives the edge of a field from the window color, which leaves it too faint in both palettes.
template <typename Option> std::optional<Option> withVisibleEdge(const QStyleOption* option)
{
    const auto* field = qstyleoption_cast<const Option*>(option);
    if (!field)
        return std::nullopt;
    Option outlined(*field);
    outlined.palette.setColor(QPalette::Window, QColor(boxOutlineSource));
    return outlined;
}

} // namespace

ThemeStyle::ThemeStyle()
    : QProxyStyle(QStringLiteral("Fusion"))
{
}

void ThemeStyle::drawControl(
    ControlElement element, const QStyleOption* option, QPainter* painter, const QWidget* widget) const
{
    const auto* button = element == CE_PushButton ? qstyleoption_cast<const QStyleOptionButton*>(option) : nullptr;
    if (!button || !widget || !widget->property(isDangerous).toBool() || !button->state.testFlag(State_Enabled))
        return QProxyStyle::drawControl(element, option, painter, widget);
    const ThemeColors& colors = currentColors();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(button->state.testFlag(State_HasFocus) ? QPen(colors.text, 2) : QPen(colors.danger, 2));
    painter->setBrush(colors.danger.darker(button->state.testFlag(State_Sunken) ? 120 : 100));
    painter->drawRoundedRect(button->rect.adjusted(1, 1, -1, -1), 2, 2);
    painter->restore();
    QStyleOptionButton label(*button);
    label.palette.setColor(QPalette::ButtonText, colors.base);
    QProxyStyle::drawControl(CE_PushButtonLabel, &label, painter, widget);
}

void ThemeStyle::drawPrimitive(
    PrimitiveElement element, const QStyleOption* option, QPainter* painter, const QWidget* widget) const
{
    if (const auto field = element == PE_FrameLineEdit ? withVisibleEdge<QStyleOptionFrame>(option) : std::nullopt)
        return QProxyStyle::drawPrimitive(element, &*field, painter, widget);
    const auto* box = qstyleoption_cast<const QStyleOptionButton*>(option);
    if (!box || (element != PE_IndicatorCheckBox && element != PE_IndicatorRadioButton)) {
        QProxyStyle::drawPrimitive(element, option, painter, widget);
        return;
    }
    QStyleOptionButton outlined(*box);
    outlined.palette.setColor(QPalette::Window, QColor(boxOutlineSource));
    QProxyStyle::drawPrimitive(element, &outlined, painter, widget);
}

void ThemeStyle::drawComplexControl(
    ComplexControl control, const QStyleOptionComplex* option, QPainter* painter, const QWidget* widget) const
{
    if (const auto field = withVisibleEdge<QStyleOptionSpinBox>(option))
        return QProxyStyle::drawComplexControl(control, &*field, painter, widget);
    const QStyleOptionToolButton* button = control == CC_ToolButton ? menuButton(option) : nullptr;
    if (!button) {
        QProxyStyle::drawComplexControl(control, option, painter, widget);
        return;
    }
    QStyleOptionToolButton label(*button);
    label.features &= ~QStyleOptionToolButton::HasMenu;
    QStyleOptionToolButton empty(label);
    empty.text.clear();
    empty.icon = QIcon();
    QProxyStyle::drawComplexControl(control, &empty, painter, widget);

    const QRect whole = button->rect;
    label.rect = visualRect(button->direction, whole, whole.adjusted(0, 0, -arrowSpace + 2, 0));
    QProxyStyle::drawControl(CE_ToolButtonLabel, &label, painter, widget);

    QStyleOption arrow(*button);
    const QRect place(whole.right() - arrowSpace + 1, whole.center().y() - arrowSize / 2 + 1, arrowSize, arrowSize);
    arrow.rect = visualRect(button->direction, whole, place);
    QProxyStyle::drawPrimitive(PE_IndicatorArrowDown, &arrow, painter, widget);
}

QSize ThemeStyle::sizeFromContents(
    ContentsType type, const QStyleOption* option, const QSize& contents, const QWidget* widget) const
{
    QSize size = QProxyStyle::sizeFromContents(type, option, contents, widget);
    if (type == CT_ToolButton && menuButton(option))
        size.rwidth() += arrowSpace;
    if (type == CT_ItemViewItem)
        size.rheight() += lineSpace;
    return size;
}

int ThemeStyle::pixelMetric(PixelMetric metric, const QStyleOption* option, const QWidget* widget) const
{
    const QVariant margin = metric == PM_HeaderMargin && widget ? widget->property(headerMargin) : QVariant();
    return margin.isValid() ? margin.toInt() : QProxyStyle::pixelMetric(metric, option, widget);
}

} // namespace lockscope
