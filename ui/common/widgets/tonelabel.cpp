// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/tonelabel.h"

#include "common/widgets/labels.h"

#include <QEvent>

namespace lockscope {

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

} // namespace lockscope
