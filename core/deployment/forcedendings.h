// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/recentreleases.h"
#include "locks/changes/lockdelta.h"
#include "memory/auditbook.h"

#include <QTimer>

namespace lockscope {

/// Marks the events that are force-releases, by this or any other process that writes the same audit log. An intent is
/// logged before its release is sent, so a log that is read after the event always has it. One thread; reads the log on
/// a pool thread, and only after the file has changed.
class ForcedEndings final : public QObject {
    Q_OBJECT
public:
    /// An empty `auditFile` is the default location.
    explicit ForcedEndings(const QString& auditFile);

    /// Whether mark() can be called for this delta now. If not, ready() follows within a second.
    [[nodiscard]] bool prepare(const LockDelta& delta);
    /// Whether the log is being read. It may still be after ready(), if the log is locked.
    [[nodiscard]] bool isReading() const { return m_isReading; }
    /// Sets LockEvent::forced and forcedBy.
    void mark(LockDelta& delta);

Q_SIGNALS:
    void ready();

private:
    [[nodiscard]] QByteArray fileStamp() const;
    void read();
    void mark(LockEvent& event, const WatchStatus& status);

    AuditBook m_book;
    QTimer m_patience; // runs while events wait for the log
    QByteArray m_stamp; // of the file, when it was last read
    RecentReleases m_releases;
    bool m_isReading = false;
};

} // namespace lockscope
