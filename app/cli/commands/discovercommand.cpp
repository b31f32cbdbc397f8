// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/output/locktext.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "families/familyregistry.h"
#include "reports/lockjson.h"

#include <array>

namespace lockscope::cli {

namespace {

using PatternRow = std::array<QString, 6>;

constexpr int widestPatternCell = 60;
/// Patterns for the command line to go on with: likely ones, and not more than somebody reads.
constexpr float likely = 0.5F;
constexpr qsizetype mostMatches = 8;

PatternRow patternRow(const PatternProposal& proposal)
{
    return { displayText(proposal.match, widestPatternCell), FamilyRegistry::instance().name(proposal.family),
        QString::number(proposal.count), QString::number(double(proposal.confidence), 'f', 2),
        QString::number(proposal.noTtl), displayText(proposal.examples.value(0), widestPatternCell) };
}

QString patternTable(const QList<PatternProposal>& proposals, bool isOnTerminal)
{
    const PatternRow titles { Cli::tr("PATTERN"), columnTitle(LockColumn::Family, isOnTerminal), Cli::tr("LOCKS SEEN"),
        Cli::tr("CONFIDENCE"), Cli::tr("NO TTL"), Cli::tr("EXAMPLE") };
    std::vector<PatternRow> rows { titles };
    for (const PatternProposal& proposal : proposals)
        rows.push_back(patternRow(proposal));
    std::array<int, std::tuple_size_v<PatternRow>> widths {};
    for (const PatternRow& row : rows) {
        for (size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], cellWidth(row[i]));
    }
    QString text;
    for (const PatternRow& row : rows) {
        QString line;
        for (size_t i = 0; i < row.size(); ++i) {
            const bool isNumber = i >= 2 && i <= 4;
            line += fitted(row[i], widths[i], isNumber) + QStringLiteral("  ");
        }
        while (line.endsWith(QLatin1Char(' ')))
            line.chop(1);
        text += line + QLatin1Char('\n');
    }
    return text;
}

QString nextCommand(const QList<PatternProposal>& proposals, const Invocation& invocation)
{
    QList<QByteArray> globs;
    for (const PatternProposal& proposal : proposals) {
        const bool wanted = globs.isEmpty() || proposal.confidence >= likely;
        if (wanted && globs.size() < mostMatches && !globs.contains(proposal.match))
            globs.append(proposal.match);
    }
    SuggestedCommand command("watch");
    for (const QByteArray& glob : std::as_const(globs))
        command.match(glob);
    if (!invocation.typed.databases.isEmpty())
        command.option("db", invocation.typed.databases.toUtf8());
    return command.text(commandTarget(invocation));
}

QString sampleText(const DiscoveryReport& report)
{
    const Completeness& whole = report.server.completeness;
    const char* text = coverageOf(report).isComplete()
        ? QT_TRANSLATE_N_NOOP("lockscope::Cli", "complete: %1 of %2 keys scanned, %3 read, in %4")
        : QT_TRANSLATE_N_NOOP("lockscope::Cli", "only a SAMPLE: %1 of about %2 keys scanned, %3 read, in %4");
    return Cli::tr(text, nullptr, pluralCount(whole.keysExpected))
        .arg(whole.keysScanned)
        .arg(whole.keysExpected)
        .arg(report.keysRead)
        .arg(durationText(whole.passTime));
}

QString nothingText(const DiscoveryReport& report, const CommandTarget& target)
{
    if (!coverageOf(report).isComplete())
        return Cli::tr("No lock patterns were found in the keys that were read.");
    if (report.server.completeness.keysScanned == 0)
        return Cli::tr("This database has no keys. Try another database: redis://HOST/1");
    return Cli::tr("No lock patterns were found. Try again while your application holds locks, try another database "
                   "(redis://HOST/1), or specify the keys: %1")
        .arg(SuggestedCommand("list").match("GLOB").text(target));
}

class DiscoverCommand final : public Command {
public:
    DiscoverCommand()
        : Command({ "discover", CommandGroup::Look, Argument::None, "", Cli::tr("find the key patterns used for locks"),
            { { QStringLiteral("lockscope-cli discover"), Cli::tr("explore an unfamiliar server") },
                { QStringLiteral("lockscope-cli discover --db all --match 'orders:*'"),
                    Cli::tr("search every database, but only for keys that match a pattern") } } })
    {
        add(databasesOption(invocation()));
        add(budgetOption(invocation()));
        add(deepOption(invocation()));
    }
    [[nodiscard]] Result<int> run(Session& session) override;
};

Result<int> DiscoverCommand::run(Session& session)
{
    DeploymentOptions& deployment = invocation().deployment;
    deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    DiscoveryOptions options;
    options.matches = deployment.watch.matches;
    options.families = deployment.watch.families;
    const Result<DiscoveryReport> report = session.await(session.deployment().discover(options));
    if (!report)
        return fail(report.error());
    const Coverage coverage = coverageOf(*report);
    if (invocation().json) {
        session.write(discoveryToJson(*report) + '\n');
        return 0;
    }
    if (report->proposals.isEmpty()) {
        session.writeLine(nothingText(*report, commandTarget(invocation())));
    } else {
        session.writeReport(patternTable(report->proposals, session.streams().outIsTerminal).toUtf8());
        session.writeLine(QLatin1Char('\n') + nextCommand(report->proposals, invocation()));
    }
    session.note(
        sampleText(*report) + scanSourceText(report->server) + QStringLiteral(" - ") + serverText(report->server));
    session.noteCoverage(coverage);
    if ((report->isCutShort || report->server.sampledOut > 0) && !deployment.watch.deep)
        session.note(Cli::tr("use --deep to read every key"));
    return 0;
}

} // namespace

CommandPointer makeDiscoverCommand() { return std::make_unique<DiscoverCommand>(); }

} // namespace lockscope::cli
