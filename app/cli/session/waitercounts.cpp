// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/waitercounts.h"

#include "base/text/plural.h"
#include "cli/session/session.h"
#include "families/familyregistry.h"
#include "table/filtersyntax.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

/// Each count is an inspection of several commands. These two limits bound the load and the time.
constexpr size_t mostWaiterCounts = 5000;
constexpr size_t waiterCountsAtOnce = 25;

bool usesWaiters(const TableChoice& choice)
{
    return (choice.sort && choice.sort->column == LockColumn::Waiters)
        || std::ranges::count(choice.columns, LockColumn::Waiters) > 0
        || std::ranges::count(parseFilterClauses(choice.typedFilter), FilterField::Waiters, &FilterClause::field) > 0;
}

/// The locks whose library stores waiters and that have no count, the oldest first.
std::vector<SharedLock*> uncountedLocks(LockSnapshot& snapshot)
{
    std::vector<SharedLock*> locks;
    for (SharedLock& lock : snapshot.locks) {
        if (lock->extras->waiters < 0 && lock->family != FamilyId::None
            && FamilyRegistry::instance().family(lock->family).waiters(lock->key).kind != WaiterSource::Kind::None)
            locks.push_back(&lock);
    }
    std::ranges::sort(locks, {}, [](const SharedLock* lock) { return (*lock)->heldSince(); });
    locks.resize(std::min(locks.size(), mostWaiterCounts));
    return locks;
}

} // namespace

Status countWaitersIfUsed(Session& session, const TableChoice& choice, LockSnapshot& snapshot)
{
    if (!usesWaiters(choice))
        return {};
    const std::vector<SharedLock*> locks = uncountedLocks(snapshot);
    bool isAnswering = true;
    for (size_t first = 0; first < locks.size() && isAnswering; first += waiterCountsAtOnce) {
        std::vector<QFuture<Result<LockInspection>>> asked;
        for (size_t i = first; i < std::min(first + waiterCountsAtOnce, locks.size()); ++i)
            asked.push_back(session.deployment().inspect({ (*locks[i])->key, { (*locks[i])->database, {} } }));
        for (size_t i = 0; i < asked.size(); ++i) {
            const Result<LockInspection> seen = session.await(asked[i]);
            if (session.interrupted())
                return fail(ErrorKind::Cancelled);
            isAnswering = isAnswering && (seen || !isPassing(seen.error().kind));
            LockRecord record = **locks[first + i];
            record.extras.set(&LockExtras::waiters, seen ? qint32(std::min<qint64>(seen->waiters, INT32_MAX)) : -1);
            *locks[first + i] = std::move(record);
        }
    }
    const auto unknown
        = std::ranges::count_if(snapshot.locks, [](const SharedLock& lock) { return lock->extras->waiters < 0; });
    if (unknown > 0)
        session.note(Cli::tr("Waiters are unknown for %1 of %2 locks because most libraries do not record waiters in "
                             "Redis. Use the trace command to find them.",
            nullptr, pluralCount(snapshot.locks.size()))
                         .arg(unknown)
                         .arg(snapshot.locks.size()));
    return {};
}

} // namespace lockscope::cli
