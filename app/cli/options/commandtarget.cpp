// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/commandtarget.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"

#include <QFileInfo>

namespace lockscope::cli {

CommandTarget commandTarget(const Invocation& invocation)
{
    const TypedTargets& typed = invocation.typed;
    CommandTarget target = CommandTarget::of(invocation.deployment.specs);
    if (target.hasServer())
        target.savedName = typed.connection.value_or(QString());
    target.environment = invocation.deployment.environment;
    // A recorder's --read-only restricts the recorder, not the operator who runs an alert's command. The settings of a
    // saved connection and the environment still apply.
    target.readOnly = invocation.deployment.readOnly && !(invocation.command == u"record" && typed.readOnly);
    // Standard input and pipes cannot be read a second time.
    for (const QString& file : typed.credentials.passwordFiles) {
        if (const QFileInfo info(file); info.isFile() && !file.startsWith(QLatin1StringView("/dev/")))
            target.passwordFiles += info.absoluteFilePath();
    }
    if (target.passwordFiles.size() != typed.credentials.passwordFiles.size())
        target.passwordFiles.clear();
    const QString familiesFile
        = typed.familiesFile.isEmpty() ? qEnvironmentVariable("LOCKSCOPE_FAMILIES_FILE") : typed.familiesFile;
    if (const QFileInfo info(familiesFile); info.isFile())
        target.familiesFile = info.absoluteFilePath();
    target.matches = invocation.deployment.watch.matches;
    target.families = typed.families;
    return target;
}

Error withReadOnlySource(Error error, const Invocation& invocation)
{
    if (error.kind == ErrorKind::ReadOnly && invocation.typed.connection && !invocation.typed.readOnly)
        error.elsewhere = displayText(invocation.typed.connection->toUtf8());
    return error;
}

Error withKeychainNote(Error error, const Invocation& invocation)
{
    const bool isWanted = error.kind == ErrorKind::Authentication && error.serverCode != "DENIED";
    if (!isWanted || invocation.keychainConnection.isEmpty())
        return error;
    error.detail += QStringLiteral("; ")
        + Cli::tr("the password for %1 is stored in the desktop keychain, which lockscope-cli does not read. Configure "
                  "a password command (such as secret-tool or pass) instead. Password commands work in both the CLI "
                  "and the Lockscope window")
              .arg(invocation.keychainConnection);
    return error;
}

} // namespace lockscope::cli
