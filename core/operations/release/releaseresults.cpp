// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/releasereview.h"

#include <algorithm>

// How ReleaseReview keeps the results of what was sent.

namespace lockscope {

namespace {

/// Of one lock whose holders were released one by one.
ForceReleaseResult summedUp(const QList<ForceReleaseResult>& results)
{
    for (const ReleaseOutcome outcome : { ReleaseOutcome::OutcomeUnknown, ReleaseOutcome::Refused,
             ReleaseOutcome::NotSent, ReleaseOutcome::Released }) {
        const auto found = std::find_if(results.begin(), results.end(),
            [outcome](const ForceReleaseResult& result) { return result.outcome == outcome; });
        if (found != results.end())
            return *found;
    }
    return results.first();
}

/// The results of a lock's targets, with what was added to its summary since.
QList<ForceReleaseResult> resultsOfHolders(const ReleaseCandidate& candidate)
{
    QList<ForceReleaseResult> results = candidate.holderResults;
    for (ForceReleaseResult& result : results) {
        if (candidate.result && result.target.key == candidate.result->target.key
            && result.target.expectedToken == candidate.result->target.expectedToken)
            result = *candidate.result;
    }
    return results;
}

} // namespace

QList<qsizetype> ReleaseReview::releasedIndexes() const
{
    QList<qsizetype> indexes;
    for (qsizetype i = 0; i < count(); ++i) {
        if (at(i).result && at(i).result->outcome == ReleaseOutcome::Released)
            indexes.append(i);
    }
    return indexes;
}

void ReleaseReview::setNext(const QList<NextHolder>& next)
{
    const QList<qsizetype> indexes = releasedIndexes();
    for (qsizetype i = 0; i < std::min(indexes.size(), next.size()); ++i)
        m_candidates[indexes.at(i)].result->next = next.at(i);
}

QList<ForceReleaseResult> ReleaseReview::results() const
{
    QList<ForceReleaseResult> results;
    for (const ReleaseCandidate& candidate : m_candidates)
        results += resultsOfHolders(candidate);
    return results;
}

QList<ForceReleaseResult> ReleaseReview::outcomes() const
{
    QList<ForceReleaseResult> outcomes;
    for (qsizetype i = 0; i < count(); ++i) {
        const bool isUnsent = !at(i).result && forecast(i).isSent();
        for (ForceReleaseResult result : at(i).result ? resultsOfHolders(at(i)) : expectedOutcomesAt(i)) {
            if (isUnsent) {
                result.outcome = ReleaseOutcome::NotSent;
                result.nodes.clear();
            }
            outcomes.append(result);
        }
    }
    return outcomes;
}

void ReleaseReview::setResults(const QList<ForceReleaseResult>& results)
{
    qsizetype next = 0;
    for (ReleaseCandidate& candidate : m_candidates) {
        if (!forecast(candidate).isSent())
            continue;
        const qsizetype targets = targetsOf(candidate).size();
        if (next + targets > results.size())
            return;
        candidate.holderResults = results.mid(next, targets);
        candidate.result = summedUp(candidate.holderResults);
        next += targets;
    }
}

void ReleaseReview::replaceResults(const QList<ForceReleaseResult>& results)
{
    for (const ForceReleaseResult& result : results) {
        for (ReleaseCandidate& candidate : m_candidates) {
            if (!candidate.isMeantBy(result.target.key, result.target.place))
                continue;
            candidate.result = result;
            candidate.holderResults = { result };
        }
    }
}

QList<ForceReleaseTarget> ReleaseReview::handBackTargets() const
{
    QList<ForceReleaseTarget> targets;
    for (const ForceReleaseResult& result : results()) {
        if (result.target.act != LockAct::TakeOver || result.outcome != ReleaseOutcome::Done)
            continue;
        ForceReleaseTarget target = result.target;
        target.act = LockAct::HandBack;
        target.expectedToken = result.target.newToken;
        target.newToken = result.token;
        target.ttlMs = result.oldTtlMs;
        targets.append(target);
    }
    return targets;
}

void ReleaseReview::setAfterwards(qsizetype index, const LockInspection& seen)
{
    if (m_candidates.at(index).result)
        m_candidates[index].result->afterwards = seen;
}

void ReleaseReview::beginAnew()
{
    for (ReleaseCandidate& candidate : m_candidates) {
        for (const ForceReleaseResult& result : std::as_const(candidate.holderResults)) {
            if (result.target.guard && result.outcome == ReleaseOutcome::HolderChanged)
                candidate.guards[result.target.expectedToken].isBroken = true;
        }
        candidate.watch.reset(); // a WATCH can be checked only once
        candidate.result.reset();
        candidate.holderResults.clear();
        candidate.impact.reset();
        candidate.look = ReleaseCandidate::Look::Pending;
    }
    m_accepted = {};
}

void ReleaseReview::setFailure(const Error& error)
{
    for (ReleaseCandidate& candidate : m_candidates) {
        if (!forecast(candidate).isSent())
            continue;
        ForceReleaseResult result;
        result.outcome = ReleaseOutcome::Refused;
        result.error = error;
        candidate.holderResults.clear();
        for (const ForceReleaseTarget& target : targetsOf(candidate)) {
            result.target = target;
            candidate.holderResults.append(result);
        }
        candidate.result = candidate.holderResults.constFirst();
    }
}

} // namespace lockscope
