// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockorder.h"

#include "locks/suspicion.h"

#include <QtEndian>

#include <algorithm>
#include <cstring>

namespace lockscope {

namespace {

// Maps signed to unsigned without changing the order.
quint64 ordered(qint64 value) { return quint64(value) ^ (quint64(1) << 63); }

std::strong_ordering compareBytes(QByteArrayView a, QByteArrayView b)
{
    const qsizetype shared = qMin(a.size(), b.size());
    const int common = shared > 0 ? std::memcmp(a.data(), b.data(), size_t(shared)) : 0;
    return common != 0 ? common <=> 0 : a.size() <=> b.size();
}

// The longer it is held, the more.
quint64 heldRank(const LockRecord& record) { return ~ordered(record.heldSince().time_since_epoch().count()); }

// First those that never renewed, then by period; whoever is late comes last.
quint64 rhythmRank(const LockRecord& record)
{
    return record.extras->rhythm ? (quint64(record.extras->rhythm->overdue) << 33) + record.extras->rhythm->periodMs + 1
                                 : 0;
}

/// Locks that block clients are ordered by their score, and the others by severity alone, so that age decides among
/// them.
int urgencyRank(const LockRecord& record)
{
    const int severity = lockSeverity(record);
    return severity < 4 || !mayHaveProblem(record) ? severity : std::max(stuckScore(record), lowestBlockingScore - 1);
}

} // namespace

int lockSeverity(const LockRecord& lock)
{
    constexpr int noQuorum = 2;
    const int stuck = isPossible(lock) ? 0 : (stuckScore(lock) + 24) / 25;
    return lock.state == LockState::Minority ? std::max(stuck, noQuorum) : stuck;
}

std::optional<ProblemKind> lockProblem(const LockRecord& lock)
{
    if (!mayHaveProblem(lock))
        return std::nullopt;
    const Assessment verdict = assess(lock);
    return verdict.severity == TraceSeverity::Info || verdict.problem == ProblemKind::Misuse ? std::nullopt
                                                                                             : verdict.problem;
}

bool blocksClients(const LockRecord& lock) { return lockProblem(lock) && stuckScore(lock) >= lowestBlockingScore; }

quint64 textRank(QByteArrayView text)
{
    uchar head[8] = {};
    std::copy_n(text.data(), qMin<qsizetype>(8, text.size()), head); // an empty text may have no data at all
    return qFromBigEndian<quint64>(head);
}

bool LockOrder::isText() const
{
    return m_sort.column == LockColumn::Key || m_sort.column == LockColumn::Token || m_sort.column == LockColumn::Owner;
}

quint64 LockOrder::rank(const LockRecord& record) const
{
    switch (m_sort.column) {
    case LockColumn::State:
        return (quint64(urgencyRank(record)) << 56) | (heldRank(record) >> 8);
    case LockColumn::Key:
    case LockColumn::Token:
    case LockColumn::Owner:
        return textRank(text(record));
    case LockColumn::Family:
        return quint64(record.family);
    case LockColumn::Remaining:
        return ordered(record.deadline.time_since_epoch().count());
    case LockColumn::Held:
        return heldRank(record);
    case LockColumn::Renewals:
        return record.renewals;
    case LockColumn::Database:
        return ordered(record.database);
    case LockColumn::Rhythm:
        return rhythmRank(record);
    case LockColumn::Waiters:
        return ordered(record.extras->waiters);
    case LockColumn::Suspicion:
        return quint64(stuckScore(record));
    case LockColumn::Node:
        break;
    }
    return record.node;
}

QByteArray LockOrder::text(const LockRecord& record) const
{
    switch (m_sort.column) {
    case LockColumn::Key:
        return record.key;
    case LockColumn::Token:
        return record.hasToken ? record.token : QByteArray();
    case LockColumn::Owner:
        return !record.extras->owner.isEmpty() ? record.extras->owner.toUtf8()
            : record.hasToken                  ? record.token
                                               : QByteArray();
    default:
        return {};
    }
}

std::strong_ordering LockOrder::compareColumn(const LockRecord& a, const LockRecord& b) const
{
    const auto ascending = [&]() -> std::strong_ordering {
        switch (m_sort.column) {
        case LockColumn::Key:
            return compareBytes(a.key, b.key);
        case LockColumn::Token:
            return compareBytes(a.hasToken ? QByteArrayView(a.token) : QByteArrayView(),
                b.hasToken ? QByteArrayView(b.token) : QByteArrayView());
        case LockColumn::Owner:
            return compareBytes(text(a), text(b));
        default:
            return rank(a) <=> rank(b);
        }
    }();
    return m_sort.order == Qt::AscendingOrder ? ascending : 0 <=> ascending;
}

} // namespace lockscope
