// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/bytetext.h"
#include "base/errortext.h"
#include "base/savefile.h"
#include "cli/commands.h"
#include "cli/commandtarget.h"
#include "cli/releaseplan.h"
#include "cli/session.h"
#include "cli/sharedoptions.h"
#include "cli/tablechoice.h"
#include "cli/terminalprompt.h"
#include "cli/typedlock.h"
#include "deployment/lockrelease.h"
#include "deployment/markfile.h"
#include "deployment/pacedrelease.h"
#include "families/lockholders.h"
#include "locks/verdict.h"
#include "operations/acttext.h"
#include "operations/inspectionrecord.h"
#include "operations/safetysettings.h"
#include "reports/csvfield.h"
#include "reports/releasereport.h"
#include "table/filterremarks.h"
#include "table/filtersyntax.h"
#include "table/holdermatch.h"
#include "table/unknownage.h"

#include <algorithm>
#include <memory>
#include <tuple>

namespace lockscope::cli {

namespace {

/// What is to be ended, and what was selected besides.
struct Selection {
    std::unique_ptr<LockRelease> release;
    LeftOut possible = 0;
    QByteArrayList unproven {}; ///< the keys that were skipped because their age may or may not match
    bool usesIdleTime = false; ///< to prove the age of a selected lock
};

/// Runs until `isDone`; false where a signal came before.
template <typename Condition> bool awaitRelease(Session& session, LockRelease& release, Condition isDone)
{
    QEventLoop loop;
    QObject::connect(&release, &LockRelease::changed, &loop, [&] {
        if (isDone())
            loop.quit();
    });
    if (!isDone())
        session.run(loop);
    return isDone();
}

Status lookAtLocks(Session& session, LockRelease& release)
{
    release.lookAtAll();
    if (!awaitRelease(session, release, [&] { return release.review().allLooked(); }))
        return fail(ErrorKind::Cancelled);
    return {};
}

/// Closing a connection needs evidence whose it is.
void chooseClient(LockRelease& release, qint64 wanted)
{
    const ReleaseCandidate& candidate = release.review().at(0);
    const QList<ClientSeen> clients = candidate.impact ? candidate.impact->evidence.clients : QList<ClientSeen>();
    for (const ClientSeen& client : clients) {
        if (client.id != wanted && (wanted != 0 || clients.size() > 1))
            continue;
        release.decide([&client](ReleaseReview& review) {
            ReleaseAct act = review.act();
            act.client = client;
            review.setAct(act);
        });
    }
}

/// Data that is only called as the pattern wants it is not even doubtful: no option takes it.
bool mayBeLock(const LockRecord& lock) { return verdictOf(lock) != Verdict::None || !isPossible(lock); }

/// A list has only a sample of the holders of a large lock, and the selected holder can be any of them.
Status readAllHolders(Session& session, LockRecord& lock)
{
    if (lock.extras->holderCount == 0)
        return {};
    const Result<LockInspection> seen
        = session.await(session.deployment().inspect({ lock.key, { lock.database, {} } }));
    if (!seen)
        return fail(seen.error());
    if (seen->holders.empty())
        return {};
    lock.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(seen->holders));
    if (seen->holderCount > seen->holders.size())
        session.complain(
            Cli::tr("%1: only %2 of %3 holders were read. To release the lock of an unlisted holder, pass the KEY and "
                    "--expect-token TOKEN")
                .arg(displayText(lock.key), QString::number(seen->holders.size()), QString::number(seen->holderCount)));
    return {};
}

/// A lock's record has the owner of its first holder only, so the filter is also applied to each holder.
bool isSelected(const LockFilter& filter, const LockRecord& lock, SteadyTime now)
{
    if (filter.accepts(lock, now))
        return true;
    const std::vector<LockHolder> holders = listedHolders(lock);
    return std::any_of(holders.begin(), holders.end(), [&](const LockHolder& holder) {
        const LockRecord alone = withOnlyHolder(lock, holder);
        return filter.accepts(alone, now) && dependsOnHolder(filter, alone, now);
    });
}

/// An age is often known only as a range. A bulk release requires the filter to match in the whole range.
bool isSelectedAtEveryAge(const LockFilter& filter, const LockRecord& lock, SteadyTime now)
{
    return std::ranges::all_of(
        atAgeLimits(lock, now), [&](const LockRecord& limit) { return isSelected(filter, limit, now); });
}

/// The ages at which the result of a filter can change.
QList<Milliseconds> ageThresholdsOf(const QString& filter)
{
    QList<Milliseconds> ages;
    for (const FilterClause& clause : parseFilterClauses(filter)) {
        if (clause.field == FilterField::Held)
            ages << Milliseconds(clause.number - 1) << Milliseconds(clause.number) << Milliseconds(clause.number + 1);
    }
    return ages;
}

bool isSelectedAtSomeAge(
    const LockFilter& filter, const QList<Milliseconds>& thresholds, const LockRecord& lock, SteadyTime now)
{
    const std::array<LockRecord, 2> limits = atAgeLimits(lock, now);
    return std::ranges::any_of(thresholds, [&](Milliseconds threshold) {
        const Milliseconds age = std::max(limits[0].heldFor(now), std::min(threshold, limits[1].heldFor(now)));
        return isSelected(filter, withExactAge(lock, age, now), now);
    });
}

/// Without these notes, "no lock matches" would pass for proof that no lock is old.
void noteAges(Session& session, const Selection& selection)
{
    constexpr qsizetype mostNamed = 5;
    QStringList names;
    for (const QByteArray& key : selection.unproven.mid(0, mostNamed))
        names += displayText(key);
    if (selection.unproven.size() > mostNamed)
        names += QStringLiteral("...");
    if (!names.isEmpty())
        session.note(unknownAgeText(quint64(selection.unproven.size())) + QLatin1Char(' ')
            + Cli::tr("These locks were skipped because their age could not be verified: %1. To release one of them, "
                      "pass its KEY and --expect-token TOKEN.")
                  .arg(names.join(QStringLiteral(", "))));
    if (selection.usesIdleTime && session.invocation().dryRun)
        session.note(
            Cli::tr("this dry run determined the age of locks from their idle time. Reading a key resets its idle time "
                    "if the server is older than Redis 7.2 (in a cluster, Redis 8.4 or Valkey 9) or the user lacks the "
                    "+client|no-touch permission, so the real run may skip these locks. If that happens, pass each KEY "
                    "and --expect-token TOKEN."));
}

/// A lock that was selected by its holder is never released from another holder, not even with --any-token.
void chooseHolders(ReleaseReview& review, const LockFilter& filter, SteadyTime now)
{
    for (qsizetype i = 0; i < review.count(); ++i) {
        const LockRecord lock = review.at(i).seen;
        if (listedHolders(lock).size() > 1 || dependsOnHolder(filter, lock, now))
            review.choose(i, matchingHolders(filter, lock, now));
    }
}

/// Too many locks to read each again. One lock of each family shows what the server would refuse.
void useListedLocks(Session& session, ReleaseReview& review, const LockSnapshot& snapshot)
{
    QList<FamilyId> assessed;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const LockRecord lock = review.at(i).seen;
        review.setLook(i, inspectionOf(lock, snapshot.status, snapshot.takenAt));
        if (assessed.contains(lock.family))
            continue;
        assessed.append(lock.family);
        if (const Result<ReleaseImpact> impact
            = session.await(session.deployment().assess({ lock.key, { lock.database, {} } })))
            review.setServerFacts(lock.family, *impact);
    }
}

/// Each caution wants a yes of its own, before the one for the act. True: go on.
bool isConfirmed(Session& session, LockRelease& release)
{
    TerminalPrompt prompt;
    const ReleaseReview& review = release.review();
    for (const QString& line : cautionLines(review)) {
        const QString question = line + QLatin1Char(' ') + Cli::tr("Release it anyway? Type yes: ");
        if (prompt.ask(session, session.environmentPrefix() + question, TerminalPrompt::Echo::On) != QByteArray("yes"))
            return false;
    }
    const Confirmation last = confirmationOf(review, session.invocation().deployment.environment);
    return prompt.ask(session, session.environmentPrefix() + last.question, TerminalPrompt::Echo::On) == last.expected;
}

void acceptAll(LockRelease& release)
{
    release.decide([](ReleaseReview& review) {
        for (const ReleaseCaution caution : releaseCautions)
            review.accept(caution, true);
    });
}

class ForceReleaseCommand final : public Command {
public:
    ForceReleaseCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    void addActs();
    [[nodiscard]] bool takesMany() const { return invocation().arguments.isEmpty(); }
    /// Somebody is asked: then "whoever holds it" means those that he was shown.
    [[nodiscard]] bool asks() const { return !invocation().yes; }
    [[nodiscard]] Status checkAct() const;
    [[nodiscard]] Status checkSelection() const;
    /// Whatever forbids the act and is known without a server.
    [[nodiscard]] Status checkBefore() const;
    [[nodiscard]] Status checkWritable() const;
    [[nodiscard]] Status checkCount(const ReleaseReview& review) const;
    [[nodiscard]] std::unique_ptr<LockRelease> releaseOf(Session& session, ReleaseReview review) const;
    [[nodiscard]] Result<Selection> selectOne(Session& session);
    [[nodiscard]] Result<Selection> selectMany(Session& session);
    [[nodiscard]] Result<int> showPlan(Session& session, const Selection& selection) const;
    void send(Session& session, LockRelease& release) const;
    [[nodiscard]] int conclude(Session& session, const QList<ForceReleaseResult>& results, LeftOut possible) const;
    void writeReport(Session& session, const QList<ForceReleaseResult>& results) const;

    std::optional<LockFilter> m_filter;
    QString m_typedFilter;
    std::optional<QByteArray> m_expectToken;
    bool m_anyToken = false;
    bool m_possible = false; ///< takes what may be a lock, too
    LockAct m_act = LockAct::Release;
    std::optional<Milliseconds> m_ttl;
    std::optional<QByteArray> m_newToken;
    qint64 m_client = 0; ///< 0: not given
    bool m_partly = false;
    QString m_ticket;
    double m_rate = 0; ///< locks a second; 0: as fast as it goes
    QString m_reportFile;
    Milliseconds m_watchAfter { 500 };
};

ForceReleaseCommand::ForceReleaseCommand()
    : Command({ "force-release", CommandGroup::OthersLocks, Argument::Own, "KEY | --match GLOB | --filter TEXT",
        Cli::tr("force-release another client's locks"),
        { { QStringLiteral("lockscope-cli force-release lock:orders:42 --any-token --dry-run"),
              Cli::tr("preview the holder, its recent activity, and the effect of a release") },
            { QStringLiteral("lockscope-cli force-release --filter 'holder:=web-3:*' --reason 'web-3 is gone' --yes"),
                Cli::tr("release all locks held by a failed host") } } })
{
    add(filterOption(m_filter, m_typedFilter));
    add({ "possible", "", Cli::tr("include possible locks, and show why each one might not be a lock"),
        flag(m_possible) });
    add({ "expect-token", "TOKEN", Cli::tr("release only if the lock is still held with this token"),
        bytes(m_expectToken) });
    add({ "any-token", "", Cli::tr("release regardless of the holder"), flag(m_anyToken) });
    add(reasonOption(invocation()));
    add({ "ticket", "TEXT", Cli::tr("incident ticket, recorded in the audit log"), sentence(m_ticket) });
    add(confirmationOptions(invocation()));
    add({ "rate", "N", Cli::tr("rate limit: at most N locks per second; Ctrl+C stops after the current lock"),
        rate(m_rate) });
    add({ "report", "FILE", Cli::tr("write the result for each lock as CSV, or as JSON if the file name ends in .json"),
        text(m_reportFile) });
    add({ "watch-after", "TIME", Cli::tr("how long to watch for the next holder (default: 500ms)"),
        duration(m_watchAfter) });
    addActs();
    add(oneDatabaseOption(invocation()));
    add(budgetOption(invocation()));
    add(armOption(invocation()));
}

void ForceReleaseCommand::addActs()
{
    QStringList acts;
    for (int i = 0; i < lockActCount; ++i)
        acts += QString(lockActName(LockAct(i)));
    add({ "act", "NAME",
        Cli::tr("action to perform: release (default), shorten, add-ttl, take-over, hand-back or kill-connection; see "
                "also --ttl"),
        oneOf(acts, m_act, [](const QString& name) { return lockActByName(name); }) });
    add({ "ttl", "TIME", Cli::tr("new TTL, for actions that set one"),
        duration(m_ttl, { Milliseconds(1), Milliseconds(1) }) });
    add({ "new-token", "TOKEN", Cli::tr("with hand-back: the token to restore"), bytes(m_newToken) });
    add({ "client", "ID", Cli::tr("with kill-connection: the ID of the client to disconnect"),
        number(m_client, 1, std::numeric_limits<qint64>::max()) });
    add({ "partly", "", Cli::tr("in a cluster: skip related keys in other slots"), flag(m_partly) });
}

Status ForceReleaseCommand::checkAct() const
{
    const QString name = lockActName(m_act);
    const bool handsBack = m_act == LockAct::HandBack;
    if (needsTtl(m_act) && !m_ttl && !handsBack)
        return usage(Cli::tr("--act %1 requires --ttl TIME").arg(name));
    if (!needsTtl(m_act) && m_ttl)
        return usage(Cli::tr("--act %1 does not accept --ttl").arg(name));
    if (handsBack && (!m_expectToken || !m_newToken || m_newToken->isEmpty()))
        return usage(Cli::tr(
            "--act hand-back requires --expect-token (the operator's token) and --new-token (the token to restore)"));
    if (!handsBack && m_newToken)
        return usage(Cli::tr("--new-token requires --act hand-back"));
    if (m_act != LockAct::KillConnection && m_client != 0)
        return usage(Cli::tr("--client requires --act kill-connection"));
    if (takesMany() && (handsBack || m_act == LockAct::KillConnection))
        return usage(Cli::tr("--act %1 requires a single KEY").arg(name));
    return {};
}

Status ForceReleaseCommand::checkSelection() const
{
    const bool selects = !invocation().deployment.watch.matches.isEmpty() || m_filter;
    if (takesMany() != selects)
        return usage(Cli::tr("force-release requires either a KEY, --match GLOB or --filter TEXT"));
    if (m_expectToken && m_anyToken)
        return usage(Cli::tr("--expect-token and --any-token cannot be used together"));
    if (takesMany() && m_expectToken)
        return usage(Cli::tr("--expect-token requires a single KEY; with --match, each lock is checked against the "
                             "token that the scan found"));
    if (!takesMany() && !m_expectToken && !m_anyToken)
        return usage(Cli::tr("force-release KEY requires --expect-token T or --any-token"));
    if (!takesMany() && m_possible)
        return usage(Cli::tr("--possible requires --match"));
    return {};
}

Status ForceReleaseCommand::check()
{
    if (const Status selection = checkSelection(); !selection)
        return selection;
    // As negated text, a misspelled field would select every lock.
    if (const QString remark = misspelledFieldRemark(m_typedFilter); !remark.isEmpty())
        return usage(QStringLiteral("--filter: ") + remark);
    invocation().remarks += filterRemarks(m_typedFilter);
    if (invocation().reason.isEmpty() && !invocation().dryRun)
        return usage(Cli::tr("force-release requires --reason TEXT"));
    return checkAct();
}

std::unique_ptr<LockRelease> ForceReleaseCommand::releaseOf(Session& session, ReleaseReview review) const
{
    ReleaseAct act;
    act.act = m_act;
    act.ttlMs = m_ttl ? m_ttl->count() : -1;
    act.partly = m_partly;
    act.newToken = m_newToken.value_or(QByteArray());
    review.setAct(act);
    // Only a release may end whoever holds it; anything else means the holder that was shown.
    if (m_anyToken && m_act == LockAct::Release)
        review.setAim(asks() ? ReleaseAim::AllShown : ReleaseAim::Whoever);
    return std::make_unique<LockRelease>(
        session.deployment(), std::move(review), LockRelease::Options { false, m_watchAfter });
}

Result<Selection> ForceReleaseCommand::selectOne(Session& session)
{
    invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    if (const Status found = findTypedKey(session); !found)
        return fail(found.error());
    Selection one { releaseOf(session, ReleaseReview::ofKey(invocation().key(), m_expectToken)) };
    if (const Status looked = lookAtLocks(session, *one.release); !looked)
        return fail(looked.error());
    const ReleaseCandidate& candidate = one.release->review().at(0);
    if (candidate.error)
        return fail(*candidate.error);
    if (m_expectToken)
        one.release->decide(
            [this](ReleaseReview& review) { review.expect(0, heldTokenMeant(review.at(0).found, *m_expectToken)); });
    else if (candidate.found.holders.size() > 1)
        one.release->decide([](ReleaseReview& review) { review.choose(0, holderTokens(review.at(0).found.holders)); });
    const QString server = MarkFile::serverName(invocation().deployment.specs);
    if (const std::optional<KeyMark> mark = MarkFile().markOf(server, candidate.found))
        one.release->decide([&mark](ReleaseReview& review) { review.setMark(0, *mark); });
    if (m_act == LockAct::KillConnection)
        chooseClient(*one.release, m_client);
    return one;
}

/// A pattern selects keys, a filter locks, and neither is evidence: of these, what is surely a lock.
Result<Selection> ForceReleaseCommand::selectMany(Session& session)
{
    invocation().deployment.watch.possible = true; // what is left out is counted
    invocation().deployment.watch.deep = true; // a bulk release must see every lock that it selects
    invocation().deployment.watch.maySplitScan = false;
    const Result<LockSnapshot> snapshot = session.listOnce();
    if (!snapshot)
        return fail(snapshot.error());
    Selection many;
    QList<LockRecord> locks;
    const LockFilter filter = m_filter.value_or(LockFilter());
    const QList<Milliseconds> thresholds = ageThresholdsOf(m_typedFilter);
    const SteadyTime now = snapshot->takenAt;
    for (LockRecord lock : snapshot->locks) {
        if (!mayBeLock(lock))
            continue;
        if (const Status read = readAllHolders(session, lock); !read)
            return fail(read.error());
        const bool isEligible = m_possible || verdictOf(lock) == Verdict::Lock;
        if (!isSelectedAtEveryAge(filter, lock, now)) {
            if (isEligible && isSelectedAtSomeAge(filter, thresholds, lock, now))
                many.unproven.append(lock.key);
        } else if (isEligible) {
            locks.append(lock);
            if (lock.idleSeconds() > 0 && !isSelected(filter, withExactAge(lock, Milliseconds(0), now), now))
                many.usesIdleTime = true;
        } else {
            ++many.possible;
        }
    }
    // That nothing is there means nothing where the server has not got its locks.
    const Error* hiding = snapshot->status.hidingTrouble();
    if (locks.isEmpty() && hiding)
        return fail(*hiding);
    std::sort(locks.begin(), locks.end(), [](const LockRecord& a, const LockRecord& b) {
        return std::tie(a.key, a.database) < std::tie(b.key, b.database);
    });
    ReleaseReview review(locks, locks.size(), snapshot->status.databases.size() > 1);
    const bool isMuch = locks.size() > LockRelease::mostWeighed;
    chooseHolders(review, filter, now);
    if (isMuch)
        useListedLocks(session, review, *snapshot);
    many.release = releaseOf(session, std::move(review));
    if (isMuch)
        return many;
    if (const Status looked = lookAtLocks(session, *many.release); !looked)
        return fail(looked.error());
    return many;
}

Status ForceReleaseCommand::checkCount(const ReleaseReview& review) const
{
    return takesMany() ? PacedRelease::checkCount(review.targetCount(), SafetySettings::read().maximumLocksPerAct)
                       : Status();
}

/// All at once is not interruptible: what was sent has an outcome, and the operator must see it. At a pace, a signal
/// stops between two parts.
void ForceReleaseCommand::send(Session& session, LockRelease& release) const
{
    QEventLoop loop;
    const auto isDone = [&release] {
        const bool isUnderWay = release.step() == LockRelease::Step::Sending
            || release.step() == LockRelease::Step::Checking || release.isFollowing();
        return !isUnderWay;
    };
    QObject::connect(&release, &LockRelease::changed, &loop, [&] {
        if (m_rate > 0 && release.step() == LockRelease::Step::Sending && release.sentCount() > 0)
            session.note(Cli::tr("%1 of %2").arg(release.sentCount()).arg(release.review().targets().size()));
        if (isDone())
            loop.quit();
    });
    QObject::connect(
        &session.signalWatcher(), &SignalWatcher::terminationRequested, &loop, [&release] { release.stop(); });
    release.confirm({ invocation().reason, m_ticket, m_rate });
    if (!isDone())
        loop.exec();
}

/// What was done is done: a report that fails now is said, and leaves the status to the act.
void ForceReleaseCommand::writeReport(Session& session, const QList<ForceReleaseResult>& results) const
{
    if (m_reportFile.isEmpty())
        return;
    const ForceReleaseRequest request { {}, invocation().reason, m_ticket };
    const bool isJson = m_reportFile.endsWith(QLatin1StringView(".json"));
    const Status written = saveFile(
        m_reportFile, isJson ? releaseReportJson(request, results) : csvFile(releaseReportCsv(request, results)));
    if (!written)
        session.complain(Cli::tr("the actions above were completed, but %1").arg(errorMessage(written.error())));
}

int ForceReleaseCommand::conclude(Session& session, const QList<ForceReleaseResult>& results, LeftOut possible) const
{
    session.write(
        invocation().json ? resultsJson(results, possible) : resultsText(results, commandTarget(invocation())));
    writeReport(session, results);
    const bool stopped = std::any_of(results.begin(), results.end(),
        [](const ForceReleaseResult& result) { return result.outcome == ReleaseOutcome::NotSent; });
    return stopped ? session.exitStatus(1) : statusOf(results, possible);
}

Status ForceReleaseCommand::checkWritable() const
{
    const Invocation& typed = invocation();
    if (typed.deployment.readOnly)
        return fail(withReadOnlySource(makeError(ErrorKind::ReadOnly), typed));
    if (typed.deployment.environment == Environment::Production && !typed.arm)
        return fail(ErrorKind::NotArmed);
    return {};
}

Status ForceReleaseCommand::checkBefore() const
{
    const Invocation& typed = invocation();
    if (const Status writable = checkWritable(); !writable && !typed.dryRun)
        return writable;
    if (!typed.dryRun && !typed.yes && !TerminalPrompt::isPossible())
        return usage(Cli::tr("force-release requires --yes when no terminal is available for confirmation"));
    return m_reportFile.isEmpty() ? Status() : canSaveFile(m_reportFile);
}

Result<int> ForceReleaseCommand::showPlan(Session& session, const Selection& selection) const
{
    const ReleaseReview& review = selection.release->review();
    if (invocation().json) {
        session.write(planJson(review, selection.possible));
    } else {
        session.write(planText(review, invocation().verbose ? PlanDetail::Commands : PlanDetail::Whole));
        for (const QString& line : cautionLines(review))
            session.writeLine(line);
    }
    // A dry run is allowed where writes are not, so it has to mention this refusal itself.
    if (const Status writable = checkWritable(); !writable)
        session.note(Cli::tr("without --dry-run, this command would be refused: %1").arg(errorNote(writable.error())));
    if (const Status count = checkCount(review); !count)
        return fail(count.error());
    return statusOf(review.expectedOutcomes(), selection.possible);
}

Result<int> ForceReleaseCommand::run(Session& session)
{
    if (const Status possible = checkBefore(); !possible)
        return fail(possible.error());
    const Result<Selection> selection = takesMany() ? selectMany(session) : selectOne(session);
    if (!selection)
        return fail(selection.error());
    LockRelease& release = *selection->release;
    if (selection->possible > 0)
        session.note(leftOutText(selection->possible));
    noteAges(session, *selection);
    if (invocation().dryRun)
        return showPlan(session, *selection);
    if (const Status count = checkCount(release.review()); !count)
        return fail(count.error());
    // Nobody is asked about what was not shown, nor about nothing.
    const bool isAsked = asks() && release.review().targetCount() > 0;
    if (isAsked || (!invocation().json && !invocation().quiet))
        session.streams().err->write(planText(release.review(),
            invocation().verbose ? PlanDetail::Commands
                : isAsked        ? PlanDetail::Whole
                                 : PlanDetail::Brief));
    if (release.review().targetCount() == 0)
        return conclude(session, release.review().outcomes(), selection->possible);
    if (isAsked && !isConfirmed(session, release)) {
        session.note(Cli::tr("nothing was done"));
        return session.exitStatus(1);
    }
    // --yes covers all that would have been asked; it is said all the same, also with --quiet.
    for (const QString& line : isAsked ? QStringList() : cautionLines(release.review()))
        session.complain(line);
    acceptAll(release);
    send(session, release);
    if (release.failure())
        return fail(*release.failure());
    return conclude(session, release.review().outcomes(), selection->possible);
}

} // namespace

CommandPointer makeForceReleaseCommand() { return std::make_unique<ForceReleaseCommand>(); }

} // namespace lockscope::cli
