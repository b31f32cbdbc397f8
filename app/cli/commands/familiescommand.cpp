// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedbytes.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/shortkey.h"
#include "cli/commands/commands.h"
#include "cli/output/locktext.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/shortkeys.h"
#include "families/declarationpreview.h"
#include "families/declared/declaredfamily.h"
#include "families/familyfilewatcher.h"
#include "families/lockrole.h"
#include "families/suggestedgroup.h"
#include "memory/markfile.h"
#include "reports/familyjson.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int widestFamilyCell = 60;
constexpr int faultyStatus = 2;

QString familyTable(const std::vector<QStringList>& rows)
{
    std::vector<int> widths(size_t(rows.front().size()));
    for (const QStringList& row : rows) {
        for (size_t i = 0; i < widths.size(); ++i)
            widths[i] = std::max(widths[i], cellWidth(row[qsizetype(i)]));
    }
    QString text;
    for (const QStringList& row : rows) {
        QString line;
        for (size_t i = 0; i < widths.size(); ++i)
            line += fitted(row[qsizetype(i)], widths[i]) + QStringLiteral("  ");
        while (line.endsWith(QLatin1Char(' ')))
            line.chop(1);
        text += line + QLatin1Char('\n');
    }
    return text;
}

QString familiesText(const FamilyOverview& overview, bool isOnTerminal)
{
    const FamilyRegistry& registry = *overview.registry;
    std::vector<QStringList> rows { { columnTitle(LockColumn::Family, isOnTerminal), Cli::tr("FROM"),
        Cli::tr("KEYS") } };
    for (const QByteArray& name : registry.names()) {
        const FamilyId id = registry.byName(name);
        const DeclaredFamily* declared = registry.declared(id);
        const QString from = declared
            ? QFileInfo(overview.file).fileName() + QLatin1Char(':') + QString::number(declared->declaration().line)
            : Cli::tr("built in");
        rows.push_back({ QString::fromLatin1(name), from, displayText(registry.family(id).facts().keys, 90) });
    }
    return familyTable(rows);
}

QString groupsText(const FamilyOverview& overview)
{
    std::vector<QStringList> rows { { Cli::tr("GROUP"), Cli::tr("FROM"), Cli::tr("ROLE"), Cli::tr("USUAL HOLD"),
        Cli::tr("KEYS") } };
    const QString none = QStringLiteral("-");
    for (const GroupDeclaration& group : overview.registry->groups()) {
        rows.push_back({ QString::fromLatin1(group.name),
            QFileInfo(overview.file).fileName() + QLatin1Char(':') + QString::number(group.line),
            group.role ? QString(lockRoleName(*group.role)) : none,
            group.usualHold.count() > 0 ? durationText(group.usualHold) : none,
            displayText(group.keyTexts.join(", "), 90) });
    }
    return rows.size() == 1 ? QString() : QString(QLatin1Char('\n') + familyTable(rows));
}

QString verdictOf(const FamilyRegistry& registry, const FamilySighting& sighting)
{
    if (sighting.recognised)
        return Cli::tr("yes");
    if (*sighting.objection)
        return QCoreApplication::translate("lockscope::FamilyFile", sighting.objection);
    return sighting.takenBy == FamilyId::None
        ? Cli::tr("no")
        : Cli::tr("no (%1 is a better match)").arg(registry.name(sighting.takenBy));
}

QString previewTtlText(qint64 ms) { return ms < 0 ? QStringLiteral("-") : durationText(Milliseconds(ms)); }

QString previewText(const FamilyOverview& overview, bool isOnTerminal)
{
    const FamilyRegistry& registry = *overview.registry;
    std::vector<QStringList> rows { { columnTitle(LockColumn::Family, isOnTerminal), Cli::tr("KEY"), Cli::tr("MATCHES"),
        Cli::tr("TOKEN"), columnTitle(LockColumn::Owner, isOnTerminal), Cli::tr("TTL") } };
    for (const FamilySighting& sighting : overview.preview->sightings)
        rows.push_back({ registry.name(sighting.family), displayText(sighting.key, widestFamilyCell),
            verdictOf(registry, sighting), displayText(sighting.token, 30), sighting.owner,
            previewTtlText(sighting.ttlMs) });
    std::vector<QStringList> groupRows { { Cli::tr("GROUP"), Cli::tr("KEY"), Cli::tr("LISTED"), Cli::tr("TTL") } };
    for (const GroupSighting& sighting : overview.preview->groupSightings)
        groupRows.push_back({ QString::fromLatin1(sighting.group), displayText(sighting.key, widestFamilyCell),
            sighting.isLock ? Cli::tr("yes") : Cli::tr("no"), previewTtlText(sighting.ttlMs) });
    QStringList tables;
    if (rows.size() > 1)
        tables += familyTable(rows);
    if (groupRows.size() > 1)
        tables += familyTable(groupRows);
    return tables.isEmpty() ? QString(Cli::tr("No keys match any declared lock family or group.") + u'\n')
                            : tables.join(u'\n');
}

QList<FamilyFileFault> unmatched(const FamilyOverview& overview)
{
    QList<FamilyFileFault> lines;
    if (!overview.preview)
        return lines;
    for (const auto all = unmatchedDeclarations(*overview.registry, *overview.preview);
         const UnmatchedDeclaration& declared : all) {
        // A more specific group may have taken all keys that match a group's pattern.
        lines.append({ declared.line,
            declared.isGroup
                ? Cli::tr("no key on this server belongs to the group %1").arg(QLatin1StringView(declared.name))
                : Cli::tr("no key on this server matches %1")
                      .arg(displayText(declared.keyTexts.join(", "), widestFamilyCell)) });
    }
    return lines;
}

/// Does nothing if the file has no declarations.
Status lookAtServer(Session& session, FamilyOverview& overview)
{
    DiscoveryOptions options = previewOptions(overview.registry);
    if (options.matches.isEmpty())
        return {};
    if (const QList<QByteArray>& typed = session.invocation().deployment.watch.matches; !typed.isEmpty())
        options.matches = typed;
    session.invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return opened;
    Result<DiscoveryReport> report = session.await(session.deployment().discover(options));
    if (!report)
        return fail(report.error());
    overview.preview = std::move(*report);
    return {};
}

/// Where a key of this name lies: the file has no server to ask.
qint32 markedDatabase(const Invocation& invocation)
{
    return invocation.deployment.watch.databases.numbers.value(0, invocation.deployment.specs.first().database);
}

class FamiliesCommand final : public Command {
public:
    FamiliesCommand();
    [[nodiscard]] QString moreHelp() const override;
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<FamilyOverview> readOverview() const;
    [[nodiscard]] Result<int> markKey(Session& session) const;

    QString m_checkFile;
    bool m_preview = false;
    std::optional<QByteArray> m_markedKey;
    std::optional<KeyMark> m_mark; ///< nothing: forget
};

FamiliesCommand::FamiliesCommand()
    : Command({ "families", CommandGroup::Deployment, Argument::None, "",
        Cli::tr("list lock libraries and validate your custom lock families"),
        { { QStringLiteral("lockscope-cli families --check families.conf"),
              Cli::tr("check your families file for errors") },
            { QStringLiteral("lockscope-cli families --mark lock:orders:42 lock"),
                Cli::tr("always treat this key as a lock") } } })
{
    invocation().needsGoodFamilies = false;
    add({ "check", "FILE", Cli::tr("check this families file for errors"), text(m_checkFile) });
    add({ "preview", "", Cli::tr("show which keys on the server match the declared families and groups"),
        flag(m_preview) });
    add({ "mark", "KEY",
        Cli::tr("mark a key as a lock ('lock') or not a lock ('none'), or remove the mark ('forget'); --db selects the "
                "database"),
        bytes(m_markedKey) });
    add(databasesOption(invocation()));
}

QString FamiliesCommand::moreHelp() const
{
    return Cli::tr("\nTo declare what is normal for some keys, add lines like these to\n%1:\n")
               .arg(standardFamilyFile())
        + QStringLiteral("  [group reminders]\n  key = lock:reminder:*\n  role = throttle\n")
        + Cli::tr("The roles are mutex, leader, schedule, queued_job, throttle and none.\n");
}

/// `--mark KEY lock|none|forget`: the word is an argument.
Status FamiliesCommand::check()
{
    if (!m_markedKey)
        return {};
    // The key is taken as a list prints it; a literal escape is written with \x5c.
    m_markedKey = bytesOfEscaped(*m_markedKey);
    QStringList& arguments = invocation().arguments;
    const QString word = arguments.isEmpty() ? QString() : arguments.takeFirst();
    m_mark = keyMarkByName(word);
    if (m_markedKey->isEmpty() || (!m_mark && word != QLatin1StringView("forget")))
        return usage(Cli::tr("usage: --mark KEY lock|none|forget"));
    return {};
}

Result<FamilyOverview> FamiliesCommand::readOverview() const
{
    FamilyOverview overview;
    const bool named = !m_checkFile.isEmpty();
    overview.file = named ? m_checkFile : invocation().families->path();
    const Result<std::optional<QByteArray>> text = readFamilyFile(overview.file);
    if (!text)
        return fail(text.error());
    overview.fileExists = text->has_value();
    if (named && !overview.fileExists)
        return fail(ErrorKind::Unreadable,
            Cli::tr("%1: no such file. Lockscope reads %2").arg(overview.file, invocation().families->path()));
    FamilyFileContents contents = parseFamilyFile(text->value_or(QByteArray()), QFileInfo(overview.file).fileName());
    overview.faults = contents.faults;
    overview.doubts = contents.doubts;
    if (!overview.faults.isEmpty()) {
        contents.families.clear();
        contents.groups.clear();
    }
    Result<std::shared_ptr<const FamilyRegistry>> registry
        = FamilyRegistry::builtIn().withDeclared(contents.families, contents.owners, contents.groups);
    if (!registry)
        return fail(registry.error());
    overview.registry = *registry;
    return overview;
}

Result<int> FamiliesCommand::markKey(Session& session) const
{
    const QString server = MarkFile::serverName(invocation().deployment.specs);
    const qint32 database = markedDatabase(invocation());
    const Status marked = MarkFile().mark(server, database, *m_markedKey, m_mark);
    if (!marked)
        return fail(marked.error());
    const char* text = !m_mark ? QT_TRANSLATE_NOOP("lockscope::Cli",
                           "key %1 (db %2 on %3) is no longer marked and will be classified automatically")
        : m_mark == KeyMark::Lock
        ? QT_TRANSLATE_NOOP("lockscope::Cli", "key %1 (db %2 on %3) is now listed as a lock")
        : QT_TRANSLATE_NOOP("lockscope::Cli", "key %1 (db %2 on %3) is no longer treated as a lock");
    if (m_mark && m_markedKey->contains('*')) {
        session.complain(Cli::tr("a mark is not a pattern: it applies only to a key that is named exactly %1. For all "
                                 "keys that match, add these lines to %2:")
                             .arg(displayText(*m_markedKey), invocation().families->path()));
        const LockRole role = m_mark == KeyMark::Lock ? LockRole::Mutex : LockRole::None;
        session.write(
            invocation().json ? QByteArray() : QByteArray(groupDeclaration(*m_markedKey, role).toUtf8() + '\n'));
        return 0;
    }
    session.note(Cli::tr(text).arg(displayText(*m_markedKey), QString::number(database), server));
    return 0;
}

Result<int> FamiliesCommand::run(Session& session)
{
    if (m_markedKey && isShortKey(*m_markedKey)) {
        const Result<std::optional<QByteArray>> whole = findWholeKey(session, *m_markedKey);
        if (!whole || !*whole)
            return whole ? unknownShortKey(*m_markedKey) : fail(whole.error());
        m_markedKey = *whole;
    }
    if (m_markedKey)
        return markKey(session);
    Result<FamilyOverview> overview = readOverview();
    if (!overview)
        return fail(overview.error());
    if (m_preview && overview->faults.isEmpty()) {
        if (const Status looked = lookAtServer(session, *overview); !looked)
            return fail(looked.error());
    }
    if (invocation().json) {
        session.write(familiesToJson(*overview) + '\n');
    } else {
        if (m_checkFile.isEmpty() && !m_preview)
            session.writeReport(
                QString(familiesText(*overview, session.streams().outIsTerminal) + groupsText(*overview)).toUtf8());
        if (overview->preview)
            session.writeReport(previewText(*overview, session.streams().outIsTerminal).toUtf8());
    }
    for (const FamilyFileFault& fault : overview->faults + overview->doubts + unmatched(*overview))
        session.complain(faultText(fault, overview->file));
    if (!overview->faults.isEmpty())
        return faultyStatus;
    if (overview->preview) {
        const Completeness& whole = overview->preview->server.completeness;
        const char* text = isPreviewComplete(*overview->preview)
            ? QT_TRANSLATE_N_NOOP("lockscope::Cli", "complete: %1 of %2 keys scanned, %3 read, in %4")
            : QT_TRANSLATE_N_NOOP("lockscope::Cli", "only a SAMPLE: %1 of about %2 keys scanned, %3 read, in %4");
        session.note(Cli::tr(text, nullptr, pluralCount(whole.keysExpected))
                         .arg(whole.keysScanned)
                         .arg(whole.keysExpected)
                         .arg(overview->preview->keysRead)
                         .arg(durationText(whole.passTime)));
    } else if (overview->doubts.isEmpty() && (!m_checkFile.isEmpty() || m_preview)) {
        session.note(Cli::tr(
            "%1: %2 families declared, no errors", nullptr, pluralCount(overview->registry->declaredIds().size()))
                         .arg(overview->file, QString::number(overview->registry->declaredIds().size())));
        if (const size_t groups = overview->registry->groups().size(); groups > 0)
            session.note(Cli::tr("lock groups declared: %1").arg(groups));
    }
    if (const QString used = invocation().families->path();
        !m_checkFile.isEmpty() && QFileInfo(m_checkFile).canonicalFilePath() != QFileInfo(used).canonicalFilePath())
        session.note(
            Cli::tr("Lockscope reads %1, not this file. Copy the file there, or pass --families-file.").arg(used));
    return 0;
}

} // namespace

CommandPointer makeFamiliesCommand() { return std::make_unique<FamiliesCommand>(); }

} // namespace lockscope::cli
