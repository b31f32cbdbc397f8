// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/output/texttable.h"
#include "cli/session/session.h"
#include "families/familyregistry.h"
#include "memory/auditbook.h"
#include "operations/model/restorable.h"
#include "operations/model/restorerequest.h"
#include "operations/restore/publicentry.h"
#include "reports/audittext.h"

#include <QFileInfo>

#include <optional>

namespace lockscope::cli {

namespace {

constexpr size_t auditColumnCount = 9;
constexpr size_t auditServerColumn = 3;
constexpr int widestAuditCell = 44;
constexpr int widestAuditServer = 120; // includes the route through SSH or Kubernetes

/// Operators' own words may hold anything: on a terminal they are shown, not obeyed.
QString shown(const QString& text) { return displayText(text.toUtf8()); }

QString orDash(const QString& text) { return text.isEmpty() ? QStringLiteral("-") : text; }

/// The reason, and what a later undo depends on.
QStringList reasonParts(const AuditEntry& entry)
{
    QStringList parts { shown(entry.reason) };
    if (!entry.ticket.isEmpty())
        parts += QLatin1Char('[') + shown(entry.ticket) + QLatin1Char(']');
    const bool isEnded = entry.action == QLatin1StringView(auditaction::forceRelease)
        && entry.outcome == releaseOutcomeName(ReleaseOutcome::Released);
    const QString lost = isEnded
        ? restoreObstacle(FamilyRegistry::instance().byName(entry.family.toUtf8()), entry.oldValueState)
        : QString();
    if (!lost.isEmpty())
        parts += Cli::tr("(cannot be restored: %1)").arg(lost);
    if (entry.relatedId > 0)
        parts += Cli::tr("(for entry %1)").arg(entry.relatedId);
    if (entry.restoredBy > 0)
        parts += Cli::tr("(restored by entry %1)").arg(entry.restoredBy);
    return parts;
}

/// The next holder, and the outcome on each master.
QStringList sequelParts(const AuditEntry& entry)
{
    QStringList parts;
    const bool isAcquired = entry.aftermath && entry.aftermath->afterMs >= 0;
    if (isAcquired && entry.aftermath->nextFingerprint.isEmpty())
        parts += Cli::tr("(acquired by an unidentified client after %1)")
                     .arg(durationText(Milliseconds(entry.aftermath->afterMs)));
    else if (isAcquired)
        parts += Cli::tr("(acquired by %1 after %2)")
                     .arg(entry.aftermath->nextFingerprint, durationText(Milliseconds(entry.aftermath->afterMs)));
    else if (entry.aftermath)
        parts += Cli::tr("(next holder: none seen within %1)")
                     .arg(durationText(Milliseconds(entry.aftermath->watchedMs)));
    for (const AuditNodeResult& node : entry.nodes)
        parts += QStringLiteral("%1: %2").arg(shown(node.node), QString::fromUtf8(node.outcome));
    return parts;
}

QString remarks(const AuditEntry& entry, bool isCompact)
{
    QStringList parts = reasonParts(entry) + (isCompact ? QStringList() : sequelParts(entry));
    if (!entry.error.isEmpty())
        parts += QStringLiteral("– ") + shown(entry.error);
    parts.removeAll(QString());
    return parts.join(QLatin1Char(' '));
}

QString outcomeCell(const AuditEntry& entry)
{
    return entry.outcome.isEmpty() ? Cli::tr("unfinished") : shown(entry.outcome);
}

TextTable::Row auditRow(const AuditEntry& entry)
{
    const QDateTime at = QDateTime::fromMSecsSinceEpoch(entry.atMs);
    const QString& fingerprint = entry.tokenFingerprint.isEmpty() ? entry.outcomeFingerprint : entry.tokenFingerprint;
    return { QString::number(entry.id), at.toString(QStringLiteral("yyyy-MM-dd HH:mm:ss")),
        shown(entry.osUser + QLatin1Char('@') + entry.host),
        shown(entry.server) + QLatin1Char('/') + QString::number(entry.database), shown(entry.action),
        orDash(displayText(entry.key, widestAuditCell)), orDash(shown(fingerprint)), outcomeCell(entry),
        remarks(entry, false) };
}

/// The time of an entry from today, and otherwise its date.
TextTable::Row compactAuditRow(const AuditEntry& entry)
{
    const QDateTime at = QDateTime::fromMSecsSinceEpoch(entry.atMs);
    const bool isToday = at.date() == QDate::currentDate();
    return { QString::number(entry.id),
        at.toString(isToday ? QStringLiteral("HH:mm:ss") : QStringLiteral("yyyy-MM-dd")), shown(entry.action),
        orDash(displayText(entry.key)), outcomeCell(entry), remarks(entry, true) };
}

TextTable compactAuditTable(Session& session)
{
    const TextTable::Row titles { Cli::tr("ID"), Cli::tr("TIME"), Cli::tr("ACTION"), Cli::tr("KEY"), Cli::tr("OUTCOME"),
        Cli::tr("REASON") };
    TextTable table(
        std::vector<TextTable::Column>(titles.size()), [&session](const QByteArray& piece) { session.write(piece); });
    table.foldTo(TerminalStyle::of(session.streams().out), { 5, 3 }); // the reason, and then the key
    table.keepShortLastCells();
    table.add(titles);
    return table;
}

TextTable auditTable(Session& session)
{
    std::vector<TextTable::Column> columns(auditColumnCount, { false, widestAuditCell });
    columns[auditServerColumn] = { false, widestAuditServer };
    TextTable table(std::move(columns), [&session](const QByteArray& piece) { session.write(piece); });
    // The time, the action, the key and the outcome stay in the row for as long as possible.
    table.foldTo(TerminalStyle::of(session.streams().out), { 8, auditServerColumn, 6, 2 });
    table.add({ Cli::tr("ID"), Cli::tr("TIME"), Cli::tr("WHO"), Cli::tr("SERVER/DB"), Cli::tr("ACTION"), Cli::tr("KEY"),
        Cli::tr("TOKEN"), Cli::tr("OUTCOME"), Cli::tr("REASON") });
    return table;
}

QString verdictText(const AuditVerdict& verdict, const QString& file)
{
    if (!verdict.whole)
        return Cli::tr("BROKEN: %1 (%2); the preceding %3 rows are intact", nullptr, pluralCount(verdict.rows))
            .arg(verdict.fault, file, QString::number(verdict.rows));
    return Cli::tr("whole: %1 in %2 (file %3); last hash %4")
        .arg(Cli::tr("%1 entries", nullptr, pluralCount(verdict.entries)).arg(verdict.entries))
        .arg(Cli::tr("%1 rows", nullptr, pluralCount(verdict.rows)).arg(verdict.rows))
        .arg(file, verdict.head.isEmpty() ? QStringLiteral("-") : QString::fromLatin1(verdict.head));
}

constexpr int brokenStatus = 1;

QStringList outcomeWords()
{
    QStringList words { QStringLiteral("unfinished"), QStringLiteral("armed") };
    for (int i = 0; i < releaseOutcomeCount; ++i)
        words += QString(releaseOutcomeName(ReleaseOutcome(i)));
    for (int i = 0; i < restoreOutcomeCount; ++i)
        words += QString(restoreOutcomeName(RestoreOutcome(i)));
    words.removeDuplicates();
    return words;
}

QStringList actionWords()
{
    QStringList words;
    for (const char* word : auditaction::all)
        words += QString::fromLatin1(word);
    return words;
}

/// A word of the log, also as commands and options write it: `force-release`. An unknown one would find nothing, and
/// nothing reads like *it did not happen*.
Option::Reader loggedWord(const QStringList& known, QString& place)
{
    return oneOf(known, place, [known](const QString& typed) {
        const QString word = typed.trimmed().toLower().replace(u'-', u'_').replace(u' ', u'_');
        return known.contains(word) ? std::optional(word) : std::nullopt;
    });
}

class AuditCommand final : public Command {
public:
    AuditCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] QList<QByteArray> globs() const override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<int> verify(Session& session, const AuditBook& book) const;
    [[nodiscard]] Result<int> exportAll(Session& session, const AuditBook& book) const;
    [[nodiscard]] Result<int> list(Session& session, const AuditBook& book) const;

    AuditQuery m_query;
    std::optional<QByteArray> m_key;
    bool m_verify = false;
    QString m_exportFile;
};

AuditCommand::AuditCommand()
    : Command({ "audit", CommandGroup::OthersLocks, Argument::None, "", Cli::tr("list, verify or export the audit log"),
        { { QStringLiteral("lockscope-cli audit --since 24h"), Cli::tr("show who released which lock, and why") },
            { QStringLiteral("lockscope-cli audit --verify"), Cli::tr("check whether the log has been altered") } } })
{
    add({ "since", "WHEN", Cli::tr("start time, such as 2h, 7d, 2026-03-01 or 2026-03-01T12:00:00Z"),
        moment(m_query.sinceMs) });
    add({ "until", "WHEN", Cli::tr("end time"), moment(m_query.untilMs) });
    add({ "key", "GLOB", Cli::tr("list only entries whose key matches this pattern"), bytes(m_key) });
    add({ "user", "NAME", Cli::tr("list only actions performed by this account or Redis user"), text(m_query.user) });
    add({ "action", "NAME", Cli::tr("list only these actions, such as force_release, restore or write_armed"),
        loggedWord(actionWords(), m_query.action) });
    add({ "outcome", "NAME",
        Cli::tr("list only these outcomes, such as released or outcome_unknown; use unfinished for entries with no "
                "recorded outcome"),
        loggedWord(outcomeWords(), m_query.outcome) });
    add({ "limit", "N", Cli::tr("list only the newest N entries"), number(m_query.limit, 1) });
    add({ "verify", "", Cli::tr("verify the hash chain; exit with code 1 if the chain is broken"), flag(m_verify) });
    add({ "export", "FILE", Cli::tr("export the entries to FILE.csv or FILE.json"),
        [this](const QString& file) -> Status {
            m_exportFile = file;
            const QString suffix = QFileInfo(file).suffix().toLower();
            const bool isKnown = suffix == QLatin1StringView("csv") || suffix == QLatin1StringView("json");
            return isKnown ? Status() : usage(Cli::tr("expected FILE.csv or FILE.json"));
        } });
}

Status AuditCommand::check()
{
    m_query.keyGlob = m_key.value_or(QByteArray());
    m_query.matches = QByteArrayList(invocation().deployment.watch.matches);
    for (const QString& family : invocation().typed.families)
        m_query.families += family.toUtf8();
    if (m_query.sinceMs && m_query.untilMs && *m_query.sinceMs > *m_query.untilMs)
        return usage(Cli::tr("--since is later than --until"));
    if (m_verify && !m_exportFile.isEmpty())
        return usage(Cli::tr("--verify and --export cannot be used together"));
    return {};
}

QList<QByteArray> AuditCommand::globs() const { return Command::globs() + QList<QByteArray> { m_query.keyGlob }; }

Result<int> AuditCommand::verify(Session& session, const AuditBook& book) const
{
    const Result<AuditVerdict> verdict = book.verifyNow();
    if (!verdict)
        return fail(verdict.error());
    if (invocation().json)
        session.write(auditVerdictToJson(*verdict) + '\n');
    else
        session.writeLine(verdictText(*verdict, book.file()));
    return verdict->whole ? 0 : brokenStatus;
}

Result<int> AuditCommand::exportAll(Session& session, const AuditBook& book) const
{
    const Result<qint64> written = book.exportNow(m_exportFile, m_query);
    if (!written)
        return fail(written.error());
    if (*written == 0)
        session.complain(Cli::tr("no entries match because %1 is empty").arg(m_exportFile));
    if (!invocation().json) {
        session.writeLine(
            Cli::tr("%1 entries written to %2", nullptr, pluralCount(*written)).arg(*written).arg(m_exportFile));
        return 0;
    }
    session.write(jsonLine([&](JsonWriter& json) {
        json.field("exported", *written);
        json.field("file", m_exportFile);
    }));
    return 0;
}

Result<int> AuditCommand::list(Session& session, const AuditBook& book) const
{
    std::optional<TextTable> table;
    bool isEmpty = true;
    const bool isCompact = needsCompactTable(TerminalStyle::of(session.streams().out)) && !invocation().verbose;
    const Status told = book.visitNow(m_query, [&](const QList<AuditEntry>& page) {
        isEmpty = false;
        if (!invocation().json && !table)
            table = isCompact ? compactAuditTable(session) : auditTable(session);
        for (const AuditEntry& entry : page) {
            if (table)
                table->add(isCompact ? compactAuditRow(entry) : auditRow(withoutSecretFingerprints(entry)));
            else
                session.write(auditEntryToJson(entry) + '\n');
        }
        return !session.outputClosed();
    });
    if (table)
        table->flush();
    if (!told)
        return fail(told.error());
    if (isEmpty && !invocation().json)
        session.note(Cli::tr("no entries (%1)").arg(book.file()));
    else if (table && isCompact)
        session.note(Cli::tr("add --verbose for users, servers, tokens and next holders"));
    return session.exitStatus(0);
}

Result<int> AuditCommand::run(Session& session)
{
    const AuditBook book(invocation().deployment.auditFile);
    if (m_verify)
        return verify(session, book);
    return m_exportFile.isEmpty() ? list(session, book) : exportAll(session, book);
}

} // namespace

CommandPointer makeAuditCommand() { return std::make_unique<AuditCommand>(); }

} // namespace lockscope::cli
