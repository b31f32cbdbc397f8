// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/alerttexts.h"

#include "alerts/noticejson.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "cli/options/commandtarget.h"
#include "memory/markfile.h"
#include "memory/recordingplace.h"

#include <QFileInfo>

namespace lockscope::cli {

namespace {

QString stateText(NoticeState state)
{
    switch (state) {
    case NoticeState::Pending:
        return Cli::tr("pending");
    case NoticeState::Firing:
        return Cli::tr("FIRING");
    case NoticeState::Resolved:
        return Cli::tr("resolved");
    case NoticeState::Action:
        return Cli::tr("action");
    case NoticeState::CannotTell:
        break;
    }
    return Cli::tr("CANNOT TELL");
}

QString severityText(AlertSeverity severity)
{
    switch (severity) {
    case AlertSeverity::Info:
        return Cli::tr("info");
    case AlertSeverity::Warning:
        return Cli::tr("warning");
    case AlertSeverity::Critical:
        break;
    }
    return Cli::tr("critical");
}

} // namespace

Option rulesOption(QString& file)
{
    return { "rules", "FILE", Cli::tr("alert rules file (default: alerts.conf in the configuration folder)"),
        text(file) };
}

QString rulesFile(const QString& named) { return named.isEmpty() ? standardAlertFile() : named; }

AlertFiles alertFiles(const Invocation& invocation)
{
    return AlertFiles::beside(standardRecording(invocation.deployment.specs));
}

AlertSetting alertSetting(const Invocation& invocation)
{
    AlertSetting setting;
    setting.server = MarkFile::serverName(invocation.deployment.specs);
    if (invocation.deployment.specs.first().topology == Topology::Sandbox)
        setting.server = QStringLiteral("sandbox");
    setting.target = commandTarget(invocation);
    return setting;
}

QByteArray noticeOutput(const Notice& notice, bool json)
{
    if (json)
        return noticeToJson(notice) + '\n';
    const qint64 when = notice.state == NoticeState::Resolved ? notice.changedMs : notice.sinceMs;
    QStringList lines { QStringLiteral("%1  %2  %3  %4")
                            .arg(stateText(notice.state), wallTimeText(when), severityText(notice.severity),
                                notice.cause) };
    const auto add = [&lines](const QString& label, const QString& text) {
        if (!text.isEmpty())
            lines += QStringLiteral("    ") + label + text;
    };
    if (notice.state != NoticeState::Resolved) {
        QStringList joined;
        for (const QByteArray& key : notice.joined)
            joined += displayText(key);
        add(Cli::tr("joined: "), joined.join(QStringLiteral(", ")));
        add({}, notice.evidence);
        add(Cli::tr("diagnose: "), notice.diagnose);
        add(Cli::tr("look: "), notice.look);
        add(Cli::tr("trace: "), notice.trace);
        add(Cli::tr("mend: "), notice.mend);
    }
    if (notice.silenced)
        add(Cli::tr("silenced until %1: ").arg(wallTimeText(notice.silenced->untilMs)), notice.silenced->reason);
    return (lines.join(QLatin1Char('\n')) + QLatin1Char('\n')).toUtf8();
}

QString hookText(const HookRun& run)
{
    const QString text
        = Cli::tr("hook %1 ran at %2: %3")
              .arg(run.hook, wallTimeText(run.atMs), run.hasSucceeded ? Cli::tr("delivered") : run.result);
    return run.output.isEmpty()
        ? text
        : text + QStringLiteral("\n    ") + QString(run.output).replace(QLatin1Char('\n'), QStringLiteral("\n    "));
}

} // namespace lockscope::cli
