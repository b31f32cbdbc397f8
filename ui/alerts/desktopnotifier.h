// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "base/platform/desktop/notificationservice.h"

#include <QHash>
#include <QObject>

namespace lockscope {

/// Shows alerts as desktop notifications, if the desktop supports them. Nothing here blocks. GUI thread.
class DesktopNotifier final : public QObject {
    Q_OBJECT
public:
    explicit DesktopNotifier(QObject* parent = nullptr);

    /// One that is resolved takes its message away; a new state of the same notice takes the place of the one before.
    void tell(const Notice& notice);

Q_SIGNALS:
    void activated(const QString& noticeId); ///< somebody clicked the message

private:
    NotificationService m_service;
    QHash<uint, QString> m_shown; // notices by the service's ids
};

} // namespace lockscope
