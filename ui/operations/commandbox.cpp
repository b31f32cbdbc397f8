// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/commandbox.h"

#include "common/addedkey.h"
#include "common/clipboard.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/viewsetup.h"
#include "deployment/lockrelease.h"
#include "reports/actshell.h"

#include <QPlainTextEdit>
#include <QToolButton>

namespace lockscope {

namespace {

/// One shell command for each lock.
QString commandsText(const ReleaseReview& review)
{
    constexpr qsizetype mostShownCommands = 20;
    QStringList commands;
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (!review.forecast(i).isSent())
            continue;
        if (commands.size() >= mostShownCommands) {
            commands += u"# " + CommandBox::tr("The commands for the other locks are not shown.");
            break;
        }
        for (const ForceReleaseTarget& target : review.targetsAt(i))
            commands += actShellCommand(target, review.at(i).found.node);
    }
    return commands.join(QLatin1Char('\n'));
}

} // namespace

CommandBox::CommandBox(QWidget* parent)
    : QWidget(parent)
    , m_commands(new QPlainTextEdit(this))
{
    auto* toggle = new QToolButton(this);
    setUpFold(toggle, withoutAddedKey(tr("Show the e&xact command")), m_commands);
    auto* copy = new QToolButton(this);
    copy->setText(tr("Copy"));
    copy->setAutoRaise(true);
    copy->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    copy->setIcon(themedIcon(QStringLiteral("copy")));
    copy->setToolTip(tr("Copy the command for use in a shell"));
    copy->hide();
    m_commands->setReadOnly(true);
    m_commands->setFont(fixedFont());
    m_commands->setTabChangesFocus(true);
    m_commands->setAccessibleName(tr("Exact command"));
    m_commands->setFixedHeight(m_commands->fontMetrics().lineSpacing() * 7 + 12);
    auto* head = addParts(new QHBoxLayout, { toggle, copy, boxStretch(1) });
    addParts(flushLayout<QVBoxLayout>(this), { head, m_commands });
    connect(copy, &QToolButton::clicked, this, [this] { copyText(m_commands->toPlainText()); });
    connect(toggle, &QToolButton::toggled, copy, &QWidget::setVisible);
    connect(toggle, &QToolButton::toggled, this, &CommandBox::toggled);
}

void CommandBox::showCommands(const ReleaseReview& review)
{
    // The lock is read again every second, which must not clear a selection in the text.
    if (const QString commands = commandsText(review); commands != m_commands->toPlainText())
        m_commands->setPlainText(commands);
}

} // namespace lockscope
