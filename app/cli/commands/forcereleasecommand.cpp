// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedmoment.h"
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "base/text/globpattern.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/options/rawargument.h"
#include "cli/options/tablechoice.h"
#include "cli/options/unitoptions.h"
#include "cli/output/releaseplan.h"
#include "cli/session/namehint.h"
#include "cli/session/releasedialogue.h"
#include "cli/session/replicanote.h"
#include "cli/session/savedproduction.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/terminalprompt.h"
#include "cli/session/typedlock.h"
#include "deployment/followedaddress.h"
#include "deployment/lockrelease.h"
#include "deployment/restorebatch.h"
#include "errors/errortext.h"
#include "locks/status/omissiontext.h"
#include "memory/markfile.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/release/acttext.h"
#include "operations/release/selectedhosts.h"
#include "reports/countertext.h"
#include "reports/csvfield.h"
#include "reports/releasereport.h"
#include "table/filterremarks.h"

#include <algorithm>
#include <memory>

namespace lockscope::cli {

namespace {

/// `--ttl never`, as ReleaseAct::ttlMs has it.
constexpr Milliseconds neverExpires { -1 };

/// What was selected, and the action on it.
struct Selection {
    ReleaseSelection holds;
    std::unique_ptr<LockRelease> release {};
    QByteArrayList keysWithWrongToken {}; ///< see hasWrongToken()
};

Status lookAtLocks(Session& session, LockRelease& release)
{
    QList<qsizetype> pending;
    for (qsizetype i = 0; i < release.review().count(); ++i) {
        if (release.review().at(i).look == ReleaseCandidate::Look::Pending)
            pending += i;
    }

    // A reply that waits behind thousands of others misdates the lock's expiry, which would later pass for a renewal.
    const bool needsPacing = pending.size() > LockRelease::mostWeighed && pending.size() == release.review().count();
    if (needsPacing) {
        release.lookAtAll();
    } else {
        for (const qsizetype index : std::as_const(pending))
            release.lookAt(index);
    }
    if (!awaitRelease(session, release, [&] { return release.review().allLooked(); }))
        return fail(ErrorKind::Cancelled);
    return {};
}

/// Of several keys, one that cannot be read is only reported. If the address leads to a cluster or a Sentinel's master,
/// however, the command must fail before it writes, so that it is repeated there.
Status checkReads(const ReleaseReview& review, const Invocation& invocation)
{
    for (qsizetype i = 0; i < review.count(); ++i) {
        const std::optional<Error>& error = review.at(i).error;
        if (error && (invocation.arguments.size() == 1 || followedAddress(invocation.deployment.specs, *error)))
            return fail(*error);
    }
    return {};
}

/// Continues if the reader of the output has gone, because the audit log records the next holders.
void awaitNextHolders(Session& session, LockRelease& release)
{
    QEventLoop loop;
    QObject::connect(&release, &LockRelease::changed, &loop, [&] {
        if (!release.isFollowing())
            loop.quit();
    });
    QObject::connect(&session.signalWatcher(), &SignalWatcher::terminationRequested, &loop, &QEventLoop::quit);
    if (release.isFollowing() && !session.interrupted())
        loop.exec();
    release.stop();
}

void noteCounters(Session& session, LockRelease& release)
{
    if (const CounterNote note = awaitCounters(session, release); !note.text.isEmpty())
        session.complain(note.text);
}

void noteMissingKeys(Session& session, const ReleaseReview& review)
{
    constexpr int mostSearches = 3; // each can take a second
    int searches = 0;
    for (qsizetype i = 0; i < review.count() && searches < mostSearches; ++i) {
        const ReleaseCandidate& lock = review.at(i);
        if (lock.isNamed && lock.look == ReleaseCandidate::Look::Gone) {
            noteNameMatches(session, lock.seen.key);
            ++searches;
        }
    }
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

/// A listing has only a sample of the holders of a large lock, and the selected holder can be any of them.
Result<QList<LockRecord>> locksWithAllHolders(Session& session, const LockSnapshot& snapshot)
{
    QList<LockRecord> locks(snapshot.locks.begin(), snapshot.locks.end());
    for (LockRecord& lock : locks) {
        if (lock.extras->holderCount == 0)
            continue;
        const Result<LockInspection> seen
            = session.await(session.deployment().inspect({ lock.key, { lock.database, {} } }));
        if (!seen)
            return fail(seen.error());
        lock = ReleaseSelection::withAllHolders(lock, *seen);
    }
    return locks;
}

/// Without these notes, "no lock matches" would pass for proof that no lock is stuck.
void noteOmissions(Session& session, const ReleaseSelection& selection)
{
    if (selection.possibleCount() > 0)
        session.note(leftOutText(selection.possibleCount()));
    // The exit code does not show these keys, so --quiet must not hide them.
    if (selection.onlyByNameCount() > 0)
        session.complain(Cli::tr("left out: %n matching possible locks that are probably data (%1). --possible "
                                 "does not include such keys. To release one, pass its KEY with --any-token",
            nullptr, pluralCount(selection.onlyByNameCount()))
                             .arg(selection.onlyByNameText()));
    const Coverage& coverage = selection.coverage();
    for (const BlindSpot& spot : coverage.blindSpots()) {
        if (spot.couldChangeAnswer)
            session.complain(Cli::tr("the selection is incomplete: %1").arg(spot.message));
        else if (spot.kind == BlindSpot::Kind::SampledKeys)
            session.note(Cli::tr("%1 (use --deep to read these keys)").arg(spot.message));
        else
            session.note(spot.message);
    }
    if (selection.skippedCount() > 0)
        session.note(Cli::tr(
            "to release the skipped locks anyway, add --unproven-age, or pass each KEY with --expect-token TOKEN"));
    if (selection.usesIdleTime() && session.invocation().dryRun)
        session.note(Cli::tr("this dry run estimated some lock ages from idle time. Without CLIENT NO-TOUCH, reading a "
                             "key resets its idle time, so the real run may skip those locks. If that happens, pass "
                             "each KEY and --expect-token TOKEN. CLIENT NO-TOUCH needs the +client|no-touch permission "
                             "and Redis 7.2 or later (for clusters, Redis 8.4 or Valkey 9)."));
}

/// Replaces each typed key with the key that it shows.
Status findTypedKeys(Session& session)
{
    QStringList& keys = session.invocation().arguments;
    for (qsizetype i = 0; i < keys.size() - session.invocation().exactKeyCount; ++i) {
        keys.swapItemsAt(0, i);
        const Status found = findTypedKey(session);
        keys.swapItemsAt(0, i);
        if (!found)
            return found;
    }
    return {};
}

/// Appends a deadline, noDeadline for `never`, or nothing to compare for `any`.
Option::Reader expiries(QList<std::optional<SteadyTime>>& place)
{
    return [&place](const QString& typed) -> Status {
        if (typed == u"any" || typed == u"never") {
            place.append(typed == u"any" ? std::nullopt : std::optional(noDeadline));
            return {};
        }
        const Clock& clock = SystemClock::instance();
        return typedMoment(typed, clock.wallNow()).transform([&](qint64 ms) {
            const qint64 leftMs = std::clamp(ms - clock.wallNow().toMSecsSinceEpoch(), -maximumTtlMs, maximumTtlMs);
            place.append(clock.now() + Milliseconds(leftMs));
        });
    };
}

/// Too many locks to read each again. One lock of each family shows what the server would refuse.
void useListedLocks(Session& session, ReleaseReview& review, const LockSnapshot& snapshot)
{
    QList<FamilyId> assessed;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const LockRecord lock = review.at(i).seen;
        if (!review.needsRead(i))
            review.setLook(i, inspectionOf(lock, snapshot.status, snapshot.takenAt));
        if (assessed.contains(lock.family))
            continue;
        assessed.append(lock.family);
        if (const Result<ReleaseImpact> impact
            = session.await(session.deployment().assess({ lock.key, { lock.database, {} } })))
            review.setServerFacts(lock.family, *impact);
    }
}

/// The scan needs to read only the keys that the filter can accept. An age or a state can change while the scan runs,
/// so writes are tracked from before it.
void prepareScan(DeploymentOptions& options, const LockFilter& filter)
{
    WatchOptions& watch = options.watch;
    watch.possible = true; // what is left out is counted
    watch.maySplitScan = false;
    watch.isDeepIfHarmless = true;
    narrowScan(watch, filter);

    if (filter.dependsOnState()) {
        const QByteArray prefix = watch.matches.size() == 1 ? globLiteralHead(watch.matches.first()) : QByteArray();
        options.trackedBeforeScan = std::make_shared<const TrackingScope>(
            TrackingScope { prefix.isEmpty() ? QByteArrayList() : QByteArrayList { prefix }, true });
    }
}

/// --yes covers all that would have been asked; it is said all the same, also with --quiet.
void showUnaskedPlan(Session& session, const ReleaseReview& review)
{
    const Invocation& typed = session.invocation();
    if (!typed.json && !typed.quiet)
        session.writePlan(planText(review, typed.verbose ? PlanDetail::Commands : PlanDetail::Brief,
            TerminalStyle::of(session.streams().err)));
    if (review.targetCount() == 0)
        return;

    for (const QString& line : warningLines(review, PlanDetail::Brief) + cautionLines(review))
        session.complain(line);
}

/// The review selects no member of a marked set by itself. This says how to select one on the command line.
void explainMarkedSets(ReleaseReview& review)
{
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (review.at(i).found.isMarkedCollection && !review.at(i).members && review.holdersAt(i).isEmpty())
            review.skip(
                i, Cli::tr("a member of a marked set is released only if you pass its KEY and --expect-token MEMBER"));
    }
}

/// Only a list can contain a member twice.
QByteArrayList namedMembers(const ReleaseCandidate& lock, const QStringList& typed)
{
    QByteArrayList names;
    for (const QString& text : typed) {
        const QByteArray name = heldTokenMeant(lock.found, argumentBytes(text));
        if (lock.members->type == KeyType::List || !names.contains(name))
            names += name;
    }
    return names;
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
    [[nodiscard]] QStringList missing() const override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    void addActs();
    [[nodiscard]] bool takesMany() const { return invocation().arguments.isEmpty(); }
    [[nodiscard]] bool hasSelector() const { return !invocation().deployment.watch.matches.isEmpty() || m_filter; }
    /// Somebody is asked: then "whoever holds it" means those that he was shown.
    [[nodiscard]] bool asks() const { return !invocation().yes; }
    /// An operator sees the preview and answers, or would without --dry-run.
    [[nodiscard]] bool isAttended() const { return asks() && TerminalPrompt::isPossible(); }
    /// The preview shows the present holder of a named key, so the operator need not name its token.
    [[nodiscard]] bool takesAnyToken() const
    {
        return m_anyToken || (isAttended() && !takesMany() && m_expectTokens.isEmpty());
    }
    [[nodiscard]] Status checkAct() const;
    [[nodiscard]] Status checkSelection() const;
    /// Whatever forbids the act and is known without a server.
    [[nodiscard]] Status checkBefore() const;
    [[nodiscard]] Status checkWritable() const;
    void aim(ReleaseReview& review) const;
    [[nodiscard]] std::unique_ptr<LockRelease> releaseOf(Session& session, ReleaseReview review) const;
    [[nodiscard]] Result<Selection> selectNamed(Session& session);
    [[nodiscard]] Result<Selection> selectMany(Session& session);
    [[nodiscard]] Result<int> showPlan(Session& session, const Selection& selection) const;
    void send(Session& session, LockRelease& release) const;
    [[nodiscard]] QList<ForceReleaseResult> showResults(Session& session, const Selection& selection) const;
    [[nodiscard]] int conclude(Session& session, const Selection& selection) const;
    [[nodiscard]] bool writeReport(Session& session, const QList<ForceReleaseResult>& results) const;

    std::optional<LockFilter> m_filter;
    QString m_typedFilter;
    QStringList m_expectTokens; ///< one for all keys, or one for each key
    QList<std::optional<SteadyTime>> m_expectDeadlines; ///< likewise
    bool m_hasSelection = false; ///< was typed; the patterns of a saved connection, which are added later, do not count
    bool m_isOnlyNamed = false;
    bool m_anyToken = false;
    bool m_possible = false; ///< takes what may be a lock, too
    bool m_unprovenAge = false;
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
    : Command({ "force-release", CommandGroup::OthersLocks, Argument::Words, "KEY... | --match GLOB | --filter TEXT",
        Cli::tr("force-release another client's locks"),
        { { QStringLiteral("lockscope-cli force-release lock:orders:42 --any-token --dry-run"),
              Cli::tr("preview a release: show its effect, the holder and the holder's recent activity") },
            { QStringLiteral("lockscope-cli force-release --filter 'holder:=web-3' --reason 'web-3 is gone' --yes"),
                Cli::tr("release all locks held by a failed host") } } })
{
    add(filterOption(m_filter, m_typedFilter));
    add({ "possible", "", Cli::tr("include possible locks, and show why each one might not be a lock"),
        flag(m_possible) });
    add({ "unproven-age", "", Cli::tr("let the filter's age conditions use unverified lock ages, as displayed"),
        flag(m_unprovenAge) });
    add(deepOption(invocation()));
    add({ "expect-token", "TOKEN",
        Cli::tr("release only if the lock is still held with this token. Specify one token for all keys, or one per "
                "key or member"),
        texts(m_expectTokens), true });
    add({ "expect-expiry", "TIME|never|any",
        Cli::tr("release only if the lock still expires at this time, or has no TTL (never). Specify once for all "
                "keys, or once per key"),
        expiries(m_expectDeadlines), true });
    add({ "only-named", "", Cli::tr("do not include the other keys of a multi-key lock"), flag(m_isOnlyNamed) });
    add({ "any-token", "",
        Cli::tr("release regardless of the holder; on a terminal, a KEY alone releases the previewed hold"),
        flag(m_anyToken) });
    Option reason = reasonOption(invocation());
    reason.summary = Cli::tr("reason, recorded in the audit log; required with --yes, and otherwise asked for");
    add(std::move(reason));
    add({ "ticket", "TEXT", Cli::tr("incident ticket, recorded in the audit log"), sentence(m_ticket) });
    add(confirmationOptions(invocation()));
    add({ "rate", "N", Cli::tr("process at most N locks per second (Ctrl+C stops after the current lock)"),
        rate(m_rate) });
    add({ "report", "FILE", Cli::tr("write the result for each lock as CSV, or as JSON if the file name ends in .json"),
        text(m_reportFile) });
    add({ "watch-after", "TIME", Cli::tr("how long to wait for the next holder to appear (default: 500ms)"),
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
    Option ttl
        = ttlOption(invocation(), m_ttl, Cli::tr("new TTL, for actions that set one; hand-back also accepts never"));
    ttl.read = [this, readTime = std::move(ttl.read)](const QString& typed) -> Status {
        if (typed != u"never")
            return readTime(typed);
        m_ttl = neverExpires;
        invocation().ambiguousTtl.clear();
        return {};
    };
    add(std::move(ttl));
    add({ "new-token", "TOKEN", Cli::tr("token to restore (for hand-back)"), bytes(m_newToken) });
    add({ "client", "ID", Cli::tr("ID of the client to disconnect (for kill-connection)"),
        number(m_client, 1, std::numeric_limits<qint64>::max()) });
    add({ "partly", "", Cli::tr("skip related keys that are in other cluster slots"), flag(m_partly) });
}

Status ForceReleaseCommand::checkAct() const
{
    const QString name = lockActName(m_act);
    const bool handsBack = m_act == LockAct::HandBack;
    if (!needsTtl(m_act) && m_ttl)
        return usage(Cli::tr("--act %1 does not accept --ttl").arg(name));
    if (!handsBack && m_ttl == neverExpires)
        return usage(Cli::tr("--act %1 needs a time, such as --ttl 5m; only hand-back accepts --ttl never").arg(name));
    if (!handsBack && m_newToken)
        return usage(Cli::tr("--new-token requires --act hand-back"));
    if (m_act != LockAct::KillConnection && m_client != 0)
        return usage(Cli::tr("--client requires --act kill-connection"));
    if (invocation().arguments.size() != 1 && (handsBack || m_act == LockAct::KillConnection))
        return usage(Cli::tr("--act %1 requires a single KEY").arg(name));
    return checkTtlUnit(invocation());
}

Status ForceReleaseCommand::checkSelection() const
{
    if (!takesMany() && hasSelector())
        return usage(Cli::tr("force-release requires one of KEY, --match GLOB or --filter TEXT"));
    const qsizetype tokens = m_expectTokens.size();
    if (tokens > 0 && m_anyToken)
        return usage(Cli::tr("--expect-token and --any-token cannot be used together"));
    if (hasSelector() && tokens > 0)
        return usage(Cli::tr("--expect-token requires a KEY. With --match, each lock is checked against the token "
                             "found during the scan"));
    // With a single key, the last --expect-token counts, unless each names a member of a collection.
    if (const qsizetype keys = invocation().arguments.size(); keys > 1 && tokens > 1 && tokens != keys)
        return usage(Cli::tr("specify --expect-token once for all keys or once per key (keys: %1, tokens: %2)")
                         .arg(keys)
                         .arg(tokens));
    if (!m_expectDeadlines.isEmpty() && tokens == 0)
        return usage(Cli::tr("--expect-expiry requires --expect-token"));
    if (m_expectDeadlines.size() > 1 && m_expectDeadlines.size() != invocation().arguments.size())
        return usage(Cli::tr("specify --expect-expiry once for all keys or once per key"));
    if (m_unprovenAge && !m_filter)
        return usage(Cli::tr("--unproven-age requires --filter"));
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
    m_hasSelection = !takesMany() || hasSelector();
    return checkAct();
}

QStringList ForceReleaseCommand::missing() const
{
    QStringList parts;
    const bool handsBack = m_act == LockAct::HandBack;
    if (!m_hasSelection)
        parts += Cli::tr("one of KEY, --match GLOB or --filter TEXT");
    if (handsBack && m_expectTokens.isEmpty())
        parts += Cli::tr("--expect-token (the token used to take over the lock)");
    else if (!takesMany() && m_expectTokens.isEmpty() && !takesAnyToken())
        parts += Cli::tr("--expect-token T or --any-token");
    if (handsBack && m_newToken.value_or(QByteArray()).isEmpty())
        parts += Cli::tr("--new-token (the token to restore)");
    if (needsTtl(m_act) && !m_ttl)
        parts += handsBack ? Cli::tr("--ttl TIME, or --ttl never for a lock that must not expire")
                           : QStringLiteral("--ttl TIME");
    if (invocation().reason.isEmpty() && !invocation().dryRun && !isAttended())
        parts += QStringLiteral("--reason TEXT");
    return parts;
}

void ForceReleaseCommand::aim(ReleaseReview& review) const
{
    ReleaseAct act;
    act.act = m_act;
    act.ttlMs = m_ttl ? m_ttl->count() : -1;
    act.partly = m_partly;
    act.newToken = m_newToken.value_or(QByteArray());
    review.setAct(act);
    review.setUnattended(!asks());
    if (const QList<FamilyId>& families = invocation().deployment.watch.families; families.size() == 1)
        review.chooseFamily(families.constFirst());
    // A dry run shows whether the holds can be guarded, unless that takes a read of each of many locks.
    review.setPreviewed(asks() && (!invocation().dryRun || review.count() <= LockRelease::mostWeighed));
    // Only a release may end whoever holds it; anything else means the holder that was shown.
    if (takesAnyToken() && m_act == LockAct::Release)
        review.setAim(asks() ? ReleaseAim::AllShown : ReleaseAim::Whoever);
}

std::unique_ptr<LockRelease> ForceReleaseCommand::releaseOf(Session& session, ReleaseReview review) const
{
    const Invocation& typed = invocation();
    // A preview by holder needs one full read for each holder, and has to cope with as many locks as the window.
    const bool isBulk = isAttended() && !typed.dryRun && takesMany() && review.count() > LockRelease::mostWeighed;
    if (isBulk) {
        review.groupByHolder();
        for (qsizetype i = 0; i < review.count(); ++i)
            review.setExcluded(i, false); // the one answer covers the whole selection
    }
    auto release = std::make_unique<LockRelease>(session.deployment(), std::move(review),
        LockRelease::Options { .followWindow = m_watchAfter, .isBulk = isBulk });
    if (!typed.dryRun)
        release->prepareFollow();
    // A script that prints no preview must not cause a scan.
    if (typed.dryRun || asks() || (!typed.json && !typed.quiet))
        release->searchCounters();
    return release;
}

Result<Selection> ForceReleaseCommand::selectNamed(Session& session)
{
    invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    if (const Status found = findTypedKeys(session); !found)
        return fail(found.error());
    session.noteCoverage(session.consultMemory());
    QList<NamedHold> holds;
    const QStringList& keys = invocation().arguments;
    for (qsizetype i = 0; i < keys.size(); ++i) {
        holds.append({ argumentBytes(keys.at(i)) });
        if (!m_expectTokens.isEmpty())
            holds.last().token = argumentBytes(
                m_expectTokens.size() == keys.size() ? m_expectTokens.at(i) : m_expectTokens.constLast());
        holds.last().deadline = m_expectDeadlines.value(m_expectDeadlines.size() > 1 ? i : 0);
    }
    Selection named { ReleaseSelection::ofKeys(holds, m_isOnlyNamed) };
    if (isAttended())
        named.holds.liftDefaultLimit();
    ReleaseReview unread = named.holds.all();
    aim(unread);
    if (m_act == LockAct::Release && keys.size() == 1)
        unread.offerMembers(m_expectTokens.size());
    named.release = releaseOf(session, std::move(unread));
    if (const Status looked = lookAtLocks(session, *named.release); !looked)
        return fail(looked.error());
    if (const Status read = checkReads(named.release->review(), invocation()); !read)
        return fail(read.error());
    named.release->decide([this, server = MarkFile::serverName(invocation().deployment.specs)](ReleaseReview& review) {
        for (qsizetype i = 0; i < review.count(); ++i) {
            const ReleaseCandidate lock = review.at(i);
            if (lock.members && !m_expectTokens.isEmpty())
                review.choose(i, namedMembers(lock, m_expectTokens));
            else if (lock.isTokenGiven)
                review.expect(i, heldTokenMeant(lock.found, lock.seen.token));
            else if (lock.found.holders.size() > 1 && !lock.found.isMarkedCollection)
                review.choose(i, holderTokens(lock.found.holders));
            if (const std::optional<KeyMark> mark = MarkFile().markOf(server, lock.found))
                review.setMark(i, *mark);
            // A fingerprint has only now turned out to stand for a shared token.
            if (review.lacksWatch(i) && review.forecast(i).isSent())
                review.setPending(i);
        }
    });
    if (const Status looked = lookAtLocks(session, *named.release); !looked)
        return fail(looked.error());
    const ReleaseReview& review = named.release->review();
    named.holds.noteUnreadHolders(review);
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (hasWrongToken(review.at(i)))
            named.keysWithWrongToken += review.at(i).seen.key;
    }
    if (m_act == LockAct::KillConnection)
        chooseClient(*named.release, m_client);
    return named;
}

Result<Selection> ForceReleaseCommand::selectMany(Session& session)
{
    // The pattern that prepareScan() derives from the filter is not one of the operator's.
    const WatchOptions& watch = invocation().deployment.watch;
    const QByteArrayList patterns = watch.matchesOnlyLimitScan ? QByteArrayList() : watch.matches;
    prepareScan(invocation().deployment, m_filter.value_or(LockFilter()));
    const Result<LockSnapshot> snapshot = session.listOnce();
    if (!snapshot)
        return fail(snapshot.error());
    if (snapshot->status.nonLocks > 0 && !invocation().json)
        session.note(nonLocksText(snapshot->status.nonLocks));

    const Result<QList<LockRecord>> locks = locksWithAllHolders(session, *snapshot);
    if (!locks)
        return fail(locks.error());
    Selection many { ReleaseSelection::ofListing(*locks, snapshot->status,
        { m_filter.value_or(LockFilter()), m_possible, m_unprovenAge, patterns }, SystemClock::instance().now()) };
    // An empty selection means nothing if the server does not have its locks.
    if (const Error* hiding = snapshot->status.hidingTrouble(); hiding && many.holds.count() == 0)
        return fail(*hiding);
    if (isAttended())
        many.holds.liftDefaultLimit();
    ReleaseReview review = many.holds.all();
    review.useTracking(invocation().deployment.trackedBeforeScan);
    aim(review);
    many.release = releaseOf(session, std::move(review));
    if (many.release->review().count() > LockRelease::mostWeighed)
        many.release->decide([&](ReleaseReview& listed) { useListedLocks(session, listed, *snapshot); });
    if (const Status looked = lookAtLocks(session, *many.release); !looked)
        return fail(looked.error());
    const SelectedHosts hosts(m_filter.value_or(LockFilter()), many.release->review().withWritesConfirmed());
    if (const Status oneHost = asks() ? Status() : hosts.checkUnattended(); !oneHost)
        return fail(oneHost.error());
    if (const QString warning = hosts.warning(); !warning.isEmpty())
        session.complain(warning);
    return many;
}

/// All at once is not interruptible: what was sent has an outcome, and the operator must see it. At a pace, a signal
/// stops between two parts.
void ForceReleaseCommand::send(Session& session, LockRelease& release) const
{
    QEventLoop loop;
    const auto isDone = [&release] {
        return release.step() != LockRelease::Step::Sending && release.step() != LockRelease::Step::Checking;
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
/// Returns false if the requested report was not saved.
bool ForceReleaseCommand::writeReport(Session& session, const QList<ForceReleaseResult>& results) const
{
    if (m_reportFile.isEmpty())
        return true;
    const ForceReleaseRequest request { {}, invocation().reason, m_ticket };
    const bool isJson = m_reportFile.endsWith(QLatin1StringView(".json"));
    const Status written = saveFile(
        m_reportFile, isJson ? releaseReportJson(request, results) : csvFile(releaseReportCsv(request, results)));
    if (!written)
        session.complain(Cli::tr("the actions above were completed, but the report was not saved: %1")
                             .arg(errorMessage(written.error())));
    return written.has_value();
}

/// Text does not wait for the next holders, but JSON is one document. A signal ends that wait.
QList<ForceReleaseResult> ForceReleaseCommand::showResults(Session& session, const Selection& selection) const
{
    LockRelease& release = *selection.release;
    const CommandTarget target = commandTarget(invocation());
    const QList<ForceReleaseResult> atOnce = release.review().outcomes();
    if (!invocation().json) {
        session.writeReport(resultsText(atOnce, target, selection.keysWithWrongToken));
        if (restorableLocks(atOnce).size() > 1)
            session.note(Cli::tr("to undo the whole batch, add --batch to one of these commands"));
    }

    awaitNextHolders(session, release);
    const QList<ForceReleaseResult> results = release.review().outcomes();
    if (invocation().json) {
        session.writeReport(resultsJson(results, selection.holds));
        return results;
    }

    // A failover during the wait may have reverted a release that was already reported.
    QList<ForceReleaseResult> revised;
    for (qsizetype i = 0; i < results.size(); ++i) {
        if (results.at(i).outcome != atOnce.at(i).outcome)
            revised += results.at(i);
    }
    session.writeReport(resultsText(revised, target) + nextHoldersText(results));
    return results;
}

int ForceReleaseCommand::conclude(Session& session, const Selection& selection) const
{
    const QList<ForceReleaseResult> results = showResults(session, selection);
    const bool isReported = writeReport(session, results);
    // With --yes, the release has not waited for the search.
    if (!asks() && selection.release->review().finished())
        noteCounters(session, *selection.release);
    noteMissingKeys(session, selection.release->review());
    return session.exitStatus(isReported ? statusOf(results, selection.holds) : exitStatus(ErrorKind::Storage));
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
    if (typed.deployment.readOnly && !typed.dryRun)
        return checkWritable();
    if (const Status consent = checkWriteConsent(typed); !consent)
        return consent;
    return m_reportFile.isEmpty() ? Status() : canSaveFile(m_reportFile);
}

Result<int> ForceReleaseCommand::showPlan(Session& session, const Selection& selection) const
{
    const CounterNote counters = awaitCounters(session, *selection.release);
    const ReleaseReview review = selection.release->review().withWritesConfirmed();
    if (invocation().json) {
        session.write(planJson(review, selection.holds));
    } else {
        session.writeReport(planText(review, invocation().verbose ? PlanDetail::Commands : PlanDetail::Whole,
            TerminalStyle::of(session.streams().out), session.showsTableHeader()));
        for (const QString& line : cautionLines(review) + warningLines(review, PlanDetail::Whole))
            session.writeLine(line);
        if (!counters.text.isEmpty())
            session.writeLine(counters.text);
    }
    noteMissingKeys(session, review);
    if (!m_reportFile.isEmpty())
        session.complain(Cli::tr("a dry run does not write the report %1").arg(m_reportFile));
    // A dry run is allowed where writes are not, so it has to mention this refusal itself.
    if (const Status writable = checkWritable(); !writable)
        session.note(Cli::tr("without --dry-run, this command would be refused: %1")
                         .arg(errorNote(withSavedProduction(writable.error(), invocation()))));
    if (const Status count = selection.holds.checkLimit(review); !count)
        return fail(count.error());
    return statusOf(review.expectedOutcomes(), selection.holds);
}

Result<int> ForceReleaseCommand::run(Session& session)
{
    invocation().deployment.needsProvenAges = !m_unprovenAge;
    if (const Status possible = checkBefore(); !possible)
        return fail(possible.error());
    const Result<Selection> selection = takesMany() ? selectMany(session) : selectNamed(session);
    if (!selection)
        return fail(selection.error());
    LockRelease& release = *selection->release;
    release.decide(explainMarkedSets);
    noteOmissions(session, selection->holds);
    if (!takesMany()) // a scan reports a replica itself
        noteIfReplica(session);
    if (invocation().dryRun)
        return showPlan(session, *selection);
    const ReleaseReview offered = release.review().withWritesConfirmed();
    if (const Status count = selection->holds.checkLimit(offered); !count)
        return fail(count.error());
    // Nobody is asked about what was not shown, nor about nothing.
    const bool isAsked = asks() && offered.targetCount() > 0;
    if (!isAsked)
        showUnaskedPlan(session, offered);
    if (offered.targetCount() == 0)
        return conclude(session, *selection);
    if (isAsked && !ReleaseDialogue(session, release).isConfirmed())
        return session.exitStatus(1);
    acceptAll(release);
    send(session, release);
    if (release.failure())
        return fail(*release.failure());
    return conclude(session, *selection);
}

} // namespace

CommandPointer makeForceReleaseCommand() { return std::make_unique<ForceReleaseCommand>(); }

} // namespace lockscope::cli
