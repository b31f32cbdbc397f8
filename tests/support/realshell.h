// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/clifixture.h"

#include <QFileInfo>

namespace lockscope {

/// Runs `script` as an operator who pastes it would: in `sh`, `bash`, `zsh` or `fish`, with the folder of `program` on
/// the PATH. The shell works in the fixture's folder and reads no startup files of the user.
inline CliResult runInShell(const CliFixture& cli, const QString& program, const QString& shell, const QString& script)
{
    QProcessEnvironment environment = cli.environment();
    environment.insert(
        QStringLiteral("PATH"), QFileInfo(program).path() + u':' + environment.value(QStringLiteral("PATH")));
    environment.insert(QStringLiteral("HOME"), cli.path({}));
    QStringList arguments { QStringLiteral("-c"), script };
    if (shell == QLatin1StringView("fish"))
        arguments.prepend(QStringLiteral("--no-config"));
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setWorkingDirectory(cli.path({}));
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(shell, arguments);
    return CliFixture::finish(process);
}

} // namespace lockscope
