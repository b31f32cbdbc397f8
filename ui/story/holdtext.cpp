// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/holdtext.h"

#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "common/presentation.h"
#include "common/selectedperiod.h"
#include "past/pasttext.h"
#include "reports/diagnosis/lockclients.h"
#include "story/holdpicture.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct HoldChartText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::StoryView)
};

bool hasPlottedColumn(const std::vector<bool>& columns)
{
    return std::find(columns.begin(), columns.end(), true) != columns.end();
}

QString boundedChartText(const QString& text, bool isLowerBound)
{
    return isLowerBound ? QString(u"\u2265 " + text) : text;
}

CardValue periodHolders(const HoldPicture& picture)
{
    const QStringList all = holdLaneNames(*picture.chart);
    QStringList names;
    qint64 unidentified = 0;
    for (qsizetype lane = 0; lane < all.size(); ++lane) {
        const qint64 holds = picture.figures.byLane[lane].holds;
        if (picture.chart->lanes[lane].kind == StoryParty::Kind::Unidentified)
            unidentified += holds;
        else if (holds > 0)
            names += all[lane].section(QStringLiteral(" \u00b7 pid "), 0, 0); // the lanes have the process IDs
    }
    if (names.isEmpty())
        return { HoldChartText::tr("unknown") };

    names.removeDuplicates();
    CardValue holders { names.join(u", ") };
    if (unidentified > 0)
        holders.note = HoldChartText::tr("unknown for %1 of the holds").arg(QLocale().toString(unidentified));
    return holders;
}

CardValue periodWaiters(const HoldPicture& picture)
{
    const qint32 most = picture.figures.waitersMax;
    if (most > 0)
        return { HoldChartText::tr("at least %1").arg(most) };
    if (hasPlottedColumn(picture.plot.waits))
        return { HoldChartText::tr("seen by a trace") };
    if (most == 0)
        return { HoldChartText::tr("none seen") };
    return { .text = HoldChartText::tr("unknown"), .note = HoldChartText::tr("a trace shows them") };
}

CardValue periodLengths(const HoldPeriod& figures)
{
    if (figures.lengths.count() == 0)
        return { figures.holds == 0 ? HoldChartText::tr("unknown")
                                    : boundedChartText(measuredLengthText(figures.longestMs), true) };

    const QString usual = figures.isEstimated() || figures.isIncomplete ? HoldChartText::tr("usually about %1")
                                                                        : HoldChartText::tr("usually %1");
    return { .text = usual.arg(measuredLengthText(figures.lengths.medianMs())),
        .note = figures.isIncomplete ? HoldChartText::tr("incomplete: polling misses brief holds")
                                     : HoldChartText::tr("longest %1").arg(measuredLengthText(figures.longestMs)) };
}

CardValue periodTtl(const HoldPeriod& figures)
{
    QStringList ttls;
    for (const qint64 ms : figures.ttlsMs)
        ttls += boundedChartText(roundLengthText(ms), figures.isIncomplete);
    QStringList endings;
    for (const HoldMark mark : { HoldMark::Expiry, HoldMark::InferredExpiry, HoldMark::Removal }) {
        if (const qint64 count = figures.byMark[size_t(mark)]; count > 0)
            endings += QLocale().toString(count) + u' ' + holdMarkText(mark);
    }
    const CardTone tone = endings.isEmpty() ? CardTone::Muted : CardTone::Warning;
    if (figures.shortened > 0)
        endings
            += HoldChartText::tr("%1 expired after the TTL was shortened").arg(QLocale().toString(figures.shortened));
    return { .text = ttls.isEmpty() ? HoldChartText::tr("unknown at acquisition") : ttls.join(u", "),
        .note = endings.isEmpty() ? HoldChartText::tr("no expiry seen") : endings.join(u", "),
        .noteTone = tone };
}

CardValue periodRate(const HoldPicture& picture)
{
    const HoldPeriod& figures = picture.figures;
    if (figures.observedMs == 0)
        return { HoldChartText::tr("unknown") };

    const QString rate = measuredRateText(1000.0 * double(figures.acquisitions) / double(figures.observedMs));
    if (figures.isIncomplete)
        return { .text = boundedChartText(rate, true),
            .note = HoldChartText::tr("incomplete: polling misses brief holds") };

    const double use = double(figures.heldMs) / double(figures.observedMs);
    if (figures.isShared || picture.chart->history->locks.size() > 1) {
        const QString number = (use < 0.05 ? u"< " : u"") + measuredNumberText(std::max(use, 0.1));
        return { .text = boundedChartText(rate, figures.isShared),
            .note = HoldChartText::tr("%1 held at a time").arg(number) };
    }

    const int percent = qRound(100 * std::min(use, 1.0));
    const QString share = percent == 0 && figures.holds > 0 ? QStringLiteral("< 1") : QString::number(percent);
    return { .text = rate, .note = HoldChartText::tr("in use %1% of the time").arg(share) };
}

} // namespace

QString roundLengthText(qint64 ms)
{
    if (ms % 3'600'000 == 0)
        return HoldChartText::tr("%1 h").arg(ms / 3'600'000);
    if (ms % 60'000 == 0)
        return HoldChartText::tr("%1 min").arg(ms / 60'000);
    return ms % 1000 == 0 && ms < 60'000 ? wholeSecondsText(Milliseconds(ms)) : measuredLengthText(ms);
}

QString ttlLineText(qint64 ttlMs, bool isLowerBound)
{
    return HoldChartText::tr("TTL %1").arg(boundedChartText(roundLengthText(ttlMs), isLowerBound));
}

QString holdMarkText(HoldMark mark)
{
    switch (mark) {
    case HoldMark::InferredExpiry:
        return HoldChartText::tr("probably expired");
    case HoldMark::Expiry:
        return HoldChartText::tr("expired");
    case HoldMark::Removal:
        return HoldChartText::tr("force-released or lost");
    case HoldMark::Ordinary:
        break;
    }
    return HoldChartText::tr("one hold");
}

QString storyPartyName(const StoryParty& party)
{
    const QString name = displayText(party.name.toUtf8());
    switch (party.kind) {
    case StoryParty::Kind::Client:
        break;
    case StoryParty::Kind::Unidentified:
        return name.isEmpty() ? HoldChartText::tr("Unidentified holders")
                              : HoldChartText::tr("Holders on %1").arg(name);
    case StoryParty::Kind::Lock:
        return HoldChartText::tr("Lock %1").arg(name);
    case StoryParty::Kind::Others:
        return HoldChartText::tr("All others");
    }
    return name;
}

QStringList holdLaneNames(const HoldChart& chart)
{
    ClientNamer namer(&chart, Presentation::isOn());
    QStringList names;
    for (StoryParty party : chart.lanes) {
        if (!party.name.isEmpty() && party.kind != StoryParty::Kind::Lock)
            party.name = namer.nameOf(party.name);
        names += storyPartyName(party);
    }
    return names;
}

QString periodHoldsText(qint64 holds, const ChartPeriod& period)
{
    const QString text
        = holds == 1 ? HoldChartText::tr("%1 hold from %2 to %3") : HoldChartText::tr("%1 holds from %2 to %3");
    return text.arg(QLocale().toString(holds), wallSecondText(period.fromMs), wallSecondText(period.untilMs));
}

QList<FactRows::Row> periodFacts(const HoldPicture& picture, const LockClients* traced)
{
    FactRows::Row waits { cardFactLabel(CardFact::Waiters), periodWaiters(picture) };
    if (traced && !traced->waited.isEmpty())
        waits = { HoldChartText::tr("Waited"), { .text = traced->waited, .note = traced->longestWait } };

    return { { HoldChartText::tr("Holders"), periodHolders(picture) }, waits,
        { cardFactLabel(CardFact::HeldFor), periodLengths(picture.figures) },
        { cardFactLabel(CardFact::Ttl), periodTtl(picture.figures) },
        { HoldChartText::tr("Rate"), periodRate(picture) } };
}

QStringList pictureSentences(const HoldPicture& picture)
{
    const HoldPeriod& figures = picture.figures;
    QStringList sentences { periodHoldsText(figures.holds, figures.period) };
    for (const QList<FactRows::Row> rows = periodFacts(picture).sliced(1); const FactRows::Row& row : rows)
        sentences += row.title + u": " + row.value.line();
    if (figures.holds > 0)
        sentences += HoldChartText::tr("The longest hold began at %1.").arg(wallTimeText(figures.longestFromMs));
    if (hasPlottedColumn(picture.plot.overlaps))
        sentences += HoldChartText::tr("Two holders overlapped.");
    if (hasPlottedColumn(picture.plot.gaps))
        sentences += HoldChartText::tr("A part of this period was not observed.");
    return sentences;
}

} // namespace lockscope
