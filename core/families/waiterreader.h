// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "redis/link/connection.h"

namespace lockscope {

/// Who waits for a lock, as far as its family stores it.
struct WaiterReading {
    qint64 count = -1; ///< -1: the family cannot tell, or the answer was refused
    QList<QByteArray> first; ///< the head of an exact queue
    std::optional<Error> error; ///< why the count is not known
};

/// Asks once, in one write, with at most `names` waiters by name. A source of kind None is answered at once. Of a
/// channel the subscribers are counted: programs, not their threads.
void readWaiters(
    Connection& connection, const WaiterSource& source, int names, UniqueFunction<void(WaiterReading)> handler);
/// Counts the waiters of several locks in one write, with one command for all channels where the server allows that.
/// The handler is called exactly once, with a reading for each source; at once if no source has to be read.
void countWaiters(Connection& connection, const std::vector<WaiterSource>& sources,
    UniqueFunction<void(std::vector<WaiterReading>)> handler);

} // namespace lockscope
