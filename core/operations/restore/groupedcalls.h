// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/singleshot.h"
#include "base/uniquefunction.h"

#include <QList>
#include <QPointer>
#include <QTimer>

#include <functional>
#include <utility>
#include <vector>

namespace lockscope {

/// Combines the requests that arrive in one turn of the event loop, or during the previous call, into one asynchronous
/// call. Requests keep their order. No handler is called after this object is destroyed. One thread.
template <typename Request, typename Reply> class GroupedCalls {
public:
    using Handler = UniqueFunction<void(Reply)>;
    /// Takes one reply for each request, in the same order.
    using GroupHandler = UniqueFunction<void(QList<Reply>)>;
    using Call = std::function<void(const QList<Request>&, GroupHandler)>;

    explicit GroupedCalls(Call call)
        : m_call(std::move(call))
    {
        setUpSingleShot(m_nextTurn, &m_nextTurn, [this] { flush(); });
    }

    void add(Request request, Handler handler)
    {
        m_requests.append(std::move(request));
        m_handlers.push_back(std::move(handler));
        if (!m_isCalling && !m_nextTurn.isActive())
            m_nextTurn.start();
    }

    /// Makes the call for the waiting requests now.
    void flush()
    {
        if (m_requests.isEmpty())
            return;

        m_isCalling = true;
        auto distribute = [this, alive = QPointer(&m_nextTurn), handlers = std::exchange(m_handlers, {})](
                              QList<Reply> replies) mutable {
            if (!alive)
                return;
            m_isCalling = false;
            m_nextTurn.start();
            for (size_t i = 0; i < handlers.size(); ++i)
                handlers[i](std::move(replies[qsizetype(i)]));
        };
        m_call(std::exchange(m_requests, {}), std::move(distribute));
    }

private:
    const Call m_call;
    QList<Request> m_requests;
    std::vector<Handler> m_handlers;
    bool m_isCalling = false;
    QTimer m_nextTurn;
};

} // namespace lockscope
