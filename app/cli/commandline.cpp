// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commandline.h"

#include "base/addresssecrets.h"
#include "base/bytetext.h"
#include "cli/outputoptions.h"
#include "cli/sharedoptions.h"

#include <QCommandLineParser>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr QLatin1StringView dashDash("--");

/// Knows the options of this command, then those of all others: they may stand before the command, and a wrong one is
/// told as what it is.
void addOptions(QCommandLineParser& parser, const std::vector<CommandPointer>& commands, const Command* first)
{
    QStringList known;
    const auto add = [&](const std::vector<Option>& options) {
        for (const Option& option : options) {
            const QString name = QString::fromLatin1(option.name);
            if (known.contains(name))
                continue;
            known += name;
            QStringList names { name };
            if (name == QLatin1StringView("help"))
                names += QStringLiteral("h");
            parser.addOption(QCommandLineOption(names, QString(), QString::fromLatin1(option.value)));
        }
    };
    Invocation nobody;
    add(sharedOptions(nobody));
    if (first)
        add(first->options());
    for (const CommandPointer& command : commands)
        add(command->options());
}

/// An unknown option as it was typed. The parser takes `-json` for four options of one letter.
QString typedOption(const QString& unknown, const QStringList& arguments)
{
    for (const QString& argument : arguments) {
        const bool isMeant = unknown.size() == 1 && argument.size() > 1 && argument.startsWith(u'-')
            && argument[1] != u'-' && argument.contains(unknown);
        if (isMeant)
            return argument.section(u'=', 0, 0);
    }
    return dashDash + unknown;
}

tl::unexpected<Error> unknownOption(const QString& typed, const QStringList& known)
{
    const QString near = nearestWord(typed.mid(typed.startsWith(dashDash) ? 2 : 1), known);
    return usage(near.isEmpty() ? Cli::tr("unknown option %1").arg(typed)
                                : Cli::tr("unknown option %1; did you mean --%2?").arg(typed, near));
}

QStringList optionNames(const std::vector<Option>& options)
{
    QStringList names;
    for (const Option& option : options)
        names += QString::fromLatin1(option.name);
    return names;
}

tl::unexpected<Error> unknownCommand(const QString& typed, const std::vector<CommandPointer>& commands)
{
    if (typed.contains(QLatin1StringView("://")))
        return usage(Cli::tr("pass the address with --uri, before or after the command"));
    QStringList names { QStringLiteral("help") };
    for (const CommandPointer& command : commands)
        names += command->name();
    const QString near = nearestWord(typed, names);
    return usage(near.isEmpty() ? Cli::tr("unknown command '%1'").arg(typed)
                                : Cli::tr("unknown command '%1'; did you mean %2?").arg(typed, near));
}

/// Gives each option that was typed its value; `hasTargets` selects those for before or after settleTargets().
Status readOptions(const QCommandLineParser& parser, const std::vector<Option>& options, bool hasTargets = false)
{
    for (const Option& option : options) {
        const QString name = QString::fromLatin1(option.name);
        if (!parser.isSet(name) || option.needsTargets != hasTargets)
            continue;
        QStringList values = option.value[0] ? parser.values(name) : QStringList { QString() };
        if (!option.isRepeatable)
            values = { values.last() };
        for (const QString& value : std::as_const(values)) {
            Status read = option.read(value);
            if (!read && read.error().kind == ErrorKind::Usage)
                return usage(dashDash + name + QStringLiteral(": ") + read.error().detail);
            if (!read)
                return read;
        }
    }
    return {};
}

Status checkOptions(const QCommandLineParser& parser, const Command& command, const std::vector<Option>& shared)
{
    const QStringList own = optionNames(command.options());
    const QStringList known = own + optionNames(shared);
    for (const QString& name : parser.optionNames()) {
        if (known.contains(name) || name == QLatin1StringView("h"))
            continue;
        const QString near = nearestWord(name, own);
        return usage(near.isEmpty()
                ? Cli::tr("%1 has no option --%2").arg(command.name(), name)
                : Cli::tr("%1 has no option --%2; did you mean --%3?").arg(command.name(), name, near));
    }
    return {};
}

Status checkArguments(const Command& command)
{
    using Argument = Command::Argument;
    const QStringList& arguments = command.invocation().arguments;
    const qsizetype most = command.facts().argument == Argument::None ? 0 : 1;
    if (arguments.size() > most)
        return usage(Cli::tr("unexpected argument '%1'").arg(arguments.at(most)));
    if (command.facts().argument == Argument::Key && command.invocation().key().isEmpty())
        return usage(Cli::tr("%1 requires a KEY").arg(command.name()));
    return {};
}

Status readCommand(const QCommandLineParser& parser, Command& command, const std::optional<QStringList>& rest)
{
    const std::vector<Option> shared = sharedOptions(command.invocation());
    Status status = checkOptions(parser, command, shared);
    if (status && rest)
        status = command.takeRest(*rest);
    if (status)
        status = readOptions(parser, shared);
    if (status)
        status = readOptions(parser, command.options());
    if (status)
        status = settleTargets(command.invocation());
    if (status)
        status = readOptions(parser, command.options(), true);
    if (status)
        status = checkOutputOptions(parser, command, shared);
    if (status)
        status = command.check();
    // After the check: saved patterns narrow a bulk selection, but must never count as one.
    if (command.invocation().worksInOneDatabase && command.invocation().arguments.isEmpty())
        applySavedPatterns(command.invocation());
    return status ? checkArguments(command) : status;
}

Result<ParsedCommandLine> parse(const QStringList& arguments)
{
    using Kind = ParsedCommandLine::Kind;
    std::vector<CommandPointer> commands = allCommands();
    // What follows `--` is not ours, options of the command among it.
    const qsizetype dashes = arguments.indexOf(dashDash);
    const QStringList typed = QStringList { QStringLiteral("lockscope-cli") } + arguments.mid(0, dashes);
    QCommandLineParser finder;
    addOptions(finder, commands, nullptr);
    finder.parse(typed);
    QStringList words = finder.positionalArguments();
    const bool wantsHelp = finder.isSet(QStringLiteral("help")) || words.value(0) == QLatin1StringView("help");
    if (words.value(0) == QLatin1StringView("help"))
        words.removeFirst();
    if (!wantsHelp && (finder.isSet(QStringLiteral("version")) || words.value(0) == QLatin1StringView("version")))
        return ParsedCommandLine { Kind::Version, nullptr };
    if (wantsHelp && words.isEmpty())
        return ParsedCommandLine { Kind::Help, nullptr };
    const auto named = std::find_if(commands.begin(), commands.end(),
        [&words](const CommandPointer& command) { return command->name() == words.value(0); });
    const Command* const command = named == commands.end() ? nullptr : named->get();
    if (command && wantsHelp)
        return ParsedCommandLine { Kind::Help, std::move(*named) };
    QCommandLineParser parser;
    addOptions(parser, commands, command);
    const bool isUnderstood = parser.parse(typed);
    if (const QStringList unknown = parser.unknownOptionNames(); !unknown.isEmpty()) {
        Invocation nobody;
        return unknownOption(typedOption(unknown.first(), typed),
            optionNames(sharedOptions(nobody)) + (command ? optionNames(command->options()) : QStringList()));
    }
    if (words.isEmpty())
        return usage(Cli::tr("no command was given"));
    if (!command)
        return unknownCommand(words.first(), commands);
    if (!isUnderstood)
        return usage(parser.errorText());
    (*named)->invocation().arguments = parser.positionalArguments().mid(1);
    const Status read
        = readCommand(parser, **named, dashes < 0 ? std::nullopt : std::optional(arguments.mid(dashes + 1)));
    if (!read)
        return fail(read.error());
    return ParsedCommandLine { Kind::Run, std::move(*named) };
}

} // namespace

Result<ParsedCommandLine> parseCommandLine(const QStringList& arguments)
{
    Result<ParsedCommandLine> parsed = parse(arguments);
    // What was typed in the wrong place may be an address with its password.
    if (!parsed)
        parsed.error().detail = withoutSecrets(parsed.error().detail);
    return parsed;
}

bool wantsJson(const QStringList& arguments)
{
    return arguments.mid(0, arguments.indexOf(dashDash)).contains(QStringLiteral("--json"));
}

} // namespace lockscope::cli
