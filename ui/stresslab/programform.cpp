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
#include <QProcess>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>

namespace lockscope {

namespace {

QByteArrayList keyPatternsIn(const QLineEdit& field)
{
    QByteArrayList patterns;
    const QStringList words = QProcess::splitCommand(field.text());
    for (const QString& word : words)
        patterns.append(patternOfTyped(word.toUtf8()));
    return patterns;
}

} // namespace

ProgramForm::ProgramForm(QWidget* parent)
    : QWidget(parent)
    , m_command(labparts::line(tr("Program command"), QStringLiteral("python3 nightly_export.py")))
    , m_folder(labparts::line(tr("Working directory"), tr("default: the current directory")))
    , m_duration(labparts::number(tr("Duration of a run"), 0, int(std::chrono::seconds(programlimits::test).count())))
    , m_matches(labparts::line(tr("Keys to test"), QStringLiteral("lock:* job:*")))
    , m_ignores(labparts::line(tr("Keys to ignore"), QStringLiteral("cache:*")))
{
    m_command->setObjectName(QStringLiteral("programCommand"));
    m_duration->setSuffix(tr(" s"));
    m_duration->setSpecialValueText(tr("until the program exits"));
    auto* choose = new QPushButton(tr("Choose…"));
    choose->setAutoDefault(false);
    QLabel* note = labparts::note();
    note->setText(tr("The command runs many times, without a shell. The program must use the private server, whose "
                     "address is in REDIS_URL and replaces {url} in the command."));

    QFormLayout* essentials = labparts::form();
    labparts::addRow(essentials, tr("Command:"), { m_command });
    labparts::addRow(essentials, tr("Directory:"), { m_folder })->addWidget(choose);

    QFormLayout* options = labparts::form();
    labparts::addRow(options, tr("Run for:"), { m_duration });
    labparts::addRow(options, tr("Match:"), { m_matches });
    labparts::addRow(options, tr("Ignore:"), { m_ignores });
    auto* rest = new QWidget;
    rest->setLayout(options);
    auto* more = new QToolButton;
    setUpFold(more, tr("More options"), rest);
    addParts(flushLayout<QVBoxLayout>(this, 10), { essentials, note, { more, 0, Qt::AlignLeading }, rest });

    connect(m_command, &QLineEdit::textChanged, this, &ProgramForm::changed);
    connect(choose, &QPushButton::clicked, this, &ProgramForm::chooseFolder);
}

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
    if (m_duration->value() > 0)
        config.duration = std::chrono::seconds(m_duration->value());
    config.matches = keyPatternsIn(*m_matches);
    config.ignores = keyPatternsIn(*m_ignores);
    return config;
}

} // namespace lockscope
