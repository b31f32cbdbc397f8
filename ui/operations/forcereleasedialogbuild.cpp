// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/forcereleasedialog.h"

#include "common/addedkey.h"
#include "common/style/icons.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/formarea.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/taborder.h"
#include "operations/actchoice.h"
#include "operations/cautionbox.h"
#include "operations/release/acttext.h"
#include "operations/releaselist.h"
#include "operations/reportbuttons.h"
#include "operations/targetcard.h"
#include "operations/typedconfirmation.h"
#include "trace/releasetrace.h"

#include <QCheckBox>
#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QToolButton>
#include <QVBoxLayout>

// How the dialog is laid out; what it does is in forcereleasedialog.cpp.

namespace lockscope {

void ForceReleaseDialog::build(const Options& options)
{
    const qsizetype count = review().count();
    const QString title = count == 1 ? tr("Force-release a lock") : tr("Force-release %1 locks").arg(count);
    setWindowTitle(m_isProduction ? tr("PRODUCTION \u2013 %1").arg(title) : title);
    introduce();
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Releasing"));
    m_progress->hide();
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(buildServer(options.server));
    layout->addWidget(m_warning);
    buildLimit(options);
    layout->addWidget(m_limit);
    layout->addWidget(buildOmissions(options.coverage));
    if (options.trace) {
        m_trace = new ReleaseTrace(*options.trace, m_release, this);
        layout->addWidget(m_trace->warning());
        connect(this, &QDialog::finished, m_trace, &ReleaseTrace::cancel);
    }
    if (count > 1) {
        m_list = new ReleaseList(review(), this);
        layout->addWidget(m_list, 1);
    }
    if (count == 1 && options.ask) {
        const LockRecord& lock = review().at(0).seen;
        m_ask = new AskStrip(options.ask, lock.key, { lock.database, {} }, this);
    }
    fillArea();
    layout->addWidget(m_area, 1);
    // Never out of sight.
    for (CautionBox* box : std::as_const(m_cautions))
        layout->addWidget(box);
    layout->addWidget(m_anyWarning);
    layout->addLayout(buildForm());
    layout->addWidget(m_progress);
    layout->addLayout(buildButtons());
    orderTabs(layout);
    m_reason->setFocus();
    resize(fitToScreen(*this, { 700, m_keepsSize ? 720 : 360 }));
}

QWidget* ForceReleaseDialog::buildOmissions(const Coverage& coverage)
{
    auto* strip = new MessageStrip(this);
    strip->setObjectName(QStringLiteral("omissions"));
    QStringList lines;
    for (const BlindSpot& spot : coverage.blindSpots()) {
        if (spot.couldChangeAnswer)
            lines += spot.message;
    }
    // The card of a single skipped lock already says why.
    if (lines.isEmpty() || (review().count() == 1 && !review().at(0).skipReason.isEmpty()))
        return strip;
    if (coverage.has(BlindSpot::Kind::UnknownAges))
        lines += tr("To release the skipped locks anyway, remove the age condition from the filter.");
    strip->showMessage(Tone::Warning, tr("The selection is incomplete."), lines.join(QLatin1Char('\n')));
    return strip;
}

QWidget* ForceReleaseDialog::buildServer(const QString& server)
{
    QLabel* label = textLabel(tr("Server: %1").arg(server), this);
    label->setObjectName(QStringLiteral("server"));
    QFont font = label->font();
    font.setBold(true);
    label->setFont(font);
    return label;
}

void ForceReleaseDialog::buildLimit(const Options& options)
{
    m_limit->setObjectName(QStringLiteral("safetyLimit"));
    const qsizetype batches = options.batch + (m_leftCount + options.limit - 1) / options.limit;
    if (batches == 1)
        return;
    const QString position = tr("Batch %1 of %2: %3 of the %4 selected locks (%5 remaining).")
                                 .arg(options.batch)
                                 .arg(batches)
                                 .arg(review().count())
                                 .arg(options.selectedCount)
                                 .arg(m_leftCount);
    if (m_leftCount == 0)
        return m_limit->showMessage(Tone::Info, position);
    m_limit->showMessage(Tone::Warning, position,
        options.limitFault.isEmpty()
            ? tr("The safety limit is %n locks per action. You can change it in Preferences.", nullptr,
                int(options.limit))
            : tr("The safety limit is one lock until this setting is fixed: %1").arg(options.limitFault));
    m_nextBatch = m_limit->addButton(tr("Next %n locks…", nullptr, int(std::min(m_leftCount, options.limit))));
    m_nextBatch->setObjectName(QStringLiteral("nextBatch"));
    m_nextBatch->setAutoDefault(false);
    connect(m_nextBatch, &QPushButton::clicked, this, &ForceReleaseDialog::nextBatchRequested);
}

void ForceReleaseDialog::fillIn(const Entries& entries)
{
    m_reason->setText(entries.order.reason);
    m_ticket->setText(entries.order.ticket);
    m_pace->setValue(entries.order.perSecond);
    m_act->select(entries.act);
}

/// What the act means, before it is decided.
void ForceReleaseDialog::introduce()
{
    const qsizetype count = review().count();
    const QString what = count == 1 ? tr("Another client may still be using this lock.")
                                    : tr("Other clients may still be using these %1 locks.").arg(count);
    m_warning->showMessage(m_isProduction ? Tone::Danger : Tone::Warning,
        m_isProduction ? tr("PRODUCTION. %1").arg(what) : what,
        count == 1 ? tr("The holder is not notified and keeps running as if it still held the lock.")
                   : tr("The holders are not notified and keep running as if they still held the locks."));
}

void ForceReleaseDialog::fillArea()
{
    m_area->setAccessibleName(tr("Lock to release"));
    m_area->setMinimumHeight(100);
    auto* layout = new QVBoxLayout(m_area->widget());
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_card);
    if (m_trace)
        layout->addWidget(m_trace);
    if (m_ask)
        layout->addWidget(m_ask);
    m_more->setObjectName(QStringLiteral("moreOptions"));
    m_more->setText(tr("Other actions and details"));
    m_more->setCheckable(true);
    m_more->setAutoRaise(true);
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout->addWidget(m_more);
    layout->addWidget(m_act);
    m_commandBox = buildCommand();
    layout->addWidget(m_commandBox);
    layout->addWidget(m_anyToken);
    layout->addStretch(1);
}

QWidget* ForceReleaseDialog::buildCommand()
{
    m_commandToggle->setText(withoutAddedKey(tr("Show the e&xact command")));
    m_commandToggle->setCheckable(true);
    m_commandToggle->setAutoRaise(true);
    m_commandToggle->setArrowType(Qt::RightArrow);
    m_commandToggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_command->setReadOnly(true);
    m_command->setFont(fixedFont());
    m_command->setTabChangesFocus(true);
    m_command->setAccessibleName(tr("Exact command"));
    m_command->setFixedHeight(m_command->fontMetrics().lineSpacing() * 7 + 12);
    m_command->hide();
    m_copyCommand->setIcon(themedIcon(QStringLiteral("copy")));
    m_copyCommand->setText(tr("Copy"));
    m_copyCommand->setToolTip(tr("Copy the command for use in a shell"));
    m_copyCommand->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_copyCommand->setAutoRaise(true);
    m_copyCommand->hide();
    auto* box = new QWidget(this);
    auto* layout = new QVBoxLayout(box);
    layout->setContentsMargins(0, 0, 0, 0);
    auto* head = new QHBoxLayout;
    head->addWidget(m_commandToggle);
    head->addWidget(m_copyCommand);
    head->addStretch(1);
    layout->addLayout(head);
    layout->addWidget(m_command);
    return box;
}

QLayout* ForceReleaseDialog::buildForm()
{
    m_reason->setPlaceholderText(tr("for example: worker-3 crashed"));
    m_reason->setAccessibleName(tr("Reason"));
    m_ticket->setPlaceholderText(tr("optional, for example INC-118"));
    m_ticket->setAccessibleName(tr("Ticket"));
    m_confirmation->setAccessibleName(tr("Last four characters of the fingerprint"));
    m_confirmation->setMaxLength(confirmationLength);
    m_confirmation->setFont(fixedFont());
    m_confirmation->setFixedWidth(m_confirmation->fontMetrics().horizontalAdvance(u'0') * 2 * confirmationLength);
    m_confirmationLabel->setWordWrap(true);
    m_pace->setAccessibleName(tr("Rate limit in locks per second"));
    m_pace->setRange(0, 1000);
    m_pace->setDecimals(1);
    m_pace->setSpecialValueText(tr("no limit"));
    m_pace->setSuffix(tr(" locks/s"));
    auto* typed = new QHBoxLayout;
    typed->addWidget(m_confirmation);
    typed->addWidget(m_confirmationLabel, 1);
    m_form->addRow(tr("&Reason (required):"), m_reason);
    m_form->addRow(tr("Tic&ket:"), m_ticket);
    if (m_list)
        m_form->addRow(tr("Rate li&mit:"), m_pace);
    m_pace->setVisible(m_list != nullptr);
    auto* typedName = new QLabel(tr("Co&nfirm:"), this);
    typedName->setBuddy(m_confirmation);
    if (m_isProduction)
        m_form->addRow(typedName, typed);
    else
        delete typed;
    for (QWidget* part : std::initializer_list<QWidget*> { typedName, m_confirmation, m_confirmationLabel })
        part->setVisible(m_isProduction);
    return m_form;
}

QLayout* ForceReleaseDialog::buildButtons()
{
    // Enter presses none of them, not even with the focus on it.
    for (QPushButton* button : { m_releaseButton, m_stop, m_handBack, m_tryAgain })
        button->setAutoDefault(false);
    m_cancel->setDefault(true);
    m_tryAgain->setToolTip(tr("Reads the lock again and asks for confirmation before sending anything"));
    m_handBack->setToolTip(tr("Restores the previous token if you still hold the lock with your token"));
    m_missing->setWordWrap(true);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_missing, 1);
    for (QWidget* widget :
        std::initializer_list<QWidget*> { m_report, m_tryAgain, m_handBack, m_stop, m_releaseButton, m_cancel })
        buttons->addWidget(widget);
    return buttons;
}

} // namespace lockscope
