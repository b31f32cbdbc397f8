// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/recorderalerts.h"

#include "base/lookup.h"

#include <algorithm>

namespace lockscope {

int alertRankOf(const Notice& notice)
{
    if (notice.state == NoticeState::CannotTell)
        return -1;
    constexpr int over = int(AlertSeverity::Critical) + 1;
    return notice.state == NoticeState::Firing && !notice.silenced ? int(AlertSeverity::Critical) - int(notice.severity)
                                                                   : over;
}

const Notice* coveringAlert(const Notice& own, const QList<Notice>& shared)
{
    return findWhere(shared, [&own](const Notice& other) {
        // A recorder that cannot see the locks must not hide what the window sees.
        if (other.state == NoticeState::CannotTell || alertRankOf(other) > alertRankOf(own)
            || (other.state == NoticeState::Resolved && own.state != NoticeState::Resolved))
            return false;
        if (own.locks.isEmpty())
            return other.locks.isEmpty() && other.rule == own.rule;
        const auto common = std::ranges::count_if(own.locks, [&other](const NoticedLock& lock) {
            return std::ranges::any_of(other.locks,
                [&lock](const NoticedLock& same) { return same.key == lock.key && same.database == lock.database; });
        });
        // A large alert names only some of its locks.
        return common > 0
            && (quint64(common) == own.keyCount || (other.rule == own.rule && other.keyCount >= own.keyCount));
    });
}

QList<Silence> withSharedSilences(const QList<Silence>& own, const QList<Silence>& shared)
{
    QList<Silence> all = shared;
    for (const Silence& silence : own) {
        if (std::ranges::count(shared, silence.match, &Silence::match) == 0)
            all += silence;
    }
    return all;
}

} // namespace lockscope
