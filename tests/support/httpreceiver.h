// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonDocument>
#include <QTcpServer>

namespace lockscope {

/// A web server on loopback that keeps every request and answers each with `reply`. Needs a running event loop.
class HttpReceiver final : public QTcpServer {
public:
    struct Request {
        QByteArray head;
        QByteArray body;

        [[nodiscard]] QJsonDocument json() const { return QJsonDocument::fromJson(body); }
    };

    HttpReceiver();
    [[nodiscard]] QString url(const char* path = "") const;

    QByteArray status = "200 OK"; ///< further header lines may follow
    QByteArray reply;
    QList<Request> requests;
};

} // namespace lockscope
