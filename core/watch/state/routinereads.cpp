// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/routinereads.h"

#include "families/heuristics/plainfamily.h"
#include "watch/pollwatch.h"
#include "watch/state/locktracker.h"

namespace lockscope {

namespace {

/// The value is still read this often, in case it changed while the deadline did not (KEEPTTL). The periods follow the
/// wall clock, so that the reads of several watches coincide and do not add up to polling.
constexpr Milliseconds polledValuePeriod = 1min;
constexpr Milliseconds announcedValuePeriod = 10min;
/// A holder that followed sooner than this could have the same deadline, within the precision of the measurement.
constexpr auto distinctDeadlineAge = 1s;
/// How often the idle time is requested in addition to the value.
constexpr Milliseconds activeIdlePeriod = 5s;
constexpr Milliseconds quietIdlePeriod = 1min;

} // namespace

RoutineReads::RoutineReads(const Clock& clock, LockTracker& tracker, PollWatch& polls)
    : m_clock(clock)
    , m_tracker(tracker)
    , m_polls(polls)
{
}

bool RoutineReads::isNewPeriod(SteadyTime then, Milliseconds period) const
{
    return m_clock.now() - then > Milliseconds(m_clock.wallNow().toMSecsSinceEpoch()) % period;
}

ReadPlan RoutineReads::plan(QByteArrayView key, Routine routine)
{
    const LockStore::Slot* slot = m_tracker.findSettled(key);
    if (!slot)
        return {};
    const LockRecord& record = slot->record();
    const bool isAnnounced = routine == Routine::Announced;
    const bool showsChanges = deadlineShowsChanges(record);
    if (!isAnnounced && !showsChanges) {
        const Milliseconds period = m_polls.isActive(record) ? activeIdlePeriod : quietIdlePeriod;
        const bool isDue = m_polls.follows(record.id) || isNewPeriod(slot->verifiedAt, period);
        return { .asksIdleTime = isDue && m_polls.canObserve(record), .isRepeat = true };
    }
    const bool isTooYoung = !isAnnounced && slot->verifiedAt - record.firstSeen < distinctDeadlineAge;
    if (isTooYoung || isNewPeriod(slot->verifiedAt, isAnnounced ? announcedValuePeriod : polledValuePeriod))
        return {};
    return { .checksTtlFirst = true, .asksIdleTime = m_polls.canObserve(record), .isRepeat = !showsChanges };
}

void RoutineReads::prepareValueRead(const QByteArray& key, const ChangeHints& hints, const ReadPlan& plan)
{
    // A watch reads each new lock only once, but a single scan may be run in a loop.
    if (plan.isRepeat || (hints.routine == Routine::Polled && m_tracker.knows(key))
        || (hints.byPass && m_polls.isSingleScan() && hasLockLikeName(key)))
        m_polls.announceRead(key);
}

bool RoutineReads::hasExpectedTtl(const KeyReading& reading) { return m_tracker.hasExpectedTtl(reading); }

bool RoutineReads::needsIdleTime(const KeyReading& reading)
{
    return m_tracker.isMarked(reading.sample.key) || m_tracker.mayBeLock(reading);
}

JobSource RoutineReads::jobSource(const KeyReading& reading)
{
    if (const LockStore::Slot* slot = m_tracker.find(reading.sample.key))
        return { .name = slot->record().extras->job };
    const FamilyId family = m_tracker.familyOf(reading);
    return family == FamilyId::None ? JobSource() : m_tracker.registry().family(family).jobSource(reading.sample);
}

} // namespace lockscope
