// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/pastedaddress.h"

#include "base/text/truthword.h"
#include "redis/addressparts.h"
#include "redis/clientcommand.h"
#include "redis/pastedsettings.h"
#include "redis/redistext.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <optional>
#include <utility>

namespace lockscope {

namespace {

/// Without the quotes, brackets and commas that came with it from a page, a chat or a file.
QString unwrapped(const QString& text)
{
    static const QRegularExpression wrapped(
        QStringLiteral("^([\"'`<\u201C\u2018\u201E])(.*)([\"'`>\u201D\u2019\u201C])$"));
    static const QRegularExpression connectionString(
        QStringLiteral("^[\"']?[\\w.:-]*(redis|cache|connection)[\\w.:-]*[\"']?"
                       "\\s*[=:]\\s*(?=[\"']?[^\\s=,:\"'/]+:[0-9]+,)"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression trailing(QStringLiteral("^((rediss?|valkeys?)://[^?,]*)[,;]$"));
    const QString bare = text.trimmed().remove(connectionString).replace(trailing, QStringLiteral("\\1"));
    const QRegularExpressionMatch match = wrapped.match(bare);
    return match.hasMatch() ? match.captured(2).trimmed() : bare;
}

bool isUri(const QString& text)
{
    static const QRegularExpression start(QStringLiteral("^[A-Za-z+-]+://|^sandbox:"));
    return text.contains(start);
}

std::unexpected<Error> wrongPaste(const QString& detail) { return fail(ErrorKind::Usage, detail); }

/// `host:port,password=…,ssl=True`, with or without blanks behind the commas; no other settings have a host so.
bool isConfiguration(const QString& text)
{
    static const QRegularExpression options(
        QStringLiteral("(^|,)\\s*(password|ssl|user|abortConnect|defaultDatabase|serviceName|allowAdmin)\\s*="),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression others(
        QStringLiteral("[^,]\\s|\\b(host|url)\\s*="), QRegularExpression::CaseInsensitiveOption);
    return text.contains(options) && !text.contains(others);
}

/// Endpoints and options, in any order; nothing in it is escaped.
Result<QString> uriOfConfiguration(const QString& text)
{
    AddressParts parts;
    QStringList places;
    for (const QString& part : text.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const qsizetype equals = part.indexOf(QLatin1Char('='));
        const QString name = part.left(std::max<qsizetype>(equals, 0)).trimmed().toLower();
        const QString value = part.mid(equals + 1);
        if (equals < 0) {
            places += part.trimmed();
        } else if (name == QLatin1StringView("password")) {
            parts.password = value;
        } else if (name == QLatin1StringView("user")) {
            parts.user = value;
        } else if (name == QLatin1StringView("ssl")) {
            const std::optional<bool> isOn = truthOf(value);
            if (!isOn)
                return wrongPaste(RedisText::tr("the 'ssl' option must be 'true' or 'false'"));
            parts.isTls = *isOn;
        } else if (name == QLatin1StringView("sslhost")) {
            parts.add("sni", value.trimmed());
        } else if (name == QLatin1StringView("defaultdatabase")) {
            parts.database = value.trimmed();
        } else if (name == QLatin1StringView("servicename")) {
            parts.master = value.trimmed();
        }
        // The rest is about that library's own patience and threads.
    }
    if (places.isEmpty())
        return wrongPaste(RedisText::tr("the text contains no server address; use redis://HOST:PORT"));
    parts.place = places.join(QLatin1Char(','));
    return parts.uri();
}

} // namespace

bool isOneAddress(const QString& text)
{
    static const QRegularExpression blank(QStringLiteral("\\s"));
    return text.trimmed().contains(blank) && !isUri(unwrapped(text))
        && (isClientCommand(text) || isConfiguration(unwrapped(text)) || uriOfSettings(text));
}

Result<QString> uriOfPasted(const QString& text)
{
    const QString bare = unwrapped(text);
    if (isUri(bare))
        return bare;
    if (isClientCommand(text))
        return uriOfClientCommand(text);
    if (bare.startsWith(QLatin1Char('/')) && bare.size() > 1)
        return QString(QStringLiteral("unix://") + QString::fromLatin1(QUrl::toPercentEncoding(bare, "/?=&")));
    if (isConfiguration(bare))
        return uriOfConfiguration(bare);
    if (bare.contains(QLatin1StringView("://")))
        return uriOfSettings(text).value_or(text);
    // A host and its port, as consoles show them; a name with a dot needs no port to be one.
    static const QRegularExpression place(QStringLiteral(
        "^(\\S+@)?(\\[[0-9A-Fa-f:.]+\\]|[^\\s/:@,?#]+):[0-9]{1,5}(/[0-9]*)?$|^[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+$"));
    if (bare.contains(place))
        return QString(QStringLiteral("redis://") + bare);
    // Such a list is read as a cluster. Independent servers then cause an error, so none is silently left out.
    static const QString node = QStringLiteral("(\\[[0-9A-Fa-f:.]+\\]|[\\w.-]+)(:[0-9]{1,5})?");
    static const QRegularExpression nodes(QStringLiteral("^%1(, *%1)+$").arg(node));
    if (bare.contains(nodes))
        return uriOfConfiguration(bare);
    return uriOfSettings(text).value_or(text);
}

} // namespace lockscope
