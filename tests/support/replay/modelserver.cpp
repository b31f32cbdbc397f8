// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelserver.h"

#include "redis/serverfacts.h"
#include "redis/servertroubles.h"

namespace lockscope::replay {

namespace {

/// The quoted words of a line. The product's parser drops the arguments that a trace does not need.
QByteArrayList modelWordsOf(const QByteArray& line)
{
    static const QByteArray escapes = "nrtab";
    QByteArrayList words;
    const char* const end = line.constData() + line.size();
    for (const char* at = line.constData() + line.indexOf("] \"") + 2; at < end && *at == '"'; at += 2) {
        std::string word;
        for (++at; at < end && *at != '"'; ++at) {
            if (*at != '\\') {
                word += *at;
            } else if (*++at == 'x') {
                word += char(QByteArray(at + 1, 2).toInt(nullptr, 16));
                at += 2;
            } else {
                word += escapes.contains(*at) ? "\n\r\t\a\b"[escapes.indexOf(*at)] : *at;
            }
        }
        words += QByteArray::fromStdString(word);
    }
    if (words.isEmpty())
        qFatal("a scenario contains a line that is not MONITOR output: %s", line.constData());
    return words;
}

} // namespace

QDateTime ModelServer::wallNow() const
{
    static const QDateTime epoch = QDateTime::fromMSecsSinceEpoch(0).toUTC();
    return epoch.addMSecs(nowMs());
}

QByteArray ModelServer::run(const QByteArray& monitorOutput)
{
    QByteArray shown;
    for (const QByteArrayList lines = monitorOutput.split('\n'); const QByteArray& line : lines) {
        if (line.isEmpty() || line == "OK")
            continue;
        QByteArrayList arguments = modelWordsOf(line);
        const QByteArray name = arguments.takeFirst().toLower();
        const qsizetype addressAt = line.indexOf(' ', line.indexOf('[')) + 1;
        const QByteArray address = line.mid(addressAt, line.indexOf("] \"") - addressAt);
        if (name.startsWith('!')) {
            runEvent(address, name, arguments);
            continue;
        }
        if (address != "lua")
            noteClient(address, name, arguments);
        execute(name, arguments);
        shown += line + '\n';
    }
    serveBlockedClients();
    return shown;
}

void ModelServer::runEvent(const QByteArray& address, const QByteArray& name, const QByteArrayList& arguments)
{
    if (name == "!evict")
        evict(arguments.value(0));
    else if (name == "!error")
        m_errors[arguments.value(0)] += arguments.value(1, "1").toLongLong();
    else if (name == "!age")
        age(arguments.value(0), 1000 * arguments.value(1).toLongLong());
    else if (name == "!disconnect")
        disconnect(address);
    else if (name == "!info")
        m_info = arguments.join("\r\n") + "\r\n";
    else
        qFatal("unknown event: %s", name.constData());
}

void ModelServer::noteClient(const QByteArray& address, const QByteArray& name, const QByteArrayList& arguments)
{
    static const QSet<QByteArray> blocking { "blmove", "blpop", "brpop", "brpoplpush", "bzpopmin" };
    Client& client = m_clients[address];
    client.connectedMs = client.connectedMs == 0 ? nowMs() : client.connectedMs;
    client.activeMs = nowMs();
    client.lastCommand = name;
    client.blockedWith = blocking.contains(name) ? arguments : QByteArrayList();
    const QByteArray first = arguments.value(0).left(8).toLower();
    if (name == "client" && first == "setname") {
        client.name = arguments.value(1);
    } else if (name == "client" && first == "setinfo" && arguments.value(1).toLower() == "lib-name") {
        client.library = arguments.value(2);
    } else if (name == "subscribe" || name == "ssubscribe") {
        client.channels += QSet(arguments.begin(), arguments.end());
    } else if (name == "unsubscribe" || name == "sunsubscribe") {
        client.channels -= arguments.isEmpty() ? QSet(client.channels) : QSet(arguments.begin(), arguments.end());
    } else if (name == "psubscribe" || name == "punsubscribe") {
        client.hasPatterns = name == "psubscribe";
    } else if (name == "eval" || (name == "script" && first == "load")) {
        m_scripts += arguments.value(name == "eval" ? 0 : 1);
    }
}

/// A client stays blocked until it gets an element or sends its next command.
void ModelServer::serveBlockedClients()
{
    for (Client& client : m_clients) {
        const QByteArrayList& arguments = client.blockedWith;
        if (arguments.isEmpty())
            continue;
        const bool moves = client.lastCommand == "blmove" || client.lastCommand == "brpoplpush";
        const QByteArrayList sources = arguments.first(moves ? 1 : arguments.size() - 1);
        const auto source = std::ranges::find_if(sources, [this](const QByteArray& key) { return find(key); });
        if (source == sources.end())
            continue;
        execute(client.lastCommand.mid(1), moves ? arguments : QByteArrayList { *source });
        client.blockedWith.clear();
    }
}

QByteArrayList ModelServer::channels() const
{
    QSet<QByteArray> all;
    for (const Client& client : m_clients)
        all += client.channels;
    QByteArrayList sorted = all.values();
    std::ranges::sort(sorted);
    return sorted;
}

qint32 ModelServer::waiters(const WaiterSource& source) const
{
    const bool isChannel = source.kind == WaiterSource::Kind::Channel;
    const QByteArray& channel = isChannel ? source.name : source.channel;
    const auto subscribers = std::ranges::count_if(
        m_clients, [&channel](const Client& client) { return client.channels.contains(channel); });
    return std::max(qint32(subscribers), isChannel ? 0 : qint32(sample(source.name).size));
}

std::vector<ListedClient> ModelServer::clients() const
{
    std::vector<ListedClient> listed;
    for (auto it = m_clients.begin(); it != m_clients.end(); ++it) {
        listed.push_back({ it.key(), it->name, it->library, it->lastCommand, 0, (nowMs() - it->connectedMs) / 1000,
            (nowMs() - it->activeMs) / 1000, 0, !it->blockedWith.isEmpty(), it->hasPatterns });
    }
    return listed;
}

ErrorCounts ModelServer::errors(qint64 uptimeSeconds) const
{
    QByteArray info;
    for (auto it = m_errors.begin(); it != m_errors.end(); ++it)
        info += "errorstat_" + it.key() + ":count=" + QByteArray::number(*it) + "\r\n";
    return { uptimeSeconds, info.isEmpty() ? m_errors : factsIn(info).errorReplies, m_scripts.size(), evictedKeys() };
}

QList<Error> ModelServer::troubles() const { return m_info.isEmpty() ? QList<Error>() : serverTroubles(m_info, {}); }

} // namespace lockscope::replay
