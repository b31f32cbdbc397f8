// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockcolumn.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "assessment/holderidentity.h"
#include "assessment/ledger/processlabels.h"
#include "assessment/suspiciontext.h"
#include "assessment/unconfirmedblocking.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "families/model/serialisedtext.h"
#include "table/lockorder.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

using ColumnCell = LockColumnSpec::Cell;

QString stateCellValue(const ColumnCell& cell)
{
    QString text = lockStateName(cell.lock.state);
    if (const LockVotes* votes = cell.lock.extras->votes.get()) {
        text += QStringLiteral(" %1/%2").arg(votes->winning).arg(votes->byNode.size());
        if (votes->isSplit)
            text += u' ' + QCoreApplication::translate("lockscope::LockColumns", "split");
    }
    return text;
}

QString otherHoldersSuffix(const LockRecord& lock)
{
    const quint64 count = lock.extras->holders ? holderCountOf(lock) : 1;
    return count > 1 ? QStringLiteral(" +%1").arg(count - 1) : QString();
}

/// The first holder's token, its number of re-entries, and the number of other holders.
QString tokenCellValue(const ColumnCell& cell)
{
    const LockRecord& lock = cell.lock;
    QString text = lock.hasToken ? displayToken(lock.token, cell.style.longestHolder) : cell.style.unknown;
    if (const auto& holders = lock.extras->holders; holders && !holders->empty() && holders->front().count != 1)
        text += QStringLiteral(" \u00d7%1").arg(holders->front().count);
    return text + otherHoldersSuffix(lock);
}

QString ownerCellValue(const ColumnCell& cell)
{
    // The token of a queue is that of its first waiter.
    if (isKeyWithoutHolder(cell.lock))
        return QCoreApplication::translate("lockscope::Assessment", "no holder");

    const QString owner
        = displayText(labelledHolder(cell.lock, ownerWithoutPort(cell.lock)).toUtf8(), cell.style.longestHolder);
    if (!cell.style.showsTokenAsOwner)
        return owner;
    return owner.isEmpty() ? tokenCellValue(cell) : QString(owner + otherHoldersSuffix(cell.lock));
}

QString remainingCellValue(const ColumnCell& cell)
{
    if (!cell.lock.hasDeadline())
        return cell.style.noTtl;
    return cell.lock.hasUnknownEnd(cell.now) ? cell.style.unknown : cell.style.duration(cell.lock.remaining(cell.now));
}

QString heldCellValue(const ColumnCell& cell)
{
    const HoldAge age = shownAgeOf(cell.lock, cell.now);
    return age.isKnown() ? holdAgeText(age, cell.style.duration) : holdAgeText(age);
}

QString waitersCellValue(const ColumnCell& cell)
{
    if (cell.lock.extras->waiters < 0)
        return cell.style.unknown;
    if (cell.style.namesRefusals && cell.lock.extras->evidence && assess(cell.lock).isOnlyRefused())
        return QCoreApplication::translate("lockscope::LockColumns", "refused");

    const QString count = QString::number(cell.lock.extras->waiters);
    return isWaiterCountExact(cell.lock) ? count : QString(cell.style.atLeast + count);
}

QByteArray tokenSortText(const LockRecord& lock) { return lock.hasToken ? lock.token : QByteArray(); }

QByteArray ownerSortText(const LockRecord& lock)
{
    return lock.extras->owner.isEmpty() ? tokenSortText(lock) : ownerWithoutPort(lock).toUtf8();
}

// Maps signed to unsigned without changing the order.
quint64 ordered(qint64 value) { return quint64(value) ^ (quint64(1) << 63); }

// Each report of a trace estimates the start of a hold again, and may rest on an idle time in whole seconds.
constexpr quint64 heldRankTolerance = SteadyTime::duration(std::chrono::seconds(2)).count();

// The longer it is held, the more.
quint64 heldRank(const LockRecord& record) { return ~ordered(holdStartOf(record).time_since_epoch().count()); }

// First those that never renewed, then by period; whoever is late comes last.
quint64 rhythmRank(const LockRecord& record)
{
    return record.extras->rhythm ? (quint64(record.extras->rhythm->overdue) << 33) + record.extras->rhythm->periodMs + 1
                                 : 0;
}

/// Locks that block clients are ordered by their score, and the others by severity alone, so that age decides among
/// them. Locks that are only possibly blocking stand in between.
int urgencyRank(const LockRecord& record)
{
    const int score = stuckScore(record);
    const int severity = lockSeverity(record, score);
    if (severity < 4 || !mayHaveProblem(record))
        return severity;
    if (score < lowestBlockingScore)
        return severity + 1;
    if (!isBlockingUnconfirmed(record, assess(record)))
        return score;
    return lowestBlockingScore - (score > lowestBlockingScore ? 1 : 2);
}

constexpr int droppedAgeBits = 64 - stateProminenceBit;

quint64 stateRank(const LockRecord& record)
{
    return (quint64(urgencyRank(record)) << (stateProminenceBit + 2)) | (heldRank(record) >> droppedAgeBits);
}

constexpr auto lockColumnSpecs = std::to_array<LockColumnSpec>({
    { .column = LockColumn::State,
        .id = "state",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "STATE"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "State"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns",
            "The lock's state. This column sorts by severity. Locks with waiters and small groups come next."),
        .window = { 24, 19 },
        .terminal = { 11, 0 },
        .value = stateCellValue,
        .rank = stateRank,
        .rankTolerance = heldRankTolerance >> droppedAgeBits },
    { .column = LockColumn::Key,
        .id = "key",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "KEY"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Key"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The lock's key in Redis. This column sorts in byte order."),
        .window = { 34, 24 },
        .terminal = { 0, 4 },
        .value = [](const ColumnCell& cell) { return displayText(cell.lock.key, cell.style.longestKey); },
        .sortText = [](const LockRecord& lock) { return lock.key; } },
    { .column = LockColumn::Family,
        .id = "family",
        .alias = "library",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "FAMILY"),
        .terminalHeader = QT_TRANSLATE_NOOP("lockscope::Cli", "LIBRARY"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Library"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The lock library that Lockscope detected."),
        .window = { 14, 10 },
        .terminal = { 14, 0 },
        .value = [](const ColumnCell& cell) -> QString { return FamilyRegistry::instance().name(cell.lock.family); },
        .rank = [](const LockRecord& lock) { return quint64(lock.family); } },
    { .column = LockColumn::Token,
        .id = "token",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "TOKEN"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Token"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The value that identifies the lock's holder."),
        .window = { 22, 12 },
        .terminal = { 0, 3 },
        .value = tokenCellValue,
        .sortText = tokenSortText },
    { .column = LockColumn::Owner,
        .id = "owner",
        .alias = "holder",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "OWNER"),
        .terminalHeader = QT_TRANSLATE_NOOP("lockscope::Cli", "HOLDER"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Holder"),
        .tip
        = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The host, process or name found in the token or by a trace."),
        .window = { 32, 16 },
        .terminal = { 0, 3 },
        .value = ownerCellValue,
        .sortText = ownerSortText },
    { .column = LockColumn::Remaining,
        .id = "remaining",
        .alias = "ttl",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "REMAINING"),
        .terminalHeader = QT_TRANSLATE_NOOP("lockscope::Cli", "TTL"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "TTL"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns",
            "The remaining TTL. This column sorts by expiry time, and locks without a TTL come last."),
        .isNumber = true,
        .window = { 20, 13 },
        .terminal = { 9, 0 },
        .value = remainingCellValue,
        .rank = [](const LockRecord& lock) { return ordered(lock.deadline.time_since_epoch().count()); } },
    { .column = LockColumn::Held,
        .id = "held",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "HELD"),
        .terminalHeader = QT_TRANSLATE_NOOP("lockscope::Cli", "HELD FOR"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Held for"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns",
            "Time since the lock was acquired. The ≥ sign means that the lock was already held when Lockscope started "
            "watching. The ≤ sign marks an upper bound, and ~ marks an estimate, which + extends to \"or much "
            "longer\". If the age is unknown, \"idle\" gives the time since the key was last used."),
        .isNumber = true,
        .window = { 15, 14 },
        .terminal = { 15, 0 }, // idle 100 d 04 h
        .value = heldCellValue,
        .rank = heldRank,
        .rankTolerance = heldRankTolerance },
    { .column = LockColumn::Renewals,
        .id = "renewals",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "RENEWALS"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Renewals"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The number of renewals observed for the current holder."),
        .isNumber = true,
        .window = { 10, 9 },
        .terminal = { 8, 0 },
        .value = [](const ColumnCell& cell) { return QString::number(cell.lock.renewals); },
        .rank = [](const LockRecord& lock) { return quint64(lock.renewals); } },
    { .column = LockColumn::Database,
        .id = "database",
        .alias = "db",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "DB"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "DB"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The Redis database number."),
        .isNumber = true,
        .window = { 5, 5 },
        .terminal = { 3, 0 },
        .value = [](const ColumnCell& cell) { return QString::number(cell.lock.database); },
        .rank = [](const LockRecord& lock) { return ordered(lock.database); } },
    { .column = LockColumn::Node,
        .id = "node",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "NODE"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Node"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns", "The server that stores the lock."),
        .window = { 22, 12 },
        .terminal = { 21, 0 },
        .value = [](const ColumnCell& cell) { return cell.node; },
        .rank = [](const LockRecord& lock) { return quint64(lock.node); } },
    { .column = LockColumn::Rhythm,
        .id = "rhythm",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "RHYTHM"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Renewal interval"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns",
            "The renewal interval and the number of missed renewals. Sorting by this column lists overdue locks "
            "first."),
        .window = { 20, 14 },
        .terminal = { 22, 0 },
        .value = [](const ColumnCell& cell) { return rhythmText(cell.lock, cell.now); },
        .rank = rhythmRank },
    { .column = LockColumn::Waiters,
        .id = "waiters",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "WAITERS"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Waiters"),
        .tip = QT_TRANSLATE_NOOP(
            "lockscope::LockColumns", "The number of waiters, if the library makes this information available."),
        .isNumber = true,
        .window = { 8, 8 },
        .terminal = { 7, 0 },
        .value = waitersCellValue,
        .rank = [](const LockRecord& lock) { return ordered(lock.extras->waiters); } },
    { .column = LockColumn::Suspicion,
        .id = "suspicion",
        .header = QT_TRANSLATE_NOOP("lockscope::Cli", "SCORE"),
        .terminalHeader = QT_TRANSLATE_NOOP("lockscope::Cli", "SUSPICION"),
        .title = QT_TRANSLATE_NOOP("lockscope::LockColumns", "Stuck score"),
        .tip = QT_TRANSLATE_NOOP("lockscope::LockColumns",
            "A score from 0 to 100 that shows how likely the lock is to be stuck. This column sorts by score."),
        .isNumber = true,
        .window = { 24, 16 },
        .terminal = { 9, 0 },
        .value = [](const ColumnCell& cell) { return QString::number(stuckScore(cell.lock)); },
        .rank = [](const LockRecord& lock) { return quint64(stuckScore(lock)); } },
});

constexpr bool hasOneRowPerColumn()
{
    int index = 0;
    for (const LockColumnSpec& spec : lockColumnSpecs) {
        if (spec.column != LockColumn(index++))
            return false;
    }
    return index == lockColumnCount;
}
static_assert(hasOneRowPerColumn(), "Each LockColumn needs one row, in the order of the enumeration");

} // namespace

const LockColumnSpec& lockColumnSpec(LockColumn column) { return lockColumnSpecs[size_t(column)]; }

std::optional<LockColumn> lockColumnByName(QStringView name)
{
    const auto isName
        = [name](const char* word) { return word && name.compare(QLatin1StringView(word), Qt::CaseInsensitive) == 0; };
    for (const LockColumnSpec& spec : lockColumnSpecs) {
        if (isName(spec.id) || isName(spec.alias))
            return spec.column;
    }
    return std::nullopt;
}

QStringList lockColumnNames()
{
    QStringList ids;
    QStringList aliases;
    for (const LockColumnSpec& spec : lockColumnSpecs) {
        ids += QString::fromLatin1(spec.id);
        if (spec.alias)
            aliases += QString::fromLatin1(spec.alias);
    }
    return ids + aliases;
}

QString lockCell(
    const LockRecord& lock, LockColumn column, const LockCellStyle& style, SteadyTime now, const QString& node)
{
    return lockColumnSpec(column).value({ lock, style, now, node });
}

} // namespace lockscope
