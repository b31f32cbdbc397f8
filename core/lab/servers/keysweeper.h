// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

namespace lockscope {

/// Deletes every key with the prefix from one server, then looks again whether none is left.
class KeySweeper final : public QObject {
    Q_OBJECT
public:
    /// Answers how many keys were found by the second look. Exactly once.
    using Handler = UniqueFunction<void(Result<qint64>)>;
    /// `isClusterNode`: its keys are of many slots, some of them on their way to it.
    KeySweeper(QByteArray prefix, bool isClusterNode, Handler handler);
    /// `connection` outlives all answers.
    void start(Connection& connection);

private:
    void scan();
    void remove(const QList<QByteArray>& keys);
    void onPage(Result<ReplyView> reply);
    void finish(Result<qint64> result);

    Connection* m_connection = nullptr;
    const QByteArray m_prefix;
    const bool m_isClusterNode;
    Handler m_handler;
    QByteArray m_cursor = "0";
    bool m_isSecondLook = false;
    qint64 m_found = 0;
};

} // namespace lockscope
