// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsetting.h"
#include "alerts/alertsubject.h"
#include "locks/changes/lockdelta.h"

namespace lockscope {

// A notice in plain words.

/// Who holds a lock, as far as several locks can have him in common: his host or name; empty: not known.
[[nodiscard]] QString whoHolds(const LockRecord& record);

/// One finding of a notice.
struct NoticedTrouble {
    const AlertSubject* subject = nullptr;
    const AlertFinding* finding = nullptr;
    bool isSilenced = false;
    bool hasJoined = false; ///< this message announces the lock; it is listed first
};

/// Everything of a notice but its id, times, state, and silence. `troubles`: at least one, those of a subject one after
/// the other.
[[nodiscard]] Notice noticeInWords(const AlertCause& cause, std::vector<NoticedTrouble> troubles,
    const QList<AlertRule>& rules, const AlertSetting& setting, const WatchStatus& status, const AlertMoment& moment);

} // namespace lockscope
