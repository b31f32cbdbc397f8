// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/globpattern.h"
#include "base/text/plural.h"
#include "base/text/shortkey.h"
#include "cli/commands/commands.h"
#include "cli/options/tablechoice.h"
#include "cli/output/locklisting.h"
#include "cli/output/locktext.h"
#include "cli/session/namehint.h"
#include "cli/session/pastoptions.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/waitercounts.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/selectedkey.h"
#include "locks/status/omissiontext.h"
#include "recording/recordedcoverage.h"
#include "reports/lockjson.h"
#include "table/filterremarks.h"
#include "table/lockorder.h"
#include "table/possiblelist.h"
#include "table/secretpossible.h"
#include "table/unknownage.h"

#include <algorithm>
#include <vector>

namespace lockscope::cli {

namespace {

/// Without what may be none.
qsizetype lockCount(const LockSnapshot& snapshot)
{
    return std::count_if(
        snapshot.locks.begin(), snapshot.locks.end(), [](const LockRecord& record) { return !isPossible(record); });
}

/// What somebody needs to know who expected locks.
QStringList nothingFoundTexts(const LockSnapshot& snapshot, const Invocation& invocation)
{
    QStringList texts;
    if (const QByteArray pattern = invocation.key();
        !pattern.isEmpty() && !pattern.contains('*') && !isShortKey(pattern))
        texts += Cli::tr("a pattern must match the whole key. To match part of a key, use '*%1*'")
                     .arg(displayText(pattern));
    if (snapshot.status.possible > snapshot.locks.size() && !invocation.deployment.watch.possible)
        texts += Cli::tr("use --possible to show possible locks and why each one is uncertain");
    if (snapshot.status.completeness.keysScanned > 0)
        texts += Cli::tr("to catch short-lived locks, use the watch command. To inspect a specific key, run 'show "
                         "NAME'. To always list that key as a lock, run 'families --mark NAME lock'");
    else if (texts.isEmpty() && snapshot.status.elsewhere.isEmpty())
        texts += Cli::tr("there were no keys to scan");
    return texts;
}

/// A lock with its sort keys, which are too costly to compute for each comparison. Unused keys stay empty.
struct RankedLock {
    SharedLock lock;
    int score = 0; ///< the highest comes first
    qint64 ageSeconds = 0; ///< likewise
    quint64 rank = 0; ///< of the sort column
    QByteArray text {}; ///< instead of `rank`, for a text column
};

bool isListedBefore(const RankedLock& one, const RankedLock& other, bool isAscending)
{
    if (one.score != other.score)
        return one.score > other.score;
    if (one.ageSeconds != other.ageSeconds)
        return one.ageSeconds > other.ageSeconds;
    if (one.rank != other.rank)
        return (one.rank < other.rank) == isAscending;
    if (one.text != other.text)
        return (one.text < other.text) == isAscending;
    return one.lock->key < other.lock->key;
}

class ListCommand final : public Command {
public:
    ListCommand();
    [[nodiscard]] QString moreHelp() const override;
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] bool isWatched() const { return m_duration.count() > 0; }
    [[nodiscard]] Coverage ageCoverage(const LockSnapshot& snapshot) const;
    void arrange(LockSnapshot& snapshot, bool isOnTerminal) const;
    void writeLocks(Session& session, const LockSnapshot& snapshot) const;
    [[nodiscard]] QString summary(const LockSnapshot& snapshot, qsizetype locks) const;
    void tell(Session& session, const LockSnapshot& snapshot, qsizetype locks) const;
    void namePossibleLocks(Session& session, const LockSnapshot& snapshot) const;

    TableChoice m_choice;
    [[nodiscard]] Result<int> tellPast(Session& session);

    bool m_stuck = false;
    Milliseconds m_duration { 0 }; ///< of watching before the list is made
    std::optional<qint64> m_at; ///< the moment of the past that is asked for
    QString m_recording;
};

ListCommand::ListCommand()
    : Command({ "list", CommandGroup::Look, Argument::Pattern, "[PATTERN]", Cli::tr("list the current locks"),
        { { QStringLiteral("lockscope-cli list --filter 'ttl<5m' --sort -held"),
              Cli::tr("list locks that expire within five minutes, oldest first") },
            { QStringLiteral("lockscope-cli list --stuck --duration 30s"),
                Cli::tr("watch for 30 seconds, then list possibly stuck locks") } } })
{
    add(tableOptions(m_choice));
    add({ "stuck", "",
        Cli::tr("list only possibly stuck locks and the evidence for each, starting with the most suspicious"),
        flag(m_stuck) });
    add({ "possible", "", Cli::tr("include possible locks, and show why each one might not be a lock"),
        flag(invocation().deployment.watch.possible) });
    add({ "duration", "TIME",
        Cli::tr("how long to watch the locks before listing them (in seconds if no unit is given)"),
        duration(m_duration, { Milliseconds(1000) }) });
    add({ "at", "WHEN",
        Cli::tr("list the locks that were held at a past time, such as 03:12, 2h or 2026-03-01T12:00:00Z (read from "
                "the recording)"),
        moment(m_at) });
    add(recordingOption(m_recording));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
    add(deepOption(invocation()));
}

QString ListCommand::moreHelp() const
{
    return u'\n'
        + hangingLines({},
            Cli::tr("PATTERN is shorthand for --match PATTERN. Terminal output lists possibly stuck locks first. Lines "
                    "are truncated to fit the terminal unless you add -o wide. You can pass truncated keys and tokens "
                    "(marked with …) to other commands. To see the full values, use show KEY or --json."),
            0, 80);
}

Status ListCommand::check()
{
    invocation().remarks += filterRemarks(m_choice.typedFilter);
    if (!m_recording.isEmpty() && !m_at)
        return usage(Cli::tr("--in requires --at to select a time within the recording"));
    if (m_at && isWatched())
        return usage(Cli::tr("--at and --duration cannot be used together"));
    return invocation().json && !m_choice.columns.empty()
        ? usage(Cli::tr("--columns applies only to the table; --json always includes all fields"))
        : Status();
}

/// An empty result of `held>10m` must not pass for proof that no lock is old.
Coverage ListCommand::ageCoverage(const LockSnapshot& snapshot) const
{
    return m_choice.filter ? filterCoverage(*m_choice.filter, snapshot) : Coverage::complete();
}

/// What was asked for, in its order.
void ListCommand::arrange(LockSnapshot& snapshot, bool isOnTerminal) const
{
    std::erase_if(snapshot.locks, [&](const LockRecord& lock) { return !m_choice.accepts(lock, snapshot.takenAt); });
    if (invocation().json && !m_stuck && !m_choice.sort)
        return;

    const bool hasProblemsFirst = !m_choice.sort && (m_stuck || isOnTerminal);
    const LockOrder order(m_choice.sort.value_or(LockSort {}));
    std::vector<RankedLock> ranked;
    ranked.reserve(snapshot.locks.size());
    for (const SharedLock& lock : snapshot.locks) {
        const int score = m_stuck || hasProblemsFirst ? stuckScore(lock) : 0;
        if (m_stuck && score == 0)
            continue;

        RankedLock& entry = ranked.emplace_back(RankedLock { lock, hasProblemsFirst ? score : 0 });
        if (m_stuck && !m_choice.sort) // whole seconds, so that the order in which keys were read does not decide
            entry.ageSeconds = holdAgeOf(lock, snapshot.takenAt).length.count() / 1000;
        else if (order.isText())
            entry.text = order.text(lock);
        else
            entry.rank = order.rank(lock);
    }

    const bool isAscending = order.sort().order == Qt::AscendingOrder;
    std::ranges::sort(ranked, [isAscending](const RankedLock& one, const RankedLock& other) {
        return isListedBefore(one, other, isAscending);
    });

    snapshot.locks.clear();
    std::ranges::transform(ranked, std::back_inserter(snapshot.locks), &RankedLock::lock);
}

void ListCommand::writeLocks(Session& session, const LockSnapshot& snapshot) const
{
    const bool isOnTerminal = session.streams().outIsTerminal;
    TerminalStyle style = TerminalStyle::of(session.streams().out);
    if (invocation().isWide)
        style.width = 0;
    const LockListing listing(snapshot, style, [&session](const QByteArray& piece) { session.write(piece); });
    if (!m_choice.columns.empty() && !isOnTerminal)
        listing.writeTabbed(m_choice.columns, session.showsTableHeader());
    else if (m_stuck && m_choice.columns.empty())
        listing.writeSuspects(session.showsTableHeader());
    else
        listing.writeTable(m_choice.columns);
}

/// `locks`: how many there were before any was left out.
QString ListCommand::summary(const LockSnapshot& snapshot, qsizetype locks) const
{
    const QString all = completenessText(snapshot.status, locks, evictionsSpot(snapshot.status));
    if (m_stuck)
        return Cli::tr("%1 possibly stuck (total: %2)").arg(snapshot.locks.size()).arg(all);
    if (!m_choice.filter)
        return all;
    if (invocation().deployment.watch.matchesOnlyLimitScan)
        return Cli::tr("%1 matching (among the filter's keys: %2)").arg(lockCount(snapshot)).arg(all);
    return Cli::tr("%1 matching (total: %2)").arg(lockCount(snapshot)).arg(all);
}

void ListCommand::namePossibleLocks(Session& session, const LockSnapshot& snapshot) const
{
    if (!m_choice.columns.empty() || invocation().deployment.watch.possible)
        return;

    // The table has the keys that a pattern has selected.
    QList<PossibleLock> unlisted = snapshot.status.possibleSample;
    unlisted.removeIf([](const PossibleLock& key) { return key.hold && isOnlySelected(*key.hold); });
    const QList<PossibleLock> likeliest
        = likeliestPossibleLocks(unlisted, m_choice.filter.value_or(LockFilter()), snapshot.takenAt);
    for (const PossibleLock& key : likeliest) {
        const QString line = possibleLockLine(key, snapshot.takenAt);
        session.note(snapshot.status.databases.size() > 1
                ? Cli::tr("possible lock in database %1: %2").arg(QString::number(key.database), line)
                : Cli::tr("possible lock: %1").arg(line));
    }
}

void ListCommand::tell(Session& session, const LockSnapshot& snapshot, qsizetype locks) const
{
    // Almost every server with a cache is sampled, so sampling gets its own line only if nothing was found.
    const bool isSampled = snapshot.status.sampledOut > 0;
    QStringList parts { summary(snapshot, locks) + scanSourceText(snapshot.status), serverText(snapshot.status) };
    if (isSampled && !snapshot.locks.empty())
        parts.insert(1, Cli::tr("keys skipped by sampling: %1 (see --deep)").arg(snapshot.status.sampledOut));
    session.note(parts.join(QStringLiteral(" - ")));
    namePossibleLocks(session, snapshot);
    if (m_stuck && !isWatched())
        session.note(Cli::tr(
            "a single snapshot cannot show renewals. Add --duration 30s to watch the locks before they are listed"));
    const auto problems
        = std::ranges::count_if(snapshot.locks, [](const LockRecord& lock) { return stuckScore(lock) > 0; });
    if (problems > 0 && !m_stuck && session.streams().outIsTerminal)
        session.note(Cli::tr("possibly stuck locks found: %1. Add --stuck to see the evidence").arg(problems));
    const auto unselected = std::ranges::count_if(
        snapshot.locks, [](const LockRecord& lock) { return !isPossible(lock) && verdictOf(lock) != Verdict::Lock; });
    if (unselected > 0)
        session.note(Cli::tr("listed locks that could also be data: %1. A force-release by pattern or filter includes "
                             "them only with --possible")
                         .arg(unselected));
    for (const QString& omission : omissionTexts(snapshot.status, invocation().deployment.specs.first().user))
        session.note(omission);
    if (isSampled && snapshot.locks.empty())
        session.note(Cli::tr("%1 (use --deep to read these keys)").arg(sampledOutText(snapshot.status)));
    for (const QString& remark : omissionRemarks(snapshot.status))
        session.note(remark);
    for (const QString& text : locks == 0 ? nothingFoundTexts(snapshot, invocation()) : QStringList())
        session.note(text);
    if (locks == 0 && !invocation().key().contains('*'))
        noteNameMatches(session, invocation().key());
    for (const Error& trouble : snapshot.status.troubles)
        session.note(errorNote(trouble));
}

Result<int> ListCommand::tellPast(Session& session)
{
    Result<Recording> recording = openRecording(session, m_recording, m_at, m_at);
    if (!recording)
        return fail(recording.error());
    PastLocks past = recording->at(*m_at);
    if (recording->wasEnded())
        return fail(ErrorKind::Cancelled);
    const HistoryQuery query = pastQuery(invocation());
    std::erase_if(past.snapshot.locks, [&](const LockRecord& lock) {
        const QLatin1StringView family = FamilyRegistry::instance().name(lock.family);
        return (!query.matches.isEmpty() && !globsMatch(query.matches, lock.key))
            || (!query.families.isEmpty() && !query.families.contains(QByteArray(family.data(), family.size())));
    });
    past.filters.removeIf([&query](const RecordedFilter& filter) { return !filter.mayOmit(query); });
    Coverage coverage = coverageOf(past);
    coverage.merge(ageCoverage(past.snapshot));
    arrange(past.snapshot, session.streams().outIsTerminal);
    if (invocation().json) {
        writePastJson(
            past, [&session](const QByteArray& piece) { session.write(piece); }, coverage);
        session.write("\n");
        session.noteCoverage(coverage);
        return 0;
    }
    if (!past.snapshot.locks.empty())
        writeLocks(session, past.snapshot);
    session.noteCoverage(coverage);
    if (const WatchStatus& status = past.snapshot.status; status.link == LinkState::Ready)
        session.note(recordedDatabasesText(status.databases.isEmpty() ? QList { status.database } : status.databases));
    if (!past.gap || !past.snapshot.locks.empty())
        session.note(Cli::tr("%1 locks as of %2", nullptr, pluralCount(lockCount(past.snapshot)))
                         .arg(lockCount(past.snapshot))
                         .arg(wallTimeText(*m_at)));
    return 0;
}

Result<int> ListCommand::run(Session& session)
{
    if (m_at)
        return tellPast(session);
    invocation().deployment.presumesAges = true;
    invocation().deployment.watch.samplesAllPossible = m_choice.filter.has_value();
    if (m_choice.filter && !m_stuck) // some evidence against a lock comes from its peers
        narrowScan(invocation().deployment.watch, *m_choice.filter);
    Result<LockSnapshot> snapshot = isWatched() ? session.listAfter(m_duration) : session.listOnce();
    if (!snapshot)
        return fail(snapshot.error());
    if (const Status counted = countWaitersIfUsed(session, m_choice, *snapshot); !counted)
        return fail(counted.error());
    const qsizetype locks = lockCount(*snapshot);
    const Coverage ages = ageCoverage(*snapshot);
    Coverage coverage = coverageOf(snapshot->status);
    coverage.merge(ages);
    if (const std::optional<BlindSpot> evictions = evictionsSpot(snapshot->status))
        coverage.add(*evictions);
    // Without --quiet, the JSON or tell() reports the blind spots of the scan.
    session.noteCoverage(invocation().quiet ? coverage : ages);
    arrange(*snapshot, session.streams().outIsTerminal);
    hidePossibleSecrets(snapshot->locks);
    if (invocation().json) {
        if (const std::optional<BlindSpot> others = otherDatabasesSpot(snapshot->status))
            coverage.add(*others);
        writeSnapshotJson(
            *snapshot, [&session](const QByteArray& piece) { session.write(piece); }, coverage);
        session.write("\n");
        return 0;
    }
    writeLocks(session, *snapshot);
    const auto hasLongKey = [&snapshot](const LockRecord& lock) {
        return columnText(lock, LockColumn::Key, snapshot->status, snapshot->takenAt).contains(u'\u2026');
    };
    const bool areKeysWhole = m_stuck && (invocation().isWide || !session.streams().outIsTerminal);
    if (m_choice.columns.empty() && !areKeysWhole && std::ranges::any_of(snapshot->locks, hasLongKey))
        session.note(
            Cli::tr("keys that contain '…' are truncated. To see a full key, run 'show KEY' with the truncated name"));
    tell(session, *snapshot, locks);
    return 0;
}

} // namespace

CommandPointer makeListCommand() { return std::make_unique<ListCommand>(); }

} // namespace lockscope::cli
