// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/desktop/notificationservice.h"

#ifdef LOCKSCOPE_NO_DBUS

namespace lockscope {

bool NotificationService::isSupported() { return false; }

void NotificationService::show(const DesktopMessage& /*message*/, std::function<void(uint id)> /*shown*/) { }

void NotificationService::close(uint /*id*/) { }

} // namespace lockscope

#else

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>

namespace lockscope {

namespace {

QString notificationBusName() { return QStringLiteral("org.freedesktop.Notifications"); }
QString notificationPath() { return QStringLiteral("/org/freedesktop/Notifications"); }

QDBusMessage notificationCall(const QString& method)
{
    return QDBusMessage::createMethodCall(notificationBusName(), notificationPath(), notificationBusName(), method);
}

} // namespace

bool NotificationService::isSupported() { return true; }

void NotificationService::listen()
{
    QDBusConnection bus = QDBusConnection::sessionBus();
    const auto forward = [&](const QString& name, const char* signal) {
        bus.connect(notificationBusName(), notificationPath(), notificationBusName(), name, this, signal);
    };
    forward(QStringLiteral("ActionInvoked"), SIGNAL(clicked(uint)));
    forward(QStringLiteral("NotificationClosed"), SIGNAL(closed(uint)));
    m_listens = true;
}

void NotificationService::show(const DesktopMessage& message, std::function<void(uint id)> shown)
{
    const QDBusConnection bus = QDBusConnection::sessionBus();
    if (!bus.isConnected())
        return;
    if (!m_listens)
        listen();
    const QString application = QStringLiteral("org.lockscope.Lockscope");
    const QVariantMap hints { { QStringLiteral("urgency"), QVariant::fromValue(uchar(message.urgency)) },
        { QStringLiteral("desktop-entry"), application } };
    constexpr int defaultTimeout = -1;
    QDBusMessage call = notificationCall(QStringLiteral("Notify"));
    // The service interprets markup in the body.
    call << QStringLiteral("Lockscope") << message.replaces << application << message.title
         << message.body.toHtmlEscaped() << QStringList { QStringLiteral("default"), message.actionLabel } << hints
         << defaultTimeout;
    auto* watcher = new QDBusPendingCallWatcher(bus.asyncCall(call), this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [watcher, shown = std::move(shown)] {
        watcher->deleteLater();
        if (const QDBusPendingReply<uint> reply = *watcher; reply.isValid())
            shown(reply.value());
    });
}

void NotificationService::close(uint id)
{
    QDBusConnection::sessionBus().asyncCall(notificationCall(QStringLiteral("CloseNotification")) << id);
}

} // namespace lockscope

#endif
