// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/commandproxy.h"

#include "redis/command.h"
#include "redis/link/respreader.h"

#include <QLocalSocket>
#include <QTcpSocket>

namespace lockscope {

/// One command at a time, so that the answers of the proxy and those of the server keep their order.
class CommandProxy::Link {
public:
    Link(CommandProxy& proxy, QTcpSocket* client, const QString& path)
        : m_proxy(proxy)
        , m_client(client)
    {
        m_client->setParent(nullptr);
        m_server.connectToServer(path);
        QObject::connect(m_client.get(), &QTcpSocket::readyRead, &m_server, [this] { readCommands(); });
        QObject::connect(&m_server, &QLocalSocket::readyRead, m_client.get(), [this] { readAnswer(); });
        QObject::connect(m_client.get(), &QTcpSocket::disconnected, &m_server, [this] { m_server.abort(); });
        QObject::connect(
            &m_server, &QLocalSocket::disconnected, m_client.get(), [this] { m_client->disconnectFromHost(); });
    }

private:
    template <typename Take> static void feed(RespReader& reader, const QByteArray& bytes, Take take)
    {
        for (qsizetype begin = 0; begin < bytes.size(); begin += RespReader::maxFeed) {
            reader.feed(QByteArrayView(bytes).sliced(begin, std::min(RespReader::maxFeed, bytes.size() - begin)));
            while (reader.next() == RespReader::Progress::Reply)
                take(reader.reply());
        }
    }

    void readCommands()
    {
        feed(m_commands, m_client->readAll(), [this](ReplyView words) {
            QList<QByteArray> command;
            for (const ReplyView word : words)
                command += word.toByteArray();
            m_queue += command;
        });
        next();
    }

    void readAnswer()
    {
        const QByteArray bytes = m_server.readAll();
        m_client->write(bytes);
        if (m_isSubscribed)
            return;
        feed(m_answers, bytes, [this](ReplyView) { m_isWaiting = false; });
        next();
    }

    void next()
    {
        while (!m_isWaiting && !m_queue.isEmpty()) {
            QList<QByteArray> words = m_queue.takeFirst();
            if (words.size() > 1 && words.first() == "EVAL")
                words[1].prepend(m_proxy.m_scriptPrefix);
            const Command command(words);
            const QByteArray& name = command.name();
            const QByteArray word = name.left(name.indexOf(' ') < 0 ? name.size() : name.indexOf(' '));
            ++m_proxy.m_seen[name];
            const auto& rules = m_proxy.m_rules;
            const auto rule = rules.contains(name) ? rules.find(name) : rules.find(word);
            const bool asksFrozenTtl = name == "PTTL" && m_proxy.m_frozenTtlsMs.contains(words.value(1));
            if (asksFrozenTtl) {
                m_client->write(':' + QByteArray::number(m_proxy.m_frozenTtlsMs.value(words.at(1))) + "\r\n");
            } else if (rule == rules.end()) {
                m_isSubscribed = m_isSubscribed || name.endsWith("SUBSCRIBE");
                m_isWaiting = !m_isSubscribed;
                m_server.write(command.wire());
            } else if (!rule->isEmpty()) {
                m_client->write('-' + *rule + "\r\n");
            } else {
                m_queue.clear();
                m_client->disconnectFromHost();
            }
        }
    }

    CommandProxy& m_proxy;
    std::unique_ptr<QTcpSocket> m_client;
    QLocalSocket m_server;
    RespReader m_commands;
    RespReader m_answers;
    QList<QList<QByteArray>> m_queue;
    bool m_isWaiting = false;
    bool m_isSubscribed = false; ///< whatever comes is passed on
};

CommandProxy::CommandProxy(QStringList socketPaths)
    : m_paths(std::move(socketPaths))
{
    connect(&m_server, &QTcpServer::newConnection, this, &CommandProxy::accept);
    m_server.listen(QHostAddress::LocalHost);
}

CommandProxy::~CommandProxy() = default;

ConnectionSpec CommandProxy::spec() const
{
    ConnectionSpec spec;
    spec.endpoints = { { QStringLiteral("127.0.0.1"), m_server.serverPort(), {} } };
    return spec;
}

QString CommandProxy::uri() const { return QStringLiteral("redis://127.0.0.1:%1/0").arg(m_server.serverPort()); }

void CommandProxy::accept()
{
    while (QTcpSocket* client = m_server.nextPendingConnection())
        m_links.push_back(std::make_unique<Link>(*this, client, m_paths.at(m_connectionsSeen++ % m_paths.size())));
}

} // namespace lockscope
