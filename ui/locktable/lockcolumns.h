// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "locks/status/watchstatus.h"
#include "table/lockcolumn.h"
#include "table/recentchanges.h"

#include <QString>

namespace lockscope {

/// Longest text handed to painting, in characters.
inline constexpr int paintedTextLimit = 512;

[[nodiscard]] Qt::Alignment lockColumnAlignment(LockColumn column);
[[nodiscard]] QString lockColumnTitle(LockColumn column);
[[nodiscard]] QString lockColumnTip(LockColumn column);
/// A cell's text at `now`; keys and tokens escaped and cut in the middle at paintedTextLimit. `node` is the name of
/// the lock's server, for the Node column.
[[nodiscard]] QString lockCellText(const LockRecord& lock, LockColumn column, SteadyTime now, const QString& node = {});
/// The same in the list, where the token has its own column and does not stand in for an unknown holder.
[[nodiscard]] QString listCellText(const LockRecord& lock, LockColumn column, SteadyTime now, const QString& node = {});
[[nodiscard]] QString ownStateText(); ///< the state of a lock that this window holds
/// "lock orders:1, expired 1.2 s ago, last holder abc".
[[nodiscard]] QString lockEndSentence(const LockEnding& ending, SteadyTime now);
[[nodiscard]] QString lockFamilyText(FamilyId family);
/// A whole sentence for screen readers: "lock orders:1, held, holder web-1, token abc, 12.0 s left, held for 3 s".
[[nodiscard]] QString lockSentence(const LockRecord& lock, SteadyTime now);
/// The age of a brief hold at `time`, in milliseconds below one second. `hasEnded` makes it a lower bound.
[[nodiscard]] QString briefAgeText(const LockRecord& lock, SteadyTime time, bool hasEnded);
/// The length of an ended hold whose start is known: `4 ms`, or `≈ 4 ms` if it is ambiguous.
[[nodiscard]] QString endedHoldText(const HoldSummary& hold);
/// Rich text of at most some 2000 characters, wrapped: why it is in this state, how sure its family is, or the whole
/// text of the cell.
[[nodiscard]] QString lockCellTip(const LockRecord& lock, LockColumn column, LinkState link, SteadyTime now);

} // namespace lockscope
