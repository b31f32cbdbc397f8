// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "cli/commands/commands.h"
#include "cli/options/unitoptions.h"
#include "cli/session/namehint.h"
#include "cli/session/progress.h"
#include "cli/session/replicanote.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/typedlock.h"

#include <QTimer>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr Milliseconds askedPause { 200 };

/// Whether those that held it when they were asked have let go of it, all of them.
bool hasLetGo(const LockInspection& before, const LockInspection& now)
{
    if (!now.exists || !now.held)
        return true;
    const auto holds = [&now](const QByteArray& token) {
        return (now.hasToken && now.token == token) || std::ranges::contains(now.holders, token, &LockHolder::token);
    };
    if (before.holders.empty())
        return before.hasToken && !holds(before.token);
    return std::ranges::none_of(before.holders, [&](const LockHolder& holder) { return holds(holder.token); });
}

class AskCommand final : public Command {
public:
    AskCommand();
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<bool> waitUntilLetGo(Session& session, const LockInspection& before) const;
    void tell(Session& session, const AskReport& report, std::optional<bool> hasLetGo) const;

    std::optional<Milliseconds> m_wait;
};

AskCommand::AskCommand()
    : Command(
        { "ask", CommandGroup::OthersLocks, Argument::Key, "KEY", Cli::tr("ask the holder of a lock to release it"),
            { { QStringLiteral("lockscope-cli ask lock:orders:42 --reason 'the shop is closed'"),
                  Cli::tr("ask the holder to release the lock, and show how many subscribers received the request") },
                { QStringLiteral("lockscope-cli ask lock:orders:42 --wait 1s || lockscope-cli show lock:orders:42"),
                    Cli::tr("exit with code 1 if the same holder still has the lock") } } })
{
    add(waitOption(invocation(), m_wait, Cli::tr("how long to wait for the holder to release the lock")));
    add(reasonOption(invocation()));
    add(oneDatabaseOption(invocation()));
    add(armOption(invocation()));
}

Result<bool> AskCommand::waitUntilLetGo(Session& session, const LockInspection& before) const
{
    const Progress progress(session, Cli::tr("Waiting for %1").arg(displayText(invocation().key(), 40)), *m_wait);
    const SteadyTime end = SystemClock::instance().now() + *m_wait;
    while (true) {
        const Result<LockInspection> seen = session.await(session.deployment().inspect({ invocation().key() }));
        if (!seen && (session.interrupted() || !isPassing(seen.error().kind)))
            return fail(seen.error());
        if (seen && hasLetGo(before, *seen))
            return true;
        if (session.interrupted() || SystemClock::instance().now() >= end)
            return false;
        QEventLoop loop;
        QTimer::singleShot(askedPause, &loop, &QEventLoop::quit);
        session.run(loop);
    }
}

void AskCommand::tell(Session& session, const AskReport& report, std::optional<bool> hasLetGo) const
{
    if (!invocation().json) {
        session.writeLine(listenersText(report));
        if (hasLetGo)
            session.writeLine(*hasLetGo
                    ? Cli::tr("The holder has released the lock.")
                    : Cli::tr("The holder has not released the lock within %1.").arg(durationText(*m_wait)));
        return;
    }
    session.write(jsonLine([&](JsonWriter& json) {
        json.bytes("key", invocation().key());
        json.bytes("channel", report.channel);
        json.field("listeners", report.listeners);
        json.field("nodes", report.nodes);
        json.field("nodes_counted", report.nodesCounted);
        json.field("let_go", hasLetGo);
    }));
}

Result<int> AskCommand::run(Session& session)
{
    if (const Status opened = openForTypedKey(session); !opened)
        return fail(opened.error());
    const Result<LockInspection> before = session.await(session.deployment().inspect({ invocation().key() }));
    if (!before)
        return fail(before.error());
    noteIfReplica(session);
    if (!before->exists) {
        noteIfKeyIsMissing(session);
        return fail(ErrorKind::NoSuchKey, displayText(before->key));
    }
    const Result<AskReport> asked
        = session.awaitWrite(session.deployment().askHolder({ invocation().key(), invocation().reason }));
    if (!asked)
        return fail(asked.error());
    std::optional<bool> letGo;
    if (m_wait) {
        const Result<bool> waited = waitUntilLetGo(session, *before);
        if (!waited)
            return fail(waited.error());
        letGo = *waited;
    }
    tell(session, *asked, letGo);
    return session.exitStatus(letGo.value_or(true) ? 0 : 1);
}

} // namespace

CommandPointer makeAskCommand() { return std::make_unique<AskCommand>(); }

} // namespace lockscope::cli
