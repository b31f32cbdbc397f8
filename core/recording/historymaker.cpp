// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/historymaker.h"

#include "audit/auditplace.h"
#include "families/familyregistry.h"
#include "recording/recordedrenewals.h"

#include <QVarLengthArray>

#include <algorithm>

namespace lockscope {

namespace {

void addRecordedDatabases(LockHistory& history, const QList<qint32>& databases)
{
    for (const qint32 database : databases) {
        const auto place = std::lower_bound(history.databases.cbegin(), history.databases.cend(), database);
        if (place == history.databases.cend() || *place != database)
            history.databases.insert(place, database);
    }
}

void addServerSpot(LockHistory& history, const BlindSpot& spot)
{
    const auto known = std::ranges::find(history.serverSpots, spot.kind, &BlindSpot::kind);
    if (known == history.serverSpots.end())
        history.serverSpots.append(spot);
    else if (spot.couldChangeAnswer && !known->couldChangeAnswer)
        *known = spot;
}

void addStatusLimits(LockHistory& history, const WatchStatus& status)
{
    history.wasPolled = history.wasPolled || status.listening == ListenMode::Polling;
    history.wasScanned = history.wasScanned || status.completeness.complete;
    history.unreadableKeys = std::max(history.unreadableKeys, status.unreadable);
    history.sampledKeys = std::max(history.sampledKeys, status.sampledOut);
    const QList<BlindSpot> spots = coverageOf(status).blindSpots();
    for (const BlindSpot& spot : spots) {
        using Kind = BlindSpot::Kind;
        // A lost connection is recorded as a gap, but a node that was never reached is not.
        const bool isMissingNode
            = spot.kind == Kind::UnreachableNode && status.link == LinkState::Ready && !status.gapOpen;
        if (isMissingNode || spot.kind == Kind::Replica || spot.kind == Kind::PartialDeployment
            || spot.kind == Kind::DatabasesLeftOut || spot.kind == Kind::DroppedChanges)
            addServerSpot(history, spot);
    }
}

void addServerPeriod(LockHistory& history, const ServerPeriod& period)
{
    if (history.periods.empty())
        return history.periods.push_back(period);
    QList<ServerIdentity>& known = history.periods.back().servers;
    const bool continues = known.isEmpty() || period.servers.isEmpty()
        ? known.isEmpty() == period.servers.isEmpty()
        : ServerLineage { period.servers }.originOf(known) == ServerOrigin::ThisServer;
    if (continues)
        known = unitedServers(period.servers, known);
    else
        history.periods.push_back(period);
}

void noteRecordedServers(LockHistory& history, const WatchStatus& status, qint64 atMs)
{
    const QList<ServerIdentity> servers = identifiedServers(addressedServers(status));
    // A server has no identity until it has answered INFO, which it does before the first scan.
    if (!servers.isEmpty() || status.completeness.complete)
        addServerPeriod(history, { atMs, servers });
}

/// `lock` is the last recorded state of the slot, which belongs to an earlier hold if this one was very short.
bool wasRecordedAsShortened(const RecordedLock& lock, const RecordedEvent& expiry)
{
    if (lock.deadlineMs < 0 || expiry.token.value_or(lock.token) != lock.token)
        return false;
    LockRecord record;
    record.firstSeen = pastTime(lock.firstSeenMs);
    record.deadline = pastTime(lock.deadlineMs);
    record.lease = Milliseconds(lock.leaseMs);
    return HoldSummary::of(record, record.deadline).wasShortened;
}

/// Whether only a scan after a gap found the holder, which may have acquired the lock at any time in the gap.
bool isFoundAfterGap(const RecordedEvent& event, bool isGapOpen)
{
    const bool isAnnounced = event.source == LockEventSource::Notification || event.source == LockEventSource::Tracking;
    return !isAnnounced && (isGapOpen || event.inGap);
}

quint32 acquiredTtlMs(const RecordedEvent& event)
{
    const bool isKnown = !event.unread && event.ttlMs > 0 && event.ttlMs <= std::numeric_limits<quint32>::max();
    return isKnown ? quint32(event.ttlMs) : 0;
}

/// In a key that also stores other data, each holder has a lock of its own, so several of them are no overlap.
bool storesSeparateLocks(const RecordedName& name)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const FamilyId family = registry.byName(name.family);
    return family != FamilyId::None && registry.family(family).storesOtherData();
}

/// The deadline of a holder in a hash; -1 if its field has no TTL of its own. Readers have theirs in other keys.
qint64 fieldDeadlineOf(const RecordedLock& lock, TokenPrint token)
{
    if (lock.mode == LockMode::Read || !lock.extras)
        return -1;

    const auto field = std::ranges::find(lock.extras->holders, token, &RecordedShare::token);
    return field == lock.extras->holders.end() || field->ttlMs < 0 ? -1 : lock.verifiedMs + field->ttlMs;
}

quint32 hashOfRecordedName(const RecordedName& name)
{
    return quint32(qHashMulti(QHashSeed::globalSeed(), name.database, name.key));
}

} // namespace

void HistoryMaker::fill(LockHistory& history)
{
    m_history = &history;
    history.gaps.resize(history.gaps.size() - std::min(std::exchange(m_openGaps, 0), history.gaps.size()));
}

void HistoryMaker::onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs)
{
    noteOwners();
    if (m_taker) {
        shedHolds();
        shedWaits();
    }
    m_reader = std::move(reader);
    m_inState = true;
    m_isComplete = false;
    m_sourceContinues = false;
    m_followsDamage = std::exchange(m_isDamaged, false);
    m_followsBreak = !goesOn;
    if (goesOn)
        return;
    if (const std::optional<RecordedGap> outage = std::exchange(m_outage, std::nullopt))
        onGap({ outage->sinceMs, std::max(outage->sinceMs, knownUntilMs), outage->reason });
    settle();
    ++m_segment;
    m_isSettling = true;
    m_knownUntilMs = knownUntilMs;
}

bool HistoryMaker::takeDigest(const SegmentDigest& digest, qint64 startMs)
{
    const LockChange least = m_query.detail == HistoryDetail::Everything ? LockChange::Details : LockChange::Holders;
    if (m_query.key && !digest.mayHaveChanged(*m_query.key, least))
        return true;
    if (pairsHolds())
        return false;

    // The digest does not say which locks the unread holds had, or when.
    const bool wantsAllHolds = m_query.isEverything() && !m_query.filter && startMs >= m_query.sinceMs;
    if (wantsAllHolds)
        m_history->unreadHolds += digest.unreadHolds();
    return wantsAllHolds || digest.unreadHolds() == 0;
}

/// Whoever was not seen again went at a time that nobody knows.
void HistoryMaker::settle()
{
    if (!std::exchange(m_isSettling, false))
        return;
    for (quint32 lock = 0; lock < m_present.size(); ++lock) {
        if (m_present[lock].segment != m_segment)
            lose(lock);
    }
}

/// It was not seen again after a time without a recording.
void HistoryMaker::lose(quint32 lock)
{
    closeAll(lock, HoldEnd::Unknown, false);
    const auto end = [this](auto& stretches, quint32& open) {
        if (open != none)
            stretches[open].untilMs = std::max(stretches[open].fromMs, m_knownUntilMs);
        open = none;
    };
    end(m_history->waits, m_present[lock].waiting);
    end(m_history->overlaps, m_present[lock].overlap);
}

void HistoryMaker::onScope(const RecordedScope& scope)
{
    m_sourceContinues = scope.sourceContinues;
    for (const RecordedFilter& filter : scope.filters) {
        if (!m_history->filters.contains(filter))
            m_history->filters.append(filter);
    }
}

/// A gap is recorded when it ends, and only if the server had been reached before it.
void HistoryMaker::noteOutage(const WatchStatus& status)
{
    if (status.gapOpen) {
        m_outage = RecordedGap { status.gapSinceMs, 0, GapReason::LinkLost };
        m_outageHasEntry = true;
    } else if (status.link == LinkState::Lost && !m_outage) {
        m_outage = RecordedGap { nowMs(), 0, GapReason::LinkLost };
        m_outageHasEntry = false;
    } else if (m_outage && (m_outageHasEntry || status.link == LinkState::Ready)) {
        if (!m_outageHasEntry)
            onGap({ m_outage->sinceMs, nowMs(), GapReason::LinkLost });
        m_outage.reset();
    }
}

void HistoryMaker::onStatus(const WatchStatus& status)
{
    noteOutage(status);
    if (status.link == LinkState::Ready)
        addRecordedDatabases(*m_history, status.databases.isEmpty() ? QList { status.database } : status.databases);
    addStatusLimits(*m_history, status);
    noteRecordedServers(*m_history, status, nowMs());
    m_history->nodes.resize(std::max(m_history->nodes.size(), status.nodes.size()));
    for (qsizetype node = 0; node < status.nodes.size(); ++node)
        m_history->nodes[node] = status.nodes[node].name;
    if (m_masters.take(status, nowMs()))
        m_history->takeovers = m_masters.takeovers();
    m_isComplete = status.completeness.complete;
    if (m_isComplete && !m_inState)
        settle();
}

bool HistoryMaker::wants(const RecordedName& name) { return m_query.selects(name.key, name.database, name.family); }

void HistoryMaker::onName(quint32 slot, bool isSame)
{
    if (isSame || !pairsHolds())
        return;
    const RecordedName& name = m_reader->nameOf(slot);
    quint32& lock = m_lockOf.at(slot); // often the same as in the last segment
    if (lock >= m_history->locks.size() || m_history->locks[lock] != name)
        lock = lockNamed(name);
    setType(lock, m_history->locks[lock].type);
}

void HistoryMaker::setType(quint32 lock, KeyType type)
{
    if (lock >= m_present.size())
        m_present.resize(size_t(lock) + 1);
    m_present[lock].isString = type == KeyType::String;
    m_present[lock].isHash = type == KeyType::Hash;
}

void HistoryMaker::setTime(qint64 nowMs, qint64 outageSinceMs)
{
    m_liveMs = nowMs;
    m_outage = outageSinceMs == 0 ? std::nullopt : std::optional(RecordedGap { outageSinceMs, 0, GapReason::LinkLost });
}

quint32 HistoryMaker::findLock(const RecordedName& name) const
{
    return m_locks.find(hashOfRecordedName(name), [this, &name](quint32 lock) {
        const RecordedName& known = m_history->locks[lock];
        return known.database == name.database && known.key == name.key;
    });
}

quint32 HistoryMaker::lockNamed(const RecordedName& name)
{
    if (const quint32 known = findLock(name); known != none) {
        if (!name.family.isEmpty())
            m_history->locks[known] = name;
        return known;
    }
    m_history->locks.push_back(name);
    return m_locks.append(hashOfRecordedName(name));
}

/// What the reader of a segment knows of them goes with it.
void HistoryMaker::noteOwners()
{
    const LargeVector<HeldInterval>& intervals = m_history->intervals;
    const auto note = [this](TokenPrint token) {
        const RecordedHolder* told = m_reader->holderOf(token);
        if (told && !told->owner.isEmpty()) {
            QList<OwnerHint>& known = m_history->owners[token];
            if (told->owner.size() >= known.size())
                known = told->owner;
        }
        if (told && !told->tokenPrefix.isEmpty())
            m_history->tokenPrefixes.insert(token, told->tokenPrefix);
    };
    if (m_reader && m_reader->knowsHolders()) {
        for (size_t i = m_told; i < intervals.size(); ++i)
            note(intervals[i].holder);
        for (const Open& open : m_open)
            note(open.held.holder);
    }
    m_told = intervals.size();
}

quint32 HistoryMaker::openOf(quint32 lock, TokenPrint token) const
{
    quint32 open = m_present[lock].firstOpen;
    while (open != none && m_open[open].held.holder != token)
        open = m_open[open].next;
    return open;
}

quint32 HistoryMaker::open(quint32 lock, TokenPrint token, bool isFromKnown, LockMode mode)
{
    if (m_firstFree == none) {
        m_firstFree = quint32(m_open.size());
        m_open.emplace_back();
    }
    const quint32 open = m_firstFree;
    m_firstFree = m_open[open].next;
    Present& present = m_present[lock];
    present.staleSinceMs = 0;
    present.wasShared = present.firstOpen != none;
    m_open[open] = { {}, quint32(m_history->intervals.size()), std::exchange(present.firstOpen, open) };
    HeldInterval& held = m_open[open].held;
    held.lock = lock;
    held.holder = token;
    held.fromMs = nowMs();
    held.isFromKnown = isFromKnown;
    held.mode = mode;
    if (present.waiting != none)
        held.waitersMax = m_history->waits[present.waiting].waiters;

    if (m_listener)
        m_listener(open, held);
    else
        m_history->intervals.emplace_back(); // written when it ends
    return open;
}

void HistoryMaker::close(quint32 lock, quint32 open, HoldEnd end, bool certain, LossCause loss)
{
    const HeldInterval& held = m_open[open].held;
    // What was held before a time without a recording ended somewhere in it.
    const bool isFromBefore = m_present[lock].segment != m_segment && m_segment > 1;
    HeldInterval told = held;
    told.ended = isFromBefore ? HoldEnd::Unknown : end;
    told.loss = isFromBefore ? LossCause::None : loss;
    told.untilMs = std::max(held.fromMs, isFromBefore ? m_knownUntilMs : nowMs());
    told.isUncertain = held.isUncertain || isFromBefore || !certain;
    // An outage may concern another server, and a measured hold did not end in a gap.
    const bool mayEndInOutage = m_outage && held.measuredMs < 0;
    told.isOnlyEndingUncertain = !certain && !held.isUncertain && told.ended != HoldEnd::Unknown && !mayEndInOutage;
    if (held.untilMs != 0) { // see endHolds()
        told.untilMs = std::min(told.untilMs, held.untilMs);
        told.isUncertain = true;
    }

    if (m_listener)
        m_listener(open, told);
    else
        m_history->intervals[m_open[open].place] = told;

    quint32* link = &m_present[lock].firstOpen;
    while (*link != open)
        link = &m_open[*link].next;
    *link = std::exchange(m_open[open].next, m_firstFree);
    m_firstFree = open;
}

void HistoryMaker::closeAll(quint32 lock, HoldEnd end, bool certain, LossCause loss)
{
    while (m_present[lock].firstOpen != none)
        close(lock, m_present[lock].firstOpen, end, certain, loss);
}

void HistoryMaker::noteAcquisition(quint32 lock, const RecordedEvent& event)
{
    const TokenPrint token = event.token.value_or(0);
    if (openOf(lock, token) != none)
        return;
    if (m_present[lock].segment != m_segment)
        lose(lock);
    const bool isLate = isFoundAfterGap(event, m_outage.has_value());
    HeldInterval& held = m_open[open(lock, token, event.kind == LockEventKind::Acquired && !isLate)].held;
    held.isUnread = event.unread;
    held.ttlMs = held.isFromKnown ? acquiredTtlMs(event) : 0;
    held.isUncertain = event.unread || isLate;
    held.fromMs -= event.leadMs;
    m_present[lock].awaitsState = held.isFromKnown && !m_present[lock].wasShared;
}

/// The length in an event is that of the key, which the holders of a shared lock do not have.
void HistoryMaker::noteLength(quint32 lock, const RecordedEvent& event)
{
    const quint32 only = m_present[lock].firstOpen;
    if (event.heldMs < 0 || only == none || m_open[only].next != none)
        return;

    HeldInterval& held = m_open[only].held;
    const bool isOwn = held.holder == (event.previous ? *event.previous : event.token.value_or(0));
    if (isOwn && held.mode == LockMode::Exclusive && held.isFromKnown && !m_present[lock].wasShared) {
        held.measuredMs = event.heldMs;
        held.isLengthEstimated = event.isAmbiguous;
    }
}

void HistoryMaker::onEvent(const RecordedEvent& event)
{
    if (beginsUnreadHold(event) && nowMs() >= m_query.sinceMs)
        ++m_history->unreadHolds;
    if (!pairsHolds())
        return;

    const bool isExpiry = event.kind == LockEventKind::Expired;
    takeEvent(lockIn(event.slot), event, isExpiry && wasRecordedAsShortened(m_reader->lockIn(event.slot), event));
}

void HistoryMaker::takeEvent(quint32 lock, const RecordedEvent& event, bool wasShortened)
{
    const HoldEnd end = holdEndOf(event.kind, event.forced).value_or(HoldEnd::Unknown);
    if (event.isOfField)
        return endField(lock, end, event);

    noteLength(lock, event);
    if (event.kind != LockEventKind::Renewed)
        m_present[lock].lacksTtl = event.ttlMs < 0;
    switch (event.kind) {
    case LockEventKind::Found:
    case LockEventKind::Acquired:
        noteAcquisition(lock, event);
        break;
    case LockEventKind::Renewed: {
        const quint32 own = openOf(lock, event.token.value_or(0));
        const quint32 renewed = own == none ? m_present[lock].firstOpen : own;
        // Some holders renew by rewriting a time in their token.
        if (own == none && renewed != none && event.token && m_present[lock].isString && m_open[renewed].next == none)
            m_open[renewed].held.holder = *event.token;
        // A first TTL prolongs nothing, and often comes from an operator.
        if (std::exchange(m_present[lock].lacksTtl, false) || renewed == none)
            break;
        ++m_open[renewed].held.renewals;
        if (m_open[renewed].place < m_beginning.renewed.size())
            ++m_beginning.renewed[m_open[renewed].place];
        break;
    }
    case LockEventKind::HolderChanged: {
        const quint32 previous = event.previous ? openOf(lock, *event.previous) : none;
        const bool othersHoldOn = event.previous && !event.token; // one of several has gone
        // If a string with a single holder remains but has no token, its value has become unreadable.
        const bool isUnreadable = othersHoldOn && !event.forced && m_present[lock].isString && previous != none
            && m_present[lock].firstOpen == previous && m_open[previous].next == none;
        if (isUnreadable)
            close(lock, previous, HoldEnd::Unknown, false);
        else if (previous != none && !event.forced && m_open[previous].isFieldDue(nowMs()))
            close(lock, previous, HoldEnd::Expired, false);
        else if (previous != none)
            close(lock, previous, othersHoldOn && !event.forced ? HoldEnd::Released : end, event.certain, event.loss);
        else if (!othersHoldOn)
            closeAll(lock, end, event.certain, event.loss);
        const TokenPrint token = event.token.value_or(0);
        // An export of selected holders leaves out who came next.
        const bool isLeftOut = !event.token && std::ranges::any_of(m_history->filters, &RecordedFilter::isOfHolders);
        if (!othersHoldOn && !isLeftOut && openOf(lock, token) == none) {
            const bool isLate = isFoundAfterGap(event, m_outage.has_value());
            const quint32 next = open(lock, token, !isLate);
            m_open[next].held.isUncertain = isLate;
            m_open[next].held.ttlMs = isLate ? 0 : acquiredTtlMs(event);
        }
        break;
    }
    case LockEventKind::LostTtl:
    case LockEventKind::Gap:
        break;
    default:
        m_present[lock].segment = m_segment; // it was there until now
        endHolds(lock, end, event, wasShortened);
    }
    m_present[lock].segment = m_segment;
}

void HistoryMaker::endField(quint32 lock, HoldEnd end, const RecordedEvent& event)
{
    if (const quint32 field = openOf(lock, event.token.value_or(0)); field != none)
        close(lock, field, end, event.certain);
}

void HistoryMaker::endHolds(quint32 lock, HoldEnd end, const RecordedEvent& event, bool wasShortened)
{
    // The scan after a gap says only that the release happened in the gap, so the hold is known until its start.
    const bool isUndated = m_outage && end == HoldEnd::Released && isFoundAfterGap(event, false);
    const qint64 knownUntilMs = m_outage ? m_outage->sinceMs : 0;
    while (m_present[lock].firstOpen != none) {
        HeldInterval& held = m_open[m_present[lock].firstOpen].held;
        held.wasShortened = wasShortened;
        held.untilMs = isUndated && held.fromMs <= knownUntilMs ? knownUntilMs : 0;
        close(lock, m_present[lock].firstOpen, end, event.certain, event.loss);
    }
    endOverlap(lock);
    noteWaiters(lock, 0);
}

/// Several holders come and go without an event of their own.
void HistoryMaker::noteHolders(quint32 lock, const RecordedLock& now)
{
    QVarLengthArray<TokenPrint, 8> tokens;
    if (now.extras) {
        for (const RecordedShare& share : now.extras->holders)
            tokens.push_back(share.token);
    }
    if (tokens.empty())
        tokens.push_back(now.hasToken ? now.token : 0);
    const bool mayOverlap = tokens.size() > 1 && now.mode == LockMode::Exclusive && !m_listener;
    if (!mayOverlap || storesSeparateLocks(m_history->locks[lock])) {
        endOverlap(lock);
    } else if (quint32& overlap = m_present[lock].overlap; overlap == none) {
        overlap = quint32(m_history->overlaps.size());
        m_history->overlaps.push_back({ lock, tokens.front(), tokens.back(), nowMs(), 0 });
    }
    // The key of a shared lock outlives its holders, so its age is not theirs.
    const bool isShared
        = (now.mode == LockMode::Semaphore || now.mode == LockMode::Read) && now.extras && !now.extras->holders.empty();
    const bool isJustAcquired = std::exchange(m_present[lock].awaitsState, false);
    const bool wasWatched = !m_inState && !m_outage && m_present[lock].segment == m_segment
        && m_present[lock].staleSinceMs == 0 && m_present[lock].firstOpen != none
        && (isJustAcquired || m_open[m_present[lock].firstOpen].held.mode == now.mode);
    const bool isAll = !now.extras || now.extras->holderCount <= quint64(tokens.size());
    m_beginning.isAll = m_beginning.isAll && (isAll || !m_inState);
    // Of very many holders only some are read, and not always the same ones. A watch would collect them without end.
    if (m_listener && !isAll && m_present[lock].firstOpen != none)
        return;
    for (quint32 open = m_present[lock].firstOpen; open != none && isAll;) {
        const quint32 next = m_open[open].next;
        if (std::find(tokens.begin(), tokens.end(), m_open[open].held.holder) == tokens.end())
            close(lock, open, m_open[open].isFieldDue(nowMs()) ? HoldEnd::Expired : HoldEnd::Released, false);
        open = next;
    }
    const bool isJoiningSeen = (isShared || tokens.size() > 1) && wasWatched && isAll;
    for (const TokenPrint token : tokens) {
        const quint32 known = openOf(lock, token);
        Open& hold = m_open[known == none ? open(lock, token, isJoiningSeen, now.mode) : known];
        hold.fieldDeadlineMs = m_present[lock].isHash ? fieldDeadlineOf(now, token) : -1;

        HeldInterval& held = hold.held;
        held.mode = now.mode;
        // Some of the renewals may have been new holds with the same token.
        held.isLengthEstimated = held.isLengthEstimated || (now.isAcquiredAtEarliest && now.renewals > 0);
        if (tokens.size() > 1 || isShared || held.isFromKnown)
            continue;
        held.renewals = std::max(held.renewals, observedRenewals(now));
        held.isFromKnown = now.acquiredMs >= 0 && !now.isAcquiredAtEarliest;
        // The server counts idle time in whole seconds.
        const qint64 idleSinceMs = now.firstSeenMs - 1000 * qint64(std::max(now.idleSeconds - 1, 0));
        held.fromMs = std::min(held.fromMs, held.isFromKnown ? now.acquiredMs : idleSinceMs);
    }
}

void HistoryMaker::endOverlap(quint32 lock)
{
    quint32& overlap = m_present[lock].overlap;
    if (overlap != none)
        m_history->overlaps[std::exchange(overlap, none)].untilMs = nowMs();
}

void HistoryMaker::noteWaiters(quint32 lock, qint32 waiters)
{
    Present& present = m_present[lock];
    for (quint32 open = waiters >= 0 ? present.firstOpen : none; open != none; open = m_open[open].next)
        m_open[open].held.waitersMax = std::max(m_open[open].held.waitersMax, waiters);
    const bool isSame = present.waiting != none ? m_history->waits[present.waiting].waiters == waiters : waiters <= 0;
    if (isSame)
        return;
    if (present.waiting != none)
        m_history->waits[present.waiting].untilMs = nowMs();
    present.waiting = none;
    if (waiters > 0) {
        present.waiting = quint32(m_history->waits.size());
        m_history->waits.push_back({ lock, waiters, nowMs(), 0 });
    }
}

void HistoryMaker::onLock(quint32 slot)
{
    if (pairsHolds())
        takeState(lockIn(slot), m_reader->lockIn(slot));
}

void HistoryMaker::takeState(quint32 lock, const RecordedLock& now)
{
    noteHolders(lock, now);
    m_present[lock].lacksTtl = now.deadlineMs < 0;
    m_present[lock].segment = m_segment;
    noteWaiters(lock, now.waiters);
    qint64& staleSinceMs = m_present[lock].staleSinceMs;
    if (now.state != LockState::Stale)
        staleSinceMs = 0;
    else if (staleSinceMs == 0)
        staleSinceMs = m_inState ? now.verifiedMs : nowMs();
    // Only the earlier segments know when such a lock became stale.
    m_beginning.isAll = m_beginning.isAll && (staleSinceMs == 0 || m_beginning.atMs != 0);
}

void HistoryMaker::onGone(quint32 slot)
{
    if (pairsHolds())
        takeRemoval(lockIn(slot));
}

void HistoryMaker::takeRemoval(quint32 lock)
{
    closeAll(lock, HoldEnd::Unknown, false);
    endOverlap(lock);
    noteWaiters(lock, 0);
}

template <typename Function> void HistoryMaker::eachOpen(const Function& function)
{
    for (quint32 lock = 0; lock < m_present.size(); ++lock) {
        for (quint32 open = m_present[lock].firstOpen; open != none;) {
            const quint32 next = m_open[open].next;
            function(lock, open);
            open = next;
        }
    }
}

void HistoryMaker::shedTo(Taker taker, QSet<TokenPrint> keptTokens)
{
    m_taker = std::move(taker);
    m_keptTokens = std::move(keptTokens);
}

void HistoryMaker::shedHolds()
{
    LargeVector<HeldInterval>& intervals = m_history->intervals;
    std::vector<quint32> openAt(intervals.size(), none);
    eachOpen([&](quint32 /*lock*/, quint32 open) { openAt[m_open[open].place] = open; });

    QSet<TokenPrint> keptTokens = m_keptTokens;
    quint32 kept = 0;
    for (size_t place = 0; place < intervals.size(); ++place) {
        const quint32 open = openAt[place];
        if (open == none && m_taker(intervals[place]))
            continue;
        if (open != none)
            m_open[open].place = kept;
        keptTokens.insert(open == none ? intervals[place].holder : m_open[open].held.holder);
        intervals[kept++] = intervals[place];
    }
    intervals.resize(kept);
    m_told = kept;
    shedOwners(keptTokens);
}

void HistoryMaker::shedOwners(const QSet<TokenPrint>& keptTokens)
{
    const TokenMap<QList<OwnerHint>> owners = std::exchange(m_history->owners, {});
    const QHash<TokenPrint, QByteArray> prefixes = std::exchange(m_history->tokenPrefixes, {});
    for (const TokenPrint token : keptTokens) {
        if (const QList<OwnerHint>* owner = owners.find(token))
            m_history->owners.insert(token, *owner);
        if (prefixes.contains(token))
            m_history->tokenPrefixes.insert(token, prefixes.value(token));
    }
}

void HistoryMaker::shedWaits()
{
    const std::vector<WaitingInterval> waits = std::exchange(m_history->waits, {});
    for (Present& present : m_present) {
        if (present.waiting == none)
            continue;
        m_history->waits.push_back(waits[present.waiting]);
        present.waiting = quint32(m_history->waits.size() - 1);
    }
}

void HistoryMaker::doubtOpen()
{
    eachOpen([this](quint32 /*lock*/, quint32 open) { m_open[open].held.isUncertain = true; });
}

void HistoryMaker::onGap(const RecordedGap& gap)
{
    m_history->gaps.push_back(gap);
    m_beginning.isAfterGap = m_beginning.isAfterGap || m_beginning.atMs == 0;
    doubtOpen();
}

void HistoryMaker::onClockSet(qint64 byMs)
{
    if (m_beginning.atMs == 0)
        m_beginning.clockSetBy += byMs;
    else
        m_beginning.isAll = false;
    eachOpen([this, byMs](quint32 /*lock*/, quint32 open) { m_open[open].held.fromMs += byMs; });
    for (Present& present : m_present)
        present.staleSinceMs += present.staleSinceMs == 0 ? 0 : byMs;
}

void HistoryMaker::onStateEnds()
{
    m_inState = false;
    if (m_history->firstMs == 0)
        m_history->firstMs = nowMs();
    if (m_beginning.atMs == 0)
        noteBeginning();
    if (m_followsBreak && m_segment > 1) {
        m_history->gaps.push_back(
            { m_knownUntilMs, nowMs(), m_followsDamage ? GapReason::Damaged : GapReason::NotRecorded });
        doubtOpen();
    }
    // After damage, the recorder has gone on, and writes no further status unless it changes.
    if (m_isComplete)
        settle();
}

void HistoryMaker::noteBeginning()
{
    m_beginning.atMs = nowMs();
    m_beginning.renewed.resize(m_history->intervals.size());
    m_beginning.waits = m_history->waits.size();
    m_beginning.overlaps = m_history->overlaps.size();
}

void HistoryMaker::finish(qint64 lastMs, bool isLive)
{
    m_history->lastMs = lastMs;
    const size_t closedGaps = m_history->gaps.size();
    if (m_outage)
        m_history->gaps.push_back(*m_outage);
    if (m_isDamaged)
        m_history->gaps.push_back({ lastMs, 0, GapReason::Damaged });
    m_openGaps = m_history->gaps.size() - closedGaps;
    const bool continues = (isLive || m_sourceContinues) && !m_isDamaged;
    noteOwners();
    // Whoever was not seen again after a time without a recording went at a time that nobody knows.
    const auto isLost = [this](const Present& present) { return m_isSettling && present.segment != m_segment; };
    // A stale lock could not be read again, for example because the connection or a permission was lost.
    const auto lastKnownMs = [&](const Present& present) {
        return present.staleSinceMs != 0 ? present.staleSinceMs : isLost(present) ? m_knownUntilMs : lastMs;
    };
    eachOpen([&](quint32 lock, quint32 open) {
        HeldInterval held = m_open[open].held;
        const bool isUnknown = isLost(m_present[lock]) || m_present[lock].staleSinceMs != 0;
        held.untilMs = std::max(held.fromMs, lastKnownMs(m_present[lock]));
        held.ended = continues && !isUnknown ? HoldEnd::StillHeld : HoldEnd::Unknown;
        held.outlivesRecording = held.ended == HoldEnd::Unknown;
        held.isUncertain = held.isUncertain || isUnknown || m_openGaps > 0;
        m_history->intervals[m_open[open].place] = held;
    });
    const auto goOn = [](auto& stretches, quint32 open, qint64 untilMs) {
        if (open != none)
            stretches[open].untilMs = std::max(stretches[open].fromMs, untilMs);
    };
    for (const Present& present : m_present) {
        const qint64 untilMs = lastKnownMs(present);
        goOn(m_history->waits, present.waiting, untilMs);
        goOn(m_history->overlaps, present.overlap, untilMs);
    }
}

void HistoryMaker::append(const HistoryMaker& later)
{
    noteOwners();
    LockHistory& history = *m_history;
    const LockHistory& more = *later.m_history;
    const Beginning& beginning = later.m_beginning;
    if (beginning.clockSetBy != 0)
        onClockSet(beginning.clockSetBy);
    if (beginning.isAfterGap)
        doubtOpen();
    const std::vector<quint32> lockOf = joinLocks(more.locks);
    m_masters.append(later.m_masters);
    history.takeovers = m_masters.takeovers();
    history.nodes = more.nodes + history.nodes.mid(more.nodes.size());
    for (const ServerPeriod& period : more.periods)
        addServerPeriod(history, period);
    joinHolds(later, lockOf);
    join(history.waits, more.waits, beginning.waits, &Present::waiting, beginning.atMs, lockOf,
        [](const WaitingInterval& one, const WaitingInterval& other) { return one.waiters == other.waiters; });
    join(history.overlaps, more.overlaps, beginning.overlaps, &Present::overlap, beginning.atMs, lockOf,
        [](const HoldOverlap&, const HoldOverlap&) { return true; });
    history.gaps.insert(history.gaps.end(), more.gaps.begin(), more.gaps.end());
    history.owners.insert(more.owners);
    history.tokenPrefixes.insert(more.tokenPrefixes);
    onScope({ more.filters, false });
    addRecordedDatabases(history, more.databases);
    history.wasPolled = history.wasPolled || more.wasPolled;
    history.unreadHolds += more.unreadHolds;
    history.unreadableKeys = std::max(history.unreadableKeys, more.unreadableKeys);
    history.sampledKeys = std::max(history.sampledKeys, more.sampledKeys);
    history.wasScanned = history.wasScanned || more.wasScanned;
    for (const BlindSpot& spot : more.serverSpots)
        addServerSpot(history, spot);
    if (history.firstMs == 0)
        history.firstMs = more.firstMs;
    history.lastMs = more.lastMs;
}

/// Returns their new numbers. Nothing is read afterwards, so new names need not be indexed.
std::vector<quint32> HistoryMaker::joinLocks(const std::vector<RecordedName>& more)
{
    std::vector<RecordedName>& locks = m_history->locks;
    locks.reserve(locks.size() + more.size());
    std::vector<quint32> lockOf;
    lockOf.reserve(more.size());
    for (const RecordedName& name : more) {
        const quint32 known = findLock(name);
        lockOf.push_back(known == none ? quint32(locks.size()) : known);
        if (lockOf.back() == locks.size())
            locks.push_back(name);
        else if (!name.family.isEmpty())
            locks[lockOf.back()] = name;
    }
    m_present.resize(locks.size());
    return lockOf;
}

/// A hold that was there already goes on as onLock() and onEvent() would have had it go on.
void HistoryMaker::joinHolds(const HistoryMaker& later, const std::vector<quint32>& lockOf)
{
    const Beginning& beginning = later.m_beginning;
    LargeVector<HeldInterval>& intervals = m_history->intervals;
    const LargeVector<HeldInterval>& more = later.m_history->intervals;
    std::vector<bool> isJoined(m_open.size());
    for (size_t i = 0; i < more.size(); ++i) {
        HeldInterval held = more[i];
        held.lock = lockOf[held.lock];
        const quint32 open = i < beginning.renewed.size() ? openOf(held.lock, held.holder) : none;
        if (open == none) {
            intervals.push_back(held);
            continue;
        }
        const HeldInterval& known = m_open[open].held;
        const quint32 renewals = known.renewals + beginning.renewed[i];
        held.fromMs = known.isFromKnown ? known.fromMs : std::min(known.fromMs, held.fromMs);
        held.renewals = known.isFromKnown ? renewals : std::max(renewals, held.renewals);
        held.isFromKnown = known.isFromKnown || held.isFromKnown;
        held.ttlMs = known.ttlMs;
        held.waitersMax = std::max(held.waitersMax, known.waitersMax);
        held.isUncertain = held.isUncertain || known.isUncertain;
        held.isOnlyEndingUncertain = held.isOnlyEndingUncertain && !known.isUncertain;
        intervals[m_open[open].place] = held;
        isJoined[open] = true;
    }
    eachOpen([&](quint32 /*lock*/, quint32 open) {
        if (isJoined[open])
            return;
        HeldInterval& held = intervals[m_open[open].place];
        held = m_open[open].held;
        held.untilMs = std::max(held.fromMs, beginning.atMs);
        held.ended = HoldEnd::Released;
        held.isOnlyEndingUncertain = !held.isUncertain;
        held.isUncertain = true;
    });
}

/// What went on with the same lock is one stretch; what did not ended there.
template <typename Stretch, typename IsSame>
void HistoryMaker::join(std::vector<Stretch>& known, const std::vector<Stretch>& more, size_t before,
    quint32 Present::*present, qint64 atMs, const std::vector<quint32>& lockOf, const IsSame& isSame)
{
    for (size_t i = 0; i < more.size(); ++i) {
        Stretch stretch = more[i];
        stretch.lock = lockOf[stretch.lock];
        quint32& open = m_present[stretch.lock].*present;
        if (i < before && open != none && isSame(known[open], stretch))
            known[std::exchange(open, none)].untilMs = stretch.untilMs;
        else
            known.push_back(stretch);
    }
    for (const Present& lock : m_present) {
        if (lock.*present != none)
            known[lock.*present].untilMs = atMs;
    }
}

} // namespace lockscope
