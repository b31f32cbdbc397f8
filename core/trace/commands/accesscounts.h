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
    quint32 openAttempts = 0; ///< the attempts to acquire among the unknown outcomes, which a later command may decide
    bool isSeveralConnections = false;

    void add(const CountedAccess& more);
};

/// Counts the commands on one key by connection and name. With too many connections it counts by host, and with too
/// many hosts it counts the rest together, so that no command is lost. A value.
class AccessCounts {
public:
    /// `access` is of one connection. There will be at most twice `mostRows` rows, and one for further names.
    void add(CountedAccess access, size_t mostRows);
    /// A client that made none of the open attempts has held the key since `heldSinceUs`. If that hold preceded all of
    /// them, they were refused.
    void refuseOpenAttempts(qint64 heldSinceUs);
    /// The command at `atUs` seemed to have no effect, but `retry` shows that it was refused, as certainly as `retry`
    /// was.
    void correctToRefusal(qint64 atUs, const CountedAccess& retry);
    /// The key may have changed hands, so the outcomes of the open attempts remain unknown.
    void abandonOpenAttempts();

    [[nodiscard]] const std::vector<CountedAccess>& rows() const { return m_rows; }
    [[nodiscard]] size_t approximateBytes() const;

private:
    [[nodiscard]] bool addToRow(const CountedAccess& access);

    std::vector<CountedAccess> m_rows;
    qint64 m_firstOpenUs = 0; // of the open attempts; 0 if there are none
};

/// Replaces the rows that have the same host and command by one, if there are at least `leastRows` of them.
void mergeAccessesByHost(std::vector<CountedAccess>& rows, size_t leastRows);

} // namespace lockscope
