// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/commands.h"
#include "cli/output/releaseplan.h"
#include "cli/output/restoreitemtext.h"
#include "cli/session/remoterecorder.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/terminalprompt.h"
#include "deployment/followedaddress.h"
#include "deployment/restorebatch.h"
#include "memory/auditbook.h"
#include "memory/recall.h"
#include "operations/model/restorable.h"
#include "reports/audittext.h"

#include <QPromise>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int restoreRefusedStatus = 3;

int restoreStatus(const RestoreResult& result)
{
    if (result.outcome == RestoreOutcome::Restored || result.outcome == RestoreOutcome::Possible)
        return 0;
    return result.outcome == RestoreOutcome::Refused ? restoreRefusedStatus : 1;
}

void show(Session& session, const RestoreResult& result)
{
    session.writeReport(session.invocation().json ? restoreResultToJson(result) + '\n' : restoreText(result));
}

bool isRestoreConfirmed(Session& session, qsizetype locks)
{
    const QString question = locks == 1
        ? Cli::tr("Restore the lock? Its holder may no longer be running, and waiters will remain blocked if you "
                  "restore it. Type yes: ")
        : Cli::tr("Restore %n locks with their previous values and remaining TTLs? Type yes: ", nullptr, int(locks));
    TerminalPrompt prompt;
    if (prompt.ask(session, session.environmentPrefix() + question, TerminalPrompt::Echo::On) == QByteArray("yes"))
        return true;
    session.note(Cli::tr("nothing was restored"));
    return false;
}

/// The entry `id`, or all entries of its batch. Empty if there is no such entry.
Result<QList<AuditEntry>> entriesToRestore(const Invocation& invocation, qint64 id, bool wholeBatch)
{
    const AuditBook book(invocation.deployment.auditFile);
    AuditQuery query;
    query.id = id;
    Result<QList<AuditEntry>> named = book.entriesNow(query);
    if (!wholeBatch || !named || named->isEmpty() || named->constFirst().batch == 0)
        return named;

    query.id = 0;
    query.batch = named->constFirst().batch;
    return book.entriesNow(query);
}

/// A signal stops the batch, but what was sent has an outcome, and the operator must see it.
void awaitRestoreBatch(Session& session, RestoreBatch& batch)
{
    if (!batch.isBusy())
        return;

    QPromise<Status> ended;
    ended.start();
    const QObject context;
    QObject::connect(&batch, &RestoreBatch::finished, &context, [&ended] {
        ended.addResult(Status());
        ended.finish();
    });
    if (session.await(ended.future()))
        return;
    batch.stop();
    std::ignore = session.await(ended.future(), Milliseconds(0), false);
}

/// An error that makes the command start again on the whole cluster, or else the first error if no lock was checked.
Status checkAnyRestorePlanned(const RestoreBatch& batch, const QList<ConnectionSpec>& specs)
{
    for (const RestoreItem& item : batch.items()) {
        if (item.result && item.result->error && followedAddress(specs, *item.result->error))
            return fail(*item.result->error);
    }

    const std::optional<RestoreResult>& first = batch.items().constFirst().result;
    if (first && first->error && !first->hasLaterHolder && batch.count(RestoreOutcome::Refused) == batch.items().size())
        return fail(*first->error);
    return {};
}

/// A line for each lock.
QByteArray restoreBatchText(const RestoreBatch& batch, bool isJson)
{
    QByteArray text;
    for (const RestoreItem& item : batch.items()) {
        if (item.result)
            text += isJson ? QByteArray(restoreResultToJson(*item.result) + '\n') : restoreItemText(item, batch.step());
    }
    return text;
}

/// A shared recorder may have seen later holders that this computer has not.
void useRecorderSince(Session& session, const QList<AuditEntry>& entries)
{
    RemoteRecorder& recorder = session.recorder();
    if (!recorder.client() || entries.isEmpty())
        return;

    RecorderCopy copy;
    copy.clockOffset = recorder.client()->clockOffset();
    MirrorPeriod period;
    period.sinceMs = std::ranges::min(entries, {}, &AuditEntry::atMs).atMs + copy.clockOffset.count();
    copy.recording = recorder.recording(period);
    if (!copy.recording.isEmpty())
        session.deployment().useRecorder(copy);
}

class RestoreCommand final : public Command {
public:
    RestoreCommand()
        : Command({ "restore", CommandGroup::OthersLocks, Argument::Own, "AUDIT_ID",
            Cli::tr("restore a force-released lock using its audit log entry"),
            { { QStringLiteral("lockscope-cli restore 1 --dry-run"), Cli::tr("preview the restore") },
                { QStringLiteral("lockscope-cli restore 1 --yes --reason 'wrong lock'"),
                    Cli::tr("restore the previous value and remaining TTL") } } })
    {
        add(reasonOption(invocation()));
        add(confirmationOptions(invocation()));
        add({ "on-other-server", "", Cli::tr("allow restoring on a different server or database"),
            flag(m_onOtherServer) });
        add({ "batch", "", Cli::tr("restore all locks that were released together with this one"),
            flag(m_wholeBatch) });
        add(oneDatabaseOption(invocation()));
        add(armOption(invocation()));
    }
    [[nodiscard]] Status check() override
    {
        m_auditId = invocation().arguments.value(0).toLongLong();
        return {};
    }
    [[nodiscard]] QStringList missing() const override
    {
        return m_auditId > 0 ? QStringList() : QStringList { Cli::tr("a numeric AUDIT_ID") };
    }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<int> restoreOne(Session& session, bool isUnconfirmed);
    [[nodiscard]] Result<int> restoreAll(Session& session, const QList<RestorableLock>& locks);

    qint64 m_auditId = 0;
    bool m_onOtherServer = false;
    bool m_wholeBatch = false;
};

Result<int> RestoreCommand::run(Session& session)
{
    invocation().deployment.watchLocks = false;
    if (invocation().deployment.readOnly && !invocation().dryRun)
        return fail(ErrorKind::ReadOnly);
    if (const Status consent = checkWriteConsent(invocation()); !consent)
        return fail(consent.error());
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());

    const Result<QList<AuditEntry>> entries = entriesToRestore(invocation(), m_auditId, m_wholeBatch);
    if (!entries)
        return fail(entries.error());
    useRecorderSince(session, *entries);
    if (session.interrupted())
        return fail(ErrorKind::Cancelled);

    // If no lock of a batch is left, the named entry says why.
    if (const QList<RestorableLock> locks = restorableLocks(*entries); m_wholeBatch && !locks.isEmpty())
        return restoreAll(session, locks);
    return restoreOne(session, std::ranges::any_of(*entries, isUnconfirmedRelease));
}

Result<int> RestoreCommand::restoreAll(Session& session, const QList<RestorableLock>& locks)
{
    RestoreBatch batch(session.deployment(), locks, m_onOtherServer);
    batch.check();
    awaitRestoreBatch(session, batch);
    if (session.interrupted())
        return fail(ErrorKind::Cancelled);
    if (const Status planned = checkAnyRestorePlanned(batch, invocation().deployment.specs); !planned)
        return fail(planned.error());

    if (const qsizetype heldBack = batch.heldBackCount(); heldBack > 0)
        session.complain(
            Cli::tr("warning: %n locks are skipped. %1 To restore such a lock, name its entry without --batch.",
                nullptr, int(heldBack))
                .arg(unconfirmedReleaseCaution()));
    if (invocation().dryRun) {
        session.writeReport(restoreBatchText(batch, invocation().json));
        return batch.sendableCount() == locks.size() ? 0 : 1;
    }
    if (!invocation().yes && batch.sendableCount() > 0) {
        session.writePlan(restoreBatchText(batch, false));
        if (!isRestoreConfirmed(session, batch.sendableCount()))
            return session.exitStatus(1);
    }

    batch.send(invocation().reason);
    awaitRestoreBatch(session, batch);
    session.writeReport(restoreBatchText(batch, invocation().json));
    if (batch.sendableCount() > 0)
        session.complain(Cli::tr("%1 To restore the remaining locks, run the command again.").arg(batch.summary()));
    else
        session.note(batch.summary());

    if (batch.count(RestoreOutcome::Refused) == locks.size())
        return session.exitStatus(restoreRefusedStatus);
    return session.exitStatus(batch.count(RestoreOutcome::Restored) == locks.size() ? 0 : 1);
}

Result<int> RestoreCommand::restoreOne(Session& session, bool isUnconfirmed)
{
    RestoreRequest request { m_auditId, invocation().reason, m_onOtherServer, true };
    request.despiteLaterHolder = !invocation().yes;
    const Result<RestoreResult> plan = session.await(session.deployment().restore(request));
    if (!plan && plan.error().kind == ErrorKind::Usage)
        return usage(plan.error().detail + Cli::tr(" (lockscope-cli audit lists the entries)"));
    if (!plan)
        return fail(plan.error());
    if (invocation().dryRun || plan->outcome != RestoreOutcome::Possible) {
        show(session, *plan);
        return restoreStatus(*plan);
    }
    if (!invocation().yes) {
        session.writePlan(restoreText(*plan));
        if (!isRestoreConfirmed(session, 1))
            return session.exitStatus(1);
    } else if (isUnconfirmed) {
        session.complain(Cli::tr("warning: %1").arg(plan->caution));
    }

    request.planOnly = false;
    request.despiteLaterHolder = plan->hasLaterHolder; // the answer covers only a holder that the plan has named
    // Not interruptible: what was sent has an outcome, and the operator must see it.
    Result<RestoreResult> result = session.await(session.deployment().restore(request), Milliseconds(0), false);
    if (!result)
        return fail(result.error());
    if (isUnconfirmed && !invocation().json)
        result->caution.clear(); // it was printed before the restore
    show(session, *result);
    return restoreStatus(*result);
}

} // namespace

CommandPointer makeRestoreCommand() { return std::make_unique<RestoreCommand>(); }

} // namespace lockscope::cli
