// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/contentionreport.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/advice/contentiontext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/cellwidth.h"
#include "base/text/plural.h"
#include "families/lockrole.h"
#include "locks/evidence/tracereport.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/wordwrap.h"

#include <QCoreApplication>

#include <limits>

namespace lockscope {

namespace {

struct ContentionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Contention)
};

void writeContentionFigures(JsonWriter& json, const ContentionFigures& figures)
{
    json.field("holds", figures.holds);
    json.field("held_ms", figures.heldMs);
    json.field("hold_p50_ms", figures.holdP50Ms);
    json.field("hold_max_ms", figures.holdMaxMs);
    json.field("earlier_held_ms", figures.earlierHeldMs);
    json.field("waits", figures.waits);
    json.field("waited_ms", figures.waitedMs);
    json.field("wait_max_ms", figures.waitMaxMs);
    json.field("waited_bound", waitBoundName(figures.bound));
    json.field("refusals", figures.refusals);
    json.field(
        "abandoned_waits", figures.areAbandonedWaitsKnown() ? std::optional(figures.abandonedWaits) : std::nullopt);
}

void writeContentionGroupFields(JsonWriter& json, const ContentionGroup& group)
{
    json.field("group", utf8OrDisplayText(group.pattern));
    json.field("db", group.database);
    json.field("key_count", group.keyCount);
    json.field("top_key", utf8OrDisplayText(group.topKey.key));
    writeContentionFigures(json, group.figures);

    json.fieldOrNull("cause", contentionCauseName(group.cause));
    json.fieldOrNull("explanation", group.explanation);
    json.fieldOrNull("fix", group.nextStep);

    json.objects("hosts", group.hosts, [&](const ContentionClient& host) {
        json.field("host", utf8OrDisplayText(host.who.ip()));
        json.fieldOrNull("name", host.who.host.isEmpty() ? utf8OrDisplayText(host.who.name) : host.who.host);
        writeContentionFigures(json, host.figures);
    });
    json.field("more_hosts", group.hasMoreHosts);
}

QStringList contentionRow(const ContentionClient& client, const ContentionGroup& group)
{
    const ContentionFigures& own = client.figures;
    const QString none = QStringLiteral("-");
    const qint64 percent = contentionPercent(own.allHeldMs(), group.figures.allHeldMs());
    const QString held = QStringLiteral("%1 (%2%)").arg(measuredLengthText(own.allHeldMs()), QString::number(percent));

    return { client.name(), QString::number(own.holds), own.holds > 0 ? measuredLengthText(own.holdP50Ms) : none,
        own.holds + own.allHeldMs() > 0 ? held : none, QString::number(own.waits),
        own.waits > 0 ? waitFigureText(WaitFigure::Time, double(own.waitedMs), own.bound) : none,
        QString::number(own.refusals), abandonedWaitsText(own) };
}

QString contentionHeading(const ContentionGroup& group)
{
    const ContentionFigures& all = group.figures;
    const QString total = waitFigureText(WaitFigure::Time, double(all.waitedMs), all.bound);

    // A minimum of the longest wait limits nothing.
    if (all.bound == WaitBound::AtLeast)
        return ContentionText::tr("Waits for %1: %2 in total").arg(contentionGroupName(group), total);
    return ContentionText::tr("Waits for %1: %2 in total, at most %3 at a time")
        .arg(contentionGroupName(group), total, waitFigureText(WaitFigure::Time, double(all.waitMaxMs), all.bound));
}

bool hasReportedWaits(const ContentionGroup& group)
{
    return group.cause != ContentionCause::None || (group.figures.waitedMs != 0 && !group.isThrottle);
}

ContentionTable contentionTableOf(const ContentionGroup& group, const Contention& contention, qsizetype mostClients)
{
    ContentionTable table;
    table.heading = contentionHeading(group);

    table.rows.append({ ContentionText::tr("CLIENT"), ContentionText::tr("HOLDS"), ContentionText::tr("USUAL"),
        ContentionText::tr("TIME HELD"), ContentionText::tr("WAITS"), ContentionText::tr("WAITED"),
        ContentionText::tr("REFUSED"), ContentionText::tr("GAVE UP") });
    for (qsizetype i = 0; i < std::min(group.clients.size(), mostClients); ++i)
        table.rows.append(contentionRow(group.clients[i], group));

    const qint64 omitted = group.clients.size() - mostClients;
    if (group.hasMoreHosts)
        table.notes += ContentionText::tr("More clients are not shown.");
    else if (omitted > 0)
        table.notes += ContentionText::tr("%n more clients are not shown.", nullptr, pluralCount(omitted));

    if (const ContentionFigures& all = group.figures; all.bound == WaitBound::AtLeast && all.refusals > 0) {
        table.notes += ContentionText::tr("Some waiters cannot be told apart, so they may have waited far longer, or "
                                          "given up. Of all attempts, %1% were refused.")
                           .arg(contentionPercent(all.refusals, all.refusals + all.holds));
    }

    if (group.cause != ContentionCause::None)
        table.notes += group.explanation + u' ' + group.nextStep;
    else if (hasUnexplainedWaits(group, contention))
        table.notes += noSingleCauseText();
    return table;
}

} // namespace

void writeContention(JsonWriter& json, const Contention& contention)
{
    json.objects("contention", contention.groups, writeContentionGroupFields);
    json.field("omitted_contention", contention.omittedGroups);
}

QList<ContentionTable> contentionTables(const Contention& contention, bool isFull)
{
    const qsizetype mostGroups = isFull ? 20 : 3;
    const qsizetype mostClients = isFull ? 20 : 5;

    QList<ContentionTable> tables;
    qint64 omitted = 0;
    for (const ContentionGroup& group : contention.groups) {
        if (!hasReportedWaits(group))
            continue;

        if (tables.size() < mostGroups)
            tables.append(contentionTableOf(group, contention, mostClients));
        else
            ++omitted;
    }

    if (omitted > 0) {
        tables.last().notes
            += ContentionText::tr("The JSON output has %n more groups with waits.", nullptr, pluralCount(omitted));
    }
    return tables;
}

QStringList contentionSentences(const Contention& contention)
{
    QStringList sentences;
    for (const ContentionGroup& group : contention.groups) {
        if (!hasReportedWaits(group))
            continue;
        sentences += contentionHeading(group);
        if (group.cause != ContentionCause::None)
            sentences.last() += u'\n' + group.explanation + u' ' + group.nextStep;
    }
    return sentences;
}

QString abandonedWaitsText(const ContentionFigures& figures)
{
    if (!figures.areAbandonedWaitsKnown())
        return QStringLiteral("?");

    const WaitBound bound = figures.abandonedWaits > 0 ? WaitBound::AtLeast : WaitBound::Exact;
    return waitFigureText(WaitFigure::Count, double(figures.abandonedWaits), bound);
}

QStringList contentionRowLines(const ContentionTable& table, int cells)
{
    QStringList whole = alignedLines(table.rows, std::numeric_limits<int>::max());
    if (cells == 0)
        return whole;

    int widestLine = 0;
    int widestName = 0;
    for (qsizetype i = 0; i < whole.size(); ++i) {
        widestLine = std::max(widestLine, cellWidth(whole.at(i)));
        widestName = std::max(widestName, cellWidth(table.rows[i].first()));
    }
    const int roomForNames = cells - (widestLine - widestName);
    return alignedLines(table.rows, std::max(roomForNames, cellWidth(table.rows.first().first())));
}

QList<ContentionTable> withoutSingleRows(QList<ContentionTable> tables)
{
    constexpr qsizetype headerAndOneRow = 2;
    for (ContentionTable& table : tables) {
        if (table.rows.size() == headerAndOneRow)
            table.rows.clear();
    }
    return tables;
}

QString contentionText(const QList<ContentionTable>& tables, int cells)
{
    const WordWrap wrap(cells);
    const QString indent = QStringLiteral("  ");

    QString text;
    for (const ContentionTable& table : tables) {
        text += u'\n' + wrap.line({}, table.heading);
        const int rowCells = cells == 0 ? 0 : std::max(cells - int(indent.size()), 1);
        if (!table.rows.isEmpty())
            text += indent + contentionRowLines(table, rowCells).join(u'\n' + indent) + u'\n';
        for (const QString& note : table.notes)
            text += wrap.line(indent, note);
    }
    return text;
}

} // namespace lockscope
