// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/jsonwriter.h"
#include "cli/commands/commands.h"
#include "cli/options/commandhints.h"
#include "cli/session/foreignholdnote.h"
#include "cli/session/namehint.h"
#include "cli/session/replicanote.h"
#include "cli/session/savedproduction.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/typedlock.h"
#include "families/familyregistry.h"

namespace lockscope::cli {

namespace {

class ReleaseCommand final : public Command {
public:
    ReleaseCommand()
        : Command({ "release", CommandGroup::OwnLocks, Argument::Key, "KEY", Cli::tr("release a lock using its token"),
            { { QStringLiteral("lockscope-cli release lock:deploy --token-file token.txt"),
                  Cli::tr("release a lock using the token saved by the acquire command") },
                { QStringLiteral("lockscope-cli release lock:deploy --token-file token.txt --reason 'deploy is done'"),
                    Cli::tr("also record the release in the audit log") } } })
    {
        invocation().isForOwnLock = true;
        invocation().savedProductionUse = SavedProductionUse::ApplyToForeignHold;
        add(tokenOptions(invocation(), m_token));
        add(reasonOption(invocation()));
        add(oneDatabaseOption(invocation()));
        add(armOption(invocation()));
    }
    [[nodiscard]] Status check() override { return m_token ? Status() : releaseWithoutToken(); }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    std::optional<QByteArray> m_token;
};

Result<int> ReleaseCommand::run(Session& session)
{
    const FamilyId library = FamilyRegistry::instance().byName(invocation().typed.families.value(0).toUtf8());
    if (library != FamilyId::None)
        invocation().deployment.watch.families = { library };
    if (const Status opened = openForTypedKey(session); !opened)
        return fail(opened.error());
    findTypedToken(session, *m_token);
    ReleaseRequest request { invocation().key(), *m_token, {}, auditReason(invocation()) };
    request.asItsLibrary = true;
    request.refusesForeignHold = guardsForeignHolds(invocation());
    Result<ReleaseReceipt> released = session.awaitWrite(session.deployment().release(request));
    if (!released && released.error().kind == ErrorKind::NotArmed && request.refusesForeignHold) {
        if (const Status armed = reopenAsProduction(session, released.error()); !armed)
            return fail(armed.error());
        request.refusesForeignHold = false;
        released = session.awaitWrite(session.deployment().release(request));
    }
    if (!released && (released.error().kind == ErrorKind::NotHeld || released.error().kind == ErrorKind::Expired))
        noteIfKeyIsMissing(session);
    if (!released)
        return failWithReplicaNote(session, released.error());
    noteForeignHold(session, released->foreign);
    if (!invocation().json) {
        session.writeLine(Cli::tr("released"));
        return 0;
    }
    session.write(jsonLine([&](JsonWriter& json) {
        json.bytes("key", invocation().key());
        json.field("outcome", QByteArrayView("released"));
        if (released->auditId > 0)
            json.field("audit_id", released->auditId);
    }));
    return 0;
}

} // namespace

CommandPointer makeReleaseCommand() { return std::make_unique<ReleaseCommand>(); }

} // namespace lockscope::cli
