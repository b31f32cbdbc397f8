// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/programdetails.h"

#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "lab/report/stressprogramtext.h"
#include "stresslab/resultparts.h"

#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr qsizetype mostSuggestedWorkLines = 5;

} // namespace

ProgramDetails::ProgramDetails(QWidget* parent)
    : QWidget(parent)
    , m_adviceCard(labparts::card())
    , m_outputFold(new QToolButton)
    , m_output(labparts::code({}))
    , m_methodFold(new QToolButton)
    , m_method(textLabel({}))
{
    flushLayout<QVBoxLayout>(m_adviceCard);
    addParts(paddedLayout<QVBoxLayout>(this, { 0, controlSpacing, 0, 0 }, 8),
        { m_adviceCard, { m_outputFold, 0, Qt::AlignLeading }, m_output, { m_methodFold, 0, Qt::AlignLeading },
            m_method });

    setUpFold(m_outputFold, tr("The program's output"), m_output);
    setUpFold(m_methodFold, tr("How this was tested"), m_method);
    for (QLabel* content : { m_output, m_method })
        content->setIndent(22);
    hide();
}

void ProgramDetails::setReport(const ProgramReport& report)
{
    QStringList output = report.output.isEmpty() ? QStringList(tr("No output was captured.")) : report.output;
    if (!report.triggerOutput.isEmpty())
        output << QString() << tr("Output of the request:") << report.triggerOutput;
    m_output->setText(output.join(u'\n'));

    m_method->setText(programFactLines(report).join(u'\n') + u'\n' + leaseLimitsText());
    m_methodFold->setText(
        report.runs > 1 ? tr("How this was tested · %1 runs").arg(report.runs) : tr("How this was tested"));
    for (QToolButton* fold : { m_outputFold, m_methodFold })
        fold->setChecked(report.result() == CheckResult::NotTested);
    showAdvice(report);
}

// The core's advice names options of the CLI, so the window has its own words for it.
void ProgramDetails::showAdvice(const ProgramReport& report)
{
    delete m_advice;
    m_advice = new QWidget(m_adviceCard);
    auto* parts = flushLayout<QVBoxLayout>(m_advice, 8);

    if (report.advice == ProgramAdvice::Trigger) {
        auto* add = new QPushButton(tr("Add a request"));
        connect(add, &QPushButton::clicked, this, &ProgramDetails::triggerWanted);
        addParts(parts,
            { textLabel(tr("If the program takes its lock for a request or a job, enter a command that sends one.")),
                { add, 0, Qt::AlignLeading } });
    } else if (report.advice == ProgramAdvice::Work) {
        parts->addWidget(textLabel(report.holderLines.isEmpty()
                ? tr("To test exclusion, make the program print a line when it does the protected work, and enter that "
                     "line under Work.")
                : tr("To test exclusion, choose the line that shows that the protected work was done:")));

        const QList<ProgramHolderLine> lines = report.holderLines.mid(0, mostSuggestedWorkLines);
        for (const ProgramHolderLine& line : lines) {
            auto* pick = new QPushButton(tr("Test with this line"));
            pick->setAccessibleDescription(line.text);
            connect(pick, &QPushButton::clicked, this, [this, line] { Q_EMIT workPicked(line.pattern); });
            parts->addLayout(addParts(new QHBoxLayout, { pick, { labparts::code(line.text), 1 } }));
        }
    }

    m_adviceCard->layout()->addWidget(m_advice);
    m_advice->show();
    m_adviceCard->setVisible(report.advice != ProgramAdvice::None);
}

} // namespace lockscope
