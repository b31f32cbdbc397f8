// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemtally.h"

#include "assessment/results/blockedclients.h"
#include "assessment/results/leadtext.h"
#include "assessment/unconfirmedblocking.h"
#include "base/durationtext.h"
#include "base/text/plural.h"

#include <QCoreApplication>
#include <QLocale>

namespace lockscope {

namespace {

struct TallyText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

void addToTally(ProblemTally& tally, const Problem& problem)
{
    if (problem.hasEnded() && problem.severity != TraceSeverity::Info)
        return;
    const Urgency urgency = urgencyOf(problem);
    tally.worst = std::max(tally.worst, urgency);
    ++(urgency == Urgency::WorthChecking ? tally.worthChecking : tally.problems);
    if (urgency == Urgency::Warning && isBlockingUnconfirmed(problem))
        tally.isBlockedExact = false;
    if (urgency != Urgency::Blocking)
        return;
    tally.blocked += currentlyBlocked(problem);
    tally.isBlockedExact = tally.isBlockedExact && !isWaiterCountOld(problem) && !areClientsOnlyRefused(problem)
        && problem.waiters >= 0 && problem.isWaiterCountExact;
}

} // namespace

void rankByEvidence(std::vector<Problem>& problems)
{
    const auto remarks = std::ranges::find(problems, TraceSeverity::Info, &Problem::severity);
    const auto past
        = std::stable_partition(problems.begin(), remarks, [](const Problem& problem) { return problem.isCurrent(); });
    const auto polled = std::stable_partition(problems.begin(), past,
        [](const Problem& problem) { return problem.waiters >= 0 || !isBlockingUnconfirmed(problem); });
    std::stable_partition(
        problems.begin(), polled, [](const Problem& problem) { return urgencyOf(problem) == Urgency::Blocking; });
}

bool isExplainedByRole(const TraceFinding& finding, const LockAccount& account, const ProblemReport& report)
{
    const auto isExplained = [&](const QByteArray& key) {
        const LockAccount::Totals* group = account.totalsOf(finding.database, key);
        return group && group->isThrottle() && std::ranges::none_of(report.problems, [&](const Problem& problem) {
            return problem.database == finding.database && problem.keys.contains(key);
        });
    };
    return !ruleOf(finding) && !finding.keys.isEmpty() && std::ranges::all_of(finding.keys, isExplained);
}

QString problemCountText(const ProblemTally& tally)
{
    if (tally.isKnown())
        return QLocale().toString(tally.problems);
    return tally.state == ProblemTally::State::Checking ? TallyText::tr("Checking…") : TallyText::tr("unknown");
}

QString blockedCountText(const ProblemTally& tally)
{
    if (tally.state == ProblemTally::State::Checking && tally.blocked == 0)
        return TallyText::tr("Checking…");
    if (!tally.isKnown() || (tally.blocked == 0 && !tally.isBlockedExact))
        return TallyText::tr("unknown");
    return (tally.isBlockedExact ? u"" : u"\u2265 ") + QLocale().toString(tally.blocked);
}

QString tallySentence(const ProblemTally& tally)
{
    using State = ProblemTally::State;
    if (tally.state == State::Unknown)
        return TallyText::tr("Problems cannot be checked until the server responds.");
    QStringList sentences;
    if (tally.problems > 0)
        sentences += TallyText::tr("%n problems found.", nullptr, pluralCount(tally.problems));
    if (tally.state == State::Checking)
        sentences += TallyText::tr("Checking…");
    else if (tally.quietSinceMs != 0)
        sentences += TallyText::tr("No lock has been acquired since %1.").arg(wallSecondText(tally.quietSinceMs));
    else if (tally.problems == 0 && tally.groups.unverified > 0)
        sentences += unverifiedText(tally.groups);
    else if (tally.problems == 0 && tally.all.past() > 0)
        sentences += noCurrentProblemsText(tally.state == State::Complete);
    else if (tally.problems == 0 && tally.groups.total() == 0 && !tally.hasPolledKeys)
        sentences += TallyText::tr("No lock activity has been seen.");
    else if (tally.problems == 0 && tally.state == State::Complete)
        sentences += TallyText::tr("No problems found.");
    else if (tally.problems == 0)
        sentences += TallyText::tr("No problems found so far.");
    if (tally.worthChecking > 0 && tally.problems == 0
        && (tally.groups.unverified == 0 || tally.state == State::Checking))
        sentences += TallyText::tr("%n findings are worth checking.", nullptr, pluralCount(tally.worthChecking));
    if (tally.all.past() > 0)
        sentences += pastProblemsText(tally.all);
    return sentences.join(u' ');
}

ProblemTally ProblemCounter::count(const ProblemReport& report, Health health, bool isTracing, SteadyTime now)
{
    using State = ProblemTally::State;
    ProblemTally tally;
    if (!isCurrent(health)) {
        // Waiters must be observed again after an interruption.
        m_scannedAt.reset();
        m_isChecked = m_isChecked && health == Health::Silent;
        tally.state = health == Health::Connecting ? State::Checking : State::Unknown;
        return tally;
    }
    if (!m_scannedAt && (health == Health::Live || health == Health::Partial))
        m_scannedAt = now;
    if (m_scannedAt && report.takenAt >= *m_scannedAt && (report.lockCount == 0 || (report.wasTraced && !isTracing)))
        m_isChecked = true;
    m_isChecked = m_isChecked || (m_scannedAt && now - *m_scannedAt >= firstCheckTime);
    const bool isComplete = health == Health::Live && report.wasTraced && !isTracing && report.coverage.isComplete();
    tally.state = !m_isChecked ? State::Checking : isComplete ? State::Complete : State::Incomplete;
    tally.groups = countResults(report);
    tally.all = report.counts();
    tally.hasPolledKeys = !report.polledKeys.isEmpty();
    for (const Problem& problem : report.problems)
        addToTally(tally, problem);
    return tally;
}

} // namespace lockscope
