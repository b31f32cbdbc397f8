// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/hookcommand.h"

#include "alerts/alerttext.h"
#include "base/files/sharedfolder.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace lockscope {

namespace {

/// Shorter parts of a URL, such as "api" or "hooks", are ordinary words in an error message.
constexpr qsizetype shortestUrlSecret = 8;

const QRegularExpression& httpUrlPattern()
{
    static const QRegularExpression pattern(
        QStringLiteral(R"(https?://[^\s"'<>]+)"), QRegularExpression::CaseInsensitiveOption);
    return pattern;
}

} // namespace

QByteArray withoutHookSecrets(const QByteArray& output, const QStringList& command)
{
    static const QRegularExpression separators(QStringLiteral("[/?&=#@:]"));
    // Latin-1 maps each byte to one character, so output in any encoding survives the round trip.
    QString text = QString::fromLatin1(output);
    text.replace(httpUrlPattern(), QStringLiteral("[URL]"));
    QRegularExpressionMatchIterator urls
        = httpUrlPattern().globalMatch(QString::fromLatin1(command.join(QLatin1Char(' ')).toUtf8()));
    while (urls.hasNext()) {
        const QString url = urls.next().captured();
        const QString path = url.section(QLatin1Char('/'), 3);
        for (const QString& part : QStringList(path) + url.split(separators)) {
            if (part.size() >= shortestUrlSecret)
                text.replace(part, QStringLiteral("[URL]"));
        }
    }
    return text.toLatin1();
}

QString hookProgramText(const AlertHook& hook)
{
    return hook.command.value(0).replace(httpUrlPattern(), QStringLiteral("[URL]"));
}

QString bundledHookFolder() { return sharedFolder(u"hooks"); }

QString hookProgram(const AlertHook& hook)
{
    QString name = hook.command.value(0);
    // PATH comes first, so that a rules file that names the system's `mail` keeps its meaning.
    if (name.contains(QLatin1Char('/')) || !QStandardPaths::findExecutable(name).isEmpty())
        return name;
    const QString folder = bundledHookFolder();
    const QString bundled = folder.isEmpty() ? QString() : QStandardPaths::findExecutable(name, { folder });
    return bundled.isEmpty() ? name : bundled;
}

QList<AlertFileFault> missingHookPrograms(const QList<AlertHook>& hooks)
{
    QList<AlertFileFault> faults;
    for (const AlertHook& hook : hooks) {
        const QString program = hookProgram(hook);
        const QFileInfo file(program.contains(QLatin1Char('/')) ? program : QStandardPaths::findExecutable(program));
        if (file.isFile() && file.isExecutable())
            continue;
        const QString message = file.exists()    ? AlertText::tr("hook %1: the program %2 is not executable")
            : program.contains(QLatin1Char('/')) ? AlertText::tr("hook %1: the program %2 was not found")
            : bundledHookFolder().isEmpty()
            ? AlertText::tr("hook %1: the program %2 was not found in PATH, and the bundled hooks are not installed; "
                            "give its full path")
            : AlertText::tr("hook %1: the program %2 was not found in PATH or among the bundled hooks; give its "
                            "full path");
        faults.append({ hook.line, message.arg(hook.name, hookProgramText(hook)) });
    }
    return faults;
}

Milliseconds defaultHookRepeat(const QStringList& command)
{
    // The second word covers a command that starts with the interpreter.
    const bool isAlertmanager = command.value(0) == QLatin1StringView("alertmanager")
        || std::ranges::any_of(command.mid(0, 2), [](const QString& word) {
               return !word.contains(httpUrlPattern()) && word.endsWith(QLatin1StringView("/alertmanager"));
           });
    return std::chrono::seconds(isAlertmanager ? 30 : 0);
}

} // namespace lockscope
