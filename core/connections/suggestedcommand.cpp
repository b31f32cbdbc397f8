// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/suggestedcommand.h"

#include "base/config/typedbytes.h"
#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "base/text/shellword.h"
#include "connections/kubeaccess.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace lockscope {

namespace {

bool isPlainKey(const QByteArray& key)
{
    // `-- KEY` would also protect a leading dash, but then nobody could append --arm or --yes.
    return escapedText(key).toUtf8() == key && !key.isEmpty() && !key.startsWith('-') && !isShortened(key);
}

/// Commands end up in chat messages. A masked key is resolved like a shortened one.
bool isMaskedKey(const QByteArray& key) { return !key.startsWith('-') && displayText(key) != unmaskedText(key); }

} // namespace

void CommandTarget::setRecentDiagnoses(QList<CompleteDiagnosis> diagnoses, SteadyTime now)
{
    diagnoses.removeIf([now](const CompleteDiagnosis& one) { return now - one.endedAt >= diagnosisAdvicePause; });
    recentDiagnoses = std::move(diagnoses);
}

bool CommandTarget::hasJustDiagnosed(const QByteArray& key, SteadyTime firstSeen) const
{
    return std::ranges::any_of(recentDiagnoses,
        [&](const CompleteDiagnosis& one) { return firstSeen <= one.endedAt && one.key.value_or(key) == key; });
}

bool CommandTarget::lacksPassword() const
{
    return needsPassword && savedName.isEmpty() && passwordFiles.isEmpty() && passwordCommand.isEmpty()
        && kubeSecret.isEmpty();
}

void CommandTarget::setPasswordCommand(const QString& command, const QList<ConnectionSpec>& masters)
{
    static const QRegularExpression literal(
        QStringLiteral(
            R"(\b(echo|printf|bearer)\s|<<|(token|secret|passw\w*|key)["']?(=|:\s)|\s(-u|--user|--token|--password)\s)"),
        QRegularExpression::CaseInsensitiveOption);
    const bool hasPassword = std::ranges::any_of(masters, [&command](const ConnectionSpec& master) {
        return !master.password.isEmpty() && command.toUtf8().contains(master.password.reveal());
    });
    if (!hasPassword && !command.contains(literal) && withoutSecrets(command) == command)
        passwordCommand = command;
    usesPasswordCommand = true;
}

CommandTarget CommandTarget::forOthers() const
{
    CommandTarget target = *this;
    target.passwordCommand.clear();
    target.isOnScreen = false;
    return target;
}

QString CommandTarget::passwordCommandAdvice() const
{
    if (!usesPasswordCommand || !passwordCommand.isEmpty())
        return {};
    return QCoreApplication::translate(
        "lockscope::Assessment", "Suggested commands omit the password command, so add it with --password-command.");
}

CommandTarget CommandTarget::of(const QList<ConnectionSpec>& masters)
{
    CommandTarget target;
    const std::optional<KubeTarget> kube = kubeTargetOf(masters);
    const auto isInKube = [&kube](const ConnectionSpec& master) { return kubeTargetOf(master.endpoint()) == kube; };
    if (kube) {
        target.kube = std::ranges::all_of(masters, isInKube) ? kube->text() : QString();
        target.kubeSecret = masters.first().kubeSecret;
    }
    for (ConnectionSpec master : masters) {
        target.needsPassword
            = target.needsPassword || (master.topology != Topology::Sandbox && !master.password.isEmpty());
        if (master.topology == Topology::Sandbox || (masters.size() == 1 && isKubeDefault(master)))
            continue;
        // Without `kube=`, a URI that has no port means port 6379.
        if (!target.kube.isEmpty() && master.endpoint().port != 0) {
            for (Endpoint& endpoint : master.endpoints)
                endpoint.via.clear();
        }
        if (!master.kubeSecret.isEmpty())
            master.password = Secret();
        target.uris += master.redactedUri();
    }
    target.database = masters.isEmpty() ? 0 : masters.first().database;
    return target;
}

CommandTarget CommandTarget::orNode(const QString& node) const
{
    CommandTarget target = *this;
    if (!savedName.isEmpty() || hasServer() || node.isEmpty())
        return target;
    if (node.startsWith(u'/'))
        target.uris += QStringLiteral("unix://") + QString::fromLatin1(QUrl::toPercentEncoding(node, "/"));
    else
        target.uris += QStringLiteral("redis://") + node;
    return target;
}

SuggestedCommand::SuggestedCommand(const char* name)
    : m_words { QStringLiteral("lockscope-cli"), QString::fromLatin1(name) }
    , m_isWrite(m_words.last() == u"force-release" || m_words.last() == u"restore")
{
}

SuggestedCommand& SuggestedCommand::key(const QByteArray& key)
{
    return isPlainKey(key) || isMaskedKey(key) ? argument(displayText(key).toUtf8())
                                               : option("key", escapedText(key).toUtf8());
}

SuggestedCommand& SuggestedCommand::holds(QList<SuggestedHold> named)
{
    // If the key of an argument is gone, the CLI tries the other readings of the argument, which are other keys.
    const auto isArgument = [](const SuggestedHold& hold) {
        return isMaskedKey(hold.key) || (isPlainKey(hold.key) && readingsOf(hold.key).size() == 1);
    };
    std::stable_partition(named.begin(), named.end(), isArgument); // the order in which the CLI pairs keys and tokens
    for (const SuggestedHold& hold : std::as_const(named)) {
        if (isArgument(hold))
            argument(displayText(hold.key).toUtf8());
        else
            option("key", escapedText(hold.key).toUtf8());
    }
    QByteArrayList expiries;
    for (const SuggestedHold& hold : std::as_const(named)) {
        option("expect-token", hold.fingerprint);
        expiries += hold.expiry;
    }
    if (expiries.count(expiries.value(0)) == expiries.size())
        expiries.resize(expiries.value(0, "any") == "any" ? 0 : 1);
    for (const QByteArray& expiry : std::as_const(expiries))
        option("expect-expiry", expiry);
    return named.size() == 1 ? flag("only-named") : *this;
}

SuggestedCommand& SuggestedCommand::argument(const QByteArray& word)
{
    m_words += shellWord(word);
    return *this;
}

SuggestedCommand& SuggestedCommand::flag(const char* name)
{
    m_words += QStringLiteral("--") + QLatin1StringView(name);
    return *this;
}

SuggestedCommand& SuggestedCommand::option(const char* name, const QByteArray& value)
{
    flag(name);
    if (!value.startsWith('-'))
        return argument(value);
    m_words.last() += u'=' + shellWord(value);
    return *this;
}

SuggestedCommand& SuggestedCommand::match(const QByteArray& glob)
{
    const bool isPlain = unmaskedText(glob).toUtf8() == glob && patternOfTyped(glob) == glob;
    return option("match", isPlain ? glob : typedPattern(glob).toUtf8());
}

SuggestedCommand& SuggestedCommand::database(int number)
{
    m_database = number;
    return *this;
}

SuggestedCommand& SuggestedCommand::inScope()
{
    m_isInScope = true;
    return *this;
}

void SuggestedCommand::addTarget(const CommandTarget& target)
{
    if (m_isInScope) {
        for (const QByteArray& glob : target.matches)
            match(glob);
        for (const QString& family : target.families)
            option("family", family.toUtf8());
    }
    // A saved connection may select other databases than its URI.
    if (m_database && (*m_database != 0 || target.database != 0 || !target.savedName.isEmpty()))
        option("db", QByteArray::number(*m_database));
    if (!target.savedName.isEmpty()) {
        option("connection", target.savedName.toUtf8());
    } else {
        if (!target.kube.isEmpty())
            option("kube", target.kube.toUtf8());
        if (!target.kubeSecret.isEmpty())
            option("kube-secret", target.kubeSecret.toUtf8());
        for (const QString& uri : target.uris)
            option("uri", uri.toUtf8());
    }
    if (const QString name = m_words.at(1); !target.recorder.isEmpty() && (name == u"diagnose" || name == u"history"))
        option("recorder", target.recorder.toUtf8());
    for (const QString& file : target.passwordFiles)
        option("password-file", file.toUtf8());
    if (!target.passwordCommand.isEmpty())
        option("password-command", target.passwordCommand.toUtf8());
    if (!target.sentinelPasswordFile.isEmpty())
        option("sentinel-password-file", target.sentinelPasswordFile.toUtf8());
    if (target.timeout.count() > 0)
        option("timeout", QByteArray::number(target.timeout.count()) + "ms");
    if (!target.familiesFile.isEmpty())
        option("families-file", target.familiesFile.toUtf8());
    if (target.environment != Environment::Unspecified)
        option("environment", QString(environmentName(target.environment)).toUtf8());
    if (target.readOnly && !m_isWrite)
        flag("read-only");
}

QString SuggestedCommand::text(const CommandTarget& target) const
{
    SuggestedCommand whole = *this;
    whole.addTarget(target);
    return whole.m_words.join(u' ');
}

} // namespace lockscope
