// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/buildpaths.h"

#include <QRandomGenerator>
#include <QTcpServer>

namespace lockscope {

/// The path of a shipped example of the stress lab.
[[nodiscard]] inline QString labExample(const QString& name) { return sourceDir("/resources/examples/") + name; }

/// A free loopback port for the example service, which reads it from `$PORT`.
struct ExampleShop {
    ExampleShop()
    {
        // Below the ephemeral ports, which other tests could take between two runs of the service.
        QTcpServer probe;
        for (int attempt = 0; attempt < 100 && !probe.isListening(); ++attempt)
            probe.listen(QHostAddress::LocalHost, quint16(QRandomGenerator::global()->bounded(8100, 9900)));
        port = QString::number(probe.serverPort());
    }

    [[nodiscard]] QString trigger() const
    {
        return QStringLiteral("curl -s --noproxy '*' -X POST 127.0.0.1:%1/orders/7").arg(port);
    }

    QString port;
};

} // namespace lockscope
