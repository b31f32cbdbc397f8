// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/tlstransport.h"

#include "redis/link/certificatefault.h"
#include "redis/link/tcptransport.h"

#include <QFile>
#include <QSslConfiguration>
#include <QSslKey>

namespace lockscope {

namespace {

// Keys come in three algorithms and do not say in their name which.
QSslKey readKey(const QByteArray& pem)
{
    for (const QSsl::KeyAlgorithm algorithm : { QSsl::Rsa, QSsl::Ec, QSsl::Dsa }) {
        const QSslKey key(pem, algorithm);
        if (!key.isNull())
            return key;
    }
    return {};
}

/// Why there is no key to be had from this file, although other programs may take it.
QString keyFault(const QByteArray& pem)
{
    if (pem.contains("ENCRYPTED"))
        return QStringLiteral("this key needs a passphrase, which Lockscope does not support");
    if (pem.contains("PRIVATE KEY-----"))
        return QStringLiteral(
            "this kind of key cannot be used; Lockscope supports RSA, EC and DSA keys, but not Ed25519");
    return QStringLiteral("no readable key in the file");
}

Result<QByteArray> readFile(const QString& path, const QString& endpoint)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Tls, path + QStringLiteral(": ") + file.errorString(), endpoint);
    return file.readAll();
}

} // namespace

TlsTransport::TlsTransport(Endpoint endpoint, TlsOptions options)
    : m_endpoint(std::move(endpoint))
    , m_options(std::move(options))
    , m_dialer(m_endpoint)
    , m_tunnel(Tunnel::make(m_endpoint))
{
    connect(&m_dialer, &HostDialer::connected, this, [this](qintptr descriptor) {
        TcpTransport::adopt(m_socket, descriptor);
        secure();
    });
    connect(&m_dialer, &HostDialer::failed, this, &Transport::closed);
    connect(&m_socket, &QSslSocket::encrypted, this, &Transport::opened);
    connect(&m_socket, &QSslSocket::readyRead, this, &Transport::readable);
    connect(&m_socket, &QSslSocket::sslErrors, this, &TlsTransport::judge);
    connect(&m_socket, &QSslSocket::errorOccurred, this, &TlsTransport::handleError);
}

void TlsTransport::handleError()
{
    Error error = TcpTransport::errorOf(m_socket, m_endpoint);
    const bool isFault = error.kind == ErrorKind::Tls;
    // A peer that closes or resets in the middle of the handshake speaks no TLS, or wants a client certificate.
    if (error.kind == ErrorKind::ConnectionLost && !m_socket.isEncrypted())
        error.kind = ErrorKind::Tls;
    if (!m_certificateFault.isEmpty())
        error.detail = m_certificateFault;
    if (m_tunnel && !isFault)
        m_tunnel->noteEnd(error);
    else
        Q_EMIT closed(error);
}

void TlsTransport::open()
{
    if (const Status loaded = loadFiles(); !loaded) {
        // Never from inside open(): the caller is not ready for its end yet.
        QMetaObject::invokeMethod(
            this, [this, error = loaded.error()] { Q_EMIT closed(error); }, Qt::QueuedConnection);
        return;
    }
    m_socket.setPeerVerifyMode(m_options.insecure ? QSslSocket::VerifyNone : QSslSocket::VerifyPeer);
    // Whatever address it leads to: the certificate is that of the name.
    m_socket.setPeerVerifyName(m_options.serverName.isEmpty() ? m_endpoint.host : m_options.serverName);
    if (m_tunnel)
        TcpTransport::openThrough(*m_tunnel, m_socket, *this, [this] { secure(); });
    else
        m_dialer.start();
}

void TlsTransport::secure()
{
    Q_EMIT securing();
    m_socket.startClientEncryption();
}

void TlsTransport::abort()
{
    m_dialer.stop();
    m_socket.disconnect(this);
    m_socket.abort();
    if (m_tunnel)
        m_tunnel->stop();
}

Status TlsTransport::loadFiles()
{
    QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
    configuration.setProtocol(QSsl::TlsV1_2OrLater);
    const QString node = m_endpoint.text();
    if (!m_options.caCertificateFile.isEmpty()) {
        const Result<QByteArray> pem = readFile(m_options.caCertificateFile, node);
        if (!pem)
            return fail(pem.error());
        const QList<QSslCertificate> authorities = QSslCertificate::fromData(*pem, QSsl::Pem);
        if (authorities.isEmpty())
            return fail(
                ErrorKind::Tls, m_options.caCertificateFile + QStringLiteral(": no certificate in the file"), node);
        configuration.setCaCertificates(authorities);
    }
    if (!m_options.certificateFile.isEmpty()) {
        const Result<QByteArray> pem = readFile(m_options.certificateFile, node);
        if (!pem)
            return fail(pem.error());
        const QList<QSslCertificate> chain = QSslCertificate::fromData(*pem, QSsl::Pem);
        if (chain.isEmpty())
            return fail(
                ErrorKind::Tls, m_options.certificateFile + QStringLiteral(": no certificate in the file"), node);
        configuration.setLocalCertificateChain(chain);
    }
    if (!m_options.keyFile.isEmpty()) {
        const Result<QByteArray> pem = readFile(m_options.keyFile, node);
        if (!pem)
            return fail(pem.error());
        const QSslKey key = readKey(*pem);
        if (key.isNull())
            return fail(ErrorKind::Tls, m_options.keyFile + QStringLiteral(": ") + keyFault(*pem), node);
        configuration.setPrivateKey(key);
    }
    m_socket.setSslConfiguration(configuration);
    return {};
}

void TlsTransport::judge(const QList<QSslError>& errors)
{
    if (m_options.insecure) {
        m_socket.ignoreSslErrors(errors);
        return;
    }
    m_certificateFault = describeCertificate(errors);
}

} // namespace lockscope

#include "moc_tlstransport.cpp"
