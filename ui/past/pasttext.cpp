// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/pasttext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/presentation.h"
#include "errors/errortext.h"
#include "families/model/ownerhints.h"
#include "recording/historytext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

class PastText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::PastText)
};

QString pastSentence(const QString& text) { return capitalized(text) + QLatin1Char('.'); }

} // namespace

QString coverageSentences(const LockHistory& history, qint64 sinceMs)
{
    constexpr qsizetype mostLines = 3; // of gaps, and of limits
    if (history.firstMs == 0)
        return {};
    QStringList gaps;
    for (const RecordedGap& gap : history.gaps) {
        if (gap.sinceMs > 0) // the covered time already says where the recording starts
            gaps += gapText(gap);
    }
    QStringList lines { coveredText(history, sinceMs) };
    lines += gaps.last(std::min(gaps.size(), mostLines));
    if (gaps.size() > mostLines)
        lines += PastText::tr("earlier gaps: %1").arg(gaps.size() - mostLines);
    QStringList limits = limitTexts(history);
    if (Presentation::isOn() && !limits.isEmpty()) // they can name servers and filters
        limits = QStringList { PastText::tr("the recording is incomplete") };
    lines += limits.last(std::min(limits.size(), mostLines + 1));
    std::transform(lines.begin(), lines.end(), lines.begin(), pastSentence);
    return lines.join(QLatin1Char('\n'));
}

QString filterSentence(const RecordedFilter& filter) { return pastSentence(filterText(filter)); }

QString gapSentence(const RecordedGap& gap) { return pastSentence(gapText(gap)); }

QString overlapSentence(const LockHistory& history, const HoldOverlap& overlap)
{
    if (Presentation::isOn())
        return PastText::tr("Two holders overlapped.");
    return pastSentence(overlapText(history, overlap));
}

QString recordedHolderTip(const HistoryHolder& holder)
{
    if (holder.token == 0 || Presentation::isOn())
        return {};
    QStringList lines { ownerText(holder.owner) };
    if (!holder.tokenPrefix.isEmpty())
        lines += PastText::tr("Token prefix: %1").arg(displayText(holder.tokenPrefix));
    if (!holderFingerprint(holder).isEmpty())
        lines += PastText::tr("Token fingerprint: %1").arg(QString::fromLatin1(shownPrint(holder.token)));
    for (const OwnerHint& hint : holder.owner) {
        if (hint.name == "created_at")
            lines += PastText::tr("Token created: %1").arg(hint.value);
    }
    lines.removeAll(QString());
    return lines.join(QLatin1Char('\n'));
}

QString shownEndText(const LockHistory& history, const HeldInterval& held)
{
    // Tracking does not say why a key disappeared, but this one cannot have expired.
    const bool endedBeforeTtl = held.isOnlyEndingUncertain && held.untilMs - held.fromMs < held.ttlMs;
    const bool isOrdinary = held.ended == HoldEnd::Released || held.ended == HoldEnd::HandedOver;
    if (isOrdinary && held.loss == LossCause::None && endedBeforeTtl)
        return holdEndText(held.ended);

    const QString text = Presentation::isOn() && (held.ended == HoldEnd::Forced || held.act != 0)
        ? holdEndText(held.ended)
        : holdEndText(history, held);
    return text.endsWith(u'?') ? PastText::tr("probably %1").arg(text.chopped(1)) : text;
}

} // namespace lockscope
