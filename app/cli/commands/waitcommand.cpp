// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "base/randomtoken.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "cli/commands/commands.h"
#include "cli/session/namehint.h"
#include "cli/session/progress.h"
#include "cli/session/replicanote.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/typedlock.h"
#include "errors/errortext.h"
#include "locks/fencing.h"
#include "reports/coveragejson.h"

#include <QTimer>

#include <algorithm>

namespace lockscope::cli {

namespace {

// A look is a few small reads of one key.
constexpr Milliseconds firstPause { 50 };
/// Not a fraction of a second, so that the reads do not always fall into the windows of a PollWatch.
constexpr Milliseconds longestPause { 570 };

bool isHeld(const LockInspection& seen) { return seen.exists && seen.held && lookedState(seen) != LockState::Minority; }

/// A lock that is held is held whatever else is hidden. "Free" needs a master, or a quorum of masters.
Coverage coverageOfWait(Session& session, const LockInspection& seen)
{
    Coverage coverage = Coverage::complete();
    for (const NodeLook& node : seen.nodes) {
        if (node.error)
            coverage.add({ BlindSpot::Kind::UnreachableNode, unreachableNodeSpot(node.node).message, false });
    }
    if (isHeld(seen) || !seen.nodes.isEmpty())
        return coverage;
    const Result<ServerFacts> facts = session.await(session.deployment().inspectServer());
    if (facts && facts->role == "slave") {
        QString text = Cli::tr("%1 is a replica; the lock may still exist on its master").arg(seen.node);
        const auto replica = std::ranges::find(facts->troubles, Trouble::ReadOnlyReplica, &Error::trouble);
        if (replica != facts->troubles.end() && !replica->elsewhere.isEmpty())
            text += QStringLiteral(" (%1)").arg(replica->elsewhere);
        coverage.add({ BlindSpot::Kind::Replica, text });
    }
    return coverage;
}

/// In the wrong database, every lock is free. Errors: Usage if the key is held only in another database, and why the
/// server did not reply.
Status checkOtherDatabases(Session& session)
{
    const QByteArray key = session.invocation().key();
    const Result<LockInspection> own = session.await(session.deployment().inspect({ key }));
    if (!own || own->exists)
        return {}; // the wait reports the error

    const qint32 waited = session.invocation().deployment.specs.constFirst().database;
    const Result<std::optional<qint32>> other = findOtherDatabase(session, waited, isHeld);
    if (!other)
        return fail(other.error());
    if (!*other)
        return {};
    return usage(Cli::tr("%1 is held in database %2, but no database was specified. Add --db %2 to wait for "
                         "that lock, or --db %3 to ignore it")
                     .arg(displayText(key), QString::number(**other), QString::number(waited)));
}

class WaitCommand final : public Command {
public:
    WaitCommand();
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Milliseconds waited() const;
    void pause(Session& session, const Result<LockInspection>& seen);
    [[nodiscard]] int conclude(Session& session, const LockInspection& seen) const;

    std::optional<Milliseconds> m_longest; ///< none: until it is free
    SteadyTime m_begunAt {};
    Milliseconds m_pause = firstPause;
};

WaitCommand::WaitCommand()
    : Command({ "wait", CommandGroup::OwnLocks, Argument::Key, "KEY",
        Cli::tr("wait until a lock is free, without acquiring it"),
        { { QStringLiteral("lockscope-cli wait lock:migration && ./start-workers.sh"),
              Cli::tr("wait for a migration to finish before continuing") },
            { QStringLiteral("lockscope-cli wait lock:migration --for 30s"),
                Cli::tr("exit with code 1 if the lock is still held after the timeout") } } })
{
    add({ "for", "TIME", Cli::tr("maximum time to wait (in seconds if no unit is given)"),
        duration(m_longest, { Milliseconds(1000) }) });
    add(oneDatabaseOption(invocation()));
}

Milliseconds WaitCommand::waited() const
{
    return std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - m_begunAt);
}

/// Until the next look: the end of the lease, or of the time, may come first.
void WaitCommand::pause(Session& session, const Result<LockInspection>& seen)
{
    Milliseconds length = m_pause;
    if (seen && seen->ttlMs >= 0)
        length = std::min(length, Milliseconds(seen->ttlMs + 1));
    if (m_longest)
        length = std::min(length, std::max(*m_longest - waited(), 0ms));
    m_pause = std::min(m_pause * 2, longestPause);
    QEventLoop loop;
    QTimer::singleShot(length, &loop, &QEventLoop::quit);
    session.run(loop);
}

int WaitCommand::conclude(Session& session, const LockInspection& seen) const
{
    const bool isFree = !isHeld(seen);
    const Coverage coverage = coverageOfWait(session, seen);
    if (invocation().json) {
        session.write(jsonLine([&](JsonWriter& json) {
            json.bytes("key", invocation().key());
            json.field("free", isFree);
            json.field("waited_ms", waited().count());
            writeCoverage(json, coverage);
        }));
    } else if (isFree) {
        session.note(Cli::tr("%1 is free (waited %2)").arg(displayText(seen.key), durationText(waited())));
    } else {
        session.complain(
            Cli::tr("%1 is still held by %3 (waited %2)")
                .arg(displayText(seen.key), durationText(waited()),
                    seen.hasToken ? displayText(signatureOf(withoutFence(seen.token))) : QStringLiteral("-")));
    }
    session.noteCoverage(coverage);
    return isFree ? 0 : 1;
}

Result<int> WaitCommand::run(Session& session)
{
    m_begunAt = SystemClock::instance().now();
    if (const Status opened = openForTypedKey(session); !opened)
        return fail(opened.error());
    // Before the first read, so that the searches cannot outdate the answer. For a script, a free key is normal.
    if (const Status found = isDatabaseChosen(invocation()) ? Status() : checkOtherDatabases(session); !found)
        return fail(found.error());
    constexpr Milliseconds longestSearchInScript { 100 };
    noteIfKeyIsMissing(session, session.streams().outIsTerminal ? longestSimilarSearch : longestSearchInScript);
    const Progress progress(
        session, Cli::tr("Waiting for %1").arg(displayText(invocation().key(), 40)), m_longest.value_or(0ms));
    bool wasSeen = false;
    bool isLost = false;
    while (true) {
        const Result<LockInspection> seen = session.await(session.deployment().inspect({ invocation().key() }));
        if (session.interrupted())
            return session.exitStatus(0);
        // A disconnected replica never sees the release, so the user needs the note before the wait.
        if (!wasSeen && seen && isHeld(*seen))
            noteIfReplica(session);
        const bool isOver = m_longest && waited() >= *m_longest;
        if (seen && (isOver || !isHeld(*seen)))
            return conclude(session, *seen);
        // A server that was never there is an error; one that went away may come back.
        if (!seen && (isOver || !wasSeen || !isPassing(seen.error().kind)))
            return fail(seen.error());
        if (!seen && !isLost)
            session.note(errorMessage(seen.error()));
        isLost = !seen;
        wasSeen = true;
        pause(session, seen);
    }
}

} // namespace

CommandPointer makeWaitCommand() { return std::make_unique<WaitCommand>(); }

} // namespace lockscope::cli
