// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/locktext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/output/clitext.h"
#include "locks/status/coverage.h"
#include "locks/status/databasechoice.h"
#include "locks/status/omissiontext.h"
#include "locks/status/scantext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int longestKeyText = 120;
constexpr int longestTokenText = 44;

} // namespace

QString columnTitle(LockColumn column, bool isOnTerminal)
{
    const LockColumnSpec& spec = lockColumnSpec(column);
    return Cli::tr(isOnTerminal && spec.terminalHeader ? spec.terminalHeader : spec.header);
}

LockCellStyle textCellStyle()
{
    return { longestKeyText, longestTokenText, [](Milliseconds time) { return durationText(time); },
        QStringLiteral("-"), Cli::tr("no TTL"), QStringLiteral("\u2265 ") };
}

QString columnText(const LockRecord& record, LockColumn column, const WatchStatus& status, SteadyTime now)
{
    static const LockCellStyle style = textCellStyle();
    return lockCell(record, column, style, now, status.nodeName(record.node));
}

QString ownerHintsText(const QList<OwnerHint>& hints)
{
    QStringList parts;
    for (const OwnerHint& hint : hints)
        parts << QString::fromUtf8(hint.name) + QLatin1Char(' ') + hint.value;
    return displayText(parts.join(QStringLiteral(", ")).toUtf8());
}

QString fitted(const QString& text, int cells, bool rightAligned)
{
    const int width = cellWidth(text);
    if (width <= cells) {
        const QString blanks(cells - width, QLatin1Char(' '));
        return rightAligned ? QString(blanks + text) : QString(text + blanks);
    }
    QString cut;
    int used = 0;
    for (const uint c : text.toUcs4()) {
        if (used + cellsOf(c) > cells - 1)
            break;
        used += cellsOf(c);
        const char32_t point = c;
        cut += QString::fromUcs4(&point, 1);
    }
    return cut + QChar(0x2026) + QString(std::max(0, cells - 1 - used), QLatin1Char(' '));
}

QString completenessText(const WatchStatus& status, qsizetype locks, const std::optional<BlindSpot>& more)
{
    const Completeness& whole = status.completeness;
    const QString count = foundText(status, locks);
    if (status.hidingTrouble() && whole.completedAt)
        return Cli::tr("PARTIAL: %1 on this server, and possibly more on other servers; %2 keys scanned in %3", nullptr,
            pluralCount(whole.keysScanned))
            .arg(count)
            .arg(whole.keysScanned)
            .arg(durationText(whole.passTime));
    if (!whole.complete && !whole.haveSlotsMoved && !coverageOf(status).has(BlindSpot::Kind::UnreachableNode)) {
        return Cli::tr("PARTIAL: %1 so far, %2 of about %3 keys scanned", nullptr, pluralCount(whole.keysExpected))
            .arg(count)
            .arg(whole.keysScanned)
            .arg(whole.keysExpected);
    }
    const int scanned = pluralCount(whole.keysScanned);
    Coverage coverage = coverageOf(status);
    if (more)
        coverage.add(*more);
    const QString keys = QString::number(whole.keysScanned);
    if (coverage.isComplete())
        return Cli::tr("%1, complete: %2 keys scanned in %3", nullptr, scanned)
            .arg(count, keys, durationText(whole.passTime));
    return Cli::tr("PARTIAL: %1; %2 keys scanned in %3; %4", nullptr, scanned)
        .arg(count, keys, durationText(whole.passTime), coverage.summary());
}

QString scanSourceText(const WatchStatus& status)
{
    const QString text = scanSummary(status);
    return text.isEmpty() ? text : QStringLiteral(" - ") + text;
}

QString nodesText(const WatchStatus& status)
{
    return Cli::tr("%1 of %2 masters up", nullptr, pluralCount(status.memberCount()))
        .arg(status.membersUp())
        .arg(status.memberCount());
}

QString serverText(const WatchStatus& status)
{
    QStringList names;
    for (const NodeStatus& node : status.nodes) {
        if (node.isMember)
            names += node.name;
    }
    // The nodes behind one tunnel share its route, which the last name shows.
    const qsizetype routeAt = names.isEmpty() ? -1 : names.last().indexOf(u" via ");
    for (qsizetype i = 0; routeAt >= 0 && i + 1 < names.size(); ++i) {
        if (names[i].endsWith(names.last().sliced(routeAt)))
            names[i].chop(names.last().size() - routeAt);
    }
    const DatabaseChoice databases { false,
        status.databases.isEmpty() ? QList<qint32> { status.database } : status.databases };
    QString text
        = QStringLiteral("%1 %2 %3 %4 db %5")
              .arg(names.join(QLatin1Char(',')), QString::fromUtf8(status.serverFlavour),
                  QString::fromUtf8(status.serverVersion), QString::fromUtf8(status.roleName()), databases.text());
    if (status.memberCount() > 1)
        text += QStringLiteral(" - ") + nodesText(status);
    return text;
}

} // namespace lockscope::cli
