// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/clientoptions.h"

#include "base/lookup.h"
#include "cli/options/option.h"
#include "cli/options/rawargument.h"
#include "redis/addressparts.h"

#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr ClientOptionHelp clientOptionTable[] = {
    { "-u", "URI", QT_TRANSLATE_NOOP("lockscope::Cli", "same as --uri") },
    { "-h", "HOST", QT_TRANSLATE_NOOP("lockscope::Cli", "server host (default: 127.0.0.1)") },
    { "-p", "PORT", QT_TRANSLATE_NOOP("lockscope::Cli", "server port (default: 6379)") },
    { "-s", "SOCKET", QT_TRANSLATE_NOOP("lockscope::Cli", "Unix socket of the server") },
    { "-n", "NUMBER", QT_TRANSLATE_NOOP("lockscope::Cli", "database number") },
    { "-c", "", QT_TRANSLATE_NOOP("lockscope::Cli", "ignored; clusters are detected automatically") },
    { "--user", "NAME",
        QT_TRANSLATE_NOOP("lockscope::Cli", "ACL username (in the audit command, --user has a different meaning)") },
    { "--askpass", "", QT_TRANSLATE_NOOP("lockscope::Cli", "prompt for the password") },
    { "-a", "PASSWORD", QT_TRANSLATE_NOOP("lockscope::Cli", "the password; prefer --askpass or --password-file") },
    { "--no-auth-warning", "", QT_TRANSLATE_NOOP("lockscope::Cli", "suppress the warning about using -a") },
    { "--tls", "", QT_TRANSLATE_NOOP("lockscope::Cli", "connect with TLS") },
    { "--cacert", "FILE", QT_TRANSLATE_NOOP("lockscope::Cli", "CA certificate for verifying the server") },
    { "--cert", "FILE",
        QT_TRANSLATE_NOOP("lockscope::Cli", "client certificate; use --key to specify its private key") },
    { "--sni", "HOST", QT_TRANSLATE_NOOP("lockscope::Cli", "server name for TLS") },
    { "--insecure", "", QT_TRANSLATE_NOOP("lockscope::Cli", "do not verify the server's certificate") },
    { "-o", "json|wide",
        QT_TRANSLATE_NOOP("lockscope::Cli", "output format: json, or wide (a table that ignores the terminal width)") },
};

/// One option as it was typed, under the name that the table or Lockscope has for it.
struct TypedOption {
    QString name;
    std::optional<QString> value; ///< attached to the name
};

TypedOption splitOption(const QString& argument)
{
    static const QHash<QString, QString> synonyms = [] {
        QHash<QString, QString> all;
        for (const auto& [other, ours] : { std::pair("--host", "-h"), { "--port", "-p" }, { "--socket", "-s" },
                 { "--url", "-u" }, { "--pass", "-a" }, { "--password", "-a" }, { "--output", "-o" },
                 { "--pattern", "--match" }, { "--database", "--db" }, { "-q", "--quiet" }, { "-help", "--help" },
                 { "-y", "--yes" }, { "--sort-by", "--sort" }, { "--username", "--user" } })
            all.insert(QString::fromLatin1(other), QString::fromLatin1(ours));
        return all;
    }();
    static const QRegularExpression joined(QStringLiteral("^(?:-[pn][0-9]+|-o(?:json|wide))$"));
    if (argument.contains(joined))
        return { argument.first(2), argument.sliced(2) };
    const QString name = argument.section(u'=', 0, 0);
    return { synonyms.value(name, name),
        argument.contains(u'=') ? std::optional(argument.section(u'=', 1)) : std::nullopt };
}

const ClientOptionHelp* findClientOption(const QString& name)
{
    return findWhere(
        clientOptionTable, [&name](const ClientOptionHelp& option) { return name == QLatin1StringView(option.name); });
}

/// Reads one command line from left to right, so that no value is mistaken for an option.
class ArgumentTranslator {
public:
    ArgumentTranslator(const QStringList& typed, const NativeWords& words);
    Result<NativeArguments> translate();

private:
    [[nodiscard]] bool takesValue(const QString& name) const;
    [[nodiscard]] bool isHelpAt(qsizetype at) const;
    [[nodiscard]] bool lacksHost() const;
    [[nodiscard]] bool isForClient(const QString& name) const;
    Status take(const QString& name, const QString& value);
    void takeText(const QString& name, const QString& value);
    Status addAddress();

    const QStringList& m_typed;
    const NativeWords& m_words;
    QString m_command; // empty: none was found
    bool m_hasCertificate = false;
    AddressParts m_address;
    QString m_socket;
    bool m_hasUri = false;
    NativeArguments m_native;
};

ArgumentTranslator::ArgumentTranslator(const QStringList& typed, const NativeWords& words)
    : m_typed(typed)
    , m_words(words)
{
    for (qsizetype at = 0; at < typed.size() && typed[at] != u"--"; ++at) {
        const TypedOption option = splitOption(typed[at]);
        m_hasCertificate = m_hasCertificate || option.name == u"--cert";
        if (m_command.isEmpty() && words.commands.contains(typed[at]))
            m_command = typed[at];
        if (!option.value && takesValue(option.name) && !(typed[at] == u"-h" && typed.value(at + 1).startsWith(u'-')))
            ++at;
    }
}

bool ArgumentTranslator::takesValue(const QString& name) const
{
    const ClientOptionHelp* const option = findClientOption(name);
    return option ? option->value[0] != '\0' : m_words.valuedOptions.contains(name);
}

/// `-h` without a host. In `-h list`, the word is the command, unless the line has another one.
bool ArgumentTranslator::isHelpAt(qsizetype at) const
{
    return m_typed[at] == u"-h"
        && (at + 1 == m_typed.size() || m_typed[at + 1].startsWith(u'-')
            || (m_command.isEmpty() && m_words.commands.contains(m_typed[at + 1])));
}

/// Whether a bare `-h` is `-h $HOST` with an unset variable, because the line has more than a command. The exit code 0
/// of the help would tell a script that the lock is free, or that it was changed.
bool ArgumentTranslator::lacksHost() const
{
    static const QStringList subcommands { QStringLiteral("alerts silence"), QStringLiteral("connections add"),
        QStringLiteral("connections remove") };
    static const QStringList commandsWithArgument { QStringLiteral("show"), QStringLiteral("wait"),
        QStringLiteral("acquire"), QStringLiteral("extend"), QStringLiteral("release"), QStringLiteral("ask"),
        QStringLiteral("force-release"), QStringLiteral("restore") };

    QStringList words;
    bool hasOptions = m_typed.contains(u"--");
    bool hasJson = false;
    for (qsizetype at = 0; at < m_typed.size() && m_typed[at] != u"--"; ++at) {
        if (isHelpAt(at))
            continue;
        const TypedOption option = splitOption(m_typed[at]);
        if (option.name == u"--help")
            return false;

        // A shell alias may add the server to every line.
        const bool namesServer
            = option.name == u"--uri" || option.name == u"-u" || option.name == u"--connection" || option.name == u"-h";
        if (!option.name.startsWith(u'-'))
            words += m_typed[at];
        else if (option.name == u"--json")
            hasJson = true;
        else if (!namesServer)
            hasOptions = true;
        if (!option.value && takesValue(option.name))
            ++at;
    }

    if (words.isEmpty() || words.constFirst() == u"help")
        return false;
    const bool hasArguments = words.size() > 1 && !subcommands.contains(words.join(u' '));
    return hasOptions || hasArguments || (hasJson && !commandsWithArgument.contains(words.constFirst()));
}

/// `--user` and `--key` are Lockscope's options too.
bool ArgumentTranslator::isForClient(const QString& name) const
{
    if (name == u"--key")
        return m_hasCertificate && m_native.client.tls.keyFile.isEmpty();
    return findClientOption(name) && !(name == u"--user" && m_command == u"audit");
}

Result<NativeArguments> ArgumentTranslator::translate()
{
    QStringList& arguments = m_native.arguments;
    qsizetype at = 0;
    for (; at < m_typed.size() && m_typed[at] != u"--"; ++at) {
        if (isHelpAt(at) && lacksHost())
            return usage(Cli::tr("-h requires a value: specify a host, or use --help for help"));
        if (isHelpAt(at)) {
            arguments += QStringLiteral("--help");
            continue;
        }
        TypedOption option = splitOption(m_typed[at]);
        // `alerts --check` takes no value, although `families --check` does.
        const bool isValued = takesValue(option.name) && !(option.name == u"--check" && m_command == u"alerts");
        if (isValued && !option.value && at + 1 < m_typed.size())
            option.value = m_typed[++at];
        m_hasUri = m_hasUri || option.name == u"--uri" || option.name == u"-u" || option.name == u"--connection";
        if (!isForClient(option.name)) {
            arguments += option.value ? QString(option.name + u'=' + *option.value) : option.name;
            continue;
        }
        // Scripts pass -a "$PASSWORD" also to servers that have no password.
        if (isValued && (!option.value || (option.value->isEmpty() && option.name != u"-a")))
            return usage(Cli::tr("%1 requires a value").arg(option.name));
        if (!isValued && option.value)
            return usage(Cli::tr("%1 does not take a value").arg(option.name));
        if (const Status taken = take(option.name, option.value.value_or(QString())); !taken)
            return usage(option.name + QStringLiteral(": ") + taken.error().detail);
    }
    if (const Status added = addAddress(); !added)
        return fail(added.error());
    arguments += m_typed.mid(at);
    return m_native;
}

Status ArgumentTranslator::take(const QString& name, const QString& value)
{
    if (name == u"-p")
        return readNumber(value, 1, 65535).transform([this](qint64 port) { m_address.port = QString::number(port); });
    if (name == u"-n" && value.front().isLetter())
        return usage(Cli::tr("expected a database number; for a Kubernetes namespace, use --kube NAMESPACE/TARGET"));
    if (name == u"-n")
        return readNumber(value, 0, std::numeric_limits<int>::max() - 1).transform([this](qint64 database) {
            m_native.client.database = int(database);
        });
    if (name != u"-o")
        takeText(name, value);
    else if (value == u"json")
        m_native.arguments += QStringLiteral("--json");
    else if (value == u"wide")
        m_native.isWide = true;
    else
        return unknownWord(value, { QStringLiteral("json"), QStringLiteral("wide") });
    return {};
}

void ArgumentTranslator::takeText(const QString& name, const QString& value)
{
    ClientOptions& client = m_native.client;
    const auto path = [&value] { return QFileInfo(value).absoluteFilePath(); };
    if (name == u"-u")
        m_native.arguments += QStringLiteral("--uri=") + value;
    else if (name == u"-h")
        m_address.place = value;
    else if (name == u"-s")
        m_socket = path();
    else if (name == u"-a")
        client.password = Secret(argumentBytes(value));
    else if (name == u"--user")
        client.user = value;
    else if (name == u"--cacert")
        client.tls.caCertificateFile = path();
    else if (name == u"--cert")
        client.tls.certificateFile = path();
    else if (name == u"--key")
        client.tls.keyFile = path();
    else if (name == u"--sni")
        client.tls.serverName = value;
    client.tls.insecure = client.tls.insecure || name == u"--insecure";
    client.isTls = client.isTls || name == u"--tls";
    client.asksForPassword = client.asksForPassword || name == u"--askpass";
    client.warnsOfPassword = client.warnsOfPassword && name != u"--no-auth-warning";
}

Status ArgumentTranslator::addAddress()
{
    if (m_address.place.isEmpty() && m_address.port.isEmpty() && m_socket.isEmpty())
        return {};
    if (m_hasUri)
        return usage(Cli::tr("-h, -p and -s cannot be used together with --uri or --connection"));
    if (m_address.place.contains(u"://"))
        return usage(Cli::tr("-h takes a host name; pass a URI with -u"));
    // As in redis-cli, a socket takes precedence over the host and port.
    if (!m_socket.isEmpty() || m_address.place.isEmpty())
        m_address.place = m_socket.isEmpty() ? QStringLiteral("127.0.0.1") : m_socket;
    m_native.arguments.prepend(QStringLiteral("--uri=") + m_address.uri());
    return {};
}

} // namespace

Status ClientOptions::applyTo(ConnectionSpec& spec) const
{
    if (isTls && spec.link == LinkKind::Unix)
        return usage(Cli::tr("--tls cannot be used with a Unix socket"));
    if (isTls)
        spec.link = LinkKind::Tls;
    if (tls != TlsOptions() && spec.link != LinkKind::Tls)
        return usage(Cli::tr("--cacert, --cert, --sni and --insecure require --tls"));
    if (tls.certificateFile.isEmpty() != tls.keyFile.isEmpty())
        return usage(Cli::tr("--cert requires --key to specify the private key file"));
    for (const auto text : { &TlsOptions::caCertificateFile, &TlsOptions::certificateFile, &TlsOptions::keyFile,
             &TlsOptions::serverName }) {
        if (!(tls.*text).isEmpty())
            spec.tls.*text = tls.*text;
    }
    spec.tls.insecure = spec.tls.insecure || tls.insecure;
    spec.database = database.value_or(spec.database);
    spec.user = user.value_or(spec.user);
    spec.isLoneWord = spec.isLoneWord && !user;
    return {};
}

Result<NativeArguments> nativeArguments(const QStringList& typed, const NativeWords& words)
{
    return ArgumentTranslator(typed, words).translate();
}

std::span<const ClientOptionHelp> clientOptionHelp() { return clientOptionTable; }

} // namespace lockscope::cli
