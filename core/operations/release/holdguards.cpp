// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/holdguards.h"

#include "operations/inspect/writetracker.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"
#include "operations/release/guardedhold.h"
#include "operations/release/holdcondition.h"
#include "redis/link/linkwaiter.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostWatchedKeys = 256;
constexpr qsizetype fewWatchedKeys = 10;
constexpr Milliseconds watchCleanupInterval { 1000 };

/// Calls `next` when its creator and each step that was added have arrived.
class GuardSteps {
public:
    explicit GuardSteps(UniqueFunction<void()> next)
        : m_next(std::move(next))
    {
    }
    void add() { ++m_awaited; }
    void arrive()
    {
        if (--m_awaited == 0)
            m_next();
    }

private:
    UniqueFunction<void()> m_next;
    int m_awaited = 1;
};

ForceReleaseResult guardResult(const ForceReleaseTarget& target, ReleaseOutcome outcome, std::optional<Error> error)
{
    ForceReleaseResult result;
    result.target = target;
    result.outcome = outcome;
    result.token = target.expectedToken;
    result.error = std::move(error);
    return result;
}

KeyWrites withFurtherWrites(KeyWrites own, const std::vector<KeyWrites>& furtherKeys)
{
    for (const KeyWrites& further : furtherKeys) {
        if (further.state == KeyWrites::State::Lost)
            return further;
        own.furtherCount += further.count;
        own.lastAt = further.count > 0 ? std::max(own.lastAt, further.lastAt) : own.lastAt;
    }
    return own;
}

Error unwatchedKeyError()
{
    return makeError(ErrorKind::Usage,
        OperationText::tr("the lock may have been reacquired with the same token, and its key could not be "
                          "watched (WATCH). To release the lock anyway, select it without a filter"));
}

} // namespace

struct HoldGuards::Watch {
    using State = KeyWrites::State;
    struct Tracked {
        std::weak_ptr<WriteTracker> tracker;
        quint32 earlierWrites = 0; ///< before the first read, which do not count
    };

    QByteArray key;
    qsizetype masterCount = 1;
    std::vector<Tracked> tracked {}; ///< one for each reachable master
    bool precedesScan = false;
    QList<QPointer<Connection>> links {}; ///< with a WATCH; one for each reachable master
    KeyWrites watched {}; ///< as far as WATCH has shown them
    bool isSpent = false; ///< an action has taken over the connection
    WatchUse use = WatchUse::Never; ///< of the last request
    bool wasCounted = false; ///< a read has been answered with this watch
    bool hasWatchGap = false; ///< WATCH was not running at some time since that read

    // Of a key with a single master.
    QString node {}; ///< the master that is observed
    QPointer<const Connection> readLink {}; ///< to that master
    qint64 readLinkReconnects = 0; ///< at the first read
    bool hasLeftMaster = false; ///< a read may have been answered by another server

    QList<InspectRequest> furtherKeys {}; ///< of a multi-key lock; each has a watch of its own

    [[nodiscard]] KeyWrites trackedWrites() const;
    [[nodiscard]] KeyWrites writes() const;
    void noteMasters(const Masters& masters);
    void noteRead(const QString& answeringNode);
    void askLinks(const std::shared_ptr<Watch>& self, const std::shared_ptr<GuardSteps>& steps);
    void closeLinks()
    {
        for (const QPointer<Connection>& link : std::exchange(links, {})) {
            if (link)
                link->deleteLater();
        }
    }
};

KeyWrites HoldGuards::Watch::trackedWrites() const
{
    std::vector<KeyWrites> byMaster;
    for (const Tracked& one : tracked) {
        const std::shared_ptr<WriteTracker> tracker = one.tracker.lock();
        KeyWrites writes = tracker ? tracker->writesOf(key) : KeyWrites { State::Lost };
        if (!writes.isKnown())
            return { writes.state };
        writes.count -= one.earlierWrites;
        writes.coversScan = writes.coversScan && precedesScan;
        byMaster.push_back(writes);
    }
    if (byMaster.empty())
        return {};

    // A hold is written on a quorum of the masters. Failed attempts of other clients write to the remaining ones.
    const qsizetype unreachable = masterCount - std::ssize(byMaster);
    const qsizetype needed = std::max<qsizetype>(masterCount / 2 + 1 - unreachable, 1);
    std::ranges::sort(byMaster, std::greater(), &KeyWrites::count);
    KeyWrites writes = byMaster[size_t(needed - 1)];
    writes.lastAt = writes.count > 0 ? writes.lastAt : unknownTime;
    return writes;
}

KeyWrites HoldGuards::Watch::writes() const
{
    KeyWrites all = trackedWrites();
    if (all.isKnown()) {
        all.count = std::max(all.count, watched.count);
    } else if (all.state != State::Lost && watched.state > all.state) {
        // WATCH counts differently, so it serves only where tracking has never run.
        all = watched;
        all.state = all.isKnown() && hasWatchGap ? State::Lost : all.state;
    }
    return all.isKnown() && hasLeftMaster ? KeyWrites { State::Lost } : all;
}

void HoldGuards::Watch::noteMasters(const Masters& masters)
{
    if (masters.size() != 1 || !node.isEmpty())
        return;
    node = masters.constFirst()->spec().endpoint().text();
    readLink = masters.constFirst();
}

/// A former master can keep its clients for a long time, and then reports no write although its connection is healthy.
void HoldGuards::Watch::noteRead(const QString& answeringNode)
{
    const bool isFirst = !std::exchange(wasCounted, true);
    if (node.isEmpty())
        return;

    // A DNS name or a proxy can lead a new connection to another server.
    const auto reconnects = readLink ? qint64(readLink->traffic().reconnects) : -1;
    readLinkReconnects = isFirst ? reconnects : readLinkReconnects;
    hasLeftMaster = hasLeftMaster || answeringNode != node || reconnects != readLinkReconnects;
}

void HoldGuards::Watch::askLinks(const std::shared_ptr<Watch>& self, const std::shared_ptr<GuardSteps>& steps)
{
    if (isSpent || !watched.isKnown())
        return;

    const auto ignore = [](const Result<ReplyView>& /*reply*/) {};
    for (const QPointer<Connection>& link : std::as_const(links)) {
        // A reconnection has dropped the WATCH.
        if (!link || link->traffic().reconnects > 0) {
            watched.state = State::Lost;
            return;
        }
        steps->add();
        link->send({ "MULTI" }, ignore);
        link->send({ "EXEC" }, [self, steps, isFirst = !wasCounted](const Result<ReplyView>& reply) {
            const auto isDenied = [isFirst](const Error& error) { return isFirst && !error.serverCode.isEmpty(); };
            if (!reply)
                self->watched.state = isDenied(reply.error()) ? State::Unavailable : State::Lost;
            else if (!reply->isArray())
                ++self->watched.count;
            steps->arrive();
        });
        // The server reads this together with EXEC, so the key stays watched.
        link->send({ "WATCH", key }, ignore);
    }
}

HoldGuards::HoldGuards(
    LockRouter& router, std::shared_ptr<const CommandGate> gate, const EvidenceSource& evidence, Milliseconds timeout)
    : m_router(router)
    , m_gate(std::move(gate))
    , m_evidence(evidence)
    , m_timeout(timeout)
{
    connect(&m_cleanup, &QTimer::timeout, this, &HoldGuards::closeUnused);
}

HoldGuards::~HoldGuards()
{
    // Pending handlers run now, while the members still exist.
    std::exchange(m_trackers, {}).clear();
    qDeleteAll(findChildren<LinkWaiter*>(Qt::FindDirectChildrenOnly));
    qDeleteAll(findChildren<Connection*>(Qt::FindDirectChildrenOnly));
}

std::shared_ptr<WriteTracker> HoldGuards::trackerOf(const TrackingTicket& ticket, const ConnectionSpec& master)
{
    std::shared_ptr<WriteTracker>& tracker = m_trackers[ticket][master.endpoint().text()];
    // The holds that a lost tracker has served stay lost, but a hold that is selected later gets a new one.
    const std::shared_ptr<WriteTracker> former = tracker;
    if (!former || (former->isLost() && !ticket->precedesScan))
        tracker = std::make_shared<WriteTracker>(master, m_gate, m_timeout, ticket->prefixes);
    return tracker;
}

/// The server buffers the reports for a process that does not read them, so it should send no more than are needed.
void HoldGuards::narrowScanTracking(const TrackingTicket& ticket)
{
    const auto scan = m_trackers.find(m_scanTicket);
    if (!ticket || !ticket->precedesScan || scan == m_trackers.end() || ticket == m_scanTicket.lock())
        return;

    m_scanTicket.reset();
    const Trackers& trackers = m_trackers[ticket] = std::move(m_trackers.extract(scan).mapped());
    for (const auto& [master, tracker] : trackers)
        tracker->narrow(ticket->prefixes);
}

/// The handler gets no masters if they cannot be reached.
void HoldGuards::withMasters(const InspectRequest& request, UniqueFunction<void(const Masters&)> handler)
{
    const LockRouter::Act<Masters> arrive
        = [](LockTarget& target, LockRouter::Handler<Masters> answered) { answered(target.masters()); };
    m_router.perform<Masters>(m_router.routeTo(request.key, request.place), arrive,
        [handler = std::move(handler)](
            const Result<Masters>& masters) mutable { handler(masters.value_or(Masters())); });
}

void HoldGuards::track(const TrackingTicket& ticket, UniqueFunction<void()> next)
{
    m_scanTicket = ticket;
    withMasters({}, [this, ticket, next = std::move(next)](const Masters& reached) mutable {
        const auto steps = std::make_shared<GuardSteps>(std::move(next));
        for (qsizetype i = 0; !reached.isEmpty() && i < m_router.map().masters.size(); ++i) {
            steps->add();
            trackerOf(ticket, m_router.map().masters.at(i).spec)->whenSettled([steps] { steps->arrive(); });
        }
        steps->arrive();
    });
}

void HoldGuards::watch(const InspectRequest& request, UniqueFunction<void()> next)
{
    narrowScanTracking(request.tracking);
    if (!request.watch)
        return next();

    std::shared_ptr<Watch>& known = m_watches[request.watch];
    if (!known)
        known = std::make_shared<Watch>(Watch { .key = request.key });
    if (!m_cleanup.isActive())
        m_cleanup.start(watchCleanupInterval);

    const std::shared_ptr<Watch> watch = known;
    const auto steps = std::make_shared<GuardSteps>(std::move(next));
    for (InspectRequest further : std::as_const(watch->furtherKeys)) {
        // The server cannot check these keys atomically with the action, so WATCH only stands in for tracking.
        further.watchUse = std::min(request.watchUse, WatchUse::Untracked);
        steps->add();
        this->watch(further, [steps] { steps->arrive(); });
    }

    startTracking(watch, request, [this, watch, request, steps] {
        // A request that asks for more than the previous one still precedes the preview.
        const bool isLate = std::exchange(watch->use, request.watchUse) >= request.watchUse && watch->wasCounted;
        if (!needsOwnConnection(*watch, request.watchUse))
            return steps->arrive();

        watch->hasWatchGap = watch->hasWatchGap || isLate;
        startWatching(watch, request, [steps] { steps->arrive(); });
    });
}

void HoldGuards::watchFurtherKeys(
    const InspectRequest& request, const QByteArrayList& keys, UniqueFunction<void()> next)
{
    const auto found = request.watch ? m_watches.find(request.watch) : m_watches.end();
    if (keys.isEmpty() || !request.tracking || found == m_watches.end() || !found->second->furtherKeys.isEmpty())
        return next();

    // The prefixes of the request's tracking were chosen before these keys were known.
    const auto tracking = std::make_shared<const TrackingScope>(TrackingScope { trackingPrefixesOf(keys) });
    for (const QByteArray& key : keys) {
        found->second->furtherKeys.append(
            { .key = key, .place = request.place, .watch = std::make_shared<const char>(), .tracking = tracking });
    }
    watch(request, std::move(next));
}

void HoldGuards::startTracking(
    const std::shared_ptr<Watch>& watch, const InspectRequest& request, UniqueFunction<void()> next)
{
    if (!request.tracking || !watch->tracked.empty())
        return next();

    withMasters(
        request, [this, watch, ticket = request.tracking, next = std::move(next)](const Masters& masters) mutable {
            const auto steps = std::make_shared<GuardSteps>(std::move(next));
            watch->masterCount = masters.size();
            watch->noteMasters(masters);
            watch->precedesScan = ticket->precedesScan;
            for (const Connection* master : masters) {
                if (!master->isReady())
                    continue;

                // A master that has taken over since the scan has reported nothing about that time.
                const bool isNew = !m_trackers[ticket].contains(master->spec().endpoint().text());
                watch->precedesScan = watch->precedesScan && !isNew;
                const std::shared_ptr<WriteTracker> tracker = trackerOf(ticket, master->spec());
                tracker->keep(watch->key);
                watch->tracked.push_back({ tracker, ticket->precedesScan ? 0 : tracker->writesOf(watch->key).count });

                steps->add();
                tracker->whenSettled([steps] { steps->arrive(); });
            }
            steps->arrive();
        });
}

bool HoldGuards::needsOwnConnection(const Watch& watch, WatchUse use) const
{
    // The gate counts WATCH as a write. A later read with the same ticket starts it once writes are enabled.
    const bool isWatched = watch.watched.state != KeyWrites::State::Unasked && !watch.isSpent;
    if (use == WatchUse::Never || isWatched || m_gate->isReadOnly())
        return false;

    // A WATCH that starts after tracking was lost would hide the gap.
    const KeyWrites::State tracked = watch.trackedWrites().state;
    return tracked != KeyWrites::State::Lost && (use == WatchUse::Always || tracked != KeyWrites::State::Known);
}

void HoldGuards::startWatching(
    const std::shared_ptr<Watch>& watch, const InspectRequest& request, UniqueFunction<void()> next)
{
    using State = KeyWrites::State;
    const bool isCounted = !watch->links.isEmpty();
    if (!isCounted && m_watchedKeys >= (request.watchUse == WatchUse::UntrackedFew ? fewWatchedKeys : mostWatchedKeys))
        return next();

    m_watchedKeys += isCounted ? 0 : 1;
    watch->closeLinks();
    watch->isSpent = false;
    withMasters(request, [this, watch, next = std::move(next)](const Masters& masters) mutable {
        const auto steps = std::make_shared<GuardSteps>(std::move(next));
        const auto conclude = [watch, steps](bool isWatching) {
            watch->watched.state = isWatching ? watch->watched.state : State::Unavailable;
            steps->arrive();
        };

        watch->watched.state = State::Known;
        watch->noteMasters(masters);
        for (const Connection* master : masters) {
            if (!master->isReady())
                continue;
            Connection* link = master->makeAnother(this);
            watch->links.append(link);
            steps->add();
            const auto start = [link, conclude, key = watch->key](const Status& ready) {
                if (!ready)
                    return conclude(false);
                link->send({ "WATCH", key }, [conclude](const Result<ReplyView>& reply) { conclude(bool(reply)); });
            };
            new LinkWaiter(*link, m_timeout, LinkWaiter::Until::FirstFailure, start, this);
            link->open();
        }
        m_watchedKeys -= watch->links.isEmpty() ? 1 : 0;
        conclude(!watch->links.isEmpty());
    });
}

void HoldGuards::countWrites(
    const WatchTicket& ticket, const QString& node, UniqueFunction<void(const KeyWrites&)> handler)
{
    const auto found = ticket ? m_watches.find(ticket) : m_watches.end();
    if (found == m_watches.end())
        return handler({});

    const std::shared_ptr<Watch> watch = found->second;
    const auto further = std::make_shared<std::vector<KeyWrites>>();
    const auto steps = std::make_shared<GuardSteps>([ticket, watch, further, handler = std::move(handler)]() mutable {
        handler(withFurtherWrites(watch->writes(), *further));
    });
    for (const InspectRequest& key : std::as_const(watch->furtherKeys)) {
        steps->add();
        countWrites(key.watch, node, [further, steps](const KeyWrites& writes) {
            further->push_back(writes);
            steps->arrive();
        });
    }
    for (const Watch::Tracked& one : watch->tracked) {
        if (const std::shared_ptr<WriteTracker> tracker = one.tracker.lock()) {
            steps->add();
            tracker->catchUp([steps] { steps->arrive(); });
        }
    }
    watch->askLinks(watch, steps);
    watch->noteRead(node);
    steps->arrive();
}

void HoldGuards::inspect(const InspectRequest& request, LockRouter::Handler<LockInspection> handler)
{
    constexpr int mostReadAttempts = 3;
    readAndCount(request, mostReadAttempts, std::move(handler));
}

/// Only a structure's contents show whose write it was, so a structure that is written during the read is read again.
void HoldGuards::readAndCount(
    const InspectRequest& request, int attemptsLeft, LockRouter::Handler<LockInspection> handler)
{
    const auto found = request.watch ? m_watches.find(request.watch) : m_watches.end();
    const quint32 earlierWrites = found == m_watches.end() ? 0 : found->second->writes().count;

    auto conclude = [=, this, handler = std::move(handler)](Result<LockInspection> seen) mutable {
        const bool isOvertaken
            = seen && !seen->holders.empty() && seen->writes.isKnown() && seen->writes.count != earlierWrites;
        if (isOvertaken && attemptsLeft > 1)
            return readAndCount(request, attemptsLeft - 1, std::move(handler));
        handler(std::move(seen));
    };
    m_router.inspect(
        request, [this, ticket = request.watch, conclude = std::move(conclude)](Result<LockInspection> seen) mutable {
            if (!seen)
                return conclude(std::move(seen));
            const QString node = seen->node;
            countWrites(ticket, node,
                [seen = std::move(*seen), conclude = std::move(conclude)](const KeyWrites& writes) mutable {
                    seen.writes = writes;
                    conclude(std::move(seen));
                });
        });
}

std::optional<ForceReleaseResult> HoldGuards::resultOfLook(
    const ForceReleaseTarget& target, const Result<LockInspection>& seen) const
{
    if (!seen)
        return guardResult(target, ReleaseOutcome::Refused, seen.error());
    if (!seen->exists)
        return guardResult(target, ReleaseOutcome::AlreadyGone, {});
    if (!target.anyToken && !hasGuardedHold(*target.guard, *seen, target.expectedToken)) {
        ForceReleaseResult changed = guardResult(target, ReleaseOutcome::HolderChanged, {});
        changed.token = seen->token;
        return changed;
    }

    const HoldGuard guard
        = target.anyToken ? *target.guard : guardAfterRead(*target.guard, *seen, target.expectedToken);
    if (!guard.permitsAction())
        return guardResult(target, ReleaseOutcome::HolderChanged, guardError(guard, seen->at));
    if (guard.watch && guard.needsWatch && !seen->writes.isKnown())
        return guardResult(target, ReleaseOutcome::Refused, unwatchedKeyError());
    if (!guard.condition)
        return {};

    ReleaseImpact impact;
    impact.seen = *seen;
    if (m_evidence)
        m_evidence(impact);
    const bool acceptsRenewals = guard.onWrite == HoldGuard::OnWrite::Accept && !guard.condition->needsContinuity();
    if (!target.anyToken && !acceptsRenewals && !guard.condition->isContinuedBy(impact.known))
        return guardResult(target, ReleaseOutcome::HolderChanged, retakenError());
    if (!guard.condition->isMetBy(*seen, target.expectedToken, impact.known))
        return guardResult(target, ReleaseOutcome::Refused, unmetConditionError());
    return {};
}

ActContinuity HoldGuards::continuityOf(const ForceReleaseTarget& target, const LockInspection& seen)
{
    const HoldGuard& guard = *target.guard;
    const bool comparesWrites = guard.onWrite == HoldGuard::OnWrite::Refuse || guard.onWrite == HoldGuard::OnWrite::Ask;
    // The release of one holder writes the key that it shares with the others, and can change its TTL.
    if (!comparesWrites || target.anyToken || target.isOneOfSeveral || seen.holders.size() > 1)
        return {};

    ActContinuity continuity;
    if (guard.storedMs == 0)
        continuity.keyDeadline = seen.keyDeadline;
    if (const auto found = guard.watch ? m_watches.find(guard.watch) : m_watches.end(); found != m_watches.end()) {
        Watch& watch = *found->second;
        if (watch.watched.isKnown() && watch.links.size() == 1 && !std::exchange(watch.isSpent, true))
            continuity.watcher = watch.links.first();
    }
    return continuity;
}

void HoldGuards::check(const ForceReleaseTarget& target, Handler handler)
{
    if (!target.guard)
        return handler(ActContinuity());

    const InspectRequest request {
        .key = target.key, .place = target.place, .watch = target.guard->watch, .holders = { target.expectedToken }
    };
    inspect(request, [this, target, handler = std::move(handler)](Result<LockInspection> seen) mutable {
        // The action itself may have written the lock's other keys by now.
        if (seen)
            seen->writes.furtherCount = 0;
        if (std::optional<ForceReleaseResult> result = resultOfLook(target, seen))
            handler(std::unexpected(std::move(*result)));
        else
            handler(continuityOf(target, *seen));
    });
}

/// A pending read holds a copy of its tickets.
void HoldGuards::closeUnused()
{
    std::erase_if(m_watches, [this](const auto& entry) {
        const auto& [ticket, watch] = entry;
        if (!ticket.expired())
            return false;
        m_watchedKeys -= watch->links.isEmpty() ? 0 : 1;
        watch->closeLinks();
        return true;
    });

    // A handler that is still waiting for a tracker may use this map.
    std::vector<Trackers> unused;
    for (auto entry = m_trackers.begin(); entry != m_trackers.end();) {
        if (entry->first.expired())
            unused.push_back(std::move(m_trackers.extract(entry++).mapped()));
        else
            ++entry;
    }
    if (m_watches.empty() && m_trackers.empty())
        m_cleanup.stop();
}

} // namespace lockscope
