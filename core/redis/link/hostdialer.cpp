// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/hostdialer.h"

#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "redis/link/tcptransport.h"

#include <QNetworkProxy>

#include <fcntl.h>

namespace lockscope {

namespace {

using namespace std::chrono_literals;
constexpr auto nextAddressAfter = 250ms;

struct Lookup {
    QString name;
    HostDialer::Resolver resolver = nullptr;
    QHostInfo host;
};

void look(Lookup& lookup)
{
    // A name server can take long to reply.
    blockOutsidePool([&lookup] { lookup.host = lookup.resolver(lookup.name); });
}

} // namespace

HostDialer::HostDialer(Endpoint endpoint, Resolver resolver)
    : m_endpoint(std::move(endpoint))
    , m_resolver(resolver)
{
    setUpSingleShot(m_next, this, &HostDialer::tryNext);
}

void HostDialer::start()
{
    if (const QHostAddress literal(m_endpoint.host); !literal.isNull()) {
        m_addresses = { literal };
        m_next.start(0ms);
        return;
    }
    runInPool<Lookup>(this, Lookup { m_endpoint.host, m_resolver, QHostInfo() }, &look,
        [this](const Lookup& lookup) { takeAddresses(lookup.host); });
}

void HostDialer::stop()
{
    m_isOver = true;
    m_next.stop();
    for (QTcpSocket* attempt : std::exchange(m_attempts, {})) {
        attempt->disconnect(this);
        attempt->abort();
        // One of its own signals may have brought us here.
        attempt->deleteLater();
    }
}

void HostDialer::takeAddresses(const QHostInfo& host)
{
    if (m_isOver)
        return;
    m_addresses = host.addresses();
    if (!m_addresses.isEmpty())
        return tryNext();
    stop();
    Q_EMIT failed(makeError(ErrorKind::Resolve, host.errorString(), m_endpoint.text()));
}

void HostDialer::tryNext()
{
    const QHostAddress address = m_addresses.takeFirst();
    if (!m_addresses.isEmpty())
        m_next.start(nextAddressAfter);
    auto* attempt = new QTcpSocket(this);
    m_attempts.append(attempt);
    // The system's web proxy is no way to a database.
    attempt->setProxy(QNetworkProxy::NoProxy);
    connect(attempt, &QTcpSocket::connected, this, [this, attempt] { handleConnected(*attempt); });
    connect(attempt, &QTcpSocket::errorOccurred, this, [this, attempt] { handleError(*attempt); });
    attempt->connectToHost(address, m_endpoint.port);
}

void HostDialer::handleConnected(QTcpSocket& attempt)
{
    attempt.setSocketOption(QAbstractSocket::LowDelayOption, 1);
    attempt.setSocketOption(QAbstractSocket::KeepAliveOption, 1);
    // The link outlives the socket that has made it.
    const int descriptor = fcntl(int(attempt.socketDescriptor()), F_DUPFD_CLOEXEC, 0);
    const QString fault = descriptor < 0 ? qt_error_string(errno) : QString();
    stop();
    if (descriptor < 0)
        Q_EMIT failed(makeError(ErrorKind::Connect, fault, m_endpoint.text()));
    else
        Q_EMIT connected(descriptor);
}

void HostDialer::handleError(QTcpSocket& attempt)
{
    const Error error = TcpTransport::errorOf(attempt, m_endpoint);
    m_attempts.removeOne(&attempt);
    attempt.deleteLater();
    if (!m_addresses.isEmpty()) {
        m_next.start(0ms);
    } else if (m_attempts.isEmpty()) {
        stop();
        Q_EMIT failed(error);
    }
}

} // namespace lockscope

#include "moc_hostdialer.cpp"
