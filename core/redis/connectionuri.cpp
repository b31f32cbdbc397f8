// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/connectionuri.h"

#include "base/text/programtext.h"
#include "base/text/truthword.h"
#include "redis/ipv6literal.h"
#include "redis/kube/kubetarget.h"
#include "redis/link/sshdestination.h"
#include "redis/pastedaddress.h"
#include "redis/redistext.h"
#include "redis/uridatabase.h"
#include "redis/urioption.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <ranges>
#include <utility>

namespace lockscope {

namespace {

constexpr quint16 serverPort = 6379;
constexpr quint16 sentinelPort = 26379;
constexpr int mostSandboxMasters = 9;
constexpr QLatin1StringView hiddenPassword("***");

struct Scheme {
    const char* name;
    Topology topology;
    LinkKind link;
};

constexpr Scheme schemes[] = {
    { "redis", Topology::Standalone, LinkKind::Tcp },
    { "rediss", Topology::Standalone, LinkKind::Tls },
    { "unix", Topology::Standalone, LinkKind::Unix },
    { "redis+unix", Topology::Standalone, LinkKind::Unix },
    { "redis-socket", Topology::Standalone, LinkKind::Unix },
    { "redis+socket", Topology::Standalone, LinkKind::Unix },
    { "redis-sentinel", Topology::Sentinel, LinkKind::Tcp },
    { "rediss-sentinel", Topology::Sentinel, LinkKind::Tls },
    { "redis-cluster", Topology::Cluster, LinkKind::Tcp },
    { "rediss-cluster", Topology::Cluster, LinkKind::Tls },
    { "sandbox", Topology::Sandbox, LinkKind::Unix },
    { "valkey", Topology::Standalone, LinkKind::Tcp },
    { "valkeys", Topology::Standalone, LinkKind::Tls },
    { "tcp", Topology::Standalone, LinkKind::Tcp },
    { "tls", Topology::Standalone, LinkKind::Tls },
    { "redis+sentinel", Topology::Sentinel, LinkKind::Tcp },
    { "rediss+sentinel", Topology::Sentinel, LinkKind::Tls },
    { "sentinel", Topology::Sentinel, LinkKind::Tcp },
    { "valkey-sentinel", Topology::Sentinel, LinkKind::Tcp },
    { "valkeys-sentinel", Topology::Sentinel, LinkKind::Tls },
    { "redis+cluster", Topology::Cluster, LinkKind::Tcp },
    { "rediss+cluster", Topology::Cluster, LinkKind::Tls },
    { "valkey-cluster", Topology::Cluster, LinkKind::Tcp },
    { "valkeys-cluster", Topology::Cluster, LinkKind::Tls },
};

// None of these texts may quote what stands before the path: a password with a wrongly placed character could be in it.
std::unexpected<Error> wrong(const QString& detail) { return fail(ErrorKind::Usage, detail); }

// A `%` without two hexadecimal digits stands for itself: passwords are pasted as they are.
QByteArray percentDecoded(const QString& text)
{
    const auto digit = [](char c) {
        return c >= '0' && c <= '9' ? c - '0'
            : c >= 'a' && c <= 'f'  ? c - 'a' + 10
            : c >= 'A' && c <= 'F'  ? c - 'A' + 10
                                    : -1;
    };
    const QByteArray bytes = text.toUtf8();
    QByteArray decoded;
    for (qsizetype i = 0; i < bytes.size(); ++i) {
        if (bytes[i] == '%' && i + 2 < bytes.size() && digit(bytes[i + 1]) >= 0 && digit(bytes[i + 2]) >= 0) {
            decoded += char(digit(bytes[i + 1]) * 16 + digit(bytes[i + 2]));
            i += 2;
        } else {
            decoded += bytes[i];
        }
    }
    return decoded;
}

/// Whether an `@` follows the first `/` or `?` outside the value of a known option. A password with one of these
/// characters then ended the host part early.
bool hasMisplacedAt(const QString& path, const QString& query)
{
    const QStringList options = query.split(QLatin1Char('&'));
    return path.contains(QLatin1Char('@')) || std::ranges::any_of(options, [](const QString& option) {
        return option.contains(QLatin1Char('@')) && !uriOptionByName(option.section(QLatin1Char('='), 0, 0));
    });
}

/// One URI on its way into a spec; each step takes its part.
class UriReader {
public:
    Result<ConnectionSpec> read(const QString& uri);
    [[nodiscard]] bool namesDatabase() const { return m_namesDatabase; }

private:
    Status readScheme(const QString& name);
    void takeFragment(QString& rest);
    void readUser(const QString& text);
    Status readEndpoints(const QString& text);
    Result<Endpoint> readEndpoint(const QString& text) const;
    Status readPath(const QString& path);
    Status readSentinelPath(const QString& path);
    Status readDatabase(const QString& text);
    Status readQuery(const QString& query);
    Status readOption(UriOption option, const QString& name, const QString& value);
    Status readNetworkOption(UriOption option, const QString& name, const QString& value);
    Status readNode(const QString& value);
    Status readTunnel(const Result<QString>& via);
    Status readScan(const QString& value);
    Status readFollow(const QString& value);
    Status readTls(const QString& value);
    Status readInsecure(const QString& name, const QString& value);
    Status readVerification(const QString& name, const QString& value);
    Status readTlsText(const QString& name, const QString& value, QString& target);
    Status readSandboxOption(UriOption option, const QString& value);
    void finishCredentials();
    Status finish();

    ConnectionSpec m_spec;
    QString m_via;
    QString m_pathMaster; // `/mymaster/0`
    std::optional<QString> m_givenUser; // as options
    Secret m_givenPassword;
    bool m_namesDatabase = false;
};

Result<ConnectionSpec> UriReader::read(const QString& text)
{
    const Result<QString> pasted = uriOfPasted(text);
    if (!pasted)
        return fail(pasted.error());
    const QString& uri = *pasted;
    const qsizetype colon = uri.indexOf(QLatin1Char(':'));
    if (colon <= 0)
        return wrong(RedisText::tr("the URI has no scheme; use redis://HOST:PORT"));
    if (const Status scheme = readScheme(uri.left(colon)); !scheme)
        return fail(scheme.error());

    QString rest = uri.mid(colon + 1);
    if (m_spec.topology != Topology::Sandbox) {
        if (!rest.startsWith(QLatin1StringView("//")))
            return wrong(RedisText::tr("the URI scheme must be followed by '://'"));
        rest.remove(0, 2);
    }
    if (m_spec.topology == Topology::Sentinel)
        takeFragment(rest);
    const qsizetype question = rest.indexOf(QLatin1Char('?'));
    const QString query = question < 0 ? QString() : rest.mid(question + 1);
    rest.truncate(question < 0 ? rest.size() : question);
    const qsizetype slash = rest.indexOf(QLatin1Char('/'));
    QString authority = slash < 0 ? rest : rest.left(slash);
    const QString path = slash < 0 ? QString() : rest.mid(slash);

    const qsizetype at = m_spec.topology == Topology::Sandbox ? -1 : authority.lastIndexOf(QLatin1Char('@'));
    if (at >= 0) {
        readUser(authority.left(at));
        authority.remove(0, at + 1);
    }
    for (const auto& step : { readEndpoints(authority), readPath(path), readQuery(query), finish() }) {
        if (!step && m_spec.link != LinkKind::Unix && hasMisplacedAt(path, query))
            return wrong(
                textForProgram(RedisText::tr("the username or password appears to contain '/' or '?'. Encode these "
                                             "characters as %2F and %3F, or use --password-file"),
                    RedisText::tr("the username or password appears to contain '/' or '?'. Encode these characters as "
                                  "%2F and %3F, or enter the password in its own field")));
        if (!step)
            return fail(step.error());
    }
    return m_spec;
}

/// `…#mymaster`; and Celery repeats the scheme before each Sentinel.
void UriReader::takeFragment(QString& rest)
{
    static const QRegularExpression further(QStringLiteral(";[a-z+-]*sentinel://([^@/;,]*@)?"));
    rest.replace(further, QStringLiteral(","));
    static const QRegularExpression ends(QStringLiteral("[/?]"));
    const qsizetype at = rest.section(ends, 0, 0).lastIndexOf(QLatin1Char('@'));
    const qsizetype hash = rest.indexOf(QLatin1Char('#'), std::max<qsizetype>(at, 0));
    if (hash < 0)
        return;
    m_pathMaster = QString::fromUtf8(percentDecoded(rest.mid(hash + 1)));
    rest.truncate(hash);
}

Status UriReader::readScheme(const QString& name)
{
    const QString lower = name.toLower();
    for (const Scheme& scheme : schemes) {
        if (lower != QLatin1StringView(scheme.name))
            continue;
        m_spec.topology = scheme.topology;
        m_spec.link = scheme.link;
        return {};
    }
    return wrong(RedisText::tr("the URI scheme must be redis, rediss, unix, redis-sentinel, redis-cluster or sandbox"));
}

void UriReader::readUser(const QString& text)
{
    const qsizetype colon = text.indexOf(QLatin1Char(':'));
    const QString password = text.mid(colon + 1);
    m_spec.isLoneWord = colon < 0 && !text.isEmpty();
    if (colon >= 0)
        m_spec.user = QString::fromUtf8(percentDecoded(text.left(colon)));
    if (password != hiddenPassword)
        m_spec.password = Secret(percentDecoded(password));
}

Status UriReader::readEndpoints(const QString& text)
{
    if (m_spec.link == LinkKind::Unix) {
        if (text.isEmpty())
            return {};
        return wrong(m_spec.topology == Topology::Sandbox
                ? RedisText::tr("'sandbox:' can be followed only by options in the form ?NAME=VALUE")
                : RedisText::tr("a Unix socket path must be absolute: unix:///run/redis.sock"));
    }
    const bool several = m_spec.topology != Topology::Standalone;
    for (const QString& part : several ? text.split(QLatin1Char(',')) : QStringList { text }) {
        Result<Endpoint> endpoint = readEndpoint(part);
        if (!endpoint)
            return fail(std::move(endpoint.error()));
        m_spec.endpoints += *endpoint;
    }
    return {};
}

Result<Endpoint> UriReader::readEndpoint(const QString& text) const
{
    Endpoint endpoint;
    endpoint.port = 0; // an option may yet tell whose port is the usual one
    QString portText;
    bool hasPort = false;
    if (!text.startsWith(QLatin1Char('[')) && text.contains(QLatin1Char(',')))
        return wrong(RedisText::tr("the URI has several hosts: use redis-cluster://HOST,HOST for a cluster, or "
                                   "redis-sentinel://HOST,HOST?master=NAME for Sentinel"));
    if (text.startsWith(QLatin1Char('['))) {
        const qsizetype end = text.indexOf(QLatin1Char(']'));
        endpoint.host = QString::fromUtf8(percentDecoded(text.mid(1, end < 0 ? -1 : end - 1)));
        const QString behind = end < 0 ? QString() : text.mid(end + 1);
        hasPort = behind.startsWith(QLatin1Char(':'));
        portText = behind.mid(1);
        if (end < 0 || (!behind.isEmpty() && !hasPort) || !isIpv6Literal(endpoint.host))
            return wrong(RedisText::tr("the text in brackets must be an IPv6 address"));
    } else {
        const qsizetype colon = text.indexOf(QLatin1Char(':'));
        endpoint.host = colon < 0 ? text : text.left(colon);
        hasPort = colon >= 0;
        portText = colon < 0 ? QString() : text.mid(colon + 1);
        if (portText.contains(QLatin1Char(':')))
            return wrong(RedisText::tr("the address has more than one colon; enclose an IPv6 address in brackets"));
    }
    const auto isOdd
        = [](QChar c) { return c.isSpace() || !c.isPrint() || QStringLiteral("[]\"'<>\\^`{|}%,@#$/?=&").contains(c); };
    if (endpoint.host.isEmpty())
        return wrong(RedisText::tr("the URI has no host"));
    if (!text.startsWith(QLatin1Char('[')) && std::ranges::any_of(endpoint.host, isOdd))
        return wrong(RedisText::tr("the host name contains an invalid character"));
    if (hasPort) {
        bool ok = false;
        endpoint.port = portText.toUShort(&ok);
        if (!ok || endpoint.port == 0)
            return wrong(RedisText::tr("the port must be a number from 1 to 65535. If the password contains '/' or "
                                       "'?', encode these characters as %2F and %3F"));
    }
    return endpoint;
}

Status UriReader::readPath(const QString& path)
{
    if (m_spec.topology == Topology::Sandbox)
        return path.isEmpty()
            ? Status()
            : wrong(RedisText::tr("'sandbox:' can be followed only by options in the form ?NAME=VALUE"));
    if (m_spec.link != LinkKind::Unix)
        return path.size() <= 1                     ? Status()
            : m_spec.topology == Topology::Sentinel ? readSentinelPath(path.mid(1))
                                                    : readDatabase(path.mid(1));
    const QString file = QString::fromUtf8(percentDecoded(path));
    if (file.isEmpty() || file.endsWith(QLatin1Char('/')))
        return wrong(RedisText::tr("the URI has no Unix socket path"));
    m_spec.endpoints = { Endpoint { {}, 0, file } };
    return {};
}

/// `/0`, `/mymaster`, `/mymaster/0`.
Status UriReader::readSentinelPath(const QString& path)
{
    const QString last = path.section(QLatin1Char('/'), -1);
    const bool hasNumber = !last.isEmpty() && std::ranges::all_of(last, [](QChar c) { return c.isDigit(); });
    const QString name = hasNumber ? path.chopped(last.size()) : path;
    if (!name.isEmpty())
        m_pathMaster = QString::fromUtf8(percentDecoded(name.endsWith(QLatin1Char('/')) ? name.chopped(1) : name));
    return hasNumber ? readDatabase(last) : Status();
}

Status UriReader::readDatabase(const QString& text)
{
    bool ok = std::ranges::all_of(text, [](QChar c) { return c >= QLatin1Char('0') && c <= QLatin1Char('9'); });
    if (ok)
        m_spec.database = text.toInt(&ok);
    if (!ok || m_spec.database == std::numeric_limits<int>::max())
        return wrong(RedisText::tr("the database must be a non-negative integer"));
    m_namesDatabase = true;
    return {};
}

Status UriReader::readQuery(const QString& query)
{
    // PHP's session.save_path lists its servers in this form. An ignored option must not swallow a server.
    static const QRegularExpression nextServer(QStringLiteral("[,;] *(tcp|tls|unix|rediss?|valkeys?)://"));
    if (query.contains(nextServer))
        return wrong(RedisText::tr("the text lists several independent servers. Connect to one server at a time"));
    QList<UriOption> seen;
    for (const QString& part : query.split(QLatin1Char('&'), Qt::SkipEmptyParts)) {
        const qsizetype equals = part.indexOf(QLatin1Char('='));
        if (equals < 0)
            return wrong(RedisText::tr("URI options must have the form NAME=VALUE"));
        const QString name = part.left(equals);
        const std::optional<UriOption> option = uriOptionByName(name);
        // The name is not quoted: behind a `?` in a password it would be a part of it.
        if (!option)
            return wrong(RedisText::tr("the URI contains an option that is not supported for this scheme"));
        // The value of an ignored option is never checked, so it could hide another server.
        static const QRegularExpression hiddenServer(QStringLiteral("://|\\?|[,;\\s]\\s*[^,;\\s]"));
        if (*option == UriOption::OfTheirs && part.contains(hiddenServer))
            return wrong(RedisText::tr("the option %1 is followed by text that is not a URI option. If that text is "
                                       "another server address, remove it and connect to one server at a time")
                             .arg(name));
        const bool mayRepeat = *option == UriOption::Node || *option == UriOption::OfTheirs;
        if (!mayRepeat && seen.contains(*option))
            return wrong(RedisText::tr("the option %1 appears twice in the URI").arg(name));
        seen += *option;
        const QString value = QString::fromUtf8(percentDecoded(part.mid(equals + 1)));
        if (const Status read = readOption(*option, name, value); !read)
            return read;
    }
    return {};
}

Status UriReader::readOption(UriOption option, const QString& name, const QString& value)
{
    if (m_spec.topology == Topology::Sandbox)
        return readSandboxOption(option, value);
    switch (option) {
    case UriOption::Database:
        return readDatabase(value); // goes before the path's, as these libraries have it
    case UriOption::User:
        m_givenUser = value;
        return {};
    case UriOption::Password:
        m_givenPassword = Secret(value == hiddenPassword ? QByteArray() : value.toUtf8());
        return {};
    case UriOption::OfTheirs:
        return {};
    default:
        break;
    }
    if (m_spec.link != LinkKind::Unix)
        return readNetworkOption(option, name, value);
    return wrong(RedisText::tr("the URI contains an option that is not supported for this scheme"));
}

Status UriReader::readNetworkOption(UriOption option, const QString& name, const QString& value)
{
    switch (option) {
    case UriOption::Master:
        m_spec.sentinelMaster = value;
        return {};
    case UriOption::SentinelUser:
        m_spec.sentinelUser = value;
        return {};
    case UriOption::SentinelPassword:
        m_spec.sentinelPassword = Secret(value == hiddenPassword ? QByteArray() : value.toUtf8());
        return {};
    case UriOption::Node:
        return readNode(value);
    case UriOption::Ssh:
        return readTunnel(parseSshDestination(value).transform(&SshDestination::text));
    case UriOption::Kube:
        return readTunnel(parseKubeTarget(value).transform(&KubeTarget::via));
    case UriOption::Scan:
        return readScan(value);
    case UriOption::Follow:
        return readFollow(value);
    case UriOption::Tls:
        return readTls(value);
    case UriOption::CaFile:
        return readTlsText(name, value, m_spec.tls.caCertificateFile);
    case UriOption::CertificateFile:
        return readTlsText(name, value, m_spec.tls.certificateFile);
    case UriOption::KeyFile:
        return readTlsText(name, value, m_spec.tls.keyFile);
    case UriOption::ServerName:
        return readTlsText(name, value, m_spec.tls.serverName);
    case UriOption::Insecure:
        return readInsecure(name, value);
    case UriOption::Verification:
        return readVerification(name, value);
    default:
        return wrong(RedisText::tr("the URI contains an option that is not supported for this scheme"));
    }
}

Status UriReader::readNode(const QString& value)
{
    const Result<Endpoint> endpoint = readEndpoint(value);
    if (!endpoint)
        return fail(endpoint.error());
    m_spec.endpoints += *endpoint;
    return {};
}

Status UriReader::readTunnel(const Result<QString>& via)
{
    if (!via)
        return fail(via.error());
    if (!std::exchange(m_via, *via).isEmpty())
        return wrong(RedisText::tr("the 'ssh' and 'kube' options cannot be used together"));
    return {};
}

Status UriReader::readScan(const QString& value)
{
    m_spec.scanOnReplica = value == QLatin1StringView("replica");
    if (m_spec.scanOnReplica || value == QLatin1StringView("master"))
        return {};
    return wrong(RedisText::tr("the 'scan' option must be 'master' or 'replica'"));
}

Status UriReader::readFollow(const QString& value)
{
    const std::optional<bool> isOn = truthOf(value);
    m_spec.staysThere = isOn == false;
    return isOn ? Status() : wrong(RedisText::tr("the 'follow' option must be 'yes' or 'no'"));
}

Status UriReader::readTls(const QString& value)
{
    const std::optional<bool> isOn = truthOf(value);
    if (!isOn)
        return wrong(RedisText::tr("the 'ssl' option must be 'true' or 'false'"));
    // A scheme that says TLS is not overruled: that would be the unsafe reading.
    if (*isOn)
        m_spec.link = LinkKind::Tls;
    return {};
}

Status UriReader::readInsecure(const QString& name, const QString& value)
{
    const std::optional<bool> isInsecure = truthOf(value);
    if (!isInsecure)
        return wrong(RedisText::tr("%1 must be true or false").arg(name));
    m_spec.tls.insecure = *isInsecure;
    return {};
}

Status UriReader::readVerification(const QString& name, const QString& value)
{
    QString word = value.toLower();
    word.remove(QLatin1StringView("ssl.")).remove(QLatin1StringView("cert_"));
    m_spec.tls.insecure = word == QLatin1StringView("none") || truthOf(word) == false;
    static const QStringList checked { QStringLiteral("required"), QStringLiteral("optional"), QStringLiteral("full"),
        QStringLiteral("ca"), QStringLiteral("2") };
    if (m_spec.tls.insecure || checked.contains(word) || truthOf(word) == true)
        return {};
    return wrong(RedisText::tr("%1 must be 'required' or 'none' ('none' is equivalent to insecure=true)").arg(name));
}

Status UriReader::readTlsText(const QString& name, const QString& value, QString& target)
{
    if (value.isEmpty())
        return wrong(RedisText::tr("the option %1 has no value").arg(name));
    target = value;
    return {};
}

Status UriReader::readSandboxOption(UriOption option, const QString& value)
{
    if (option == UriOption::Masters) {
        bool ok = false;
        m_spec.sandbox.masters = value.toInt(&ok);
        if (ok && m_spec.sandbox.masters >= 1 && m_spec.sandbox.masters <= mostSandboxMasters)
            return {};
        return wrong(RedisText::tr("the 'masters' option must be a number from 1 to %1").arg(mostSandboxMasters));
    }
    if (option == UriOption::Workload) {
        m_spec.sandbox.demoWorkload = value == QLatin1StringView("demo");
        if (m_spec.sandbox.demoWorkload || value == QLatin1StringView("none"))
            return {};
        return wrong(RedisText::tr("the 'workload' option must be 'demo' or 'none'"));
    }
    return wrong(RedisText::tr("the sandbox supports only the 'masters' and 'workload' options"));
}

void UriReader::finishCredentials()
{
    // go-redis puts the Sentinels' credentials before the host and the master's in the options.
    const bool hasTwoPasswords = !m_spec.isLoneWord && !m_spec.password.isEmpty() && !m_givenPassword.isEmpty()
        && m_spec.password != m_givenPassword;
    if (m_spec.topology == Topology::Sentinel && hasTwoPasswords && !m_spec.hasSentinelCredentials()) {
        m_spec.sentinelUser = std::exchange(m_spec.user, {});
        m_spec.sentinelPassword = m_spec.password;
    }
    if (m_givenUser) {
        m_spec.user = *m_givenUser;
        m_spec.isLoneWord = false;
    }
    if (!m_givenPassword.isEmpty())
        m_spec.givePassword(m_givenPassword);
}

/// What only all parts together tell.
Status UriReader::finish()
{
    if (m_spec.topology == Topology::Standalone && !m_spec.sentinelMaster.isEmpty())
        m_spec.topology = Topology::Sentinel;
    finishCredentials();
    if (m_spec.topology != Topology::Sentinel && m_spec.hasSentinelCredentials())
        return wrong(RedisText::tr("Sentinel credentials require a Sentinel URI: redis-sentinel://HOST?master=NAME"));
    if (m_spec.topology == Topology::Standalone && m_spec.endpoints.size() > 1)
        m_spec.topology = Topology::Cluster;
    for (Endpoint& endpoint : m_spec.endpoints) {
        endpoint.via = m_via;
        const std::optional<KubeTarget> target = kubeTargetOf(endpoint);
        if (endpoint.port == 0 && endpoint.path.isEmpty() && !(target && target->defaultEndpoint() == endpoint))
            endpoint.port = m_spec.topology == Topology::Sentinel ? sentinelPort : serverPort;
    }
    if (m_spec.sentinelMaster.isEmpty())
        m_spec.sentinelMaster = std::exchange(m_pathMaster, {});
    if (!m_pathMaster.isEmpty() && m_pathMaster != m_spec.sentinelMaster)
        return wrong(RedisText::tr("the database must be a non-negative integer"));
    if (m_spec.topology == Topology::Sentinel && m_spec.sentinelMaster.isEmpty())
        return wrong(RedisText::tr("a Sentinel URI requires the master name: ?master=NAME"));
    if (m_spec.topology == Topology::Cluster && !m_spec.sentinelMaster.isEmpty())
        return wrong(RedisText::tr("Redis Cluster does not use Sentinels. To connect through Sentinel, use "
                                   "redis-sentinel://HOST?master=NAME"));
    if (m_spec.link != LinkKind::Tls && m_spec.tls != TlsOptions())
        return wrong(RedisText::tr("TLS options require the rediss:// scheme"));
    if (m_spec.tls.certificateFile.isEmpty() != m_spec.tls.keyFile.isEmpty())
        return wrong(RedisText::tr("the 'cert' and 'key' options must be used together"));
    return {};
}

} // namespace

Result<ConnectionSpec> parseConnectionUri(const QString& uri) { return UriReader().read(uri); }

bool namesDatabase(const QString& uri)
{
    UriReader reader;
    return reader.read(uri) && reader.namesDatabase();
}

Result<QList<ConnectionSpec>> parseConnectionUris(const QString& text)
{
    static const QRegularExpression blanks(QStringLiteral("\\s+"));
    QStringList uris = isOneAddress(text) ? QStringList { text } : text.split(blanks, Qt::SkipEmptyParts);
    if (uris.isEmpty())
        uris += QString();
    QList<ConnectionSpec> specs;
    for (const QString& uri : std::as_const(uris)) {
        Result<ConnectionSpec> spec = parseConnectionUri(uri);
        if (!spec)
            return fail(std::move(spec.error()));
        specs += std::move(*spec);
    }
    return specs;
}

int serverCountOf(const QList<ConnectionSpec>& specs)
{
    return std::ranges::fold_left(specs | std::views::transform(&ConnectionSpec::serverCount), 0, std::plus());
}

} // namespace lockscope
