// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/adapterverdict.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "lab/model/stressadaptercheck.h"
#include "lab/model/stresstext.h"

#include <array>

namespace lockscope {

namespace {

/// Words a survey as the steps of `--check-adapter`.
class AdapterStepWriter {
public:
    AdapterStepWriter(const LockSurvey& survey, const StressConfig& config)
        : m_survey(survey)
        , m_profile(survey.profile)
        , m_config(config)
    {
    }

    QList<AdapterCheckStep> steps()
    {
        if (m_profile.stage > Stage::Start)
            add(Kind::Init, Outcome::Passed, StressText::tr("The adapter starts and replies to init."));
        if (m_profile.stage > Stage::Acquire) {
            add(Kind::Acquire, Outcome::Passed, StressText::tr("The adapter can acquire a free lock."));
            addKeys();
        }
        if (m_survey.failure)
            return m_steps;

        if (m_profile.stage > Stage::Exclusion)
            addExclusion();
        if (m_profile.renewal && m_config.renew)
            addRenewal(*m_profile.renewal);
        addEnding();
        addPrefix();
        return m_steps;
    }

private:
    using Kind = AdapterCheckStep::Kind;
    using Outcome = AdapterCheckStep::Outcome;
    using Stage = LockProfile::Stage;

    void addKeys();
    void addExclusion();
    void addRenewal(const LockProfile::Renewal& renewal);
    void addEnding();
    void addPrefix();
    void add(Kind kind, Outcome outcome, const QString& text) { m_steps.append({ kind, outcome, text }); }
    static QString errorText(const QString& error)
    {
        return StressText::tr("The adapter replied with an error: %1").arg(error);
    }

    const LockSurvey& m_survey;
    const LockProfile& m_profile;
    const StressConfig& m_config;
    QList<AdapterCheckStep> m_steps;
};

void AdapterStepWriter::addKeys()
{
    if (m_profile.serversUsed == 0)
        return add(Kind::Server, Outcome::Warning,
            StressText::tr("Network and server faults may not affect the adapter's lock. The adapter wrote no keys to "
                           "the server and database specified in the init request. Connect to the address in "
                           "\"servers\", and select the database given in that entry's \"db\" field."));
    if (m_profile.usesOtherDatabase)
        add(Kind::Server, Outcome::Warning,
            StressText::tr("The adapter ignores the \"db\" field of the init request, so the lab cannot remove its "
                           "keys after the load."));
    if (m_profile.serversUsed < m_config.masterCount())
        add(Kind::Server, Outcome::Warning,
            StressText::tr("The adapter uses only %1 of the %2 servers.")
                .arg(m_profile.serversUsed)
                .arg(m_config.masterCount()));

    if (!m_profile.measuredTtl)
        add(Kind::Ttl, Outcome::Warning,
            StressText::tr("The lock has no TTL. If its holder crashes, the lock is never released."));
    else if (m_profile.hasRequestedTtl || m_profile.fixedTtl)
        add(Kind::Ttl, Outcome::Passed, StressText::tr("The lock has the requested TTL."));
    else
        add(Kind::Ttl, Outcome::Warning,
            textForProgram(
                StressText::tr("The adapter set a TTL of about %2 instead of the requested %1. Use the request's "
                               "\"ttl_ms\" value, or set --ttl to match your code."),
                StressText::tr("The adapter set a TTL of about %2 instead of the requested %1. Use the request's "
                               "\"ttl_ms\" value, or set “TTL” to match your code."))
                .arg(durationText(m_profile.requestedTtl), durationText(*m_profile.measuredTtl)));
}

void AdapterStepWriter::addExclusion()
{
    if (m_profile.refusalError)
        add(Kind::Acquire, Outcome::Failed,
            StressText::tr(R"(If the lock is held, reply with "ok": false.)") + u' '
                + errorText(*m_profile.refusalError));
    else
        add(Kind::Exclusion, Outcome::Passed,
            StressText::tr("A second process cannot acquire the lock while it is held."));
}

void AdapterStepWriter::addRenewal(const LockProfile::Renewal& renewal)
{
    if (renewal.reply == AdapterReply::Kind::Error)
        add(Kind::Extend, Outcome::Failed, errorText(renewal.error));
    else if (renewal.reply == AdapterReply::Kind::No)
        add(Kind::Extend, Outcome::Failed, StressText::tr("The adapter failed to extend a lock that it held."));
    else if (!renewal.hadTtl && !renewal.isExtended)
        add(Kind::Extend, Outcome::Warning,
            StressText::tr("The renewal could not be verified, because the server has no lock key with a TTL."));
    else if (renewal.isExtended)
        add(Kind::Extend, Outcome::Passed, StressText::tr("The adapter can extend a lock that it holds."));
    else
        add(Kind::Extend, Outcome::Failed,
            StressText::tr("The adapter reported success, but the lock's TTL was not extended on the server. "
                           "Reset the TTL to \"ttl_ms\" before replying."));
}

void AdapterStepWriter::addEnding()
{
    const TrialOutcome& outcome = m_survey.outcome;
    const Kind kind = m_profile.stage == Stage::Acquire ? Kind::Acquire
        : m_profile.stage == Stage::Exclusion           ? Kind::Exclusion
                                                        : Kind::Release;
    if (outcome.kind == TrialOutcome::Kind::Passed)
        add(kind, Outcome::Passed, StressText::tr("After the lock is released, another process can acquire it."));
    else if (outcome.kind == TrialOutcome::Kind::Wrong)
        add(kind, Outcome::Failed, explainMistake(outcome.mistake, outcome.text).cause);
    else
        add(kind, m_profile.hasAdapterError ? Outcome::Failed : Outcome::Warning, outcome.text);
}

void AdapterStepWriter::addPrefix()
{
    if (m_survey.writes.strayKey)
        add(Kind::Prefix, Outcome::Failed,
            StressText::tr(
                "The adapter wrote the key %1. Every key must begin with the \"prefix\" value from the init request.")
                .arg(displayText(*m_survey.writes.strayKey, 120)));
    else if (m_survey.writes.hasAny)
        add(Kind::Prefix, Outcome::Passed, StressText::tr("Every key begins with the lab's prefix."));
}

} // namespace

Status admitAdapter(const LockSurvey& survey, const StressConfig& config, StressReport& report)
{
    using Kind = AdapterCheckStep::Kind;
    if (survey.failure)
        return fail(*survey.failure);
    report.adapterName = survey.profile.name;

    const QList<AdapterCheckStep> steps = AdapterStepWriter(survey, config).steps();
    for (const AdapterCheckStep& step : steps) {
        if (step.outcome == AdapterCheckStep::Outcome::Passed)
            continue;
        if (step.kind == Kind::Extend && step.outcome == AdapterCheckStep::Outcome::Failed)
            return fail(ErrorKind::Adapter,
                StressText::tr("to renew locks, the adapter must support the 'extend' request. %1").arg(step.text));

        // An adapter that acquires nothing has not shown which keys it writes.
        const bool acquiresNothing = step.kind == Kind::Acquire && survey.profile.stage == LockProfile::Stage::Acquire;
        if (!config.isSandbox() && (step.kind == Kind::Prefix || acquiresNothing))
            return fail(ErrorKind::Adapter,
                StressText::tr("the adapter failed its check in a sandbox, so it was not run on your server. %1")
                    .arg(step.text));

        const bool isAlsoACheck
            = acquiresNothing || step.kind == Kind::Ttl || step.kind == Kind::Exclusion || step.kind == Kind::Release;
        if (step.kind == Kind::Ttl && !survey.profile.measuredTtl)
            report.habits.append({ "no_ttl", step.text, explainMistake(Mistake::NoTtl, {}).fix });
        else if (!config.runsChecks || !isAlsoACheck)
            report.notes.append(StressText::tr("Adapter check: %1").arg(step.text));
    }
    return {};
}

QLatin1StringView adapterStepName(AdapterCheckStep::Kind kind)
{
    static constexpr std::array names { "init", "acquire", "server", "ttl", "exclusion", "extend", "release",
        "prefix" };
    return QLatin1StringView(names.at(size_t(kind)));
}

QLatin1StringView adapterOutcomeName(AdapterCheckStep::Outcome outcome)
{
    static constexpr std::array names { "passed", "warning", "failed" };
    return QLatin1StringView(names.at(size_t(outcome)));
}

std::unique_ptr<QObject> startAdapterCheck(
    const StressConfig& config, UniqueFunction<void(const AdapterCheckReport&)> handler)
{
    auto runner = std::make_unique<CheckRunner>(config, CheckDepth::Survey);
    runner->survey(
        [config, shared = std::make_shared<decltype(handler)>(std::move(handler))](const LockSurvey& survey) {
            (*shared)({ survey.profile.name, AdapterStepWriter(survey, config).steps(), survey.failure });
        });
    return runner;
}

} // namespace lockscope
