// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/terminalstyle.h"

#include <QFileDevice>

#include <sys/ioctl.h>
#include <unistd.h>

namespace lockscope::cli {

TerminalStyle TerminalStyle::of(const QIODevice* stream)
{
    const auto* file = qobject_cast<const QFileDevice*>(stream);
    winsize size {};
    if (!file || ::ioctl(file->handle(), TIOCGWINSZ, &size) != 0)
        return {};
    const bool isDumb = qgetenv("TERM") == "dumb";
    return { size.ws_col, !isDumb && qEnvironmentVariableIsEmpty("NO_COLOR"),
        !isDumb && ::tcgetpgrp(file->handle()) == ::getpgrp(), size.ws_row, true };
}

QString TerminalStyle::painted(const QString& text, Tone tone) const
{
    if (!hasColor || tone == Tone::Plain)
        return text;
    const int code = tone == Tone::Heading ? 1 : tone == Tone::Warning ? 33 : 31;
    return QStringLiteral("\x1b[%1m%2\x1b[0m").arg(QString::number(code), text);
}

} // namespace lockscope::cli
