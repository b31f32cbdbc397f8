// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/checkrunner.h"

#include "lab/checks/schedules.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A survey takes this long only if the adapter's runtime is slow to start, or the machine is busy.
constexpr Milliseconds slowSurvey { 3000 };

bool isFailingOutcome(const std::optional<TrialOutcome>& outcome)
{
    return outcome && outcome->kind == TrialOutcome::Kind::Wrong && !onlyDelays(outcome->mistake);
}

/// The first failure, or else an undecided trial, a remark, a reason for not testing, or a pass. Empty while a trial
/// could change that.
std::optional<TrialOutcome> decisiveOutcome(const std::vector<std::optional<TrialOutcome>>& outcomes)
{
    TrialOutcome decisive;
    for (const std::optional<TrialOutcome>& outcome : outcomes) {
        if (!outcome || isFailingOutcome(outcome))
            return outcome;
        const bool isFirstRemark = outcome->kind == TrialOutcome::Kind::Wrong && decisive.kind != outcome->kind;
        const bool isWorse = outcome->isUndecided || isFirstRemark || decisive.kind == TrialOutcome::Kind::Passed;
        if (isWorse && !decisive.isUndecided)
            decisive = *outcome;
    }
    return decisive;
}

void describeOutcome(LockCheck& check, const TrialOutcome& outcome)
{
    if (outcome.kind != TrialOutcome::Kind::Wrong) {
        check.result = outcome.kind == TrialOutcome::Kind::Passed ? CheckResult::Passed : CheckResult::NotTested;
        check.cause = outcome.text;
        check.isUndecided = outcome.isUndecided;
        return;
    }

    const MistakeText text = explainMistake(outcome.mistake, outcome.text);
    check.result = onlyDelays(outcome.mistake) ? CheckResult::Remark : CheckResult::Failed;
    check.finding = findingOf(outcome.mistake);
    check.cause = text.cause;
    check.fix = text.fix;
    check.steps = outcome.steps;
    check.overlapsWithoutFault = overlapsWithoutFault(outcome.mistake);
}

} // namespace

CheckRunner::CheckRunner(StressConfig config, CheckDepth depth)
    : m_config(std::move(config))
    , m_depth(depth)
{
}

int CheckRunner::plannedCount() const { return int(planChecks(m_config, {}, {}).size()); }

Milliseconds CheckRunner::elapsed() const { return std::chrono::ceil<Milliseconds>(steadyNow() - m_startedAt); }

void CheckRunner::survey(std::function<void(const LockSurvey&)> handler)
{
    m_onSurveyed = std::move(handler);
    QTimer::singleShot(0, this, [this] {
        m_servers.open(m_config.masterCount(), [this](const Status& status) {
            if (status)
                surveyBasics();
            else
                failSurvey(status.error());
        });
    });
}

void CheckRunner::surveyBasics()
{
    m_queue = std::make_unique<TrialQueue>(m_config, m_servers, m_survey.profile);

    TrialQueue::Order order;
    order.isSurvey = true;
    order.trial.clients.fill(PlannedTrial::Ttl::Long, m_depth == CheckDepth::Preflight ? 1 : 2);
    order.trial.script = [this](Trial& trial) { return schedules::survey(trial, m_survey.profile, m_config.ttl); };
    order.onOutcome = [this](const TrialOutcome& outcome) {
        if (outcome.failure)
            return failSurvey(*outcome.failure);
        m_survey.outcome = outcome;
        if (elapsed() > slowSurvey)
            m_queue->noteSlowStart();

        const bool wantsRenewal = m_config.renew || m_depth == CheckDepth::All;
        if (wantsRenewal && m_survey.profile.stage >= LockProfile::Stage::Release)
            surveyRenewal();
        else
            finishSurvey();
    };
    m_queue->add(std::move(order));
}

void CheckRunner::surveyRenewal()
{
    TrialQueue::Order order;
    order.isSurvey = true;
    order.trial.clients = { PlannedTrial::Ttl::Long };
    order.trial.script = [this](Trial& trial) { return schedules::surveyRenewal(trial, m_survey.profile); };
    order.onOutcome = [this](const TrialOutcome& outcome) {
        if (outcome.failure && m_config.renew)
            failSurvey(*outcome.failure);
        else
            finishSurvey();
    };
    m_queue->add(std::move(order));
}

void CheckRunner::finishSurvey()
{
    m_servers.collectWrites([this](const Result<CheckServers::Writes>& writes) {
        if (!writes)
            return failSurvey(writes.error());
        m_survey.writes = *writes;
        m_onSurveyed(m_survey);
    });
}

void CheckRunner::failSurvey(const Error& error)
{
    m_survey.failure = error;
    m_onSurveyed(m_survey);
}

void CheckRunner::check(std::function<void(const QList<LockCheck>&)> onProgress)
{
    if (m_survey.failure) {
        m_survey.profile = {};
        m_survey.outcome.kind = TrialOutcome::Kind::NotTested;
        m_survey.outcome.text = StressText::tr("The sandbox failed: %1").arg(m_survey.failure->detail);
    }

    m_onProgress = std::move(onProgress);
    for (PlannedCheck& plan : planChecks(m_config, m_survey.profile, m_survey.outcome)) {
        std::vector<std::optional<TrialOutcome>> outcomes(plan.trials.size());
        if (plan.outcome)
            outcomes.push_back(plan.outcome);
        m_entries.push_back({ std::move(plan), std::move(outcomes), {}, {} });
    }

    const Milliseconds surveyedAt = elapsed();
    for (Entry& entry : m_entries) {
        for (size_t i = 0; i < entry.plan.trials.size(); ++i) {
            const auto onOutcome = [this, &entry, i, surveyedAt](const TrialOutcome& outcome) {
                entry.outcomes[i] = outcome;
                entry.elapsed = elapsed() - surveyedAt;
                publish();
            };
            m_queue->add({ entry.plan.trials[i], false, [this, &entry, i] { return isWanted(entry, i); }, onOutcome });
        }
    }
    QTimer::singleShot(0, this, &CheckRunner::publish);
}

bool CheckRunner::isWanted(const Entry& entry, size_t trial) const
{
    return !entry.result
        && std::none_of(entry.outcomes.begin(), entry.outcomes.begin() + qsizetype(trial), isFailingOutcome);
}

std::optional<LockCheck> CheckRunner::resultOf(const Entry& entry) const
{
    LockCheck check;
    check.name = entry.plan.name;
    check.title = entry.plan.title;
    check.elapsedMs = entry.elapsed.count();

    const auto awaits = [&check](const Entry& other) {
        check.cause = StressText::tr("The check '%1' has to pass first.").arg(QString::fromLatin1(other.plan.name));
        check.isUndecided = other.result->isUndecided;
        return check;
    };

    const Entry* undecided = nullptr;
    // Waiting for each prerequisite in turn makes the reason the same on every run.
    for (const Entry& other : m_entries) {
        if (!entry.plan.prerequisites.contains(other.plan.name))
            continue;
        if (!other.result)
            return std::nullopt;
        if (other.result->result == CheckResult::Failed)
            return awaits(other);
        if (!undecided && other.result->isUndecided)
            undecided = &other;
    }

    const std::optional<TrialOutcome> outcome = decisiveOutcome(entry.outcomes);
    if (!outcome)
        return std::nullopt;

    // The cause of a failure follows from the pass of each prerequisite.
    if (undecided && isFailingOutcome(outcome))
        return awaits(*undecided);
    describeOutcome(check, *outcome);
    return check;
}

void CheckRunner::publish()
{
    QList<LockCheck> finished;
    bool hasNews = false;
    for (Entry& entry : m_entries) {
        if (!entry.result) {
            entry.result = resultOf(entry);
            hasNews = hasNews || entry.result;
        }
        if (entry.result)
            finished.append(*entry.result);
    }
    if (hasNews)
        m_onProgress(finished);
}

} // namespace lockscope
