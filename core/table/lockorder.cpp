// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockorder.h"

#include "assessment/suspicions.h"

#include <QtEndian>

#include <algorithm>
#include <cstring>

namespace lockscope {

namespace {

std::strong_ordering compareBytes(QByteArrayView a, QByteArrayView b)
{
    const qsizetype shared = qMin(a.size(), b.size());
    const int common = shared > 0 ? std::memcmp(a.data(), b.data(), size_t(shared)) : 0;
    return common != 0 ? common <=> 0 : a.size() <=> b.size();
}

} // namespace

int lockSeverity(const LockRecord& lock) { return lockSeverity(lock, stuckScore(lock)); }

int lockSeverity(const LockRecord& lock, int score)
{
    constexpr int noQuorum = 2;
    const int stuck = isPossible(lock) ? 0 : (score + 24) / 25;
    return lock.state == LockState::Minority ? std::max(stuck, noQuorum) : stuck;
}

std::optional<ProblemKind> lockProblem(const LockRecord& lock)
{
    if (!mayHaveProblem(lock))
        return std::nullopt;
    const Assessment verdict = assess(lock);
    const bool isAboutEarlierHolds = verdict.problem == ProblemKind::Misuse || verdict.problem == ProblemKind::Lost;
    return verdict.isWarning() && !isAboutEarlierHolds ? verdict.problem : std::nullopt;
}

bool blocksClients(const LockRecord& lock) { return lockProblem(lock) && stuckScore(lock) >= lowestBlockingScore; }

quint64 textRank(QByteArrayView text)
{
    uchar head[8] = {};
    std::copy_n(text.data(), qMin<qsizetype>(8, text.size()), head); // an empty text may have no data at all
    return qFromBigEndian<quint64>(head);
}

quint64 LockOrder::rank(const LockRecord& record) const
{
    if (isText())
        return textRank(text(record));
    const quint64 prominence = m_prominence ? quint64(m_prominence->of(record.id.slot)) : 0;
    return m_spec->rank(record) | (prominence << stateProminenceBit);
}

std::strong_ordering LockOrder::compareColumn(const LockRecord& a, const LockRecord& b) const
{
    const auto ascending = [&]() -> std::strong_ordering {
        // Keys and tokens are compared in place, because even a shared copy costs two atomic operations.
        switch (m_sort.column) {
        case LockColumn::Key:
            return compareBytes(a.key, b.key);
        case LockColumn::Token:
            return compareBytes(a.hasToken ? QByteArrayView(a.token) : QByteArrayView(),
                b.hasToken ? QByteArrayView(b.token) : QByteArrayView());
        default:
            return isText() ? compareBytes(text(a), text(b)) : rank(a) <=> rank(b);
        }
    }();
    return m_sort.order == Qt::AscendingOrder ? ascending : 0 <=> ascending;
}

} // namespace lockscope
