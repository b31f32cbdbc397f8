// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/finding.h"

#include <array>

namespace lockscope {

namespace {

struct RuleRow {
    const char* name;
    ProblemKind kind;
};

constexpr std::array<RuleRow, size_t(Rule::LongWaits) + 1> ruleRows { {
    { "wait_cycle", ProblemKind::Deadlock },
    { "work_outlasts_ttl", ProblemKind::LeaseTooShort },
    { "repeated_expiry", ProblemKind::LeaseTooShort },
    { "dropped_by_server", ProblemKind::Lost },
    { "lost_lock", ProblemKind::Lost },
    { "leader_expired", ProblemKind::Lost },
    { "holder_gone", ProblemKind::Abandoned },
    { "renewals_stopped", ProblemKind::Abandoned },
    { "no_ttl", ProblemKind::Abandoned },
    { "longer_than_peers", ProblemKind::Abandoned },
    { "no_handover", ProblemKind::Blocking },
    { "no_free_permit", ProblemKind::Blocking },
    { "writes_refused", ProblemKind::Failing },
    { "command_errors", ProblemKind::Failing },
    { "invalid_ttl", ProblemKind::Failing },
    { "misuse", ProblemKind::Misuse },
    { "repeated_run", ProblemKind::Misuse },
    { "never_released", ProblemKind::Misuse },
    { "waiters_on_free_lock", ProblemKind::Misuse },
    { "refusing_key", ProblemKind::Contended },
    { "saturated", ProblemKind::Contended },
    { "long_waits", ProblemKind::Contended },
} };
static_assert(ruleRows.back().name != nullptr);

} // namespace

QLatin1StringView problemKindName(ProblemKind kind)
{
    static constexpr std::array names { "deadlock", "blocking", "lease_too_short", "abandoned", "misuse", "lost",
        "contended", "failing" };
    static_assert(names.size() == problemKindCount);
    return QLatin1StringView(names[size_t(kind)]);
}

QLatin1StringView ruleName(Rule rule) { return QLatin1StringView(ruleRows[size_t(rule)].name); }

ProblemKind problemKindOf(Rule rule) { return ruleRows[size_t(rule)].kind; }

std::optional<Rule> ruleOf(const TraceFinding& finding)
{
    using Kind = TraceFinding::Kind;
    if (finding.severity == TraceSeverity::Info || finding.kind >= Kind::SilentHolder)
        return {};
    switch (finding.kind) {
    case Kind::Deadlock:
        return Rule::WaitCycle;
    case Kind::WorkOutlastsTtl:
        return Rule::WorkOutlastsTtl;
    case Kind::LostLock:
        return Rule::LostLock;
    case Kind::FailedRelease:
        return finding.isReleaseUnseen ? Rule::NeverReleased : Rule::Misuse;
    default:
        return Rule::Misuse;
    }
}

std::optional<ProblemKind> problemKindOf(const TraceFinding& finding)
{
    const std::optional<Rule> rule = ruleOf(finding);
    return rule ? std::optional(problemKindOf(*rule)) : std::nullopt;
}

} // namespace lockscope
