// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/normalgroupdialog.h"

#include "base/text/bytetext.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "locks/names/keypattern.h"
#include "problemlines/decisionfacts.h"
#include "problemlines/normalgroup.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace lockscope {

NormalGroupDialog::NormalGroupDialog(QString file, QByteArray key, LockRole role, ProblemReport report, QWidget* parent)
    : QDialog(parent)
    , m_file(std::move(file))
    , m_key(std::move(key))
    , m_report(std::move(report))
    , m_role(new QComboBox(this))
    , m_preview(textLabel({}, this))
    , m_error(new MessageStrip(this))
{
    constexpr int longestPattern = 120;
    setWindowTitle(tr("Declare a lock group"));
    m_role->setAccessibleName(tr("Role"));
    m_role->addItem(tr("Leader: one holder renews the lock, and standbys retry"), int(LockRole::Leader));
    m_role->addItem(tr("Throttle: the key is meant to expire"), int(LockRole::Throttle));
    m_role->addItem(tr("Schedule: the lock is kept after the job, and rivals skip"), int(LockRole::Schedule));
    m_role->addItem(tr("Queued job: another process releases the lock later"), int(LockRole::QueuedJob));
    m_role->addItem(tr("Not a lock"), int(LockRole::None));
    m_role->setPlaceholderText(tr("Choose a role"));
    const std::optional<LockRole> likely = preselectedRole(m_key, role, m_report);
    m_role->setCurrentIndex(likely ? m_role->findData(int(*likely)) : -1);
    m_preview->setObjectName(QStringLiteral("groupPreview"));
    m_preview->setFont(fixedFont());
    m_preview->setFrameShape(QFrame::StyledPanel);
    m_preview->setMargin(8);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_save = buttons->addButton(tr("&Declare"), QDialogButtonBox::AcceptRole);
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(textLabel(
        tr("What is normal for the keys that match %1?").arg(displayText(keyPatternOf(m_key), longestPattern)), this));
    layout->addWidget(m_role);
    layout->addWidget(textLabel(tr("Lockscope adds these lines to %1. They apply to verdicts and alerts on every "
                                   "server that you watch from this computer.")
                                    .arg(m_file),
        this));
    layout->addWidget(m_preview);
    layout->addWidget(m_error);
    layout->addStretch();
    layout->addWidget(buttons);
    connect(m_role, &QComboBox::currentIndexChanged, this, &NormalGroupDialog::preview);
    connect(buttons, &QDialogButtonBox::accepted, this, &NormalGroupDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    preview();
    resize(sizeHint().expandedTo({ 520, 0 }));
}

void NormalGroupDialog::preview()
{
    const bool isChosen = m_role->currentIndex() >= 0;
    const LockRole role = isChosen ? LockRole(m_role->currentData().toInt()) : LockRole::Leader;
    const Result<QByteArray> section = proposeGroup(m_file, m_key, role);
    m_section = isChosen ? section.value_or(QByteArray()) : QByteArray();
    m_preview->setText(QString::fromLatin1(m_section));
    m_save->setEnabled(!m_section.isEmpty());
    if (!section)
        m_error->showError(section.error());
    else if (const QString warning = roleContradiction(m_key, role, m_report); !warning.isEmpty())
        m_error->showMessage(Tone::Warning, warning);
    else
        m_error->clear();
}

void NormalGroupDialog::accept()
{
    if (const Status added = addGroupSection(m_file, m_section); !added)
        m_error->showError(added.error());
    else
        QDialog::accept();
}

} // namespace lockscope
