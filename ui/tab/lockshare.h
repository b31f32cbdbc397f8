// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "locks/lockrecord.h"

namespace lockscope {

class Connector;
struct IncidentFacts;
class MessageStrip;

/// What is told to others of one lock: a link to it, and the note for the ticket of an incident. Both go to the
/// clipboard; neither has a secret in it.
class LockShare final : public QObject {
    Q_OBJECT
public:
    /// All outlive it. `auditFile`: empty for the standard place.
    LockShare(const Session& session, const Connector& connector, QString auditFile, MessageStrip& notice,
        QObject* parent = nullptr);

    void copyLink(const LockRecord& lock);
    /// Reads everything anew first; without a connection it tells what was known last.
    /// @p recording tells who had the lock; it need not be there.
    void copyNote(const LockRecord& lock, const QString& recording);

private:
    [[nodiscard]] QString linkTo(const LockRecord& lock) const;
    void writeNote(const IncidentFacts& facts, bool isFresh);

    const Session& m_session;
    const Connector& m_connector;
    const QString m_auditFile;
    MessageStrip& m_notice;
};

} // namespace lockscope
