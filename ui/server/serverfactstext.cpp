// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/serverfactstext.h"

#include "base/durationtext.h"
#include "base/text/plural.h"
#include "common/figure.h"
#include "common/locktext.h"
#include "families/familyregistry.h"
#include "locks/status/health.h"
#include "locks/status/scantext.h"

#include <QCoreApplication>
#include <QLocale>
#include <QMap>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct ServerText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ServerPage)
};

QString serverBytesText(double bytes)
{
    return QLocale().formattedDataSize(qint64(bytes), 1, QLocale::DataSizeSIFormat);
}

QString serverCountText(qint64 count) { return count < 0 ? unknownFigure() : QLocale().toString(count); }

} // namespace

QString serverNameText(const WatchStatus& status, const std::optional<ServerFacts>& report)
{
    const QByteArray flavour = report ? report->flavour : status.serverFlavour;
    const QByteArray version = report ? report->version : status.serverVersion;
    if (version.isEmpty())
        return unknownFigure();
    QString result = QString::fromUtf8(flavour) + QLatin1Char(' ') + QString::fromUtf8(version);
    if (report && report->uptimeSeconds >= 0)
        result += QStringLiteral(", ")
            + ServerText::tr("uptime %1").arg(durationText(std::chrono::seconds(report->uptimeSeconds)));
    return result;
}

QString serverRoleText(const WatchStatus& status, const std::optional<ServerFacts>& report)
{
    const QByteArray role = report && !report->role.isEmpty() ? report->role : status.serverRole;
    if (role.isEmpty())
        return unknownFigure();
    QString result = QString::fromUtf8(role);
    if (report && !report->mode.isEmpty())
        result += QStringLiteral(", ") + QString::fromUtf8(report->mode);
    if (report && report->replicas >= 0 && role == "master")
        result += QStringLiteral(", ") + ServerText::tr("replicas: %1").arg(report->replicas);
    return result;
}

QString memoryPolicyText(const ServerFacts& report)
{
    if (report.memoryPolicy.isEmpty())
        return unknownFigure();
    const QString policy = QString::fromUtf8(report.memoryPolicy);
    if (report.memoryPolicy == "noeviction")
        return policy + QStringLiteral(": ") + ServerText::tr("locks are not evicted");
    if (report.memoryLimitBytes == 0)
        return policy + QStringLiteral(": ") + ServerText::tr("no memory limit is set, so nothing is evicted");
    return policy + QStringLiteral(": ") + ServerText::tr("locks may be evicted when memory is full");
}

QString memoryText(const ServerFacts& report)
{
    if (report.memoryUsedBytes < 0)
        return unknownFigure();
    QString result = report.memoryLimitBytes > 0
        ? ServerText::tr("%1 of %2")
              .arg(serverBytesText(double(report.memoryUsedBytes)), serverBytesText(double(report.memoryLimitBytes)))
        : ServerText::tr("%1, no limit").arg(serverBytesText(double(report.memoryUsedBytes)));
    if (report.evictedKeys > 0)
        result += QStringLiteral(", ") + ServerText::tr("keys evicted: %1").arg(serverCountText(report.evictedKeys));
    return result;
}

QString clientsText(const ServerFacts& report)
{
    if (report.clients < 0)
        return unknownFigure();
    QString result = serverCountText(report.clients);
    if (report.blockedClients > 0)
        result += QStringLiteral(", ") + ServerText::tr("blocked: %1").arg(serverCountText(report.blockedClients));
    if (report.commandsPerSecond >= 0)
        result += QStringLiteral(" (%1)").arg(
            ServerText::tr("%1 commands/s in total").arg(serverCountText(report.commandsPerSecond)));
    return result;
}

QString listeningText(const WatchStatus& status)
{
    const QString flags = status.notifyFlags.isEmpty()
        ? QString()
        : ServerText::tr(" (flags %1)").arg(QString::fromUtf8(status.notifyFlags));
    switch (status.listening) {
    case ListenMode::Notifications:
        return ServerText::tr("keyspace notifications") + flags;
    case ListenMode::Tracking:
        return ServerText::tr("client tracking") + flags;
    case ListenMode::Polling:
        return ServerText::tr("polling only: locks held for less than %1 may be missed")
                   .arg(durationText(status.pollInterval))
            + flags;
    case ListenMode::None:
        break;
    }
    return unknownFigure();
}

QString clientEvidenceText(ClientEvidence evidence)
{
    switch (evidence) {
    case ClientEvidence::Available:
        return ServerText::tr("the client list is polled every few seconds to identify holders");
    case ClientEvidence::Refused:
        return ServerText::tr("the server does not permit CLIENT LIST");
    case ClientEvidence::TooMany:
        return ServerText::tr("there are too many clients to list without blocking the server");
    case ClientEvidence::Unknown:
        break;
    }
    return ServerText::tr("not checked yet");
}

QString pictureText(const WatchStatus& status, SteadyTime now)
{
    const Completeness& whole = status.completeness;
    const QLocale locale;
    const Health health = healthOf(status);
    if (health == Health::Silent)
        return ServerText::tr("outdated: no reply for %1").arg(durationText(silenceOf(status, now)));
    if (health == Health::Live && whole.completedAt)
        return ServerText::tr("complete: %1 locks, last scan finished %2 ago", nullptr, pluralCount(status.locks))
            .arg(locale.toString(qulonglong(status.locks)),
                durationText(std::chrono::duration_cast<Milliseconds>(now - *whole.completedAt)));
    return ServerText::tr("partial: %1 locks so far", nullptr, pluralCount(status.locks))
        .arg(locale.toString(qulonglong(status.locks)));
}

QString passText(const WatchStatus& status)
{
    const Completeness& whole = status.completeness;
    const QLocale locale;
    if (whole.pass == 0)
        return unknownFigure();
    const QString keys
        = ServerText::tr("%1 of %2 keys", nullptr, pluralCount(whole.keysExpected))
              .arg(locale.toString(qulonglong(whole.keysScanned)), locale.toString(qulonglong(whole.keysExpected)));
    if (whole.passRunning)
        return ServerText::tr("scan %1 in progress: %2").arg(whole.pass).arg(keys);
    return ServerText::tr("scan %1 covered %2 in %3").arg(whole.pass).arg(keys, durationText(whole.passTime));
}

QString scanSourceText(const WatchStatus& status)
{
    if (!status.scan.wanted)
        return ServerText::tr("on the master");
    return scanTexts(status).join(QLatin1Char('\n'));
}

QString gapText(const WatchStatus& status)
{
    if (!status.gapOpen)
        return status.silentSince ? unknownFigure() : ServerText::tr("none open");
    return ServerText::tr("open since %1").arg(wallTimeText(status.gapSinceMs));
}

QString budgetText(const WatchStatus& status)
{
    if (status.budgetKeysPerSecond <= 0)
        return ServerText::tr("currently unlimited");
    return ServerText::tr("verification limit: %1 keys/s, bandwidth limit: %2/s")
        .arg(QLocale().toString(qint64(status.budgetKeysPerSecond)), serverBytesText(status.budgetBytesPerSecond));
}

QStringList fingerprintLines(const WatchStatus& status)
{
    // Many versions of a library share a script, so FoundFingerprint::version is not the version in use.
    QMap<QString, QStringList> byFamily;
    for (const FoundFingerprint& found : status.fingerprints) {
        const QString script = QString::fromUtf8(found.script);
        QStringList& scripts = byFamily[QString(FamilyRegistry::instance().name(found.family))];
        if (!scripts.contains(script))
            scripts += script;
    }
    QStringList lines;
    for (auto it = byFamily.cbegin(); it != byFamily.cend(); ++it)
        lines += it.key() + QStringLiteral(": ") + it.value().join(QStringLiteral(", "));
    return lines;
}

} // namespace lockscope
