// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

namespace lockscope {

// What is said of the past, in the window, on the terminal and in notes.

/// `released`, `went to another holder`.
[[nodiscard]] QString holdEndText(HoldEnd end);
/// The same, by whom and why where it was by force, and with a question mark where it was concluded.
[[nodiscard]] QString holdEndText(const LockHistory& history, const HeldInterval& held);
/// The recorded token prefix and holder details. Includes the token's fingerprint unless the details name a process,
/// thread or owner, so that different clients never get the same text. Empty if the lock had no token.
[[nodiscard]] QString holderText(const HistoryHolder& holder);
/// `held by several at once from 03:12:05.000 to 03:12:05.004: web-3, then web-4`
[[nodiscard]] QString overlapText(const LockHistory& history, const HoldOverlap& overlap);
/// `10.0.0.2:6379 took over from 10.0.0.1:6379 at 03:12:05.000`
[[nodiscard]] QString takeoverText(const RecordedTakeover& takeover);
/// `not known: nobody was recording from 03:12:05.000 to 03:14:00.000`; local time.
[[nodiscard]] QString gapText(const RecordedGap& gap);
/// Which locks a recording has: "this export contains only the key orders:42".
[[nodiscard]] QString filterText(const RecordedFilter& filter);
/// What limits an answer besides its gaps: filters, polling, keys that could not be read, unknown holders.
[[nodiscard]] QStringList limitTexts(const LockHistory& history);
/// The time that the answer covers, clipped to `sinceMs`. Empty if nothing was recorded.
[[nodiscard]] QString coveredText(const LockHistory& history, qint64 sinceMs);
/// States that only these databases were recorded.
[[nodiscard]] QString recordedDatabasesText(const QList<qint32>& databases);

/// The fingerprint of the holder's token, without `#`. Empty if no token was recorded, or only its host.
[[nodiscard]] QString holderFingerprint(const HistoryHolder& holder);

} // namespace lockscope
