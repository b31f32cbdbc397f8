// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/restoretask.h"

#include "base/errortext.h"
#include "base/logging.h"
#include "families/familyregistry.h"
#include "operations/model/actanswer.h"
#include "operations/model/quorumround.h"
#include "operations/model/restorable.h"
#include "operations/restore/restoreoperation.h"
#include "redis/servertroubles.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct RestoreText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Restore)
};

} // namespace

RestoreTask::RestoreTask(LockRouter& router, SharedRestoreSteps& steps, Target target, const RestoreRequest& request,
    AuditOldValue old, Completion<RestoreResult> answer, QObject* parent)
    : QObject(parent)
    , m_router(router)
    , m_steps(steps)
    , m_target(std::move(target))
    , m_request(request)
    , m_old(std::move(old))
    , m_holder(decodeSavedHolder(m_old.payload))
    , m_ttlChange(decodeSavedTtl(m_old.payload))
    , m_excludingKey(m_ttlChange
              ? QByteArray()
              : actingFamily(FamilyRegistry::instance(), FamilyRegistry::instance().byName(m_old.entry.family.toUtf8()))
                    .excludingKey(m_old.entry.key))
    , m_answer(std::move(answer))
{
    for (const QPointer<Connection>& master : m_target.servers.masters)
        m_result.nodes.append({ master->spec().endpoint().text(), RestoreOutcome::OutcomeUnknown, {} });
}

Status RestoreTask::checkEntry() const
{
    const AuditEntry& entry = m_old.entry;
    if (changedNothing(entry))
        return fail(ErrorKind::Usage,
            RestoreText::tr("the action in entry %1 changed nothing (%2), so there is nothing to restore")
                .arg(entry.id)
                .arg(entry.outcome));
    // The holder may have released the lock since then, and a second restore would create a lock that nobody holds.
    if (entry.restoredBy > 0)
        return fail(ErrorKind::Usage,
            RestoreText::tr("entry %1 has already been restored by entry %2").arg(entry.id).arg(entry.restoredBy));
    if (m_old.restoreSentBy > 0)
        return fail(ErrorKind::Usage,
            RestoreText::tr(
                "entry %1 may already have been restored: the outcome of an earlier attempt (entry %2) is unknown")
                .arg(entry.id)
                .arg(m_old.restoreSentBy));
    const bool hasValue = !m_old.payload.isEmpty() && entry.ttlMs >= -1;
    QString why = restoreObstacle(FamilyRegistry::instance().byName(entry.family.toUtf8()),
        entry.oldValueState == OldValueState::Kept && !hasValue ? OldValueState::None : entry.oldValueState);
    if (why.isEmpty() && !m_ttlChange && !takesLockAway(entry))
        why = RestoreText::tr("this action did not remove the lock. The holder may have released the lock since then, "
                              "so a restore could create a lock with no holder");
    if (!why.isEmpty())
        return fail(ErrorKind::Usage, RestoreText::tr("entry %1 cannot be restored: %2").arg(entry.id).arg(why));
    return {};
}

void RestoreTask::start()
{
    const AuditEntry& entry = m_old.entry;
    if (const Status fits = checkEntry(); !fits)
        return finish(fail(fits.error()));
    m_result.auditId = entry.id;
    m_result.key = entry.key;
    m_result.reason = entry.reason;
    m_result.isOneHolder = m_holder.has_value();
    m_result.isTtlChange = m_ttlChange.has_value();
    m_result.tokenFingerprint = entry.outcomeFingerprint.isEmpty() ? entry.tokenFingerprint : entry.outcomeFingerprint;
    m_result.server = m_target.here.server;
    m_result.database = m_target.here.database;
    if (m_request.onOtherServer)
        return look();
    if (entry.database != m_target.here.database)
        return onCompared(false);
    m_steps.compare(m_target.servers, entry, [self = QPointer(this)](bool isOurs) {
        if (self)
            self->onCompared(isOurs);
    });
}

void RestoreTask::onCompared(bool isOurs)
{
    if (isOurs)
        return look();
    const AuditEntry& entry = m_old.entry;
    if (entry.server == m_result.server && entry.database == m_result.database)
        return finish(fail(ErrorKind::Usage,
            RestoreText::tr("the server at %1 has been replaced or restarted since entry %2 was written (its run_id "
                            "and replication ID have changed), so the lock may never have existed there. To restore "
                            "the lock anyway, allow restoring on another server (--on-other-server)")
                .arg(entry.server)
                .arg(entry.id)));
    const Error mismatch = makeError(ErrorKind::Usage,
        RestoreText::tr("entry %1 is for %2 (database %3), but you are connected to %4 (database %5). Connect to the "
                        "original server, or use --on-other-server to restore the lock here")
            .arg(QString::number(entry.id), entry.server, QString::number(entry.database), m_result.server,
                QString::number(m_result.database)));
    Connection* server = m_target.servers.masters.size() == 1 ? m_target.servers.masters.first().data() : nullptr;
    if (!server || server->spec().staysThere || entry.database != m_result.database)
        return finish(fail(mismatch));
    // The address may be that of a Sentinel or a cluster node, from which the force-release went on to the master.
    server->send({ "INFO" }, [self = QPointer(this), spec = server->spec(), mismatch](const Result<ReplyView>& reply) {
        const Error first = serverTroubles(reply ? reply->bytes() : QByteArrayView(), spec).value(0);
        const bool leadsOn = first.trouble == Trouble::Sentinel || first.trouble == Trouble::ClusterNode;
        if (self)
            self->finish(fail(leadsOn ? first : mismatch));
    });
}

void RestoreTask::askAll(const Send& send, void (RestoreTask::*next)())
{
    m_awaited = m_target.servers.masters.size();
    for (qsizetype i = 0; i < m_target.servers.masters.size(); ++i) {
        auto answered = [self = QPointer(this), i, next](RestoreOutcome outcome, std::optional<Error> error) {
            if (!self)
                return;
            self->m_result.nodes[i].outcome = outcome;
            self->m_result.nodes[i].error = std::move(error);
            if (--self->m_awaited == 0)
                (self->*next)();
        };
        // A failover may have taken the connection away since the last step.
        if (Connection* master = m_target.servers.masters.at(i))
            send(*master, std::move(answered));
        else
            answered(RestoreOutcome::Refused, makeError(ErrorKind::ConnectionLost, {}, m_result.nodes.at(i).node));
    }
}

/// A failed attempt can leave its token on a minority of the masters. Writing that token to all of them would create a
/// lock that nobody has ever held.
void RestoreTask::limitToReleasedMinority()
{
    const AuditEntry& entry = m_old.entry;
    QStringList released;
    qsizetype withoutHold = 0;
    for (const AuditNodeResult& node : entry.nodes) {
        const QLatin1StringView outcome(node.outcome);
        if (outcome == releaseOutcomeName(ReleaseOutcome::Released)
            || outcome == releaseOutcomeName(ReleaseOutcome::Done))
            released += node.node;
        else if (outcome == releaseOutcomeName(ReleaseOutcome::AlreadyGone)
            || outcome == releaseOutcomeName(ReleaseOutcome::HolderChanged))
            ++withoutHold;
    }

    const bool mayHaveHadQuorum = entry.nodes.size() - withoutHold >= quorumOf(entry.nodes.size());
    if (entry.nodes.isEmpty() || mayHaveHadQuorum || !takesLockAway(entry))
        return;

    for (qsizetype i = m_result.nodes.size() - 1; i >= 0; --i) {
        if (!released.contains(m_result.nodes.at(i).node)) {
            m_result.nodes.removeAt(i);
            m_target.servers.masters.removeAt(i);
        }
    }
    m_result.server = released.join(u',');
}

void RestoreTask::look()
{
    limitToReleasedMinority();
    if (m_result.nodes.isEmpty())
        return finish(fail(ErrorKind::Usage,
            RestoreText::tr(
                "the lock of entry %1 had no quorum, so it can be restored only on the masters that released it")
                .arg(m_old.entry.id)));

    auto send = [this, askedAt = SystemClock::instance().now()](Connection& master, auto answered) {
        auto seen = [self = QPointer(this), askedAt, answered = std::move(answered)](
                        RestoreOutcome outcome, std::optional<Error> error) mutable {
            // The server counts from when the command arrives: a whole round trip less is never a longer lease.
            if (self && !error)
                self->m_roundTripMs = std::chrono::ceil<Milliseconds>(SystemClock::instance().now() - askedAt).count();
            answered(outcome, std::move(error));
        };
        lookAt(master, std::move(seen));
    };
    askAll(send, &RestoreTask::onLook);
}

void RestoreTask::lookAt(Connection& master, HolderRestoreHandler handler)
{
    if (m_ttlChange)
        return checkTtlRestore(master, m_old.entry, *m_ttlChange, std::move(handler));
    QByteArrayList absent = m_holder ? QByteArrayList() : QByteArrayList { m_result.key };
    if (!m_excludingKey.isEmpty())
        absent.append(m_excludingKey);
    if (absent.isEmpty())
        return checkHolderRestore(master, m_result.key, *m_holder, std::move(handler));
    master.send(Command(QByteArrayList { "EXISTS" } + absent),
        [&master, key = m_result.key, holder = m_holder, handler = std::move(handler)](
            const Result<ReplyView>& reply) mutable {
            if (!reply)
                handler(RestoreOutcome::Refused, reply.error());
            else if (reply->toInteger() == 0 && holder)
                checkHolderRestore(master, key, *holder, std::move(handler));
            else
                handler(reply->toInteger() > 0 ? RestoreOutcome::KeyExists : RestoreOutcome::Possible, std::nullopt);
        });
}

qint64 RestoreTask::remaining() const
{
    const qint64 left = remainingTtl(
        m_old.entry.ttlMs, m_old.entry.valueReadAt, SystemClock::instance().wallNow().toMSecsSinceEpoch());
    return left < 0 ? left : std::max<qint64>(left - m_roundTripMs, 0);
}

/// Of those that refused, the first one's reason.
Error RestoreTask::notReached() const
{
    const auto refused = std::find_if(
        m_result.nodes.begin(), m_result.nodes.end(), [](const NodeRestore& node) { return node.error.has_value(); });
    return refused == m_result.nodes.end() ? Error() : *refused->error;
}

void RestoreTask::onLook()
{
    m_result.ttlMs = remaining();
    m_result.outcome = restoreVerdict(m_result.nodes);
    if (m_result.outcome == RestoreOutcome::Refused)
        return finish(fail(notReached()));
    if (m_result.outcome == RestoreOutcome::Possible && m_result.ttlMs == 0)
        m_result.outcome = RestoreOutcome::Expired;
    if (m_result.outcome == RestoreOutcome::Possible && !m_request.planOnly)
        return record(m_result.ttlMs);
    m_result.nodes.clear();
    finish(m_result);
}

QString RestoreTask::reason() const
{
    const QString given = m_request.reason.trimmed();
    return given.isEmpty() ? QStringLiteral("restore of entry %1").arg(m_old.entry.id) : given;
}

void RestoreTask::record(qint64 ttlMs)
{
    const AuditEntry& entry = m_old.entry;
    AuditIntent intent;
    intent.redisUser = m_target.here.redisUser;
    intent.server = m_target.here.server;
    intent.database = m_result.database;
    intent.action = auditaction::restore;
    intent.family = entry.family.toUtf8();
    intent.key = entry.key;
    intent.tokenFingerprint = m_result.tokenFingerprint;
    intent.reason = reason();
    intent.ticket = entry.ticket;
    intent.type = entry.type.toUtf8();
    intent.ttlMs = ttlMs;
    intent.relatedId = entry.id;
    intent.batch = m_request.batch;
    intent.environment = m_target.servers.gate->environment();
    m_steps.recordIntent(std::move(intent), [self = QPointer(this)](const Result<qint64>& id) {
        if (!self)
            return;
        if (!id)
            return self->finish(fail(id.error()));
        self->claim(*id);
    });
}

/// The audit log orders the intents of all processes, and only the first restore of an entry is sent.
void RestoreTask::claim(qint64 intentId)
{
    m_steps.readOldValue(m_old.entry.id, [self = QPointer(this), intentId](const Result<AuditOldValue>& old) {
        if (!self)
            return;
        if (old && (old->restoreSentBy == intentId || old->restoreSentBy == 0))
            return self->send(intentId);
        const Error error = !old ? old.error()
                                 : makeError(ErrorKind::Usage,
                                     RestoreText::tr("entry %1 is already being restored by entry %2")
                                         .arg(old->entry.id)
                                         .arg(old->restoreSentBy));
        self->m_steps.recordEnding({ { intentId, "not_sent", self->m_result.tokenFingerprint, errorMessage(error) } },
            [self, error](const Status& /*written*/) {
                if (self)
                    self->finish(fail(error));
            });
    });
}

void RestoreTask::send(qint64 intentId)
{
    m_result.restoreId = intentId;
    // The disk has taken its time, too.
    m_result.ttlMs = remaining();
    if (m_result.ttlMs == 0) {
        m_result.outcome = RestoreOutcome::Expired;
        m_result.nodes.clear();
        return complete();
    }
    auto restore = [this](Connection& master, auto answered) {
        if (m_ttlChange)
            return sendTtlRestore(master, m_old.entry, *m_ttlChange, m_result.ttlMs, std::move(answered));
        if (m_holder)
            return sendHolderRestore(
                master, m_result.key, m_result.ttlMs, *m_holder, std::move(answered), m_excludingKey);
        sendRestore(master, m_result.key, m_result.ttlMs, m_old.payload, std::move(answered), m_excludingKey);
    };
    askAll(restore, &RestoreTask::onSent);
}

void RestoreTask::onSent()
{
    m_result.outcome = restoreVerdict(m_result.nodes);
    if (m_result.outcome == RestoreOutcome::Refused || m_result.outcome == RestoreOutcome::OutcomeUnknown)
        m_result.error = notReached();
    if (m_result.outcome == RestoreOutcome::Restored && !m_ttlChange)
        Q_EMIT restored(m_result.key);
    Q_EMIT keyTouched(m_result.key, m_target.place);
    if (m_result.outcome == RestoreOutcome::OutcomeUnknown)
        return lookAfterwards();
    complete();
}

Announcement RestoreTask::announcement() const
{
    Announcement message;
    message.action = AnnouncedAction::Restore;
    message.database = m_result.database;
    message.reason = reason();
    message.ticket = m_old.entry.ticket;
    if (m_result.outcome == RestoreOutcome::Restored)
        message.locks = { { m_result.key, m_result.tokenFingerprint } };
    return message;
}

void RestoreTask::lookAfterwards()
{
    m_router.inspect({ m_result.key, m_target.place }, [self = QPointer(this)](Result<LockInspection> seen) {
        if (!self)
            return;
        if (seen)
            self->m_result.afterwards = std::move(*seen);
        self->complete();
    });
}

void RestoreTask::complete()
{
    AuditOutcome outcome;
    outcome.intentId = m_result.restoreId;
    const QLatin1StringView name = restoreOutcomeName(m_result.outcome);
    outcome.outcome = QByteArray(name.data(), name.size());
    outcome.tokenFingerprint = m_result.tokenFingerprint;
    outcome.error = m_result.error ? errorMessage(*m_result.error) : QString();
    // What one server says is the result itself.
    if (m_result.nodes.size() == 1)
        m_result.nodes.clear();
    outcome.nodes = auditNodes(m_result);
    m_steps.recordEnding({ outcome, m_target.place, announcement() }, [self = QPointer(this)](const Status& written) {
        // What was done is done, and the intent is on disk.
        if (!written)
            qCWarning(logDeployment).noquote() << errorMessage(written.error());
        if (self)
            self->finish(self->m_result);
    });
}

QString RestoreTask::caution() const
{
    const bool isBack = m_result.outcome == RestoreOutcome::Possible || m_result.outcome == RestoreOutcome::Restored;
    const bool mayBeBack = isBack || m_result.outcome == RestoreOutcome::OutcomeUnknown;

    QStringList sentences;
    if (mayBeBack && isUnconfirmedRelease(m_old.entry))
        sentences += unconfirmedReleaseCaution();
    if (isBack && !m_ttlChange && m_result.ttlMs >= 0)
        sentences += restoreCaution(FamilyRegistry::instance().byName(m_old.entry.family.toUtf8()));
    return sentences.join(u' ').trimmed();
}

void RestoreTask::finish(Result<RestoreResult> result)
{
    if (result)
        result->caution = caution();
    m_answer.finish(std::move(result));
    Q_EMIT finished();
    deleteLater();
}

} // namespace lockscope
