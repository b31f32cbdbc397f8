// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commandlist.h"

#include "base/durationtext.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/style/stylemetrics.h"
#include "common/traceadvice.h"
#include "common/urgencytone.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "reports/activityreport.h"

#include <QEvent>
#include <QLabel>
#include <QScrollBar>
#include <QTreeWidget>

namespace lockscope {

namespace {

enum CommandListColumn { CommandListTime, CommandListClient, CommandListResult, CommandListText };

} // namespace

CommandList::CommandList(SessionTrace& trace, QWidget* parent)
    : QWidget(parent)
    , m_trace(trace)
    , m_status(textLabel({}, this))
    , m_rows(new QTreeWidget(this))
{
    m_status->setObjectName(QStringLiteral("commandStatus"));
    m_status->setMinimumHeight(2 * fontMetrics().lineSpacing()); // the list stays in place when the text wraps
    m_rows->setObjectName(QStringLiteral("keyCommands"));
    setUpList(m_rows, tr("Commands"), { tr("Time"), tr("Client"), tr("Result"), tr("Command") });
    markShortenedColumns(m_rows, { 1, 3 }); // the client and the command
    m_rows->setAllColumnsShowFocus(true);
    m_rows->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);

    auto* layout = paddedLayout<QVBoxLayout>(this, { 0, controlSpacing, 0, 0 });
    addParts(layout, { m_status, { m_rows, 1 } });

    connect(&trace.flow(), &TraceFlow::changed, this, &CommandList::refresh);
    connect(&trace.flow(), &TraceFlow::reportChanged, this, &CommandList::refresh);
    connect(&trace, &SessionTrace::refusalChanged, this, &CommandList::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &CommandList::refresh);
}

void CommandList::setKey(qint32 database, const std::optional<QByteArray>& key)
{
    m_database = database;
    m_key = key;
    refresh();
}

void CommandList::refresh()
{
    const TraceFlow& flow = m_trace.flow();
    const std::optional<TraceReport>& report = flow.report();
    const bool mayShow = isVisible() && m_key && report && !Presentation::isOn();
    const std::optional<KeyActivity> activity = mayShow ? keyActivityOf(*report, m_database, *m_key) : std::nullopt;

    m_status->setText(statusText(activity));
    showCommands(activity ? activity->commands : QList<KeyCommand>());
}

QString CommandList::statusText(const std::optional<KeyActivity>& activity) const
{
    const std::optional<TraceReport>& report = m_trace.flow().report();
    const bool isRunning = m_trace.flow().step() == TraceFlow::Step::Running;
    const bool mayExplainStop = report && !isRunning && !Presentation::isOn();
    const QString stop = mayExplainStop && !report->stopDetail.isEmpty() ? u' ' + report->stopDetail : QString();
    if (!activity && isRunning)
        return tr("The running trace has not shown any commands for this key.");
    if (!activity && !m_trace.refusal().isEmpty())
        return m_trace.refusal();
    if (!activity && isTraceRefused(m_trace))
        return tr("The commands are unknown, because the trace was refused.") + stop;
    if (!activity)
        return tr("Click Diagnose to see the commands that clients send for this key.") + stop;

    const QString since = wallTimeText(activity->sinceMs);
    const QString length = durationText(Milliseconds(activity->untilMs - activity->sinceMs));
    QString text = activity->commands.isEmpty()
        ? tr("No client used this key in the %1 after %2.").arg(length, since)
        : tr("Commands in the %1 after %2. Tokens appear as fingerprints, and other values as their size.")
              .arg(length, since);
    if (activity->mayIncludeLockscope)
        text += u' ' + ownCommandsNote();
    return text + stop;
}

/// Reuses the rows, so that the selection and the scroll position survive each update.
void CommandList::showCommands(const QList<KeyCommand>& commands)
{
    const QScrollBar* bar = m_rows->verticalScrollBar();
    const bool wasAtEnd = bar->value() == bar->maximum();
    const HostNames& names = m_trace.flow().request().scope.names;

    int row = 0;
    for (const KeyCommand& traced : commands) {
        KeyCommand command = traced;
        if (!names.isEmpty())
            command.client.host = names.nameOf(command.client.address);
        if (command.omittedBefore > 0)
            setRow(row++, { {}, {}, {}, omittedCommandsText(command.omittedBefore) }, false);
        setRow(row++,
            { wallTimeText(command.atMs), commandClientText(command), commandResultText(command), command.text },
            command.isAnomaly);
    }
    while (m_rows->topLevelItemCount() > row)
        delete m_rows->topLevelItem(row);

    for (const int column : { CommandListTime, CommandListClient, CommandListResult }) {
        m_rows->resizeColumnToContents(column);
        m_rows->setColumnWidth(column, std::min(m_rows->columnWidth(column) + 16, width() / 4));
    }
    if (wasAtEnd)
        m_rows->scrollToBottom();
}

void CommandList::setRow(int row, const QStringList& cells, bool isAnomaly)
{
    QTreeWidgetItem* item = row < m_rows->topLevelItemCount() ? m_rows->topLevelItem(row) : new QTreeWidgetItem(m_rows);
    const QBrush brush = isAnomaly ? QBrush(currentColors().tone(Tone::Danger)) : QBrush();
    for (int column = 0; column < cells.size(); ++column) {
        const QString& cell = cells.at(column);
        item->setText(column, cell);
        item->setToolTip(column, cell.isEmpty() ? QString() : plainTip(cell));
        item->setForeground(column, column >= CommandListResult ? brush : QBrush());
    }
}

void CommandList::showEvent(QShowEvent*) { refresh(); }

void CommandList::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::PaletteChange && isVisible())
        refresh();
    QWidget::changeEvent(event);
}

} // namespace lockscope
