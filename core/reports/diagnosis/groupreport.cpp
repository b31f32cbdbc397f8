// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/groupreport.h"

#include "assessment/holdage.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/cellwidth.h"
#include "base/text/plural.h"
#include "reports/facts/holdsteptext.h"

#include <QCoreApplication>

#include <ranges>

namespace lockscope {

namespace {

struct GroupText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr qsizetype mostJsonGroups = 100;
/// A longer name has a line of its own.
constexpr int widestGroupPattern = 40;
constexpr int longestGroupName = 1000;

bool isOtherGroup(const GroupSummary& group) { return group.pattern.isEmpty(); }

/// A semaphore follows the rules of a mutex, but is none.
QLatin1StringView groupRoleCell(const GroupSummary& group)
{
    return group.isSemaphore && group.role == LockRole::Mutex ? QLatin1StringView("semaphore")
                                                              : lockRoleName(group.role);
}

QString groupSpanCell(qint64 ms) { return ms < 0 ? QStringLiteral("-") : measuredLengthText(ms); }

QString longestHoldCell(const GroupSummary& group)
{
    const qint64 leastMs = std::max(group.oldestHoldMs, group.longestEndedMs);
    if (leastMs <= group.holdMaxMs)
        return groupSpanCell(group.holdMaxMs);

    // A finding and the account measure the same hold at slightly different times.
    const auto isLongest
        = [leastMs](qint64 ms) { return ms >= 0 && ms + threshold::currentEvidence.count() >= leastMs; };
    const HoldAge age { .length = Milliseconds(leastMs),
        .isProven = !isLongest(group.longestUnprovenMs),
        .isLastUse = isLongest(group.longestIdleMs) };
    if (age.isKnown())
        return holdAgeText(age, durationText);

    // A brief minimum says nothing about one hold's age, but it is the longest length seen among timed holds.
    return group.holdMaxMs >= 0 ? QStringLiteral("\u2265 ") + groupSpanCell(leastMs) : holdAgeText(age);
}

QStringList groupCells(const GroupSummary& group)
{
    const auto count = [](qint64 number) { return number < 0 ? QStringLiteral("?") : QString::number(number); };
    QString name = group.pattern.isEmpty() ? GroupText::tr("(other)") : displayText(group.pattern, longestGroupName);
    if (group.database != 0)
        name = GroupText::tr("%1 (db %2)").arg(name, QString::number(group.database));
    const QString bound = group.areCountsMinimums && group.acquisitions >= 0 ? QStringLiteral("\u2265 ") : QString();
    const bool isWaitUnknown = group.waitTotalMs < 0 || group.waitBound == WaitBound::AtLeast;
    return { name, groupRoleCell(group), count(group.held), bound + count(group.acquisitions),
        groupSpanCell(group.holdP50Ms), longestHoldCell(group), count(group.refusals),
        group.waitTotalMs > 0 ? waitFigureText(WaitFigure::Time, double(group.waitTotalMs), group.waitBound)
                              : count(isWaitUnknown ? -1 : 0) };
}

} // namespace

void writeGroups(JsonWriter& json, const QList<GroupSummary>& related, const QList<GroupSummary>& unrelated,
    const QList<FactSheet>& sheets)
{
    struct Listed : GroupSummary {
        bool isRelated = true;
    };
    QList<Listed> groups;
    for (const QList<GroupSummary>* part : { &related, &unrelated }) {
        for (const GroupSummary& group : *part)
            groups.append({ group, part == &related });
    }
    std::ranges::stable_sort(
        groups, {}, [](const GroupSummary& group) { return std::min(group.result, GroupResult::Working); });
    const auto write = [&json](const char* name, qint64 value) {
        json.field(name, value < 0 ? std::nullopt : std::optional(value));
    };
    QList<Listed> listed = groups.mid(0, mostJsonGroups);
    // The entry `other` is all that shows that the limit of groups was reached.
    if (const auto other = std::ranges::find_if(groups, isOtherGroup);
        other - groups.begin() >= listed.size() && other != groups.end())
        listed.last() = *other;
    json.objects("groups", listed, [&](const Listed& group) {
        json.field("pattern", isOtherGroup(group) ? QStringLiteral("other") : utf8OrDisplayText(group.pattern));
        write("db", group.database);
        json.field("related", group.isRelated);
        json.field("result", groupResultName(group.result));
        json.fieldOrNull(
            "reason", group.result == GroupResult::Unverified ? leadReasonName(group.lead.cause) : QLatin1StringView());
        json.fieldOrNull("name", group.result == GroupResult::Unverified ? group.lead.name : QString());
        json.array("keys", group.keys | std::views::transform(utf8OrDisplayText) | std::ranges::to<QStringList>());
        json.field("role", lockRoleName(group.role));
        json.field("role_source", roleSourceName(group.roleSource));
        json.field("semaphore", group.isSemaphore);
        write("held", group.held);
        write("oldest_hold_ms", group.oldestHoldMs);
        write("acquisitions", group.acquisitions);
        write("releases", group.releases);
        write("expiries", group.expiries);
        const bool isCounted = group.acquisitions >= 0;
        write("found", isCounted ? group.found : -1);
        write("overwritten", group.overwritten);
        write("removed", group.removed);
        write("unknown_endings", isCounted ? group.unknownEndings : -1);
        write("ongoing", isCounted ? group.ongoing : -1);
        write("refusals", group.refusals);
        write("failed_commands", group.failedCommands);
        write("hold_p50_ms", group.holdP50Ms);
        write("hold_p99_ms", group.holdP99Ms);
        write("hold_max_ms", group.holdMaxMs);
        write("wait_total_ms", group.waitTotalMs);
        write("wait_max_ms", group.waitMaxMs);
        writeHoldSteps(json, findFactSheet(sheets, group.database, group.keys.value(0)), shownHoldOf(group));
    });
    write("group_count", groups.size());
}

QStringList alignedLines(QList<QStringList> rows, int widestName)
{
    QList<int> widths(rows.first().size());
    for (const QStringList& row : std::as_const(rows)) {
        for (qsizetype i = cellWidth(row.first()) > widestName ? 1 : 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], cellWidth(row[i]));
    }
    QStringList lines;
    for (QStringList& row : rows) {
        if (cellWidth(row.first()) > widestName)
            lines += std::exchange(row.first(), {});
        QString line;
        for (qsizetype i = 0; i < row.size(); ++i)
            line += row[i] + QString(i + 1 < row.size() ? widths[i] - cellWidth(row[i]) + 2 : 0, u' ');
        lines += line;
    }
    return lines;
}

QStringList groupTable(const QList<GroupSummary>& groups, qsizetype most)
{
    if (groups.isEmpty())
        return {};
    QList<QStringList> rows { { GroupText::tr("GROUP"), GroupText::tr("ROLE"), GroupText::tr("HELD"),
        GroupText::tr("ACQUIRED"), GroupText::tr("USUAL"), GroupText::tr("LONGEST"), GroupText::tr("REFUSED"),
        GroupText::tr("WAITED") } };
    for (const GroupSummary& group : groups.mid(0, most))
        rows.append(groupCells(group));
    QStringList lines = alignedLines(rows, widestGroupPattern);
    if (groups.size() > most)
        lines += GroupText::tr("%n more groups are not shown.", nullptr, pluralCount(groups.size() - most));
    if (std::ranges::any_of(groups, isOtherGroup))
        lines
            += GroupText::tr("Groups beyond the first %1 are counted together as other.").arg(LockAccount::mostGroups);
    return lines;
}

} // namespace lockscope
