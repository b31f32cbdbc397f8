// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "card/factrows.h"
#include "reports/diagnosis/holdperiod.h"

// The translated plain texts of the chart of holds. GUI thread.
namespace lockscope {

struct HoldPicture;
struct LockClients;

/// `5 s`, `10 min`: without zeros for the smaller units.
[[nodiscard]] QString roundLengthText(qint64 ms);
[[nodiscard]] QString ttlLineText(qint64 ttlMs, bool isLowerBound);
[[nodiscard]] QString holdMarkText(HoldMark mark);
[[nodiscard]] QString storyPartyName(const StoryParty& party);
/// By HoldChart::lanes. In presentation mode, numbers replace the names.
[[nodiscard]] QStringList holdLaneNames(const HoldChart& chart);

/// `2,400 holds from 14:01:00 to 14:03:00`
[[nodiscard]] QString periodHoldsText(qint64 holds, const ChartPeriod& period);
/// The same rows for every period, so that a card keeps its layout. `traced` is null without a trace in the period.
[[nodiscard]] QList<FactRows::Row> periodFacts(const HoldPicture& picture, const LockClients* traced = nullptr);
/// The text alternative of a picture, without its lanes.
[[nodiscard]] QStringList pictureSentences(const HoldPicture& picture);

} // namespace lockscope
