// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sharedoptions.h"

#include "base/bytetext.h"
#include "base/secretfile.h"
#include "base/typedbytes.h"
#include "connections/givenpassword.h"
#include "connections/passwordcommand.h"
#include "connections/savedconnections.h"
#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr Milliseconds longestTimeout { 86'400'000 };

Result<QList<FamilyId>> familyIds(const QStringList& names)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    QList<FamilyId> ids;
    for (const QString& name : names) {
        const FamilyId id = registry.byName(name.toUtf8());
        if (id == FamilyId::None) {
            QStringList known;
            for (const QByteArray& family : registry.names())
                known += QString::fromUtf8(family);
            return unknownWord(name, known);
        }
        ids.append(id);
    }
    return ids;
}

/// The family of a lock of our own follows from the masters: one holds a plain lock, several hold a Redlock.
Status checkOwnFamily(const QStringList& names, const QList<ConnectionSpec>& specs)
{
    int masters = 0;
    for (const ConnectionSpec& spec : specs)
        masters += spec.topology == Topology::Sandbox ? spec.sandbox.masters : 1;
    for (const QString& name : names) {
        if (name == QLatin1StringView("plain") && masters > 1)
            return usage(Cli::tr("several masters form a Redlock: --family plain needs one --uri"));
        if (name == QLatin1StringView("redlock") && masters == 1)
            return usage(Cli::tr("--family redlock needs several independent masters: give --uri more than once"));
        if (name != QLatin1StringView("plain") && name != QLatin1StringView("redlock"))
            return usage(Cli::tr("a lock of one's own is plain or redlock, not of family '%1'").arg(name));
    }
    return {};
}

Status settleFamilies(Invocation& invocation)
{
    const QStringList& names = invocation.typed.families;
    if (invocation.isForOwnLock)
        return checkOwnFamily(names, invocation.deployment.specs);
    const Result<QList<FamilyId>> chosen = familyIds(names);
    if (!chosen)
        return usage(QStringLiteral("--family: ") + chosen.error().detail);
    invocation.deployment.watch.families = *chosen;
    return {};
}

/// A file that somebody named has to be good; the one in the standard place must not keep anybody from his work.
Status loadFamilies(Invocation& invocation)
{
    const QString& option = invocation.typed.familiesFile;
    const bool named = !option.isEmpty() || qEnvironmentVariableIsSet("LOCKSCOPE_FAMILIES_FILE");
    invocation.families = std::make_shared<FamilyFileWatcher>(option.isEmpty() ? standardFamilyFile() : option);
    invocation.families->load();
    if (!named || !invocation.needsGoodFamilies)
        return {};
    if (const std::optional<Error>& error = invocation.families->error())
        return fail(*error);
    if (!invocation.families->exists())
        return fail(ErrorKind::Unreadable, Cli::tr("%1: there is no such file").arg(invocation.families->path()));
    if (!invocation.families->isGood())
        return usage(invocation.families->faultTexts().join(QStringLiteral("; ")));
    return {};
}

Result<QList<ConnectionSpec>> addressedSpecs(QStringList uris)
{
    if (uris.isEmpty()) {
        const QString fromEnvironment = qEnvironmentVariable("LOCKSCOPE_URI");
        uris << (fromEnvironment.isEmpty() ? QStringLiteral("redis://127.0.0.1:6379/0") : fromEnvironment);
    }
    QList<ConnectionSpec> specs;
    for (const QString& uri : std::as_const(uris)) {
        Result<ConnectionSpec> spec = parseConnectionUri(uri);
        if (!spec)
            return fail(std::move(spec.error()));
        specs.append(std::move(*spec));
    }
    return specs;
}

/// The saved connection that is named, or nothing.
Result<std::optional<SavedConnection>> savedConnection(const TypedTargets& typed)
{
    if (!typed.connection)
        return std::nullopt;
    if (!typed.uris.isEmpty())
        return usage(Cli::tr("--connection and --uri exclude each other"));
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book)
        return fail(book.error());
    const Result<SavedConnection> found = book->find(*typed.connection);
    if (!found)
        return fail(found.error());
    return *found;
}

/// A password that is given for this run goes before the one that the connection's command prints.
Status applySaved(const SavedConnection& connection, Invocation& invocation)
{
    invocation.savedDatabases = connection.databases;
    invocation.savedMatches = connection.matches;
    if (connection.passwordSource == PasswordSource::Keychain)
        invocation.keychainConnection = displayText(connection.name.toUtf8());
    if (connection.passwordSource != PasswordSource::Command)
        return {};
    return applyPasswordCommand(invocation.deployment.specs, connection.passwordCommand,
        invocation.typed.credentials.passwordRefresh.value_or(connection.passwordRefresh));
}

Result<Environment> saidEnvironment(const std::optional<QString>& typed)
{
    const QString name = typed ? *typed : qEnvironmentVariable("LOCKSCOPE_ENVIRONMENT");
    if (name.isEmpty() && !typed)
        return Environment::Unspecified;
    if (const std::optional<Environment> known = environmentByName(name))
        return *known;
    const Error unknown
        = unknownWord(name, { QStringLiteral("production"), QStringLiteral("staging"), QStringLiteral("development") })
              .value();
    return usage(
        (typed ? QStringLiteral("--environment: ") : QStringLiteral("$LOCKSCOPE_ENVIRONMENT: ")) + unknown.detail);
}

/// Which servers, and how they may be used.
Status settleServers(Invocation& invocation)
{
    const TypedTargets& typed = invocation.typed;
    DeploymentOptions& deployment = invocation.deployment;
    const Result<std::optional<SavedConnection>> saved = savedConnection(typed);
    if (!saved)
        return fail(saved.error());
    const Result<QList<ConnectionSpec>> specs
        = *saved ? Result<QList<ConnectionSpec>>((*saved)->specs) : addressedSpecs(typed.uris);
    if (!specs)
        return fail(specs.error());
    deployment.specs = *specs;
    if (const Status read = applyCredentials(deployment.specs, typed.credentials, qgetenv("REDISCLI_AUTH")); !read)
        return read;
    if (const Status read = *saved ? applySaved(**saved, invocation) : Status(); !read)
        return read;
    deployment.readOnly = typed.readOnly || (*saved && (*saved)->readOnly);
    const Result<Environment> said = saidEnvironment(typed.environment);
    if (!said)
        return fail(said.error());
    // What a shell says of all its servers does not take the protection of one away.
    deployment.environment = *saved && !typed.environment ? stricterOf((*saved)->environment, *said) : *said;
    return {};
}

/// --db, or else the databases of the saved connection.
Result<DatabaseChoice> chosenDatabases(const Invocation& invocation)
{
    const DatabaseChoice& saved = invocation.savedDatabases;
    if (!invocation.typed.databases.isEmpty() || (!invocation.scansDatabases && !invocation.worksInOneDatabase))
        return parseDatabaseChoice(invocation.typed.databases);
    // A command that works in one database uses the URI's, provided that it is one of the saved ones.
    const bool usesUri = invocation.worksInOneDatabase
        && (saved.all || saved.numbers.contains(invocation.deployment.specs.constFirst().database));
    return usesUri ? DatabaseChoice() : saved;
}

Status settleDatabases(Invocation& invocation)
{
    const Result<DatabaseChoice> databases = chosenDatabases(invocation);
    if (!databases)
        return fail(databases.error());
    if (!invocation.worksInOneDatabase) {
        invocation.deployment.watch.databases = *databases;
        return {};
    }
    if (databases->isSeveral())
        return usage(Cli::tr("%1 works in one database: --db needs one number").arg(invocation.command));
    if (databases->numbers.isEmpty())
        return {};
    for (ConnectionSpec& spec : invocation.deployment.specs)
        spec.database = databases->numbers.first();
    return {};
}

/// A consent that cannot count is told, not left aside: whoever gave it believes that every event is heard.
Status checkConsent(const Invocation& invocation)
{
    const WatchOptions& watch = invocation.deployment.watch;
    if (!watch.enableNotifications)
        return {};
    if (watch.listen == ListenChoice::Tracking || watch.listen == ListenChoice::Poll)
        return usage(
            Cli::tr("--enable-notifications and --listen %1 exclude each other").arg(listenChoiceName(watch.listen)));
    if (invocation.deployment.readOnly)
        return usage(
            Cli::tr("--enable-notifications changes the server's configuration, which --read-only refuses: leave one "
                    "of them out"));
    if (invocation.deployment.environment == Environment::Production && !invocation.arm)
        return usage(Cli::tr("--enable-notifications changes the server's configuration, which a production connection "
                             "refuses: leave it out, or set notify-keyspace-events on the server"));
    return {};
}

} // namespace

// NOLINTNEXTLINE(readability-function-size): a table
std::vector<Option> sharedOptions(Invocation& invocation)
{
    TypedTargets& typed = invocation.typed;
    DeploymentOptions& deployment = invocation.deployment;
    const auto addMatch = [&deployment](const QString& glob) -> Status {
        deployment.watch.matches.append(patternOfTyped(argumentBytes(glob)));
        return {};
    };
    const auto readRefresh = [&typed](const QString& interval) -> Status {
        return parsePasswordRefresh(interval).map(
            [&typed](Milliseconds read) { typed.credentials.passwordRefresh = read; });
    };
    return {
        { "uri", "URI", Cli::tr("the server (else $LOCKSCOPE_URI); several: a Redlock"), texts(typed.uris), true },
        { "connection", "NAME", Cli::tr("a saved connection instead of --uri: NAME or GROUP/NAME"),
            text(typed.connection) },
        { "password-file", "FILE", Cli::tr("reads the password from the file's first line"),
            texts(typed.credentials.passwordFiles), true },
        { "password-command", "COMMAND", Cli::tr("run this command to get the password; it runs again if rejected"),
            text(typed.credentials.passwordCommand) },
        { "password-refresh", "TIME", Cli::tr("how often to renew the password from its command, or off (4m)"),
            readRefresh },
        { "sentinel-password-file", "FILE", Cli::tr("read the Sentinels' password from this file"),
            text(typed.credentials.sentinelPasswordFile) },
        { "match", "GLOB", Cli::tr("only keys like this are locks; repeatable"), addMatch, true },
        { "family", "NAME", Cli::tr("only locks of this library; repeatable"), texts(typed.families), true },
        { "families-file", "FILE", Cli::tr("your own lock families; else $LOCKSCOPE_FAMILIES_FILE"),
            text(typed.familiesFile) },
        { "timeout", "TIME", Cli::tr("how long to wait for the server (5s)"),
            duration(deployment.timeout, { Milliseconds(1), Milliseconds(1), longestTimeout }) },
        { "json", "", Cli::tr("one JSON document, or one JSON object a line"), flag(invocation.json) },
        { "pace", "auto|gentle|full", Cli::tr("how hard a listing may press the server (auto)"),
            oneOf({ QStringLiteral("auto"), QStringLiteral("gentle"), QStringLiteral("full") }, deployment.watch.pace,
                &paceByName) },
        { "enable-notifications", "", Cli::tr("switches on the keyspace events that watching needs"),
            flag(deployment.watch.enableNotifications) },
        { "read-only", "", Cli::tr("refuses whatever would write, before it is sent"), flag(typed.readOnly) },
        { "environment", "NAME", Cli::tr("production (refuses writes without --arm), staging or development"),
            text(typed.environment) },
        { "quiet", "", Cli::tr("no notes, only results and errors"), flag(invocation.quiet) },
        { "verbose", "", Cli::tr("logs what happens to standard error"), flag(invocation.verbose) },
        { "help", "", Cli::tr("this text; with a command, its own"), [](const QString&) -> Status { return {}; } },
        { "version", "", Cli::tr("the version"), [](const QString&) -> Status { return {}; } },
    };
}

Option databasesOption(Invocation& invocation)
{
    invocation.scansDatabases = true;
    return { "db", "LIST", Cli::tr("the databases, like 0,3-5, or all; else the URI's own"),
        text(invocation.typed.databases) };
}

Option oneDatabaseOption(Invocation& invocation)
{
    invocation.worksInOneDatabase = true;
    return { "db", "NUMBER", Cli::tr("the database; else the URI's own"), text(invocation.typed.databases) };
}

Option budgetOption(Invocation& invocation)
{
    return { "budget", "KEYS_PER_S",
        Cli::tr("most keys a second that are read only to verify (as the server bears it)"),
        number(invocation.deployment.watch.verifyRate, 1, largestVerifyRate) };
}

Option deepOption(Invocation& invocation)
{
    return { "deep", "", Cli::tr("read every candidate key instead of sampling large groups of similar keys"),
        flag(invocation.deployment.watch.deep) };
}

Option armOption(Invocation& invocation)
{
    return { "arm", "", Cli::tr("in production: lets this one command write; goes into the audit log"),
        flag(invocation.arm) };
}

Option reasonOption(Invocation& invocation)
{
    return { "reason", "TEXT", Cli::tr("why; goes into the audit log"), sentence(invocation.reason) };
}

Option ttlOption(Invocation& invocation, std::optional<Milliseconds>& ttl, const QString& summary)
{
    const auto read = [&invocation, &ttl](const QString& typed) -> Status {
        constexpr Milliseconds hardlyMeant { 100 };
        const Result<Milliseconds> lease = readDuration(typed, { Milliseconds(1), Milliseconds(1) });
        if (!lease)
            return fail(lease.error());
        ttl = *lease;
        if (*lease < hardlyMeant && typed.back().isDigit())
            invocation.remarks += Cli::tr("--ttl %1 is %1 milliseconds; %1 seconds are written %1s").arg(typed);
        return {};
    };
    return { "ttl", "TIME", summary, read };
}

std::vector<Option> tokenOptions(Invocation& invocation, std::optional<QByteArray>& token)
{
    const auto take = [&token](const QByteArray& typed) -> Status {
        token = typed;
        return typed.isEmpty() ? usage(Cli::tr("the token is empty")) : Status();
    };
    const auto readFile = [&invocation, &token, take](const QString& file) -> Status {
        if (token)
            return usage(Cli::tr("--token and --token-file exclude each other"));
        const Result<Secret> secret = readSecretFile(file);
        if (!secret)
            return fail(secret.error());
        const QByteArray typed = tokenOfLine(secret->reveal());
        // Where it has to be found again it is, blank or not; a new one is as it stands there.
        if (typed.trimmed() != typed)
            invocation.remarks += Cli::tr("the token in %1 begins or ends with a blank, which belongs to it").arg(file);
        return take(typed);
    };
    return { { "token", "TOKEN", Cli::tr("the token; others see it in the process list: prefer --token-file"),
                 [take](const QString& typed) -> Status { return take(argumentBytes(typed)); } },
        { "token-file", "FILE", Cli::tr("reads the token from a file, or from standard input with -"), readFile } };
}

std::vector<Option> confirmationOptions(Invocation& invocation)
{
    return { { "dry-run", "", Cli::tr("shows what would be done"), flag(invocation.dryRun) },
        { "yes", "", Cli::tr("does not ask"), flag(invocation.yes) } };
}

void applySavedPatterns(Invocation& invocation)
{
    if (invocation.deployment.watch.matches.isEmpty())
        invocation.deployment.watch.matches = invocation.savedMatches;
}

Status settleTargets(Invocation& invocation)
{
    for (const auto step : { &loadFamilies, &settleServers, &settleFamilies, &settleDatabases }) {
        if (const Status settled = step(invocation); !settled)
            return settled;
    }
    if (invocation.scansDatabases)
        applySavedPatterns(invocation);
    invocation.deployment.auditFile = qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE");
    return checkConsent(invocation);
}

} // namespace lockscope::cli
