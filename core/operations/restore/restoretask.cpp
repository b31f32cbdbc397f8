// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/restoretask.h"

#include "base/logging.h"
#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/model/ownerfield.h"
#include "operations/execute/holdeffects.h"
#include "operations/execute/lockwrites.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/quorumround.h"
#include "operations/model/restorable.h"
#include "operations/restore/publicentry.h"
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

QString publicFingerprintOf(const RestoreResult& result)
{
    return result.mayBeSecret ? QString() : result.tokenFingerprint;
}

/// The log has no fingerprint of a short number, but it has the value.
QString savedTokenFingerprint(const AuditEntry& entry)
{
    const QByteArray token = savedTokenOf(entry);
    return token.isEmpty() ? QString() : tokenFingerprint(token);
}

/// The audit log has only the fingerprint of the token that a restore writes.
std::optional<QByteArray> tokenWithFingerprint(const LockInspection& seen, const QString& fingerprint)
{
    const QByteArrayList tokens = holderTokens(seen.holders) << seen.token;
    for (const QByteArray& token : tokens) {
        if (seen.exists && tokenFingerprint(token) == fingerprint)
            return token;
    }
    return std::nullopt;
}

/// Successive holders of a hash field share its name.
bool hasSavedOwner(const QList<OwnerField>& fields, const SavedHolder& saved)
{
    return std::ranges::all_of(fields, [&saved](const OwnerField& field) {
        const auto element = std::ranges::find(saved.elements, field.name, &KeyElement::name);
        return element == saved.elements.end() || namesSameOwner(field, element->value);
    });
}

/// Whether the present holder of a Redlock has a master that was free at the release.
bool hasTakenFreeMaster(const LockInspection& seen, const AuditEntry& entry)
{
    return std::ranges::any_of(seen.nodes, [&](const NodeLook& now) {
        const auto then = std::ranges::find(entry.nodes, now.node, &AuditNodeResult::node);
        return now.exists && now.token == seen.token && then != entry.nodes.end() && then->outcome == "already_gone";
    });
}

bool mayHaveRemovedSavedValue(const AuditNodeResult& node)
{
    const bool mayHaveRun = node.outcome == "released" || node.outcome == "done" || node.outcome == "outcome_unknown";
    return mayHaveRun && !node.error.endsWith(unsavedValueNote);
}

Error laterHolderRefusal(const QString& caution, qint64 entry)
{
    const QString wayOn = textForProgram(
        RestoreText::tr("To restore the lock anyway, run restore %1 in a terminal, without --yes and --batch, and type "
                        "the confirmation."),
        RestoreText::tr("To restore the lock anyway, select entry %1 in the audit log, and type the confirmation."));
    return makeError(ErrorKind::Usage, caution + u' ' + wayOn.arg(entry));
}

} // namespace

RestoreTask::RestoreTask(LockWriter& writer, SharedRestoreSteps& steps, Target target, const RestoreRequest& request,
    AuditOldValue old, Completion<RestoreResult> answer, QObject* parent)
    : QObject(parent)
    , m_writer(writer)
    , m_router(writer.router())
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
    if (why.isEmpty() && entry.error == unsavedValueNote)
        why = unsavedValueObstacle();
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
    if (m_result.tokenFingerprint.isEmpty())
        m_result.tokenFingerprint = savedTokenFingerprint(entry);
    const AuditEntry published = withoutSecretFingerprints(entry);
    m_result.mayBeSecret = published.tokenFingerprint.isEmpty() && published.outcomeFingerprint.isEmpty();
    m_result.server = m_target.here.server;
    m_result.database = m_target.here.database;
    if (m_request.onOtherServer)
        return findLaterHolders();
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
        return findLaterHolders();
    const AuditEntry& entry = m_old.entry;
    if (entry.server == m_result.server && entry.database == m_result.database)
        return finish(fail(ErrorKind::Usage,
            textForProgram(RestoreText::tr(
                               "the server at %1 has been replaced or restarted since entry %2 was written (its run_id "
                               "and replication ID have changed), so the lock may never have existed there. To restore "
                               "the lock anyway, allow restoring on another server (--on-other-server)"),
                RestoreText::tr("the server at %1 has been replaced or restarted since entry %2 was written (its "
                                "run_id and replication ID have changed), so the lock may never have existed there"))
                .arg(entry.server, QString::number(entry.id))));
    const Error mismatch = makeError(ErrorKind::Usage,
        textForProgram(
            RestoreText::tr(
                "entry %1 is for %2 (database %3), but you are connected to %4 (database %5). Connect to the "
                "original server, or use --on-other-server to restore the lock here"),
            RestoreText::tr("entry %1 is for %2 (database %3), but you are connected to %4 (database %5). Connect to "
                            "the original server, or restore the lock on this server anyway"))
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

void RestoreTask::findLaterHolders()
{
    m_steps.findLaterHolders(m_old.entry, [self = QPointer(this)](const LaterHolders& observed) {
        if (!self)
            return;
        if (self->m_old.entry.nodes.isEmpty())
            return self->takeLaterHolders(observed);

        // The restore itself reads only the masters that it writes to.
        self->m_router.inspect({ self->m_result.key, self->m_target.place },
            [self, holders = observed](const Result<LockInspection>& seen) mutable {
                if (!self)
                    return;
                if (seen && hasTakenFreeMaster(*seen, self->m_old.entry))
                    holders.append({ tokenFingerprint(seen->token) });
                self->takeLaterHolders(holders);
            });
    });
}

void RestoreTask::takeLaterHolders(const LaterHolders& observed)
{
    m_laterHolderCaution = laterHolderCaution(m_old, observed);
    m_result.hasLaterHolder = !m_laterHolderCaution.isEmpty();
    look();
}

void RestoreTask::askAll(const Send& send, void (RestoreTask::*next)())
{
    const QPointer self(this);
    const auto effectOf = [self](const NodeRestore& reply) {
        const auto isVisible = [self](const LockInspection& seen) { return self && self->isRestoredIn(seen); };
        const auto isAmbiguous = [self](const LockInspection& seen) { return self && self->mayBeOtherHold(seen); };
        return reply.outcome == RestoreOutcome::Restored ? WriteEffect { isVisible, isAmbiguous } : WriteEffect();
    };

    const bool isWriting = m_result.restoreId > 0;
    const qsizetype nodes = m_awaited = m_result.nodes.size();
    for (qsizetype i = 0; i < nodes; ++i) {
        const auto attempt = [self, i, send](LockTarget& target, LockRouter::Handler<NodeRestore> replied) {
            if (self)
                self->ask(i, send, target, std::move(replied));
            else
                replied(fail(ErrorKind::Cancelled));
        };
        const auto checked = [self, i, next](const Result<NodeRestore>& reply, const WriteCheck& check) {
            if (!self)
                return;
            self->takeReply(i, reply, check);
            if (--self->m_awaited == 0)
                (self->*next)();
        };
        m_writer.write<NodeRestore>(
            { m_router.routeTo(m_result.key, m_target.place), attempt, effectOf, isWriting }, checked);
    }
}

void RestoreTask::ask(
    qsizetype node, const Send& send, LockTarget& target, LockRouter::Handler<NodeRestore> replied) const
{
    const QString name = m_result.nodes.at(node).node;
    const bool isQuorum = target.isQuorum();
    Connection& master = *target.masters().at(isQuorum ? nodeNames(target.masters()).indexOf(name) : 0);

    send(master,
        [name, isQuorum, replied = std::move(replied)](RestoreOutcome outcome, std::optional<Error> error) mutable {
            // The router follows a redirect only if it gets the refusal as an error.
            if (outcome == RestoreOutcome::Refused && error && !error->serverCode.isEmpty() && !isQuorum)
                replied(fail(*error));
            else
                replied(NodeRestore { name, outcome, std::move(error) });
        });
}

void RestoreTask::takeReply(qsizetype node, const Result<NodeRestore>& reply, const WriteCheck& check)
{
    NodeRestore& result = m_result.nodes[node];
    if (!reply) {
        result = { result.node, RestoreOutcome::Refused, reply.error() };
    } else if (check.isConfirmed()) {
        result = *reply;
    } else if (check.isProvablyLost) {
        result = { result.node, RestoreOutcome::Refused,
            makeError(ErrorKind::NotHeld,
                RestoreText::tr("a failover discarded the restore before it reached the new master. You can restore "
                                "the lock again")) };
    } else {
        // The holder may have released the restored lock on the new master, so the restore must not be repeated.
        result = { result.node, RestoreOutcome::OutcomeUnknown, check.error() };
    }
}

bool RestoreTask::isRestoredIn(const LockInspection& seen) const
{
    // The audit log has no fingerprint of members that were released without a token.
    if (m_holder && m_result.tokenFingerprint.isEmpty()) {
        const QByteArrayList names = seen.members ? seen.members->names() : QByteArrayList();
        const auto isBack = [&names](const KeyElement& member) { return names.contains(member.name); };
        return std::ranges::all_of(m_holder->elements, isBack);
    }
    if (!m_ttlChange) {
        const std::optional<QByteArray> token = tokenWithFingerprint(seen, m_result.tokenFingerprint);
        return token && (!m_holder || hasSavedOwner(seen.ownerFields.value(*token), *m_holder));
    }

    const qint64 ttlMs = describeHolder(seen, m_ttlChange->token).ttlMs;
    return seen.exists && isHeldWith(seen, m_ttlChange->token) && (ttlMs < 0 || ttlMs > m_ttlChange->ttlMs);
}

/// Only owner fields tell a restored hold from a new one with the same shared token.
bool RestoreTask::mayBeOtherHold(const LockInspection& seen) const
{
    const QByteArray token = m_ttlChange ? m_ttlChange->token
                                         : tokenWithFingerprint(seen, m_result.tokenFingerprint).value_or(QByteArray());
    return isRestoredIn(seen) && isTokenOfMany(token, seen.family) && seen.ownerFields.value(token).isEmpty();
}

/// Writing the saved value to a master that did not have it could create a quorum that no client has ever had.
void RestoreTask::limitToReleasedMasters()
{
    const QList<AuditNodeResult>& former = m_old.entry.nodes;
    if (!takesLockAway(m_old.entry))
        return;
    m_hasUnconfirmedMaster = former.isEmpty() && m_result.nodes.size() > 1;
    if (former.isEmpty())
        return;

    // With RestoreRequest::onOtherServer, the masters can have other names.
    const bool hadQuorum = std::ranges::count_if(former, mayHaveRemovedSavedValue) >= quorumOf(former.size());
    m_result.nodes.removeIf([&](const NodeRestore& node) {
        const auto same = std::ranges::find(former, node.node, &AuditNodeResult::node);
        return same == former.end() ? !hadQuorum : !mayHaveRemovedSavedValue(*same);
    });

    QStringList names;
    for (const NodeRestore& node : std::as_const(m_result.nodes)) {
        const auto same = std::ranges::find(former, node.node, &AuditNodeResult::node);
        m_hasUnconfirmedMaster = m_hasUnconfirmedMaster || same == former.end() || same->outcome == "outcome_unknown";
        names += node.node;
    }
    m_result.server = names.join(u',');
}

void RestoreTask::look()
{
    limitToReleasedMasters();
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
    m_result.outcome = restoreVerdict(m_result.nodes, m_target.servers.masters.size());
    if (m_result.outcome == RestoreOutcome::Refused)
        return finish(fail(notReached()));
    if (m_result.outcome == RestoreOutcome::Possible && m_result.ttlMs == 0)
        m_result.outcome = RestoreOutcome::Expired;
    if (m_result.outcome == RestoreOutcome::Possible && m_result.hasLaterHolder && !m_request.despiteLaterHolder) {
        m_result.outcome = RestoreOutcome::Refused;
        m_result.error = laterHolderRefusal(m_laterHolderCaution, m_old.entry.id);
    }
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
    intent.tokenFingerprint = publicFingerprintOf(m_result);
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
        self->m_steps.recordEnding(
            { { intentId, "not_sent", publicFingerprintOf(self->m_result), errorMessage(error) } },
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
        // Redirects and reconnections take time, too. For RESTORE, a TTL of 0 means none.
        if (m_result.ttlMs > 0)
            m_result.ttlMs = std::max<qint64>(remaining(), 1);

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
    m_result.outcome = restoreVerdict(m_result.nodes, m_target.servers.masters.size());
    if (m_result.outcome == RestoreOutcome::Refused || m_result.outcome == RestoreOutcome::OutcomeUnknown)
        m_result.error = notReached();
    if (m_result.outcome == RestoreOutcome::Restored && !m_ttlChange)
        Q_EMIT restored(m_result.key);
    Q_EMIT keyTouched(m_result.key, m_target.place);
    if (m_result.outcome == RestoreOutcome::OutcomeUnknown)
        return lookAfterwards();
    if (m_result.outcome != RestoreOutcome::Restored && !m_ttlChange)
        return rollBack(0);
    complete();
}

/// A restore that has missed its quorum must not block the masters that accepted it. Starts at this master.
void RestoreTask::rollBack(qsizetype node)
{
    while (node < m_result.nodes.size() && m_result.nodes.at(node).outcome != RestoreOutcome::Restored)
        ++node;
    if (node == m_result.nodes.size())
        return complete();

    const LockLocation place { m_target.place.database, m_result.nodes.at(node).node };
    const auto released = [self = QPointer(this), node](const Status& status) {
        if (self)
            self->onRolledBack(node, status);
    };
    m_router.inspect(
        { m_result.key, place }, [self = QPointer(this), place, released](const Result<LockInspection>& seen) {
            const auto token
                = self && seen ? tokenWithFingerprint(*seen, self->m_result.tokenFingerprint) : std::nullopt;
            if (token)
                writeRelease(self->m_writer,
                    { .key = seen->key,
                        .token = *token,
                        .place = place,
                        .asItsLibrary = true,
                        .mayEndForeignHold = true },
                    released);
            else
                released(seen ? Status() : fail(seen.error()));
        });
}

void RestoreTask::onRolledBack(qsizetype node, const Status& released)
{
    if (released) {
        m_result.nodes[node].outcome = RestoreOutcome::Refused;
        m_result.nodes[node].error
            = makeError(ErrorKind::NoQuorum, RestoreText::tr("the restore was rolled back on this master"));
    }
    rollBack(node + 1);
}

Announcement RestoreTask::announcement() const
{
    Announcement message;
    message.action = AnnouncedAction::Restore;
    message.database = m_result.database;
    message.reason = reason();
    message.ticket = m_old.entry.ticket;
    if (m_result.outcome == RestoreOutcome::Restored)
        message.locks = { { m_result.key, publicFingerprintOf(m_result) } };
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
    outcome.tokenFingerprint = publicFingerprintOf(m_result);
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
    if (mayBeBack)
        sentences += m_laterHolderCaution;
    if (mayBeBack && isUnconfirmedRelease(m_old.entry))
        sentences += unconfirmedReleaseCaution();
    else if (mayBeBack && m_hasUnconfirmedMaster)
        sentences += RestoreText::tr("It is unknown whether the release removed the lock from every master that the "
                                     "restore writes to. The restore may give the lock a quorum that it did not have.");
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
