// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QObject>
#include <QSet>

namespace lockscope {

class MessageStrip;
class Session;

/// Ends a message of success when one of its locks has a new problem, which the message would contradict. GUI thread.
class SuccessWatch final : public QObject {
    Q_OBJECT
public:
    using Name = std::pair<qint32, QByteArray>; ///< database and key; a negative database is that of the connection

    /// `session` outlives it, and `strip` owns it.
    SuccessWatch(const Session& session, MessageStrip& strip);

    /// Replaces the locks of the message. The problems that they have now are not new.
    void watch(const QList<Name>& locks);

private:
    [[nodiscard]] QSet<QByteArray> currentProblems() const; ///< one identifier for each lock and problem

    const Session& m_session;
    QSet<Name> m_locks;
    QSet<QByteArray> m_known;
};

} // namespace lockscope
