// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"
#include "table/lockfilter.h"

namespace lockscope {

/// The filter that selected a hold, for checking it again before the action. Immutable; thread-safe.
class HoldCondition {
public:
    /// `tokens` are the holders that the filter selected at `now`. It does not restrict holders that the operator adds.
    HoldCondition(LockFilter filter, LockRecord selected, QByteArrayList tokens, SteadyTime now);

    /// Whether a later hold with the same token and TTL could pass for the selected one without matching the filter,
    /// so that the action needs proof that the key was not written.
    [[nodiscard]] bool needsContinuity() const { return m_needsContinuity; }
    /// Whether the hold of `token` still matches, as `found` shows the key. `latest` may be null; if it is the record
    /// of a live watch, it replaces what was known of the hold when it was selected.
    [[nodiscard]] bool isMetBy(
        const LockInspection& found, const QByteArray& token, const SharedLock& latest = {}) const;
    /// False if `latest` is the record of a live watch, and the watch cannot confirm that the selected hold continues.
    [[nodiscard]] bool isContinuedBy(const SharedLock& latest) const;

private:
    [[nodiscard]] bool isWatchedAs(const SharedLock& latest) const;

    LockFilter m_filter;
    LockRecord m_selected;
    QByteArrayList m_tokens;
    SteadyTime m_selectedAt;
    bool m_needsContinuity = false;
};

/// Whether the token of this record differs from that of the key's next hold.
[[nodiscard]] bool hasOwnToken(const LockRecord& hold);
/// Why a lock that no longer meets its HoldCondition is skipped.
[[nodiscard]] Error unmetConditionError();

} // namespace lockscope
