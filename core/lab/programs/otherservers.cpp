// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/otherservers.h"

#include "base/platform/processsockets.h"
#include "base/text/bytetext.h"
#include "lab/model/stresstext.h"

#include <QProcessEnvironment>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr quint16 firstCustomaryRedisPort = 6379;
constexpr quint16 lastCustomaryRedisPort = 6399;

/// The Redis servers that run on this machine.
struct LocalRedisServers {
    QSet<quint16> ports;
    QSet<quint64> sockets;
};

LocalRedisServers findLocalRedisServers(const QList<OpenSocket>& table)
{
    static const QRegularExpression addressInTitle(QStringLiteral(R"(^\S+ \S*:(\d+))"));
    const QList<TitledProcess> processes = processesNamed({ "redis-ser", "redis-stack", "redis6-", "redis7-",
        "valkey-ser", "keydb-ser", "redict-ser", "dragonfly", "kvrocks", "GarnetServer" });

    // The sockets of another user's server are hidden, but its title is not.
    LocalRedisServers servers;
    for (const TitledProcess& process : processes) {
        servers.sockets += socketsOfProcess(process.number);
        servers.ports += addressInTitle.match(QString::fromLatin1(process.title)).captured(1).toUShort();
    }
    for (const OpenSocket& socket : table) {
        if (socket.isListening && servers.sockets.contains(socket.id))
            servers.ports += socket.port;
    }
    servers.ports.remove(0);
    return servers;
}

QString peerAddressText(const OpenSocket& socket, const QList<OpenSocket>& table)
{
    constexpr int longestPath = 120;
    if (socket.peerId == 0) {
        const QString form = socket.peerAddress.contains(u':') ? QStringLiteral("[%1]:%2") : QStringLiteral("%1:%2");
        return form.arg(socket.peerAddress, QString::number(socket.peerPort));
    }

    const auto peer = std::ranges::find(table, socket.peerId, &OpenSocket::id);
    return peer == table.end() ? QString() : displayText(peer->peerAddress.toUtf8(), longestPath);
}

} // namespace

OtherServers::OtherServers(const ProgramConfig& config)
{
    static const QRegularExpression url(QStringLiteral(R"(\b(?:redis|valkey)s?://(?:[^\s/@]*@)?[^\s/,;]*:(\d+))"));
    for (quint16 port = firstCustomaryRedisPort; port <= lastCustomaryRedisPort; ++port)
        m_redisPorts.insert(port);

    const QStringList settings = config.command + QProcessEnvironment::systemEnvironment().toStringList();
    for (auto found = url.globalMatch(settings.join(u' ')); found.hasNext();)
        m_redisPorts.insert(found.next().captured(1).toUShort());
    m_redisPorts.remove(0);
}

void OtherServers::observe(const QList<qint64>& processes, quint16 privatePort)
{
    QSet<quint64> unexamined;
    for (const qint64 process : processes)
        unexamined += socketsOfProcess(process);
    unexamined -= m_examinedSockets;
    if (unexamined.isEmpty())
        return;

    const QList<OpenSocket> table = openSockets();
    std::optional<LocalRedisServers> local;
    for (const OpenSocket& socket : table) {
        if (!unexamined.contains(socket.id))
            continue;
        m_examinedSockets.insert(socket.id);
        const bool isPrivate
            = socket.peerPort == privatePort && (socket.peerAddress == u"127.0.0.1" || socket.peerAddress == u"::1");
        if (socket.isListening || isPrivate)
            continue;

        if (!local)
            local = findLocalRedisServers(table);
        const bool isLocalRedis
            = socket.isPeerLocal && (local->ports.contains(socket.peerPort) || local->sockets.contains(socket.peerId));
        if (!isLocalRedis && !m_redisPorts.contains(socket.peerPort))
            continue;

        // The output of a server that the program has started may be a Unix socket without a name.
        const QString address = peerAddressText(socket, table);
        if (!address.isEmpty() && !m_addresses.contains(address))
            m_addresses.append(address);
    }
}

QString OtherServers::obstacle() const
{
    constexpr qsizetype addressesShown = 5;
    if (!areSeen())
        return {};
    return StressText::tr("The program is also connected to another Redis server (%1), where it may have a quorum, so "
                          "exclusion and acquire_error are undecided. To test them, configure the program with only "
                          "one server, the private one in REDIS_URL.")
        .arg(m_addresses.mid(0, addressesShown).join(QStringLiteral(", ")));
}

bool OtherServers::canExplain(const LockCheck& check) const
{
    if (check.name == "exclusion")
        return check.result == CheckResult::Failed ? areSeveral() : areSeen();
    return areSeen() && check.name == "acquire_error";
}

// The lab may have overlooked further servers.
void OtherServers::mentionQuorum(ProgramReport& report) const
{
    for (LockCheck& check : report.checks) {
        if (areSeen() && check.name == "exclusion" && check.result == CheckResult::Failed)
            check.fix += u' '
                + StressText::tr(
                    "A quorum on other Redis servers, as in Redlock, would also explain this result; in that "
                    "case, test the program with only the private server.");
    }
}

// Even without a quorum, a program may fall back to another server after an error, so no failure of
// acquire_error stands.
bool OtherServers::withdrawVerdicts(ProgramReport& report) const
{
    bool hasWithdrawn = false;
    for (LockCheck& check : report.checks) {
        const bool isOfLock = std::ranges::count(report.locks, check.key, &ProgramLock::key) > 0;
        const bool stands = !mayHaveQuorum(check.key) && check.result != CheckResult::Failed;
        if (!canExplain(check) || stands || (check.result == CheckResult::NotTested && !isOfLock))
            continue;

        hasWithdrawn = true;
        check.result = CheckResult::NotTested;
        check.cause = StressText::tr("The program may have a quorum on its other Redis servers.");
        check.fix.clear();
        check.steps.clear();
    }
    return hasWithdrawn;
}

} // namespace lockscope
