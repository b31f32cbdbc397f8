// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/nextholderwatch.h"

#include "base/async/singleshot.h"
#include "families/model/lockholders.h"
#include "families/model/ownerfield.h"
#include "families/publictoken.h"
#include "operations/inspect/holderselection.h"
#include "operations/inspect/lockinspector.h"
#include "operations/inspect/releaseobserver.h"
#include "operations/model/actanswer.h"
#include "operations/model/quorumround.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

/// A tracked key is still read now and then, because a reconnection or a slot move ends the tracking silently.
constexpr auto trackedKeyPause = 250ms;

/// A waiter that was woken comes within milliseconds; one that asks again and again within a second.
Milliseconds pauseAfter(qint64 elapsedMs) { return elapsedMs < 250 ? 10ms : elapsedMs < 1000 ? 25ms : 100ms; }

} // namespace

NextHolderWatch::NextHolderWatch(const QList<Connection*>& masters, const Clock& clock, const FamilyRegistry& registry,
    FollowRequest::Lock lock, Handler handler, QObject* parent)
    : QObject(parent)
    , m_clock(clock)
    , m_registry(registry)
    , m_lock(std::move(lock))
    , m_key(actingFamily(registry, m_lock.family).nextHolderKey(m_lock.key))
    , m_quorum(quorumOf(masters.size()))
    , m_handler(std::move(handler))
{
    for (Connection* link : masters) {
        ReleaseObserver* observer = ReleaseObserver::of(*link);
        m_masters.push_back({ link, observer ? observer->take(m_key) : nullptr });
    }
    m_timer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_timer, this, &NextHolderWatch::look);
}

NextHolderWatch::~NextHolderWatch()
{
    if (m_handler)
        finish(noHolder(false));
}

void NextHolderWatch::start(SteadyTime since, Milliseconds window)
{
    m_since = since == SteadyTime() ? m_clock.now() : since;
    m_window = window;
    look();
}

qint64 NextHolderWatch::elapsedMs() const
{
    return std::chrono::duration_cast<Milliseconds>(m_clock.now() - m_since).count();
}

void NextHolderWatch::look()
{
    const bool isLast = elapsedMs() >= m_window.count();
    m_awaited = 1; // until all is asked
    for (size_t i = 0; i < m_masters.size(); ++i) {
        Master& master = m_masters[i];
        if (master.released) {
            if (!isLast && master.released->awaitsReport() && m_clock.now() - master.readAt < trackedKeyPause)
                continue;
            master.createdAfter = master.released->createdAfter();
            ++m_awaited;
            master.released->check([self = QPointer(this)] {
                if (self)
                    self->answered();
            });
        }
        read(i);
    }
    answered();
}

void NextHolderWatch::read(size_t index)
{
    const auto take = [self = QPointer(this), index](const Result<LockInspection>& seen) {
        if (!self)
            return;
        self->takeInspection(self->m_masters[index], seen);
        self->answered();
    };

    ++m_awaited;
    m_masters[index].readAt = m_clock.now();
    Connection* link = m_masters[index].link;
    link->send({ "EXISTS", m_key }, [self = QPointer(this), link, take](const Result<ReplyView>& reply) {
        if (!reply)
            take(fail(reply.error()));
        else if (reply->toInteger() == 0)
            take(LockInspection());
        else if (self)
            inspectLock(*link, self->m_clock, self->m_key, take, self->m_registry);
    });
}

void NextHolderWatch::takeInspection(Master& master, const Result<LockInspection>& seen) const
{
    master.error = seen ? std::nullopt : std::optional(seen.error());
    master.newHolders.clear();
    // For a lock that has ended meanwhile, an inspection describes the queue of its waiters.
    if (!seen || !seen->exists || seen->key != m_key)
        return;

    // An inspection is not atomic, and reads an empty value between two brief holds.
    if (seen->valueBytes > 0 && seen->token.isEmpty())
        return;

    if (seen->held && seen->hasToken)
        master.newHolders = seen->holders.empty() ? QByteArrayList { seen->token } : holderTokens(seen->holders);
    master.newHolders.removeIf([this](const QByteArray& token) { return m_lock.others.contains(token); });
    master.family = seen->family;
    master.isTokenAmbiguous = seen->ownerFields.contains(m_lock.released);
    master.hasOtherWriter = master.hasOtherWriter || master.newHolders.isEmpty();
}

void NextHolderWatch::answered()
{
    if (--m_awaited > 0 || !m_handler)
        return;
    if (std::optional<NextHolder> next = identifiedHolder())
        return finish(std::move(*next));
    if (std::optional<NextHolder> next = briefHolder())
        return finish(std::move(*next));

    // Only a read that follows a write can tell whether the writer is still there.
    const bool hasUnreadWrite = std::ranges::any_of(m_masters, [](const Master& master) {
        return master.released && master.released->createdAfter() && !master.createdAfter;
    });
    const Milliseconds left = m_window - Milliseconds(elapsedMs());
    if (hasUnreadWrite)
        m_timer.start(0ms);
    else if (left > 0ms)
        m_timer.start(std::min(left, pauseAfter(elapsedMs())));
    else
        finish(noHolder(true));
}

std::optional<NextHolder> NextHolderWatch::identifiedHolder() const
{
    const auto hasQuorum = [this](const QByteArray& token) {
        const auto hasToken = [&token](const Master& master) { return master.newHolders.contains(token); };
        return std::ranges::count_if(m_masters, hasToken) >= m_quorum;
    };

    for (const Master& master : m_masters) {
        const auto token = std::ranges::find_if(master.newHolders, hasQuorum);
        if (token == master.newHolders.end())
            continue;

        NextHolder next;
        const qint64 nowMs = m_clock.wallNow().toMSecsSinceEpoch();
        const bool isOldHolder = *token == m_lock.released || isRenewedValue(m_lock.released, *token, nowMs);
        next.kind = isOldHolder ? NextHolder::Kind::SameAgain : NextHolder::Kind::Other;
        const bool mayBeOtherOwner = *token == m_lock.released && master.isTokenAmbiguous;
        if (mayBeOtherOwner || actingFamily(m_registry, master.family).isSharedToken(*token))
            next.kind = NextHolder::Kind::Unidentified;
        next.token = *token;
        next.afterMs = elapsedMs();
        if (master.family != FamilyId::None)
            next.owner = PublicToken(master.family, m_lock.key, *token)
                             .allowed(m_registry.family(master.family).ownerHints(*token));
        return next;
    }
    return {};
}

std::optional<NextHolder> NextHolderWatch::briefHolder() const
{
    // Application data, or a writer that waits for readers, creates such a key too.
    const LockFamily& family = actingFamily(m_registry, m_lock.family);
    if (family.storesOtherData() || !family.excludingKey(m_key).isEmpty())
        return {};

    std::vector<Milliseconds> delays;
    for (const Master& master : m_masters) {
        if (master.createdAfter && !master.hasOtherWriter && master.newHolders.isEmpty())
            delays.push_back(*master.createdAfter);
    }
    if (std::ssize(delays) < m_quorum)
        return {};

    NextHolder next;
    next.kind = NextHolder::Kind::Unidentified;
    next.afterMs = std::ranges::max(delays).count();
    return next;
}

NextHolder NextHolderWatch::noHolder(bool isWindowOver) const
{
    NextHolder next;
    qsizetype unread = 0;
    qsizetype uncertain = 0;
    for (const Master& master : m_masters) {
        if (master.error && ++unread >= m_quorum)
            next.error = master.error;
        if (master.error || !master.released || !master.released->hasStayedFree())
            ++uncertain;
    }

    // The readers and the writer of some locks have separate keys.
    const bool hasOneKey = actingFamily(m_registry, m_lock.family).excludingKey(m_key).isEmpty();
    next.kind = next.error ? NextHolder::Kind::Unknown : NextHolder::Kind::Nobody;
    next.isProven = isWindowOver && hasOneKey && uncertain < m_quorum;
    return next;
}

void NextHolderWatch::finish(NextHolder next)
{
    next.key = m_lock.key;
    next.watchedMs = elapsedMs();
    Handler handler = std::move(m_handler);
    handler(std::move(next));
    Q_EMIT finished();
}

} // namespace lockscope
