// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/quorumverdict.h"

#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/operationtext.h"

#include <algorithm>
#include <limits>
#include <map>

namespace lockscope {

namespace {

/// `host:port: cannot connect; host:port: no answer in time`
QString failureList(const QStringList& nodes, const std::vector<RoundAnswer>& answers)
{
    QStringList parts;
    for (size_t i = 0; i < answers.size(); ++i) {
        if (answers[i].vote != NodeVote::Failed || !answers[i].error)
            continue;
        Error error = *answers[i].error;
        error.endpoint.clear(); // it stands in front
        parts += nodes.at(qsizetype(i)) + QStringLiteral(": ") + errorMessage(error);
    }
    return parts.join(QStringLiteral("; "));
}

/// What the server, or our own gate, refuses whoever asks again.
bool refusesAgain(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Authentication:
    case ErrorKind::Permission:
    case ErrorKind::Server:
    case ErrorKind::ReadOnly:
    case ErrorKind::NotArmed:
    case ErrorKind::ServerReadOnly:
    case ErrorKind::OutOfMemory:
    case ErrorKind::NotSupported:
    case ErrorKind::Tls:
    case ErrorKind::Ssh:
    case ErrorKind::Kube:
        return true;
    default:
        return false;
    }
}

/// Of one server: its own words, and nothing is known where they may be missing.
Error onlyFailure(const RoundAnswer& answer)
{
    Error error = answer.error.value_or(Error());
    if (answer.mayHaveRun)
        error.kind = ErrorKind::OutcomeUnknown;
    return error;
}

/// Only a cluster node redirects a command, and independent masters never do.
bool isRedirection(const Error& error) { return troubleOf(error) == Trouble::KeyElsewhere; }

Error clusterAsRedlock(const Error& redirection)
{
    return makeTrouble(Trouble::KeyElsewhere,
        QCoreApplication::translate("lockscope::Watch", "masters in the same cluster do not form a Redlock quorum"),
        redirection.endpoint);
}

Error noQuorum(const QStringList& nodes, const std::vector<RoundAnswer>& answers)
{
    for (const RoundAnswer& answer : answers) {
        if (answer.error && isRedirection(*answer.error))
            return clusterAsRedlock(*answer.error);
    }
    const std::optional<Error>& first = answers.front().error;
    const bool alike = first && refusesAgain(first->kind)
        && std::all_of(answers.begin(), answers.end(), [&first](const RoundAnswer& answer) {
               return answer.vote == NodeVote::Failed && answer.error && answer.error->kind == first->kind;
           });
    if (alike)
        return *first;
    return makeError(ErrorKind::NoQuorum,
        OperationText::tr("%1 of %2 masters agreed, but %3 are required; these failed: %4")
            .arg(votesFor(answers, NodeVote::Yes))
            .arg(nodes.size())
            .arg(quorumOf(nodes.size()))
            .arg(failureList(nodes, answers)));
}

NodeLook lookOf(const QString& node, const Result<LockInspection>& seen)
{
    if (!seen)
        return { node, false, false, {}, -1, seen.error() };
    return { node, seen->exists, seen->hasToken, seen->token, seen->ttlMs, {}, holderTokens(seen->holders) };
}

qsizetype countOf(const QList<NodeRelease>& nodes, ReleaseOutcome outcome)
{
    return std::ranges::count(nodes, outcome, &NodeRelease::outcome);
}

ReleaseOutcome actVerdict(const QList<NodeRelease>& nodes)
{
    const auto count = [&nodes](ReleaseOutcome outcome) { return countOf(nodes, outcome); };
    const auto quorum = quorumOf(nodes.size());
    // Where so many have not answered that the token could still hold a quorum, nothing is certain.
    if (count(ReleaseOutcome::Refused) >= quorum)
        return ReleaseOutcome::Refused;
    if (count(ReleaseOutcome::Refused) + count(ReleaseOutcome::OutcomeUnknown) >= quorum)
        return ReleaseOutcome::OutcomeUnknown;
    if (count(ReleaseOutcome::HolderChanged) >= quorum)
        return ReleaseOutcome::HolderChanged;
    for (const ReleaseOutcome done : { ReleaseOutcome::Released, ReleaseOutcome::Done, ReleaseOutcome::Unneeded }) {
        if (count(done) > 0)
            return done;
    }
    return count(ReleaseOutcome::HolderChanged) > 0 ? ReleaseOutcome::HolderChanged : ReleaseOutcome::AlreadyGone;
}

} // namespace

qsizetype votesFor(const std::vector<RoundAnswer>& answers, NodeVote vote)
{
    return std::ranges::count(answers, vote, &RoundAnswer::vote);
}

QList<NodeAnswer> nodeAnswers(const QStringList& nodes, const std::vector<RoundAnswer>& answers, SteadyTime validUntil)
{
    QList<NodeAnswer> named;
    for (size_t i = 0; i < answers.size(); ++i) {
        const RoundAnswer& answer = answers[i];
        named.append({ nodes.at(qsizetype(i)), answer.vote, answer.error,
            answer.vote == NodeVote::Yes ? validUntil : SteadyTime() });
    }
    return named;
}

bool mayHoldOurs(const std::vector<RoundAnswer>& answers, size_t master, bool isOwnToken)
{
    // A token that the caller chose may be in use already. It is not where one master has just taken it and none had
    // it.
    const bool isOurs = isOwnToken || (votesFor(answers, NodeVote::Yes) > 0 && votesFor(answers, NodeVote::Taken) == 0);
    return answers[master].vote == NodeVote::Yes || (answers[master].mayHaveRun && isOurs);
}

Error notHeld(NodeVote vote)
{
    return makeError(ErrorKind::NotHeld,
        vote == NodeVote::Taken ? OperationText::tr("the lock is held with a different token")
                                : OperationText::tr("the key does not exist"));
}

Error leaseOver(qsizetype masters)
{
    return makeError(masters > 1 ? ErrorKind::Expired : ErrorKind::NotHeld,
        OperationText::tr("the lease expired before the reply arrived"));
}

Error acquireRefusal(const QStringList& nodes, const std::vector<RoundAnswer>& answers)
{
    const qsizetype taken = votesFor(answers, NodeVote::Taken);
    const qsizetype failed = votesFor(answers, NodeVote::Failed);
    if (answers.size() == 1)
        return failed > 0 ? onlyFailure(answers.front()) : makeError(ErrorKind::Taken);
    if (taken < quorumOf(nodes.size()) && failed > 0)
        return noQuorum(nodes, answers);
    return makeError(ErrorKind::Taken,
        OperationText::tr("another client holds the lock on %1 of %2 masters").arg(taken).arg(nodes.size()));
}

Error holdRefusal(const QStringList& nodes, const std::vector<RoundAnswer>& answers)
{
    const qsizetype taken = votesFor(answers, NodeVote::Taken);
    const qsizetype missing = votesFor(answers, NodeVote::Missing);
    if (answers.size() == 1)
        return taken + missing > 0 ? notHeld(answers.front().vote) : onlyFailure(answers.front());
    // Those who failed could still have made a quorum of yes.
    if (nodes.size() - taken - missing >= quorumOf(nodes.size()))
        return noQuorum(nodes, answers);
    if (missing >= taken)
        return makeError(ErrorKind::Expired,
            OperationText::tr("the lock is missing on %1 of %2 masters").arg(missing).arg(nodes.size()));
    return makeError(ErrorKind::NotHeld,
        OperationText::tr("the lock is held with a different token on %1 of %2 masters").arg(taken).arg(nodes.size()));
}

Result<LockInspection> quorumLook(const QStringList& nodes, std::vector<Result<LockInspection>> looks)
{
    QList<NodeLook> seen;
    std::map<QByteArray, qsizetype> votes; // of those that are held
    qsizetype failed = 0;
    for (size_t i = 0; i < looks.size(); ++i) {
        const Result<LockInspection>& look = looks[i];
        if (!look && isRedirection(look.error()))
            return fail(clusterAsRedlock(look.error()));
        seen.append(lookOf(nodes.at(qsizetype(i)), look));
        failed += !look;
        if (look && look->exists)
            ++votes[look->token];
    }
    // What is gone is only known to be gone if those that are silent could not have it.
    if (failed >= quorumOf(seen.size()))
        return fail(
            ErrorKind::NoQuorum, OperationText::tr("%1 of %2 masters did not reply").arg(failed).arg(seen.size()));
    const auto most = std::max_element(
        votes.begin(), votes.end(), [](const auto& left, const auto& right) { return left.second < right.second; });
    LockInspection* best = nullptr;
    for (Result<LockInspection>& look : looks) {
        if (!look || (most != votes.end() && (!look->exists || look->token != most->first)))
            continue;
        const bool endsSooner = best && look->ttlMs >= 0 && (best->ttlMs < 0 || look->ttlMs < best->ttlMs);
        if (!best || endsSooner)
            best = &*look;
    }
    best->nodes = std::move(seen);
    return std::move(*best);
}

qsizetype holdingMaster(const LockInspection& seen, const ForceReleaseTarget& target)
{
    const QByteArray& token = target.anyToken ? seen.token : target.expectedToken;
    qsizetype holder = -1;
    qint64 shortest = 0;
    for (qsizetype i = 0; i < seen.nodes.size(); ++i) {
        const NodeLook& node = seen.nodes.at(i);
        const qint64 lease = node.ttlMs < 0 ? std::numeric_limits<qint64>::max() : node.ttlMs;
        const bool holds = node.token == token || node.holders.contains(token);
        if (node.error || !node.exists || !holds || (holder >= 0 && lease >= shortest))
            continue;
        holder = i;
        shortest = lease;
    }
    return holder;
}

void sumUpAct(ForceReleaseResult& result)
{
    result.outcome = actVerdict(result.nodes);
    const bool swaps = result.target.act == LockAct::TakeOver || result.target.act == LockAct::HandBack;
    const qsizetype swapped = countOf(result.nodes, ReleaseOutcome::Done);
    // To end a lock, or its lease, one master may be enough; to hold it takes a quorum.
    const qsizetype quorum = quorumOf(result.nodes.size());
    const bool lacksQuorum = swaps && result.outcome == ReleaseOutcome::Done && swapped < quorum;
    if (lacksQuorum && swapped + countOf(result.nodes, ReleaseOutcome::OutcomeUnknown) >= quorum) {
        result.outcome = ReleaseOutcome::OutcomeUnknown;
    } else if (lacksQuorum) {
        result.outcome = ReleaseOutcome::Refused;
        result.error = makeError(ErrorKind::NoQuorum,
            OperationText::tr("only %1 of %2 masters accepted the new token, so the lock is not held with that token")
                .arg(swapped)
                .arg(result.nodes.size()));
    }
    const bool isFailure
        = result.outcome == ReleaseOutcome::Refused || result.outcome == ReleaseOutcome::OutcomeUnknown;
    for (const NodeRelease& node : std::as_const(result.nodes)) {
        if (node.outcome == result.outcome && result.token.isEmpty())
            result.token = node.token;
        if (isFailure && node.error && !result.error)
            result.error = node.error;
    }
}

bool fellShort(const ForceReleaseResult& result)
{
    return result.target.act == LockAct::TakeOver && result.outcome == ReleaseOutcome::Refused
        && countOf(result.nodes, ReleaseOutcome::Done) > 0;
}

} // namespace lockscope
