// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/contentionreport.h"

#include "assessment/advice/contentioncause.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "families/lockrole.h"
#include "locks/evidence/tracereport.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/wordwrap.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct ContentionText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Contention)
};

QString contentionJsonText(const QByteArray& bytes)
{
    return isUtf8(bytes) ? QString::fromUtf8(bytes) : displayText(bytes);
}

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
}

void writeContentionGroup(JsonWriter& json, const ContentionGroup& group)
{
    json.beginObject();
    json.field("group", contentionJsonText(group.pattern));
    json.field("db", group.database);
    json.field("key_count", group.keyCount);
    json.field("top_key", contentionJsonText(group.topKey.key));
    writeContentionFigures(json, group.figures);

    json.fieldOrNull("cause", contentionCauseName(group.cause));
    json.fieldOrNull("explanation", group.explanation);
    json.fieldOrNull("fix", group.nextStep);

    json.beginArray("hosts");
    for (const ContentionClient& host : group.hosts) {
        json.beginObject();
        json.field("host", contentionJsonText(host.who.ip()));
        json.fieldOrNull("name", host.who.host.isEmpty() ? contentionJsonText(host.who.name) : host.who.host);
        writeContentionFigures(json, host.figures);
        json.endObject();
    }
    json.endArray();
    json.field("more_hosts", group.hasMoreHosts);
    json.endObject();
}

QStringList contentionRow(const ContentionClient& client, const ContentionGroup& group)
{
    const ContentionFigures& own = client.figures;
    const QString none = QStringLiteral("-");
    const qint64 percent
        = qRound64(100 * double(own.allHeldMs()) / double(std::max<qint64>(group.figures.allHeldMs(), 1)));
    const QString held = QStringLiteral("%1 (%2%)").arg(contentionSpanText(own.allHeldMs()), QString::number(percent));

    return { client.name(), QString::number(own.holds), own.holds > 0 ? contentionSpanText(own.holdP50Ms) : none,
        own.holds + own.allHeldMs() > 0 ? held : none, QString::number(own.waits),
        own.waits > 0 ? waitedTimeText(own) : none, QString::number(own.refusals) };
}

ContentionTable contentionTableOf(const ContentionGroup& group, qsizetype mostClients)
{
    ContentionTable table;
    table.heading = ContentionText::tr("Waits for %1: %2 in total, at most %3 at a time")
                        .arg(tracedKeyText(group.database, group.keyCount == 1 ? group.topKey.key : group.pattern),
                            waitedTimeText(group.figures), contentionSpanText(group.figures.waitMaxMs));

    table.rows.append({ ContentionText::tr("CLIENT"), ContentionText::tr("HOLDS"), ContentionText::tr("USUAL"),
        ContentionText::tr("TIME HELD"), ContentionText::tr("WAITS"), ContentionText::tr("WAITED"),
        ContentionText::tr("REFUSED") });
    for (qsizetype i = 0; i < std::min(group.clients.size(), mostClients); ++i)
        table.rows.append(contentionRow(group.clients[i], group));

    const qint64 omitted = group.clients.size() - mostClients;
    if (group.hasMoreHosts)
        table.notes += ContentionText::tr("More clients are not shown.");
    else if (omitted > 0)
        table.notes += ContentionText::tr("%n more clients are not shown.", nullptr, pluralCount(omitted));

    if (group.cause != ContentionCause::None)
        table.notes += group.explanation + u' ' + group.nextStep;
    return table;
}

} // namespace

void writeContention(JsonWriter& json, const Contention& contention)
{
    json.beginArray("contention");
    for (const ContentionGroup& group : contention.groups)
        writeContentionGroup(json, group);
    json.endArray();
    json.field("omitted_contention", contention.omittedGroups);
}

QList<ContentionTable> contentionTables(const Contention& contention, bool isFull)
{
    const qsizetype mostGroups = isFull ? 20 : 3;
    const qsizetype mostClients = isFull ? 20 : 5;

    QList<ContentionTable> tables;
    qint64 omitted = 0;
    for (const ContentionGroup& group : contention.groups) {
        if (group.cause == ContentionCause::None && (group.figures.waitedMs == 0 || group.isThrottle))
            continue;

        if (tables.size() < mostGroups)
            tables.append(contentionTableOf(group, mostClients));
        else
            ++omitted;
    }

    if (omitted > 0) {
        tables.last().notes
            += ContentionText::tr("The JSON output has %n more groups with waits.", nullptr, pluralCount(omitted));
    }
    return tables;
}

QString waitedTimeText(const ContentionFigures& figures)
{
    QString span = contentionSpanText(figures.waitedMs);
    if (figures.bound == WaitBound::Exact)
        return span;
    return (figures.bound == WaitBound::About ? QStringLiteral("\u2248 ") : QStringLiteral("\u2265 ")) + span;
}

QStringList contentionRowLines(const ContentionTable& table)
{
    // With the other columns, this fits 80 cells.
    constexpr int widestClient = 22;
    return alignedLines(table.rows, widestClient);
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
        if (!table.rows.isEmpty())
            text += indent + contentionRowLines(table).join(u'\n' + indent) + u'\n';
        for (const QString& note : table.notes)
            text += wrap.line(indent, note);
    }
    return text;
}

} // namespace lockscope
