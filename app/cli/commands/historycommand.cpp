// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdage.h"
#include "assessment/results/leadtext.h"
#include "assessment/storytext.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/options/queryoption.h"
#include "cli/options/recordednames.h"
#include "cli/output/locktext.h"
#include "cli/output/texttable.h"
#include "cli/session/historysearch.h"
#include "cli/session/pastoptions.h"
#include "cli/session/remoterecorder.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "families/guessablevalue.h"
#include "memory/auditbook.h"
#include "memory/incidenthistory.h"
#include "memory/memoryfiles.h"
#include "memory/recordingplace.h"
#include "problems/announcedhistory.h"
#include "recording/announcements/announcementfile.h"
#include "recording/historytext.h"
#include "recording/recordedcoverage.h"
#include "recording/recordingcut.h"
#include "recording/restoredholds.h"
#include "recording/search/recordedstory.h"
#include "recording/summedhistory.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/recordingjson.h"

#include <algorithm>
#include <functional>

namespace lockscope::cli {

namespace {

constexpr int longestHistoryCell = 60;
using HistoryRow = std::vector<QString>;

/// Writes what may be a million lines, until a signal comes.
class Lines {
public:
    explicit Lines(Session& session)
        : m_session(session)
    {
    }
    ~Lines() { m_session.write(m_text); }
    Q_DISABLE_COPY_MOVE(Lines)

    /// False: no more are wanted.
    [[nodiscard]] bool write(const QByteArray& line)
    {
        constexpr qsizetype pieceSize = 64 * 1024;
        m_text += line + '\n';
        if (m_text.size() < pieceSize)
            return true;
        m_session.write(std::exchange(m_text, {}));
        return !m_session.hearsSignal() && !m_session.outputClosed();
    }

private:
    Session& m_session;
    QByteArray m_text;
};

/// Each row is made when it is written, because there may be a million.
void writeTable(Session& session, const HistoryRow& titles, size_t rows, const std::function<HistoryRow(size_t)>& rowAt)
{
    if (rows == 0)
        return;

    TextTable table(
        std::vector<TextTable::Column>(titles.size()), [&session](const QByteArray& piece) { session.write(piece); });
    table.foldTo(TerminalStyle::of(session.streams().out));
    table.keepShortLastCells();
    table.add(titles);
    constexpr size_t rowsPerSignalCheck = 1000;
    for (size_t i = 0; i < rows; ++i) {
        table.add(rowAt(i));
        if ((i + 1) % rowsPerSignalCheck == 0 && (session.hearsSignal() || session.outputClosed()))
            return;
    }
    table.flush();
}

/// Incidents take their actions from the audit log, and would otherwise seem to have had none.
void noteUnreadableAuditLog(Session& session)
{
    AuditQuery latest;
    latest.limit = 1;
    if (const auto read = AuditBook(session.invocation().deployment.auditFile).entriesNow(latest); !read)
        session.complain(Cli::tr("actions may be missing, because the audit log cannot be read: %1")
                             .arg(errorMessage(read.error())));
}

/// The fingerprint stands beside what is known: --holder takes both.
QString holderCell(const HistoryHolder& holder)
{
    const QString print = QString::fromLatin1(shownPrint(holder.token));
    const QString known = recordedHolderText(holder.owner, holder.tokenPrefix);
    if (holderFingerprint(holder).isEmpty())
        return known;
    return known.isEmpty() ? print : QString(known + QLatin1Char(' ') + print);
}

/// Many holds last only milliseconds. Zero is not `< 1 ms` here, because the text may follow a `≥`.
QString recordedLengthText(Milliseconds length)
{
    return length.count() > 0 ? measuredLengthText(length.count()) : durationText(length);
}

HistoryRow rowOf(const LockHistory& history, const HeldInterval& held)
{
    const QString from = (held.isFromKnown ? QString() : QStringLiteral("\u2264 ")) + wallTimeText(held.fromMs);
    HoldAge age { Milliseconds(held.lengthMs()), held.isFromKnown ? HeldBound::Exact : HeldBound::AtLeast };
    age.isProven = !held.isFromKnown || !held.isLengthEstimated || held.renewals == 0;
    // A brief minimum says nothing about the age of a hold that may continue, but it does about a finished one.
    const bool isFinished = held.ended != HoldEnd::StillHeld && held.ended != HoldEnd::Unknown;
    const bool hasLength = age.isKnown() || (isFinished && held.lengthMs() > 0);
    const QString length = hasLength ? holdAgeText(age, recordedLengthText) : holdAgeText(age);
    return { from, length, displayText(history.locks[held.lock].key, longestHistoryCell),
        held.isUnread          ? Cli::tr("unknown")
            : held.holder == 0 ? QStringLiteral("-")
                               : holderCell(history.holderOf(held)),
        withOriginMark(holdEndText(history, held), history.originOf(held)), QString::number(held.renewals),
        held.waitersMax < 0 ? QStringLiteral("-") : QString::number(held.waitersMax) };
}

/// rowOf() without the counts, the year, the milliseconds, and the fingerprint of a holder that has a name.
HistoryRow compactRowOf(const LockHistory& history, const HeldInterval& held)
{
    constexpr int longestHolder = 20;
    const HistoryRow full = rowOf(history, held);
    const QDateTime start = QDateTime::fromMSecsSinceEpoch(held.fromMs);
    const bool isToday = start.date() == QDate::currentDate();
    const QString from = (held.isFromKnown ? QString() : QStringLiteral("\u2264 "))
        + start.toString(isToday ? QStringLiteral("HH:mm:ss") : QStringLiteral("MM-dd HH:mm"));

    const HistoryHolder holder = held.holder == 0 ? HistoryHolder() : history.holderOf(held);
    const QString name = recordedHolderText(holder.owner, holder.tokenPrefix);
    return { from, full.at(1), displayText(history.locks[held.lock].key),
        name.isEmpty() ? full.at(3) : displayText(name.toUtf8(), longestHolder), full.at(4) };
}

HistoryRow statisticsRowOf(const HoldStatistics& sum, HistoryGrouping grouping)
{
    const auto timeText = [&sum](qint64 ms) {
        const HeldBound bound = sum.isLowerBound ? HeldBound::AtLeast : HeldBound::Exact;
        return holdAgeText(
            { .length = Milliseconds(ms), .bound = bound, .isProven = !sum.isUncertain }, recordedLengthText);
    };
    const bool isUnknown = grouping == HistoryGrouping::Holder && sum.name.isEmpty() && sum.holder == 0;
    return { isUnknown ? Cli::tr("unknown") : displayText(sum.shownName(), longestHistoryCell),
        QString::number(sum.holds), timeText(sum.heldMs), timeText(sum.longestMs),
        sum.waitersMax < 0 ? QStringLiteral("-") : QString::number(sum.waitersMax), QString::number(sum.allExpiries),
        QString::number(sum.forced), QString::number(sum.lost) };
}

/// Nobody reads thousands: the first few say what to look at.
void tellOverlaps(Session& session, const LockHistory& history)
{
    constexpr size_t mostTold = 5;
    const size_t told = std::min(history.overlaps.size(), mostTold);
    for (size_t i = 0; i < told; ++i) {
        const HoldOverlap& overlap = history.overlaps[i];
        session.note(displayText(history.locks[overlap.lock].key, longestHistoryCell) + QStringLiteral(": ")
            + overlapText(history, overlap));
    }
    if (told < history.overlaps.size())
        session.note(Cli::tr("%1 more overlaps between holders", nullptr, pluralCount(history.overlaps.size() - told))
                         .arg(history.overlaps.size() - told));
}

void writeCoverage(Session& session, const LockHistory& history, const Coverage& coverage)
{
    Lines lines(session);
    for (const RecordedGap& gap : history.gaps)
        (void)lines.write(gapToJson(gap));
    if (history.gaps.empty() ? !coverage.blindSpots().isEmpty() : !limitTexts(history).isEmpty())
        (void)lines.write(coverageToJson(history, coverage));
}

/// The periods of a few gaps are part of the answer; more are summarized.
void noteBlindSpots(Session& session, const Coverage& coverage)
{
    constexpr qsizetype mostListed = 4;
    const QList<BlindSpot> spots = coverage.blindSpots();
    if (session.invocation().quiet || spots.size() > mostListed)
        return session.noteCoverage(coverage);
    for (const BlindSpot& spot : spots)
        session.note(spot.message);
}

/// For a terminal: the period, the databases and the blind spots in one note. Something was recorded.
QString shortCoverageText(const LockHistory& history, const HistoryQuery& query, const Coverage& coverage)
{
    const qint64 fromMs = std::min(std::max(history.firstMs, query.sinceMs), history.lastMs);
    QString text = Cli::tr("recorded from %1 to %2").arg(wallSecondText(fromMs), wallSecondText(history.lastMs));

    QStringList databases;
    for (const qint32 database : history.databases)
        databases += QString::number(database);
    if (!databases.isEmpty())
        text = Cli::tr("%1, only in database %2").arg(text, databases.join(u", "));
    return coverage.blindSpots().isEmpty() ? text : Cli::tr("%1; %2").arg(text, coverage.summary());
}

/// Returns false, and prints nothing, unless the reader wants the short form.
bool noteShortCoverage(
    Session& session, const LockHistory& history, const HistoryQuery& query, const Coverage& coverage)
{
    if (!session.wantsShortText() || session.invocation().quiet || history.firstMs == 0)
        return false;
    const QString text = shortCoverageText(history, query, coverage);
    session.note(
        coverage.blindSpots().size() > 1 ? Cli::tr("%1; use --verbose to list all blind spots").arg(text) : text);
    return true;
}

/// States what the answer covers. "Nobody" is said only of a time and of locks that were recorded.
void noteCoverage(
    Session& session, const LockHistory& history, bool hasHolds, const HistoryQuery& query, const Coverage& coverage)
{
    // An empty answer needs every qualification.
    if (hasHolds && noteShortCoverage(session, history, query, coverage))
        return;

    noteBlindSpots(session, coverage);
    if (!history.databases.isEmpty())
        session.note(recordedDatabasesText(history.databases));
    if (history.firstMs == 0) {
        if (!history.gaps.empty())
            session.note(Cli::tr("nothing was recorded at that time"));
        return;
    }
    if (!hasHolds && coverage.blindSpots().isEmpty() && query.holder.isEmpty())
        return session.note(
            Cli::tr("the recording shows no locks held between %1 and %2")
                .arg(wallTimeText(std::max(history.firstMs, query.sinceMs)), wallTimeText(history.lastMs)));
    if (!hasHolds)
        session.note(Cli::tr("no matching locks were held in the recorded period"));
    const bool mayBePartOfToken = !query.holder.isEmpty() && !isShortNumber(query.holder.toUtf8());
    if (!hasHolds && mayBePartOfToken && history.tokenPrefixes.isEmpty())
        session.note(Cli::tr(
            "--holder can match part of a token only if the recording was made with the --token-prefix option"));
    session.note(coveredText(history, query.sinceMs));
}

/// An empty answer would otherwise mean that this holder had no lock.
void noteUnrecordedValue(Session& session, const QString& holder)
{
    if (isShortNumber(holder.toUtf8()))
        session.complain(Cli::tr("--holder cannot match a value of four to eight digits: it may be a login code, so no "
                                 "fingerprint of it is recorded. Search for the lock's key instead"));
}

/// An export stores its selection, so that has to be a list of patterns instead of a search.
Status selectForExport(HistoryQuery& query, const LockHistory& history)
{
    constexpr qsizetype mostExportedKeys = 1000;
    if (!std::exchange(query.filter, {}))
        return {};
    query.matches = globsOfHeldKeys(history, mostExportedKeys + 1);
    if (query.matches.isEmpty())
        return fail(ErrorKind::NoSuchKey, Cli::tr("no matching locks were held in the recorded period"));
    if (query.matches.size() > mostExportedKeys)
        return usage(Cli::tr("more than %1 locks match. Use --match to export them").arg(mostExportedKeys));
    return {};
}

void writeIncidentEntry(Session& session, const RecordedIncident& incident)
{
    if (session.invocation().json) {
        JsonWriter json;
        writePastIncident(json, incident);
        return session.write(json.take() + '\n');
    }

    constexpr int labelWidth = 8;
    session.writeLine(pastIncidentTitle(incident));
    for (const auto& [label, text] : pastIncidentLines(incident))
        session.writeLine(u"   " + fitted(label, labelWidth) + u' ' + text);
    QString label = Cli::tr("Events");
    for (const QStringList lines = storyLines(incident.story); const QString& line : lines)
        session.writeLine(u"   " + fitted(std::exchange(label, {}), labelWidth) + u' ' + line);
}

/// Statistics and stories combine holds, so they cannot mark each one.
void noteOrigins(Session& session, const LockHistory& history)
{
    for (size_t i = 0; i < history.periods.size(); ++i) {
        const ServerPeriod& period = history.periods[i];
        const qint64 sinceMs = i == 0 ? history.firstMs : period.sinceMs;
        const qint64 untilMs = i + 1 < history.periods.size() ? history.periods[i + 1].sinceMs : history.lastMs;
        if (!serverOriginName(period.origin).isEmpty()) {
            session.note(withOriginMark(
                Cli::tr("recorded from %1 to %2").arg(wallTimeText(sinceMs), wallTimeText(untilMs)), period.origin));
        }
    }
}

void writeDiagnosedLeads(Session& session, const HistoryQuery& query, const ServerLineage& lineage)
{
    const Result<QList<DiagnosedLead>> leads = diagnosedLeads(session.invocation().deployment.specs, query, lineage);
    if (!leads)
        return session.complain(unreadableMemorySpot(leads.error()).message);
    for (const DiagnosedLead& lead : *leads) {
        const LeadText text = leadText(lead.group, {});
        session.writeLine(withOriginMark(Cli::tr("Unverified: %1").arg(text.subject), lead.origin));
        for (const QString& line : { text.facts, text.innocent, text.decision })
            session.writeLine(u"   " + line);
    }
}

class HistoryCommand final : public Command {
public:
    HistoryCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<int> cut(Session& session, Recording& recording, const HistoryQuery& query) const;
    void writeHolds(Session& session, const LockHistory& history) const;
    void tellStory(Session& session, const LockHistory& history, const HistoryQuery& query) const;
    [[nodiscard]] HistoryGrouping grouping() const;
    void writeStatistics(Session& session, const LockHistory& history, LargeVector<HoldStatistics> summed) const;
    /// Only what the output needs, for a question without a key, pattern or name.
    [[nodiscard]] SummedHistory readNeeded(Session& session, Recording& recording, const HistoryQuery& query);
    [[nodiscard]] Result<QList<RecordedIncident>> knownIncidents(Session& session, const HistoryQuery& query) const;
    [[nodiscard]] QList<RecordedIncident> withDiagnosed(
        Session& session, QList<RecordedIncident> recorded, const HistoryQuery& query) const;
    [[nodiscard]] Result<Recording> open(Session& session, HistoryQuery& query);
    [[nodiscard]] Status writeIncidents(Session& session, const HistoryQuery& query) const;
    [[nodiscard]] Status writeActions(Session& session, const HistoryQuery& query) const;
    void writeWithoutRecording(Session& session, HistoryQuery query) const;
    void noteForced(Session& session, LockHistory& history);
    /// A shared recorder is asked only once.
    [[nodiscard]] const QList<Announcement>& announced(Session& session);
    /// The recording beside which the announcements are, and with --incidents the incidents.
    [[nodiscard]] QString recordingFile(Session& session) const;

    QString m_file;
    QString m_opened; // the recording that is read
    ServerLineage m_lineage;
    std::optional<QList<Announcement>> m_announced;
    QString m_out;
    QString m_holder;
    std::optional<QString> m_name;
    std::optional<qint64> m_since;
    std::optional<qint64> m_until;
    QString m_by = QStringLiteral("lock");
    bool m_statistics = false;
    bool m_incidents = false;
    bool m_actions = false;
    bool m_hidesNames = false;
};

HistoryCommand::HistoryCommand()
    : Command({ "history", CommandGroup::Past, Argument::Own, "[KEY|PATTERN|NAME]",
        Cli::tr("show who held each lock, when, and how each hold ended"),
        { { QStringLiteral("lockscope-cli history orders:42 --since 03:00"),
              Cli::tr("show the history of one lock since 03:00") },
            { QStringLiteral("lockscope-cli history nightly-report"),
                Cli::tr("find the locks of a job by its name, and show what happened to them") },
            { QStringLiteral("lockscope-cli history --stats --by prefix"),
                Cli::tr("show which locks were held the longest and which expired without being released") },
            { QStringLiteral("lockscope-cli history --since 1h --out incident.lockrec"),
                Cli::tr("export the last hour of history to attach to a ticket") } } })
{
    add(nameOption(m_name));
    add({ "holder", "TEXT",
        Cli::tr("show only this holder (specify a token, a recorded token prefix, a #fingerprint or a host)"),
        text(m_holder) });
    add({ "since", "WHEN", Cli::tr("start time, such as 03:12, 2h, 7d or 2026-03-01T12:00:00Z"), moment(m_since) });
    add({ "until", "WHEN", Cli::tr("end time"), moment(m_until) });
    add(recordingOption(m_file));
    add({ "stats", "", Cli::tr("show total hold times (longest first) instead of individual records"),
        flag(m_statistics) });
    add({ "by", "lock|group|prefix|holder", Cli::tr("grouping for the --stats results (default: lock)"),
        oneWord({ QStringLiteral("lock"), QStringLiteral("group"), QStringLiteral("prefix"), QStringLiteral("holder") },
            m_by) });
    add({ "incidents", "", Cli::tr("list past problems with their holders, waiters and endings"), flag(m_incidents) });
    add({ "actions", "", Cli::tr("list the actions that operators have announced"), flag(m_actions) });
    add({ "out", "FILE", Cli::tr("export the selected part of the recording to a file"), text(m_out) });
    add({ "hide-names", "", Cli::tr("anonymize keys, holders, fingerprints and servers in the --out file"),
        flag(m_hidesNames) });
}

Status HistoryCommand::check()
{
    if (m_since && m_until && *m_since > *m_until)
        return usage(Cli::tr("--since is later than --until"));
    if (m_incidents && (m_statistics || !m_out.isEmpty() || !m_holder.isEmpty()))
        return usage(Cli::tr("--incidents cannot be used with --stats, --holder or --out"));
    if (m_actions
        && (m_incidents || m_statistics || !m_out.isEmpty() || !m_holder.isEmpty()
            || !invocation().typed.families.isEmpty()))
        return usage(Cli::tr("--actions cannot be used with --incidents, --stats, --holder, --family or --out"));
    if (m_hidesNames && m_out.isEmpty())
        return usage(Cli::tr("--hide-names requires --out"));
    return checkNameOption(invocation(), m_name);
}

Result<int> HistoryCommand::cut(Session& session, Recording& recording, const HistoryQuery& query) const
{
    if (const Status written = cutRecording(recording, { query, m_hidesNames }, m_out); !written)
        return fail(written.error());
    session.note(Cli::tr("written to %1").arg(m_out));
    session.noteCoverage(coverageOf(outlineOf(recording, query), query));
    return 0;
}

QString HistoryCommand::recordingFile(Session& session) const
{
    if (!m_file.isEmpty())
        return m_file;
    const QString shared = m_incidents ? session.recorder().incidents() : session.recorder().actions();
    if (!shared.isEmpty())
        return shared;
    return invocation().typed.recorder ? existingRecording(invocation().deployment.specs) : m_opened;
}

const QList<Announcement>& HistoryCommand::announced(Session& session)
{
    if (!m_announced)
        m_announced = announcementsBeside(recordingFile(session));
    return *m_announced;
}

void HistoryCommand::noteForced(Session& session, LockHistory& history)
{
    AuditQuery query;
    query.action = QString::fromLatin1(auditaction::forceRelease);
    query.sinceMs = history.firstMs;
    const AuditBook book(invocation().deployment.auditFile);
    const Result<QList<AuditEntry>> entries = book.entriesNow(query);
    if (entries)
        noteForcedEnds(history, *entries);
    else
        session.note(Cli::tr("cannot determine who force-released the locks: %1").arg(entries.error().detail));
    query.action = QString::fromLatin1(auditaction::restore);
    noteRestores(history, book.entriesNow(query).value_or(QList<AuditEntry>()));
    query.action = QString::fromLatin1(auditaction::shorten);
    noteForcedEnds(history, book.entriesNow(query).value_or(QList<AuditEntry>()));

    const QList<Announcement>& announcements = announced(session);
    noteAnnouncedEnds(history, announcements);
    noteAnnouncedRestores(history, announcements);
}

void HistoryCommand::writeHolds(Session& session, const LockHistory& history) const
{
    if (invocation().json) {
        Lines lines(session);
        for (const HoldOverlap& overlap : history.overlaps)
            (void)lines.write(overlapToJson(history, overlap));
        for (const HeldInterval& held : history.intervals) {
            if (!lines.write(heldToJson(history, held)))
                return;
        }
        return;
    }
    const bool isCompact = needsCompactTable(TerminalStyle::of(session.streams().out)) && !invocation().verbose;
    HistoryRow titles { Cli::tr("FROM"), columnTitle(LockColumn::Held, session.streams().outIsTerminal), Cli::tr("KEY"),
        Cli::tr("HOLDER"), Cli::tr("ENDED") };
    if (!isCompact)
        titles.insert(titles.end(), { Cli::tr("RENEWALS"), Cli::tr("WAITERS") });
    writeTable(session, titles, history.intervals.size(), [&](size_t row) {
        return isCompact ? compactRowOf(history, history.intervals[row]) : rowOf(history, history.intervals[row]);
    });
}

Result<QList<RecordedIncident>> HistoryCommand::knownIncidents(Session& session, const HistoryQuery& query) const
{
    const DeploymentOptions& deployment = invocation().deployment;
    Result<QList<RecordedIncident>> recorded = recordedIncidents(recordingFile(session), query, deployment.auditFile);
    // A file that the operator names may be of any deployment.
    if (!recorded || !m_file.isEmpty())
        return recorded;
    return withDiagnosed(session, std::move(*recorded), query);
}

QList<RecordedIncident> HistoryCommand::withDiagnosed(
    Session& session, QList<RecordedIncident> recorded, const HistoryQuery& query) const
{
    QList<Error> unreadable;
    recorded = withDiagnosedIncidents(std::move(recorded), invocation().deployment.specs, query,
        invocation().deployment.auditFile, m_lineage, &unreadable);
    for (const Error& error : std::as_const(unreadable))
        session.complain(unreadableMemorySpot(error).message);
    return recorded;
}

/// Only a trace knows the clients, so the stories of incidents replace the recording's where they exist.
void HistoryCommand::tellStory(Session& session, const LockHistory& history, const HistoryQuery& query) const
{
    constexpr qsizetype mostBriefLines = 20;
    LockStory story = storyOf(history);
    const QList<RecordedIncident> incidents = knownIncidents(session, query).value_or(QList<RecordedIncident>());
    for (const RecordedIncident& incident : incidents) {
        LockStory traced = incident.story;
        traced.removeIf([&query](const StoryEvent& event) {
            return !event.isTraced || event.atMs < query.sinceMs || event.atMs > query.untilMs
                || !query.selects(event.key, event.database, query.families.value(0));
        });
        story = mergedStory(story, traced);
    }
    if (story.isEmpty())
        return;
    session.writeLine(u'\n' + Cli::tr("What happened:"));
    for (const QStringList lines = storyLines(story, invocation().verbose ? mostStoryEvents : mostBriefLines);
         const QString& line : lines)
        session.writeLine(u"   " + line);
    if (const QString doubleRun = doubleRunText(story); !doubleRun.isEmpty())
        session.writeLine(doubleRun);
}

HistoryGrouping HistoryCommand::grouping() const
{
    return m_by == QLatin1StringView("lock")  ? HistoryGrouping::Lock
        : m_by == QLatin1StringView("holder") ? HistoryGrouping::Holder
        : m_by == QLatin1StringView("group")  ? HistoryGrouping::Group
                                              : HistoryGrouping::Prefix;
}

void HistoryCommand::writeStatistics(
    Session& session, const LockHistory& history, LargeVector<HoldStatistics> summed) const
{
    const HistoryGrouping by = grouping();
    const LargeVector<HoldStatistics> sums = statisticsOf(history, by, std::move(summed));
    const LargeVector<quint32> order = longestFirst(sums);
    Lines lines(session);
    if (invocation().json) {
        for (const quint32 index : order) {
            if (!lines.write(statisticsToJson(sums[index])))
                return;
        }
    } else {
        const HistoryRow titles { Cli::tr("NAME"), Cli::tr("HOLDS"), Cli::tr("IN ALL"), Cli::tr("LONGEST"),
            Cli::tr("WAITERS"), Cli::tr("EXPIRED"), Cli::tr("BY FORCE"), Cli::tr("LOST") };
        writeTable(session, titles, order.size(), [&](size_t row) { return statisticsRowOf(sums[order[row]], by); });
    }

    if (std::ranges::any_of(sums, &HoldStatistics::isShared))
        session.note(Cli::tr("the figures of semaphores and read locks are minimums: a holder that came and went "
                             "between two reads is not counted"));
}

Status HistoryCommand::writeIncidents(Session& session, const HistoryQuery& query) const
{
    noteUnreadableAuditLog(session);
    const Result<QList<RecordedIncident>> incidents = knownIncidents(session, query);
    if (!incidents)
        return fail(incidents.error());
    for (const RecordedIncident& incident : *incidents)
        writeIncidentEntry(session, incident);
    if (incidents->isEmpty())
        session.note(Cli::tr("no matching incidents were recorded. Exports contain none"));
    return {};
}

Status HistoryCommand::writeActions(Session& session, const HistoryQuery& query) const
{
    Result<QList<Announcement>> stored = readAnnouncements(announcementFileOf(recordingFile(session)));
    if (!stored)
        return fail(stored.error());
    stored->removeIf([&query](const Announcement& one) {
        return one.receivedMs < query.sinceMs || one.receivedMs > query.untilMs
            || std::ranges::none_of(
                one.locks, [&](const AnnouncedLock& lock) { return query.selects(lock.key, one.database, {}); });
    });
    for (const Announcement& announcement : std::as_const(*stored)) {
        JsonWriter json;
        writeAnnouncement(json, announcement);
        if (invocation().json)
            session.write(json.take() + '\n');
        else
            session.writeLine(wallTimeText(announcement.receivedMs) + u"  " + recordedAnnouncementText(announcement));
    }
    if (stored->isEmpty())
        session.note(Cli::tr("no matching announcements were recorded. The recorder needs permission to subscribe to "
                             "%1, and exports contain none")
                         .arg(QLatin1StringView(announcementChannel)));
    return {};
}

/// Diagnoses remember some events even if no recorder has run. The command still fails, because scripts rely on its
/// exit code to tell that nothing is recorded.
void HistoryCommand::writeWithoutRecording(Session& session, HistoryQuery query) const
{
    const bool isJson = invocation().json;
    if ((isJson && !m_incidents) || m_statistics || m_actions || !m_out.isEmpty() || !m_holder.isEmpty())
        return;

    // Scripts pass keys that may be free, so the matches of such a key as a name are not in JSON.
    if (const std::optional<LockQuery> asked = lockQueryOf(invocation(), m_name);
        asked && (!isJson || asked->kind() != LockQuery::Kind::KeyOrName)) {
        query.key.reset();
        query.filter = [asked = *asked](
                           const QByteArray& key, const QByteArray&) { return asked.fit(key) >= NameFit::Substring; };
    }
    for (const auto incidents = withDiagnosed(session, {}, query); const RecordedIncident& incident : incidents)
        writeIncidentEntry(session, incident);
    if (!isJson)
        writeDiagnosedLeads(session, query, m_lineage);
}

Result<Recording> HistoryCommand::open(Session& session, HistoryQuery& query)
{
    // A named file may be of any deployment, and a shared recorder has compared the servers itself.
    const bool isLocal = m_file.isEmpty() && !invocation().typed.recorder;
    if (isLocal)
        m_lineage = presentLineage(session);
    Result<Recording> recording = openRecording(session, m_file, m_since, m_until, m_lineage);
    if (!recording) {
        if (troubleOf(recording.error()) == Trouble::NoRecording)
            writeWithoutRecording(session, query);
        return recording;
    }

    m_opened = recording->path();
    // The recording of another name may have all databases.
    const QList<ConnectionSpec>& specs = invocation().deployment.specs;
    if (isLocal && specs.first().database != 0 && m_opened != standardRecording(specs))
        query.database = specs.first().database;
    return recording;
}

SummedHistory HistoryCommand::readNeeded(Session& session, Recording& recording, const HistoryQuery& query)
{
    if (m_incidents || m_actions)
        return { outlineOf(recording, query) };
    if (!m_statistics)
        return { historyOf(recording, query) };

    // noteForced() reports an audit log that cannot be read.
    const AuditBook book(invocation().deployment.auditFile);
    AuditQuery endings;
    endings.sinceMs = recording.span().firstMs;
    QList<AuditEntry> audited;
    for (const char* action : { auditaction::forceRelease, auditaction::shorten }) {
        endings.action = QString::fromLatin1(action);
        audited += book.entriesNow(endings).value_or(QList<AuditEntry>());
    }
    return summedHistoryOf(recording, query, grouping(), audited, announced(session));
}

Result<int> HistoryCommand::run(Session& session)
{
    HistoryQuery query = pastQuery(invocation());
    query.holder = m_holder;
    noteUnrecordedValue(session, m_holder);
    query.sinceMs = m_since.value_or(0);
    query.untilMs = m_until.value_or(query.untilMs);
    if (!invocation().arguments.isEmpty())
        query.key = invocation().key();
    Result<Recording> recording = open(session, query);
    if (!recording)
        return fail(recording.error());
    if (const Status resolved = resolveRecordedNames(*recording, query, invocation().isKeyExact); !resolved)
        return fail(resolved.error());
    const std::optional<LockQuery> asked = lockQueryOf(invocation(), m_name);
    if (!m_out.isEmpty() && !asked)
        return cut(session, *recording, query);
    SummedHistory read = asked
        ? SummedHistory { searchHistory(session, *recording, *asked, query, invocation().json || !m_out.isEmpty()) }
        : readNeeded(session, *recording, query);
    LockHistory& history = read.history;
    const bool hasHolds = read.hasHolds();
    if (recording->wasEnded())
        return fail(ErrorKind::Cancelled);
    if (!m_out.isEmpty())
        return selectForExport(query, history).and_then([&] { return cut(session, *recording, query); });
    m_lineage = markOrigins(history, m_lineage);
    const Coverage coverage = coverageOf(history, query);
    if (m_incidents || m_actions) {
        return (m_actions ? writeActions(session, query) : writeIncidents(session, query)).transform([&] {
            if (!noteShortCoverage(session, history, query, coverage)) {
                noteBlindSpots(session, coverage);
                if (history.firstMs > 0)
                    session.note(coveredText(history, query.sinceMs));
            }
            return session.exitStatus(0);
        });
    }
    noteForced(session, history);
    if (invocation().json)
        writeCoverage(session, history, coverage);
    if (m_statistics)
        writeStatistics(session, history, std::move(read.sums));
    else
        writeHolds(session, history);
    if (asked && !m_statistics && !invocation().json && m_holder.isEmpty()) {
        tellStory(session, history, query);
        // The recording may be older than the diagnosis.
        if (history.intervals.empty() && m_file.isEmpty())
            writeDiagnosedLeads(session, query, m_lineage);
    }
    for (const RecordedTakeover& takeover : history.takeovers)
        session.note(takeoverText(takeover));
    noteOrigins(session, history);
    tellOverlaps(session, history);
    noteCoverage(session, history, hasHolds, query, coverage);
    return session.exitStatus(0);
}

} // namespace

CommandPointer makeHistoryCommand() { return std::make_unique<HistoryCommand>(); }

} // namespace lockscope::cli
