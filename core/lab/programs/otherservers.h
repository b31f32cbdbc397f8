// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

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
    /// What was seen, and how to test with one server. Translated; empty unless areSeen().
    [[nodiscard]] QString obstacle() const;
    /// Notes that the private server alone decides who holds `key`, so its passes stand.
    void ruleOutQuorum(const QByteArray& key) { m_privateKeys.insert(key); }
    [[nodiscard]] bool mayHaveQuorum(const QByteArray& key) const { return areSeen() && !m_privateKeys.contains(key); }
    /// Withdraws the verdicts that the other servers could explain, and returns whether there were any.
    bool withdrawVerdicts(ProgramReport& report) const;
    [[nodiscard]] bool canExplain(const LockCheck& check) const;

private:
    QSet<quint16> m_redisPorts; ///< on any host
    QSet<quint64> m_examinedSockets;
    QStringList m_addresses;
    QSet<QByteArray> m_privateKeys;
};

} // namespace lockscope
