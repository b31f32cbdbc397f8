// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/lockcolumns.h"

#include "assessment/assessmenttext.h"
#include "assessment/holdage.h"
#include "assessment/suspiciontext.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/widgets/plaintip.h"
#include "families/familyregistry.h"
#include "families/model/serialisedtext.h"
#include "table/lockorder.h"
#include "table/pinnedrows.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

QString rhythmCell(const LockRecord& lock)
{
    if (!lock.extras->rhythm || lock.extras->rhythm->periodMs == 0)
        return QStringLiteral("–");
    const QString period = QCoreApplication::translate("lockscope::LockColumns", "every %1")
                               .arg(durationText(Milliseconds(lock.extras->rhythm->periodMs)));
    if (lock.extras->rhythm->missed == 0)
        return period;
    return QCoreApplication::translate("lockscope::LockColumns", "%1, %2 missed")
        .arg(period)
        .arg(lock.extras->rhythm->missed);
}

QString suspicionCell(const LockRecord& lock)
{
    const int score = stuckScore(lock);
    if (score == 0)
        return QStringLiteral("–");
    QStringList words;
    if (const std::optional<ProblemKind> problem = lockProblem(lock))
        words += problemKindTitle(*problem).toLower();
    for (const Suspicion& suspicion : suspicionsOf(lock))
        words += suspicionTitle(suspicion.kind);
    return QStringLiteral("%1 · ").arg(score) + words.join(QStringLiteral(", "));
}

QString whyTip(const LockRecord& lock, LinkState link, SteadyTime now)
{
    const QString why = lockWhyText(lock, link, now);
    return suspicionScore(lock) > 0 ? why + QLatin1Char('\n') + suspicionText(lock, now) : why;
}

QString translated(const char* text) { return QCoreApplication::translate("lockscope::LockColumns", text); }

QString fineHoldTimeText(Milliseconds length)
{
    return length >= std::chrono::seconds(1) ? calmDurationText(length)
                                             : measuredLengthText(std::max<qint64>(length.count(), 0));
}

QString holderText(const LockRecord& lock)
{
    if (!lock.hasToken)
        return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "holder not readable"));
    const QString token
        = translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "token %1")).arg(displayToken(lock.token, 64));
    if (lock.extras->owner.isEmpty())
        return token;
    return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "holder %1")).arg(lock.extras->owner.left(64)) + u", "
        + token;
}

/// All that is known of them: whoever asks who holds it asks here.
QString holderTip(const LockRecord& lock)
{
    constexpr int tokenLimit = 500;
    QStringList lines;
    if (!lock.extras->owner.isEmpty())
        lines += lock.extras->owner;
    if (lock.hasToken)
        lines += translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "token %1"))
                     .arg(displayToken(lock.token, tokenLimit));
    return lines.isEmpty() ? holderText(lock) : lines.join(QLatin1Char('\n'));
}

QString timeSentence(const LockRecord& lock, SteadyTime now)
{
    if (!lock.hasDeadline())
        return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "will never expire"));
    if (lock.hasUnknownEnd(now))
        return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "may have expired"));
    return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "%1 left")).arg(durationText(lock.remaining(now)));
}

} // namespace

Qt::Alignment lockColumnAlignment(LockColumn column)
{
    // These two cells have a bar or words after their number.
    const bool isNumber
        = lockColumnSpec(column).isNumber && column != LockColumn::Remaining && column != LockColumn::Suspicion;
    return (isNumber ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter;
}

QString lockColumnTitle(LockColumn column) { return translated(lockColumnSpec(column).title); }

QString lockColumnTip(LockColumn column) { return translated(lockColumnSpec(column).tip); }

QString ownStateText() { return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "yours")); }

QString lockEndSentence(const LockEnding& ending, SteadyTime now)
{
    const auto age = std::chrono::duration_cast<Milliseconds>(now - ending.at);
    return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "lock %1 (%2 %3 ago), last held by %4"))
        .arg(displayText(ending.last.key, 128), lockEndText(ending), durationText(age),
            holderText(presentable(ending.last)));
}

QString lockFamilyText(FamilyId family)
{
    const QLatin1StringView name = FamilyRegistry::instance().name(family);
    return name.isEmpty() ? QStringLiteral("–") : QString(name);
}

QString lockCellText(const LockRecord& record, LockColumn column, SteadyTime now, const QString& node)
{
    static const LockCellStyle style { .longestKey = paintedTextLimit,
        .longestHolder = paintedTextLimit,
        .duration = calmDurationText,
        .unknown = unknownFigure(),
        .noTtl = QStringLiteral("∞"),
        .atLeast = QStringLiteral("≥ "),
        .showsTokenAsOwner = true,
        .namesRefusals = true };
    const LockRecord lock = presentable(record);
    switch (column) {
    case LockColumn::State:
        return lockStanding(lock);
    case LockColumn::Family:
        return lockFamilyText(lock.family);
    case LockColumn::Rhythm:
        return rhythmCell(lock);
    case LockColumn::Suspicion:
        return suspicionCell(lock);
    default:
        return lockCell(lock, column, style, now, column == LockColumn::Node ? presentable(node) : node);
    }
}

QString listCellText(const LockRecord& lock, LockColumn column, SteadyTime now, const QString& node)
{
    if (column == LockColumn::State && ownHoldOf(lock.id) != 0)
        return ownStateText();
    if (column == LockColumn::Owner && ownHoldOf(lock.id) != 0)
        return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "you"));
    return column == LockColumn::Owner && lock.extras->owner.isEmpty() ? unknownFigure()
                                                                       : lockCellText(lock, column, now, node);
}

QString lockSentence(const LockRecord& record, SteadyTime now)
{
    const LockRecord lock = presentable(record);
    return translated(QT_TRANSLATE_NOOP("lockscope::LockColumns", "lock %1, %2, %3, %4, held for %5"))
        .arg(displayText(lock.key, 128), lockStanding(lock), holderText(lock), timeSentence(lock, now),
            heldText(lock, now));
}

QString briefAgeText(const LockRecord& lock, SteadyTime time, bool hasEnded)
{
    if (const HoldAge age = holdAgeOf(lock, time); !hasEnded && !age.isKnown())
        return holdAgeText(age);

    const QString text = fineHoldTimeText(lock.surelyHeldFor(time));
    if (lock.mayBeSeveralHolds())
        return QString(u"~ " + text);
    return hasEnded || lock.heldBound(time) != HeldBound::Exact ? QString(u"≥ " + text) : text;
}

QString endedHoldText(const HoldSummary& hold)
{
    const QString text = fineHoldTimeText(Milliseconds(hold.heldMs));
    return hold.isAmbiguous ? QString(u"≈ " + text) : text;
}

QString lockCellTip(const LockRecord& record, LockColumn column, LinkState link, SteadyTime now)
{
    const LockRecord lock = presentable(record);
    constexpr int tipLimit = 2000;
    QString text;
    if (column == LockColumn::Token && lock.hasToken)
        text = displayText(lock.token, tipLimit);
    else if (column == LockColumn::Key || column == LockColumn::Token)
        text = displayText(lock.key, tipLimit);
    else if (column == LockColumn::Owner)
        text = holderTip(lock).left(tipLimit);
    else if (column == LockColumn::State || column == LockColumn::Remaining)
        text = whyTip(lock, link, now);
    else if (column == LockColumn::Family)
        text = lockConfidenceText(lock);
    else if (column == LockColumn::Rhythm)
        text = rhythmText(lock, now);
    else if (column == LockColumn::Suspicion)
        text = suspicionText(lock, now);
    else
        text = lockSentence(lock, now);
    return plainTip(text);
}

} // namespace lockscope
