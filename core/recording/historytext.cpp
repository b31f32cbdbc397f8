// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/historytext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "families/model/ownerhints.h"
#include "recording/recordedcoverage.h"
#include "recording/recordingtext.h"

#include <algorithm>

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
        return RecordingText::tr("force-released");
    case HoldEnd::Evicted:
        return RecordingText::tr("evicted");
    case HoldEnd::Lost:
        return RecordingText::tr("lost on the server");
    case HoldEnd::HandedOver:
        return RecordingText::tr("passed to another holder");
    case HoldEnd::StillHeld:
        return RecordingText::tr("still held");
    case HoldEnd::Unknown:
        break;
    }
    return RecordingText::tr("not known");
}

QString holdEndText(const LockHistory& history, const HeldInterval& held)
{
    if (held.act != 0) {
        const AuditEntry& act = history.acts[held.act];
        const QString text = held.ended == HoldEnd::Expired
            ? RecordingText::tr("expired after %1 shortened the TTL: \"%2\"")
            : !act.isAnnounced ? RecordingText::tr("force-released by %1: \"%2\"")
            : act.action == QLatin1StringView(auditaction::takeOver)
            ? RecordingText::tr("taken over by %1 (announced): \"%2\"")
            : RecordingText::tr("force-released by %1 (announced): \"%2\"");
        return text.arg(
            displayText(act.osUser.toUtf8(), longestReason), displayText(act.reason.toUtf8(), longestReason));
    }
    const bool isLoss = held.ended == HoldEnd::Lost || held.ended == HoldEnd::Evicted;
    if (!isLoss && held.loss != LossCause::None)
        return RecordingText::tr("released, or %1").arg(lossText(held.loss));
    const bool isDoubted = held.isUncertain && held.ended != HoldEnd::Unknown;
    return (held.ended == HoldEnd::Lost ? lossText(held.loss) : holdEndText(held.ended))
        + (isDoubted ? QStringLiteral("?") : QString());
}

QString holderText(const HistoryHolder& holder)
{
    if (holder.token == 0)
        return {};
    const auto hasHint
        = [&holder](QByteArrayView name) { return std::ranges::contains(holder.owner, name, &OwnerHint::name); };
    const QString known = recordedHolderText(holder.owner, holder.tokenPrefix);
    if (hasHint("pid") || hasHint("thread") || hasHint("owner")
        || (hasHint("host") && holderFingerprint(holder).isEmpty()))
        return known;
    // All clients on a host share its name and its UUID node ID, and different tokens can share a prefix. A narrow
    // column cuts off the end, so the node ID, which says the least, comes last.
    const QString print = QString::fromLatin1(shownPrint(holder.token));
    QStringList parts = hasHint("host")
        ? QStringList { known, print }
        : QStringList { recordedHolderText({}, holder.tokenPrefix), print, ownerText(holder.owner) };
    parts.removeAll(QString());
    return parts.join(QLatin1Char(' '));
}

QString overlapText(const LockHistory& history, const HoldOverlap& overlap)
{
    return RecordingText::tr("two holders overlapped %1: first %2, then %3")
        .arg(stretchText(overlap.fromMs, overlap.untilMs), holderText(history.holderOf(overlap.first)),
            holderText(history.holderOf(overlap.second)));
}

QString takeoverText(const RecordedTakeover& takeover)
{
    return RecordingText::tr("%1 replaced %2 as master at %3")
        .arg(takeover.to, takeover.from, wallTimeText(takeover.atMs));
}

QString filterText(const RecordedFilter& filter)
{
    if (filter.isOfHolders)
        return RecordingText::tr("other holders are not shown because they were not selected for this export");
    const LockSelection& selection = filter.selection;
    QStringList parts;
    if (selection.key)
        parts += RecordingText::tr("the key %1").arg(displayText(*selection.key, longestReason));
    if (!selection.matches.isEmpty())
        parts += RecordingText::tr("keys that match %1").arg(displayText(selection.matches.join(' '), longestReason));
    if (!selection.families.isEmpty())
        parts += RecordingText::tr("locks of %1").arg(displayText(selection.families.join(", "), longestReason));
    if (selection.database)
        parts += RecordingText::tr("database %1").arg(*selection.database);
    const QString what = parts.isEmpty() ? RecordingText::tr("selected locks") : parts.join(QStringLiteral("; "));
    return filter.isExport
        ? RecordingText::tr("other locks are not shown because this export contains only %1").arg(what)
        : RecordingText::tr("other locks are not shown because the recorder watched only %1").arg(what);
}

QStringList limitTexts(const LockHistory& history)
{
    QStringList texts;
    const QList<BlindSpot> spots = limitsOf(history).blindSpots();
    for (const BlindSpot& spot : spots)
        texts += spot.message;
    return texts;
}

QString coveredText(const LockHistory& history, qint64 sinceMs)
{
    if (history.firstMs == 0)
        return {};
    return RecordingText::tr("the results cover the period %1")
        .arg(stretchText(std::min(std::max(history.firstMs, sinceMs), history.lastMs), history.lastMs));
}

QString recordedDatabasesText(const QList<qint32>& databases)
{
    QStringList numbers;
    for (const qint32 database : databases)
        numbers += QString::number(database);
    return RecordingText::tr("the recording covers only database %1").arg(numbers.join(QStringLiteral(", ")));
}

QString gapText(const RecordedGap& gap)
{
    const QString when = gapTimeText(gap);
    switch (gap.reason) {
    case GapReason::NotRecorded:
        // Retention deletes the oldest data without a trace, so a recorder may well have run before it.
        if (gap.sinceMs == 0 && gap.untilMs > 0)
            return RecordingText::tr("unknown: this period is before the start of the recording (%1)").arg(when);
        return RecordingText::tr("unknown: no recorder was running (%1)").arg(when);
    case GapReason::LinkLost:
        return RecordingText::tr("unknown: changes could not be received from the server (%1)").arg(when);
    case GapReason::Storage:
        return RecordingText::tr("unknown: the recording could not be written (%1)").arg(when);
    case GapReason::TooMany:
        return RecordingText::tr("briefly held locks may not be listed: some events were dropped (%1)").arg(when);
    case GapReason::Damaged:
        break;
    }
    return RecordingText::tr("unknown: the recorded data is corrupt (%1)").arg(when);
}

QString holderFingerprint(const HistoryHolder& holder)
{
    const QString host = holder.owner.size() == 1 ? hintValue(holder.owner, "host") : QString();
    const bool standsForHost = !host.isEmpty() && holder.token == hostPrintOf(host);
    return holder.token == 0 || standsForHost ? QString() : QString::fromLatin1(shownPrint(holder.token).mid(1));
}

} // namespace lockscope
