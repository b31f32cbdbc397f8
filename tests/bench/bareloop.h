// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "families/model/lockscripts.h"

#include <QByteArray>

#include <array>
#include <cstring>
#include <string>
#include <vector>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace lockscope::bench {

/// The floor under the lab: clients that take and release a lock each, over and over, on a loop of epoll and a parser
/// that counts lines. It looks at nothing that comes back, and keeps nothing. On several servers each lock is taken on
/// all of them.
class BareLoop {
public:
    static constexpr int connectionsPerServer = 4;
    static constexpr unsigned keys = 100'000;

    BareLoop(const std::vector<quint16>& ports, int clients)
        : m_clients(size_t(clients))
        , m_epoll(::epoll_create1(EPOLL_CLOEXEC))
    {
        for (const quint16 port : ports) {
            for (int i = 0; i < connectionsPerServer; ++i)
                connectTo(port);
        }
    }
    ~BareLoop()
    {
        for (const Link& link : m_links)
            ::close(link.socket);
        ::close(m_epoll);
    }
    BareLoop(const BareLoop&) = delete;
    BareLoop& operator=(const BareLoop&) = delete;

    /// Pairs of taking and releasing a second.
    double run(Milliseconds time)
    {
        const SteadyTime start = steadyNow();
        for (size_t client = 0; client < m_clients.size(); ++client)
            ask(client);
        sendAll();
        while (steadyNow() - start < time) {
            std::array<epoll_event, 64> events {};
            const int ready = ::epoll_wait(m_epoll, events.data(), int(events.size()), 1000);
            for (int i = 0; i < ready; ++i)
                receive(m_links[events[size_t(i)].data.u32]);
            sendAll();
        }
        return double(m_pairs) / std::chrono::duration<double>(steadyNow() - start).count();
    }

private:
    struct Client {
        unsigned number = 0; // of its lock
        int awaited = 0; // answers
        bool holds = false;
    };
    struct Link {
        int socket = -1;
        std::string out;
        std::vector<size_t> asked; // clients, in the order of their commands
        size_t answered = 0;
    };

    void connectTo(quint16 port)
    {
        Link link;
        link.socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_in address {};
        address.sin_family = AF_INET;
        address.sin_port = htons(port);
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        const int on = 1;
        ::setsockopt(link.socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        if (::connect(link.socket, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0)
            qFatal("the bare loop cannot connect");
        // Loaded before the clock runs.
        link.out = command({ "SCRIPT", "LOAD", releaseScript().source() });
        sendAll(link);
        char answer[256];
        if (::recv(link.socket, answer, sizeof answer, 0) <= 0)
            qFatal("the bare loop has no script");
        epoll_event event {};
        event.events = EPOLLIN;
        event.data.u32 = quint32(m_links.size());
        ::epoll_ctl(m_epoll, EPOLL_CTL_ADD, link.socket, &event);
        m_links.push_back(std::move(link));
    }

    static std::string command(std::initializer_list<QByteArrayView> words)
    {
        std::string text = '*' + std::to_string(words.size()) + "\r\n";
        for (const QByteArrayView word : words)
            text.append("$" + std::to_string(word.size()) + "\r\n").append(word.data(), size_t(word.size())) += "\r\n";
        return text;
    }

    void ask(size_t index)
    {
        Client& client = m_clients[index];
        if (!client.holds)
            client.number = m_next++;
        char key[48];
        char token[41];
        char text[256];
        const int keySize = std::snprintf(key, sizeof key, "lockscope-lab:00000000:lock:%u", client.number % keys);
        std::snprintf(token, sizeof token, "%032x%08x", 0U, client.number);
        const int size = client.holds
            ? std::snprintf(text, sizeof text,
                "*5\r\n$7\r\nEVALSHA\r\n$40\r\n%s\r\n$1\r\n1\r\n$%d\r\n%s\r\n$40\r\n%s\r\n",
                releaseScript().sha1().constData(), keySize, key, token)
            : std::snprintf(text, sizeof text,
                "*6\r\n$3\r\nSET\r\n$%d\r\n%s\r\n$40\r\n%s\r\n$2\r\nNX\r\n$2\r\nPX\r\n$5\r\n10000\r\n", keySize, key,
                token);
        for (size_t link = index % connectionsPerServer; link < m_links.size(); link += connectionsPerServer) {
            m_links[link].out.append(text, size_t(size));
            m_links[link].asked.push_back(index);
            ++client.awaited;
        }
    }

    void receive(Link& link)
    {
        const ssize_t size = ::recv(link.socket, m_buffer.data(), m_buffer.size(), 0);
        if (size <= 0)
            qFatal("the bare loop lost its server");
        const char* const end = m_buffer.data() + size;
        // Each answer is one line: +OK, $-1 or :1.
        for (const char* at = m_buffer.data();
             (at = static_cast<const char*>(std::memchr(at, '\n', size_t(end - at)))) != nullptr; ++at) {
            const size_t index = link.asked[link.answered++];
            Client& client = m_clients[index];
            if (--client.awaited > 0)
                continue;
            m_pairs += client.holds ? 1 : 0;
            client.holds = !client.holds;
            ask(index);
        }
        link.asked.erase(link.asked.begin(), link.asked.begin() + ptrdiff_t(std::exchange(link.answered, 0)));
    }

    void sendAll(Link& link)
    {
        for (size_t sent = 0; sent < link.out.size();) {
            const ssize_t size = ::send(link.socket, link.out.data() + sent, link.out.size() - sent, MSG_NOSIGNAL);
            if (size <= 0)
                qFatal("the bare loop cannot write");
            sent += size_t(size);
        }
        link.out.clear();
    }
    void sendAll()
    {
        for (Link& link : m_links)
            sendAll(link);
    }

    std::vector<Client> m_clients;
    std::vector<Link> m_links; // those of a server follow each other
    const int m_epoll;
    unsigned m_next = 0;
    quint64 m_pairs = 0;
    std::array<char, 65536> m_buffer {};
};

} // namespace lockscope::bench
