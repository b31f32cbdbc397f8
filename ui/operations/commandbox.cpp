// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/commandbox.h"

#include "common/addedkey.h"
#include "common/clipboard.h"
#include "common/style/icons.h"
#include "common/widgets/bytesview.h"
#include "deployment/lockrelease.h"
#include "reports/actshell.h"

#include <QBoxLayout>
#include <QPlainTextEdit>
#include <QToolButton>

namespace lockscope {

namespace {

/// One shell command for each lock.
QString commandsText(const ReleaseReview& review)
{
    QStringList commands;
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (!review.forecast(i).isSent())
            continue;
        for (const ForceReleaseTarget& target : review.targetsAt(i))
            commands += actShellCommand(target, review.at(i).found.node);
    }
    return commands.join(QLatin1Char('\n'));
}

QToolButton* commandBoxButton(const QString& text, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setText(text);
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    return button;
}

} // namespace

CommandBox::CommandBox(QWidget* parent)
    : QWidget(parent)
    , m_commands(new QPlainTextEdit(this))
{
    QToolButton* toggle = commandBoxButton(withoutAddedKey(tr("Show the e&xact command")), this);
    toggle->setCheckable(true);
    toggle->setArrowType(Qt::RightArrow);
    QToolButton* copy = commandBoxButton(tr("Copy"), this);
    copy->setIcon(themedIcon(QStringLiteral("copy")));
    copy->setToolTip(tr("Copy the command for use in a shell"));
    copy->hide();
    m_commands->setReadOnly(true);
    m_commands->setFont(fixedFont());
    m_commands->setTabChangesFocus(true);
    m_commands->setAccessibleName(tr("Exact command"));
    m_commands->setFixedHeight(m_commands->fontMetrics().lineSpacing() * 7 + 12);
    m_commands->hide();
    auto* head = new QHBoxLayout;
    head->addWidget(toggle);
    head->addWidget(copy);
    head->addStretch(1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addLayout(head);
    layout->addWidget(m_commands);
    connect(copy, &QToolButton::clicked, this, [this] { copyText(m_commands->toPlainText()); });
    connect(toggle, &QToolButton::toggled, this, [this, toggle, copy](bool isOpen) {
        toggle->setArrowType(isOpen ? Qt::DownArrow : Qt::RightArrow);
        m_commands->setVisible(isOpen);
        copy->setVisible(isOpen);
        Q_EMIT toggled(isOpen);
    });
}

void CommandBox::showCommands(const ReleaseReview& review)
{
    // The lock is read again every second, which must not clear a selection in the text.
    if (const QString commands = commandsText(review); commands != m_commands->toPlainText())
        m_commands->setPlainText(commands);
}

} // namespace lockscope
