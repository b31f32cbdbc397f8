// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/keyactivity.h"

#include <vector>

namespace lockscope {

/// A KeyAccess in compact form. Times are microseconds of the server's clock.
struct CountedAccess {
    QByteArray address {};
    QByteArray command {};
    qint64 firstUs = 0;
    qint64 lastUs = 0;
    std::array<quint32, commandOutcomeCount> outcomes {};
    bool isSeveralConnections = false;

    void add(const CountedAccess& more);
};

/// Counts the commands on one key by connection and name. With too many connections it counts by host, and with too
/// many hosts it counts the rest together, so that no command is lost. A value.
class AccessCounts {
public:
    /// `access` is of one connection. There will be at most twice `mostRows` rows, and one for further names.
    void add(CountedAccess access, size_t mostRows);
    /// Moves up to `count` commands to another outcome, in the row that counts the connection and name of `access`.
    void revise(const CountedAccess& access, quint32 count, CommandOutcome from, CommandOutcome to);
    /// The command at `atUs` seemed to have no effect, but `retry` shows that it was refused, as certainly as `retry`
    /// was.
    void correctToRefusal(qint64 atUs, const CountedAccess& retry);

    /// Whether one row counts the connections and names of both.
    [[nodiscard]] bool shareRow(const CountedAccess& one, const CountedAccess& other) const;
    [[nodiscard]] const std::vector<CountedAccess>& rows() const { return m_rows; }
    [[nodiscard]] size_t approximateBytes() const;

private:
    [[nodiscard]] size_t rowOf(const CountedAccess& access) const;
    [[nodiscard]] bool addToRow(const CountedAccess& access);

    std::vector<CountedAccess> m_rows;
};

/// Replaces the rows that have the same host and command by one, if there are at least `leastRows` of them.
void mergeAccessesByHost(std::vector<CountedAccess>& rows, size_t leastRows);

} // namespace lockscope
