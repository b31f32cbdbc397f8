// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "base/randomtoken.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/options/unitoptions.h"
#include "cli/output/granttext.h"
#include "cli/session/lockedchild.h"
#include "cli/session/progress.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/shortkeys.h"
#include "cli/session/terminalprompt.h"
#include "cli/session/typedlock.h"
#include "errors/diagnosis.h"
#include "families/ownlockplan.h"
#include "locks/fencing.h"
#include "operations/model/leftovernote.h"

#include <QTimer>

#include <algorithm>

namespace lockscope::cli {

namespace {

bool isWaitingRefused(const AcquireRequest& request, const LockInspection& seen, bool isRedlock)
{
    const OwnLockWish wish { .key = request.key,
        .family = request.family,
        .needsString = request.fence || !request.token.isEmpty(),
        .isRedlock = isRedlock };
    const FamilyId library = seen.confidence >= leastSeenHoldConfidence ? seen.family : FamilyId::None;
    return !planOwnLock(FamilyRegistry::instance(), wish, { .hold = SeenHold { keyTypeByName(seen.type), library } });
}

/// One line for the mail of a cron job: which lock, who has it, until when.
Error withHolder(Session& session, const AcquireRequest& request, Error error)
{
    const Result<LockInspection> seen = session.await(session.deployment().inspect({ session.invocation().key() }));
    error.detail = displayText(session.invocation().key());
    if (!seen || !seen->exists)
        return error;
    if (isWaitingRefused(request, *seen, session.deployment().quorumMasters() > 1))
        error.specialCase = ErrorCase::WaitingRefused;
    if (seen->hasToken)
        error.detail
            += QStringLiteral(", ") + Cli::tr("held by %1").arg(displayText(signatureOf(withoutFence(seen->token))));
    error.detail += QStringLiteral(", ")
        + (seen->ttlMs < 0 ? Cli::tr("without TTL")
                           : Cli::tr("for another %1").arg(durationText(Milliseconds(seen->ttlMs))));
    return error;
}

/// Nobody can use this lock: it is given back before we go.
void giveBack(Session& session, const AcquireGrant& grant)
{
    // The retries must not keep an interrupted command running.
    constexpr auto retryTime = 1s;
    ReleaseRequest request { grant.key, grant.token, grant.place };
    request.leaseEnd = grant.validUntil;
    request.deadline = grant.deadline();
    QTimer retryLimit;
    retryLimit.callOnTimeout([&session] { session.deployment().cancelPending(); });
    retryLimit.start(retryTime);

    const Result<ReleaseReceipt> released = session.await(session.deployment().release(request), 0ms, false);
    if (const QString note = released ? QString() : leftoverNoteOf(released.error()); !note.isEmpty())
        session.complain(note);
}

/// Scripts renew the lock and give it back: who may not run them is given none. Nobody holds it with a token that was
/// just made, so that asking to extend it changes nothing.
Status checkScripts(Session& session, const QByteArray& key)
{
    const Result<AcquireGrant> tried = session.await(session.deployment().extend({ key, randomToken(), 1000ms }));
    if (!tried && (tried.error().kind == ErrorKind::Cancelled || troubleOf(tried.error()) == Trouble::Sentinel))
        return fail(tried.error());
    const bool isRefused = !tried
        && (tried.error().kind == ErrorKind::Permission || tried.error().kind == ErrorKind::NotSupported
            || troubleOf(tried.error()) == Trouble::ClosedAtCommand);
    if (!isRefused)
        return {}; // anything else the acquire tells itself
    Error refused = tried.error();
    refused.trouble = troubleOf(refused);
    refused.kind = ErrorKind::Permission;
    const QString words = refused.detail.section(QStringLiteral(", with args"), 0, 0); // without the script's text
    refused.detail = words.isEmpty() ? QString() : QString(words + QStringLiteral("; "));
    refused.detail += Cli::tr(
        "the lock was not acquired: Lua scripts are not allowed, and they are needed to renew and release the lock");
    return fail(refused);
}

/// Scripts read the token from a pipe.
void writeGrant(Session& session, const AcquireGrant& grant)
{
    const Invocation& invocation = session.invocation();
    session.write(session.wantsShortText() ? missingVotesText(grant) : grantText(grant, invocation.json));
    if (invocation.json || !session.streams().outIsTerminal)
        return;

    const CommandTarget target = commandTarget(invocation);
    const int database = grant.place.database < 0 ? target.database : grant.place.database;
    session.writeReport(acquiredText(grant, database, target));
    if (const QString advice = target.passwordCommandAdvice(); !advice.isEmpty())
        session.writeLine(advice);
}

/// Whether an argument is text: others cannot be given to a child as they are.
bool isText(const QString& argument) { return isUtf8(argumentBytes(argument)); }

class AcquireCommand final : public Command {
public:
    AcquireCommand()
        : Command({ "acquire", CommandGroup::OwnLocks, Argument::Key, "KEY [-- COMMAND ARGS…]",
            Cli::tr("acquire a lock, or hold one while a command runs"),
            { { QStringLiteral("lockscope-cli acquire lock:backup --wait 10m -- ./backup.sh"),
                  Cli::tr("prevent concurrent backups by holding and renewing the lock until the command exits") },
                { QStringLiteral("lockscope-cli acquire lock:deploy --ttl 5m > token.txt"),
                    Cli::tr("keep the lock after lockscope-cli exits, and save its token to a file so that you can "
                            "extend or release it later") } } })
    {
        invocation().isForOwnLock = true;
        add(ttlOption(invocation(), m_ttl, Cli::tr("TTL of the lock (default: 30s; Redlock: 8s)")));
        add(waitOption(invocation(), m_wait, Cli::tr("how long to wait if the lock is already held (default: 0)")));
        add(tokenOptions(invocation(), m_token));
        add({ "conflict-exit", "N", Cli::tr("exit code if the lock is already held (default: 1)"),
            number(m_conflictStatus, 0, 255) });
        add({ "fence", "", Cli::tr("also issue a fencing token, using a counter stored alongside the lock"),
            flag(m_fence) });
        add(reasonOption(invocation()));
        add(oneDatabaseOption(invocation()));
        add(armOption(invocation()));
    }
    [[nodiscard]] Status takeRest(const QStringList& rest) override;
    /// While a command runs, the lock is renewed, so a short TTL does not end it.
    [[nodiscard]] Status check() override { return m_child.isEmpty() ? checkTtlUnit(invocation()) : Status(); }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    std::optional<Milliseconds> m_ttl;
    Milliseconds m_wait { 0 };
    std::optional<QByteArray> m_token;
    bool m_fence = false;
    int m_conflictStatus = 1;
    QStringList m_child; ///< the command that runs while the lock is held
};

Status AcquireCommand::takeRest(const QStringList& rest)
{
    if (!std::all_of(rest.begin(), rest.end(), isText))
        return usage(Cli::tr("the command after -- is not valid UTF-8"));
    if (rest.isEmpty())
        return usage(Cli::tr("a command is required after '--'"));
    m_child = rest;
    return {};
}

Result<int> AcquireCommand::run(Session& session)
{
    if (isShortKey(invocation().key()) && !invocation().isKeyExact)
        return unknownShortKey(invocation().key());
    session.signalWatcher().catchUserSignals();
    if (const Status opened = openForTypedKey(session); !opened)
        return fail(opened.error());
    AcquireRequest request;
    request.key = invocation().key();
    request.token = m_token.value_or(QByteArray());
    // As redsync has it, where redsync may hold the same lock.
    constexpr Milliseconds redlockTtl { 8000 };
    const bool isRedlock = session.deployment().quorumMasters() > 1;
    request.ttl = m_ttl.value_or(isRedlock ? redlockTtl : request.ttl);
    request.fence = m_fence;
    request.wait = m_wait;
    request.audit = auditReason(invocation());
    request.family = invocation().typed.families.value(0).toUtf8();
    // A job that locks itself usually competes only with its own runs, which write the same format.
    const bool isUnattendedJob = !m_child.isEmpty() && !TerminalPrompt::isPossible();
    request.check = isUnattendedJob ? LibraryCheck::Warn : LibraryCheck::Refuse;
    request.isQuiet = invocation().quiet;
    if (!m_child.isEmpty()) {
        if (const Status possible = checkScripts(session, request.key); !possible)
            return fail(possible.error());
    }
    const Result<AcquireGrant> grant = [&] {
        const Progress progress(session, Cli::tr("Waiting for %1").arg(displayText(request.key, 40)), m_wait);
        return session.awaitWrite(session.deployment().acquire(request));
    }();
    if (!grant && grant.error().kind == ErrorKind::Taken) {
        Error taken = withHolder(session, request, grant.error());
        if (const QString note = leftoverNoteOf(grant.error()); !note.isEmpty())
            taken.detail += QStringLiteral("; ") + note;
        (void)session.report(taken);
        return session.exitStatus(m_conflictStatus);
    }
    if (!grant)
        return fail(grant.error());
    if (!grant->caution.isEmpty())
        session.complain(Cli::tr("warning: %1").arg(grant->caution));
    if (session.interrupted()) {
        giveBack(session, *grant);
        return session.exitStatus(0);
    }
    if (!m_child.isEmpty())
        return LockedChild(session, *grant).run(m_child);
    writeGrant(session, *grant);
    if (session.outputClosed()) {
        giveBack(session, *grant);
        return fail(ErrorKind::Storage, QStringLiteral("standard output is closed, so the token could not be printed"));
    }
    return 0;
}

} // namespace

CommandPointer makeAcquireCommand() { return std::make_unique<AcquireCommand>(); }

} // namespace lockscope::cli
