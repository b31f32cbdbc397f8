// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/transport.h"

#include "redis/link/tcptransport.h"
#include "redis/link/tlstransport.h"
#include "redis/link/unixtransport.h"

#include <QSocketNotifier>

namespace lockscope {

// Qt's sockets cannot be told to stop reading. A limit on their buffer would make TLS read byte by byte.
void Transport::setPaused(bool isPaused)
{
    for (const auto notifiers = device().findChildren<QSocketNotifier*>(); QSocketNotifier * notifier : notifiers) {
        if (notifier->type() == QSocketNotifier::Read)
            notifier->setEnabled(!isPaused);
    }
}

std::unique_ptr<Transport> Transport::make(const ConnectionSpec& spec)
{
    switch (spec.link) {
    case LinkKind::Tls:
        return std::make_unique<TlsTransport>(spec.endpoint(), spec.tls);
    case LinkKind::Unix:
        return std::make_unique<UnixTransport>(spec.endpoint());
    case LinkKind::Tcp:
        break;
    }
    return std::make_unique<TcpTransport>(spec.endpoint());
}

} // namespace lockscope

#include "moc_transport.cpp"
