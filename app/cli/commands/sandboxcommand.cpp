// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/sandboxcommand.h"

#include "base/text/jsonwriter.h"
#include "cli/session/session.h"
#include "connections/suggestedcommand.h"

#include <QTimer>

namespace lockscope::cli {

namespace {

class SandboxCommand final : public Command {
public:
    SandboxCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    void announce(Session& session, const QString& uri) const;

    std::optional<Milliseconds> m_duration; ///< none: until a signal
};

SandboxCommand::SandboxCommand()
    : Command({ "sandbox", CommandGroup::Deployment, Argument::None, "",
        Cli::tr("run a private server with demo locks, and print its URI"),
        { { QStringLiteral("lockscope-cli sandbox --duration 30m"),
              Cli::tr("practice for half an hour; run other commands in a second terminal") },
            { QStringLiteral("lockscope-cli sandbox --quiet --duration 10m > uri.txt"),
                Cli::tr("save the URI for a script") } } })
{
    add({ "duration", "TIME", Cli::tr("stop after this duration (default: run until Ctrl+C)"),
        duration(m_duration, { Milliseconds(1000), Milliseconds(1) }) });
}

Status SandboxCommand::check()
{
    const TypedTargets& typed = invocation().typed;
    if (!typed.uris.isEmpty() || typed.connection || typed.kube)
        return usage(Cli::tr("sandbox starts its own server, and takes no --uri, --connection or --kube"));
    return {};
}

void SandboxCommand::announce(Session& session, const QString& uri) const
{
    if (invocation().json) {
        return session.write(jsonLine([&](JsonWriter& json) { json.field("uri", uri); }));
    }
    session.writeLine(uri);
    session.note(Cli::tr("The sandbox is running. Ctrl+C stops it and deletes its data. In another terminal, run:")
        + QStringLiteral("\n  export LOCKSCOPE_URI='%1'\n  lockscope-cli diagnose").arg(uri));
}

Result<int> SandboxCommand::run(Session& session)
{
    // $LOCKSCOPE_URI and $LOCKSCOPE_ENVIRONMENT may describe a real server, which this command must not contact.
    ConnectionSpec demo;
    demo.topology = Topology::Sandbox;
    demo.sandbox.demoWorkload = true;
    invocation().deployment.specs = { demo };
    invocation().deployment.environment = Environment::Unspecified;
    // The first scan waits until every client of the demo has started.
    if (const Result<LockSnapshot> listed = session.listOnce(); !listed)
        return fail(listed.error());
    const Result<LockInspection> seen = session.await(session.deployment().inspect({ "lockscope:sandbox" }));
    if (!seen)
        return fail(seen.error());
    announce(session, CommandTarget().orNode(seen->node).uris.value(0));
    QEventLoop loop;
    if (m_duration)
        QTimer::singleShot(*m_duration, &loop, &QEventLoop::quit);
    session.run(loop);
    return 0;
}

} // namespace

CommandPointer makeSandboxCommand() { return std::make_unique<SandboxCommand>(); }

} // namespace lockscope::cli
