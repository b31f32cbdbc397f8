// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/urioption.h"

#include <QRegularExpression>

namespace lockscope {

namespace {

struct UriOptionName {
    const char* name; ///< in small letters, without `_` and `-`
    UriOption option;
};

// Ours, and those of redis-py and Celery, Lettuce, go-redis, ioredis, Predis and PHP's sessions.
constexpr UriOptionName uriOptionNames[] = {
    { "db", UriOption::Database },
    { "database", UriOption::Database },
    { "virtualhost", UriOption::Database },
    { "master", UriOption::Master },
    { "mastername", UriOption::Master },
    { "sentinelmaster", UriOption::Master },
    { "sentinelmasterid", UriOption::Master },
    { "servicename", UriOption::Master },
    { "service", UriOption::Master },
    { "user", UriOption::User },
    { "username", UriOption::User },
    { "password", UriOption::Password },
    { "auth", UriOption::Password },
    { "sentineluser", UriOption::SentinelUser },
    { "sentinelusername", UriOption::SentinelUser },
    { "sentinelpassword", UriOption::SentinelPassword },
    { "addr", UriOption::Node },
    { "ssh", UriOption::Ssh },
    { "kube", UriOption::Kube },
    { "scan", UriOption::Scan },
    { "follow", UriOption::Follow },
    { "cacert", UriOption::CaFile },
    { "sslcacerts", UriOption::CaFile },
    { "cert", UriOption::CertificateFile },
    { "sslcertfile", UriOption::CertificateFile },
    { "key", UriOption::KeyFile },
    { "sslkeyfile", UriOption::KeyFile },
    { "sni", UriOption::ServerName },
    { "servername", UriOption::ServerName },
    { "insecure", UriOption::Insecure },
    { "skipverify", UriOption::Insecure },
    { "insecureskipverify", UriOption::Insecure },
    { "sslcertreqs", UriOption::Verification },
    { "verifypeer", UriOption::Verification },
    { "ssl", UriOption::Tls },
    { "tls", UriOption::Tls },
    { "masters", UriOption::Masters },
    { "workload", UriOption::Workload },
};

constexpr const char* namesOfTheirs[] = { "sslcheckhostname", "timeout", "sockettimeout", "socketconnecttimeout",
    "socketkeepalive", "retryontimeout", "maxconnections", "healthcheckinterval", "decoderesponses", "encoding",
    "encodingerrors", "protocol", "clientname", "libname", "libversion", "libraryname", "libraryversion", "dialtimeout",
    "readtimeout", "writetimeout", "readwritetimeout", "contexttimeoutenabled", "maxretries", "minretrybackoff",
    "maxretrybackoff", "poolsize", "pooltimeout", "poolfifo", "minidleconns", "maxidleconns", "maxactiveconns",
    "connmaxidletime", "connmaxlifetime", "idletimeout", "idlecheckfrequency", "maxconnage", "network",
    "identitysuffix", "disableidentity", "routebylatency", "routerandomly", "family", "keepalive", "nodelay",
    "connectionname", "connecttimeout", "commandtimeout", "lazyconnect", "maxretriesperrequest", "enablereadycheck",
    "enableofflinequeue", "allowusernameinuri", "keyprefix", "prefix", "persistent", "weight", "retryinterval", "async",
    "tcpnodelay", "throwonerror", "idletimeoutseconds", "connectiontimeout", "reconnectattempts", "reconnectdelay",
    "reconnectinterval", "retryonerror", "socketreadsize", "socketkeepaliveoptions", "maxredirects", "readbuffersize",
    "writebuffersize", "disableindentity", "unstableresp3", "connmaxlifetimejitter", "tcpkeepalive", "persistentid",
    "lazy", "maxidle", "minidle", "maxactive", "maxtotal", "maxwait", "pingtimeout", "pinginterval", "synctimeout",
    "asynctimeout", "connectretry", "abortconnect", "retryattempts", "visibilitytimeout", "enableautopipelining",
    "autoresubscribe", "clientsidecache" };

} // namespace

std::optional<UriOption> uriOptionByName(QStringView name)
{
    QString bare = name.toString().toLower();
    bare.remove(QLatin1Char('_')).remove(QLatin1Char('-'));
    for (const UriOptionName& known : uriOptionNames) {
        if (bare == QLatin1StringView(known.name))
            return known.option;
    }
    for (const char* known : namesOfTheirs) {
        if (bare == QLatin1StringView(known))
            return UriOption::OfTheirs;
    }
    return std::nullopt;
}

QStringList ignoredUriOptions(const QString& text)
{
    static const QRegularExpression option(QStringLiteral("[?&]([\\w-]+)="));
    QStringList names;
    for (auto found = option.globalMatch(text); found.hasNext();) {
        const QString name = found.next().captured(1);
        if (uriOptionByName(name) == UriOption::OfTheirs && !names.contains(name))
            names += name;
    }
    return names;
}

} // namespace lockscope
