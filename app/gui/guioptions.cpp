// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/guioptions.h"

#include "base/version.h"
#include "connections/givenpassword.h"
#include "connections/kubeaccess.h"
#include "deployment/outputguard.h"
#include "sharing/recorderaddress.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

#include <sys/stat.h>

namespace lockscope {

namespace {

QString tr(const char* text) { return QCoreApplication::translate("lockscope::GuiOptions", text); }

// NOLINTNEXTLINE(readability-function-size): a table
void addOptions(QCommandLineParser& parser)
{
    const auto add = [&parser](const char* name, const char* description, const char* value = nullptr) {
        parser.addOption(
            { QString::fromLatin1(name), tr(description), value ? QString::fromLatin1(value) : QString() });
    };
    add("uri",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "Server to watch (default: $LOCKSCOPE_URI if set, otherwise redis://127.0.0.1:6379/0). For Redlock, "
            "specify this option once per master."),
        "URI");
    add("connection",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Use a saved connection (NAME or GROUP/NAME) instead of --uri."),
        "NAME");
    add("kube",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Connect through kubectl, for example shop/svc/redis or CONTEXT/NAMESPACE/POD."),
        "TARGET");
    add("kube-secret", QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Read the password from this Kubernetes Secret."),
        "NAME[:KEY]");
    add("recorder",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Show the history of a shared recorder: a socket, ssh:// or kube://."),
        "ADDRESS");
    add("deployment",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Open a saved connection in its own tab. Can be specified more than once."),
        "NAME");
    add("db",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Databases to watch, such as 0,3-5 or all (default: the database in the URI)."),
        "LIST");
    add("sandbox", QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Start a temporary local server with demo locks."));
    add("read-only",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Block all write commands before they are sent to the server."));
    add("environment",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "Environment of the server: production, staging or development (default: $LOCKSCOPE_ENVIRONMENT, or the "
            "last used setting). Production is read-only unless you enable writes."),
        "NAME");
    add("match",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Read only the keys that match this pattern. Can be specified more than once."),
        "GLOB");
    add("pace",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions", "How much load a scan may put on the server: auto, gentle or full."),
        "PACE");
    add("listen",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "Change detection method: auto, notifications, tracking or poll (default: the last used setting)."),
        "MODE");
    add("budget",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "Maximum number of keys to verify per second (default: the last used setting). If no limit is set, the "
            "rate adapts to server load."),
        "KEYS_PER_S");
    add("timeout", QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Command timeout in milliseconds."), "MS");
    add("enable-notifications",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Configure the server to send the keyspace notifications that Lockscope needs."));
    add("password-file",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Read the password from the first line of this file."), "FILE");
    add("password-command",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "Run this command to get the password. The command runs again if the server rejects the password."),
        "COMMAND");
    add("password-refresh",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "How often to rerun the password command (default: 4m). Specify 'off' to disable periodic reruns."),
        "TIME");
    add("sentinel-password-file",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Read the Sentinels' password from the first line of this file."),
        "FILE");
    add("families-file",
        QT_TRANSLATE_NOOP("lockscope::GuiOptions",
            "File that declares your own lock families (default: $LOCKSCOPE_FAMILIES_FILE if set, otherwise "
            "lockscope/families.conf)."),
        "FILE");
    add("theme", QT_TRANSLATE_NOOP("lockscope::GuiOptions", "Color theme: light, dark or system."), "THEME");
    add("screenshot",
        QT_TRANSLATE_NOOP(
            "lockscope::GuiOptions", "Save the window as a PNG after the first complete scan, then exit."),
        "FILE");
    parser.addPositionalArgument(QStringLiteral("uri"),
        QCoreApplication::translate("lockscope::GuiOptions", "Server URI, in the format that --uri accepts."),
        QStringLiteral("[URI...]"));
    parser.addPositionalArgument(QStringLiteral("recording"),
        QCoreApplication::translate("lockscope::GuiOptions", "Open this recording instead of connecting to a server."),
        QStringLiteral("[RECORDING]"));
    parser.addPositionalArgument(QStringLiteral("link"),
        QCoreApplication::translate("lockscope::GuiOptions", "A link to a lock, copied from the Lockscope window."),
        QStringLiteral("[lockscope://...]"));
    parser.addHelpOption();
    parser.addVersionOption();
}

/// Whether it is written as the name of a file, though none is there: a mistyped one must not be looked for in the
/// network. No ending of ours that hosts have, too, like `.zip`.
bool looksLikeFile(const QString& typed)
{
    static const QStringList endings { QStringLiteral(".lockrec"), QStringLiteral(".json"), QStringLiteral(".conf"),
        QStringLiteral(".ano"), QStringLiteral(".yaml"), QStringLiteral(".yml") };
    return typed.startsWith(QLatin1StringView("./")) || typed.startsWith(QLatin1StringView("../"))
        || std::any_of(endings.begin(), endings.end(),
            [&typed](const QString& ending) { return typed.endsWith(ending, Qt::CaseInsensitive); });
}

/// Whether an argument without an option names a server. What is there as a file is a recording, and so is what only
/// looks like the path of one.
bool isServer(const QString& typed)
{
    if (isLockLink(typed))
        return false;
    if (typed.contains(QLatin1StringView("://")) || typed.startsWith(QLatin1StringView("sandbox:")))
        return !typed.startsWith(QLatin1StringView("file:"), Qt::CaseInsensitive);
    struct stat found { };
    if (::stat(QFile::encodeName(typed).constData(), &found) == 0)
        return S_ISSOCK(found.st_mode);
    const bool isPath = typed.contains(QLatin1Char('/')) && QDir::isAbsolutePath(typed);
    return isPath ? typed.endsWith(QLatin1StringView(".sock")) : !looksLikeFile(typed) && parseConnectionUri(typed);
}

/// By --uri or by themselves.
QStringList givenUris(const QCommandLineParser& parser)
{
    QStringList uris = parser.values(QStringLiteral("uri"));
    const QStringList arguments = parser.positionalArguments();
    std::copy_if(arguments.begin(), arguments.end(), std::back_inserter(uris), isServer);
    return uris;
}

Status readSaved(GuiOptions& options, const QCommandLineParser& parser)
{
    if (!parser.isSet(QStringLiteral("connection")))
        return {};
    if (!givenUris(parser).isEmpty() || parser.isSet(QStringLiteral("sandbox")))
        return fail(ErrorKind::Usage,
            QCoreApplication::translate(
                "lockscope::GuiOptions", "--connection cannot be used with --uri or --sandbox"));
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book)
        return fail(book.error());
    const Result<SavedConnection> found = book->find(parser.value(QStringLiteral("connection")));
    if (!found)
        return fail(found.error());
    options.saved = *found;
    return {};
}

/// Each deployment has its own server and password, so options that supply one are refused.
Status readDeployments(GuiOptions& options, const QCommandLineParser& parser)
{
    const QStringList names = parser.values(QStringLiteral("deployment"));
    if (names.isEmpty())
        return {};
    const auto conflict = [](const QString& other) {
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions", "--deployment cannot be used with %1").arg(other));
    };
    for (const char* other : { "uri", "kube", "kube-secret", "connection", "sandbox", "password-file",
             "password-command", "sentinel-password-file" }) {
        if (parser.isSet(QString::fromLatin1(other)))
            return conflict(QStringLiteral("--") + QString::fromLatin1(other));
    }
    if (!parser.positionalArguments().isEmpty())
        return conflict(QCoreApplication::translate("lockscope::GuiOptions", "a URI, a link or a recording"));
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book)
        return fail(book.error());
    for (const QString& name : names) {
        const Result<SavedConnection> found = book->find(name);
        if (!found)
            return fail(found.error());
        if (!options.deployments.contains(*found))
            options.deployments += *found;
    }
    return {};
}

bool configuresServer(const QCommandLineParser& parser)
{
    const QStringList names { QStringLiteral("kube"), QStringLiteral("sandbox"), QStringLiteral("db"),
        QStringLiteral("match"), QStringLiteral("environment"), QStringLiteral("enable-notifications"),
        QStringLiteral("password-file"), QStringLiteral("password-command"), QStringLiteral("recorder") };
    return std::ranges::any_of(names, [&parser](const QString& name) { return parser.isSet(name); });
}

/// Anybody may have written a link: it gets no password that was meant for another server.
Status readLink(GuiOptions& options, const QString& typed, const QCommandLineParser& parser)
{
    for (const char* other : { "uri", "kube", "kube-secret", "connection", "sandbox", "password-file",
             "password-command", "sentinel-password-file" }) {
        if (parser.isSet(QString::fromLatin1(other)))
            return fail(ErrorKind::Usage,
                QCoreApplication::translate(
                    "lockscope::GuiOptions", "--%1 cannot be used with a link, which already specifies a server")
                    .arg(QString::fromLatin1(other)));
    }
    const Result<LockLink> link = parseLockLink(typed);
    if (!link)
        return fail(link.error());
    options.link = *link;
    return {};
}

/// A link, a recording, or servers; desktops hand the first two over as addresses.
Status readPositional(GuiOptions& options, const QCommandLineParser& parser)
{
    const QStringList arguments = parser.positionalArguments();
    if (arguments.isEmpty())
        return {};
    if (arguments.size() == 1 && isLockLink(arguments.first()))
        return readLink(options, arguments.first(), parser);
    if (std::all_of(arguments.begin(), arguments.end(), isServer))
        return {};
    const bool isAddressed = parser.isSet(QStringLiteral("uri")) || parser.isSet(QStringLiteral("kube"))
        || parser.isSet(QStringLiteral("sandbox")) || parser.isSet(QStringLiteral("connection"));
    if (arguments.size() > 1 || isAddressed)
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions", "specify either one recording or a server, not both"));
    const QUrl address(arguments.first());
    options.recording = address.isLocalFile() ? address.toLocalFile() : arguments.first();
    return {};
}

Result<QStringList> chosenUris(const QCommandLineParser& parser, const QByteArray& environmentUri)
{
    const QStringList uris = givenUris(parser);
    const bool sandbox = parser.isSet(QStringLiteral("sandbox"));
    if (sandbox && !uris.isEmpty())
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions", "--sandbox and --uri cannot be used together"));
    if (sandbox)
        return QStringList { QStringLiteral("sandbox:?workload=demo") };
    if (!uris.isEmpty() || parser.isSet(QStringLiteral("kube")))
        return uris;
    return QStringList { environmentUri.isEmpty() ? QStringLiteral("redis://127.0.0.1:6379/0")
                                                  : QString::fromUtf8(environmentUri) };
}

/// A parsed URI cannot tell `/0` from no database.
bool hasTypedDatabase(const QCommandLineParser& parser, const QByteArray& environmentUri)
{
    static const QRegularExpression database(QStringLiteral(R"([^/]/\d+(\?|$)|[?&](db|database)=)"));
    return givenUris(parser).value(0, QString::fromUtf8(environmentUri)).contains(database);
}

Result<QList<ConnectionSpec>> chosenSpecs(const QCommandLineParser& parser, const QByteArray& environmentUri)
{
    const Result<QStringList> uris = chosenUris(parser, environmentUri);
    if (!uris)
        return fail(uris.error());
    QList<ConnectionSpec> specs;
    for (const QString& uri : *uris) {
        Result<ConnectionSpec> spec = parseConnectionUri(uri);
        if (!spec)
            return fail(spec.error());
        specs.append(std::move(*spec));
    }
    return specs;
}

/// Pins the context at once, because the environment is looked up by it. The tab reads the Secret.
Result<QList<ConnectionSpec>> readKube(const QList<ConnectionSpec>& specs, const QCommandLineParser& parser)
{
    const auto has = [&parser](const char* name) { return parser.isSet(QString::fromLatin1(name)); };
    const QString target = parser.value(QStringLiteral("kube"));
    if (has("kube") && target.isEmpty())
        return fail(parseKubeTarget({}).error());
    if (has("kube") && has("connection"))
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions", "--connection and --kube cannot be used together"));
    if (has("kube-secret") && (has("password-file") || has("password-command")))
        return fail(ErrorKind::Usage,
            QCoreApplication::translate(
                "lockscope::GuiOptions", "--kube-secret cannot be combined with another password option"));
    Result<QList<ConnectionSpec>> reached = withKube(specs, target, parser.value(QStringLiteral("kube-secret")));
    const Status pinned = reached ? prepareKube(*reached, KubePreparation::Context) : Status();
    return pinned ? reached : fail(pinned.error());
}

Status readCredentials(GuiOptions& options, QList<ConnectionSpec> specs, const QCommandLineParser& parser,
    const QByteArray& environmentPassword)
{
    CredentialOptions given;
    given.passwordFiles = parser.values(QStringLiteral("password-file"));
    given.sentinelPasswordFile = parser.value(QStringLiteral("sentinel-password-file"));
    if (parser.isSet(QStringLiteral("password-command")))
        given.passwordCommand = parser.value(QStringLiteral("password-command"));
    if (parser.isSet(QStringLiteral("password-refresh"))) {
        const Result<Milliseconds> refresh = parsePasswordRefresh(parser.value(QStringLiteral("password-refresh")));
        if (!refresh)
            return fail(refresh.error());
        given.passwordRefresh = *refresh;
        if (options.saved)
            options.saved->passwordRefresh = *refresh;
    }
    const bool hasSecret = !specs.constFirst().kubeSecret.isEmpty();
    if (const Status status = applyCredentials(specs, given, hasSecret ? QByteArray() : environmentPassword); !status)
        return status;
    options.choice.spec = specs.takeFirst();
    options.choice.furtherMasters = specs;
    return {};
}

Status readWatchOptions(GuiOptions& options, const QCommandLineParser& parser)
{
    const auto listen = listenChoiceByName(parser.value(QStringLiteral("listen")));
    if (!listen)
        return fail(ErrorKind::Usage,
            QCoreApplication::translate(
                "lockscope::GuiOptions", "--listen must be auto, notifications, tracking or poll"));
    options.listenGiven = parser.isSet(QStringLiteral("listen"));
    options.choice.listen = *listen;
    if (options.enableNotifications && (*listen == ListenChoice::Tracking || *listen == ListenChoice::Poll))
        return fail(ErrorKind::Usage,
            QCoreApplication::translate(
                "lockscope::GuiOptions", "--enable-notifications requires --listen to be auto or notifications"));
    options.choice.recorder = parser.value(QStringLiteral("recorder"));
    if (const auto address = parseRecorderAddress(options.choice.recorder);
        !address && parser.isSet(QStringLiteral("recorder")))
        return fail(address.error());
    if (!parser.isSet(QStringLiteral("budget")))
        return {};
    bool valid = false;
    options.verifyRate = parser.value(QStringLiteral("budget")).toInt(&valid);
    if (!valid || options.verifyRate < 1 || options.verifyRate > largestVerifyRate)
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions", "--budget must be between 1 and %1 keys per second")
                .arg(largestVerifyRate));
    return {};
}

Status readEnvironment(GuiOptions& options, const QCommandLineParser& parser)
{
    const bool isSet = parser.isSet(QStringLiteral("environment"));
    const QString name
        = isSet ? parser.value(QStringLiteral("environment")) : qEnvironmentVariable("LOCKSCOPE_ENVIRONMENT");
    options.environmentGiven = isSet;
    if (!isSet && name.isEmpty())
        return {};
    const std::optional<Environment> environment = environmentByName(name);
    if (!environment)
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions",
                "--environment (or $LOCKSCOPE_ENVIRONMENT) must be production, staging or development"));
    options.choice.environment = *environment;
    return {};
}

/// An empty value, as from an unset shell variable, must not select the default database.
Result<DatabaseChoice> typedDatabases(const QCommandLineParser& parser)
{
    const QString name = QStringLiteral("db");
    if (parser.isSet(name) && parser.value(name).trimmed().isEmpty())
        return fail(ErrorKind::Usage, QCoreApplication::translate("lockscope::GuiOptions", "--db requires a value"));
    return parseDatabaseChoice(parser.value(name));
}

Status readSwitches(GuiOptions& options, const QCommandLineParser& parser)
{
    options.choice.readOnly = parser.isSet(QStringLiteral("read-only"));
    options.enableNotifications = parser.isSet(QStringLiteral("enable-notifications"));
    if (options.enableNotifications && options.choice.readOnly)
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions",
                "--enable-notifications changes the server's configuration, which --read-only does not allow: remove "
                "one of the two options"));
    options.familiesFile = parser.value(QStringLiteral("families-file"));
    options.screenshotFile = parser.value(QStringLiteral("screenshot"));
    if (const Status allowed = checkOutputFile(options.screenshotFile, parser.positionalArguments()); !allowed)
        return fail(allowed.error());
    for (const QString& match : parser.values(QStringLiteral("match")))
        options.choice.matches.append(match.toUtf8());
    const Result<DatabaseChoice> databases = typedDatabases(parser);
    if (!databases)
        return fail(databases.error());
    options.choice.databases = *databases;
    if (parser.isSet(QStringLiteral("theme"))) {
        options.theme = themeModeByName(parser.value(QStringLiteral("theme")));
        if (!options.theme)
            return fail(ErrorKind::Usage,
                QCoreApplication::translate("lockscope::GuiOptions", "--theme must be light, dark or system"));
    }
    options.timeoutGiven = parser.isSet(QStringLiteral("timeout"));
    if (options.timeoutGiven) {
        bool valid = false;
        options.timeout = Milliseconds(parser.value(QStringLiteral("timeout")).toInt(&valid));
        if (!valid || options.timeout.count() < 1)
            return fail(ErrorKind::Usage,
                QCoreApplication::translate("lockscope::GuiOptions", "--timeout must be at least 1 millisecond"));
    }
    const std::optional<Pace> pace = paceByName(parser.value(QStringLiteral("pace")));
    if (!pace)
        return fail(ErrorKind::Usage,
            QCoreApplication::translate("lockscope::GuiOptions", "--pace must be auto, gentle or full"));
    options.pace = *pace;
    return readWatchOptions(options, parser);
}

} // namespace

Result<GuiOptions> parseGuiOptions(
    const QStringList& arguments, const QByteArray& environmentUri, const QByteArray& environmentPassword)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(
        QCoreApplication::translate("lockscope::GuiOptions", "Inspect and safely release distributed locks in Redis."));
    addOptions(parser);
    if (!parser.parse(arguments))
        return fail(ErrorKind::Usage, parser.errorText());
    GuiOptions options;
    if (parser.isSet(QStringLiteral("help"))) {
        options.message = parser.helpText();
        return options;
    }
    if (parser.isSet(QStringLiteral("version"))) {
        options.message = QStringLiteral("lockscope %1\n").arg(productVersion());
        return options;
    }
    if (const Status read = readDeployments(options, parser); !read)
        return fail(read.error());
    if (const Status read = readPositional(options, parser); !read)
        return fail(read.error());
    if (const Status read = readSaved(options, parser); !read)
        return fail(read.error());
    options.isAddressed
        = options.saved || !givenUris(parser).isEmpty() || configuresServer(parser) || !environmentUri.isEmpty();
    Result<QList<ConnectionSpec>> addressed = options.saved
        ? Result<QList<ConnectionSpec>>(options.saved->specs)
        : chosenSpecs(parser, options.deployments.isEmpty() ? environmentUri : QByteArray());
    if (addressed)
        addressed = readKube(*addressed, parser);
    if (!addressed)
        return fail(addressed.error());
    if (const Status status = readCredentials(options, *addressed, parser, environmentPassword); !status)
        return fail(status.error());
    if (const Status status = readSwitches(options, parser); !status)
        return fail(status.error());
    if (const Status status = readEnvironment(options, parser); !status)
        return fail(status.error());
    options.choice.namesDatabase = !options.saved && hasTypedDatabase(parser, environmentUri);
    if (options.saved) {
        options.saved->readOnly = options.saved->readOnly || options.choice.readOnly;
        if (!options.environmentGiven)
            options.choice.environment = stricterOf(options.saved->environment, options.choice.environment);
        options.saved->environment = options.choice.environment;
        if (options.listenGiven || options.enableNotifications)
            options.saved->listen = options.choice.listen;
    }
    return options;
}

} // namespace lockscope
