// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/checkplan.h"

#include "lab/checks/schedules.h"
#include "lab/model/strategyregistry.h"
#include "lab/model/stresstext.h"

namespace lockscope {

namespace {

/// What replacing an expired value may add to an acquisition: reading it, deleting it, and trying again.
constexpr int takeoverCommands = 3;

/// Each add function appends checks. The helpers apply to the check that was appended last.
class CheckPlanner {
public:
    CheckPlanner(const StressConfig& config, const LockProfile& profile, const TrialOutcome& survey)
        : m_config(config)
        , m_facts(findStrategy(config.strategy)->facts())
        , m_profile(profile)
        , m_survey(survey)
    {
    }

    std::vector<PlannedCheck> plan()
    {
        addSurveyed();
        addLease();
        addOwnership();
        addInterruptions();
        addErrors();
        addRecovery();
        if (m_facts.usesQuorum)
            addQuorum();
        if (m_config.usesAdapter())
            addFeatures();
        return std::move(m_checks);
    }

private:
    using Ttl = PlannedTrial::Ttl;
    using Failure = StepProxy::Failure;
    using Stage = LockProfile::Stage;

    void addSurveyed();
    void addLease();
    void addOwnership();
    void addInterruptions();
    void addErrors();
    void addRecovery();
    void addQuorum();
    void addFeatures();

    void check(const char* name, const QString& title, const QByteArrayList& prerequisites);
    void skipUnless(bool isTestable, const QString& reason);
    void skipWithoutRenewal();
    /// For a check that needs the TTL to elapse on the client's clock too.
    void skipWithLongFixedTtl();
    [[nodiscard]] int renewCommands() const { return m_profile.canRenew() ? m_profile.renewal->commands : 0; }

    template <typename... Arguments>
    void trial(const QList<Ttl>& clients, Task<> (*schedule)(Trial&, Arguments...), Arguments... arguments)
    {
        if (!m_checks.back().outcome)
            m_checks.back().trials.push_back({ [=](Trial& run) { return schedule(run, arguments...); }, clients });
    }

    const QList<Ttl> m_long { Ttl::Long, Ttl::Long };
    const QList<Ttl> m_short { Ttl::Short, Ttl::Short };
    const StressConfig& m_config;
    const StrategyFacts& m_facts;
    const LockProfile& m_profile;
    const TrialOutcome& m_survey;
    /// For a schedule in which B takes over from A. The lab ends A's lease, so the machine's speed does not matter.
    const QList<Ttl> m_ended = m_profile.expiresWithKeys ? m_long : m_short;
    /// The same if an adapter's watchdog or its own clock has to see the lease end. Then only B's lease is long.
    const QList<Ttl> m_elapsed = m_profile.isBuiltIn ? m_ended : QList<Ttl> { Ttl::Short, m_ended.last() };
    std::vector<PlannedCheck> m_checks;
};

void CheckPlanner::check(const char* name, const QString& title, const QByteArrayList& prerequisites)
{
    m_checks.push_back({ name, title, QByteArrayList { "acquire", "exclusion", "release" } + prerequisites, {}, {} });

    skipUnless(m_profile.stage == Stage::Done, m_survey.text);
    skipUnless(m_profile.serversUsed > 0 && m_profile.acquireCommands > 0,
        StressText::tr("The adapter does not keep its lock on the server given in the init request."));
    skipUnless(m_profile.keepsKeysApart, StressText::tr(R"(The adapter does not use the "key" of each request.)"));
}

void CheckPlanner::skipUnless(bool isTestable, const QString& reason)
{
    PlannedCheck& last = m_checks.back();
    if (isTestable || last.outcome)
        return;
    last.trials.clear();
    last.outcome = { TrialOutcome::Kind::NotTested, {}, reason, {}, {} };
}

void CheckPlanner::skipWithoutRenewal()
{
    const std::optional<LockProfile::Renewal>& renewal = m_profile.renewal;
    skipUnless(renewal.has_value(),
        StressText::tr("The adapter exits, hangs or breaks the protocol when it is asked to renew a lock."));
    if (!renewal)
        return;
    skipUnless(renewal->reply != AdapterReply::Kind::Error,
        StressText::tr("The adapter replies to 'extend' with an error: %1").arg(renewal->error));
    skipUnless(renewal->commands > 0, StressText::tr("The adapter sends no command for 'extend'."));
}

void CheckPlanner::skipWithLongFixedTtl()
{
    skipUnless(
        !m_profile.hasLongFixedTtl(), StressText::tr("The lock has a fixed TTL, which is too long to wait for."));
}

void CheckPlanner::addSurveyed()
{
    // The survey's outcome belongs to the part in which it ended.
    const Stage last = std::clamp(m_profile.stage, Stage::Acquire, Stage::Release);
    QByteArrayList earlier;
    const auto add = [&](const char* name, const QString& title, Stage stage) {
        m_checks.push_back({ name, title, earlier, {}, stage < last ? TrialOutcome() : m_survey });
        earlier.append(name);
    };
    add("acquire", StressText::tr("A free lock can be acquired"), Stage::Acquire);
    add("exclusion", StressText::tr("A held lock cannot be acquired"), Stage::Exclusion);
    add("release", StressText::tr("A released lock can be acquired again"), Stage::Release);

    if (m_facts.mode == SectionMode::Exclusive)
        return;
    const bool isSemaphore = m_facts.mode == SectionMode::Permit;
    check("capacity", StressText::tr("A shared lock admits its stated number of holders"), {});
    trial(m_long, schedules::sharedHolders, LockSharing { m_facts.mode, m_config.permits },
        isSemaphore ? m_config.permits : 2);
}

void CheckPlanner::addLease()
{
    check("ttl", StressText::tr("The lock has the requested lifetime"), {});
    if (!m_checks.back().outcome && m_profile.hasLongFixedTtl())
        m_checks.back().outcome = TrialOutcome(); // the survey has measured it
    trial(m_profile.isBuiltIn ? m_ended : m_short, schedules::lifetime);

    check("renewal", StressText::tr("A renewal extends the lock"), { "ttl" });
    skipWithoutRenewal();
    skipWithLongFixedTtl();
    trial(m_short, schedules::renewal);
}

void CheckPlanner::addOwnership()
{
    check("late_release", StressText::tr("A former holder cannot release the lock"), { "ttl" });
    trial(m_elapsed, schedules::formerHolder, LockPhase::Release);

    check("late_renewal", StressText::tr("A former holder cannot renew the lock"), { "ttl", "renewal" });
    if (!m_profile.canRenew()) // only a watchdog could renew the lock
        skipWithLongFixedTtl();
    trial(m_elapsed, schedules::formerHolder, LockPhase::Renew);

    check("lost_lock", StressText::tr("A lost lock stays lost"), { "ttl", "renewal", "late_renewal" });
    if (!m_profile.canRenew()) // only a watchdog could renew the lock
        skipWithLongFixedTtl();
    trial(m_elapsed, schedules::lostLock);

    check("refused_attempt", StressText::tr("A refused attempt changes nothing"), {});
    trial(m_long, schedules::nonHolder, LockPhase::Acquire);

    check("non_holder", StressText::tr("A refused client cannot release or renew the lock"),
        { "late_release", "late_renewal", "renewal", "refused_attempt" });
    trial(m_long, schedules::nonHolder, LockPhase::Release);
    if (m_profile.canRenew())
        trial(m_long, schedules::nonHolder, LockPhase::Renew);
}

void CheckPlanner::addInterruptions()
{
    const auto points = [](int commands) {
        std::vector<StopPoint> all;
        for (int command = 0; command < commands; ++command)
            all.insert(all.end(), { StopPoint { command, false }, StopPoint { command, true } });
        return all;
    };

    check("interrupted_acquire", StressText::tr("An acquisition can be interrupted at any point"),
        { "ttl", "refused_attempt" });
    for (const StopPoint point : points(m_profile.acquireCommands))
        trial(m_elapsed, schedules::interruptedAcquisition, point);
    const bool keyOutlivesLease = !m_profile.hasRequestedTtl && !m_profile.fixedTtl;
    for (int command = 1; keyOutlivesLease && command < m_profile.acquireCommands + takeoverCommands; ++command)
        trial({ Ttl::Short, Ttl::Short, Ttl::Short }, schedules::interruptedTakeover, command);

    check("interrupted_renewal", StressText::tr("A renewal can be interrupted at any point"),
        { "ttl", "renewal", "late_renewal" });
    skipWithoutRenewal();
    for (const StopPoint point : points(renewCommands()))
        trial(m_ended, schedules::interruptedHolder, LockPhase::Renew, point);

    check(
        "interrupted_release", StressText::tr("A release can be interrupted at any point"), { "ttl", "late_release" });
    for (const StopPoint point : points(m_profile.releaseCommands))
        trial(m_ended, schedules::interruptedHolder, LockPhase::Release, point);
}

void CheckPlanner::addErrors()
{
    check("acquire_error", StressText::tr("An error or a lost reply is not taken for an acquisition"), {});
    for (const Failure failure : { Failure::ErrorReply, Failure::LostCommand, Failure::LostReply, Failure::Outage })
        trial(m_long, schedules::failedAcquisition, failure, 0, true);
    for (int command = 0; command < m_profile.acquireCommands; ++command)
        trial(m_long, schedules::failedAcquisition, Failure::ErrorReply, command, false);
    trial(m_long, schedules::failedAcquisition, Failure::RefusedWrites, 0, false);
    for (const Failure failure : { Failure::ErrorReply, Failure::LostCommand })
        trial(m_long, schedules::cleanupAfterFailure, failure);

    check("renewal_error", StressText::tr("An error or a lost command is not taken for a renewal"), { "renewal" });
    skipWithoutRenewal();
    skipUnless(m_profile.canRenew() && m_profile.renewal->isExtended,
        StressText::tr("A renewal does not change the TTL of any key, so its failure cannot be observed."));
    for (int command = 0; command < renewCommands(); ++command)
        trial(m_long, schedules::failedRenewal, Failure::ErrorReply, command);
    trial(m_long, schedules::failedRenewal, Failure::LostCommand, 0);
    trial(m_long, schedules::failedRenewal, Failure::RefusedWrites, 0);

    check("release_error", StressText::tr("A failed release is reported, and can be repeated"), {});
    trial(m_long, schedules::failedRelease, Failure::ErrorReply);
    trial(m_long, schedules::failedRelease, Failure::RefusedWrites);
}

void CheckPlanner::addRecovery()
{
    check("reconnect", StressText::tr("The lock recovers from a closed connection"), { "renewal" });
    trial(m_long, schedules::closedConnection);

    check("noscript", StressText::tr("The lock recovers from NOSCRIPT"), { "renewal" });
    trial(m_long, schedules::forgottenScripts);
}

void CheckPlanner::addQuorum()
{
    const int masters = m_config.masterCount();
    const auto skipWithoutQuorum = [&] {
        skipUnless(masters >= 3, StressText::tr("This check needs at least three masters."));
        skipUnless(m_profile.serversUsed * 2 > masters,
            StressText::tr("The adapter uses only %1 of the %2 servers.").arg(m_profile.serversUsed).arg(masters));
    };

    check("minority_down", StressText::tr("The lock survives the loss of a minority of its masters"), { "renewal" });
    skipWithoutQuorum();
    for (int first = 0; first < masters; ++first)
        trial(m_long, schedules::lostMinority, first);

    check("majority", StressText::tr("A minority of the masters cannot grant the lock"), {});
    skipWithoutQuorum();
    trial(m_long, schedules::splitMasters);

    check("slow_quorum", StressText::tr("A quorum that took longer than the TTL is no acquisition"), { "ttl" });
    skipWithoutQuorum();
    skipWithLongFixedTtl();
    trial(m_short, schedules::slowQuorum);
}

void CheckPlanner::addFeatures()
{
    const QString lacksFeature = StressText::tr("The adapter does not offer the feature '%1'.");

    check("waiter", StressText::tr("A waiter gets the lock once it is released or has expired"), { "ttl" });
    skipUnless(m_profile.features.canWait, lacksFeature.arg(u"wait"));
    skipWithLongFixedTtl();
    trial(m_long, schedules::waiterTimesOut);
    trial(m_short, schedules::waiterAfterRelease, false);
    trial(m_short, schedules::waiterAfterRelease, true);
    trial(m_short, schedules::waiterAfterExpiry);
    trial(m_long, schedules::waiterGivesUp);

    check("long_wait", StressText::tr("A waiter gets the lock after waiting for several TTLs"), { "ttl", "waiter" });
    skipUnless(m_profile.features.canWait, lacksFeature.arg(u"wait"));
    skipUnless(!m_profile.fixedTtl, StressText::tr("The lock does not support clients with different TTLs."));
    trial({ Ttl::Long, Ttl::Short }, schedules::waiterAfterLongWait);

    check("threads", StressText::tr("Two threads of one process are two clients"),
        { "ttl", "late_release", "refused_attempt", "non_holder" });
    skipUnless(m_profile.features.hasThreads, lacksFeature.arg(u"threads"));
    trial(m_long, schedules::threadsExclude, false);
    for (int command = 0; command < m_profile.releaseCommands; ++command)
        trial(m_long, schedules::threadsHandOver, command);
    trial(m_long, schedules::threadsExclude, true);
    trial(m_short, schedules::threadsAfterExpiry);
}

} // namespace

std::vector<PlannedCheck> planChecks(const StressConfig& config, const LockProfile& profile, const TrialOutcome& survey)
{
    return CheckPlanner(config, profile, survey).plan();
}

} // namespace lockscope
