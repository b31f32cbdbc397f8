// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/sharedoptions.h"

#include "base/config/typedbytes.h"
#include "base/files/secretfile.h"
#include "base/text/bytetext.h"
#include "cli/session/savedproduction.h"
#include "cli/session/terminalprompt.h"
#include "connections/givenpassword.h"
#include "connections/kubeaccess.h"
#include "connections/passwordcommand.h"
#include "connections/savedconnections.h"
#include "families/familyregistry.h"
#include "families/ownlockplan.h"
#include "redis/uridatabase.h"
#include "redis/urioption.h"
#include "sharing/recorderaddress.h"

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

/// Several masters hold a Redlock, and one master holds an own lock of any other family.
Status checkOwnFamily(const QStringList& names, const QList<ConnectionSpec>& specs)
{
    const int masters = serverCountOf(specs);
    for (const QString& name : names) {
        if (ownLockFamilies().contains(name.toUtf8()) && masters > 1)
            return usage(
                Cli::tr("--family %1 requires a single --uri, because multiple masters are treated as a Redlock")
                    .arg(name));
        if (name == QLatin1StringView("redlock") && masters == 1)
            return usage(
                Cli::tr("--family redlock requires several independent masters: specify --uri once per master"));
        if (!ownLockFamilies().contains(name.toUtf8()) && name != QLatin1StringView("redlock"))
            return usage(Cli::tr("to acquire a lock, set --family to %1 or redlock, not '%2'")
                             .arg(QString::fromLatin1(ownLockFamilies().join(", ")), name));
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
        return fail(ErrorKind::Unreadable, Cli::tr("%1: no such file").arg(invocation.families->path()));
    if (!invocation.families->isGood())
        return usage(invocation.families->faultTexts().join(QStringLiteral("; ")));
    return {};
}

QStringList addressedUris(const TypedTargets& typed)
{
    if (!typed.uris.isEmpty() || typed.kube)
        return typed.uris;
    if (typed.defaultsToSandbox)
        return { QStringLiteral("sandbox:") };
    const QString fromEnvironment = qEnvironmentVariable("LOCKSCOPE_URI");
    return { fromEnvironment.isEmpty() ? QStringLiteral("redis://127.0.0.1:6379") : fromEnvironment };
}

void noteIgnoredUriOptions(Invocation& invocation)
{
    const QStringList ignored = ignoredUriOptions(addressedUris(invocation.typed).join(u' '));
    if (!ignored.isEmpty() && !invocation.typed.connection && !invocation.quiet)
        invocation.remarks
            += Cli::tr("ignoring URI options that apply only to other clients: %1").arg(ignored.join(u", "));
}

/// Applies -a and --askpass, which take precedence over `$REDISCLI_AUTH` as they do in redis-cli.
Status applyTypedCredentials(Invocation& invocation, bool usesEnvironment)
{
    const ClientOptions& client = invocation.typed.client;
    CredentialOptions credentials = invocation.typed.credentials;
    const bool hasOwnSource = credentials.passwordCommand || !credentials.passwordFiles.isEmpty();
    if ((client.password || client.asksForPassword) && hasOwnSource)
        return usage(Cli::tr("-a and --askpass cannot be used together with --password-file or --password-command"));
    if (invocation.typed.kubeSecret && (client.password || client.asksForPassword || hasOwnSource))
        return usage(Cli::tr("--kube-secret cannot be combined with another password option"));
    // A password in the environment may be meant for another server.
    const bool hasSecret
        = invocation.typed.kubeSecret || !invocation.deployment.specs.constFirst().kubeSecret.isEmpty();
    usesEnvironment = usesEnvironment && (client.password || !hasSecret);
    if (client.password && !client.password->isEmpty() && client.warnsOfPassword)
        invocation.remarks += Cli::tr("warning: a password given with -a can be exposed in the shell history and the "
                                      "process list. Use --askpass, --password-file or $REDISCLI_AUTH instead");
    if (client.asksForPassword && !TerminalPrompt::isPossible())
        credentials.passwordFiles = { QStringLiteral("-") };
    const QByteArray password = client.password ? client.password->reveal() : passwordInEnvironment();
    return applyCredentials(
        invocation.deployment.specs, credentials, usesEnvironment && !client.asksForPassword ? password : QByteArray());
}

/// Reads the Secret, unless the recorder does so for each attempt.
Status settleKube(Invocation& invocation)
{
    const TypedTargets& typed = invocation.typed;
    DeploymentOptions& deployment = invocation.deployment;
    const Result<QList<ConnectionSpec>> specs = withKube(deployment.specs, {}, typed.kubeSecret.value_or(QString()));
    if (!specs)
        return fail(specs.error());
    deployment.specs = *specs;
    deployment.timeout = typed.timeout.value_or(kubeTargetOf(*specs) ? defaultKubeTimeout : deployment.timeout);
    return typed.deployments.isEmpty() ? prepareKube(deployment.specs, KubePreparation::ContextAndSecret) : Status();
}

/// The saved connection that is named, or nothing.
Result<std::optional<SavedConnection>> savedConnection(const TypedTargets& typed)
{
    if (!typed.connection)
        return std::nullopt;
    if (!typed.uris.isEmpty())
        return usage(Cli::tr("--connection and --uri cannot be used together"));
    if (typed.kube)
        return usage(Cli::tr("--connection and --kube cannot be used together"));
    if (typed.client.changesAddress())
        return usage(Cli::tr("-n, --user and the TLS options cannot be used with a saved connection. Use --db to "
                             "select another database"));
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
    if (!invocation.typed.recorder && !connection.recorder.isEmpty())
        invocation.typed.recorder = connection.recorder;
    WatchOptions& watch = invocation.deployment.watch;
    if (!invocation.isListenGiven && !watch.enableNotifications && watch.listen == ListenChoice::Auto)
        watch.listen = connection.listen;
    if (connection.passwordSource == PasswordSource::Keychain)
        invocation.keychainConnection = displayText(connection.name.toUtf8());
    if (connection.passwordSource != PasswordSource::Command || !invocation.typed.deployments.isEmpty())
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
              .error();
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
        = *saved ? Result<QList<ConnectionSpec>>((*saved)->specs) : addressedSpecs(typed);
    if (!specs)
        return fail(specs.error());
    deployment.specs = *specs;
    if (const Status pinned = prepareKube(deployment.specs, KubePreparation::Context); !pinned)
        return pinned;
    // One deployment's password must not be sent to another that has its own, or needs none.
    const bool ignoresShell = typed.deployments.size() > 1 && *saved
        && ((*saved)->passwordSource == PasswordSource::None || (*saved)->passwordSource == PasswordSource::Command);
    noteIgnoredUriOptions(invocation);
    if (const Status read = applyTypedCredentials(invocation, !ignoresShell); !read)
        return read;
    if (const Status read = *saved ? applySaved(**saved, invocation) : Status(); !read)
        return read;
    deployment.readOnly = typed.readOnly || (*saved && (*saved)->readOnly);
    const Result<Environment> said = saidEnvironment(typed.environment);
    if (!said)
        return fail(said.error());
    // What a shell says of all its servers does not take the protection of one away.
    deployment.environment = *saved && !typed.environment ? stricterOf((*saved)->environment, *said) : *said;
    applySavedProduction(invocation);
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
        return usage(
            Cli::tr("the %1 command uses only one database, so --db must be a single number").arg(invocation.command));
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
        return usage(Cli::tr("--enable-notifications and --listen %1 cannot be used together")
                         .arg(listenChoiceName(watch.listen)));
    if (invocation.deployment.readOnly && !invocation.typed.readOnly)
        return usage(Cli::tr("--enable-notifications changes the server's configuration, but the saved connection is "
                             "read-only. Remove the option, or run connections add NAME --writable"));
    if (invocation.deployment.readOnly)
        return usage(Cli::tr("--enable-notifications changes the server's configuration, which --read-only does not "
                             "allow: remove one of the two options"));
    return checkProductionConsent(invocation);
}

Status settleConnection(Invocation& invocation)
{
    for (const auto step : { &settleServers, &settleKube, &settleFamilies, &settleDatabases }) {
        if (const Status settled = step(invocation); !settled)
            return settled;
    }
    if (invocation.scansDatabases)
        applySavedPatterns(invocation);
    invocation.deployment.auditFile = qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE");
    return checkConsent(invocation);
}

} // namespace

std::vector<Option> connectionOptions(Invocation& invocation)
{
    TypedTargets& typed = invocation.typed;
    const auto readRefresh = [&typed](const QString& interval) -> Status {
        return parsePasswordRefresh(interval).transform(
            [&typed](Milliseconds read) { typed.credentials.passwordRefresh = read; });
    };
    const auto readRecorder = [&typed](const QString& address) -> Status {
        return parseRecorderAddress(address).transform([&](const RecorderAddress&) { typed.recorder = address; });
    };
    return {
        { "uri", "URI", Cli::tr("server URI (default: $LOCKSCOPE_URI); for Redlock, specify once per master"),
            texts(typed.uris), true },
        { "connection", "NAME", Cli::tr("use a saved connection instead of --uri: NAME or GROUP/NAME"),
            text(typed.connection) },
        { "kube", "TARGET", Cli::tr("connect through kubectl, for example shop/svc/redis or CONTEXT/NAMESPACE/POD"),
            text(typed.kube) },
        { "kube-secret", "NAME[:KEY]", Cli::tr("read the password from this Kubernetes Secret"),
            text(typed.kubeSecret) },
        { "recorder", "ADDRESS", Cli::tr("use a shared recorder's history and alerts: a socket, ssh:// or kube://"),
            readRecorder },
        { "password-file", "FILE", Cli::tr("read the password from the first line of a file"),
            texts(typed.credentials.passwordFiles), true },
        { "password-command", "COMMAND",
            Cli::tr("command that prints the password; it is rerun if the password is rejected"),
            text(typed.credentials.passwordCommand) },
        { "password-refresh", "TIME",
            Cli::tr("how often to rerun the password command; use off to disable (default: 4m)"), readRefresh },
        { "sentinel-password-file", "FILE", Cli::tr("read the Sentinels' password from this file"),
            text(typed.credentials.sentinelPasswordFile) },
        { "timeout", "TIME", Cli::tr("how long to wait for the server (default: 5s)"),
            duration(typed.timeout, { Milliseconds(1), Milliseconds(1), longestTimeout }) },
        { "read-only", "", Cli::tr("block all write commands before they are sent to the server"),
            flag(typed.readOnly) },
        { "environment", "NAME",
            Cli::tr("environment of the server: production (writes require --arm), staging or development"),
            text(typed.environment) },
    };
}

std::vector<Option> scanningOptions(Invocation& invocation)
{
    TypedTargets& typed = invocation.typed;
    DeploymentOptions& deployment = invocation.deployment;
    const auto addMatch = [&deployment](const QString& glob) -> Status {
        deployment.watch.matches.append(patternOfTyped(argumentBytes(glob)));
        return {};
    };
    return {
        { "match", "GLOB", Cli::tr("read only the keys that match this pattern; can be specified more than once"),
            addMatch, true },
        { "family", "NAME", Cli::tr("include only locks from this library; can be specified more than once"),
            texts(typed.families), true },
        { "families-file", "FILE",
            Cli::tr("file that defines custom lock families (default: $LOCKSCOPE_FAMILIES_FILE)"),
            text(typed.familiesFile) },
        { "pace", "auto|gentle|full", Cli::tr("how much load scans may put on the server (default: auto)"),
            oneOf({ QStringLiteral("auto"), QStringLiteral("gentle"), QStringLiteral("full") }, deployment.watch.pace,
                &paceByName) },
        { "enable-notifications", "", Cli::tr("enable the keyspace notifications needed to watch locks"),
            flag(deployment.watch.enableNotifications) },
        { "arm", "", Cli::tr("allow --enable-notifications to change the configuration of a production server"),
            flag(invocation.arm) },
    };
}

std::vector<Option> generalOptions(Invocation& invocation)
{
    return {
        { "json", "", Cli::tr("print JSON; a stream has one object per line"), flag(invocation.json) },
        { "quiet", "", Cli::tr("print only results and errors"), flag(invocation.quiet) },
        { "verbose", "", Cli::tr("show all details, and a log if stderr is redirected"), flag(invocation.verbose) },
        { "help", "", Cli::tr("show this help, or help for a command"), [](const QString&) -> Status { return {}; } },
        { "version", "", Cli::tr("show the version"), [](const QString&) -> Status { return {}; } },
    };
}

std::vector<Option> sharedOptions(Invocation& invocation)
{
    std::vector<Option> options = connectionOptions(invocation);
    std::ranges::move(scanningOptions(invocation), std::back_inserter(options));
    std::ranges::move(generalOptions(invocation), std::back_inserter(options));
    return options;
}

Option databasesOption(Invocation& invocation)
{
    invocation.scansDatabases = true;
    return { "db", "LIST", Cli::tr("databases, such as 0,3-5 or all (default: from the URI)"),
        text(invocation.typed.databases) };
}

Option oneDatabaseOption(Invocation& invocation)
{
    invocation.worksInOneDatabase = true;
    return { "db", "NUMBER", Cli::tr("database (default: from the URI)"), text(invocation.typed.databases) };
}

Option budgetOption(Invocation& invocation)
{
    return { "budget", "KEYS_PER_S",
        Cli::tr("maximum number of keys to verify per second (default: adapts to server load)"),
        number(invocation.deployment.watch.verifyRate, 1, largestVerifyRate) };
}

Option deepOption(Invocation& invocation)
{
    return { "deep", "", Cli::tr("read every candidate key instead of sampling large groups of similar keys"),
        flag(invocation.deployment.watch.deep) };
}

Option listenOption(Invocation& invocation)
{
    const auto read = oneOf(
        { QStringLiteral("auto"), QStringLiteral("notifications"), QStringLiteral("tracking"), QStringLiteral("poll") },
        invocation.deployment.watch.listen, &listenChoiceByName);
    return { "listen", "auto|notifications|tracking|poll", Cli::tr("method used to detect changes (default: auto)"),
        [&invocation, read](const QString& name) {
            invocation.isListenGiven = true;
            return read(name);
        } };
}

Option armOption(Invocation& invocation)
{
    invocation.mayWrite = true;
    return { "arm", "",
        Cli::tr("allow this command to write to production; use of this option is recorded in the audit log"),
        flag(invocation.arm) };
}

Option reasonOption(Invocation& invocation)
{
    return { "reason", "TEXT", Cli::tr("reason, recorded in the audit log"), sentence(invocation.reason) };
}

std::vector<Option> tokenOptions(Invocation& invocation, std::optional<QByteArray>& token)
{
    const auto take = [&token](const QByteArray& typed) -> Status {
        token = typed;
        return typed.isEmpty() ? usage(Cli::tr("the token is empty")) : Status();
    };
    const auto readFile = [&invocation, &token, take](const QString& file) -> Status {
        if (token)
            return usage(Cli::tr("--token and --token-file cannot be used together"));
        const Result<Secret> secret = readSecretFile(file);
        if (!secret)
            return fail(secret.error());
        const QByteArray typed = tokenOfLine(secret->reveal());
        // Where it has to be found again it is, blank or not; a new one is as it stands there.
        if (typed.trimmed() != typed)
            invocation.remarks
                += Cli::tr("the token in %1 begins or ends with a space, which is treated as part of the token")
                       .arg(file);
        return take(typed);
    };
    return { { "token", "TOKEN",
                 Cli::tr("the lock's token; prefer --token-file, because arguments are visible in the process list"),
                 [take](const QString& typed) -> Status { return take(argumentBytes(typed)); } },
        { "token-file", "FILE", Cli::tr("read the token from a file (use - for standard input)"), readFile } };
}

std::vector<Option> confirmationOptions(Invocation& invocation)
{
    return { { "dry-run", "", Cli::tr("show what would be done without doing it"), flag(invocation.dryRun) },
        { "yes", "", Cli::tr("do not ask for confirmation"), flag(invocation.yes) } };
}

Status checkWriteConsent(const Invocation& invocation)
{
    if (invocation.dryRun)
        return {};
    const QString unconfirmed = invocation.yes || TerminalPrompt::isPossible()
        ? QString()
        : Cli::tr("%1 requires --yes when no terminal is available for confirmation").arg(invocation.command);
    if (invocation.deployment.environment == Environment::Production && !invocation.arm)
        return fail(ErrorKind::NotArmed, unconfirmed);
    return unconfirmed.isEmpty() ? Status() : usage(unconfirmed);
}

Result<QList<ConnectionSpec>> addressedSpecs(const TypedTargets& typed)
{
    QList<ConnectionSpec> specs;
    for (const QString& uri : addressedUris(typed)) {
        Result<ConnectionSpec> spec = parseConnectionUri(uri);
        if (!spec)
            return fail(std::move(spec.error()));
        specs.append(std::move(*spec));
    }
    // An empty value, as from an unset shell variable, must not fall back to a direct connection.
    if (typed.kube && typed.kube->isEmpty())
        return fail(parseKubeTarget({}).error());
    Result<QList<ConnectionSpec>> reached
        = withKube(specs, typed.kube.value_or(QString()), typed.kubeSecret.value_or(QString()));
    if (!reached)
        return reached;
    for (ConnectionSpec& spec : *reached) {
        if (const Status applied = typed.client.applyTo(spec); !applied)
            return fail(applied.error());
    }
    return reached;
}

bool isDatabaseChosen(const Invocation& invocation)
{
    const TypedTargets& typed = invocation.typed;
    if (!typed.databases.isEmpty() || typed.client.database)
        return true;
    // A saved URI always has a database, so 0 may be only the default.
    if (typed.connection)
        return invocation.deployment.specs.constFirst().database != 0 || invocation.savedDatabases.numbers.size() == 1;
    return std::ranges::any_of(addressedUris(typed), namesDatabase);
}

void applySavedPatterns(Invocation& invocation)
{
    if (invocation.deployment.watch.matches.isEmpty())
        invocation.deployment.watch.matches = invocation.savedMatches;
}

Status settleTargets(Invocation& invocation)
{
    const Status loaded = loadFamilies(invocation);
    invocation.deployment.timeout = invocation.typed.timeout.value_or(invocation.deployment.timeout);
    return loaded && invocation.typed.deployments.isEmpty() ? settleConnection(invocation) : loaded;
}

Result<Invocation> settleDeployment(const Invocation& shared, const QString& name)
{
    Invocation invocation = shared;
    invocation.typed.connection = name;
    if (const Status settled = settleConnection(invocation); !settled)
        return fail(settled.error());
    return invocation;
}

} // namespace lockscope::cli
