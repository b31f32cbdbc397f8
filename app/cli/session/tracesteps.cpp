// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/tracesteps.h"

#include "base/async/suspension.h"
#include "cli/output/clitext.h"
#include "cli/session/liveview.h"
#include "cli/session/session.h"
#include "families/familyregistry.h"
#include "reports/tracetext.h"

#include <csignal>

namespace lockscope::cli {

namespace {

/// With --yes the trace's own check is enough, unless somebody can read the measurements.
bool skipsTracePreflight(const Invocation& given) { return given.yes && (given.quiet || given.json); }

void announceTrace(
    Session& session, const TracePreflight& preflight, const TraceRequest& request, LiveView& view, bool isBrief)
{
    const bool isLive = LiveView::isPossible(session);
    if (!isLive && !isBrief) {
        const QStringList lines
            = QStringList(tracePreflightText(preflight, request)) + preflight.risks + preflight.warnings;
        session.streams().err->write(lines.join(u'\n').toUtf8() + '\n');
        return;
    }

    QStringList sentences = preflight.risks;
    if (isLive)
        view.setRemark(traceNoticeText(preflight, request));
    else
        sentences.prepend(traceNoticeText(preflight, request));

    if (!sentences.isEmpty())
        session.note(sentences.join(u' '));
    for (const QString& warning : preflight.warnings)
        session.complain(warning);
}

} // namespace

Status prepareTrace(const Session& session, TraceRequest& request, std::optional<QString>& namesFile)
{
    const Invocation& given = session.invocation();
    TraceScope& scope = request.scope;
    if (!given.arguments.isEmpty())
        scope.key = given.key();
    scope.databases = given.deployment.watch.databases.numbers;
    scope.matches = given.deployment.watch.matches;
    scope.families.clear();
    for (const FamilyId family : given.deployment.watch.families)
        scope.families += FamilyRegistry::instance().name(family);
    request.reason = given.reason;
    const std::optional<QString> path = std::exchange(namesFile, {});
    if (!path)
        return {};
    const Result<HostNames> names = HostNames::load(*path);
    if (!names && names.error().kind == ErrorKind::Usage)
        return fail(ErrorKind::Usage, QStringLiteral("--names %1: %2").arg(*path, names.error().detail));
    if (!names)
        return fail(names.error());
    scope.names = *names;
    return {};
}

Result<bool> askForTrace(Session& session, const TraceRequest& request, LiveView& view, bool isBrief)
{
    const Invocation& given = session.invocation();
    if (skipsTracePreflight(given))
        return true;
    const Result<TracePreflight> preflight = session.await(session.deployment().preflightTrace(request));
    if (!preflight)
        return fail(preflight.error());
    if (!preflight->risks.isEmpty() && !request.force)
        return fail(ErrorKind::Busy, preflight->risks.join(u' '));
    if (given.yes) {
        announceTrace(session, *preflight, request, view, isBrief);
        return true;
    }

    const QStringList lines
        = tracePreflightText(*preflight, request).split(u'\n') + preflight->risks + preflight->warnings;
    const QString question = session.environmentPrefix() + Cli::tr("Start the trace? [y/N] ");
    const QByteArray answer = view.ask(lines, question).value_or(QByteArray()).trimmed().toLower();
    const bool hasConsent = answer == "y" || answer == "yes";

    // The view has erased the warnings with its question.
    for (qsizetype i = 0; hasConsent && LiveView::isPossible(session) && i < preflight->warnings.size(); ++i)
        session.complain(preflight->warnings.at(i));
    return hasConsent;
}

Option failOnFindingsOption(bool& isSet)
{
    return { "fail-on-findings", "",
        Cli::tr("exit with code 5 if the report counts a problem, or else with code 1 if the report is incomplete"),
        flag(isSet) };
}

int checkStatus(Session& session, const CheckOutcome& outcome)
{
    if (outcome.result() == CheckOutcome::Result::Incomplete && !session.interrupted())
        session.complain(Cli::tr("the check is inconclusive: %1").arg(outcome.gap));
    return session.exitStatus(outcome.exitCode());
}

bool isUnsafeTrace(const Error& error) { return error.kind == ErrorKind::Busy && error.serverCode.isEmpty(); }

Result<TraceReport> runTrace(Session& session, const TraceRequest& request)
{
    Deployment& deployment = session.deployment();
    SignalWatcher& watcher = session.signalWatcher();
    const QObject scope;
    bool isSuspending = false;
    QObject::connect(&watcher, &SignalWatcher::stopRequested, &scope, [&deployment, flag = &isSuspending] {
        *flag = true;
        deployment.stopTrace(TraceStop::Suspended);
    });
    QObject::connect(&watcher, &SignalWatcher::terminationRequested, &scope,
        [&deployment] { deployment.stopTrace(TraceStop::Cancelled); });

    // Without a preflight, the first report brings the warnings. They are printed even with --quiet.
    bool hasWarned = !skipsTracePreflight(session.invocation());
    const auto warnOnce = [cli = &session, flag = &hasWarned](const TraceReport& report) {
        if (std::exchange(*flag, true))
            return;
        for (const QString& warning : report.warnings)
            cli->complain(warning);
    };
    QObject::connect(&deployment, &Deployment::traceProgressed, &scope, warnOnce);

    TraceRequest consented = request;
    consented.hasConsent = true;
    Result<TraceReport> report = session.await(deployment.trace(consented), Milliseconds(0), false);
    if (report)
        warnOnce(*report);
    // MONITOR is disconnected, so the process may stop now.
    if (isSuspending) {
        session.showStatus({});
        suspendProcess();
    }
    return report;
}

} // namespace lockscope::cli
