// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/announcement.h"
#include "recording/segmentfile.h"

namespace lockscope {

/// Saves the announcements in a recorder's deltas beside its recording. Blocks; the recorder's thread.
class AnnouncementWriter {
public:
    AnnouncementWriter(const QString& recording, const RecordingLimits& limits);

    /// The news of every delta of one watch, in order.
    void take(const AnnouncementNews& news);
    /// Call it about once a second. Only the process that writes the recording may write its announcements, which
    /// `ownsRecording` says. `nowMs`: wall clock.
    void tick(qint64 nowMs, bool ownsRecording);
    /// Whether the file lacks announcements because it could not be replaced.
    [[nodiscard]] bool isBehind() const { return m_hasFailed || (m_isUnsaved && !m_maySave); }
    /// Wall clock of the latest announcement that was ignored, or removed for lack of room; 0 if there is none.
    [[nodiscard]] qint64 droppedAtMs() const { return m_droppedAtMs; }

private:
    void load();
    void noteRemoved(const QList<Announcement>& before);

    const QString m_file;
    const RecordingLimits m_limits;
    QList<Announcement> m_announcements; // oldest first
    qint64 m_droppedAtMs = 0;
    bool m_hasIgnored = false; // since the last tick
    bool m_isLoaded = false;
    bool m_maySave = true; // false: the file is from a later version, or could not be set aside
    bool m_isUnsaved = false;
    bool m_hasFailed = false; // the last attempt
};

} // namespace lockscope
