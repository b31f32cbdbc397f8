// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/suggestedcommand.h"

#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/shellword.h"
#include "connections/kubeaccess.h"

#include <QUrl>

#include <algorithm>

namespace lockscope {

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
{
}

SuggestedCommand& SuggestedCommand::key(const QByteArray& key)
{
    // `-- KEY` would also protect a leading dash, but then nobody could append --arm or --yes.
    const QByteArray escaped = escapedText(key).toUtf8();
    const bool isPlain = escaped == key && !key.isEmpty() && !key.startsWith('-') && !isShortened(key);
    // Commands end up in chat messages. The masked key is resolved like a shortened one.
    return isPlain ? argument(displayText(key).toUtf8()) : option("key", escaped);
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
    for (const QString& file : target.passwordFiles)
        option("password-file", file.toUtf8());
    if (!target.familiesFile.isEmpty())
        option("families-file", target.familiesFile.toUtf8());
    if (target.environment != Environment::Unspecified)
        option("environment", QString(environmentName(target.environment)).toUtf8());
    if (target.readOnly)
        flag("read-only");
}

QString SuggestedCommand::text(const CommandTarget& target) const
{
    SuggestedCommand whole = *this;
    whole.addTarget(target);
    return whole.m_words.join(u' ');
}

} // namespace lockscope
