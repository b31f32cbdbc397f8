// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/storedtabs.h"

#include "connections/kubeaccess.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace lockscope {

namespace {

QJsonObject storedTabJson(const ConnectionChoice& choice)
{
    QJsonArray uris;
    for (const ConnectionSpec& master : choice.masters())
        uris += master.redactedUri(); // unlike `user@host`, `user:***@host` cannot be taken for a password
    QJsonArray matches;
    for (const QByteArray& match : choice.matches)
        matches += QString::fromLatin1(match.toPercentEncoding(":*?"));
    return { { QStringLiteral("saved"), choice.savedName }, { QStringLiteral("kube_secret"), choice.spec.kubeSecret },
        { QStringLiteral("uris"), uris }, { QStringLiteral("databases"), choice.databases.text() },
        { QStringLiteral("matches"), matches }, { QStringLiteral("environment"), environmentName(choice.environment) },
        { QStringLiteral("read_only"), choice.readOnly } };
}

std::optional<ConnectionChoice> parseStoredTab(const QJsonObject& tab)
{
    QList<ConnectionSpec> masters;
    const QJsonArray uris = tab.value(u"uris").toArray();
    for (const auto& uri : uris) {
        Result<ConnectionSpec> spec = parseConnectionUri(uri.toString());
        if (!spec)
            return std::nullopt;
        spec->settleLoneWord();
        masters += *spec;
    }
    masters = withKube(masters, {}, tab.value(u"kube_secret").toString()).value_or(masters);
    const Result<DatabaseChoice> databases = parseDatabaseChoice(tab.value(u"databases").toString());
    if (masters.isEmpty() || !databases)
        return std::nullopt;
    ConnectionChoice choice;
    choice.spec = masters.takeFirst();
    choice.furtherMasters = masters;
    choice.databases = *databases;
    choice.savedName = tab.value(u"saved").toString();
    choice.environment = environmentByName(tab.value(u"environment").toString()).value_or(Environment::Production);
    choice.readOnly = tab.value(u"read_only").toBool(true);
    const QJsonArray matches = tab.value(u"matches").toArray();
    for (const auto& match : matches)
        choice.matches += QByteArray::fromPercentEncoding(match.toString().toUtf8());
    return choice;
}

} // namespace

QByteArray storedTabsText(const StoredTabs& stored)
{
    QJsonArray tabs;
    for (const ConnectionChoice& choice : stored.tabs)
        tabs += storedTabJson(choice);
    const QJsonObject root { { QStringLiteral("tabs"), tabs }, { QStringLiteral("current"), stored.current } };
    return QJsonDocument(root).toJson(QJsonDocument::Compact);
}

StoredTabs parseStoredTabs(const QByteArray& text)
{
    const QJsonObject root = QJsonDocument::fromJson(text).object();
    const QJsonArray tabs = root.value(u"tabs").toArray();
    StoredTabs stored;
    for (qsizetype i = 0; i < tabs.size() && stored.tabs.size() < mostStoredTabs; ++i) {
        const std::optional<ConnectionChoice> choice = parseStoredTab(tabs.at(i).toObject());
        if (!choice)
            continue;
        if (i == root.value(u"current").toInt(-1))
            stored.current = int(stored.tabs.size());
        stored.tabs += *choice;
    }
    return stored;
}

} // namespace lockscope
