// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/listentext.h"

#include "base/durationtext.h"
#include "base/text/datasize.h"
#include "base/text/programtext.h"
#include "errors/errortext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

QString listenLimitText(ListenLimit spot, const WatchStatus& status)
{
    switch (spot) {
    case ListenLimit::Flush:
        return QCoreApplication::translate("lockscope::Listening",
            "FLUSHDB and FLUSHALL send no notifications, so a flush is not detected until the next scan.");
    case ListenLimit::SwapDatabases:
        return QCoreApplication::translate(
            "lockscope::Listening", "SWAPDB sends no notifications, so a swap is not detected until the next scan.");
    case ListenLimit::HowItEnded:
        return QCoreApplication::translate("lockscope::Listening",
            "The server does not report why a lock disappeared. Lockscope uses the expiry time to infer whether the "
            "lock expired, was released or was evicted.");
    case ListenLimit::BetweenReads:
        return QCoreApplication::translate(
            "lockscope::Listening", "A lock that is acquired and released between two reads may be missed.");
    case ListenLimit::ShortHolds:
        break;
    }
    if (status.listening != ListenMode::Polling)
        return textForProgram(QCoreApplication::translate("lockscope::Listening",
                                  "Keys are changing too fast for Lockscope to read them all within its rate limit. "
                                  "Short-lived locks may be "
                                  "missed if their names do not look like lock names. To include these locks, use "
                                  "--match or declare their "
                                  "family."),
            QCoreApplication::translate("lockscope::Listening",
                "Keys are changing too fast for Lockscope to read them all within its rate limit. Short-lived locks "
                "may be missed if their names do not look like lock names. To include these locks, add them to the "
                "connection's key patterns, or declare their library."));
    return status.pollInterval.count() > 0
        ? QCoreApplication::translate("lockscope::Listening", "Locks held for less than %1 may be missed.")
              .arg(durationText(status.pollInterval))
        : QCoreApplication::translate(
            "lockscope::Listening", "Locks held for less than the scan interval may be missed.");
}

QString pollingText(const WatchStatus& status)
{
    if (status.memoryShortage)
        return lowMemoryStatusText(*status.memoryShortage);

    const QString text = status.pollInterval.count() > 0
        ? QCoreApplication::translate("lockscope::Listening", "Polling every %1").arg(durationText(status.pollInterval))
        : QCoreApplication::translate("lockscope::Listening", "Polling");
    return text + QStringLiteral(" \u2013 ")
        + QCoreApplication::translate("lockscope::Listening", "briefly held locks may be missed");
}

QString whyNoNotifications(const WatchStatus& status)
{
    if (status.notificationsRefusal && !diagnose(*status.notificationsRefusal).what.isEmpty())
        return errorMessage(*status.notificationsRefusal) + QLatin1Char('.');
    if (status.notifications == NotificationSetting::Forbidden)
        return QCoreApplication::translate("lockscope::Listening",
            "Either this user is not receiving keyspace notifications, or Lockscope cannot read the server's "
            "notification setting.");
    return QCoreApplication::translate(
        "lockscope::Listening", "Keyspace notifications are off, or do not include the required event classes.");
}

} // namespace

QString listenText(const WatchStatus& status)
{
    switch (status.listening) {
    case ListenMode::Notifications:
        return QCoreApplication::translate("lockscope::Listening", "Notifications on");
    case ListenMode::Tracking:
        return QCoreApplication::translate("lockscope::Listening", "Client tracking") + QStringLiteral(" \u2013 ")
            + QCoreApplication::translate("lockscope::Listening", "releases and expirations are inferred");
    case ListenMode::Polling:
        return pollingText(status);
    case ListenMode::None:
        break;
    }
    return {};
}

QString memoryShortageText(const MemoryShortage& shortage)
{
    return QCoreApplication::translate(
        "lockscope::Listening", "A stalled subscription could use %1, but the server can spare only %2.")
        .arg(dataSizeText(shortage.needBytes), dataSizeText(shortage.roomBytes));
}

QString fittingBufferSetting(const MemoryShortage& shortage)
{
    const qint64 kibibytes = shortage.fittingLimitBytes / 1024;
    if (kibibytes == 0)
        return {};

    const auto sizeText = [](qint64 size) {
        return size % 1024 == 0 ? QStringLiteral("%1mb").arg(size / 1024) : QStringLiteral("%1kb").arg(size);
    };
    // The soft limit and its seconds keep the proportions of the server's default.
    return QStringLiteral("pubsub %1 %2 60").arg(sizeText(kibibytes), sizeText(kibibytes / 4));
}

QString memoryRemedyText(const MemoryShortage& shortage)
{
    const QString setting = fittingBufferSetting(shortage);
    if (setting.isEmpty())
        return QCoreApplication::translate("lockscope::Listening",
            "To end the polling, raise maxmemory until more is free than client-output-buffer-limit allows a "
            "subscriber.");
    return QCoreApplication::translate(
        "lockscope::Listening", "To end the polling, set client-output-buffer-limit to \"%1\", or raise maxmemory.")
        .arg(setting);
}

QString lowMemoryStatusText(const MemoryShortage& shortage)
{
    if (shortage.fittingLimitBytes == 0)
        return QCoreApplication::translate("lockscope::Listening", "Polling for lack of memory: raise maxmemory");
    return QCoreApplication::translate(
        "lockscope::Listening", "Polling for lack of memory: lower client-output-buffer-limit");
}

QString lowMemoryText(const WatchStatus& status)
{
    if (!status.memoryShortage)
        return {};

    QStringList names;
    MemoryShortage worst = *status.memoryShortage;
    for (const NodeStatus& node : status.nodes) {
        if (!node.isMember || !node.memoryShortage)
            continue;
        names += node.name;
        if (node.memoryShortage->roomBytes < worst.roomBytes)
            worst = *node.memoryShortage;
    }
    const QString polling
        = QCoreApplication::translate("lockscope::Listening", "Lockscope is polling %1 to protect its memory.")
              .arg(names.join(QStringLiteral(", ")));
    return polling + u' ' + memoryShortageText(worst) + u' ' + memoryRemedyText(worst) + u' '
        + textForProgram(QCoreApplication::translate("lockscope::Listening",
                             "Briefly held locks may be missed. To subscribe anyway, use --listen notifications or "
                             "--listen tracking."),
            QCoreApplication::translate(
                "lockscope::Listening", "To subscribe anyway, choose the change detection method of the connection."));
}

QString listenReason(const WatchStatus& status)
{
    if (status.memoryShortage)
        return lowMemoryText(status);
    if (status.listening == ListenMode::None || status.listening == ListenMode::Notifications)
        return {};
    const bool polling = status.listening == ListenMode::Polling;
    if (status.listenChoice == (polling ? ListenChoice::Poll : ListenChoice::Tracking))
        return QCoreApplication::translate("lockscope::Listening", "Selected manually.");
    QStringList reasons;
    if (status.listenChoice != ListenChoice::Tracking)
        reasons += whyNoNotifications(status);
    if (polling && status.trackingRefused)
        reasons += QCoreApplication::translate(
            "lockscope::Listening", "Client tracking is not supported by the server, or not permitted for this user.");
    return reasons.join(QLatin1Char(' '));
}

QStringList blindSpotTexts(const WatchStatus& status)
{
    QStringList texts;
    for (const ListenLimit spot : listenLimits(status.listening, status.eventsDeferred > 0))
        texts += listenLimitText(spot, status);
    return texts;
}

} // namespace lockscope
