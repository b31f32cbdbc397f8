// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/clientlist.h"

#include "base/text/letters.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype shortestName = 3;
constexpr qsizetype longestToken = 256;

bool isWordByte(char c) { return isDigit(c) || isLetter(c) || (c & 0x80); }

bool saysSomething(QByteArrayView name)
{
    return name.size() >= shortestName && !name.startsWith("lockscope-")
        && std::any_of(name.begin(), name.end(), [](char c) { return isWordByte(c) && !isDigit(c); });
}

/// As a token would have it.
QByteArray identityOf(const QByteArray& name)
{
    return name.startsWith(ownClientPrefix) ? name.sliced(ownClientPrefix.size()) : name;
}

QByteArrayView wordAt(QByteArrayView text, qsizetype begin)
{
    const QByteArrayView rest = text.sliced(std::min(begin, text.size()));
    return rest.first(std::find_if_not(rest.begin(), rest.end(), isWordByte) - rest.begin());
}

/// A hyphen continues a name, unless a generated ID follows, as in `worker-7-5f1c0a9e`.
bool isWholeName(QByteArrayView text, qsizetype begin, qsizetype end)
{
    constexpr qsizetype shortestId = 8;
    if (begin > 0 && (isWordByte(text[begin - 1]) || text[begin - 1] == '-'))
        return false;
    if (end == text.size() || text[end] != '-')
        return end == text.size() || !isWordByte(text[end]);
    const QByteArrayView next = wordAt(text, end + 1);
    return next.size() >= shortestId && std::any_of(next.begin(), next.end(), isDigit);
}

/// The position after the first occurrence of `name` as a whole name; -1 if there is none.
qsizetype endOfName(QByteArrayView text, QByteArrayView name)
{
    for (qsizetype at = name.isEmpty() ? -1 : text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
        if (isWholeName(text, at, at + name.size()))
            return at + name.size();
    }
    return -1;
}

ClientTie hostTie(QByteArrayView name, const HolderTraits& holder)
{
    if (holder.host.size() < shortestName)
        return ClientTie::None;
    if (!holder.pid.isEmpty() && endOfName(name, QByteArray(holder.host + '-' + holder.pid)) >= 0)
        return ClientTie::Process;
    const qsizetype end = endOfName(name, holder.host);
    if (end < 0 || holder.pid.isEmpty())
        return end < 0 ? ClientTie::None : ClientTie::Host;
    if (endOfName(name.sliced(end), holder.pid) >= 0
        || endOfName(name.first(end - holder.host.size()), holder.pid) >= 0)
        return ClientTie::Process;
    // `HOST:PID` and `PID@HOST` name another process on that host.
    const auto isNumber = [](QByteArrayView word) { return !word.isEmpty() && std::ranges::all_of(word, isDigit); };
    return isNumber(wordAt(name, end + 1)) || isNumber(wordAt(name, 0)) ? ClientTie::None : ClientTie::Host;
}

} // namespace

bool ServerClient::isPaused() const
{
    // None of these commands blocks by itself.
    return isBlocked
        && (command.startsWith("eval") || command.startsWith("fcall") || command.contains("expire")
            || command.contains("set") || command == "getex" || command == "exec");
}

bool isLockscopeClientName(const QByteArray& name)
{
    return (name == "lockscope" || name.startsWith("lockscope-")) && name != "lockscope-lab"
        && name != "lockscope-demo";
}

std::vector<ServerClient> parseClientList(QByteArrayView list)
{
    std::vector<ServerClient> clients;
    for (qsizetype begin = 0; begin < list.size();) {
        qsizetype end = list.indexOf('\n', begin);
        end = end < 0 ? list.size() : end;
        ServerClient client;
        for (qsizetype word = begin; word < end;) {
            qsizetype stop = list.indexOf(' ', word);
            stop = stop < 0 || stop > end ? end : stop;
            const QByteArrayView field = list.sliced(word, stop - word);
            if (field.startsWith("addr="))
                client.address = field.sliced(5).toByteArray();
            else if (field.startsWith("name="))
                client.name = field.sliced(5).toByteArray();
            else if (field.startsWith("id="))
                client.id = field.sliced(3).toLongLong();
            else if (field.startsWith("cmd="))
                client.command = field.sliced(4).toByteArray();
            else if (field.startsWith("flags="))
                client.isBlocked = field.sliced(6).contains('b');
            else if (field.startsWith("age="))
                client.ageSeconds = field.sliced(4).toLongLong();
            else if (field.startsWith("idle="))
                client.idleSeconds = field.sliced(5).toLongLong();
            word = stop + 1;
        }
        if (!client.address.isEmpty())
            clients.push_back(std::move(client));
        begin = end + 1;
    }
    return clients;
}

ClientTie clientTie(const ServerClient& client, const HolderTraits& holder)
{
    constexpr qsizetype shortestId = 8;
    const QByteArray name = identityOf(client.name);
    for (const QByteArray& id : holder.ids + QByteArrayList { holder.token }) {
        if (id.size() >= shortestId && saysSomething(name) && endOfName(name, id) >= 0)
            return ClientTie::Id;
    }
    const ClientTie byHost = hostTie(name, holder);
    if (byHost == ClientTie::Process || (byHost == ClientTie::Host && name == holder.host))
        return byHost;
    if (ClientIndex({ client }).find(holder.token))
        return ClientTie::Name;
    if (client.name.startsWith("lockscope"))
        return ClientTie::None;
    const bool isFromHost
        = !holder.host.isEmpty() && client.address.left(client.address.lastIndexOf(':')) == holder.host;
    return byHost == ClientTie::None && isFromHost ? ClientTie::Address : byHost;
}

bool mayBeIdleTimeout(qint64 idleSeconds, qint64 gapSeconds, qint64 timeoutSeconds)
{
    // Idle times count whole seconds, and the server checks each connection about once a second.
    constexpr qint64 toleranceSeconds = 2;
    constexpr qint64 minute = 60;
    if (idleSeconds < 0 || timeoutSeconds == 0)
        return false;

    const qint64 longestIdle = idleSeconds + gapSeconds + toleranceSeconds;
    if (timeoutSeconds > 0)
        return longestIdle >= timeoutSeconds;

    // The services that hide their configuration close connections after a whole number of minutes.
    const qint64 wholeMinutes = longestIdle / minute * minute;
    return wholeMinutes > 0 && wholeMinutes + toleranceSeconds >= idleSeconds;
}

ClientIndex::ClientIndex(const std::vector<ServerClient>& clients)
{
    for (const ServerClient& client : clients) {
        // All clients of a Unix socket have the same one.
        const bool isOwn = client.name.startsWith("lockscope-");
        const auto add = [&](const QByteArray& identity) {
            m_addresses.insert(identity, client.address);
            m_idleSeconds.insert(
                identity, std::min(m_idleSeconds.value(identity, client.idleSeconds), client.idleSeconds));
        };
        if (!isOwn && !client.address.contains('/'))
            add(client.address);
        if (const QByteArray identity = identityOf(client.name); saysSomething(identity))
            add(identity);
    }
    for (auto it = m_addresses.cbegin(); it != m_addresses.cend(); ++it)
        m_longest = std::max(m_longest, it.key().size());
}

// Every run of whole words of the token is looked up: names may have separators in them.
std::optional<ClientIndex::Match> ClientIndex::find(const QByteArray& token) const
{
    if (m_addresses.isEmpty())
        return {};
    const QByteArrayView text = QByteArrayView(token).first(std::min(token.size(), longestToken));
    std::optional<Match> best;
    for (qsizetype begin = 0; begin < text.size(); ++begin) {
        const bool startsWord = begin == 0 || !isWordByte(text[begin - 1]);
        if (!startsWord)
            continue;
        const qsizetype limit = std::min(text.size(), begin + m_longest);
        for (qsizetype end = begin + shortestName; end <= limit; ++end) {
            if (!isWholeName(text, begin, end) || (best && best->identity.size() >= end - begin))
                continue;
            const QByteArray word = QByteArray::fromRawData(text.data() + begin, end - begin);
            const auto found = m_addresses.constFind(word);
            if (found != m_addresses.constEnd())
                best = Match { found.key(), found.value() };
        }
    }
    return best;
}

std::optional<QByteArray> ClientIndex::addressOf(const QByteArray& identity) const
{
    const auto found = m_addresses.constFind(identity);
    return found == m_addresses.constEnd() ? std::nullopt : std::optional(found.value());
}

} // namespace lockscope
