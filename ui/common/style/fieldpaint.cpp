// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/fieldpaint.h"

#include "common/style/buttonpaint.h"
#include "common/style/shapepaint.h"
#include "common/style/theme.h"

#include <QAbstractScrollArea>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QPainter>
#include <QStyle>
#include <QStyleOption>

#include <algorithm>

namespace lockscope {

namespace {

void paintFieldBox(const QStyleOption& field, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    const bool isEnabled = field.state.testFlag(QStyle::State_Enabled);
    paintRoundedBox(painter, field.rect,
        { .fill = field.palette.color(QPalette::Base), .outline = isEnabled ? colors.fieldOutline : colors.border });

    if (field.state.testFlag(QStyle::State_HasFocus))
        paintFocusRing(painter, field.rect);
}

QColor fieldArrowColor(const QStyleOption& field, bool isUsable)
{
    const bool isEnabled = isUsable && field.state.testFlag(QStyle::State_Enabled);
    return isEnabled ? currentColors().muted : currentColors().buttonOutline;
}

} // namespace

void paintLineEdit(const QStyleOptionFrame& field, QPainter& painter, const QWidget* widget)
{
    const QWidget* parent = widget ? widget->parentWidget() : nullptr;
    const bool isInsideField = qobject_cast<const QAbstractSpinBox*>(parent) || qobject_cast<const QComboBox*>(parent);
    if (field.lineWidth > 0)
        paintFieldBox(field, painter);
    else if (!isInsideField)
        painter.fillRect(field.rect, field.palette.base());
}

void paintComboBox(const QStyle& style, const QStyleOptionComboBox& box, QPainter& painter, const QWidget* widget)
{
    if (box.editable)
        paintFieldBox(box, painter);
    else if (box.frame)
        paintButtonBox(box, painter);
    if (box.state.testFlag(QStyle::State_HasFocus))
        paintFocusRing(painter, box.rect);

    const QRect arrow = style.subControlRect(QStyle::CC_ComboBox, &box, QStyle::SC_ComboBoxArrow, widget);
    paintChevron(painter, arrow.translated(-2, 0), Qt::DownArrow, fieldArrowColor(box, true));
}

void paintSpinBox(const QStyle& style, const QStyleOptionSpinBox& box, QPainter& painter, const QWidget* widget)
{
    paintFieldBox(box, painter);
    if (box.buttonSymbols == QAbstractSpinBox::NoButtons)
        return;

    const QRect up = style.subControlRect(QStyle::CC_SpinBox, &box, QStyle::SC_SpinBoxUp, widget);
    const QRect down = style.subControlRect(QStyle::CC_SpinBox, &box, QStyle::SC_SpinBoxDown, widget);
    paintChevron(painter, up.translated(-2, 1), Qt::UpArrow,
        fieldArrowColor(box, box.stepEnabled.testFlag(QAbstractSpinBox::StepUpEnabled)));
    paintChevron(painter, down.translated(-2, -1), Qt::DownArrow,
        fieldArrowColor(box, box.stepEnabled.testFlag(QAbstractSpinBox::StepDownEnabled)));
}

void paintPanelFrame(const QStyleOption& frame, QPainter& painter, const QWidget* widget)
{
    const ThemeColors& colors = currentColors();
    const bool isEditor = widget && (widget->inherits("QPlainTextEdit") || widget->inherits("QTextEdit"));
    const bool isEditable = isEditor && !widget->property("readOnly").toBool();
    const bool isPopup = widget && widget->isWindow();

    // A list has no frame. One line shows where it ends.
    if (widget && widget->inherits("QAbstractItemView") && !isPopup)
        return painter.fillRect(frame.rect.left(), frame.rect.bottom(), frame.rect.width(), 1, colors.border);

    // The viewport of a scroll area covers the inside of round corners.
    BoxLook look { .outline = colors.border };
    if (qobject_cast<const QAbstractScrollArea*>(widget))
        look.radius = 3;
    if (isPopup)
        look = { .outline = colors.buttonOutline, .radius = 1 };
    if (isEditable)
        look.outline = colors.fieldOutline;
    if (isEditor && frame.state.testFlag(QStyle::State_HasFocus))
        look.outline = colors.link;
    paintRoundedBox(painter, frame.rect, look);
}

void paintProgressBar(const QStyleOptionProgressBar& bar, QPainter& painter)
{
    const ThemeColors& colors = currentColors();
    const bool hasText = bar.textVisible && !bar.text.isEmpty();
    const int thickness = hasText ? bar.rect.height() : std::min(bar.rect.height(), 6);
    const QRect track = QStyle::alignedRect(bar.direction, Qt::AlignCenter, { bar.rect.width(), thickness }, bar.rect);
    paintRoundedBox(painter, track, { .fill = hasText ? colors.window : colors.border });

    // A bar without a range is filled faintly, because its progress is unknown.
    const double range = double(bar.maximum) - bar.minimum;
    const double share = range > 0 ? std::clamp((double(bar.progress) - bar.minimum) / range, 0.0, 1.0) : 1;
    QColor fill = colors.accent;
    fill.setAlpha(hasText || range <= 0 ? 70 : 255);
    const QSize done(qRound(track.width() * share), track.height());
    if (done.width() > 0)
        paintRoundedBox(painter, QStyle::alignedRect(bar.direction, Qt::AlignLeft, done, track), { .fill = fill });

    if (hasText) {
        painter.save();
        painter.setPen(bar.palette.color(QPalette::Text));
        painter.drawText(bar.rect, Qt::AlignCenter, bar.text);
        painter.restore();
    }
}

} // namespace lockscope
