// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "locks/changes/lockprefetch.h"
#include "watch/listening/keyevent.h"

#include <functional>
#include <span>
#include <vector>

namespace lockscope {

/// Collects the events of one socket read, so that their locks can be loaded into the CPU cache together. One thread.
class KeyEventBatch {
public:
    /// Must be quick. The view in the event is valid only during the call.
    using Handler = UniqueFunction<void(const KeyEvent&)>;
    /// Receives the keys of a batch, at most LockPrefetch::batchSize, before the handler receives its events.
    using Prefetch = std::function<void(std::span<const QByteArrayView>)>;

    explicit KeyEventBatch(Handler handler)
        : m_handler(std::move(handler))
    {
    }
    void setPrefetch(Prefetch prefetch) { m_prefetch = std::move(prefetch); }

    /// Copies the event. Delivers the earlier events first if the batch is full.
    void add(const KeyEvent& event);
    /// Passes all collected events to the handler, in order. Does nothing if the handler calls it.
    void deliver();

private:
    struct Stored {
        qint32 database = 0;
        KeyVerb verb = KeyVerb::Other;
        qsizetype offset = 0; ///< of the key in m_keys; consecutive events of one key share it
        qsizetype size = 0;
    };

    [[nodiscard]] QByteArrayView keyOf(const Stored& event) const
    {
        return QByteArrayView(m_keys).sliced(event.offset, event.size);
    }

    Handler m_handler;
    Prefetch m_prefetch;
    std::vector<Stored> m_events;
    QByteArray m_keys;
    size_t m_keyCount = 0;
    bool m_isDelivering = false;
};

} // namespace lockscope
