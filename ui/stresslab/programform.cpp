// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/programform.h"

#include "base/config/typedbytes.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/viewsetup.h"
#include "stresslab/labsetupparts.h"

#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QProcess>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>

#include <limits>

namespace lockscope {

namespace {

constexpr int widestOfferedLine = 700; // pixels

QByteArrayList keyPatternsIn(const QLineEdit& field)
{
    QByteArrayList patterns;
    const QStringList words = QProcess::splitCommand(field.text());
    for (const QString& word : words)
        patterns.append(patternOfTyped(word.toUtf8()));
    return patterns;
}

/// Returns the field's row. The note stays outside the form, which would reserve the height of its narrowest wrapping.
QHBoxLayout* addExplainedField(QVBoxLayout& rows, const QString& title, QLineEdit* field, const QString& explanation)
{
    QFormLayout* form = labparts::form();
    QHBoxLayout* row = labparts::addRow(form, title, { field });
    rows.addLayout(form);

    if (!explanation.isEmpty()) {
        QLabel* note = labparts::note();
        note->setText(explanation);
        note->setIndent(form->labelForField(row)->minimumWidth() + form->horizontalSpacing());
        rows.addWidget(note);
        field->setAccessibleDescription(explanation);
    }
    rows.addSpacing(6);
    return row;
}

} // namespace

ProgramForm::ProgramForm(QWidget* parent)
    : QWidget(parent)
    , m_command(labparts::line(tr("Program command"), QStringLiteral("python3 export.py")))
    , m_folder(labparts::line(tr("Working directory"), tr("default: the current directory")))
    , m_trigger(labparts::line(tr("Request command"), QStringLiteral("curl -s -X POST localhost:8000/orders/7")))
    , m_work(labparts::line(tr("Line of work"), QStringLiteral("charged")))
    , m_pick(new QPushButton(tr("Pick a line")))
    , m_port(labparts::number(tr("Redis port"), 0, std::numeric_limits<quint16>::max()))
    , m_duration(labparts::number(tr("Duration of a run"), 0, int(std::chrono::seconds(programlimits::test).count())))
    , m_matches(labparts::line(tr("Keys to test"), QStringLiteral("lock:* job:*")))
    , m_ignores(labparts::line(tr("Keys to ignore"), QStringLiteral("cache:*")))
{
    m_command->setObjectName(QStringLiteral("programCommand"));
    m_trigger->setObjectName(QStringLiteral("programTrigger"));
    m_work->setObjectName(QStringLiteral("programWork"));
    m_pick->setMenu(new QMenu(m_pick));
    m_pick->setToolTip(tr("Choose a line from the output of the last test"));
    m_pick->setEnabled(false);

    QWidget* options = buildOptions();
    auto* more = new QToolButton;
    setUpFold(more, tr("More options"), options);
    addParts(flushLayout<QVBoxLayout>(this, 10), { buildEssentials(), { more, 0, Qt::AlignLeading }, options });

    for (const QLineEdit* field : { m_command, m_folder, m_trigger, m_work, m_matches, m_ignores }) {
        connect(field, &QLineEdit::textChanged, this, &ProgramForm::changed);
        connect(field, &QLineEdit::returnPressed, this, &ProgramForm::submitted);
    }
}

QLayout* ProgramForm::buildEssentials()
{
    auto* choose = new QPushButton(tr("Choose…"));
    connect(choose, &QPushButton::clicked, this, &ProgramForm::chooseFolder);

    auto* rows = spacedLayout<QVBoxLayout>(4);
    addExplainedField(*rows, tr("Command:"), m_command,
        tr("The command runs many times, without a shell. The program must use the private server, whose "
           "address is in REDIS_URL and replaces {url} in the command."));
    addExplainedField(*rows, tr("Directory:"), m_folder, {})->addWidget(choose);
    addExplainedField(*rows, tr("Request:"), m_trigger,
        tr("The trigger for a service or a worker: a shell command that sends each run a request or a job."));
    addExplainedField(*rows, tr("Work:"), m_work,
        tr("Optional: a regular expression for a line that is printed only if the protected work is done."))
        ->addWidget(m_pick);
    return rows;
}

QWidget* ProgramForm::buildOptions()
{
    m_port->setSpecialValueText(tr("any free port"));
    m_port->setGroupSeparatorShown(false);
    m_port->setToolTip(tr("The port of the private server, for a program whose Redis address is in its code"));
    m_duration->setSuffix(tr(" s"));
    m_duration->setSpecialValueText(tr("until the program exits or the request is done"));

    QFormLayout* form = labparts::form();
    labparts::addRow(form, tr("Redis port:"), { m_port });
    labparts::addRow(form, tr("Run for:"), { m_duration });
    labparts::addRow(form, tr("Match:"), { m_matches });
    labparts::addRow(form, tr("Ignore:"), { m_ignores });
    auto* options = new QWidget;
    options->setLayout(form);
    return options;
}

void ProgramForm::offerLines(const ProgramReport& report)
{
    QMenu* menu = m_pick->menu();
    menu->clear();
    for (const ProgramHolderLine& line : report.holderLines) {
        QString text = fontMetrics().elidedText(line.text.simplified(), Qt::ElideMiddle, widestOfferedLine);
        menu->addAction(text.replace(u'&', QStringLiteral("&&")), this, [this, line] { setWork(line.pattern); });
    }
    m_pick->setEnabled(!menu->isEmpty());
}

void ProgramForm::setWork(const QString& pattern) { m_work->setText(pattern); }

void ProgramForm::focusTrigger() { m_trigger->setFocus(); }

void ProgramForm::chooseFolder()
{
    auto* dialog = deletedOnClose(new QFileDialog(this, tr("Working directory"), m_folder->text()));
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, m_folder, &QLineEdit::setText);
    dialog->open();
}

ProgramConfig ProgramForm::config() const
{
    ProgramConfig config;
    config.command = QProcess::splitCommand(m_command->text());
    config.folder = m_folder->text();
    config.trigger = m_trigger->text().trimmed();
    config.work = m_work->text();
    config.redisPort = quint16(m_port->value());
    if (m_duration->value() > 0)
        config.duration = std::chrono::seconds(m_duration->value());
    config.matches = keyPatternsIn(*m_matches);
    config.ignores = keyPatternsIn(*m_ignores);
    return config;
}

} // namespace lockscope
