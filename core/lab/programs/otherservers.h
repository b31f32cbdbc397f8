// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

#include <QHash>
#include <QSet>

namespace lockscope {

/// The Redis servers, other than the private one, to which a program was seen connected. It only asks the kernel, and
/// never contacts a server. One thread.
class OtherServers {
public:
    explicit OtherServers(const ProgramConfig& config);

    /// Examines the current connections of these processes. `privatePort` is the private server's loopback port.
    void observe(const QList<qint64>& processes, quint16 privatePort);

    [[nodiscard]] bool areSeen() const { return !m_addresses.isEmpty(); }
    /// One other server cannot be a quorum, so it does not excuse work after a refusal.
    [[nodiscard]] bool areSeveral() const { return m_addresses.size() > 1; }
    /// What was seen, and how to test with one server. Translated; empty unless areSeen().
    [[nodiscard]] QString obstacle() const;
    /// False once the private server alone was seen to decide who holds `key`. Its passes then stand.
    void setMayHaveQuorum(const QByteArray& key, bool isPossible) { m_mayHaveQuorum.insert(key, isPossible); }
    [[nodiscard]] bool mayHaveQuorum(const QByteArray& key) const
    {
        return areSeen() && m_mayHaveQuorum.value(key, true);
    }
    /// Withdraws the verdicts that the other servers could explain, and returns whether there were any.
    bool withdrawVerdicts(ProgramReport& report) const;
    /// Adds a hint at a quorum to each failure of exclusion, if another server was seen. Call it once for a report.
    void mentionQuorum(ProgramReport& report) const;
    [[nodiscard]] bool canExplain(const LockCheck& check) const;

private:
    QSet<quint16> m_redisPorts; ///< on any host
    QSet<quint64> m_examinedSockets;
    QStringList m_addresses;
    QHash<QByteArray, bool> m_mayHaveQuorum;
};

} // namespace lockscope
