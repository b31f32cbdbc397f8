// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/commands.h"
#include "cli/options/unitoptions.h"
#include "cli/output/granttext.h"
#include "cli/session/foreignholdnote.h"
#include "cli/session/namehint.h"
#include "cli/session/replicanote.h"
#include "cli/session/savedproduction.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/typedlock.h"

namespace lockscope::cli {

namespace {

class ExtendCommand final : public Command {
public:
    ExtendCommand()
        : Command({ "extend", CommandGroup::OwnLocks, Argument::Key, "KEY", Cli::tr("extend a lock using its token"),
            { { QStringLiteral("lockscope-cli extend lock:deploy --token-file token.txt --ttl 5m"),
                  Cli::tr(
                      "set the lock to expire five minutes from now, using the token saved by the acquire command") },
                { QStringLiteral("lockscope-cli extend lock:deploy --token-file - --ttl 5m < token.txt"),
                    Cli::tr("read the token from standard input") } } })
    {
        invocation().isForOwnLock = true;
        invocation().savedProductionUse = SavedProductionUse::ApplyToForeignHold;
        add(tokenOptions(invocation(), m_token));
        add(ttlOption(invocation(), m_ttl, Cli::tr("new TTL, starting from now")));
        add(reasonOption(invocation()));
        add(oneDatabaseOption(invocation()));
        add(armOption(invocation()));
    }
    [[nodiscard]] Status check() override { return checkTtlUnit(invocation()); }
    [[nodiscard]] QStringList missing() const override
    {
        QStringList parts;
        if (!m_token)
            parts += Cli::tr("--token T or --token-file FILE");
        if (!m_ttl)
            parts += QStringLiteral("--ttl TIME");
        return parts;
    }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    std::optional<QByteArray> m_token;
    std::optional<Milliseconds> m_ttl;
};

Result<int> ExtendCommand::run(Session& session)
{
    if (const Status opened = openForTypedKey(session); !opened)
        return fail(opened.error());
    findTypedToken(session, *m_token);
    ExtendRequest request { invocation().key(), *m_token, *m_ttl, {}, auditReason(invocation()) };
    request.mayBeForeign = true;
    request.refusesForeignHold = guardsForeignHolds(invocation());
    Result<AcquireGrant> grant = session.awaitWrite(session.deployment().extend(request));
    if (!grant && grant.error().kind == ErrorKind::NotArmed && request.refusesForeignHold) {
        if (const Status armed = reopenAsProduction(session, grant.error()); !armed)
            return fail(armed.error());
        request.refusesForeignHold = false;
        grant = session.awaitWrite(session.deployment().extend(request));
    }
    if (!grant && (grant.error().kind == ErrorKind::NotHeld || grant.error().kind == ErrorKind::Expired))
        noteIfKeyIsMissing(session);
    if (!grant)
        return failWithReplicaNote(session, grant.error());
    noteForeignHold(session, grant->foreign);
    session.write(grantText(*grant, invocation().json));
    return 0;
}

} // namespace

CommandPointer makeExtendCommand() { return std::make_unique<ExtendCommand>(); }

} // namespace lockscope::cli
