// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/lockedchild.h"
#include "base/async/suspension.h"
#include "cli/output/clitext.h"

#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "operations/model/leftovernote.h"

#include <csignal>

namespace lockscope::cli {

namespace {

constexpr int notStartedStatus = 127; // as shells say it
constexpr auto killGrace = 5000ms;

} // namespace

LockedChild::LockedChild(Session& session, const AcquireGrant& grant)
    : m_session(session)
    , m_lease(
          grant, true, [&session](const ExtendRequest& request) { return session.deployment().extend(request); },
          SystemClock::instance())
{
    connect(&m_lease, &OwnLease::lost, this, &LockedChild::lose);
    connect(&session.deployment(), &Deployment::mastersChanged, &m_lease, &OwnLease::verify);
    SignalWatcher& signalWatcher = session.signalWatcher();
    signalWatcher.catchJobSignals();
    // Ctrl+C reaches the command directly, so its exit can be noticed before the signal.
    connect(&m_process, &CommandProcess::exited, &signalWatcher, &SignalWatcher::readPending);
    connect(&m_process, &CommandProcess::workersRemain, this, &LockedChild::nameWorkers);
    connect(&signalWatcher, &SignalWatcher::terminationRequested, this, &LockedChild::passOn);
    connect(&signalWatcher, &SignalWatcher::stopRequested, this, &LockedChild::stop);
    connect(&signalWatcher, &SignalWatcher::jobSignal, this, [this](int signal, bool fromTerminal) {
        if (signal == SIGCONT)
            goOn();
        else
            m_process.passOn(signal, fromTerminal);
    });
}

int LockedChild::run(const QStringList& command)
{
    QEventLoop loop;
    connect(&m_process, &CommandProcess::finished, &loop, &QEventLoop::quit);
    // Not the token: children of the command and whoever reads their environment have no use for it.
    if (m_lease.grant().fence)
        m_process.setVariable(QStringLiteral("LOCKSCOPE_FENCE"), QString::number(*m_lease.grant().fence));
    const bool started = m_process.start(command);
    if (started && m_process.isRunning())
        loop.exec();
    m_lease.stop();
    if (!started)
        m_session.writeError(
            makeError(ErrorKind::Usage, command.first() + QStringLiteral(": ") + m_process.errorText()), {});
    release();
    if (m_lost)
        return 1;
    return started ? m_process.exitStatus() : notStartedStatus;
}

void LockedChild::lose(const Error& error)
{
    m_lost = true;
    const std::optional<Error>& renewalError = m_lease.renewalError();
    Error lost = makeError(error.kind == ErrorKind::Expired ? ErrorKind::Expired : ErrorKind::NotHeld,
        Cli::tr("the lock was lost while the command was running; sending SIGTERM now and SIGKILL in five seconds"));
    if (const QString reason = error.kind == lost.kind ? error.detail : errorMessage(error); !reason.isEmpty())
        lost.detail += QStringLiteral(" (%1)").arg(reason);
    if (renewalError && error.kind == ErrorKind::Expired) {
        // The cause is the failed renewal, and so is the remedy: a longer TTL would not have helped.
        lost.trouble = troubleOf(*renewalError);
        lost.command = renewalError->command;
        lost.elsewhere = renewalError->elsewhere;
        lost.detail += QStringLiteral("; ")
            + Cli::tr("the last renewal failed: %1")
                  .arg(lost.trouble == Trouble::None ? errorMessage(*renewalError) : renewalError->detail);
    } else if (m_lease.isExtending() && error.kind == ErrorKind::Expired) {
        lost.detail += QStringLiteral("; ") + Cli::tr("the server did not reply to the last renewal in time");
    }
    m_session.writeError(lost, m_session.invocation().command);
    m_process.end(killGrace);
}

void LockedChild::nameWorkers(const QList<qint64>& processes)
{
    QStringList numbers;
    for (const qint64 process : processes)
        numbers += QString::number(process);
    m_session.complain(Cli::tr("the command has ended; keeping the lock while waiting for its worker processes (PID "
                               "%1). To end them, press Ctrl+C or send the signal again")
                           .arg(numbers.join(QStringLiteral(", "))));
}

void LockedChild::passOn(int signal, bool fromTerminal)
{
    if (m_process.awaitsWorkers()) {
        m_session.complain(Cli::tr("ending the worker processes: sending SIGTERM now and SIGKILL in five seconds"));
        m_process.end(killGrace);
    } else if (m_process.isRunning()) {
        m_process.passOn(signal, fromTerminal);
    } else if (m_isReleasing) {
        m_session.deployment().cancelPending();
    }
}

// While we stand still nobody renews: the command stands still as well.
void LockedChild::stop(bool fromTerminal)
{
    m_process.passOn(SIGTSTP, fromTerminal);
    suspendProcess();
}

// The lease may have ended meanwhile. The command goes on only if it has not.
void LockedChild::goOn()
{
    if (!m_process.isRunning())
        return;
    m_lease.checkValidity();
    if (m_lost)
        return;
    m_process.passOn(SIGCONT, false);
    m_lease.verify();
}

void LockedChild::release()
{
    const AcquireGrant& grant = m_lease.grant();
    ReleaseRequest request { grant.key, grant.token, grant.place };
    request.leaseEnd = m_lost ? steadyNow() : grant.validUntil;
    request.deadline = grant.deadline();

    // A renewal whose reply was lost may have extended a lock that counts as expired.
    const std::optional<Error>& renewalError = m_lease.renewalError();
    const bool mayBeRenewed
        = m_lease.isExtending() || (renewalError && renewalError->kind == ErrorKind::OutcomeUnknown);

    m_isReleasing = true;
    const Result<ReleaseReceipt> released
        = m_session.await(m_session.deployment().release(request), Milliseconds(0), false);
    if (released)
        return;

    const Error& error = released.error();
    if (!m_lost)
        m_session.writeError(error, m_session.invocation().command);
    else if (const QString note = leftoverNoteOf(error); mayBeRenewed && !note.isEmpty())
        m_session.complain(note);
    m_lost = m_lost || error.kind == ErrorKind::NotHeld || error.kind == ErrorKind::Expired;
}

} // namespace lockscope::cli
