// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// Checks of text output that name an error kind, a trouble or the facts of a message instead of quoting its wording.

#include "errors/diagnosis.h"
#include "errors/errortext.h"

#include <QRegularExpression>

namespace lockscope {

/// How the CLI describes `trouble`, in UTF-8. `command` is the command that is unavailable, if the trouble names one.
[[nodiscard]] inline QByteArray textOfTrouble(Trouble trouble, const QByteArray& command = {})
{
    Error error = makeTrouble(trouble, {}, {});
    error.command = command;
    const QByteArray text = diagnose(error).what.toUtf8();
    // Any output contains an empty text, so the check would always pass.
    if (text.isEmpty() || !text.contains(command))
        qFatal("the description of trouble %d is empty or omits the command", int(trouble));
    return text;
}

/// How the CLI describes an error of this kind, in UTF-8.
[[nodiscard]] inline QByteArray textOfKind(ErrorKind kind) { return errorTitle(kind).toUtf8(); }

/// Whether one line of `text` contains all `facts` in this order, each as a whole word or number.
[[nodiscard]] inline bool statesFacts(const QString& text, std::initializer_list<const char*> facts)
{
    QStringList patterns;
    for (const char* fact : facts)
        patterns += QStringLiteral(R"((?<!\w)%1(?!\w))").arg(QRegularExpression::escape(QString::fromUtf8(fact)));
    const QRegularExpression pattern(patterns.join(QStringLiteral(".*")));
    return pattern.match(text).hasMatch();
}

[[nodiscard]] inline bool statesFacts(const QByteArray& utf8, std::initializer_list<const char*> facts)
{
    return statesFacts(QString::fromUtf8(utf8), facts);
}

} // namespace lockscope
