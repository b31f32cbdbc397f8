// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/silencecommand.h"
#include "base/text/processname.h"

#include "alerts/silencematch.h"
#include "base/durationtext.h"
#include "cli/commands/alerttexts.h"
#include "cli/session/remoterecorder.h"
#include "errors/errortext.h"

#include <QHostInfo>

namespace lockscope::cli {

namespace {

/// An operator who silences an alert must not wait for the scan of a large server.
constexpr Milliseconds silenceScanLimit { 5000 };

Result<LockSnapshot> locksForSilence(Session& session)
{
    WatchOptions& watch = session.invocation().deployment.watch;
    watch.follow = false;
    watch.keepEvents = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    return session.await(session.deployment().completeSnapshot(), silenceScanLimit);
}

/// Sets the selector of the silence, and reports what it matches.
Status resolveSilence(Session& session, Silence& silence, QList<AlertRule> rules)
{
    const std::optional<RecorderClient::Alerts> shared = session.recorder().alerts();
    if (shared) {
        rules.clear();
        for (const QString& name : session.recorder().client()->deployment().rules)
            rules.emplace_back().name = name;
    }
    const Result<AlertState> state = shared ? shared->state : readAlertState(alertFiles(session.invocation()));
    QByteArrayList keys = state ? alertedKeys(state->notices) : QByteArrayList();
    silence.selector = silenceSelector(silence.match, rules, keys).value_or(QString());
    if (!SilenceMatcher(silence).onlyRule().isEmpty()) {
        session.note(SilencePreview(silence).text());
        return {};
    }
    const Result<LockSnapshot> snapshot = locksForSilence(session);
    if (session.interrupted())
        return fail(ErrorKind::Cancelled);
    if (snapshot) {
        for (const LockRecord& lock : snapshot->locks)
            keys += lock.key;
    }
    const Result<QString> selector = silenceSelector(silence.match, rules, keys);
    if (!selector)
        return fail(selector.error());
    silence.selector = *selector;
    if (!snapshot) {
        session.note(Cli::tr("Cannot list the locks that match the silence: %1")
                         .arg(snapshot.error().kind == ErrorKind::Cancelled ? Cli::tr("the scan is taking too long")
                                                                            : errorMessage(snapshot.error())));
        return {};
    }
    SilencePreview preview(silence);
    for (const LockRecord& lock : snapshot->locks)
        preview.examine(lock, snapshot->takenAt);
    session.note(preview.text());
    return {};
}

} // namespace

Result<int> runSilence(Session& session, Milliseconds length, const QList<AlertRule>& rules)
{
    Invocation& invocation = session.invocation();
    invocation.needsRecorder = !invocation.dryRun;
    const bool ends = length == Milliseconds(0);
    Silence silence;
    silence.match = invocation.arguments.first().trimmed();
    if (const Status resolved = ends ? Status() : resolveSilence(session, silence, rules); !resolved)
        return fail(resolved.error());
    if (invocation.dryRun) {
        session.note(Cli::tr("Dry run: nothing was saved."));
        return 0;
    }
    silence.madeMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    silence.untilMs = silence.madeMs + length.count();
    silence.reason = invocation.reason;
    silence.by = accountName() + QLatin1Char('@') + QHostInfo::localHostName();
    const Result<bool> isShared = session.recorder().addSilence(silence);
    if (!isShared || session.interrupted())
        return fail(isShared ? makeError(ErrorKind::Cancelled) : isShared.error());
    if (const Status added = *isShared ? Status() : addSilence(alertFiles(invocation), silence); !added)
        return fail(added.error());
    if (ends)
        session.note(Cli::tr("%1 is no longer silenced").arg(silence.match));
    else
        session.note(
            Cli::tr("silenced until %1: alerts that match %2").arg(wallTimeText(silence.untilMs), silence.match));
    const auto isRunning = [&silence](const AlertFiles& files) {
        return readAlertState(files).value_or(AlertState()).isCurrent(silence.madeMs);
    };
    if (const AlertFiles files = alertFiles(invocation);
        !*isShared && !isRunning(files) && !isRunning(files.ofWindow()))
        session.complain(Cli::tr("no running recorder or window reads %1. To silence the alerts of a service, name its "
                                 "socket with --recorder")
                             .arg(files.silences));
    return 0;
}

} // namespace lockscope::cli
