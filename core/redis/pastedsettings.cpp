// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/pastedsettings.h"

#include "base/text/truthword.h"
#include "redis/addressparts.h"
#include "redis/redistext.h"

#include <QList>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

struct PastedSetting {
    QString name; ///< in small letters with dots: `spring.data.redis.host`, `redis.host`
    QString value;
};

/// `REDIS_HOST`, `redisHost`, `redis-host` are one name.
QString dotted(QString name)
{
    static const QRegularExpression hump(QStringLiteral("(?<=[a-z0-9])(?=[A-Z])"));
    static const QRegularExpression separators(QStringLiteral("[._-]+"));
    return name.replace(hump, QStringLiteral(".")).replace(separators, QStringLiteral(".")).toLower();
}

bool endsWithWord(const QString& name, std::initializer_list<const char*> words)
{
    return std::ranges::any_of(words, [&name](const char* word) {
        const QLatin1StringView end(word);
        return name == end || (name.endsWith(end) && name.at(name.size() - end.size() - 1) == QLatin1Char('.'));
    });
}

bool isPasswordName(const QString& name)
{
    return endsWithWord(name, { "password", "pass", "passwd", "auth", "requirepass" });
}

/// A value alone in its line goes on to the next blank, and so does one in a shell; in code a comma or a bracket ends
/// it.
bool isAlone(const QString& line)
{
    static const QRegularExpression alone(
        QStringLiteral("^\\s*((-|export|set)\\s+)*[\\w.-]+\\s*[=:]\\s*[^\\s\"']\\S*\\s*$"));
    return line.contains(alone);
}

bool isShellWord(const QRegularExpressionMatch& pair)
{
    static const QRegularExpression shellName(QStringLiteral("^[A-Z][A-Z0-9_]*$"));
    const QString value = pair.captured(2);
    return !value.startsWith(QLatin1Char('"')) && !value.startsWith(QLatin1Char('\''))
        && pair.captured(1).contains(shellName);
}

QString wordAt(const QString& line, qsizetype at, const QString& name)
{
    const auto* end = std::find_if(line.cbegin() + at, line.cend(), [](QChar c) { return c.isSpace(); });
    const QString word = line.mid(at, end - line.cbegin() - at);
    return word.endsWith(QLatin1Char(',')) && !isPasswordName(name) ? word.chopped(1) : word;
}

/// `NAME=VALUE`, `NAME: VALUE`, `"NAME": VALUE`, `'NAME' => VALUE`, but no part of a URI. A name alone opens a section.
QList<PastedSetting> settingsIn(QString text)
{
    static const QRegularExpression firstItem(QStringLiteral(":[ \\t]*\\n[ \\t]*- +(?=[^\\s:=]+:[0-9]+\\s*(\\n|$))"));
    static const QRegularExpression nextItem(QStringLiteral("[ \\t]*\\n[ \\t]*- +(?=[^\\s:=]+:[0-9]+\\s*(\\n|$))"));
    static const QRegularExpression comment(QStringLiteral("(^|\\s)(#|//) .*$|^\\s*[#;].*$"));
    static const QRegularExpression section(QStringLiteral("^(\\s*)[\"']?([A-Za-z][\\w.-]*)[\"']?:\\s*$"));
    static const QRegularExpression pair(QStringLiteral(
        "(?<![\\w./@:?&%=-])[\"']?([A-Za-z_][\\w.-]*)[\"']?\\s*(?:=>|=|:(?=[\\s\"']))\\s*(?![\\w.-]+:\\s)"
        "(\"(?:\\\\.|[^\"\\\\])*\"|'[^']*'|[a-z+-]+://[^\\s\"']+|[^\\s,;)}\\]]*(?:,[^\\s,;:=)}\\]]+:[0-9]+)*)"));
    QList<PastedSetting> settings;
    QList<std::pair<qsizetype, QString>> sections; // with their indents
    text.replace(firstItem, QStringLiteral(": ")).replace(nextItem, QStringLiteral(","));
    for (QString line : text.split(QLatin1Char('\n'))) {
        line.remove(comment);
        const auto* begin = std::ranges::find_if_not(std::as_const(line), [](QChar c) { return c.isSpace(); });
        const qsizetype indent = begin - line.cbegin();
        if (indent == line.size())
            continue;
        while (!sections.isEmpty() && sections.last().first >= indent)
            sections.removeLast();
        if (const QRegularExpressionMatch found = section.match(line); found.hasMatch()) {
            sections.append({ indent, found.captured(2) });
            continue;
        }
        QString above;
        for (const auto& [depth, name] : std::as_const(sections))
            above += name + QLatin1Char('.');
        const bool isWhole = isAlone(line);
        for (auto pairs = pair.globalMatch(line); pairs.hasNext();) {
            const QRegularExpressionMatch found = pairs.next();
            const QString name = dotted(above + found.captured(1));
            const QString value
                = isWhole || isShellWord(found) ? wordAt(line, found.capturedStart(2), name) : found.captured(2);
            if (!value.isEmpty())
                settings.append({ name, value });
        }
    }
    return settings;
}

/// Without its quotes; empty for what stands for nothing.
QString plainValue(const QString& written)
{
    const bool isQuoted = written.size() > 1 && written.front() == written.back()
        && (written.front() == QLatin1Char('"') || written.front() == QLatin1Char('\''));
    static const QStringList nothing { QStringLiteral("null"), QStringLiteral("nil"), QStringLiteral("None"),
        QStringLiteral("~"), QStringLiteral("undefined") };
    if (!isQuoted)
        return nothing.contains(written) ? QString() : written;
    static const QRegularExpression escape(QStringLiteral("\\\\(.)"));
    const QString inside = written.mid(1, written.size() - 2);
    return written.front() == QLatin1Char('"') ? QString(inside).replace(escape, QStringLiteral("\\1")) : inside;
}

/// `${REDIS_URL}`, `ENV.fetch("REDIS_URL")`, `process.env.REDIS_URL`, `<%= … %>`
bool isVariable(const QString& value)
{
    static const QRegularExpression variable(QStringLiteral(
        "^\\$\\{|^\\$\\(|^\\$[A-Z_][A-Z0-9_]*$|^<%|^ENV\\b|^env\\(|^(os|process)\\.(env|getenv)|^getenv"));
    return value.contains(variable);
}

bool isRedisUri(const QString& value)
{
    static const QRegularExpression uri(QStringLiteral("^(rediss?|valkeys?|unix|tcp|tls|sentinel)([+-][a-z]+)?://"),
        QRegularExpression::CaseInsensitiveOption);
    return value.contains(uri);
}

std::unexpected<Error> wrongSetting(const QString& detail) { return fail(ErrorKind::Usage, detail); }

/// `tcp://a:1, tcp://b:2` as `a:1,b:2`; any other value as it is.
QString withoutListSchemes(QString value)
{
    static const QRegularExpression list(QStringLiteral("^(tcp://)?[\\w.-]+:[0-9]+(, *(tcp://)?[\\w.-]+:[0-9]+)+$"));
    return value.contains(list) ? value.remove(QLatin1StringView("tcp://")).remove(u' ') : value;
}

class SettingsReader {
public:
    std::optional<Result<QString>> read(const QString& text);

private:
    Status take(const PastedSetting& setting);
    Status put(QString& part, const QString& value);

    AddressParts m_parts;
    QString m_sentinelUser;
    QString m_sentinelPassword;
    bool m_isAddress = false; // something names a server
};

Status SettingsReader::put(QString& part, const QString& value)
{
    if (!part.isEmpty() && part != value)
        return wrongSetting(
            RedisText::tr("these settings describe several servers: paste only the lines for one server"));
    part = value;
    return {};
}

Status SettingsReader::take(const PastedSetting& setting)
{
    const QString& name = setting.name;
    const QString value = withoutListSchemes(plainValue(setting.value));
    const bool isAboutTls = endsWithWord(name, { "ssl", "tls", "ssl.enabled", "tls.enabled", "use.ssl", "use.tls" });
    const bool isPassword = isPasswordName(name);
    const bool isPlace = endsWithWord(name,
        { "url", "uri", "dsn", "location", "host", "hostname", "server", "address", "addr", "endpoint", "nodes",
            "servers", "hosts", "addrs", "addresses", "endpoints" });
    const bool isPort = endsWithWord(name, { "port" });
    const bool isDatabase = endsWithWord(name, { "db", "database" });
    const bool isUser = endsWithWord(name, { "username", "user" });
    if ((isPassword || isUser) && name.contains(QLatin1StringView("sentinel"))) {
        (isPassword ? m_sentinelPassword : m_sentinelUser) = isVariable(value) ? QString() : value;
        return {};
    }
    const bool isMaster = endsWithWord(name, { "sentinel.master", "master.name", "service.name", "sentinel.service" });
    const bool isSocket = endsWithWord(name, { "path", "socket", "unixsocket" }) && value.startsWith(QLatin1Char('/'));
    m_isAddress = m_isAddress || isPlace || isSocket || isRedisUri(value);
    if (value.isEmpty())
        return {};
    if (isVariable(value) && !isPassword && (isAboutTls || isPlace || isPort || isDatabase || isUser || isMaster))
        return wrongSetting(
            RedisText::tr("the address is a variable: replace it with its value, such as redis://HOST:PORT"));
    if (isRedisUri(value)) // docker's REDIS_PORT has one, too
        return put(m_parts.whole, value);
    if (isPassword)
        return isVariable(value) ? Status() : put(m_parts.password, value);
    if (isAboutTls) {
        const std::optional<bool> isOn = truthOf(value);
        m_parts.isTls = m_parts.isTls || isOn.value_or(true);
        return {};
    }
    if (isPlace || isSocket) {
        m_parts.isCluster = m_parts.isCluster || name.contains(QLatin1StringView("cluster"));
        return value.contains(QLatin1StringView("://")) ? Status() : put(m_parts.place, value);
    }
    return isPort    ? put(m_parts.port, value)
        : isDatabase ? put(m_parts.database, value)
        : isUser     ? put(m_parts.user, value)
        : isMaster   ? put(m_parts.master, value)
                     : Status();
}

std::optional<Result<QString>> SettingsReader::read(const QString& text)
{
    QList<PastedSetting> settings = settingsIn(text);
    const auto isElsewhere = [](const PastedSetting& setting) {
        return !setting.name.contains(QLatin1StringView("redis")) && !setting.name.contains(QLatin1StringView("valkey"))
            && !isRedisUri(plainValue(setting.value));
    };
    if (!std::ranges::all_of(settings, isElsewhere))
        settings.removeIf(isElsewhere);
    for (const PastedSetting& setting : std::as_const(settings)) {
        if (const Status taken = take(setting); !taken)
            return fail(taken.error());
    }
    if (!m_isAddress)
        return std::nullopt;
    // What a URI says itself goes before the lines beside it.
    if (!m_parts.whole.isEmpty()) {
        AddressParts parts;
        parts.whole = m_parts.whole;
        parts.isTls = m_parts.isTls;
        if (!parts.whole.contains(QLatin1Char('@')))
            parts.password = m_parts.password;
        static const QRegularExpression database(QStringLiteral("/[0-9]+(\\?|$)|[?&](db|database)="));
        if (!parts.whole.contains(database))
            parts.database = m_parts.database;
        return parts.uri();
    }
    if (m_parts.place.isEmpty())
        return wrongSetting(RedisText::tr("the text contains no server address; use redis://HOST:PORT"));
    if (m_parts.place.startsWith(QLatin1Char('/')) || m_parts.place.contains(QLatin1Char(',')))
        m_parts.port.clear();
    if (!m_parts.master.isEmpty()) {
        m_parts.add("sentinel_username", m_sentinelUser);
        m_parts.add("sentinel_password", m_sentinelPassword);
    }
    return m_parts.uri();
}

} // namespace

std::optional<Result<QString>> uriOfSettings(const QString& text) { return SettingsReader().read(text); }

} // namespace lockscope
