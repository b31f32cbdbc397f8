// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/version.h"
#include "cli/grammar.h"
#include "cli/help.h"
#include "cli/manual.h"
#include "cli/shellcompletion.h"
#include "lab/stressrun.h"

#include <QIODevice>
#include <QRegularExpression>

namespace lockscope::cli {

namespace {

QString manText(QString text)
{
    text.replace(u'\\', QStringLiteral("\\e")).replace(u'-', QStringLiteral("\\-"));
    return text.startsWith(u'.') || text.startsWith(u'\'') ? QStringLiteral("\\&") + text : text;
}

QString manEntry(const QString& name, const QString& rest, const QString& meaning)
{
    return QStringLiteral(".TP\n\\fB%1\\fR%2\n%3\n")
        .arg(manText(name), rest.isEmpty() ? QString() : QString(u' ' + manText(rest)), manText(meaning));
}

QString manHead(const QString& program, const char* summary)
{
    return QStringLiteral(".TH %1 1 \"\" \"Lockscope %4\" \"Lockscope\"\n.SH NAME\n%2 \\- %3\n")
        .arg(program.toUpper(), manText(program), manText(QString::fromLatin1(summary)), productVersion());
}

QString manOfStressChoices(const char* title, const QList<StressChoice>& choices)
{
    QString text = QStringLiteral(".SH %1\n").arg(QString::fromLatin1(title));
    for (const StressChoice& choice : choices)
        text += manEntry(QString::fromLatin1(choice.name), {}, choice.summary);
    return text;
}

QString manPage()
{
    const Grammar grammar = readGrammar();
    QString text = manHead(QStringLiteral("lockscope-cli"), "inspect and release distributed locks in Redis");
    text += QStringLiteral(".SH SYNOPSIS\n\\fBlockscope\\-cli\\fR [OPTIONS] COMMAND [OPTIONS]\n.SH COMMANDS\n");
    for (const CommandWord& command : grammar.commands) {
        text += QStringLiteral(".SS \"%1\"\n%2\n")
                    .arg(manText(QString(command.name + u' ' + command.synopsis).trimmed()), manText(command.summary));
        for (const OptionWord& option : command.options)
            text += manEntry(option.name, option.value, option.summary);
    }
    text += QStringLiteral(".SH GLOBAL OPTIONS\n");
    for (const OptionWord& option : grammar.options)
        text += manEntry(option.name, option.value, option.summary);
    text += manOfStressChoices("STRESS STRATEGIES", stressStrategies());
    text += manOfStressChoices("STRESS FAULTS", stressFaults());
    text += QStringLiteral(".SH EXIT STATUS\n") + manText(exitStatusHelp()) + u'\n';
    return text + QStringLiteral(".SH SEE ALSO\n\\fBlockscope\\fR(1), \\fBredis\\-cli\\fR(1)\n");
}

/// The window's page, from what `lockscope --help` prints: QCommandLineParser's form, options with a text beside them.
QString windowManPage(const QString& help)
{
    QString text = manHead(QStringLiteral("lockscope"), "graphical viewer for distributed locks in Redis");
    text += QStringLiteral(".SH SYNOPSIS\n\\fBlockscope\\fR [OPTIONS]\n.SH OPTIONS\n");
    static const QRegularExpression entry(QStringLiteral("^  (-.*?)  +(\\S.*)$"));
    static const QRegularExpression more(QStringLiteral("^ {8,}(\\S.*)$"));
    for (const QString& line : help.section(QStringLiteral("\nArguments:"), 0, 0).split(u'\n')) {
        if (const QRegularExpressionMatch match = entry.match(line); match.hasMatch())
            text += manEntry(match.captured(1), {}, match.captured(2));
        else if (const QRegularExpressionMatch rest = more.match(line); rest.hasMatch())
            text += manText(rest.captured(1)) + u'\n';
    }
    return text + QStringLiteral(".SH SEE ALSO\n\\fBlockscope\\-cli\\fR(1)\n");
}

} // namespace

std::optional<int> runManual(const QStringList& arguments, const Streams& streams)
{
    if (arguments.size() < 2 || arguments.first() != QLatin1StringView("manual"))
        return std::nullopt;
    const QString& wanted = arguments[1];
    std::optional<QString> text;
    if (wanted == QLatin1StringView("man"))
        text = manPage();
    else if (wanted == QLatin1StringView("window-man"))
        text = windowManPage(arguments.value(2));
    else
        text = completionOutput(arguments.sliced(1));
    if (!text)
        return std::nullopt;
    streams.out->write(text->toUtf8());
    return 0;
}

} // namespace lockscope::cli
