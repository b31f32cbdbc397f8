// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/resultparts.h"

#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/tonelabel.h"
#include "lab/report/stressoutcome.h"
#include "stresslab/labtext.h"

#include <QFontDatabase>
#include <QPainter>

namespace lockscope {

namespace {

class LabResultBox final : public QWidget {
public:
    explicit LabResultBox(bool isInset)
        : m_isInset(isInset)
    {
        setContentsMargins(isInset ? QMargins(paneMargin, paneMargin, paneMargin, paneMargin)
                                   : QMargins(widePaneMargin, widePaneMargin, widePaneMargin, widePaneMargin));
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(m_isInset ? colors.window : colors.border);
        painter.setBrush(m_isInset ? colors.window : colors.base);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
    }

private:
    const bool m_isInset;
};

} // namespace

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

void labparts::showResult(Badge& badge, TestResult result, Tone tone)
{
    badge.setState(tone, {}, testResultWord(result));
}

Tone labparts::toneOf(TestResult result)
{
    if (result == TestResult::Failed)
        return Tone::Danger;
    return result == TestResult::Passed ? Tone::Positive : Tone::Warning;
}

} // namespace lockscope
