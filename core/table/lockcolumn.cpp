// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockcolumn.h"

#include "assessment/assessment.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "locks/lockage.h"
#include "locks/suspicion.h"

#include <QCoreApplication>

#include <array>

namespace lockscope {

namespace {

constexpr auto lockColumnSpecs = std::to_array<LockColumnSpec>({
    { LockColumn::State, "state", nullptr, false },
    { LockColumn::Key, "key", nullptr, false },
    { LockColumn::Family, "family", nullptr, false },
    { LockColumn::Token, "token", nullptr, false },
    { LockColumn::Owner, "owner", nullptr, false },
    { LockColumn::Remaining, "remaining", "ttl", true },
    { LockColumn::Held, "held", nullptr, true },
    { LockColumn::Renewals, "renewals", nullptr, true },
    { LockColumn::Database, "database", "db", true },
    { LockColumn::Node, "node", nullptr, false },
    { LockColumn::Rhythm, "rhythm", nullptr, false },
    { LockColumn::Waiters, "waiters", nullptr, true },
    { LockColumn::Suspicion, "suspicion", nullptr, true },
});
static_assert(coversLockColumns(lockColumnSpecs));

QString stateCellValue(const LockRecord& lock)
{
    QString text = lockStateName(lock.state);
    if (const LockVotes* votes = lock.extras->votes.get()) {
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
QString tokenCellValue(const LockRecord& lock, const LockCellStyle& style)
{
    QString text = lock.hasToken ? displayText(lock.token, style.longestHolder) : style.unknown;
    if (const auto& holders = lock.extras->holders; holders && !holders->empty() && holders->front().count != 1)
        text += QStringLiteral(" \u00d7%1").arg(holders->front().count);
    return text + otherHoldersSuffix(lock);
}

QString ownerCellValue(const LockRecord& lock, const LockCellStyle& style)
{
    const QString owner = displayText(lock.extras->owner.toUtf8(), style.longestHolder);
    if (!style.showsTokenAsOwner)
        return owner;
    return owner.isEmpty() ? tokenCellValue(lock, style) : QString(owner + otherHoldersSuffix(lock));
}

QString heldCellValue(const LockRecord& lock, const LockCellStyle& style, SteadyTime now)
{
    const HeldBound bound = lock.heldBound(now);
    const QString age = style.duration(lock.heldFor(now)) + heldMark(lock);
    return bound == HeldBound::Exact ? age
                                     : QString((bound == HeldBound::AtLeast ? style.atLeast : style.atMost) + age);
}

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
    switch (column) {
    case LockColumn::State:
        return stateCellValue(lock);
    case LockColumn::Key:
        return displayText(lock.key, style.longestKey);
    case LockColumn::Family:
        return FamilyRegistry::instance().name(lock.family);
    case LockColumn::Token:
        return tokenCellValue(lock, style);
    case LockColumn::Owner:
        return ownerCellValue(lock, style);
    case LockColumn::Remaining:
        if (!lock.hasDeadline())
            return style.noTtl;
        return lock.hasUnknownEnd(now) ? style.unknown : style.duration(lock.remaining(now));
    case LockColumn::Held:
        return heldCellValue(lock, style, now);
    case LockColumn::Renewals:
        return QString::number(lock.renewals);
    case LockColumn::Database:
        return QString::number(lock.database);
    case LockColumn::Rhythm:
        return rhythmText(lock, now);
    case LockColumn::Waiters:
        return lock.extras->waiters < 0 ? style.unknown : QString::number(lock.extras->waiters);
    case LockColumn::Suspicion:
        return QString::number(stuckScore(lock));
    case LockColumn::Node:
        break;
    }
    return node;
}

} // namespace lockscope
