// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/resultparts.h"

#include "common/widgets/labels.h"

#include <QEvent>
#include <QFontDatabase>
#include <QPainter>

namespace lockscope {

namespace {

class LabResultBox final : public QWidget {
public:
    explicit LabResultBox(bool isInset)
        : m_isInset(isInset)
    {
        setContentsMargins(isInset ? QMargins(10, 10, 10, 10) : QMargins(16, 14, 16, 14));
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(m_isInset ? colors.window : colors.border);
        painter.setBrush(m_isInset ? colors.window : colors.base);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 7, 7);
    }

private:
    const bool m_isInset;
};

} // namespace

ToneLabel::ToneLabel(const QString& text, Tone tone, QWidget* parent)
    : QLabel(parent)
{
    makeParagraph(this);
    setText(text);
    setTextInteractionFlags(Qt::TextSelectableByMouse);
    setMinimumWidth(1);
    setTone(tone);
}

void ToneLabel::setTone(Tone tone)
{
    m_tone = tone;
    const QColor color = tone == Tone::Neutral ? currentColors().text : currentColors().tone(tone);
    if (palette().color(QPalette::Active, QPalette::WindowText) == color)
        return;

    QPalette tinted;
    tinted.setColor(QPalette::WindowText, color);
    setPalette(tinted);
}

void ToneLabel::changeEvent(QEvent* event)
{
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        setTone(m_tone);
}

QWidget* labparts::card() { return new LabResultBox(false); }

QWidget* labparts::inset() { return new LabResultBox(true); }

QLabel* labparts::code(const QString& text, Tone tone)
{
    auto* label = new ToneLabel(text, tone);
    QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    font.setPointSizeF(label->font().pointSizeF());
    label->setFont(font);
    return label;
}

} // namespace lockscope
