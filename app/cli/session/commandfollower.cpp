// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/commandfollower.h"

#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "cli/output/clitext.h"
#include "cli/session/session.h"
#include "reports/activityreport.h"

namespace lockscope::cli {

CommandFollower::CommandFollower(Session& session, QByteArray key)
    : m_session(session)
    , m_key(std::move(key))
{
}

void CommandFollower::followTrace()
{
    connect(&m_session.deployment(), &Deployment::traceProgressed, this, [this](const TraceReport& report) {
        print(report);
        // MONITOR must not slow the server down for a reader that has gone.
        if (m_session.outputClosed())
            m_session.deployment().stopTrace(TraceStop::Cancelled);
    });
}

void CommandFollower::print(const TraceReport& report)
{
    for (const TracedLock& lock : report.locks) {
        if (isShortKeyOf(m_key, lock.key))
            m_key = lock.key;
    }

    const QList<KeyCommand> commands
        = report.activity ? report.activity->followedAfter(m_position) : QList<KeyCommand>();
    if (commands.isEmpty())
        return;
    m_hasPrinted = true;
    if (!m_session.invocation().json)
        return m_session.writeLine(keyCommandLines(commands).join(u'\n'));

    QByteArray lines;
    for (const KeyCommand& command : commands) {
        lines += jsonLine([&](JsonWriter& json) {
            json.bytes("key", m_key);
            json.field("db", command.database);
            writeKeyCommandFields(json, command);
        });
    }
    m_session.write(lines);
}

void CommandFollower::finish(const TraceReport& report)
{
    print(report);
    const std::optional<KeyActivity> activity = keyActivityOf(report, 0, m_key);
    if (activity && !m_hasPrinted)
        m_session.note(Cli::tr("the trace saw no command for %1").arg(displayText(m_key, 120)));
    else if (activity && activity->mayIncludeLockscope)
        m_session.note(ownCommandsNote());
    if (m_hasPrinted && !m_session.invocation().json)
        m_session.writeLine({});
}

} // namespace lockscope::cli
