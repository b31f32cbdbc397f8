// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/keysample.h"
#include "trace/effects/lockeffect.h"
#include "trace/effects/monitorparser.h"

#include <unordered_map>

namespace lockscope {

/// The requests for one key that have achieved nothing. Times are microseconds of the server's clock.
struct RetryLoop {
    enum class Style : quint8 {
        Reading, ///< clients read a flag, a count or the head of a queue
        Undoing, ///< clients take a permit, find that there was none, and undo their write at once
        Blocking, ///< clients block on a list of permits
    };
    struct Client {
        PeerRef peer;
        qint64 requests = 0;
        qint64 sinceUs = 0;
        qint64 lastUs = 0;
        qint64 blockedUntilUs = 0;
        quint64 firstWorkCount = 0;
        qint64 commands = 0; ///< on this key
        bool isObserver = false;
    };

    QByteArray key;
    qint32 database = 0;
    Style style = Style::Reading;
    qint64 sinceUs = 0; ///< the last progress, or the first request
    std::vector<Client> clients {}; ///< the latest few
    qint64 balance = 0; ///< additions minus removals that may yet be undone
    qint64 unbalancedUs = 0; ///< when `balance` last left 0
    qint64 balancedUs = 0; ///< when it last returned to 0
    qint64 undoneWrites = 0;
    bool takesByRemoval = false; ///< the key counts free permits, and not holders

    // From the latest reading.
    qint64 requestedUs = 0;
    KeyType type = KeyType::String;
    std::optional<bool> isEmpty {}; ///< the key is missing, or is a number below 1
    qint64 ttlMs = -1;
    size_t headId = 0; ///< hash of the value or the first element

    /// The clients that are waiting at that time. The pointers are valid until the loop changes.
    [[nodiscard]] std::vector<const Client*> waiters(qint64 nowUs) const;
    /// Whether the key's content explains why the requests achieve nothing.
    [[nodiscard]] bool isClosed() const;
};

/// Finds clients that wait without a conditional write, which KeyTrace needs to see a refusal. Counting semaphores,
/// lists of permits and queues of waiters work in this way. Counters and queues of other purposes look the same, so
/// only keys whose names suggest exclusion are followed. Memory use is bounded. No I/O. Not thread-safe.
class RetryLoops {
public:
    /// `pinnedKey` is followed whatever its name.
    explicit RetryLoops(std::optional<QByteArray> pinnedKey);

    /// Every command, in order. For a step of a script, `peer` is the caller.
    void take(const MonitorLine& line, const PeerRef& peer);
    /// The loops whose keys should be read now. The pointers are valid until the next call of take().
    [[nodiscard]] std::vector<const RetryLoop*> takeDueReadings(qint64 nowUs, size_t most);
    /// `sample` is null if the key does not exist.
    void applyReading(quint64 keyId, const KeySample* sample, qint64 readUs);
    /// Discards everything, because commands may have been missed.
    void clear() { m_loops.clear(); }

    /// By traceKeyId().
    [[nodiscard]] const std::unordered_map<quint64, RetryLoop>& all() const { return m_loops; }

private:
    [[nodiscard]] RetryLoop* admit(const MonitorLine& line, quint64 keyId, TracePeer& peer);

    const std::optional<QByteArray> m_pinnedKey;
    std::unordered_map<quint64, RetryLoop> m_loops;
    qint64 m_prunedUs = 0;
};

} // namespace lockscope
