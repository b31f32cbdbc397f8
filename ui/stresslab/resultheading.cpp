// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/resultheading.h"

#include "common/presentation.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"

#include <QRegularExpression>

namespace lockscope {

ResultHeading::ResultHeading(QWidget* parent)
    : QWidget(parent)
    , m_title(new ToneLabel)
    , m_subject(labparts::code({}))
    , m_rest(textLabel({}))
    , m_detail(textLabel({}))
{
    makeBold(m_title);
    scaleFont(m_title, 1.5);
    makeNote(m_subject);
    addParts(paddedLayout<QVBoxLayout>(this, { 0, 0, 0, 4 }, 5), { m_title, m_subject, m_rest, m_detail });

    connect(&Presentation::instance(), &Presentation::changed, this, [this] { setSubject(m_subject->text()); });
    setSubject({});
}

void ResultHeading::showMessage(Tone tone, const QString& text, const QString& detail)
{
    static const QRegularExpression sentenceEnd(QStringLiteral(R"(\. |\x{3002}|$)"));
    const qsizetype titleLength = text.indexOf(sentenceEnd) + 1;

    m_text = text;
    m_title->setTone(tone);
    m_title->setText(text.left(titleLength));
    m_rest->setText(text.mid(titleLength).trimmed());
    m_detail->setText(detail);
    for (QLabel* label : { m_rest, m_detail })
        label->setHidden(label->text().isEmpty());
    setAccessibleName(QString(text + u' ' + detail).trimmed());
}

void ResultHeading::setSubject(const QString& subject)
{
    m_subject->setText(subject);
    m_subject->setHidden(subject.isEmpty() || Presentation::isOn());
}

} // namespace lockscope
