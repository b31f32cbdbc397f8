// SPDX-License-Identifier: GPL-3.0-or-later
#include "board/boardfigure.h"

#include "common/style/icons.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"

#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr double valueShare = 0.6; // of the height
constexpr double titleShare = 0.16;
constexpr int smallestFigureSize = 8; // pixels

/// The largest size up to `height` at which the text fits into the width.
QFont fittingFont(const QFont& like, const QString& text, int height, int width, bool isBold)
{
    QFont font = boldFont(like, isBold);
    font.setPixelSize(std::max(smallestFigureSize, height));
    const int needed = QFontMetrics(font).horizontalAdvance(text);
    if (needed > width)
        font.setPixelSize(std::max(smallestFigureSize, font.pixelSize() * width / needed));
    return font;
}

} // namespace

BoardFigure::BoardFigure(const QString& title, QWidget* parent)
    : QWidget(parent)
    , m_title(title)
{
}

void BoardFigure::show(const QString& value, Tone tone, const QString& note)
{
    if (value == m_value && tone == m_tone && note == m_note)
        return;
    m_value = value;
    m_tone = tone;
    m_note = note;
    setAccessibleName(QStringLiteral("%1: %2 %3").arg(m_title, value, note).trimmed());
    update();
}

void BoardFigure::paintEvent(QPaintEvent* /*event*/)
{
    const ThemeColors& colors = currentColors();
    QPainter painter(this);
    if (m_tone == Tone::Danger || m_tone == Tone::Warning)
        painter.fillRect(rect(), colors.ground(m_tone));
    const int margin = height() / 16;
    const QRect area = rect().adjusted(margin, margin, -margin, -margin);
    const int titleHeight = int(area.height() * titleShare);
    const int valueHeight = int(area.height() * valueShare);
    const QRect value(area.left(), area.top() + titleHeight, area.width(), valueHeight);
    const QRect note(area.left(), value.bottom() + 1, area.width(), area.bottom() - value.bottom());
    painter.setPen(colors.muted);
    painter.setFont(fittingFont(font(), m_title, titleHeight * 3 / 4, area.width(), false));
    painter.drawText(area.left(), area.top(), area.width(), titleHeight, Qt::AlignLeading | Qt::AlignVCenter, m_title);
    painter.setPen(m_tone == Tone::Neutral ? colors.text : colors.tone(m_tone));
    QRect text = value;
    // State is never told by colour alone.
    if (m_tone != Tone::Neutral) {
        const int size = valueHeight / 2;
        painter.drawPixmap(value.left(), value.center().y() - size / 2,
            tintedPixmap(toneIcon(m_tone), colors.tone(m_tone), size, devicePixelRatioF()));
        text.setLeft(value.left() + size * 5 / 4);
    }
    painter.setFont(fittingFont(font(), m_value, valueHeight * 4 / 5, text.width(), true));
    painter.drawText(text, Qt::AlignLeading | Qt::AlignVCenter, m_value);
    QFont small = fittingFont(font(), m_note, titleHeight * 3 / 4, area.width(), false);
    small.setPixelSize(std::max(small.pixelSize(), titleHeight / 2)); // what is longer yet gives way in its middle
    painter.setFont(small);
    painter.setPen(colors.muted);
    painter.drawText(note, Qt::AlignLeading | Qt::AlignVCenter,
        QFontMetrics(small).elidedText(m_note, Qt::ElideMiddle, note.width()));
}

} // namespace lockscope
