// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/urgency.h"

#include "assessment/assessmenttext.h"
#include "assessment/results/blockedclients.h"
#include "base/text/plural.h"
#include "locks/names/leadername.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct UrgencyWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

} // namespace

Urgency urgencyOf(const Problem& problem)
{
    if (problem.severity == TraceSeverity::Info)
        return Urgency::WorthChecking;
    return isKnownToBlock(problem) ? Urgency::Blocking : Urgency::Warning;
}

bool isEarlyStop(Rule rule, const HoldFacts& facts) { return rule == Rule::RenewalsStopped && facts.isStopEarly; }

QString problemTitle(ProblemKind kind, Urgency urgency, bool isStopEarly)
{
    if (kind == ProblemKind::Abandoned && isStopEarly)
        return urgency == Urgency::Blocking ? problemKindTitle(ProblemKind::Blocking) : UrgencyWords::tr("Not renewed");
    return kind == ProblemKind::Blocking && urgency != Urgency::Blocking ? UrgencyWords::tr("Possibly blocking")
                                                                         : problemKindTitle(kind);
}

QString problemTitle(const Problem& problem)
{
    return problemTitle(problem.kind, urgencyOf(problem), isEarlyStop(problem.rule, problem.verdict));
}

QString urgencyText(Urgency urgency)
{
    switch (urgency) {
    case Urgency::WorthChecking:
        return UrgencyWords::tr("Worth checking");
    case Urgency::Warning:
        return UrgencyWords::tr("Warning");
    case Urgency::Blocking:
        return UrgencyWords::tr("Blocks clients");
    case Urgency::None:
        break;
    }
    return {};
}

bool isLeaderWithStandbys(const Problem& problem)
{
    return problem.severity == TraceSeverity::Info && problem.rule == Rule::NoHandover && !problem.hasEnded()
        && problem.verdict.mayStillRenew() && !problem.keys.isEmpty()
        && std::ranges::all_of(problem.keys, [](const QByteArray& key) { return isLeaderName(key); });
}

QString leaderText(qint64 standbys)
{
    if (standbys > 0)
        return UrgencyWords::tr("leader, %n standbys", nullptr, pluralCount(standbys));
    return standbys < 0 ? UrgencyWords::tr("leader, with standby") : UrgencyWords::tr("leader");
}

} // namespace lockscope
