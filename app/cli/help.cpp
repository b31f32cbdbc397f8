// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/help.h"

#include "cli/commands/commands.h"
#include "cli/output/texttable.h"
#include "cli/session/sharedoptions.h"
#include "reports/diagnosis/wordwrap.h"

#include <QRegularExpression>

namespace lockscope::cli {

namespace {

constexpr int helpWidth = 80;
constexpr int optionColumn = 28;

QString groupTitle(CommandGroup group)
{
    switch (group) {
    case CommandGroup::Look:
        return Cli::tr("Inspect locks");
    case CommandGroup::Past:
        return Cli::tr("History and alerts");
    case CommandGroup::OwnLocks:
        return Cli::tr("Your own locks");
    case CommandGroup::OthersLocks:
        return Cli::tr("Other clients' locks");
    case CommandGroup::Deployment:
        break;
    }
    return Cli::tr("Servers and lock libraries");
}

QString helpLine(const QString& left, const QString& text, int column)
{
    return hangingLines(QStringLiteral("  ") + left, text, column, helpWidth);
}

QString textLines(const QString& text) { return hangingLines({}, text, 0, helpWidth); }

/// Wraps alternatives or exit codes only between the items of their list, and indents the further lines.
QString listLines(const QString& text)
{
    static const QRegularExpression itemStart(QStringLiteral("(?= \\| )|(?<=[;\uff1b])"));
    QStringList lines { QString() };
    for (const QStringList items = text.split(itemStart); const QString& item : items) {
        if (visibleWidth(lines.constLast() + item) <= helpWidth)
            lines.last() += item;
        else
            lines += u"  " + item.trimmed();
    }
    return lines.join(u'\n') + u'\n';
}

/// A long command continues before an option, with a backslash, so that it can still be pasted.
QString shellLines(const QString& command)
{
    const QString line = QStringLiteral("  ") + command;
    const qsizetype option = line.size() > helpWidth ? line.lastIndexOf(u" --", helpWidth - 2) : -1;
    return option < 0 ? QString(line + u'\n') : QString(line.first(option) + u" \\\n   " + line.sliced(option) + u'\n');
}

/// Explains TIME below a page that uses it.
QString withTimeNote(const QString& page)
{
    const QString note = Cli::tr("TIME is a duration such as 250ms, 90s, 5m or 2h.");
    return page.contains(u" TIME") ? QString(page + u'\n' + textLines(note)) : page;
}

QString optionLines(const std::vector<Option>& options, const QString& section = {})
{
    QString text;
    for (const Option& option : options) {
        if (option.section != section)
            continue;
        QString left = QStringLiteral("--") + QString::fromLatin1(option.name);
        if (option.value[0])
            left += QLatin1Char(' ') + QString::fromUtf8(option.value);
        text += helpLine(left, option.summary, optionColumn);
    }
    return text;
}

QString exampleLines(const QList<Command::Example>& examples)
{
    QString text;
    for (const Command::Example& example : examples) {
        const QString purpose = WordWrap(helpWidth - 4).line({}, example.purpose);
        for (const QStringList lines = purpose.split(u'\n', Qt::SkipEmptyParts); const QString& line : lines)
            text += u"  # " + line + u'\n';
        text += shellLines(example.line);
    }
    return text;
}

QString paragraph(const QString& title, const QString& lines)
{
    return QLatin1Char('\n') + title + QStringLiteral(":\n") + lines;
}

/// The general options come first, and then each section in the order of its first option.
QString optionSections(const std::vector<Option>& options)
{
    QStringList sections { QString() };
    for (const Option& option : options)
        sections += option.section;
    sections.removeDuplicates();

    QString text;
    for (const QString& section : std::as_const(sections)) {
        if (const QString lines = optionLines(options, section); !lines.isEmpty())
            text += paragraph(section.isEmpty() ? Cli::tr("Options") : section, lines);
    }
    return text;
}

/// Compares `command` with the commands that are easily confused with it; empty if there are none.
QString similarCommands(const QString& command)
{
    QList<std::pair<const char*, QString>> choices;
    if (command == u"diagnose" || command == u"trace" || command == u"doctor") {
        choices = { { "diagnose", Cli::tr("start here if work is stuck or slow; it scans, watches and traces") },
            { "trace",
                Cli::tr("runs MONITOR briefly, or reads a saved capture, and reports how clients use their locks") },
            { "doctor", Cli::tr("checks the server's configuration, such as eviction and replication") } };
    } else if (command == u"audit" || command == u"history") {
        choices = { { "audit", Cli::tr("reads your audit log, which has the values that restore needs") },
            { "history --actions", Cli::tr("reads the actions that any operator announced while a recorder ran") } };
    }

    QString lines;
    for (const auto& [name, purpose] : std::as_const(choices))
        lines += helpLine(QString::fromLatin1(name), purpose, 22);
    return lines.isEmpty() ? QString() : paragraph(Cli::tr("Similar commands"), lines);
}

QString filterHelp()
{
    const std::pair<const char*, QString> terms[] = {
        { "orders", Cli::tr("the key, token or holder contains the text") },
        { "key:orders:*",
            Cli::tr("the key matches the pattern (without '*' or '?', the pattern can match any part of the key)") },
        { "holder:web-3", Cli::tr("the token or holder contains the text (in force-release, as whole words)") },
        { "holder:=web-3", Cli::tr("the token, holder, host or process is exactly this text (case-insensitive)") },
        { "key==orders:42", Cli::tr("the key matches this text exactly (case-sensitive)") },
        { "state:no_ttl", Cli::tr("match by state; 'family:', 'mode:' and 'type:' work the same way") },
        { "ttl<5s held>10m", Cli::tr("compare the lock's remaining TTL or age with a duration in ms, s, m, h or d") },
        { "waiters>0", Cli::tr("compare a numeric field: waiters, renewals, missed (missed renewals) or db") },
        { "stuck:", Cli::tr("the lock is possibly stuck") },
        { "!session", Cli::tr("exclude locks that match the term") },
    };
    QString lines;
    for (const auto& [term, meaning] : terms)
        lines += helpLine(QString::fromLatin1(term), meaning, 22);
    return textLines(
               Cli::tr("A filter selects locks for --filter, alert rules and silences. Separate terms with spaces; a "
                       "lock must match all of them. Put text that contains spaces in double quotes."))
        + paragraph(Cli::tr("Terms"), lines)
        + paragraph(Cli::tr("Examples"),
            exampleLines({ { QStringLiteral("lockscope-cli list --filter 'holder:web-3 held>10m'"),
                Cli::tr("list the locks that web-3 has held for more than 10 minutes") } }));
}

QString connectionHelp()
{
    Invocation nobody;
    QString clientLines;
    for (const ClientOptionHelp& option : clientOptionHelp())
        clientLines += helpLine(QLatin1StringView(option.name) + u' ' + QLatin1StringView(option.value),
            Cli::tr(option.summary), optionColumn);
    return paragraph(Cli::tr("Connection options"), optionLines(connectionOptions(nobody))).sliced(1)
        + paragraph(Cli::tr("Options compatible with redis-cli and kubectl"), clientLines);
}

QString manualHelp()
{
    return textLines(Cli::tr("Usage: lockscope-cli manual bash|zsh|fish|man"))
        + paragraph(Cli::tr("Examples"),
            exampleLines({ { QStringLiteral("source <(lockscope-cli manual bash)"),
                               Cli::tr("complete commands, options and lock keys in this shell") },
                { QStringLiteral("lockscope-cli manual man | man -l -"), Cli::tr("read the man page") } }));
}

} // namespace

QString introduction()
{
    return textLines(Cli::tr(
               "lockscope-cli shows who holds each distributed lock in Redis, and safely releases stuck locks."))
        + paragraph(Cli::tr("Quick start"),
            exampleLines({ { QStringLiteral("lockscope-cli list"), Cli::tr("list the locks on the local server") },
                { QStringLiteral("lockscope-cli list --uri redis://HOST"),
                    Cli::tr("list the locks on another server") },
                { QStringLiteral("lockscope-cli diagnose --uri redis://HOST"),
                    Cli::tr("find out which locks block work, and who holds them") },
                { QStringLiteral("lockscope-cli watch --uri 'sandbox:?workload=demo'"),
                    Cli::tr("watch demo locks on a temporary local server") },
                { QStringLiteral("lockscope-cli sandbox"), Cli::tr("keep a sandbox running to practice on") },
                { QStringLiteral("lockscope-cli help"), Cli::tr("show all commands") } }));
}

QString generalHelp()
{
    constexpr int column = 22;
    QString text = Cli::tr("Usage: lockscope-cli COMMAND [OPTIONS]") + QLatin1Char('\n');
    const std::vector<CommandPointer> commands = allCommands();
    for (int group = 0; group < commandGroupCount; ++group) {
        QString lines;
        for (const CommandPointer& command : commands) {
            if (command->facts().group == CommandGroup(group))
                lines += helpLine(command->name(), command->facts().summary, column);
        }
        text += paragraph(groupTitle(CommandGroup(group)), lines);
    }
    Invocation nobody;
    text += paragraph(Cli::tr("Global options"), optionLines(generalOptions(nobody)));
    text += paragraph(Cli::tr("More help"),
        helpLine(QStringLiteral("help COMMAND"), Cli::tr("a command's options and examples"), column)
            + helpLine(
                QStringLiteral("help connection"), Cli::tr("--uri, --kube, passwords and redis-cli's options"), column)
            + helpLine(QStringLiteral("help scanning"), Cli::tr("--match, --family and the load on the server"), column)
            + helpLine(QStringLiteral("help filter"), Cli::tr("the filter syntax"), column)
            + helpLine(QStringLiteral("help manual"), Cli::tr("shell completion and the man page"), column));
    return text + listLines(exitStatusHelp());
}

QString exitStatusHelp()
{
    return Cli::tr("Exit status: 0 success; 1 lock not acquired, not held or lost; 2 usage error; 3 connection failed "
                   "or request refused; 4 stress test found a violation; 5 serious finding; 130 interrupted.");
}

QString topicHelp(const QString& topic)
{
    Invocation nobody;
    if (topic == u"filter" || topic == u"filters")
        return filterHelp();
    if (topic == u"scanning")
        return paragraph(Cli::tr("Scanning options"), optionLines(scanningOptions(nobody))).sliced(1);
    if (topic == u"manual")
        return manualHelp();
    return topic == u"connection" ? withTimeNote(connectionHelp()) : QString();
}

QString commandHelp(const Command& command)
{
    const Command::Facts& facts = command.facts();
    QString text
        = Cli::tr("Usage: lockscope-cli %1 [OPTIONS] %2").arg(command.name(), QString::fromUtf8(facts.synopsis));
    text = listLines(text.trimmed()) + QLatin1Char('\n') + textLines(facts.summary);
    text += similarCommands(command.name()) + withTimeNote(optionSections(command.options()));
    text += paragraph(Cli::tr("Examples"), exampleLines(facts.examples)) + command.moreHelp();
    return text + QLatin1Char('\n') + Cli::tr("See also: lockscope-cli help, help connection and help scanning.")
        + QLatin1Char('\n');
}

} // namespace lockscope::cli
