// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/forcereleasebatch.h"

#include "base/logging.h"
#include "base/text/bytetext.h"
#include "base/text/processname.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/guessablevalue.h"
#include "families/model/ownerfield.h"
#include "families/publictoken.h"
#include "operations/execute/announcer.h"
#include "operations/execute/lockwrites.h"
#include "operations/inspect/holderselection.h"
#include "operations/inspect/oldvaluereader.h"
#include "operations/model/actanswer.h"
#include "operations/model/restorable.h"
#include "operations/restore/savedttl.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostReleasesInFlight = 256;

const char* actionOf(LockAct act)
{
    switch (act) {
    case LockAct::Shorten:
        return auditaction::shorten;
    case LockAct::AddTtl:
        return auditaction::addTtl;
    case LockAct::TakeOver:
        return auditaction::takeOver;
    case LockAct::HandBack:
        return auditaction::handBack;
    case LockAct::KillConnection:
        return auditaction::killConnection;
    case LockAct::Release:
        break;
    }
    return auditaction::forceRelease;
}

/// Nothing if the action left the lock as it was, or may have.
std::optional<AnnouncedAction> announcedActionOf(const ForceReleaseResult& result)
{
    if (result.outcome != ReleaseOutcome::Released && result.outcome != ReleaseOutcome::Done)
        return {};
    switch (result.target.act) {
    case LockAct::Shorten:
        return AnnouncedAction::Shorten;
    case LockAct::AddTtl:
        return AnnouncedAction::AddTtl;
    case LockAct::TakeOver:
        return AnnouncedAction::TakeOver;
    case LockAct::HandBack:
        return AnnouncedAction::HandBack;
    case LockAct::Release:
        return AnnouncedAction::ForceRelease;
    case LockAct::KillConnection:
        break;
    }
    return {};
}

void giveToken(ForceReleaseTarget& target)
{
    if (target.act == LockAct::TakeOver && target.newToken.isEmpty())
        target.newToken = actingFamily(FamilyRegistry::instance(), target.family)
                              .operatorToken(target.expectedToken, processName().split(':').first());
}

AuditIntent intentFor(const ForceReleaseTarget& target, const ForceReleaseRequest& request, const ActContext& place,
    Environment environment)
{
    AuditIntent intent;
    intent.redisUser = place.redisUser;
    intent.server = target.place.node.isEmpty() ? place.server : target.place.node;
    intent.database = target.place.database < 0 ? place.database : target.place.database;
    intent.action = actionOf(target.act);
    const QLatin1StringView family = FamilyRegistry::instance().name(target.family);
    intent.family = QByteArray(family.data(), family.size());
    intent.key = target.key;
    intent.tokenFingerprint = target.anyToken ? QString() : auditedFingerprint(target.expectedToken);
    intent.reason = request.reason;
    intent.ticket = request.ticket;
    intent.batch = request.batch;
    intent.environment = environment;
    return intent;
}

/// The new TTL ends the key, so a key that may be data also needs a value that can be read.
void saveTtlForUndo(
    const ForceReleaseTarget& target, const LockInspection& seen, LockTarget& there, LockRouter::Handler<OldValue> done)
{
    if (!target.mayBeData)
        return done(savedTtlValue(target, seen));

    there.readOldValue(
        target, [ttl = savedTtlValue(target, seen), done = std::move(done)](Result<OldValue> old) mutable {
            if (old && !isUnsavable(old->state))
                old = std::move(ttl);
            done(std::move(old));
        });
}

void readValueForUndo(const ForceReleaseTarget& target, LockTarget& there, LockRouter::Handler<OldValue> done)
{
    const bool isString
        = actingFamily(FamilyRegistry::instance(), target.family).releaseTransaction(target.key).has_value();
    const bool needsHolders = target.anyToken && !isString;
    if (!needsHolders && !canUndoTtlChange(target))
        return there.readOldValue(target, std::move(done));

    there.inspect(target.key,
        [target, server = QPointer(&there), done = std::move(done)](const Result<LockInspection>& seen) mutable {
            if (!seen || !server)
                return done(fail(seen ? makeError(ErrorKind::Cancelled) : seen.error()));
            if (canUndoTtlChange(target))
                return saveTtlForUndo(target, *seen, *server, std::move(done));

            // A holder that is there both before the value is saved and at the release is in the saved value.
            server->readOldValue(target, [before = *seen, done = std::move(done)](Result<OldValue> old) mutable {
                if (old && (before.hasToken || !before.exists))
                    old->tokens = holderTokens(before.holders) << before.token;
                done(std::move(old));
            });
        });
}

/// Whether a master has removed another hold than the one that was saved for an undo.
bool removedUnsavedValue(ReleaseOutcome outcome, const QByteArray& token, const OldValue& saved)
{
    const auto isSame
        = [&token](const QByteArray& other) { return other.left(maximumTokenBytes) == token.left(maximumTokenBytes); };
    const bool isComparable = saved.state == OldValueState::Kept && !saved.tokens.isEmpty() && !token.isEmpty();
    return outcome == ReleaseOutcome::Released && isComparable && std::ranges::none_of(saved.tokens, isSame);
}

AuditOutcome outcomeOf(
    const ForceReleaseResult& result, qint64 intentId, const OldValue& saved, const QStringList& holdingMasters)
{
    AuditOutcome outcome;
    outcome.intentId = intentId;
    const QLatin1StringView name = releaseOutcomeName(result.outcome);
    outcome.outcome = QByteArray(name.data(), name.size());
    outcome.tokenFingerprint = auditedFingerprint(result.token);
    outcome.error = result.error ? errorMessage(*result.error) : QString();
    if (removedUnsavedValue(result.outcome, result.token, saved))
        outcome.error = unsavedValueNote;

    for (const NodeRelease& node : result.nodes) {
        const QLatin1StringView ended = releaseOutcomeName(node.outcome);
        outcome.nodes.append(
            { node.node, QByteArray(ended.data(), ended.size()), node.error ? errorMessage(*node.error) : QString() });
        if (removedUnsavedValue(node.outcome, node.token, saved))
            outcome.nodes.last().error = unsavedValueNote;
        else if (node.outcome == ReleaseOutcome::OutcomeUnknown && !holdingMasters.contains(node.node))
            outcome.nodes.last().error += QStringLiteral("; if the action ran, ") + unsavedValueNote;
    }
    return outcome;
}

} // namespace

ForceReleaseBatch::ForceReleaseBatch(LockWriter& writer, AuditWriter& audit, HoldGuards& guards,
    ForceReleaseRequest request, Answer answer, QObject* parent)
    : QObject(parent)
    , m_writer(writer)
    , m_router(writer.router())
    , m_audit(audit)
    , m_guards(guards)
    , m_request(std::move(request))
    , m_answer(std::move(answer))
{
    std::for_each(m_request.targets.begin(), m_request.targets.end(), giveToken);
    m_results.resize(m_request.targets.size());
}

void ForceReleaseBatch::start()
{
    m_oldValues.resize(m_request.targets.size());
    readNext();
}

void ForceReleaseBatch::refuse(const Error& error)
{
    m_answer.finish(fail(error));
    Q_EMIT finished();
    deleteLater();
}

void ForceReleaseBatch::setPlace(const ActContext& place, Environment environment, const QList<ServerIdentity>& servers)
{
    for (const ForceReleaseTarget& target : std::as_const(m_request.targets)) {
        m_intents.append(intentFor(target, m_request, place, environment));
        m_intents.last().servers = servers;
        // `place` names the master of the first key only.
        const TopologyMap& map = m_router.map();
        if (const int master = map.masterOf(target.key);
            map.kind == Topology::Cluster && master >= 0 && target.place.node.isEmpty())
            m_intents.last().server = map.masters.at(master).name();
    }
    m_isPlaceKnown = true;
    recordWhenKnown();
}

void ForceReleaseBatch::recordWhenKnown()
{
    if (m_isPlaceKnown && m_inFlight == 0 && m_read == m_request.targets.size())
        record();
}

void ForceReleaseBatch::readNext()
{
    if (m_sending)
        return;
    m_sending = true;
    while (m_read < m_request.targets.size() && m_inFlight < mostReleasesInFlight) {
        const qsizetype index = m_read++;
        ++m_inFlight;
        const ForceReleaseTarget& target = m_request.targets.at(index);
        const LockRouter::Act<OldValue> read
            = [self = QPointer(this), index, target](LockTarget& there, LockRouter::Handler<OldValue> saved) {
                  if (self && there.isQuorum())
                      self->findHoldingMasters(index, there);
                  readValueForUndo(target, there, std::move(saved));
              };
        auto done = [self = QPointer(this), index](Result<OldValue> old) {
            if (self)
                self->onOldValue(index, std::move(old));
        };
        m_router.perform<OldValue>(m_router.routeTo(target.key, target.place), read, std::move(done));
    }
    m_sending = false;
    recordWhenKnown();
}

/// If a master's reply to the action is lost, only this read says whether an undo may write to that master.
void ForceReleaseBatch::findHoldingMasters(qsizetype index, LockTarget& quorum)
{
    quorum.inspect(m_request.targets.at(index).key, [self = QPointer(this), index](const Result<LockInspection>& seen) {
        if (!self || !seen)
            return;

        const ForceReleaseTarget& target = self->m_request.targets.at(index);
        const QByteArray& token = target.anyToken ? seen->token : target.expectedToken;
        for (const NodeLook& master : seen->nodes) {
            if (master.exists
                && (master.token == token || target.expects(master.token) || master.holders.contains(token)))
                self->m_holdingMasters[index] += master.node;
        }
    });
}

void ForceReleaseBatch::onOldValue(qsizetype index, Result<OldValue> old)
{
    // A value that the server refuses prevents only the undo. After a passing error, the operator can try again.
    OldValue kept = old.value_or(OldValue());
    if (!old)
        kept.state = OldValueState::Unreadable;
    if (!old && interruptsSaving(old.error()))
        m_unanswered.insert(index, old.error());
    m_oldValues[index] = std::move(kept);
    --m_inFlight;
    readNext();
}

void ForceReleaseBatch::record()
{
    for (qsizetype i = 0; i < m_intents.size(); ++i) {
        m_intents[i].setOldValue(m_oldValues.at(i));
        m_oldValues[i].payload.clear();
    }
    m_audit.appendIntents(m_intents, [self = QPointer(this)](Result<QList<qint64>> ids) {
        if (!self)
            return;
        if (!ids) {
            self->m_answer.finish(std::unexpected(ids.error()));
            Q_EMIT self->finished();
            return self->deleteLater();
        }
        self->m_intentIds = std::move(*ids);
        for (AuditIntent& intent : self->m_intents)
            intent.oldValue.clear();
        self->sendNext();
    });
}

void ForceReleaseBatch::sendNext()
{
    // A refused command answers at once, from within the call: the loop goes on, it does not nest.
    if (m_sending)
        return;
    m_sending = true;
    while (m_sent < m_request.targets.size() && m_inFlight < mostReleasesInFlight) {
        const qsizetype index = m_sent++;
        ++m_inFlight;
        std::optional<Error> why = silenceAt(index);
        if (!why)
            why = lossOf(index);
        if (why) {
            ForceReleaseResult refused;
            refused.target = m_request.targets.at(index);
            refused.outcome = ReleaseOutcome::Refused;
            refused.error = std::move(why);
            onOutcome(index, std::move(refused));
            continue;
        }
        m_guards.check(m_request.targets.at(index),
            [self = QPointer(this), index](std::expected<ActContinuity, ForceReleaseResult> checked) {
                if (self && checked)
                    self->send(index, *checked);
                else if (self)
                    self->onOutcome(index, std::move(checked.error()));
            });
    }
    m_sending = false;
    if (m_inFlight == 0)
        complete();
}

void ForceReleaseBatch::send(qsizetype index, const ActContinuity& continuity)
{
    writeAction(
        m_writer, m_request.targets.at(index), continuity, [self = QPointer(this), index](ForceReleaseResult result) {
            if (self)
                self->onOutcome(index, std::move(result));
        });
}

/// Whoever does not answer a look gets nothing to do: nobody would know whether he has done it.
std::optional<Error> ForceReleaseBatch::silenceAt(qsizetype index) const
{
    const auto silence = m_unanswered.constFind(index);
    return silence == m_unanswered.cend() ? std::nullopt : std::optional(*silence);
}

/// What nobody knew before the value was read: then nobody has said yes to it.
std::optional<Error> ForceReleaseBatch::lossOf(qsizetype index) const
{
    const OldValueState state = m_intents.at(index).oldValueState;
    if (isUnsavable(state) && m_request.targets.at(index).mayBeData)
        return unsavableDataError(state);
    if (!isUnsavable(state) || m_request.evenIfLost || m_request.targets.at(index).act != LockAct::Release)
        return {};
    return makeError(ErrorKind::NotSupported,
        QCoreApplication::translate("lockscope::Restore",
            "this release cannot be undone: %1. To proceed, release this lock individually and acknowledge the warning")
            .arg(restoreObstacle(m_request.targets.at(index).family, state)));
}

void ForceReleaseBatch::onOutcome(qsizetype index, ForceReleaseResult result)
{
    --m_inFlight;
    const ForceReleaseTarget target = m_request.targets.at(index);
    result.auditId = m_intentIds.value(index);

    // The masters of a split Redlock release different tokens. The entry names the one that an undo would restore.
    const OldValue& saved = m_oldValues.at(index);
    for (const NodeRelease& node : std::as_const(result.nodes)) {
        if (node.outcome == ReleaseOutcome::Released && removedUnsavedValue(result.outcome, result.token, saved))
            result.token = node.token;
    }

    // A renewal between the saving and the release has changed only a time in the value.
    const auto savedOfHold = std::ranges::find_if(saved.tokens, [&result](const QByteArray& token) {
        return isRenewedValue(token, result.token, QDateTime::currentMSecsSinceEpoch());
    });
    if (result.outcome == ReleaseOutcome::Released && savedOfHold != saved.tokens.end())
        result.token = *savedOfHold;

    if (removedUnsavedValue(result.outcome, result.token, saved))
        result.noWayBack = unsavedValueObstacle();
    else if (result.outcome == ReleaseOutcome::Released)
        result.noWayBack = restoreObstacle(target.family, m_intents.at(index).oldValueState);
    const bool hasSavedTtl = canUndoTtlChange(target) && m_intents.at(index).oldValueState == OldValueState::Kept;
    result.canRestore = (result.outcome == ReleaseOutcome::Released && result.noWayBack.isEmpty())
        || (result.outcome == ReleaseOutcome::Done && hasSavedTtl);
    if (result.outcome == ReleaseOutcome::Released)
        Q_EMIT released(target.key, target.place);
    m_results[index] = std::move(result);
    Q_EMIT keyTouched(target.key, target.place);
    sendNext();
}

/// A message names one action in one database.
void ForceReleaseBatch::announceResults()
{
    std::map<std::pair<AnnouncedAction, int>, std::pair<LockLocation, Announcement>> groups;
    for (qsizetype i = 0; i < m_results.size(); ++i) {
        const ForceReleaseResult& result = m_results.at(i);
        const std::optional<AnnouncedAction> action = announcedActionOf(result);
        if (!action)
            continue;
        auto& [place, announcement] = groups[{ *action, m_intents.at(i).database }];
        if (announcement.locks.isEmpty())
            place = result.target.place;
        announcement.action = *action;
        announcement.database = m_intents.at(i).database;
        announcement.reason = m_request.reason;
        announcement.ticket = m_request.ticket;
        const QByteArray& token = result.target.anyToken ? result.token : result.target.expectedToken;
        const PublicToken announced(result.target.family, result.target.key, token);
        announcement.locks.append({ result.target.key, token.isEmpty() ? QString() : announced.fingerprint() });
    }
    for (auto& [kind, group] : groups)
        announce(m_router, group.first, std::move(group.second));
}

void ForceReleaseBatch::complete()
{
    announceResults();
    QList<AuditOutcome> outcomes;
    for (qsizetype i = 0; i < m_results.size(); ++i)
        outcomes.append(outcomeOf(m_results.at(i), m_intentIds.value(i), m_oldValues.at(i), m_holdingMasters.value(i)));
    m_audit.appendOutcomes(outcomes, [self = QPointer(this)](const Status& written) {
        // What was done is done, and the intents are on disk: the operator hears the outcomes in any case.
        if (!written)
            qCWarning(logDeployment).noquote() << errorMessage(written.error());
        if (!self)
            return;
        self->m_answer.finish(std::move(self->m_results));
        Q_EMIT self->finished();
        self->deleteLater();
    });
}

} // namespace lockscope
