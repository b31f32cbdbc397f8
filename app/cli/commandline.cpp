// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commandline.h"

#include "base/config/typedbytes.h"
#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "cli/help.h"
#include "cli/options/commandhints.h"
#include "cli/options/outputoptions.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/terminalprompt.h"

#include <QCommandLineParser>
#include <QRegularExpression>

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
            parser.addOption(QCommandLineOption(name, QString(), QString::fromLatin1(option.value)));
        }
    };
    Invocation nobody;
    add(sharedOptions(nobody));
    if (first)
        add(first->options());
    for (const CommandPointer& command : commands)
        add(command->options());
}

QStringList optionNames(const std::vector<Option>& options)
{
    QStringList names;
    for (const Option& option : options)
        names += QString::fromLatin1(option.name);
    return names;
}

NativeWords nativeWords(const std::vector<CommandPointer>& commands)
{
    NativeWords words;
    const auto add = [&words](const std::vector<Option>& options) {
        for (const Option& option : options) {
            if (option.value[0])
                words.valuedOptions += dashDash + QLatin1StringView(option.name);
        }
    };
    Invocation nobody;
    add(sharedOptions(nobody));
    for (const CommandPointer& command : commands) {
        words.commands += command->name();
        add(command->options());
    }
    return words;
}

/// The first unknown option as it was typed, without its value. The parser takes `-json` for four options of one
/// letter.
QString firstUnknownOption(const QCommandLineParser& parser, const QStringList& arguments)
{
    const QString unknown = parser.unknownOptionNames().value(0);
    for (const QString& argument : arguments) {
        if (unknown.size() == 1 && argument.startsWith(u'-' + unknown))
            return argument.section(u'=', 0, 0);
    }
    return dashDash + unknown;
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

/// The values are not quoted, because they can be secrets.
void noteRepeatedOptions(const QCommandLineParser& parser, const std::vector<Option>& options, Invocation& invocation)
{
    for (const Option& option : options) {
        if (option.isRepeatable || !option.value[0])
            continue;
        const QString name = QString::fromLatin1(option.name);
        if (const QStringList values = parser.values(name); values.count(values.value(0)) != values.size())
            invocation.remarks += Cli::tr("--%1 was specified more than once; only the last value is used").arg(name);
    }
}

Status checkOptions(const QCommandLineParser& parser, const Command& command, const std::vector<Option>& shared)
{
    const QStringList own = optionNames(command.options());
    const QStringList known = own + optionNames(shared);
    for (const QString& name : parser.optionNames()) {
        if (known.contains(name))
            continue;
        if (command.name() == u"force-release" && (name == u"token" || name == u"force"))
            return usage(Cli::tr("force-release has no option --%1; use --expect-token or --any-token").arg(name));
        const QString near = nearestWord(name, own);
        return usage(near.isEmpty()
                ? Cli::tr("%1 has no option --%2").arg(command.name(), name)
                : Cli::tr("%1 has no option --%2; did you mean --%3?").arg(command.name(), name, near));
    }
    return {};
}

/// Whether the command can fall back to the URI's database. `wait` cannot: in the wrong database, every lock is free.
bool acceptsEmptyDatabase(const QCommandLineParser& parser, const Command& command)
{
    if (command.invocation().worksInOneDatabase)
        return command.name() == u"show";
    return !parser.optionNames().contains(u"mark");
}

void noteEmptyDatabase(const QCommandLineParser& parser, Invocation& invocation)
{
    if (!parser.optionNames().contains(u"db") || !invocation.typed.databases.trimmed().isEmpty())
        return;
    invocation.typed.databases.clear();
    invocation.remarks += Cli::tr("warning: --db is empty, so the default database of the connection is used");
}

/// An unset shell variable leaves an option without its value, so that the option swallows the next one, or leaves it
/// with an empty value. Neither may widen a release or turn a dry run into a real one.
Status checkValues(const QCommandLineParser& parser, const Command& command, const std::vector<Option>& shared)
{
    const QStringList known = optionNames(command.options()) + optionNames(shared);
    const auto isFlag = [](const std::vector<Option>& options, const QString& name) {
        return std::ranges::any_of(options,
            [&name](const Option& option) { return !option.value[0] && name == QLatin1StringView(option.name); });
    };
    for (const QString& name : parser.optionNames()) {
        // Newer versions of Qt print a warning when asked for the values of a flag.
        if (isFlag(shared, name) || isFlag(command.options(), name))
            continue;
        const bool takesBytes = name == u"key" || name == u"mark" || name.endsWith(u"token");
        for (const QString& value : takesBytes ? QStringList() : parser.values(name)) {
            if (value.startsWith(dashDash) && known.contains(value.mid(dashDash.size())))
                return usage(Cli::tr("--%1 requires a value, but the next argument is the option %2").arg(name, value));
            if (name == u"db" && value.trimmed().isEmpty() && !acceptsEmptyDatabase(parser, command))
                return usage(Cli::tr("%1 requires a value").arg(u"--db"));
        }
    }
    if (command.name() != u"force-release")
        return {};
    if (parser.values(QStringLiteral("match")).contains(QString()))
        return usage(Cli::tr("--match requires a pattern; use '*' to select all locks"));
    if (parser.values(QStringLiteral("filter")).size() > 1)
        return usage(Cli::tr("--filter can be specified only once; combine all conditions in one filter"));
    return {};
}

/// Names everything that is missing, including the consent for which the command would ask only when it runs.
Status checkComplete(const Command& command)
{
    const Invocation& typed = command.invocation();
    QStringList missing = command.missing();
    if (command.facts().argument == Command::Argument::Key && typed.key().isEmpty())
        missing.prepend(Cli::tr("a KEY"));
    if (missing.isEmpty())
        return {};
    const bool writes = typed.mayWrite && !typed.dryRun;
    if (writes && typed.deployment.environment == Environment::Production && !typed.arm)
        missing += Cli::tr("--arm (the server is in production)");
    if (writes && !typed.yes && optionNames(command.options()).contains(u"yes") && !TerminalPrompt::isPossible())
        missing += Cli::tr("--yes (no terminal is available for confirmation)");
    return usage(Cli::tr("%1 requires %2").arg(command.name(), missing.join(Cli::tr("; ", "between list items"))));
}

Status checkArguments(const Command& command)
{
    using Argument = Command::Argument;
    const QStringList& arguments = command.invocation().arguments;
    const qsizetype most = command.facts().argument == Argument::None ? 0 : 1;
    if (arguments.size() > most && command.facts().argument != Argument::Words)
        return usage(Cli::tr("unexpected argument '%1'").arg(arguments.at(most)));
    // As a pattern, an address would list nothing on the default server.
    static const QRegularExpression address(QStringLiteral("^([a-z+-]+://|sandbox:($|\\?))"));
    if (command.facts().argument == Argument::Pattern && arguments.value(0).contains(address))
        return usage(Cli::tr("pass the address with --uri, before or after the command"));
    return checkComplete(command);
}

Status readCommand(const QCommandLineParser& parser, Command& command, const std::optional<QStringList>& rest)
{
    const std::vector<Option> shared = sharedOptions(command.invocation());
    Status status = checkOptions(parser, command, shared);
    if (status)
        status = checkValues(parser, command, shared);
    noteRepeatedOptions(parser, shared, command.invocation());
    noteRepeatedOptions(parser, command.options(), command.invocation());
    if (status && rest)
        status = command.takeRest(*rest);
    if (Invocation& typed = command.invocation();
        command.facts().argument == Command::Argument::Pattern && !typed.arguments.isEmpty())
        typed.deployment.watch.matches += patternOfTyped(typed.key());
    if (status)
        status = readOptions(parser, shared);
    if (status)
        status = readOptions(parser, command.options());
    noteEmptyDatabase(parser, command.invocation());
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

Result<ParsedCommandLine> parse(const NativeArguments& native, std::vector<CommandPointer> commands)
{
    using Kind = ParsedCommandLine::Kind;
    const QStringList& arguments = native.arguments;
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
    if (const QString topic = wantsHelp ? topicHelp(words.first()) : QString(); !topic.isEmpty())
        return ParsedCommandLine { Kind::Topic, nullptr, topic };
    if (wantsHelp && isRemovalWord(words.first()))
        words = { QStringLiteral("force-release") };
    const auto named = std::find_if(commands.begin(), commands.end(),
        [&words](const CommandPointer& command) { return command->name() == words.value(0); });
    const Command* const command = named == commands.end() ? nullptr : named->get();
    if (command && wantsHelp)
        return ParsedCommandLine { Kind::Help, std::move(*named) };
    // Before any complaint about options, because --force or --yes often comes with these commands.
    const bool hasToken = finder.isSet(QStringLiteral("token")) || finder.isSet(QStringLiteral("token-file"));
    if (isRemovalWord(words.value(0)) || (words.value(0) == u"release" && !hasToken))
        return releaseWithoutToken();
    QCommandLineParser parser;
    addOptions(parser, commands, command);
    const bool isUnderstood = parser.parse(typed);
    if (!parser.unknownOptionNames().isEmpty()) {
        Invocation nobody;
        return unknownOption(firstUnknownOption(parser, typed),
            optionNames(sharedOptions(nobody)) + (command ? optionNames(command->options()) : QStringList()));
    }
    if (words.isEmpty())
        return usage(Cli::tr("no command was given"));
    if (!command)
        return unknownCommand(words.first(), nativeWords(commands).commands);
    if (!isUnderstood)
        return usage(parser.errorText());
    (*named)->invocation().arguments = parser.positionalArguments().mid(1);
    (*named)->invocation().typed.client = native.client;
    (*named)->invocation().isWide = native.isWide;
    const Status read
        = readCommand(parser, **named, dashes < 0 ? std::nullopt : std::optional(arguments.mid(dashes + 1)));
    if (!read)
        return fail(read.error());
    return ParsedCommandLine { Kind::Run, std::move(*named) };
}

} // namespace

Result<ParsedCommandLine> parseCommandLine(const QStringList& arguments)
{
    std::vector<CommandPointer> commands = allCommands();
    const Result<NativeArguments> native = nativeArguments(arguments, nativeWords(commands));
    Result<ParsedCommandLine> parsed = native ? parse(*native, std::move(commands)) : fail(native.error());
    // What was typed in the wrong place may be an address with its password.
    if (!parsed)
        parsed.error().detail = withoutSecrets(parsed.error().detail);
    return parsed;
}

bool wantsJson(const QStringList& arguments)
{
    static const QRegularExpression json(QStringLiteral("\n(--json|(-o|--output)[\n=]?json)\n"));
    return QString(u'\n' + arguments.mid(0, arguments.indexOf(dashDash)).join(u'\n') + u'\n').contains(json);
}

} // namespace lockscope::cli
