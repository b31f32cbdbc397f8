// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/resultheading.h"

#include "common/presentation.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/tonelabel.h"
#include "stresslab/resultparts.h"

#include <QRegularExpression>

namespace lockscope {

ResultHeading::ResultHeading(QWidget* parent)
    : QWidget(parent)
    , m_result(new Badge(this))
    , m_title(new ToneLabel)
    , m_subject(labparts::code({}))
    , m_rest(textLabel({}))
    , m_detail(textLabel({}))
{
    m_result->setObjectName(QStringLiteral("testResult"));
    m_result->hide();
    makeBold(m_result);
    scaleFont(m_result, 1.1);
    makeBold(m_title);
    scaleFont(m_title, 1.5);
    makeNote(m_subject);
    makeNote(m_detail);

    auto* headline = addParts(spacedLayout<QHBoxLayout>(10), { m_result, { m_title, 1 } });
    addParts(paddedLayout<QVBoxLayout>(this, { 0, 0, 0, tightMargin }, 5), { headline, m_subject, m_rest, m_detail });

    connect(&Presentation::instance(), &Presentation::changed, this, [this] { setSubject(m_subject->text()); });
    setSubject({});
}

void ResultHeading::showMessage(Tone tone, const QString& text, const QString& detail)
{
    static const QRegularExpression sentenceEnd(QStringLiteral(R"(\. |\x{3002}|$)"));
    const qsizetype titleLength = text.indexOf(sentenceEnd) + 1;

    m_text = text;
    m_tone = tone;
    m_result->hide();
    m_title->setTone(tone == Tone::Danger ? tone : Tone::Neutral);
    m_title->setText(text.left(titleLength));
    m_rest->setText(text.mid(titleLength).trimmed());
    m_detail->setText(detail);
    for (QLabel* label : { m_rest, m_detail })
        label->setHidden(label->text().isEmpty());
    setAccessibleName(QString(text + u' ' + detail).trimmed());
}

void ResultHeading::showResult(TestResult result, Tone tone, const QString& text, const QString& detail)
{
    showMessage(tone, text, detail);

    labparts::showResult(*m_result, result, tone);
    m_result->show();
    m_title->setTone(Tone::Neutral);
    setAccessibleName(m_result->accessibleName() + QStringLiteral(": ") + accessibleName());
}

void ResultHeading::setSubject(const QString& subject)
{
    m_subject->setText(subject);
    m_subject->setHidden(subject.isEmpty() || Presentation::isOn());
}

} // namespace lockscope
