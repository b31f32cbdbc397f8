// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/buttonpaint.h"

#include "common/style/buttonroles.h"
#include "common/style/shapepaint.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"

#include <QIcon>
#include <QPainter>
#include <QPixmap>
#include <QStyle>
#include <QStyleOption>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr int pushButtonPadding = 12;
constexpr int flatButtonPadding = 6;
constexpr int narrowestPushButton = 60;
constexpr int iconTextGap = 6;
constexpr int menuArrowSpace = 14; // beside the text, for the arrow and the gap before it

bool isButtonHovered(const QStyleOption& button)
{
    return button.state.testFlag(QStyle::State_Enabled) && button.state.testFlag(QStyle::State_MouseOver);
}

/// A ring after every click would compete with the primary button. In a dialog, the ring shows what Enter presses.
bool hasKeyboardFocus(const QStyleOption& button)
{
    const auto* push = qstyleoption_cast<const QStyleOptionButton*>(&button);
    const bool takesEnter = push && push->features.testFlag(QStyleOptionButton::DefaultButton);
    return button.state.testFlag(QStyle::State_HasFocus)
        && (takesEnter || button.state.testFlag(QStyle::State_KeyboardFocusChange));
}

void paintButtonShade(const QStyleOption& button, QPainter& painter)
{
    const bool isPressed = button.state.testFlag(QStyle::State_Sunken);
    if (isPressed || isButtonHovered(button))
        paintRoundedBox(painter, button.rect, { .fill = hoverShade(isPressed) });
}

void paintFlatButtonBox(const QStyleOption& button, QPainter& painter, bool looksChecked)
{
    if (looksChecked)
        paintRoundedBox(painter, button.rect, { .fill = currentColors().selection });
    paintButtonShade(button, painter);
    if (hasKeyboardFocus(button))
        paintFocusRing(painter, button.rect);
}

void paintFilledButtonBox(const QStyleOption& button, QPainter& painter, const QColor& fill)
{
    const int darkness = button.state.testFlag(QStyle::State_Sunken) ? 125 : isButtonHovered(button) ? 112 : 100;
    paintRoundedBox(painter, button.rect, { .fill = fill.darker(darkness) });

    if (button.state.testFlag(QStyle::State_HasFocus)) {
        paintRoundedBox(painter, button.rect.adjusted(2, 2, -2, -2),
            { .outline = currentColors().accentText, .radius = controlRadius - 2 });
    }
}

QIcon recoloredIcon(const QIcon& icon, const QSize& size, const QColor& color, qreal pixelRatio)
{
    QPixmap pixmap = icon.pixmap(size, pixelRatio);
    if (pixmap.isNull())
        return icon;

    QPainter painter(&pixmap);
    painter.setCompositionMode(QPainter::CompositionMode_SourceIn);
    painter.fillRect(pixmap.rect(), color);
    painter.end();
    return { pixmap };
}

/// Paints the arrow at the end of `room`, and returns the room that is left for the label.
QRect paintMenuArrow(const QStyleOption& button, QPainter& painter, const QRect& room, const QColor& color)
{
    const QRect arrow(room.right() - menuArrowSpace + 5, room.top(), menuArrowSpace - 4, room.height());
    paintChevron(painter, QStyle::visualRect(button.direction, button.rect, arrow), Qt::DownArrow, color);
    return QStyle::visualRect(button.direction, button.rect, room.adjusted(0, 0, -menuArrowSpace, 0));
}

/// Centers the icon and the text of a push button or tool button, with a wider gap than Qt's.
template <typename Option>
void paintIconAndText(const QStyle& style, const Option& label, QPainter& painter, const QWidget* widget)
{
    const bool isEnabled = label.state.testFlag(QStyle::State_Enabled);
    const int textWidth = label.fontMetrics.size(Qt::TextShowMnemonic, label.text).width();
    const int spare = label.rect.width() - label.iconSize.width() - iconTextGap - textWidth;
    QRect icon = label.rect.translated(std::max(spare / 2, 0), 0);
    icon.setWidth(label.iconSize.width());
    QRect text = label.rect;
    text.setLeft(icon.right() + 1 + iconTextGap);

    const QPixmap pixmap = label.icon.pixmap(label.iconSize, painter.device()->devicePixelRatioF(),
        isEnabled ? QIcon::Normal : QIcon::Disabled, label.state.testFlag(QStyle::State_On) ? QIcon::On : QIcon::Off);
    style.drawItemPixmap(&painter, QStyle::visualRect(label.direction, label.rect, icon), Qt::AlignCenter, pixmap);

    const bool showsMnemonic = style.styleHint(QStyle::SH_UnderlineShortcut, &label, widget) != 0;
    const int flags
        = Qt::AlignLeading | Qt::AlignVCenter | (showsMnemonic ? Qt::TextShowMnemonic : Qt::TextHideMnemonic);
    style.drawItemText(&painter, QStyle::visualRect(label.direction, label.rect, text), flags, label.palette, isEnabled,
        label.text, QPalette::ButtonText);
}

/// Paints the box of a push button, and returns the color of its label.
QColor paintPushButtonBox(const QStyleOptionButton& button, QPainter& painter, const QWidget* widget)
{
    const ThemeColors& colors = currentColors();
    const bool isEnabled = button.state.testFlag(QStyle::State_Enabled);
    const bool isFlat = button.features.testFlag(QStyleOptionButton::Flat);
    if (isEnabled && isMarkedPrimary(widget)) {
        paintFilledButtonBox(button, painter, isMarkedDestructive(widget) ? colors.dangerFill : colors.accent);
        return colors.accentText;
    }

    if (isFlat)
        paintFlatButtonBox(button, painter, button.state.testFlag(QStyle::State_On));
    else
        paintButtonBox(button, painter);

    if (isEnabled && isMarkedDestructive(widget))
        return colors.danger;
    return isEnabled && isFlat ? colors.link : button.palette.color(QPalette::ButtonText);
}

bool toolButtonShowsText(const QStyleOptionToolButton& button)
{
    const bool hasPicture = !button.icon.isNull() || button.features.testFlag(QStyleOptionToolButton::Arrow);
    return !button.text.isEmpty() && (button.toolButtonStyle != Qt::ToolButtonIconOnly || !hasPicture);
}

/// A fold is a heading with an arrow. Its arrow shows its state, and it aligns with the text around it.
bool isFoldButton(const QStyleOptionToolButton& button)
{
    return button.features.testFlag(QStyleOptionToolButton::Arrow) && toolButtonShowsText(button);
}

int toolButtonPadding(const QStyleOptionToolButton& button)
{
    if (isFoldButton(button))
        return 0;
    if (!toolButtonShowsText(button))
        return 3;
    return button.state.testFlag(QStyle::State_AutoRaise) ? flatButtonPadding : pushButtonPadding - 4;
}

BoxLook indicatorLook(const QStyleOption& option, bool isMarked, int radius)
{
    const ThemeColors& colors = currentColors();
    if (!option.state.testFlag(QStyle::State_Enabled))
        return {
            .fill = isMarked ? colors.buttonOutline : colors.window, .outline = colors.buttonOutline, .radius = radius
        };
    if (isMarked)
        return { .fill = colors.accent, .radius = radius };
    return {
        .fill = colors.base, .outline = isButtonHovered(option) ? colors.link : colors.fieldOutline, .radius = radius
    };
}

QRect indicatorSquare(const QRect& rect)
{
    const int side = std::min(rect.width(), rect.height());
    return QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, { side, side }, rect);
}

} // namespace

void paintButtonBox(const QStyleOption& button, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    const bool isEnabled = button.state.testFlag(QStyle::State_Enabled);
    const bool isChecked = button.state.testFlag(QStyle::State_On);
    paintRoundedBox(painter, button.rect,
        { .fill = isChecked && isEnabled ? colors.selection : colors.base,
            .outline = isEnabled ? colors.buttonOutline : colors.border });

    paintButtonShade(button, painter);
    if (hasKeyboardFocus(button))
        paintFocusRing(painter, button.rect);
}

void paintPushButton(const QStyle& style, const QStyleOptionButton& button, QPainter& painter, const QWidget* widget)
{
    const QColor ink = paintPushButtonBox(button, painter, widget);

    QStyleOptionButton label(button);
    label.features.setFlag(QStyleOptionButton::HasMenu, false);
    label.palette.setColor(QPalette::ButtonText, ink);
    if (!button.icon.isNull() && ink != button.palette.color(QPalette::ButtonText))
        label.icon = recoloredIcon(button.icon, button.iconSize, ink, painter.device()->devicePixelRatioF());
    if (button.features.testFlag(QStyleOptionButton::HasMenu))
        label.rect = paintMenuArrow(button, painter, button.rect.adjusted(8, 0, -8, 0), ink);

    if (!label.icon.isNull() && !label.text.isEmpty())
        paintIconAndText(style, label, painter, widget);
    else
        style.drawControl(QStyle::CE_PushButtonLabel, &label, &painter, widget);
}

QSize pushButtonSize(const QStyleOptionButton& button, const QSize& contents)
{
    const int height = std::max(controlHeightFor(button.fontMetrics), contents.height() + 6);
    if (button.text.isEmpty())
        return { std::max(height, contents.width() + 6), height };
    if (button.features.testFlag(QStyleOptionButton::Flat))
        return { contents.width() + 2 * flatButtonPadding, height };
    return { std::max(narrowestPushButton, contents.width() + 2 * pushButtonPadding), height };
}

void paintToolButton(
    const QStyle& style, const QStyleOptionToolButton& button, QPainter& painter, const QWidget* widget)
{
    if (button.state.testFlag(QStyle::State_AutoRaise))
        paintFlatButtonBox(button, painter, button.state.testFlag(QStyle::State_On) && !isFoldButton(button));
    else
        paintButtonBox(button, painter);

    const int padding = toolButtonPadding(button);
    const QColor ink = button.palette.color(QPalette::ButtonText);
    QStyleOptionToolButton label(button);
    if (button.state.testFlag(QStyle::State_Enabled) && isMarkedDestructive(widget))
        label.palette.setColor(QPalette::ButtonText, currentColors().danger);
    label.rect.adjust(padding, 0, -padding, 0);
    if (button.features.testFlag(QStyleOptionToolButton::MenuButtonPopup)) {
        const QRect menu = style.subControlRect(QStyle::CC_ToolButton, &button, QStyle::SC_ToolButtonMenu, widget);
        if (!button.state.testFlag(QStyle::State_AutoRaise) || isButtonHovered(button))
            painter.fillRect(menu.left(), menu.top() + 6, 1, menu.height() - 12, currentColors().buttonOutline);
        paintChevron(painter, menu, Qt::DownArrow, ink);
        label.rect.setRight(label.rect.right() - menu.width());
    } else if (button.features.testFlag(QStyleOptionToolButton::HasMenu)) {
        label.rect = paintMenuArrow(button, painter, label.rect, ink);
    }

    const bool hasIconAndText = button.toolButtonStyle == Qt::ToolButtonTextBesideIcon && !button.icon.isNull()
        && !button.text.isEmpty() && !isFoldButton(button);
    if (hasIconAndText)
        paintIconAndText(style, label, painter, widget);
    else
        style.drawControl(QStyle::CE_ToolButtonLabel, &label, &painter, widget);
}

QSize toolButtonSize(const QStyleOptionToolButton& button, const QSize& contents)
{
    const bool opensMenu = button.features.testFlag(QStyleOptionToolButton::HasMenu)
        && !button.features.testFlag(QStyleOptionToolButton::MenuButtonPopup);
    const int width = contents.width() + 2 * toolButtonPadding(button) + (opensMenu ? menuArrowSpace : 0);
    const int height = contents.height() + 6;

    if (!button.state.testFlag(QStyle::State_AutoRaise)) {
        const int side = std::max(height, controlHeightFor(button.fontMetrics));
        return { std::max(width, side), side };
    }
    return { width, toolButtonShowsText(button) ? std::max(height, rowHeightFor(button.fontMetrics)) : height };
}

void paintCheckBox(const QStyleOption& box, QPainter& painter)
{
    const bool isChecked = box.state.testFlag(QStyle::State_On);
    const bool isPartial = box.state.testFlag(QStyle::State_NoChange);
    const QRect square = indicatorSquare(box.rect);
    paintRoundedBox(painter, square, indicatorLook(box, isChecked || isPartial, 3));
    if (!isChecked && !isPartial)
        return;

    constexpr std::array tick { QPointF(0.25, 0.52), QPointF(0.43, 0.7), QPointF(0.76, 0.32) };
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(square.topLeft());
    painter.scale(square.width(), square.height());
    painter.setPen(QPen(currentColors().accentText, 0.12, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (isPartial)
        painter.drawLine(QPointF(0.28, 0.5), QPointF(0.72, 0.5));
    else
        painter.drawPolyline(tick.data(), int(tick.size()));
    painter.restore();
}

void paintRadioButton(const QStyleOption& button, QPainter& painter)
{
    const bool isChecked = button.state.testFlag(QStyle::State_On);
    const QRect square = indicatorSquare(button.rect);
    paintRoundedBox(painter, square, indicatorLook(button, isChecked, square.width()));
    if (!isChecked)
        return;

    const int inset = square.width() / 3;
    paintRoundedBox(painter, square.adjusted(inset, inset, -inset, -inset),
        { .fill = currentColors().accentText, .radius = square.width() });
}

} // namespace lockscope
