// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/commandtarget.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "connections/givenpassword.h"

#include <QFileInfo>

#include <algorithm>

namespace lockscope::cli {

namespace {

/// Empty for standard input and pipes, which cannot be read a second time.
QString rereadablePath(const QString& file)
{
    const QFileInfo info(file);
    return info.isFile() && !file.startsWith(QLatin1StringView("/dev/")) ? info.absoluteFilePath() : QString();
}

void addCredentials(CommandTarget& target, const Invocation& invocation)
{
    const CredentialOptions& credentials = invocation.typed.credentials;
    for (const QString& file : credentials.passwordFiles)
        target.passwordFiles += rereadablePath(file);
    if (target.passwordFiles.contains(QString()))
        target.passwordFiles.clear();
    if (credentials.passwordCommand)
        target.setPasswordCommand(*credentials.passwordCommand, invocation.deployment.specs);
    target.sentinelPasswordFile = rereadablePath(credentials.sentinelPasswordFile);
    if (invocation.deployment.specs.value(0).password.reveal() == passwordInEnvironment())
        target.needsPassword = false;
}

/// A recorder's ACL user can usually only watch, and the operators who read its alerts have their own.
CommandTarget targetWithoutUser(QList<ConnectionSpec> specs)
{
    for (ConnectionSpec& spec : specs) {
        spec.user.clear();
        spec.kubeSecret.clear();
        spec.forgetPasswords();
    }
    CommandTarget target = CommandTarget::of(specs);
    target.lacksUser = true;
    return target;
}

QString serverWithoutLogin(ConnectionSpec spec)
{
    spec.user.clear();
    spec.forgetPasswords();
    spec.isLoneWord = false;
    spec.database = 0;
    return spec.redactedUri();
}

bool lacksTypedUser(const Invocation& invocation)
{
    const QList<ConnectionSpec>& specs = invocation.deployment.specs;
    return !invocation.typed.connection && !specs.isEmpty() && specs.first().user.isEmpty();
}

} // namespace

CommandTarget commandTarget(const Invocation& invocation)
{
    const TypedTargets& typed = invocation.typed;
    const QList<ConnectionSpec>& specs = invocation.deployment.specs;
    const bool isRecorder = invocation.command == u"record";
    const bool hidesUser = isRecorder && !typed.connection
        && std::ranges::any_of(
            specs, [](const ConnectionSpec& spec) { return !spec.user.isEmpty() && spec.user != u"default"; });
    CommandTarget target = hidesUser ? targetWithoutUser(specs) : CommandTarget::of(specs);
    if (!hidesUser)
        addCredentials(target, invocation);
    if (target.hasServer())
        target.savedName = typed.connection.value_or(QString());
    target.isOnScreen = true;
    target.environment = invocation.deployment.environment;
    target.timeout = typed.timeout.value_or(Milliseconds(0));
    // A recorder's --read-only restricts the recorder, not the operator who runs an alert's command. The settings of a
    // saved connection and the environment still apply.
    target.readOnly = invocation.deployment.readOnly && !(isRecorder && typed.readOnly);
    target.isSavedReadOnly = invocation.deployment.readOnly && !typed.readOnly;
    const QString familiesFile
        = typed.familiesFile.isEmpty() ? qEnvironmentVariable("LOCKSCOPE_FAMILIES_FILE") : typed.familiesFile;
    if (const QFileInfo info(familiesFile); info.isFile())
        target.familiesFile = info.absoluteFilePath();
    target.matches = invocation.deployment.watch.matches;
    target.families = typed.families;
    target.recorder = typed.recorder.value_or(QString());
    return target;
}

Error withReadOnlySource(Error error, const Invocation& invocation)
{
    if (error.kind == ErrorKind::ReadOnly && invocation.typed.connection && !invocation.typed.readOnly) {
        error.specialCase = ErrorCase::SavedAsReadOnly;
        error.savedConnection = displayText(invocation.typed.connection->toUtf8());
    }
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

Error withUserNote(Error error, const Invocation& invocation)
{
    if (error.serverCode != "WRONGPASS" || !lacksTypedUser(invocation))
        return error;
    error.detail.chop(error.detail.endsWith(u'.') ? 1 : 0);
    error.detail += QStringLiteral("; ") + Cli::tr("to log in as an ACL user other than default, add --user NAME");
    return error;
}

bool borrowEnvironmentUser(Invocation& invocation)
{
    QList<ConnectionSpec>& specs = invocation.deployment.specs;
    const Result<ConnectionSpec> own = parseConnectionUri(qEnvironmentVariable("LOCKSCOPE_URI"));
    if (!own || !lacksTypedUser(invocation) || invocation.typed.uris.size() != 1 || specs.first().isLoneWord
        || (own->user.isEmpty() && !own->isLoneWord) || serverWithoutLogin(*own) != serverWithoutLogin(specs.first()))
        return false;
    ConnectionSpec spec = *own;
    spec.database = specs.first().database;
    if (spec.wantsPassword() && !specs.first().password.isEmpty())
        spec.givePassword(specs.first().password, specs.first().passwordProvider);
    specs.first() = spec;
    return true;
}

} // namespace lockscope::cli
