// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/historytext.h"

#include "base/bytetext.h"
#include "base/durationtext.h"
#include "families/ownerhints.h"
#include "recording/recordingtext.h"

namespace lockscope {

namespace {

constexpr int longestReason = 80;

QString stretchText(qint64 fromMs, qint64 untilMs)
{
    return RecordingText::tr("from %1 to %2").arg(wallTimeText(fromMs), wallTimeText(untilMs));
}

QString gapTimeText(const RecordedGap& gap)
{
    if (gap.sinceMs > 0 && gap.untilMs > 0)
        return stretchText(gap.sinceMs, gap.untilMs);
    return gap.sinceMs > 0 ? RecordingText::tr("since %1").arg(wallTimeText(gap.sinceMs))
        : gap.untilMs > 0  ? RecordingText::tr("until %1").arg(wallTimeText(gap.untilMs))
                           : RecordingText::tr("at that time");
}

} // namespace

QString holdEndText(HoldEnd end)
{
    switch (end) {
    case HoldEnd::Released:
        return RecordingText::tr("released");
    case HoldEnd::Expired:
        return RecordingText::tr("expired");
    case HoldEnd::Forced:
        return RecordingText::tr("ended by force");
    case HoldEnd::Evicted:
        return RecordingText::tr("evicted");
    case HoldEnd::Lost:
        return RecordingText::tr("lost by the server");
    case HoldEnd::HandedOver:
        return RecordingText::tr("went to another holder");
    case HoldEnd::StillHeld:
        return RecordingText::tr("still held");
    case HoldEnd::Unknown:
        break;
    }
    return RecordingText::tr("not known");
}

QString holdEndText(const LockHistory& history, const HeldInterval& held)
{
    if (held.ended == HoldEnd::Forced) {
        const AuditEntry& act = history.acts[held.act];
        return RecordingText::tr("by force: %1, \"%2\"")
            .arg(displayText(act.osUser.toUtf8(), longestReason), displayText(act.reason.toUtf8(), longestReason));
    }
    const bool isDoubted = held.isUncertain && held.ended != HoldEnd::Unknown;
    return holdEndText(held.ended) + (isDoubted ? QStringLiteral("?") : QString());
}

QString holderText(const HistoryHolder& holder)
{
    if (holder.token == 0)
        return {};
    const QString owner = ownerText(holder.owner);
    return owner.isEmpty() ? QString::fromLatin1(shownPrint(holder.token)) : owner;
}

QString overlapText(const LockHistory& history, const HoldOverlap& overlap)
{
    return RecordingText::tr("held by several at once %1: %2, then %3")
        .arg(stretchText(overlap.fromMs, overlap.untilMs), holderText(history.holderOf(overlap.first)),
            holderText(history.holderOf(overlap.second)));
}

QString takeoverText(const RecordedTakeover& takeover)
{
    return RecordingText::tr("%1 took over from %2 at %3").arg(takeover.to, takeover.from, wallTimeText(takeover.atMs));
}

QString gapText(const RecordedGap& gap)
{
    const QString when = gapTimeText(gap);
    switch (gap.reason) {
    case GapReason::NotRecorded:
        return RecordingText::tr("not known: nobody was recording %1").arg(when);
    case GapReason::LinkLost:
        return RecordingText::tr("not known: the server's changes could not be heard %1").arg(when);
    case GapReason::Storage:
        return RecordingText::tr("not known: the recording could not be written %1").arg(when);
    case GapReason::TooMany:
        return RecordingText::tr("short holds may be missing: more changed than could be kept %1").arg(when);
    case GapReason::Damaged:
        break;
    }
    return RecordingText::tr("not known: the file is damaged %1").arg(when);
}

} // namespace lockscope
