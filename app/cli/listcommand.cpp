// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/bytetext.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/globpattern.h"
#include "base/plural.h"
#include "cli/commands.h"
#include "cli/locktext.h"
#include "cli/pastoptions.h"
#include "cli/session.h"
#include "cli/sharedoptions.h"
#include "cli/tablechoice.h"
#include "cli/texttable.h"
#include "cli/waitercounts.h"
#include "families/familyregistry.h"
#include "locks/omissiontext.h"
#include "locks/suspicion.h"
#include "reports/lockjson.h"
#include "table/filterremarks.h"
#include "table/unknownage.h"

#include <algorithm>
#include <array>
#include <vector>

namespace lockscope::cli {

namespace {

using LockRow = TextTable::Row;

/// Without what may be none.
qsizetype lockCount(const LockSnapshot& snapshot)
{
    return std::count_if(
        snapshot.locks.begin(), snapshot.locks.end(), [](const LockRecord& record) { return !isPossible(record); });
}

/// Where a lock is stands beside it only where that is a question.
std::vector<LockColumn> columnsOf(const WatchStatus& status)
{
    std::vector<LockColumn> columns { LockColumn::State, LockColumn::Key, LockColumn::Family, LockColumn::Token,
        LockColumn::Owner, LockColumn::Remaining, LockColumn::Held };
    if (status.databases.size() > 1)
        columns.push_back(LockColumn::Database);
    if (status.memberCount() > 1 && status.quorum == 0)
        columns.push_back(LockColumn::Node);
    return columns;
}

using Writer = TextTable::Writer;

TextTable lockTable(const std::vector<LockColumn>& columns, const Writer& write)
{
    std::vector<TextTable::Column> shapes;
    for (const LockColumn column : columns)
        shapes.push_back(
            { column == LockColumn::Remaining || column == LockColumn::Held || column == LockColumn::Database });
    return { std::move(shapes), write };
}

void writeTable(const LockSnapshot& snapshot, const std::vector<LockColumn>& columns, const Writer& write)
{
    TextTable table = lockTable(columns, write);
    LockRow titles;
    for (const LockColumn column : columns)
        titles.push_back(columnTitle(column));
    table.add(std::move(titles));
    for (const LockRecord& lock : snapshot.locks) {
        if (isPossible(lock))
            continue;
        LockRow row;
        for (const LockColumn column : columns)
            row.push_back(columnText(lock, column, snapshot.status, snapshot.takenAt));
        table.add(std::move(row));
    }
    table.flush();
}

/// What a program reads: nothing is shortened, one tab between two columns. `withTitles`: their names on top.
void writeTabbed(
    const LockSnapshot& snapshot, const std::vector<LockColumn>& columns, bool withTitles, const Writer& write)
{
    constexpr qsizetype pieceSize = 64 * 1024;
    QString text;
    const auto line = [&](auto cellOf) {
        for (size_t i = 0; i < columns.size(); ++i)
            text += (i > 0 ? QStringLiteral("\t") : QString()) + cellOf(columns[i]);
        text += QLatin1Char('\n');
        if (text.size() > pieceSize)
            write(std::exchange(text, {}).toUtf8());
    };
    if (withTitles)
        line([](LockColumn column) -> QString { return columnTitle(column); });
    for (const LockRecord& lock : snapshot.locks)
        line([&](LockColumn column) -> QString {
            return column == LockColumn::Key  ? displayText(lock.key)
                : column == LockColumn::Token ? displayText(lock.token)
                                              : columnText(lock, column, snapshot.status, snapshot.takenAt);
        });
    write(text.toUtf8());
}

/// What may be a lock, below those that are, each with what speaks against it.
void writePossible(const LockSnapshot& snapshot, const Writer& write)
{
    std::vector<LockColumn> columns { LockColumn::Key, LockColumn::Token, LockColumn::Remaining };
    if (snapshot.status.databases.size() > 1)
        columns.push_back(LockColumn::Database);
    std::vector<LockRow> rows(1);
    for (const LockColumn column : columns)
        rows[0].push_back(columnTitle(column));
    rows[0].push_back(Cli::tr("WHY IT MAY BE NONE"));
    for (const LockRecord& record : snapshot.locks) {
        if (!isPossible(record))
            continue;
        LockRow& row = rows.emplace_back();
        for (const LockColumn column : columns)
            row.push_back(columnText(record, column, snapshot.status, snapshot.takenAt));
        row.push_back(doubtText(record));
    }
    if (rows.size() == 1)
        return;
    std::sort(rows.begin() + 1, rows.end());
    columns.push_back(LockColumn::Owner);
    write('\n' + Cli::tr("Possible locks:").toUtf8() + '\n');
    TextTable table = lockTable(columns, write);
    for (LockRow& row : rows)
        table.add(std::move(row));
    table.flush();
}

/// What somebody needs to know who expected locks.
QStringList nothingFoundTexts(const LockSnapshot& snapshot, const Invocation& invocation)
{
    QStringList texts;
    if (snapshot.status.possible > 0 && !invocation.deployment.watch.possible)
        texts += Cli::tr("use --possible to show possible locks and why they may not be locks");
    if (const QString elsewhere = elsewhereText(snapshot.status); !elsewhere.isEmpty())
        texts += elsewhere + QStringLiteral(" (--db all)");
    texts += snapshot.status.completeness.keysScanned > 0
        ? Cli::tr("short-lived locks are easier to see with the watch command. If you know a lock's name, inspect the "
                  "key with 'show NAME'. To always list the key as a lock, run 'families --mark NAME lock'")
        : Cli::tr("there were no keys to scan");
    return texts;
}

constexpr std::array suspectColumns { LockColumn::Suspicion, LockColumn::Key, LockColumn::Family, LockColumn::Token,
    LockColumn::Held, LockColumn::Rhythm };

/// Each suspect in a line, and the evidence below it.
QByteArray suspectText(const LockSnapshot& snapshot)
{
    QString text;
    for (const LockRecord& record : snapshot.locks) {
        QStringList words;
        for (const LockColumn column : suspectColumns)
            words += columnText(record, column, snapshot.status, snapshot.takenAt);
        words.front() = words.front().rightJustified(3);
        text += words.join(QStringLiteral("  ")) + QLatin1Char('\n');
        for (const Suspicion& suspicion : suspicionsOf(record))
            text
                += QStringLiteral("     %1: %2\n")
                       .arg(suspicionName(suspicion.kind), suspicionEvidence(record, suspicion.kind, snapshot.takenAt));
    }
    return text.toUtf8();
}

QString suspectNote(const LockSnapshot& snapshot, qsizetype locks, bool isWatched)
{
    QString text
        = Cli::tr("%1 of %2 possibly stuck").arg(snapshot.locks.size()).arg(completenessText(snapshot.status, locks));
    if (!isWatched)
        text += QStringLiteral(" - ")
            + Cli::tr("renewals cannot be detected from a single snapshot; use --duration 30 to observe renewals, hold "
                      "times and connections before the locks are listed");
    return text;
}

class ListCommand final : public Command {
public:
    ListCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] bool isWatched() const { return m_duration.count() > 0; }
    void noteUnknownAges(Session& session, const LockSnapshot& snapshot) const;
    void arrange(LockSnapshot& snapshot) const;
    /// Whether something was shortened.
    [[nodiscard]] bool writeLocks(Session& session, const LockSnapshot& snapshot) const;
    [[nodiscard]] QString summary(const LockSnapshot& snapshot, qsizetype locks) const;
    void tell(Session& session, const LockSnapshot& snapshot, qsizetype locks) const;

    TableChoice m_choice;
    [[nodiscard]] Result<int> tellPast(Session& session);

    bool m_stuck = false;
    Milliseconds m_duration { 0 }; ///< of watching before the list is made
    std::optional<qint64> m_at; ///< the moment of the past that is asked for
    QString m_recording;
};

ListCommand::ListCommand()
    : Command({ "list", CommandGroup::Look, Argument::None, "", Cli::tr("list the current locks"),
        { { QStringLiteral("lockscope-cli list --filter 'ttl<5m' --sort -held"),
              Cli::tr("list locks that expire within five minutes, oldest first") },
            { QStringLiteral("lockscope-cli list --stuck --duration 30s"),
                Cli::tr("list possibly stuck locks after watching for 30 seconds") } } })
{
    add(tableOptions(m_choice));
    add({ "stuck", "",
        Cli::tr("list only possibly stuck locks and the evidence for each, starting with the most suspicious"),
        flag(m_stuck) });
    add({ "possible", "", Cli::tr("include possible locks, and show why each one might not be a lock"),
        flag(invocation().deployment.watch.possible) });
    add({ "duration", "TIME", Cli::tr("how long to watch before listing (in seconds if no unit is given)"),
        duration(m_duration, { Milliseconds(1000) }) });
    add({ "at", "WHEN",
        Cli::tr("list the locks from the recording as of a past time, such as 03:12, 2h or 2026-03-01T12:00:00Z"),
        moment(m_at) });
    add(recordingOption(m_recording));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
    add(deepOption(invocation()));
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

/// On standard error, also beside JSON: an empty result of `held>10m` must not pass for proof that no lock is old.
void ListCommand::noteUnknownAges(Session& session, const LockSnapshot& snapshot) const
{
    if (!m_choice.filter)
        return;
    const auto unknown = std::count_if(snapshot.locks.begin(), snapshot.locks.end(),
        [&](const LockRecord& lock) { return isExcludedByUnknownAge(*m_choice.filter, lock, snapshot.takenAt); });
    if (unknown > 0)
        session.note(unknownAgeText(quint64(unknown)));
}

/// What was asked for, in its order.
void ListCommand::arrange(LockSnapshot& snapshot) const
{
    std::erase_if(snapshot.locks, [&](const LockRecord& lock) {
        return !m_choice.accepts(lock, snapshot.takenAt) || (m_stuck && suspicionScore(lock) == 0);
    });
    if (invocation().json && !m_stuck && !m_choice.sort)
        return;
    std::sort(snapshot.locks.begin(), snapshot.locks.end(), [&](const LockRecord& one, const LockRecord& other) {
        const int difference = m_stuck && !m_choice.sort ? suspicionScore(one) - suspicionScore(other) : 0;
        if (difference != 0)
            return difference > 0;
        if (!m_stuck || m_choice.sort)
            return m_choice.isBefore(one, other);
        // Whole seconds, so that the order in which keys were read does not decide.
        const auto age = [&snapshot](const LockRecord& lock) { return lock.heldFor(snapshot.takenAt).count() / 1000; };
        return age(one) != age(other) ? age(one) > age(other) : one.key < other.key;
    });
}

bool ListCommand::writeLocks(Session& session, const LockSnapshot& snapshot) const
{
    bool isShortened = false;
    const Writer write = [&](const QByteArray& piece) {
        isShortened = isShortened || piece.contains("\u2026");
        session.write(piece);
    };
    const std::vector<LockColumn>& columns = m_choice.columns;
    if (!columns.empty() && !session.streams().outIsTerminal) {
        writeTabbed(snapshot, columns, !invocation().quiet, write);
    } else if (m_stuck && columns.empty()) {
        write(suspectText(snapshot));
    } else {
        writeTable(snapshot, columns.empty() ? columnsOf(snapshot.status) : columns, write);
        writePossible(snapshot, write);
    }
    return isShortened;
}

/// `locks`: how many there were before any was left out.
QString ListCommand::summary(const LockSnapshot& snapshot, qsizetype locks) const
{
    if (m_stuck)
        return suspectNote(snapshot, locks, isWatched());
    const QString all = completenessText(snapshot.status, locks);
    if (!m_choice.filter)
        return all;
    return Cli::tr("%1 matching (total: %2)").arg(lockCount(snapshot)).arg(all);
}

void ListCommand::tell(Session& session, const LockSnapshot& snapshot, qsizetype locks) const
{
    session.note(summary(snapshot, locks) + scanSourceText(snapshot.status) + QStringLiteral(" - ")
        + serverText(snapshot.status));
    for (const QString& omission : omissionTexts(snapshot.status, invocation().deployment.specs.first().user))
        session.note(omission);
    if (snapshot.status.sampledOut > 0)
        session.note(Cli::tr("%1 (use --deep to read these keys)").arg(sampledOutText(snapshot.status)));
    for (const QString& text : locks == 0 ? nothingFoundTexts(snapshot, invocation()) : QStringList())
        session.note(text);
    for (const Error& trouble : snapshot.status.troubles)
        session.note(errorNote(trouble));
}

Result<int> ListCommand::tellPast(Session& session)
{
    Result<Recording> recording = openRecording(session, m_recording);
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
    noteUnknownAges(session, past.snapshot);
    arrange(past.snapshot);
    if (invocation().json) {
        writePastJson(past, [&session](const QByteArray& piece) { session.write(piece); });
        session.write("\n");
        return 0;
    }
    if (!past.snapshot.locks.empty())
        (void)writeLocks(session, past.snapshot);
    if (past.gap)
        session.note(gapText(*past.gap));
    else if (!past.snapshot.status.tellsAll())
        session.note(Cli::tr("locks may be missing: the recorder had not read all keys at that time"));
    for (const RecordedFilter& filter : std::as_const(past.filters))
        session.note(filterText(filter));
    if (const WatchStatus& status = past.snapshot.status; status.link == LinkState::Ready)
        session.note(recordedDatabasesText(status.databases.isEmpty() ? QList { status.database } : status.databases));
    if (!past.gap || !past.snapshot.locks.empty())
        session.note(Cli::tr("%1 locks at %2", nullptr, pluralCount(lockCount(past.snapshot)))
                         .arg(lockCount(past.snapshot))
                         .arg(wallTimeText(*m_at)));
    return 0;
}

Result<int> ListCommand::run(Session& session)
{
    if (m_at)
        return tellPast(session);
    Result<LockSnapshot> snapshot = isWatched() ? session.listAfter(m_duration) : session.listOnce();
    if (!snapshot)
        return fail(snapshot.error());
    if (const Status counted = countWaitersIfUsed(session, m_choice, *snapshot); !counted)
        return fail(counted.error());
    const qsizetype locks = lockCount(*snapshot);
    noteUnknownAges(session, *snapshot);
    arrange(*snapshot);
    if (invocation().json) {
        writeSnapshotJson(*snapshot, [&session](const QByteArray& piece) { session.write(piece); });
        session.write("\n");
        return 0;
    }
    if (writeLocks(session, *snapshot))
        session.note(Cli::tr("values that contain … are truncated; use show KEY or list --json to see the full values. "
                             "You can also pass a truncated value to other commands"));
    tell(session, *snapshot, locks);
    return 0;
}

} // namespace

CommandPointer makeListCommand() { return std::make_unique<ListCommand>(); }

} // namespace lockscope::cli
