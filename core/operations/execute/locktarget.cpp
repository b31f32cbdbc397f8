// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/locktarget.h"

#include "errors/diagnosis.h"
#include "families/ownlocks.h"
#include "operations/execute/acquireflow.h"
#include "operations/execute/actflow.h"
#include "operations/execute/quorumverdict.h"
#include "operations/execute/sidekeyscript.h"
#include "operations/inspect/holderselection.h"
#include "operations/inspect/holdersnapshot.h"
#include "operations/inspect/impactreader.h"
#include "operations/inspect/lockinspector.h"
#include "operations/inspect/nextholderwatch.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"
#include "redis/link/linkwaiter.h"
#include "redis/serverprobe.h"
#include "redis/topology/balancercheck.h"

#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

// How long the masters that are slow to connect may take once a quorum is ready.
constexpr auto slowMasters = 400ms;
// How long the last masters may take once the outcome is decided.
constexpr auto lastAnswers = 400ms;
constexpr auto releaseTimeout = 5000ms;
constexpr auto comparePatience = 1000ms;
constexpr auto wholeFor = 10s;

/// The answer of extendScript() and releaseScript(): only a yes to exactly this token is a vote.
RoundAnswer judgeHeld(const ReplyView& reply)
{
    RoundAnswer answer;
    if (reply.kind() == ReplyKind::Integer && reply.toInteger() == 1)
        answer.vote = NodeVote::Yes;
    else if (reply.kind() == ReplyKind::Integer && reply.toInteger() == 0)
        answer.vote = NodeVote::Missing;
    else
        answer.vote = NodeVote::Taken;
    return answer;
}

auto askingFor(OwnLockCall call)
{
    return [call = std::move(call)](
               Connection& master, ReplyHandler answered) { runOwnLockScript(master, call, std::move(answered)); };
}

/// What a family's own release says, as the release script would.
Status heldStatus(const ForceReleaseResult& result)
{
    if (result.outcome == ReleaseOutcome::Released)
        return {};
    if (result.outcome == ReleaseOutcome::AlreadyGone)
        return fail(notHeld(NodeVote::Missing));
    if (result.outcome == ReleaseOutcome::HolderChanged)
        return fail(notHeld(NodeVote::Taken));
    return fail(result.error.value_or(makeError(ErrorKind::OutcomeUnknown)));
}

bool sparesForeignHold(const ReleaseRequest& request)
{
    return request.asItsLibrary && !request.mayEndForeignHold && !isTokenOfLockscope(request.token);
}

/// A change is sent only for a hold that was seen, because another client can acquire the lock with this token before
/// the script arrives. Errors: those of a release that finds no hold.
Status checkUnauditedChange(const LockInspection& seen, const QByteArray& token, bool isTakenToken)
{
    if (seen.nodes.isEmpty() && !seen.exists)
        return fail(notHeld(NodeVote::Missing));
    if (isForeignHold(seen, token, isTakenToken))
        return fail(ErrorKind::NotHeld,
            OperationText::tr("another client acquired the lock while it was being read; nothing was changed"));
    if (seen.nodes.isEmpty())
        return seen.hasToken && !mayBeHeldWith(seen, token) ? Status(fail(notHeld(NodeVote::Taken))) : Status();

    QStringList names;
    std::vector<RoundAnswer> answers;
    for (const NodeLook& node : seen.nodes) {
        if (node.exists && node.token == token)
            return {};

        names += node.node;
        answers.emplace_back().vote = node.error ? NodeVote::Failed : node.exists ? NodeVote::Taken : NodeVote::Missing;
        answers.back().error = node.error;
    }
    return fail(holdRefusal(names, answers));
}

} // namespace

/// One act on all masters.
struct LockTarget::ActRound {
    UniqueFunction<void(ForceReleaseResult)> handler;
    ForceReleaseResult whole;
    std::vector<qint64> oldTtls; ///< of each master
    qsizetype awaited = 0;
    SteadyTime sentAt {};
};

LockTarget::LockTarget(QList<Connection*> masters, const Clock& clock, QObject* parent)
    : QObject(parent)
    , m_masters(std::move(masters))
    , m_clock(clock)
{
    for (Connection* master : m_masters) {
        if (master->isReady())
            m_known.insert(master);
        connect(master, &Connection::ready, this, [this, master] { m_known.insert(master); });
        connect(master, &Connection::lost, this, [this] { m_wholeSince.reset(); });
    }
}

LockTarget::~LockTarget()
{
    // While everything is alive: what is waiting hears that it ended.
    for (QuorumRound* round : findChildren<QuorumRound*>(QString(), Qt::FindDirectChildrenOnly))
        round->conclude();
    const QObjectList flows = children();
    for (QObject* flow : flows) {
        if (children().contains(flow))
            delete flow;
    }
}

Connection& LockTarget::anyMaster() const
{
    const auto up = std::ranges::find_if(m_masters, &Connection::isReady);
    return up == m_masters.end() ? *m_masters.first() : **up;
}

void LockTarget::whenReachable(Milliseconds patience, UniqueFunction<void(Status)> task)
{
    const auto isReady = [](const Connection* master) { return master->isReady(); };
    if (std::all_of(m_masters.begin(), m_masters.end(), isReady))
        return task({});
    struct Gathering {
        UniqueFunction<void(Status)> task;
        Status last; ///< why the last one that failed did
        qsizetype awaited = 0;
        qsizetype ready = 0;
    };
    auto gathering = std::make_shared<Gathering>(Gathering { std::move(task), {}, m_masters.size() + 1, 0 });
    const auto run = [this, gathering] {
        if (UniqueFunction<void(Status)> waiting = std::move(gathering->task))
            waiting(isQuorum() ? Status() : gathering->last);
    };
    const auto onMaster = [this, gathering, run](const Status& link) {
        gathering->ready += link.has_value();
        if (!link)
            gathering->last = link;
        if (--gathering->awaited == 0)
            run();
        else if (link && gathering->ready == quorumOf(m_masters.size()))
            QTimer::singleShot(slowMasters, this, run);
    };
    for (Connection* master : m_masters) {
        const bool isClosed = master->state() == Connection::State::Closed;
        // Who is known to be down is tried again in the background, but not waited for.
        const bool isDown = isQuorum() && master->lastError().kind != ErrorKind::Internal;
        if (master->isReady()) {
            onMaster({});
        } else if (isClosed || isDown) {
            onMaster(fail(ErrorKind::ConnectionLost));
        } else {
            const auto until = m_known.contains(master) ? LinkWaiter::Until::Refusal : LinkWaiter::Until::FirstFailure;
            new LinkWaiter(*master, patience, until, onMaster, this);
            master->open();
        }
    }
    if (--gathering->awaited == 0)
        run();
}

/// That a key is not there means nothing on a server that has only a part of the locks, or none yet, nor where another
/// one behind the same address may have it. Errors: that it is so.
void LockTarget::confirmGone(Handler<void> handler)
{
    Connection& server = *m_masters.first();
    const bool isKnownWhole = m_wholeSince && m_clock.now() - *m_wholeSince < wholeFor;
    if (isQuorum() || isKnownWhole || server.spec().memberOf != Topology::Standalone)
        return handler({});
    auto told
        = [self = QPointer(this), &server, handler = std::move(handler)](const Result<ServerFacts>& facts) mutable {
              if (facts && !facts->troubles.isEmpty() && hidesLocks(facts->troubles.first().trouble))
                  return handler(fail(facts->troubles.first()));
              if (!self || !server.isReady() || !BalancerCheck::isOfUse(server.spec()))
                  return handler({});
              const QString place = server.spec().endpoint().text();
              new BalancerCheck(
                  server, comparePatience, [self, place, handler = std::move(handler)](bool areSeveral) mutable {
                      if (self && !areSeveral)
                          self->m_wholeSince = self->m_clock.now();
                      handler(areSeveral ? Status(fail(makeTrouble(Trouble::SeveralServers, {}, place))) : Status());
                  });
          };
    probeServer(server, std::move(told), false);
}

void LockTarget::inspect(const QByteArray& key, Handler<LockInspection> handler, const QByteArrayList& holders)
{
    if (!isQuorum()) {
        auto seen = [self = QPointer(this), handler = std::move(handler)](Result<LockInspection> look) mutable {
            if (!self || !look || look->exists)
                return handler(std::move(look));
            self->confirmGone([look = std::move(look), handler = std::move(handler)](const Status& gone) mutable {
                handler(gone ? std::move(look) : fail(gone.error()));
            });
        };
        return inspectLock(*m_masters.first(), m_clock, key, std::move(seen), *m_registry, holders);
    }
    struct Looks {
        Handler<LockInspection> handler;
        std::vector<Result<LockInspection>> seen;
        qsizetype awaited = 0;
    };
    auto looks = std::make_shared<Looks>(Looks { std::move(handler), {}, m_masters.size() });
    looks->seen.resize(size_t(m_masters.size()));
    for (qsizetype i = 0; i < m_masters.size(); ++i) {
        auto seen = [looks, i, nodes = nodeNames(m_masters)](Result<LockInspection> look) {
            looks->seen[size_t(i)] = std::move(look);
            if (--looks->awaited == 0)
                looks->handler(quorumLook(nodes, std::move(looks->seen)));
        };
        inspectLock(*m_masters.at(i), m_clock, key, std::move(seen), *m_registry, holders);
    }
}

void LockTarget::assess(
    const QByteArray& key, Handler<ReleaseImpact> handler, bool findsOtherKeys, const QByteArrayList& holders)
{
    auto weighed = [self = QPointer(this), key, holders, handler = std::move(handler)](
                       Result<ReleaseImpact> impact) mutable {
        if (!self || !impact)
            return handler(std::move(impact));
        if (!self->isQuorum() && impact->seen.exists)
            return handler(std::move(impact));
        // What one master tells of clients and rights stands for all; of the lock itself all are asked.
        auto seen = [impact = std::move(*impact), handler = std::move(handler)](Result<LockInspection> look) mutable {
            if (!look)
                return handler(fail(look.error()));
            if (look->hasToken && look->token == impact.seen.token)
                look->together = std::move(impact.seen.together);
            impact.seen = std::move(*look);
            handler(std::move(impact));
        };
        self->inspect(key, std::move(seen), holders);
    };
    readImpact(anyMaster(), m_clock, key, std::move(weighed), *m_registry, findsOtherKeys, holders);
}

void LockTarget::readOldValue(const ForceReleaseTarget& target, Handler<OldValue> handler)
{
    if (!isQuorum())
        return readTargetValue(*m_masters.first(), m_clock, *m_registry, target, std::move(handler));
    inspect(target.key,
        [self = QPointer(this), target, handler = std::move(handler)](const Result<LockInspection>& seen) mutable {
            if (!self)
                return handler(fail(ErrorKind::Cancelled));
            const qsizetype holder = seen ? holdingMaster(*seen, target) : -1;
            Connection& master = holder < 0 ? self->anyMaster() : *self->m_masters.at(holder);
            readTargetValue(master, self->m_clock, *self->m_registry, target, std::move(handler));
        });
}

void LockTarget::follow(
    const FollowRequest::Lock& lock, SteadyTime since, Milliseconds window, UniqueFunction<void(NextHolder)> handler)
{
    auto* watch = new NextHolderWatch(m_masters, m_clock, *m_registry, lock, std::move(handler), this);
    connect(watch, &NextHolderWatch::finished, watch, &QObject::deleteLater);
    watch->start(since, window);
}

void LockTarget::acquire(
    const AcquireRequest& request, Handler<AcquireGrant> handler, std::shared_ptr<AcquireLeftover> leftover)
{
    if (request.key.isEmpty() || request.ttl < 1ms)
        return handler(fail(ErrorKind::Usage, OperationText::tr("a lock requires a key and a TTL of at least 1 ms")));
    auto* flow = new AcquireFlow(m_masters, m_clock, *m_registry, request, std::move(handler), this);
    connect(flow, &AcquireFlow::finished, this, [this, flow] {
        flow->setParent(nullptr); // nobody counts it any more
        flow->deleteLater();
        if (isIdle())
            Q_EMIT idle();
    });
    flow->start(std::move(leftover));
}

/// One question to all masters about a lock that they may still have with our token.
void LockTarget::askHolders(QuorumRound::Question question, Handler<std::vector<RoundAnswer>> handler)
{
    question.judge = judgeHeld;
    if (!isQuorum())
        question.timeout = 0ms; // its connection knows better
    auto judged = [this, handler = std::move(handler)](std::vector<RoundAnswer> answers) mutable {
        if (votesFor(answers, NodeVote::Yes) >= quorumOf(m_masters.size()))
            handler(std::move(answers));
        else
            handler(fail(holdRefusal(nodeNames(m_masters), answers)));
    };
    (new QuorumRound(m_masters, std::move(question), std::move(judged), this))->start();
}

void LockTarget::extend(const ExtendRequest& request, Handler<AcquireGrant> handler)
{
    // PEXPIRE with zero deletes the key, which nobody means by prolonging.
    if (request.ttl < 1ms)
        return handler(fail(ErrorKind::Usage, OperationText::tr("the TTL must be at least 1 ms")));
    if (request.sparesForeignHold)
        return inspectAndExtend(request, std::move(handler));
    QuorumRound::Question question;
    question.ask = askingFor(ownExtendCall(*m_registry, request.key, request.token, request.ttl));
    question.timeout = request.ttl;
    question.grace = std::min<Milliseconds>(roundTime(request.ttl, m_masters.size()), lastAnswers);
    auto held = [this, request, sentAt = m_clock.now(), handler = std::move(handler)](
                    const Result<std::vector<RoundAnswer>>& answers) mutable {
        if (!answers)
            return handler(fail(answers.error()));
        const SteadyTime now = m_clock.now();
        const Milliseconds validity = remainingValidity(request.ttl, sentAt, now, m_masters.size());
        if (validity <= 0ms)
            return handler(fail(leaseOver(m_masters.size())));
        AcquireGrant grant { request.key, request.token, request.ttl, validity, now + validity };
        if (isQuorum())
            grant.nodes = nodeAnswers(nodeNames(m_masters), *answers, grant.validUntil);
        grant.place = request.place;
        handler(std::move(grant));
    };
    askHolders(std::move(question), std::move(held));
}

void LockTarget::inspectAndExtend(const ExtendRequest& request, Handler<AcquireGrant> handler)
{
    auto looked = [self = QPointer(this), request = request, handler = std::move(handler)](
                      const Result<LockInspection>& seen) mutable {
        if (!self || !seen)
            return handler(fail(seen ? makeError(ErrorKind::Cancelled) : seen.error()));
        if (const Status allowed = checkUnauditedChange(*seen, request.token, false); !allowed)
            return handler(fail(allowed.error()));

        request.sparesForeignHold = false;
        self->extend(request, std::move(handler));
    };
    inspect(request.key, std::move(looked), { request.token });
}

void LockTarget::release(const ReleaseRequest& request, Handler<void> handler)
{
    // That nobody holds it means nothing where the server has not got its locks.
    auto judged = [self = QPointer(this), handler = std::move(handler)](Status released) mutable {
        if (!self || released || released.error().kind != ErrorKind::NotHeld)
            return handler(std::move(released));
        self->confirmGone([released = std::move(released), handler = std::move(handler)](
                              const Status& gone) mutable { handler(gone ? released : gone); });
    };
    if (sparesForeignHold(request))
        return inspectAndRelease(request, std::move(judged));
    if (isQuorum() || !request.asItsLibrary)
        return releaseOwn(request, *m_registry, std::move(judged));
    if (ownLockFamily(*m_registry, request.key, request.token) == FamilyId::None)
        return inspectAndRelease(request, std::move(judged));

    // The token of a take-over looks like that of an own lock, but may be one of several holders.
    auto tried = [self = QPointer(this), request, judged = std::move(judged)](Status released) mutable {
        if (!self || released || released.error().kind != ErrorKind::NotHeld)
            return judged(std::move(released));
        self->inspectAndRelease(request, std::move(judged));
    };
    releaseOwn(request, *m_registry, std::move(tried));
}

void LockTarget::inspectAndRelease(const ReleaseRequest& request, Handler<void> handler)
{
    auto looked
        = [self = QPointer(this), request, handler = std::move(handler)](const Result<LockInspection>& seen) mutable {
              if (!self)
                  return handler(fail(ErrorKind::Cancelled));
              // The release of a string needs fewer permissions than an inspection.
              if (!seen && seen.error().kind == ErrorKind::Permission)
                  return self->releaseOwn(request, *self->m_registry, std::move(handler));
              if (!seen)
                  return handler(fail(seen.error()));
              self->releaseSeen(request, *seen, std::move(handler));
          };
    if (isQuorum())
        inspect(request.key, std::move(looked), { request.token });
    else
        inspectLock(*m_masters.first(), m_clock, request.key, std::move(looked), *m_registry, { request.token });
}

void LockTarget::releaseOwn(const ReleaseRequest& request, const FamilyRegistry& registry, Handler<void> handler)
{
    QuorumRound::Question question;
    question.ask = askingFor(ownReleaseCall(registry, request.key, request.token));
    question.timeout = releaseTimeout;
    question.grace = lastAnswers;
    auto answered = [self = QPointer(this), request, &registry, handler = std::move(handler)](
                        const Result<std::vector<RoundAnswer>>& answers) mutable {
        if (self && answers && self->isQuorum() && request.votes)
            *request.votes = nodeAnswers(nodeNames(self->m_masters), *answers, {});
        if (!self || answers)
            return handler(answers ? Status() : fail(answers.error()));

        // The gate does not know the script of a declaration that has changed since the last renewal.
        if (answers.error().kind == ErrorKind::NotArmed && &registry != &FamilyRegistry::builtIn())
            return self->releaseOwn(request, FamilyRegistry::builtIn(), std::move(handler));
        if (!isScriptRefusal(answers.error()))
            return handler(fail(answers.error()));

        const FamilyId library = ownLockFamily(registry, request.key, request.token);
        ForceReleaseTarget target { request.key, registry.declared(library) ? library : FamilyId::None, request.token };
        target.partly = true;
        target.withoutScript = true;
        self->forceRelease(target,
            [handler = std::move(handler)](const ForceReleaseResult& result) mutable { handler(heldStatus(result)); });
    };
    askHolders(std::move(question), std::move(answered));
}

void LockTarget::releaseSeen(const ReleaseRequest& request, const LockInspection& seen, Handler<void> handler)
{
    if (!isQuorum() && !seen.exists)
        return handler(fail(notHeld(NodeVote::Missing)));
    if (!isQuorum() && !seen.noLock.isEmpty())
        return handler(fail(ErrorKind::NotSupported, seen.noLock));

    if (sparesForeignHold(request)) {
        if (const Status allowed = checkUnauditedChange(seen, request.token, request.isTakenToken); !allowed)
            return handler(allowed);
        if (isQuorum() || ownLockFamily(*m_registry, request.key, request.token) != FamilyId::None)
            return releaseOwn(request, *m_registry, std::move(handler));
    }

    // The shared recipe can take a number for a counter, but `acquire --token` allows numbers.
    const ReleaseKind kind = actingFamily(*m_registry, seen.family).releaseRecipe().kind;
    const bool isPlainLease = kind == ReleaseKind::SharedForm && seen.family != FamilyId::None && seen.ttlMs >= 0;
    if (kind == ReleaseKind::CompareAndDelete || isPlainLease)
        return releaseOwn(request, *m_registry, std::move(handler));
    if (!seen.hasToken)
        return handler(fail(
            ErrorKind::NotSupported, OperationText::tr("the lock has no token to check; use force-release instead")));
    ForceReleaseTarget target { request.key, seen.family, request.token };
    target.partly = true;
    auto ended = [self = QPointer(this), request, isString = seen.type == "string", handler = std::move(handler)](
                     const ForceReleaseResult& result) mutable {
        // A string is free as soon as it is gone, whoever else should have been told. What was taken while writes were
        // armed may be given back by the plain script alone.
        const bool isForbidden = result.error
            && (result.error->kind == ErrorKind::Permission || result.error->kind == ErrorKind::NotArmed);
        if (self && isString && isForbidden)
            return self->releaseOwn(request, *self->m_registry, std::move(handler));
        handler(heldStatus(result));
    };
    forceRelease(target, std::move(ended));
}

void LockTarget::forceRelease(
    const ForceReleaseTarget& target, UniqueFunction<void(ForceReleaseResult)> handler, const ActContinuity& continuity)
{
    const auto act = [this, &continuity](Connection& master, const ForceReleaseTarget& what, ActFlow::Handler done) {
        (new ActFlow(master, m_clock, *m_registry, what, std::move(done), this))
            ->start(isQuorum() ? ActContinuity() : continuity);
    };
    if (!isQuorum())
        return act(*m_masters.first(), target, std::move(handler));
    auto round = std::make_shared<ActRound>();
    round->handler = std::move(handler);
    round->whole.target = target;
    if (target.act == LockAct::KillConnection) {
        refuseAct(round->whole, ErrorKind::NotSupported,
            OperationText::tr("to close a client connection, connect directly to the master that serves the client"));
        return round->handler(std::move(round->whole));
    }
    round->whole.nodes.resize(m_masters.size());
    round->oldTtls.resize(size_t(m_masters.size()), -1);
    round->awaited = m_masters.size();
    round->sentAt = m_clock.now();
    const QStringList nodes = nodeNames(m_masters);
    for (qsizetype i = 0; i < m_masters.size(); ++i) {
        act(*m_masters.at(i), target, [this, round, i, node = nodes.at(i)](const ForceReleaseResult& result) {
            round->whole.nodes[i] = { node, result.outcome, result.token, result.error };
            round->oldTtls[size_t(i)] = result.oldTtlMs;
            if (--round->awaited > 0)
                return;
            sumUpAct(round->whole);
            if (fellShort(round->whole))
                undoTakeOver(round);
            else
                round->handler(std::move(round->whole));
        });
    }
}

/// The masters that took the new token are missing to the holder, who may have lost his quorum with them.
void LockTarget::undoTakeOver(const std::shared_ptr<ActRound>& round)
{
    ForceReleaseTarget back = round->whole.target;
    back.act = LockAct::HandBack;
    std::swap(back.expectedToken, back.newToken);
    const qint64 elapsed = std::chrono::ceil<Milliseconds>(m_clock.now() - round->sentAt).count();
    QList<qsizetype> taken;
    for (qsizetype i = 0; i < m_masters.size(); ++i) {
        if (round->whole.nodes.at(i).outcome == ReleaseOutcome::Done)
            taken.append(i);
    }
    // Where a link is down the answer comes at once, and the last one ends the round.
    round->awaited = taken.size();
    for (const qsizetype i : std::as_const(taken)) {
        const qint64 left = round->oldTtls.at(size_t(i));
        back.ttlMs = left < 0 ? -1 : std::max<qint64>(1, left - elapsed);
        auto undone = [round, i](const ForceReleaseResult& result) {
            if (result.outcome == ReleaseOutcome::Done) {
                NodeRelease& node = round->whole.nodes[i];
                node.outcome = ReleaseOutcome::Refused;
                node.error = makeError(ErrorKind::NoQuorum,
                    OperationText::tr("this master accepted the new token, but the change was rolled back because the "
                                      "quorum was not reached"));
            }
            if (--round->awaited == 0)
                round->handler(std::move(round->whole));
        };
        (new ActFlow(*m_masters.at(i), m_clock, *m_registry, back, std::move(undone), this))->start();
    }
}

void LockTarget::cancelFollows() { qDeleteAll(findChildren<NextHolderWatch*>(QString(), Qt::FindDirectChildrenOnly)); }

void LockTarget::cancelAcquires()
{
    for (AcquireFlow* flow : findChildren<AcquireFlow*>(QString(), Qt::FindDirectChildrenOnly))
        flow->cancel();
}

bool LockTarget::isIdle() const { return findChild<AcquireFlow*>(QString(), Qt::FindDirectChildrenOnly) == nullptr; }

} // namespace lockscope
