// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

namespace lockscope {

/// A desktop notification. All texts are plain text.
struct DesktopMessage {
    enum class Urgency : quint8 { Low, Normal, Critical };

    QString title;
    QString body;
    QString actionLabel; ///< of the action that a click triggers
    Urgency urgency = Urgency::Normal;
    uint replaces = 0; ///< the ID of an earlier message, or 0
};

/// The desktop's notification service: org.freedesktop.Notifications on the session bus. Without a service, the
/// functions do nothing. Nothing here blocks. GUI thread.
class NotificationService final : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    /// False if Lockscope was built without Qt D-Bus.
    [[nodiscard]] static bool isSupported();
    /// `shown` receives the ID of the message, unless the service fails or this object is destroyed first.
    void show(const DesktopMessage& message, std::function<void(uint id)> shown);
    void close(uint id);

Q_SIGNALS:
    // The service also reports the messages of other programs.
    void clicked(uint id);
    void closed(uint id);

private:
    void listen();

    bool m_listens = false; // the bus is not contacted before the first message
};

} // namespace lockscope
