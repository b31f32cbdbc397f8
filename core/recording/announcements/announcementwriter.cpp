// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/announcements/announcementwriter.h"

#include "base/files/damagedfile.h"
#include "base/logging.h"
#include "errors/errortext.h"
#include "recording/announcements/announcementfile.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The file may take one part in so many of the recording's size limit.
constexpr qint64 announcementShare = 32;
/// While the file cannot be written.
constexpr qsizetype mostUnsavedAnnouncements = 1000;

} // namespace

AnnouncementWriter::AnnouncementWriter(const QString& recording, const RecordingLimits& limits)
    : m_file(announcementFileOf(recording))
    , m_limits(limits)
{
}

void AnnouncementWriter::take(const AnnouncementNews& news)
{
    m_announcements += news.received;
    m_hasIgnored = m_hasIgnored || news.ignored > 0;
    m_isUnsaved = m_isUnsaved || !news.received.isEmpty() || !news.ends.isEmpty();
    for (const AnnouncedEnd& end : news.ends) {
        const auto found = std::find_if(m_announcements.rbegin(), m_announcements.rend(),
            [&end](const Announcement& one) { return one.receivedMs == end.receivedMs && one.id == end.id; });
        if (found == m_announcements.rend())
            continue;
        if (const qsizetype lock = found->locks.indexOf(AnnouncedLock { end.lock.key, end.lock.fingerprint });
            lock >= 0)
            found->locks[lock] = end.lock;
    }
}

/// Another process may have written the file, with some of the same announcements, while it had the recording.
void AnnouncementWriter::load()
{
    const Result<QList<Announcement>> stored = contentsToUpdate(m_file, readAnnouncements(m_file));
    if (!stored)
        qCWarning(logDeployment).noquote() << errorMessage(stored.error());
    m_maySave = stored.has_value();
    QSet<QString> ids;
    const QList<Announcement> earlier = stored.value_or(QList<Announcement>());
    for (const Announcement& one : earlier)
        ids.insert(one.id);
    m_announcements.removeIf([&ids](const Announcement& one) { return ids.contains(one.id); });
    m_announcements += earlier;
    std::ranges::stable_sort(m_announcements, {}, &Announcement::receivedMs);
}

/// `before`: the list before some announcements were removed from it.
void AnnouncementWriter::noteRemoved(const QList<Announcement>& before)
{
    qsizetype kept = 0;
    for (const Announcement& one : before) {
        if (kept < m_announcements.size() && m_announcements.at(kept).id == one.id)
            ++kept;
        else
            m_droppedAtMs = std::max(m_droppedAtMs, one.receivedMs);
    }
}

void AnnouncementWriter::tick(qint64 nowMs, bool ownsRecording)
{
    if (std::exchange(m_hasIgnored, false))
        m_droppedAtMs = nowMs;
    if (!std::exchange(m_isLoaded, ownsRecording) && ownsRecording)
        load();
    if (!ownsRecording || !m_maySave) {
        m_announcements.remove(0, std::max<qsizetype>(m_announcements.size() - mostUnsavedAnnouncements, 0));
        return;
    }
    const auto isTooOld = [&](const Announcement& one) { return nowMs - one.receivedMs > m_limits.age.count(); };
    const bool isPruned = m_limits.age.count() > 0 && m_announcements.removeIf(isTooOld) > 0;
    if (!m_isUnsaved && !isPruned)
        return;
    const qint64 share = m_limits.bytes > 0 ? m_limits.bytes / announcementShare : mostAnnouncementFileBytes;
    const QList<Announcement> before = m_announcements;
    const Status saved = saveAnnouncements(m_file, m_announcements, std::min(share, mostAnnouncementFileBytes));
    noteRemoved(before);
    if (!saved && !m_hasFailed)
        qCWarning(logDeployment).noquote() << errorMessage(saved.error());
    m_isUnsaved = m_hasFailed = !saved;
}

} // namespace lockscope
