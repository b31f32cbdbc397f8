// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/hooktest.h"

#include "base/text/jsonwriter.h"
#include "cli/commands/alerttexts.h"
#include "cli/session/session.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int undeliveredStatus = 3;

Notice testNotice(const AlertHook& hook, const QString& server)
{
    Notice notice;
    notice.sinceMs = notice.changedMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    notice.id = QStringLiteral("test-") + QString::number(notice.sinceMs, 36);
    notice.rule = QStringLiteral("test");
    notice.rules = { notice.rule };
    notice.severity = hook.severity;
    notice.server = server;
    notice.cause = Cli::tr("Test alert from Lockscope");
    notice.evidence = Cli::tr("This is a test message for hook %1. No lock is affected.").arg(hook.name);
    return notice;
}

/// The state that opens an alert for this hook, and Resolved if the hook wants it.
QList<NoticeState> testedStates(const AlertHook& hook)
{
    if (!hook.states.contains(NoticeState::Firing))
        return hook.states;
    QList<NoticeState> states { NoticeState::Firing };
    if (hook.states.contains(NoticeState::Resolved))
        states += NoticeState::Resolved;
    return states;
}

void reportTestRun(Session& session, const HookRun& run)
{
    if (session.invocation().json) {
        JsonWriter json;
        writeHookRun(json, run);
        session.write(json.take() + '\n');
    } else if (run.hasSucceeded) {
        session.writeLine(
            Cli::tr("hook %1: the %2 test alert was delivered").arg(run.hook, noticeStateName(run.state)));
    } else {
        session.complain(hookText(run));
    }
}

} // namespace

Result<int> runHookTest(Session& session, const QList<AlertHook>& hooks, const QString& name)
{
    const auto hook = std::ranges::find(hooks, name, &AlertHook::name);
    if (hook == hooks.end()) {
        QStringList names;
        for (const AlertHook& known : hooks)
            names += known.name;
        return usage(Cli::tr("no hook is named '%1'; available hooks: %2").arg(name, names.join(QStringLiteral(", "))));
    }
    QEventLoop loop;
    HookRunner runner;
    runner.setRetryDelay({});
    bool isDelivered = false;
    QObject::connect(&runner, &HookRunner::finished, &loop, [&](const HookRun& run) {
        reportTestRun(session, run);
        isDelivered = run.hasSucceeded;
        loop.quit();
    });
    Notice notice = testNotice(*hook, alertSetting(session.invocation()).server);
    for (const NoticeState state : testedStates(*hook)) {
        notice.state = state;
        isDelivered = false;
        runner.add({ *hook, notice });
        session.run(loop);
        if (!isDelivered)
            return session.exitStatus(undeliveredStatus);
    }
    return 0;
}

} // namespace lockscope::cli
