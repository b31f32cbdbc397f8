// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentiontext.h"

#include "assessment/advice/contentioncause.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct ContentionCauseText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Contention)
};

QString contentionPercentText(qint64 part, qint64 whole) { return QString::number(contentionPercent(part, whole)); }

QString topKeyText(const ContentionGroup& group) { return tracedKeyText(group.database, group.topKey.key); }

QString singleHoldSentence(const ContentionGroup& group, const QString& culprit)
{
    const ContentionFigures& own = group.clients[group.culprit].figures;
    const QString sentence = own.earlierMaxMs > own.holdMaxMs
        ? ContentionCauseText::tr("%1 held the lock far longer than the other clients: at least %2 in a hold that "
                                  "began before the trace, instead of the usual %3.")
        : ContentionCauseText::tr("%1 held the lock far longer than the other clients: %2 in one hold, instead of the "
                                  "usual %3.");
    return sentence.arg(
        culprit, measuredLengthText(std::max(own.holdMaxMs, own.earlierMaxMs)), measuredLengthText(group.othersHoldMs));
}

QString slowClientSentence(const ContentionGroup& group, const QString& culprit)
{
    const SlowHolds& slow = group.slowHolds;
    const ContentionFigures& own = group.clients[group.culprit].figures;
    const QString slowLength = measuredLengthText(slow.slowMs);
    const QString usualLength = measuredLengthText(slow.usualMs);

    if (slow.owner == SlowHolds::Owner::Connection) {
        return ContentionCauseText::tr(
            "%1 holds the lock far longer on one connection (port %2): %3 of its holds took %4 instead of %5.")
            .arg(culprit, displayText(slow.label.sliced(slow.label.lastIndexOf(':') + 1)),
                QString::number(slow.ownCount), slowLength, usualLength);
    }
    if (2 * slow.ownCount <= own.holds) {
        return ContentionCauseText::tr("%1 has far more slow holds than the other clients: %2 of its %3 holds took %4 "
                                       "instead of %5.")
            .arg(culprit, QString::number(slow.ownCount), QString::number(own.holds), slowLength, usualLength);
    }
    return ContentionCauseText::tr("%1 holds the lock far longer than the other clients: usually %2 instead of %3, "
                                   "which makes %4% of the time held.")
        .arg(culprit, slowLength, usualLength, contentionPercentText(own.allHeldMs(), group.figures.allHeldMs()));
}

QString slowKeySentence(const ContentionGroup& group)
{
    const SlowHolds& slow = group.slowHolds;
    return ContentionCauseText::tr("%1 is held far longer than the other keys of its group: %2 of its holds took %3 "
                                   "instead of %4.")
        .arg(tracedKeyText(group.database, slow.label), QString::number(slow.ownCount), measuredLengthText(slow.slowMs),
            measuredLengthText(slow.usualMs));
}

QString withFurtherOwners(const QString& sentence, const SlowHolds& slow)
{
    if (slow.furtherOwners == 0)
        return sentence;

    const int count = pluralCount(slow.furtherOwners);
    if (slow.owner == SlowHolds::Owner::Key)
        return sentence + u' ' + ContentionCauseText::tr("%n more keys are also slow.", nullptr, count);
    if (slow.owner == SlowHolds::Owner::Client)
        return sentence + u' ' + ContentionCauseText::tr("%n more clients are also slow.", nullptr, count);
    return sentence + u' ' + ContentionCauseText::tr("%n more connections are also slow.", nullptr, count);
}

QString unownedSlowHoldsSentence(const ContentionGroup& group, const QString& suspect)
{
    const SlowHolds& slow = group.slowHolds;

    // A trace names a client for one long hold, and must not deny that when the same client has a second one.
    if (!suspect.isEmpty()) {
        return ContentionCauseText::tr("%1 had all the slow holds, although that could be chance: %2 of %3 holds took "
                                       "%4 instead of %5.")
            .arg(suspect, QString::number(slow.count), QString::number(group.figures.holds),
                measuredLengthText(slow.slowMs), measuredLengthText(slow.usualMs));
    }
    return ContentionCauseText::tr("%1 of %2 holds took %3 instead of %4, and the trace cannot attribute that to a "
                                   "key, client or connection.")
        .arg(QString::number(slow.count), QString::number(group.figures.holds), measuredLengthText(slow.slowMs),
            measuredLengthText(slow.usualMs));
}

QString starvationSentence(const ContentionGroup& group, const QString& culprit)
{
    const ContendedKey& key = group.topKey;
    const FrequentHolder& holder = key.frequentHolder;
    return ContentionCauseText::tr("%1 passes the other clients over: it acquires %2 again right after each release, "
                                   "and had %3 of %4 holds, while the others waited for %5 in total.")
        .arg(culprit, topKeyText(group), QString::number(holder.holds), QString::number(key.holds),
            waitFigureText(WaitFigure::Time, double(key.waitedMs - holder.waitedMs), group.figures.bound));
}

QString hotKeySentence(const ContentionGroup& group)
{
    // A ratio of two minimums is no minimum.
    const WaitBound bound = std::min(group.figures.bound, WaitBound::About);
    const qint64 percent = contentionPercent(group.topKey.waitedMs, group.figures.waitedMs);
    return ContentionCauseText::tr("One of %1 keys has most of the waits: %2 has %3% of the time waited.")
        .arg(QString::number(group.keyCount), topKeyText(group),
            waitFigureText(WaitFigure::Percent, double(percent), bound));
}

QString heldKeySentence(const ContentionGroup& group, const Contention& all)
{
    const ContentionFigures& figures = group.figures;
    const bool isAlways = group.cause == ContentionCause::AlwaysHeld;
    const QString held = contentionPercentText(group.topKey.heldMs, all.durationMs);

    // Any number of waiters may hide behind one connection, so their mean would mislead even as a minimum.
    if (figures.bound == WaitBound::AtLeast) {
        const QString sentence = isAlways
            ? ContentionCauseText::tr("%1 is nearly always held: for %2% of the trace, and %3% of the attempts were "
                                      "refused.")
            : ContentionCauseText::tr("%1 is often held: for %2% of the trace, and %3% of the attempts were refused.");
        return sentence.arg(
            topKeyText(group), held, contentionPercentText(figures.refusals, figures.refusals + figures.holds));
    }

    const double waiters = double(group.topKey.waitedMs) / double(std::max<qint64>(all.durationMs, 1));
    const QString sentence = isAlways
        ? ContentionCauseText::tr("%1 is nearly always held: for %2% of the trace, while on average %3 clients waited.")
        : ContentionCauseText::tr("%1 is often held: for %2% of the trace, while on average %3 clients waited.");
    return sentence.arg(topKeyText(group), held, waitFigureText(WaitFigure::MeanCount, waiters, figures.bound));
}

QString rareRetriesSentence(const ContentionGroup& group, const Contention& all)
{
    const ContendedKey& key = group.topKey;
    const WaitBound bound = group.figures.bound;
    const QString percent
        = waitFigureText(WaitFigure::Percent, double(contentionPercent(key.freeWhileWaitingMs, all.durationMs)), bound);

    // Between attempts that may be of different waiters, the pauses can be shorter or longer than the interval.
    if (bound == WaitBound::AtLeast) {
        return ContentionCauseText::tr(
            "%1 is often free while clients wait, for %2% of the trace, because they sleep between their attempts.")
            .arg(topKeyText(group), percent);
    }
    return ContentionCauseText::tr("%1 is often free while clients wait, for %2% of the trace, because they retry only "
                                   "every %3.")
        .arg(topKeyText(group), percent, waitFigureText(WaitFigure::Time, double(key.retryMs), bound));
}

QString spinningSentence(const ContentionGroup& group, const Contention& all, const QString& culprit)
{
    const ContentionClient& client = group.clients[group.culprit];
    return ContentionCauseText::tr("%1 retries without a pause, about %2 times per second, and its refused attempts "
                                   "were %3% of the server's commands.")
        .arg(culprit, QString::number(client.retriesPerSecond),
            contentionPercentText(client.figures.refusals, all.commands));
}

} // namespace

QString contentionExplanation(const ContentionGroup& group, const Contention& all, const QString& culprit)
{
    switch (group.cause) {
    case ContentionCause::None:
        break;
    case ContentionCause::NoPause:
        return spinningSentence(group, all, culprit);
    case ContentionCause::SlowClient:
        return group.othersHoldMs >= 0 ? singleHoldSentence(group, culprit)
                                       : withFurtherOwners(slowClientSentence(group, culprit), group.slowHolds);
    case ContentionCause::SlowKey:
        return withFurtherOwners(slowKeySentence(group), group.slowHolds);
    case ContentionCause::Starved:
        return starvationSentence(group, culprit);
    case ContentionCause::HotKey:
        return hotKeySentence(group);
    case ContentionCause::SlowHolds:
        return unownedSlowHoldsSentence(group, culprit);
    case ContentionCause::AlwaysHeld:
    case ContentionCause::OftenHeld:
        return heldKeySentence(group, all);
    case ContentionCause::RareRetries:
        return rareRetriesSentence(group, all);
    }
    return {};
}

QString contentionNextStep(const ContentionGroup& group)
{
    switch (group.cause) {
    case ContentionCause::None:
        break;
    case ContentionCause::NoPause:
        return ContentionCauseText::tr("Add a pause to the retry loop of this client.");
    case ContentionCause::SlowClient:
        if (group.slowHolds.owner == SlowHolds::Owner::Connection)
            return ContentionCauseText::tr("Find the process that uses that port, and check what it does while it "
                                           "holds the lock.");
        return ContentionCauseText::tr("Check what that client does while it holds the lock.");
    case ContentionCause::SlowKey:
        return ContentionCauseText::tr("Check why the work under that key takes longer.");
    case ContentionCause::Starved:
        return ContentionCauseText::tr("Make that client pause between its holds, or use a fair lock.");
    case ContentionCause::HotKey:
        return ContentionCauseText::tr("Find out why so much work needs that key, and split or batch the work.");
    case ContentionCause::SlowHolds:
        if (namedClientOf(group) >= 0)
            return textForProgram(ContentionCauseText::tr("A longer trace can confirm that this client is slow."),
                ContentionCauseText::tr("Check whether this client is slow. The trace was too short to confirm that."));
        return ContentionCauseText::tr("Look for a code path or a dependency that is sometimes slow under the lock. To "
                                       "rule out a single worker, give each process its own client name.");
    case ContentionCause::AlwaysHeld:
    case ContentionCause::OftenHeld:
        if (group.topKey.isKept || group.topKey.holds == 0)
            return ContentionCauseText::tr("The trace saw no hold from its acquisition to its release. Check that the "
                                           "holders release the lock.");
        return ContentionCauseText::tr("Shorten the work under the lock, or use finer-grained locks. More workers "
                                       "would only wait longer.");
    case ContentionCause::RareRetries:
        return ContentionCauseText::tr("Shorten the retry interval and allow more attempts, because some libraries "
                                       "give up after a fixed number. Or use a lock that notifies its waiters.");
    }
    return {};
}

QString contentionHeadline(const ContentionGroup& group)
{
    using enum ContentionCause;
    const bool namesKey = group.cause != NoPause && group.cause != SlowClient && group.cause != SlowHolds;
    if (namesKey)
        return group.explanation;
    return ContentionCauseText::tr("On %1, %2").arg(contentionGroupName(group), group.explanation);
}

QString pastContentionHeadline(const ContentionGroup& group, const QString& time, const QString& alias)
{
    const QString name = contentionGroupName(group);
    const QString culprit = group.culprit < 0 || !alias.isEmpty() ? alias : group.clients.at(group.culprit).name();

    switch (group.cause) {
    case ContentionCause::None:
        break;
    case ContentionCause::NoPause:
        return ContentionCauseText::tr("At %1, %2 retried %3 without a pause.").arg(time, culprit, name);
    case ContentionCause::SlowClient:
        return ContentionCauseText::tr("At %1, %2 held %3 far longer than usual.").arg(time, culprit, name);
    case ContentionCause::SlowKey:
        return ContentionCauseText::tr("At %1, %2 was held far longer than the other keys of its group.")
            .arg(time, tracedKeyText(group.database, group.slowHolds.label));
    case ContentionCause::Starved:
        return ContentionCauseText::tr("At %1, %2 passed the other clients over, by acquiring %3 again at once.")
            .arg(time, culprit, topKeyText(group));
    case ContentionCause::HotKey:
        return ContentionCauseText::tr("At %1, %2 had most of the waits of its group.").arg(time, topKeyText(group));
    case ContentionCause::SlowHolds:
        return ContentionCauseText::tr("At %1, some holds of %2 took far longer than usual.").arg(time, name);
    case ContentionCause::AlwaysHeld:
        return ContentionCauseText::tr("At %1, %2 was nearly always held.").arg(time, topKeyText(group));
    case ContentionCause::OftenHeld:
        return ContentionCauseText::tr("At %1, %2 was often held.").arg(time, topKeyText(group));
    case ContentionCause::RareRetries:
        return ContentionCauseText::tr("At %1, %2 was often free while clients slept between their attempts.")
            .arg(time, topKeyText(group));
    }
    return {};
}

QString noSingleCauseText() { return ContentionCauseText::tr("Clients waited, but the trace shows no single cause."); }

QString contentionGroupName(const ContentionGroup& group)
{
    return tracedKeyText(group.database, group.keyCount == 1 ? group.topKey.key : group.pattern);
}

qint64 contentionPercent(qint64 part, qint64 whole)
{
    return std::min<qint64>(qRound64(100 * double(part) / double(std::max<qint64>(whole, 1))), 100);
}

} // namespace lockscope
