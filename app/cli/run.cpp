// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/run.h"

#include "base/files/textfile.h"
#include "base/text/bytetext.h"
#include "base/version.h"
#include "cli/commandline.h"
#include "cli/commands/commands.h"
#include "cli/help.h"
#include "cli/manual.h"
#include "cli/options/commandhints.h"
#include "cli/options/commandtarget.h"
#include "cli/output/linebreaks.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/savedproduction.h"
#include "cli/session/shortkeys.h"
#include "cli/session/terminalprompt.h"
#include "deployment/followedaddress.h"
#include "errors/errortext.h"
#include "sharing/sharesocket.h"

#include <QLoggingCategory>

namespace lockscope::cli {

namespace {

/// A command line that was not understood, with the page that explains it.
QByteArray misunderstoodText(const Error& error, const QStringList& arguments)
{
    if (error.kind != ErrorKind::Usage || wantsJson(arguments))
        return errorText(error, {}, wantsJson(arguments));
    QString page = QStringLiteral("lockscope-cli help");
    for (const CommandPointer& command : allCommands()) {
        if (arguments.contains(command->name()))
            page = QStringLiteral("lockscope-cli help ") + command->name();
    }
    if (error.detail == releaseWithoutToken().error().detail)
        page = QStringLiteral("lockscope-cli help force-release");
    return QStringLiteral("lockscope-cli: %1 (%2)\n").arg(errorMessage(error), Cli::tr("see %1").arg(page)).toUtf8();
}

/// Whether a password was entered. Masters of one quorum that have none share it.
bool askForPassword(Session& session)
{
    QList<ConnectionSpec*> specs;
    QStringList uris;
    for (ConnectionSpec& spec : session.invocation().deployment.specs) {
        if (!spec.wantsPassword())
            continue;
        specs.append(&spec);
        uris.append(spec.redactedUri());
    }
    if (specs.isEmpty() || !TerminalPrompt::isPossible())
        return false;
    TerminalPrompt prompt;
    const std::optional<QByteArray> password = prompt.ask(
        session, Cli::tr("Password for %1: ").arg(uris.join(QStringLiteral(", "))), TerminalPrompt::Echo::Off);
    if (!password || password->isEmpty())
        return false;
    for (ConnectionSpec* spec : std::as_const(specs))
        spec->givePassword(Secret(*password));
    return true;
}

/// The word of redis://X@host was neither the default user's password nor, with the one that was typed, a user: then
/// the typed one is the default user's.
bool forgetLoneWords(Session& session, const QList<ConnectionSpec>& before)
{
    bool isForgotten = false;
    for (qsizetype i = 0; i < before.size(); ++i) {
        if (!before[i].isLoneWord || before[i].password.isEmpty())
            continue;
        session.invocation().deployment.specs[i].user.clear();
        isForgotten = true;
    }
    return isForgotten;
}

/// The address was that of a Sentinel, or of one node of a cluster, and nothing has happened yet: says where it leads,
/// and goes there from now on.
bool followAddress(Session& session, const Error& error)
{
    DeploymentOptions& deployment = session.invocation().deployment;
    const std::optional<ConnectionSpec> followed = followedAddress(deployment.specs, error);
    if (!followed)
        return false;
    session.complain(followedText(*followed, error));
    deployment.specs = { *followed };
    applySavedProduction(session.invocation());
    return true;
}

/// Globs that hardly mean what was typed, families that count for nothing: also a script has to hear it.
void tellDoubts(Session& session, const QList<QByteArray>& globs)
{
    const Invocation& invocation = session.invocation();
    for (const QString& remark : invocation.remarks)
        session.complain(remark);
    // With --json, a program may parse standard error as one JSON error.
    if (!invocation.json) {
        for (const QString& note : invocation.notes)
            session.note(note);
    }
    if (invocation.needsGoodFamilies) {
        for (const QString& fault : invocation.families->faultTexts() + invocation.families->doubtTexts())
            session.complain(fault);
    }
    for (const QByteArray& glob : globs) {
        if (const QString doubt = typedDoubt(glob); !doubt.isEmpty())
            session.complain(QStringLiteral("%1: %2").arg(displayText(glob), doubt));
    }
}

Result<int> runWithWholeKeys(Command& command, Session& session)
{
    if (const Status guarded = applySavedMasters(session, session.invocation()); !guarded)
        return fail(guarded.error());

    const bool hasKeys = QByteArrayView(command.facts().synopsis).contains("KEY");
    const Status found = command.findsKeysOnServer() ? findWholeKeys(session, hasKeys) : Status();
    return found.and_then([&] { return command.run(session); });
}

Result<int> runWithPassword(Command& command, Session& session)
{
    Result<int> status = runWithWholeKeys(command, session);
    // A user without a password was tried with an empty one, which the server calls wrong.
    const auto isRejected = [&status] {
        return !status && (status.error().serverCode == "NOAUTH" || status.error().serverCode == "WRONGPASS");
    };
    if (isRejected() && borrowEnvironmentUser(session.invocation())) {
        session.note(Cli::tr("the server rejected the default user, so the login in $LOCKSCOPE_URI is used"));
        status = runWithWholeKeys(command, session);
    }
    const QList<ConnectionSpec> before = session.invocation().deployment.specs;
    if (isRejected() && askForPassword(session)) {
        status = runWithWholeKeys(command, session);
        if (!status && status.error().serverCode == "WRONGPASS" && forgetLoneWords(session, before))
            status = runWithWholeKeys(command, session);
    }
    return status;
}

int runCommand(Command& command, const Streams& streams)
{
    Invocation& invocation = command.invocation();
    // On a terminal, the log would bury the details that --verbose adds to a report.
    if (invocation.verbose && TerminalStyle::of(streams.err).width == 0)
        QLoggingCategory::setFilterRules(QStringLiteral("lockscope.*=true"));
    Session session(invocation, streams);
    tellDoubts(session, command.globs());
    if (invocation.typed.client.asksForPassword && !askForPassword(session) && session.interrupted())
        return session.exitStatus(0);
    Result<int> status = runWithPassword(command, session);
    if (!status && followAddress(session, status.error()))
        status = runWithPassword(command, session);
    // Ctrl-C at the question is an interruption, not a wrong password.
    if (!status && session.interrupted() && status.error().kind == ErrorKind::Authentication)
        return session.exitStatus(0);
    if (status && session.outputError())
        return session.report(*session.outputError());
    return status ? *status : session.report(withUserNote(withKeychainNote(status.error(), invocation), invocation));
}

/// Prints help or the version. Returns the exit code.
int printText(const QString& text, const Streams& streams)
{
    Invocation invocation;
    Session session(invocation, streams);
    session.writeReport(text.toUtf8());
    return session.outputError() ? session.report(*session.outputError()) : 0;
}

} // namespace

int run(const QStringList& arguments, const Streams& streams)
{
    if (const std::optional<int> status = runManual(arguments, streams))
        return *status;
    if (arguments.value(0) == shareRelayCommand && arguments.size() <= 2) {
        const Status relayed = relayToShareSocket(arguments.value(1));
        if (!relayed)
            streams.err->write(relayed.error().detail.toUtf8() + '\n');
        return relayed ? 0 : exitStatus(relayed.error().kind);
    }
    if (arguments.isEmpty()) {
        streams.err->write(introduction().toUtf8());
        return exitStatus(ErrorKind::Usage);
    }
    const Result<ParsedCommandLine> parsed = parseCommandLine(arguments);
    if (!parsed) {
        const int width = wantsJson(arguments) ? 0 : TerminalStyle::of(streams.err).width;
        const QByteArray text = misunderstoodText(parsed.error(), arguments);
        streams.err->write(withSafeBreaks(QString::fromUtf8(text), width).toUtf8());
        return exitStatus(parsed.error().kind);
    }
    switch (parsed->kind) {
    case ParsedCommandLine::Kind::Help:
        return printText(parsed->command ? commandHelp(*parsed->command) : generalHelp(), streams);
    case ParsedCommandLine::Kind::Topic:
        return printText(parsed->topic, streams);
    case ParsedCommandLine::Kind::Version:
        return printText(QStringLiteral("lockscope-cli %1\n").arg(productVersion()), streams);
    case ParsedCommandLine::Kind::Run:
        break;
    }
    return runCommand(*parsed->command, streams);
}

} // namespace lockscope::cli
