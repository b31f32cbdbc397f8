// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/actflow.h"

#include "families/model/ownerfield.h"
#include "families/model/sidekeys.h"
#include "operations/execute/sidekeyscript.h"
#include "operations/execute/transactionrelease.h"
#include "operations/inspect/lockinspector.h"
#include "operations/inspect/outcomelink.h"
#include "operations/inspect/releaseobserver.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"
#include "redis/luascript.h"

#include <QPointer>
#include <QVariant>

#include <map>

namespace lockscope {

namespace {

const LuaScript& scriptOf(const QByteArray& source)
{
    // By their text: hashing it for every release would cost more than the release.
    thread_local std::map<QByteArray, LuaScript> scripts;
    auto found = scripts.find(source);
    if (found == scripts.end())
        found = scripts.emplace(source, LuaScript(source)).first;
    return found->second;
}

/// A NOSCRIPT error would put another round trip between the last check of a guarded hold and the action, so each
/// connection sends such a script as text the first time.
LuaScript guardedScriptOf(const QByteArray& source, Connection& connection)
{
    const LuaScript& script = scriptOf(source);
    const QByteArray mark = "sentScript" + script.sha1();
    if (connection.property(mark.constData()).isValid())
        return script;

    connection.setProperty(mark.constData(), true);
    return script.asText();
}

} // namespace

ActFlow::ActFlow(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
    const ForceReleaseTarget& target, Handler handler, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
    , m_clock(clock)
    , m_registry(registry)
    , m_family(actingFamily(registry, target.family))
    , m_handler(std::move(handler))
{
    m_result.target = target;
}

ActFlow::~ActFlow()
{
    if (!m_handler)
        return;
    m_result.error = m_result.error.value_or(makeError(ErrorKind::OutcomeUnknown));
    m_handler(std::move(m_result));
}

void ActFlow::start(const ActContinuity& continuity)
{
    m_continuity = continuity;
    const ForceReleaseTarget& target = m_result.target;
    const bool kills = target.act == LockAct::KillConnection;
    // What no family took for a lock is ended as a string key would be: that must not be a part of somebody's lock.
    const bool isUnknown = &m_family == &actingFamily(m_registry, FamilyId::None);
    if (const Status possible = checkActTarget(target, m_family.actRecipe(target.act)); !possible)
        setActFailure(m_result, possible.error());
    else if (isUnknown && !kills && m_registry.isAuxiliary(target.key, KeyType::String))
        refuseAct(m_result, ErrorKind::NotSupported, partOfLockText());
    else if (kills)
        return lookBeforeKill();
    else
        return send(false);
    finish();
}

void ActFlow::send(bool otherSlots)
{
    if (m_result.target.withoutScript)
        return sendTransaction(otherSlots);
    ActCall call = withRenewedToken(actCall(m_family, m_result.target, otherSlots), m_result.target.tokenParts);
    call = withOwnerCheck(m_continuity.guarded(std::move(call), m_clock.now()), m_result.target.ownerFields);
    // A release of members has no side keys, and needs functions that the wrapper hides.
    if (!m_result.target.members)
        call.source = withSideKeyAccess(call.source);
    // EXEC ends a WATCH, and a reconnection or a redirect loses it.
    if (Connection* watcher = std::exchange(m_continuity.watcher, nullptr); watcher && watcher->isReady()
        && watcher->traffic().reconnects == 0 && watcher->spec().endpoint() == m_connection.spec().endpoint())
        return sendWatched(*watcher, call);

    const bool isWatched = m_result.target.guard && m_result.target.guard->watch;
    runScript(
        m_connection, isWatched ? guardedScriptOf(call.source, m_connection) : scriptOf(call.source), call.keys,
        call.arguments,
        [self = QPointer(this), call](const Result<ReplyView>& reply) {
            if (self)
                self->completeScript(call, reply);
        },
        Milliseconds(0), {}, scriptObserver());
}

std::function<void()> ActFlow::scriptObserver()
{
    return [self = QPointer(this)] {
        // A refusal can arrive at once, and start a transaction instead.
        if (self && !self->m_result.target.withoutScript)
            self->observeRelease(self->m_connection);
    };
}

void ActFlow::completeScript(const ActCall& call, const Result<ReplyView>& reply)
{
    using InOpenSlot = SideKeyScript::InOpenSlot;
    const QPointer self(this);
    SideKeyScript script { call, m_result.target.partly ? InOpenSlot::RunPartly : InOpenSlot::Run,
        [self] { return !self.isNull(); }, scriptObserver() };
    // Only a wrapped script can be adapted to a migrating slot.
    if (m_result.target.members)
        script.inOpenSlot = InOpenSlot::Fail;

    completeSideKeyScript(
        m_connection, std::move(script), reply, [self](const Result<ReplyView>& last, const QByteArrayList& left) {
            if (!self)
                return;
            if (last)
                self->m_result.left += left;
            self->onScriptAnswer(last);
        });
}

void ActFlow::observeRelease(Connection& link)
{
    const ForceReleaseTarget& target = m_result.target;
    ReleaseObserver* observer = ReleaseObserver::of(m_connection);
    if (observer && target.act == LockAct::Release)
        observer->observe(link, { m_family.nextHolderKey(target.key), target.isOneOfSeveral });
}

void ActFlow::sendWatched(Connection& watcher, const ActCall& call)
{
    const Command script(
        QByteArrayList { "EVAL", call.source, QByteArray::number(call.keys.size()) } + call.keys + call.arguments);
    // Not pipelined: if MULTI were rejected, the script would run at once, and then again.
    watcher.send({ "MULTI" }, [self = QPointer(this), &watcher, script, call](const Result<ReplyView>& begun) {
        if (!self)
            return;
        if (!begun)
            return self->send(false);
        const auto queueError = std::make_shared<std::optional<Error>>();
        watcher.send(script, [queueError](const Result<ReplyView>& queued) {
            if (!queued)
                *queueError = queued.error();
        });
        watcher.send({ "EXEC" }, [self, call, queueError](const Result<ReplyView>& reply) {
            if (self)
                self->onExecuted(call, reply, *queueError);
        });
        self->observeRelease(watcher);
    });
}

void ActFlow::onExecuted(const ActCall& call, const Result<ReplyView>& reply, const std::optional<Error>& queueError)
{
    // Nothing ran. A full server, for example, rejects transactions but still runs a script that only deletes.
    if ((queueError && !queueError->serverCode.isEmpty()) || (!reply && reply.error().serverCode == "EXECABORT"))
        return send(false);
    if (queueError || !reply)
        setActFailure(m_result, queueError ? *queueError : reply.error());
    else if (!reply->isArray())
        setRetaken(m_result);
    else if (reply->at(0).isError())
        return completeScript(
            call, fail(errorFromReply(reply->at(0).toByteArray(), m_connection.spec().endpoint().text())));
    else
        return completeScript(call, reply->at(0));
    conclude();
}

void ActFlow::sendTransaction(bool otherSlots)
{
    const ForceReleaseTarget& target = m_result.target;
    std::optional<ReleaseTransaction> transaction = m_family.releaseTransaction(target.key);
    if (target.act != LockAct::Release || !transaction || target.members) {
        setActFailure(m_result, scriptRequiredError());
        return finish();
    }
    releaseWithTransaction(
        m_connection, target, std::move(*transaction), otherSlots,
        [self = QPointer(this)](ForceReleaseResult result) {
            if (!self)
                return;
            result.left = self->m_result.left;
            self->m_result = std::move(result);
            self->conclude();
        },
        m_continuity);
}

void ActFlow::onScriptAnswer(const Result<ReplyView>& reply)
{
    if (!reply && isScriptRefusal(reply.error())) {
        m_result.target.withoutScript = true;
        return sendTransaction(!m_result.left.isEmpty());
    }
    if (reply)
        readActOutcome(m_result, *reply);
    else
        setActFailure(m_result, reply.error());
    conclude();
}

void ActFlow::conclude()
{
    if (m_result.error && m_result.error->serverCode == "CROSSSLOT") {
        // Proof that it is a cluster, and that nothing ran.
        const QList<QByteArray> others = keysOfOtherSlots(m_family, m_result.target.key);
        if (m_result.target.partly && m_result.left.isEmpty() && !others.isEmpty()) {
            m_result.left = others;
            m_result.outcome = ReleaseOutcome::OutcomeUnknown;
            m_result.error.reset();
            return send(true);
        }
        setActFailure(m_result, splitError(others));
    }
    if (m_result.outcome != ReleaseOutcome::OutcomeUnknown)
        return finish();
    OutcomeLink::look(
        m_connection, m_clock, m_registry, m_result.target.key, [self = QPointer(this)](Result<LockInspection> seen) {
            if (!self)
                return;
            if (seen)
                self->m_result.afterwards = std::move(*seen);
            self->finish();
        });
}

// CLIENT KILL cannot stand in a script, so the comparison and the act are two steps here. A client's id is never given
// twice.
void ActFlow::lookBeforeKill()
{
    inspectLock(
        m_connection, m_clock, m_result.target.key,
        [self = QPointer(this)](const Result<LockInspection>& seen) {
            if (!self)
                return;
            ForceReleaseResult& result = self->m_result;
            const QByteArray& token = result.target.expectedToken;
            if (seen && seen->exists && isHeldWith(*seen, token)
                && haveSameOwner(result.target.ownerFields, seen->ownerFields.value(token)))
                return self->sendKill();
            if (!seen) {
                setActFailure(result, seen.error());
            } else {
                result.outcome = seen->exists ? ReleaseOutcome::HolderChanged : ReleaseOutcome::AlreadyGone;
                result.token = seen->token;
            }
            self->finish();
        },
        m_registry);
}

void ActFlow::sendKill()
{
    const ForceReleaseTarget& target = m_result.target;
    m_result.token = target.expectedToken;
    m_connection.send({ "CLIENT", "KILL", "ID", QByteArray::number(target.clientId), "ADDR", target.clientAddress },
        [self = QPointer(this)](const Result<ReplyView>& reply) {
            if (self)
                self->onKilled(reply);
        });
}

void ActFlow::onKilled(const Result<ReplyView>& reply)
{
    if (!reply)
        setActFailure(m_result, reply.error());
    else if (reply->toInteger() > 0)
        m_result.outcome = ReleaseOutcome::Done;
    else
        refuseAct(m_result, ErrorKind::NotHeld,
            OperationText::tr("the connection with this ID and address no longer exists"));
    finish();
}

void ActFlow::finish()
{
    deleteLater();
    Handler handler = std::move(m_handler);
    handler(std::move(m_result));
}

} // namespace lockscope
