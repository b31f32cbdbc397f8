// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/holdercensus.h"

#include "families/model/ownerhints.h"
#include "operations/release/batchholders.h"

#include <algorithm>

namespace lockscope {

namespace {

QList<ReleaseCandidate> holderCensusCandidates(const LockRows& rows)
{
    constexpr quint32 sliceSize = 512;
    QList<SharedLock> notable;
    QList<SharedLock> others;
    for (quint32 begin = 0, end = 1; begin < end; begin += sliceSize) {
        const auto reading = rows.lockForReading();
        end = rows.slotEnd();
        for (quint32 slot = begin; slot < std::min(end, begin + sliceSize); ++slot) {
            const SharedLock& lock = rows.shared(slot);
            if (!lock)
                continue;
            if (QList<SharedLock>& kind = mayHaveProblem(*lock) ? notable : others;
                kind.size() < HolderCensus::mostLocks)
                kind += lock;
        }
    }

    notable += others.mid(0, HolderCensus::mostLocks - notable.size());
    QList<ReleaseCandidate> candidates(notable.size());
    for (qsizetype index = 0; index < notable.size(); ++index)
        candidates[index].seen = *notable.at(index);
    return candidates;
}

} // namespace

void assessHolders(HolderCensus& census)
{
    QList<ReleaseCandidate> candidates = holderCensusCandidates(*census.rows);
    const BatchHolders holders(candidates);

    auto result = std::make_shared<HolderRows>();
    for (const HolderGroup& group : holders.groups()) {
        const ReleaseCandidate& first = candidates.at(group.locks.constFirst());
        ListGroup row = listGroupOf(first.seen, ListGrouping::Holder);
        row.state = group.state;
        if (!row.name.startsWith(processKeyPrefix))
            row.stoppedAt = verdictOfCandidate(first).commonStopAt;

        const QString process = QString::fromUtf8(group.process.mid(processKeyPrefix.size()));
        result->rows.insert(row, { group.name.isEmpty() ? process : group.name, group.evidence });
        for (const qsizetype index : group.locks) {
            const LockRecord& lock = candidates.at(index).seen;
            result->members.insert(lock.id, { lock.token, row });
        }
    }
    census.result = std::move(result);
}

} // namespace lockscope
