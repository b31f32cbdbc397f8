// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitytext.h"

#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

QString unknownActivityFigure() { return QStringLiteral("\u2013"); }

QString activityClockText(qint64 wallMs) { return QDateTime::fromMSecsSinceEpoch(wallMs).toString(u"HH:mm:ss"); }

} // namespace

QString waitingClientsText(qint64 leastClients)
{
    return leastClients > 0 ? QString(u"\u2265 " + QLocale().toString(leastClients)) : unknownActivityFigure();
}

QString acquisitionRateText(std::optional<double> perSecond)
{
    return perSecond ? measuredRateText(*perSecond) : unknownActivityFigure();
}

QString quietSinceText(qint64 wallMs)
{
    return wallMs == 0 ? QString() : ActivityRowText::tr("Quiet since %1").arg(wallSecondText(wallMs));
}

QString ActivityRowText::length(qint64 ms)
{
    if (ms < 0)
        return unknownActivityFigure();
    return ms == 0 ? QString(u"< " + measuredLengthText(1)) : measuredLengthText(ms);
}

QString ActivityRowText::atLeast(const QString& figure) const
{
    // Permits and readers can come and go between two reads of their key.
    return m_table.isIncomplete || m_row.total.isShared ? QString(u"\u2265 " + figure) : figure;
}

QString ActivityRowText::measured(qint64 ms) const
{
    return m_row.isEstimated && ms >= 0 ? QString(u"\u2248 " + length(std::max<qint64>(ms, 1))) : length(ms);
}

QString ActivityRowText::timeOf(int index) const
{
    return activityClockText(std::min(m_table.startOf(index), m_table.endMs));
}

QString ActivityRowText::name() const
{
    constexpr int longestName = 120;
    const ActivityGroup& group = m_row.group;
    if (group.place.second.isEmpty())
        return tr("(other groups)");

    const QString shown = displayText(group.hasOtherKeys ? group.place.second : group.firstKey, longestName);
    return group.place.first == 0 ? shown : tr("%1 (db %2)").arg(shown, QString::number(group.place.first));
}

QString ActivityRowText::rate() const
{
    // A minimum of zero says nothing.
    const bool isUnknown = m_row.rate < 0 || (m_row.rate == 0 && m_table.isIncomplete);
    return isUnknown ? unknownActivityFigure() : atLeast(acquisitionRateText(m_row.rate));
}

QString ActivityRowText::acquisitions() const
{
    return m_row.rate < 0 ? unknownActivityFigure() : atLeast(QLocale().toString(m_row.total.acquisitions));
}

QString ActivityRowText::median() const { return measured(m_row.total.lengths.medianMs()); }

QString ActivityRowText::longest() const { return measured(m_row.total.lengths.longestMs()); }

QString ActivityRowText::use() const
{
    if (m_row.use < 0)
        return unknownActivityFigure();

    const bool isOneKey = !m_row.group.hasOtherKeys && !m_row.total.isShared;
    const double least = isOneKey ? 0.01 : 0.1;
    const bool isTiny = m_row.use < least / 2;
    if (isTiny && m_table.isIncomplete)
        return unknownActivityFigure();

    const double shown = std::max(m_row.use, least);
    const QString number = isOneKey ? QString::number(qRound(std::min(shown, 1.0) * 100)) : measuredNumberText(shown);
    const QString text = isOneKey ? tr("%1% of the time") : tr("%1 at a time");
    if (m_table.isIncomplete)
        return text.arg(atLeast(number));
    return text.arg(QString((isTiny ? u"< " : m_row.isEstimated ? u"\u2248 " : u"") + number));
}

QString ActivityRowText::busy() const
{
    constexpr int highestUsefulBound = 10;
    const int least = qRound(m_row.busy * 100);
    const int most = qRound(m_row.busyAtMost * 100);
    if (m_row.busy < 0 || (least == 0 && (m_table.isIncomplete || most >= highestUsefulBound)))
        return unknownActivityFigure();
    if (least == 0)
        return tr("%1%").arg(QString(u"< " + QString::number(std::floor(m_row.busyAtMost * 100) + 1)));

    const bool isLowerBound = m_table.isIncomplete || most > least + 1;
    const QStringView mark = isLowerBound ? u"\u2265 " : m_row.isEstimated ? u"\u2248 " : u"";
    return tr("%1%").arg(mark.toString() + QString::number(least));
}

QString ActivityRowText::waiting() const { return waitingClientsText(m_row.waiting); }

QString ActivityRowText::expired() const
{
    if (m_row.rate < 0)
        return unknownActivityFigure();

    const QString count = QLocale().toString(m_row.total.expiries);
    const QString lapsed
        = m_row.total.expiries == 0 ? count : tr("%1 of %2").arg(count, QLocale().toString(m_row.total.endings));
    return atLeast(m_row.total.shortened == 0
            ? lapsed
            : tr("%1 (%2 shortened)").arg(lapsed, QLocale().toString(m_row.total.shortened)));
}

QString ActivityRowText::waited() const
{
    if (m_row.waitTotalMs <= 0)
        return m_row.waitTotalMs == 0 ? QLocale().toString(0) : unknownActivityFigure();
    return waitFigureText(WaitFigure::Time, double(m_row.waitTotalMs), m_row.waitBound);
}

QString ActivityRowText::slowdownSubject() const
{
    const Slowdown& slow = *m_row.slowdown;
    const QString factor
        = QStringView(m_row.isEstimated ? u"\u2248 " : u"").toString() + QLocale().toString(qRound64(slow.factor()));
    if (slow.oneIn == 1)
        return tr("%1× slower").arg(factor);
    const QString text = slow.isOngoing ? tr("1 in %1 holds is %2× slower") : tr("1 in %1 holds was %2× slower");
    return text.arg(QLocale().toString(slow.oneIn), factor);
}

QString ActivityRowText::slowdownTime() const
{
    const Slowdown& slow = *m_row.slowdown;
    const QString from = activityClockText(slow.fromMs);
    if (slow.isOngoing)
        return (slow.mayHaveBegunEarlier ? tr("at least since %1") : tr("since %1")).arg(from);
    const bool bordersGap = slow.mayHaveBegunEarlier || slow.mayHaveEndedLater;
    return (bordersGap ? tr("at least from %1 to %2") : tr("from %1 to %2")).arg(from, activityClockText(slow.untilMs));
}

QString ActivityRowText::noteSubject(const ActivityNote& note) const
{
    switch (note.kind) {
    case ActivityNote::Kind::Quiet:
        return quietSinceText(m_row.group.quietSinceMs);
    case ActivityNote::Kind::Slowdown:
        return slowdownSubject();
    case ActivityNote::Kind::Expiries:
        return atLeast(tr("%1 of %2 expired")
                           .arg(QLocale().toString(m_row.total.expiries), QLocale().toString(m_row.total.endings)));
    case ActivityNote::Kind::Waiters:
        return note.isCurrent ? tr("Clients waiting") : tr("Clients waited");
    case ActivityNote::Kind::TracedWaits:
        return tr("Clients waited %1").arg(waited());
    }
    return {};
}

QString ActivityRowText::noteTime(const ActivityNote& note) const
{
    const WaitingSpell& spell = m_row.group.waiting;
    if (note.kind == ActivityNote::Kind::Waiters && note.isCurrent)
        return tr("since %1").arg(activityClockText(spell.fromMs));
    if (note.kind == ActivityNote::Kind::Waiters) // after a trace, clients that poll leave no sign
        return tr("at least until %1").arg(activityClockText(spell.untilMs));
    if (note.kind == ActivityNote::Kind::TracedWaits)
        return tr("during the trace");
    return note.kind == ActivityNote::Kind::Slowdown ? slowdownTime() : QString();
}

QString ActivityRowText::note() const
{
    QStringList texts;
    for (const QList<ActivityNote> notes = m_row.notes(); const ActivityNote& one : notes)
        texts += QString(noteSubject(one) + u' ' + noteTime(one)).trimmed();
    return texts.join(u" \u00b7 ");
}

QString ActivityRowText::slowdownSentence() const
{
    const std::optional<Slowdown>& slow = m_row.slowdown;
    if (!slow)
        return {};

    const QString slowLength = measured(slow->slowMs);
    const QString usualLength = measured(slow->usualMs);
    if (slow->oneIn == 1) {
        //: %4 is a time, such as "since 14:03:06"
        return tr("Holds of %1 took %2 instead of %3 %4.").arg(name(), slowLength, usualLength, slowdownTime());
    }
    //: %5 is a time, such as "since 14:03:06"
    return tr("1 in %1 holds of %2 took %3 instead of %4 %5.")
        .arg(QLocale().toString(slow->oneIn), name(), slowLength, usualLength, slowdownTime());
}

QString ActivityRowText::details() const
{
    QStringList lines { note(), slowdownSentence(), tr("Longest hold: %1").arg(longest()), tr("In use: %1").arg(use()),
        tr("Expired: %1").arg(expired()) };
    if (m_row.waitTotalMs > 0)
        lines += tr("During the trace, clients waited for %1 in total. The longest wait was %2.")
                     .arg(waited(), waitFigureText(WaitFigure::Time, double(m_row.waitMaxMs), m_row.waitBound));
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString ActivityRowText::withGaps(QStringList sentences) const
{
    if (std::ranges::count(m_table.hasGap, true) > 0) {
        const Milliseconds unobserved(m_table.endMs - m_table.fromMs - m_table.observedMs);
        sentences += tr("Not observed for %1.").arg(wholeSecondsText(unobserved));
    }
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString ActivityRowText::rateChart() const
{
    QList<int> observed;
    for (int index = 0; index < activityBarCount; ++index) {
        if (!m_table.hasGap[size_t(index)])
            observed += index;
    }

    QStringList sentences { tr("Acquisitions since %1: %2.").arg(timeOf(0), acquisitions()) };
    if (observed.size() > 1) {
        observed.removeOne(activityBarCount - 1); // unfinished
        const auto rateAt = [this](int index) { return m_row.bars[index].rate; };
        const auto [lowest, highest] = std::ranges::minmax(observed, {}, rateAt);
        sentences += tr("The rate ranged from %1 at %2 to %3 at %4.")
                         .arg(atLeast(acquisitionRateText(rateAt(lowest))), timeOf(lowest),
                             atLeast(acquisitionRateText(rateAt(highest))), timeOf(highest));
    }
    return withGaps(sentences);
}

QString ActivityRowText::holdChart() const
{
    if (m_row.total.lengths.count() == 0)
        return withGaps({ tr("No hold was observed from start to end.") });

    const auto longestBar = std::ranges::max_element(m_row.bars, {}, &ActivityBar::longestMs);
    return withGaps({ tr("The median hold time was %1, and the longest was %2 at %3.")
                          .arg(median(), longest(), timeOf(int(longestBar - m_row.bars.begin()))),
        slowdownSentence() });
}

QString ActivityRowText::bar(int index) const
{
    const ActivityBar& shown = m_row.bars[index];
    const bool hasGap = m_table.hasGap[size_t(index)];

    QStringList lines { QString(timeOf(index) + u'\u2013' + timeOf(index + 1)) };
    if (shown.rate > 0 || !hasGap)
        lines += tr("Rate: %1").arg(atLeast(acquisitionRateText(shown.rate)));
    if (shown.medianMs >= 0)
        lines += tr("Median: %1, longest: %2").arg(measured(shown.medianMs), measured(shown.longestMs));
    if (shown.expiries > 0)
        lines += tr("Expired: %1").arg(shown.expiries);
    if (hasGap)
        lines += tr("Some or all of this time was not observed.");
    return lines.join(u'\n');
}

} // namespace lockscope
