// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/passrunner.h"

#include "base/text/globpattern.h"
#include "errors/errortext.h"
#include "redis/serverfacts.h"
#include "watch/state/storewalk.h"

namespace lockscope {

namespace {

/// The scan waits while this many keys that it found are not read yet.
constexpr size_t readBacklogLimit = 5000;
/// A known lock that was read so lately need not be read for the pass: that it is still there is news enough.
constexpr Milliseconds freshTime { 1000 };

/// How often the server was told to do what changes keys, or what we may read of them, and is announced to nobody, by
/// INFO commandstats.
std::optional<quint64> silentChanges(const Result<ReplyView>& info)
{
    if (!info || !info->bytes().contains("cmdstat_"))
        return {};
    quint64 calls = 0;
    for (const QByteArrayView command : { "cmdstat_swapdb:calls=", "cmdstat_replicaof:calls=", "cmdstat_slaveof:calls=",
             "cmdstat_acl|setuser:calls=", "cmdstat_acl|load:calls=" }) {
        const qsizetype at = info->bytes().indexOf(command);
        if (at < 0)
            continue;
        const QByteArrayView rest = info->bytes().sliced(at + command.size());
        calls += rest.first(std::max<qsizetype>(rest.indexOf(','), 0)).toULongLong();
    }
    return calls;
}

bool hasGlobWildcard(const QByteArray& glob)
{
    for (qsizetype i = 0; i < glob.size(); ++i) {
        if (glob.at(i) == '\\')
            ++i;
        else if (QByteArrayView("*?[").contains(glob.at(i)))
            return true;
    }
    return glob.isEmpty();
}

QByteArrayList literalKeysOf(const QByteArrayList& globs)
{
    QByteArrayList keys;
    for (const QByteArray& glob : globs) {
        if (hasGlobWildcard(glob))
            return {};
        keys += globLiteralHead(glob);
    }
    return keys;
}

} // namespace

PassRunner::PassRunner(Connection& connection, const Clock& clock, LockTracker& tracker, VerifyQueue& queue,
    KnownNonLocks& settled, QList<QByteArray> globs, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_queue(queue)
    , m_nonLocks(settled)
    , m_isEveryKeyWanted(globs.isEmpty())
    , m_literalKeys(literalKeysOf(globs))
    , m_scanner(connection, clock, std::move(globs))
    , m_selector(tracker, !m_isEveryKeyWanted, [this](const std::vector<QByteArray>& keys) { readLateKeys(keys); })
    , m_backfill(connection, clock, queue,
          [this](QByteArrayView key) { return !m_nonLocks.isAtRest(key) && !m_selector.isAlwaysRead(key); })
{
    m_queue.setScreen(&m_selector);
    connect(&m_backfill, &Backfill::completed, this, [this] {
        m_backfilledAt = m_clock.now();
        Q_EMIT backfilled();
    });
    m_scanner.setHandlers(
        [this](QByteArrayView key) { receiveKey(key); }, [this](const Status& status) { endScan(status); });
    m_scanner.types().setSource([this] { return m_selector.typeFilter(); });
    connect(&m_scanner, &Scanner::splitRejected, this, [this] { start(m_pace, m_thorough, m_deep); });
    connect(&m_queue, &VerifyQueue::passBacklogShrunk, this, &PassRunner::advance);
}

PassRunner::~PassRunner() { m_queue.setScreen(nullptr); }

void PassRunner::setReadEffect(ReadEffect effect, bool countsReads)
{
    m_selector.setReadEffect(effect, countsReads);
    m_tracker.setReadsScreened(effect != ReadEffect::None);
    if (effect != ReadEffect::None)
        m_backfill.stop();
}

void PassRunner::backfill(bool mayHaveChanged)
{
    constexpr auto backfillRest = std::chrono::minutes(10);
    const bool isOld = !m_backfilledAt || m_clock.now() - *m_backfilledAt > backfillRest;
    m_isBackfillDue = m_isBackfillDue || mayHaveChanged || (isOld && !m_backfill.isRunning());
    // With a replica, the later passes read everything there.
    const bool isAllowed
        = m_selector.readEffect() == ReadEffect::None && !(m_replica && !m_replica->source().replica.isEmpty());
    if (m_sampledOut > 0 && isAllowed && !m_backfill.isRunning() && std::exchange(m_isBackfillDue, false))
        m_backfill.start(m_pace, m_keysExpected);
}

void PassRunner::useReplica(ScanReplica& replica)
{
    m_replica = &replica;
    connect(m_replica, &ScanReplica::unfit, this, [this] {
        if (m_link)
            start(m_pace, m_thorough, m_deep); // from its beginning, on the master
    });
}

size_t PassRunner::backlog() const { return m_queue.passBacklog() + (m_link ? m_link->queue().passBacklog() : 0); }

void PassRunner::receiveKey(QByteArrayView key)
{
    if (m_observer)
        m_observer(key);
    if (!m_isRescan)
        m_nonLocks.noteScanned(key);
    // The selector sees settled keys too, so that every pass draws much the same sample.
    if (!m_selector.selects(key, m_scanner.types().excludedType(key)))
        m_tracker.confirmCounted(key);
    else if (m_isRescan || !isSettled(key))
        requestKey(key);
}

/// Whether what is known of the key is recent enough. If so, the key counts as seen by this pass.
bool PassRunner::isSettled(QByteArrayView key)
{
    const Milliseconds rest = m_isRestful ? KnownNonLocks::restOfLocks(m_tracker.store().size()) : freshTime;
    if (!m_thorough && m_tracker.confirmSeen(key, m_clock.now() - rest))
        return true;
    if (!letsNonLocksRest() || !m_nonLocks.isAtRest(key))
        return false;
    m_tracker.confirmCounted(key);
    return true;
}

void PassRunner::readLateKeys(const std::vector<QByteArray>& keys)
{
    for (size_t i = 0; i < keys.size() && isRunning(); ++i)
        requestKey(keys[i]);
}

void PassRunner::requestKey(QByteArrayView key)
{
    ChangeHints hints;
    hints.byPass = true;
    hints.wasSkipped = m_selector.sampler().wasSkipped(key) || m_nonLocks.mayHaveChangedUnseen(key);
    hints.routine = m_thorough ? Routine::No : m_isRestful ? Routine::Announced : Routine::Polled;
    const bool known = m_tracker.knows(key);
    VerifyQueue& queue = m_link && !known ? m_link->queue() : m_queue;
    queue.request(key, known ? VerifyQueue::Priority::Background : VerifyQueue::Priority::Unknown, hints);
    if (backlog() > readBacklogLimit)
        m_scanner.setHeldBack(true);
}

/// A key that the master need not be asked for is one that can be no lock.
void PassRunner::receiveFromReplica(const KeyReading& reading)
{
    using Outcome = KeyReading::Outcome;
    if (!m_link || reading.outcome == Outcome::Missing || reading.outcome == Outcome::OtherType)
        return;
    if (reading.outcome == Outcome::Failed) {
        m_replica->reject(
            m_link->connection().spec().endpoint().text() + QStringLiteral(": ") + errorTitle(reading.error->kind));
        return;
    }
    if (reading.outcome == Outcome::Present && !m_tracker.mayBeLock(reading))
        return;
    ChangeHints hints;
    hints.byPass = true;
    hints.wasSkipped = m_selector.sampler().wasSkipped(reading.sample.key);
    m_queue.request(reading.sample.key, VerifyQueue::Priority::Unknown, hints);
}

void PassRunner::start(Pace pace, bool thorough, bool deep)
{
    stopPass();
    m_deep = deep;
    m_areSmallGroupsRead = m_arePostponedRead = m_isRescan = false;
    m_pace = pace;
    m_thorough = thorough;
    // After a failover the tracker outlives its runner, and numbering restarts. A lock that the previous runner saw in
    // a scan of the same number would pass for seen on the new server.
    if (m_pass == 0)
        m_tracker.forgetPasses();
    ++m_pass;
    m_tracker.beginPass(m_pass);
    m_startedAt = m_clock.now();
    m_isRestful = false;
    if (m_nonLocks.isHeard())
        askForSilentChanges();
    else
        choose();
}

/// SWAPDB puts other values under the same names, a server that begins to follow another one gets all of its keys, and
/// an administrator may take a key from our sight or give it back.
void PassRunner::askForSilentChanges()
{
    m_phase = Phase::Asking;
    m_connection.send({ "INFO", "commandstats" }, [this, pass = m_pass](const Result<ReplyView>& reply) {
        if (pass != m_pass || m_phase != Phase::Asking)
            return;
        const std::optional<quint64> before = std::exchange(m_silentChanges, silentChanges(reply));
        m_thorough = m_thorough || before != m_silentChanges;
        // Who may not ask has to look.
        m_isRestful = !m_thorough && m_silentChanges;
        choose();
    });
}

void PassRunner::checkSilentChanges(UniqueFunction<void(bool)> handler)
{
    m_connection.send({ "INFO", "commandstats" },
        [before = m_silentChanges, handler = std::move(handler)](
            const Result<ReplyView>& reply) mutable { handler(!before || silentChanges(reply) != before); });
}

void PassRunner::choose()
{
    m_phase = Phase::Choosing;
    m_queue.budget().setHurried(m_thorough);
    if (m_thorough) {
        m_nonLocks.clear();
        m_backfill.stop();
    }
    m_nonLocks.beginPass();
    if (!m_replica) {
        count();
        return;
    }
    m_replica->choose([this, pass = m_pass](ReplicaLink* link) {
        if (pass != m_pass || m_phase != Phase::Choosing)
            return;
        m_link = link;
        count();
    });
}

void PassRunner::count()
{
    Connection& connection = m_link ? m_link->connection() : m_connection;
    m_scanner.setConnection(connection);
    m_scanner.allowSplit(m_link ? ScanCursor::Opaque : m_masterCursor);
    if (m_link && m_thorough && m_masterCursor != ScanCursor::Opaque) {
        // The replica may run another version.
        connection.send({ "INFO", "server" }, [this, pass = m_pass](const Result<ReplyView>& reply) {
            if (reply && pass == m_pass)
                m_scanner.allowSplit(factsIn(reply->bytes()).traits().scanCursor());
        });
    }
    if (m_link) {
        VerifyQueue& queue = m_link->queue();
        queue.setExplicitMatch(!m_isEveryKeyWanted);
        queue.setNameTest([this](QByteArrayView key) { return m_tracker.registry().isDeclaredName(key); });
        queue.setTellingKey([this](const KeySample& sample) { return m_queue.tellingKey(sample); });
        m_link->setReadingHandler([this](const KeyReading& reading) { receiveFromReplica(reading); });
        connect(&queue, &VerifyQueue::passBacklogShrunk, this, &PassRunner::advance, Qt::UniqueConnection);
    }
    m_phase = Phase::Counting;
    connection.send({ "DBSIZE" }, [this, pass = m_pass](const Result<ReplyView>& reply) {
        if (pass == m_pass && m_phase == Phase::Counting)
            beginScan(reply);
    });
}

void PassRunner::abort()
{
    m_backfill.stop();
    stopPass();
}

void PassRunner::stopPass()
{
    m_scanner.stop();
    m_walk.stop();
    if (m_link)
        m_link->queue().clear();
    m_link = nullptr;
    m_phase = Phase::Idle;
    m_queue.budget().setHurried(false);
}

void PassRunner::beginScan(const Result<ReplyView>& size)
{
    if (!size && !isRefusal(size.error())) {
        endScan(fail(size.error()));
        return;
    }
    // Where it may not be asked for, or a proxy does not know it, the number stays unknown: nothing else depends on it.
    m_keysExpected = size ? quint64(std::max<qint64>(size->toInteger(), 0)) : 0;
    m_phase = Phase::Scanning;
    m_selector.beginScan(m_keysExpected, m_deep || (m_link && !m_thorough), m_thorough);
    if (m_readsDirectly)
        readLiteralKeys();
    else
        m_scanner.start(m_pace, m_keysExpected, m_thorough);
}

/// Takes the place of the scan if that is preferred, or where SCAN is refused, as by twemproxy.
void PassRunner::readLiteralKeys()
{
    m_readsDirectly = true;
    for (const QByteArray& key : m_literalKeys)
        receiveKey(key);
    m_phase = Phase::Reading;
    advance();
}

void PassRunner::endScan(const Status& status)
{
    if (!status && m_link) {
        m_replica->reject(
            m_link->connection().spec().endpoint().text() + QStringLiteral(": ") + errorTitle(status.error().kind));
        return;
    }
    if (!status && isRefusal(status.error()) && !m_literalKeys.isEmpty())
        return readLiteralKeys();
    if (!status) {
        abort();
        Q_EMIT failed(status.error());
        return;
    }
    m_phase = Phase::Reading;
    advance();
}

void PassRunner::advance()
{
    if (m_walk.isRunning())
        return;
    if (m_phase == Phase::Scanning && backlog() < readBacklogLimit / 2)
        m_scanner.setHeldBack(false);

    // Between two steps of the walk, a new lock can make the skipped keys of its group worth reading.
    const auto completeUnlessReading = [this] {
        if (m_queue.passBacklog() == 0)
            complete();
    };
    if (m_phase == Phase::Reading && backlog() == 0)
        finishReading();
    else if (m_phase == Phase::Sweeping && m_queue.passBacklog() == 0)
        m_walk.start([this] { return m_tracker.prepareCompletion(); }, completeUnlessReading);
}

/// Each step may reveal a lock in a group with skipped keys, so it waits for the reads of the step before it.
void PassRunner::finishReading()
{
    if (!std::exchange(m_areSmallGroupsRead, true)) {
        for (const QByteArray& key : m_selector.takeSmallGroups()) {
            if (!isSettled(key))
                requestKey(key);
        }
    }
    if (backlog() != 0)
        return;
    if (!std::exchange(m_arePostponedRead, true))
        return m_walk.start([this] { return m_tracker.preparePostponed(); }, [this] { readPostponed(); });

    m_isRescan = m_selector.beginRescan();
    if (!m_isRescan)
        return sweep();
    m_arePostponedRead = false;
    m_phase = Phase::Scanning;
    m_scanner.start(m_pace, m_keysExpected, m_thorough);
}

void PassRunner::readPostponed()
{
    ChangeHints hints;
    hints.byPass = true;
    for (const QByteArray& key : m_tracker.takePostponed())
        m_queue.request(key, VerifyQueue::Priority::Unknown, hints);
    advance();
}

void PassRunner::complete()
{
    m_selector.sampler().endScan();
    m_nonLocks.endPass();
    // Settled keys are not screened again, so a restful pass does not count those that screening has skipped.
    const bool keepsCount = letsNonLocksRest() && m_selector.readEffect() != ReadEffect::None;
    m_sampledOut = std::max(m_selector.sampler().skipped(), keepsCount ? std::min(m_sampledOut, m_keysExpected) : 0);
    if (m_thorough && m_deep)
        m_backfilledAt = m_clock.now();
    else if (m_thorough || (m_sampledOut == 0 && !m_backfill.isRunning()))
        m_backfilledAt.reset();
    m_phase = Phase::Idle;
    m_link = nullptr;
    m_queue.budget().setHurried(false);
    m_completedAt = m_clock.now();
    m_passTime = std::chrono::duration_cast<Milliseconds>(*m_completedAt - m_startedAt);
    Q_EMIT completed();
}

void PassRunner::sweep()
{
    m_phase = Phase::Sweeping;
    ChangeHints hints;
    hints.byPass = true;
    hints.unnamed = true;
    const auto requestUnseen = [this, hints](const LockStore::Slot& slot) {
        if (!m_tracker.isSeenByPass(slot) && m_tracker.owns(slot))
            m_queue.request(slot.record().key, VerifyQueue::Priority::Background, hints);
    };
    m_walk.start(
        [this, requestUnseen, walk = StoreWalk()]() mutable { return walk.step(m_tracker.store(), requestUnseen); },
        [this] { advance(); });
}

Completeness PassRunner::progress() const
{
    Completeness result;
    result.pass = m_pass;
    result.passRunning = isRunning();
    result.keysScanned = m_readsDirectly ? quint64(m_literalKeys.size()) : m_scanner.keysScanned();
    result.keysExpected = m_keysExpected;
    result.completedAt = m_completedAt;
    result.passTime = m_passTime;
    return result;
}

} // namespace lockscope

#include "moc_passrunner.cpp"
