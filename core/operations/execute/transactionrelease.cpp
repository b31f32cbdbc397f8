// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/transactionrelease.h"

#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "families/model/countednumber.h"
#include "families/model/wakeups.h"
#include "operations/inspect/releaseobserver.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"
#include "redis/link/linkwaiter.h"
#include "redis/topology/topologymap.h"

#include <QCoreApplication>
#include <QHash>
#include <QPointer>

#include <deque>
#include <functional>

namespace lockscope {

namespace {

constexpr int transactionAttempts = 5;
constexpr Milliseconds transactionConnectTimeout { 10'000 };
constexpr QLatin1StringView transactionQueueName("transaction-releases");

struct TransactionJob {
    ForceReleaseTarget target;
    ReleaseTransaction transaction;
    UniqueFunction<void(ForceReleaseResult)> handler;
    ActContinuity continuity {};
    int attempts = 0;
    bool isMemoryFull = false; ///< the server refused to queue DEL
};

/// What one attempt has read under WATCH.
struct WatchedLock {
    KeySample sample;
    QByteArray type;
    qint64 length = 0;
    QByteArrayList sameValueKeys;
    QHash<QByteArray, QByteArray> wakeUpTypes; ///< the reply to TYPE for each key that a wake-up would push to
    QByteArrayList removableLists; ///< guessed lists for which the server accepts LREM
    WakeUps pushed;
    bool mayBeBlocked = true;
    bool isDeleted = false;
    std::optional<Error> error; ///< the first one
};

/// A child of the connection whose releases it runs. Deletes itself when it has no job left.
class TransactionQueue final : public QObject {
public:
    explicit TransactionQueue(Connection& connection)
        : QObject(&connection)
        , m_parent(connection)
    {
        setObjectName(transactionQueueName);
    }
    void add(TransactionJob job);

private:
    using Step = void (TransactionQueue::*)();
    using Reader = std::function<void(WatchedLock&, ReplyView)>;
    enum class Errors : quint8 { Keep, Ignore };

    void beginJob();
    void watch();
    void compare();
    [[nodiscard]] Command deletion() const;
    void commit();
    void observeRelease();
    void retireLink();
    void wake();
    void sendWakeUps();
    void pushToLists();
    void finishLists();
    void reportReleased() { finish(ReleaseOutcome::Released); }
    void send(const Command& command, const Reader& reader = {}, Errors errors = Errors::Keep);
    /// Calls `step` when every command sent since the previous step has its reply.
    void then(Step step);
    void continueIfAnswered();
    void refuse(Error error);
    void finish(ReleaseOutcome outcome, std::optional<Error> error = {});

    Connection& m_parent;
    Connection* m_link = nullptr;
    std::deque<TransactionJob> m_jobs; ///< the first one is running
    WatchedLock m_lock;
    Step m_next = nullptr;
    int m_awaited = 0;
    bool m_isLinkObserved = false; ///< it must stay open to notice next holders
    bool m_isLinkSpent = false; ///< its WATCH may serve a ReleasedKey
};

void TransactionQueue::add(TransactionJob job)
{
    m_jobs.push_back(std::move(job));
    if (m_jobs.size() == 1)
        beginJob();
}

void TransactionQueue::beginJob()
{
    if (m_link) {
        watch();
        return;
    }
    m_link = m_parent.makeAnother(this);
    new LinkWaiter(
        *m_link, transactionConnectTimeout, LinkWaiter::Until::FirstFailure,
        [self = QPointer(this)](const Status& link) {
            if (self && link)
                self->watch();
            else if (self)
                self->refuse(link.error());
        },
        this);
    m_link->open();
}

void TransactionQueue::send(const Command& command, const Reader& reader, Errors errors)
{
    ++m_awaited;
    m_link->send(command, [self = QPointer(this), reader, errors](const Result<ReplyView>& reply) {
        if (!self)
            return;
        // A lost connection also loses the WATCH, so it is never ignored.
        const bool isLost = !reply && reply.error().serverCode.isEmpty();
        if (reply && reader)
            reader(self->m_lock, *reply);
        else if (!reply && (errors == Errors::Keep || isLost) && !self->m_lock.error)
            self->m_lock.error = reply.error();
        --self->m_awaited;
        self->continueIfAnswered();
    });
}

void TransactionQueue::then(Step step)
{
    m_next = step;
    continueIfAnswered();
}

void TransactionQueue::continueIfAnswered()
{
    if (m_awaited == 0 && m_next)
        (this->*std::exchange(m_next, nullptr))();
}

void TransactionQueue::watch()
{
    const TransactionJob& job = m_jobs.front();
    const QByteArray key = job.target.key;
    const QByteArray end = QByteArray::number(std::max(maximumTokenBytes, job.target.expectedToken.size()));
    m_lock = {};
    m_lock.sample.key = key;
    send(Command(QByteArrayList { "WATCH", key } + job.transaction.siblingKeys + job.transaction.deletedKeys));
    send({ "TYPE", key }, [](WatchedLock& lock, ReplyView reply) { lock.type = reply.toByteArray(); });
    send({ "STRLEN", key }, [](WatchedLock& lock, ReplyView reply) { lock.length = reply.toInteger(); });
    send({ "GETRANGE", key, "0", end },
        [](WatchedLock& lock, ReplyView reply) { lock.sample.value = reply.toByteArray(); });
    for (const QByteArray& sibling : job.transaction.siblingKeys) {
        const auto compareSibling = [sibling](WatchedLock& lock, ReplyView reply) {
            if (reply.bytes() == lock.sample.value)
                lock.sameValueKeys.append(sibling);
        };
        send({ "GETRANGE", sibling, "0", end }, compareSibling, Errors::Ignore);
    }
    if (job.transaction.isSharedForm || job.continuity.keyDeadline)
        send({ "PTTL", key }, [](WatchedLock& lock, ReplyView reply) { lock.sample.ttlMs = reply.toInteger(); });
    if (job.transaction.isSharedForm) {
        const auto takeTellingKey
            = [](WatchedLock& lock, ReplyView reply) { lock.sample.hasTellingKey = reply.toInteger() > 0; };
        const auto takeClients = [](WatchedLock& lock, ReplyView reply) {
            lock.mayBeBlocked = !reply.bytes().contains("blocked_clients:0");
        };
        send({ "EXISTS", keyBesideCount(key) }, takeTellingKey, Errors::Ignore);
        send({ "INFO", "clients" }, takeClients, Errors::Ignore);
    }
    then(&TransactionQueue::compare);
}

void TransactionQueue::compare()
{
    const TransactionJob& job = m_jobs.front();
    const bool isExpected = m_lock.length == m_lock.sample.value.size() && job.target.expects(m_lock.sample.value);
    const char* counts = job.transaction.isSharedForm ? countedBy(m_lock.sample) : nullptr;
    if (m_lock.error) {
        refuse(m_lock.error->serverCode == "WRONGTYPE" ? wrongTypeError(m_lock.type) : *m_lock.error);
    } else if (m_lock.type == "none") {
        finish(ReleaseOutcome::AlreadyGone);
    } else if (counts) {
        refuse(makeError(ErrorKind::NotSupported, QCoreApplication::translate("lockscope::Counts", counts)));
    } else if (!job.target.anyToken && !isExpected) {
        finish(ReleaseOutcome::HolderChanged);
    } else if (!job.continuity.acceptsTtl(m_lock.sample.ttlMs, steadyNow())
        || (job.continuity.keyDeadline == noDeadline && job.attempts > 0)) {
        // Without a TTL, the write that aborted the last attempt is the only sign of a new hold.
        finish(ReleaseOutcome::HolderChanged, retakenError());
    } else if (job.isMemoryFull) {
        // No token is compared, so DEL needs no transaction.
        send(deletion(), [](WatchedLock& lock, ReplyView /*reply*/) { lock.isDeleted = true; });
        send({ "UNWATCH" }, {}, Errors::Ignore);
        observeRelease();
        then(&TransactionQueue::wake);
    } else {
        // Not pipelined with DEL: if MULTI were rejected, DEL would run without the protection of WATCH.
        send({ "MULTI" });
        then(&TransactionQueue::commit);
    }
}

Command TransactionQueue::deletion() const
{
    const TransactionJob& job = m_jobs.front();
    if (job.transaction.countsReaders && m_lock.sample.value.toLongLong() > 1)
        return { "DECR", job.target.key };
    return Command(QByteArrayList { "DEL", job.target.key } + m_lock.sameValueKeys + job.transaction.deletedKeys);
}

void TransactionQueue::commit()
{
    if (m_lock.error) {
        refuse(*m_lock.error);
        return;
    }
    send(deletion());
    send({ "EXEC" }, [](WatchedLock& lock, ReplyView reply) { lock.isDeleted = reply.isArray(); });
    observeRelease();
    then(&TransactionQueue::wake);
}

void TransactionQueue::observeRelease()
{
    const bool isLast = m_jobs.size() == 1;
    ReleaseObserver* observer = ReleaseObserver::of(m_parent);
    if (!observer || !observer->observe(*m_link, { .key = m_jobs.front().target.key, .allowsWatch = isLast }))
        return;
    m_isLinkObserved = true;
    m_isLinkSpent = m_isLinkSpent || isLast;
}

void TransactionQueue::retireLink()
{
    Connection* link = std::exchange(m_link, nullptr);
    if (m_isLinkObserved && link->isReady())
        ReleaseObserver::of(m_parent)->adopt(link);
    else
        link->deleteLater();
    m_isLinkObserved = m_isLinkSpent = false;
}

void TransactionQueue::wake()
{
    TransactionJob& job = m_jobs.front();
    // Up to Redis 7.2, a full server refuses every command in a transaction, even DEL.
    const bool isFull = m_lock.error && m_lock.error->kind == ErrorKind::OutOfMemory;
    if (isFull && job.target.anyToken && !std::exchange(job.isMemoryFull, true)) {
        watch();
        return;
    }
    if (isFull) {
        refuse(makeError(ErrorKind::NotSupported,
            textForProgram(
                OperationText::tr(
                    "the token cannot be checked atomically: scripts are not allowed, and the server rejects "
                    "transactions because its memory is full. Free some memory, allow EVAL, or release the "
                    "lock without a token check (--any-token --yes)"),
                OperationText::tr("the token cannot be checked atomically: scripts are not allowed, and the server "
                                  "rejects transactions because its memory is full. Free some memory, allow EVAL, or "
                                  "select “Force-release even if the holder changes”"))));
    } else if (m_lock.error) {
        const bool isUnknown = m_lock.error->kind == ErrorKind::OutcomeUnknown;
        finish(isUnknown ? ReleaseOutcome::OutcomeUnknown : ReleaseOutcome::Refused, m_lock.error);
    } else if (!m_lock.isDeleted && ++job.attempts < transactionAttempts) {
        watch();
    } else if (!m_lock.isDeleted) {
        refuse(makeError(ErrorKind::Taken,
            OperationText::tr("the lock changed during every release attempt, which means that its holder is still "
                              "running. Nothing was deleted")));
    } else {
        sendWakeUps();
    }
}

void TransactionQueue::sendWakeUps()
{
    WakeUps& wakeUps = m_jobs.front().transaction.wakeUps;
    if (!m_lock.mayBeBlocked)
        wakeUps.removeIf(std::mem_fn(&WakeUp::isPush));
    wakeUps.removeIf([this](const WakeUp& wakeUp) { return !wakeUp.appliesTo(m_lock.sample.value); });

    for (const WakeUp& wakeUp : std::as_const(wakeUps)) {
        const auto noteType = [name = wakeUp.name](WatchedLock& lock, ReplyView type) {
            lock.wakeUpTypes.insert(name, type.toByteArray());
        };
        const auto noteRemovable
            = [name = wakeUp.name](WatchedLock& lock, ReplyView /*count*/) { lock.removableLists.append(name); };
        // No list has the element yet, so this only shows whether it could be removed again.
        if (wakeUp.kind == WakeUp::Kind::GuessedPush)
            send(Command(pushRemoval(wakeUp)), noteRemovable, Errors::Ignore);
        if (wakeUp.isPush())
            send({ "TYPE", wakeUp.name }, noteType, Errors::Ignore);
        else
            send({ wakeUp.command(), wakeUp.name, wakeUp.message }, {}, Errors::Ignore);
    }
    wakeUps.removeIf(std::not_fn(&WakeUp::isPush));
    then(&TransactionQueue::pushToLists);
}

void TransactionQueue::pushToLists()
{
    for (const WakeUp& wakeUp : std::as_const(m_jobs.front().transaction.wakeUps)) {
        const QByteArray type = m_lock.wakeUpTypes.value(wakeUp.name);
        const bool isGuess = wakeUp.kind == WakeUp::Kind::GuessedPush;
        if (isGuess && (type != "none" || !m_lock.removableLists.contains(wakeUp.name)))
            continue;

        const auto notePush = [wakeUp](WatchedLock& lock, ReplyView /*length*/) { lock.pushed.append(wakeUp); };
        if (type == "list")
            send({ "DEL", wakeUp.name }, {}, Errors::Ignore);
        send({ wakeUp.command(), wakeUp.name, wakeUp.message }, notePush, Errors::Ignore);
    }
    then(&TransactionQueue::finishLists);
}

/// A key of another type has rejected the push, and must not get the TTL.
void TransactionQueue::finishLists()
{
    for (const WakeUp& wakeUp : std::as_const(m_lock.pushed)) {
        if (wakeUp.kind == WakeUp::Kind::GuessedPush)
            send(Command(pushRemoval(wakeUp)), {}, Errors::Ignore);
        else if (wakeUp.ttlMs > 0)
            send({ "PEXPIRE", wakeUp.name, QByteArray::number(wakeUp.ttlMs) }, {}, Errors::Ignore);
    }
    then(&TransactionQueue::reportReleased);
}

/// Only before EXEC is sent: a lost reply to WATCH or MULTI has changed nothing.
void TransactionQueue::refuse(Error error)
{
    if (error.kind == ErrorKind::OutcomeUnknown)
        error.kind = ErrorKind::ConnectionLost;
    finish(ReleaseOutcome::Refused, std::move(error));
}

void TransactionQueue::finish(ReleaseOutcome outcome, std::optional<Error> error)
{
    TransactionJob job = std::move(m_jobs.front());
    m_jobs.pop_front();
    ForceReleaseResult result;
    result.target = job.target;
    result.outcome = outcome;
    result.error = std::move(error);
    if (outcome == ReleaseOutcome::Released || outcome == ReleaseOutcome::HolderChanged)
        result.token = m_lock.sample.value;
    // Only EXEC is known to have cleared the connection's WATCH and MULTI state.
    if (outcome != ReleaseOutcome::Released || !m_link->isReady() || m_isLinkSpent || m_jobs.empty())
        retireLink();
    if (m_jobs.empty()) {
        setObjectName(QString());
        deleteLater();
    } else {
        beginJob();
    }
    job.handler(std::move(result));
}

QString transactionLine(const char* command, const QByteArrayList& keys)
{
    QString line = QString::fromLatin1(command);
    for (const QByteArray& key : keys)
        line += QLatin1Char(' ') + redisCliQuoted(key);
    return line;
}

} // namespace

void releaseWithTransaction(Connection& connection, const ForceReleaseTarget& target, ReleaseTransaction transaction,
    bool skipOtherSlots, UniqueFunction<void(ForceReleaseResult)> handler, const ActContinuity& continuity)
{
    if (skipOtherSlots) {
        const auto isElsewhere
            = [&target](const QByteArray& key) { return clusterSlotOf(key) != clusterSlotOf(target.key); };
        transaction.siblingKeys.removeIf(isElsewhere);
        transaction.deletedKeys.removeIf(isElsewhere);
    }
    auto* queue = dynamic_cast<TransactionQueue*>(
        connection.findChild<QObject*>(transactionQueueName, Qt::FindDirectChildrenOnly));
    if (!queue)
        queue = new TransactionQueue(connection);
    queue->add({ target, std::move(transaction), std::move(handler), continuity });
}

QStringList transactionPreview(const ForceReleaseTarget& target, const ReleaseTransaction& transaction)
{
    const QByteArrayList keys = QByteArrayList { target.key } + transaction.siblingKeys + transaction.deletedKeys;
    QStringList lines { transactionLine("WATCH", keys) };
    if (!target.anyToken)
        lines.append(OperationText::tr("%1 (continue only if the value is %2)")
                         .arg(transactionLine("GET", { target.key }), redisCliQuoted(target.expectedToken)));
    const char* removal = transaction.countsReaders && target.expectedToken.toLongLong() > 1 ? "DECR" : "DEL";
    return lines << QStringLiteral("MULTI") << transactionLine(removal, keys) << QStringLiteral("EXEC");
}

} // namespace lockscope
