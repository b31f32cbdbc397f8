// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/addressparts.h"

#include <QRegularExpression>
#include <QUrl>

namespace lockscope {

void AddressParts::add(const char* name, const QString& value)
{
    if (!value.isEmpty())
        options += QLatin1StringView(name) + QLatin1Char('=') + QString::fromLatin1(QUrl::toPercentEncoding(value));
}

QString AddressParts::address() const
{
    if (!whole.isEmpty()) {
        static const QRegularExpression oneServer(
            QStringLiteral("^(rediss?|valkeys?)(?=://)"), QRegularExpression::CaseInsensitiveOption);
        return isCluster ? QString(whole).replace(oneServer, QStringLiteral("\\1-cluster")) : whole;
    }
    if (place.startsWith(QLatin1Char('/')))
        return QStringLiteral("unix://") + QString::fromLatin1(QUrl::toPercentEncoding(place, "/"));
    const bool isBareIpv6
        = !place.contains(QLatin1Char(',')) && place.count(QLatin1Char(':')) > 1 && !place.startsWith(QLatin1Char('['));
    const QString scheme = !master.isEmpty() ? QStringLiteral("redis-sentinel://")
        : isCluster || place.contains(u',')  ? QStringLiteral("redis-cluster://")
                                             : QStringLiteral("redis://");
    return scheme + (isBareIpv6 ? QString(QLatin1Char('[') + place + QLatin1Char(']')) : place)
        + (port.isEmpty() ? QString() : QString(QLatin1Char(':') + port));
}

QString AddressParts::uri() const
{
    AddressParts all = *this;
    all.add("master", master);
    all.add("user", user);
    all.add("password", password);
    if (!isCluster || database != QLatin1StringView("0"))
        all.add("db", database);
    if (isTls)
        all.add("ssl", QStringLiteral("true"));
    const QString text = address();
    if (all.options.isEmpty())
        return text;
    return text + (text.contains(QLatin1Char('?')) ? QLatin1Char('&') : QLatin1Char('?'))
        + all.options.join(QLatin1Char('&'));
}

} // namespace lockscope
