// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/ownlocks.h"
#include "redis/link/connection.h"

#include <optional>

namespace lockscope {

/// Deletes what an acquire may have left on one server, as soon as the link is there, as often as it takes, until the
/// lease would have ended by itself. If nobody else can be using the token, compare-and-delete is harmless, however
/// often it runs. It knows nothing of failovers; LockCleanup checks for those afterwards.
class LeftoverRelease final : public QObject {
    Q_OBJECT
public:
    struct Lease {
        OwnLockCall release;
        SteadyTime until {}; ///< when nothing can be left of it
        bool isRepeatable = true; ///< false if the token may recur: the release is not sent again after a lost reply
    };
    /// What the release script answered; nothing where no answer came before the end.
    using Callback = UniqueFunction<void(std::optional<qint64> answer)>;

    /// `connection` and `clock` outlive it. The callback is called exactly once unless the parent ends first.
    LeftoverRelease(Connection& connection, const Clock& clock, Lease lease, Callback callback, QObject* parent);

private:
    void send();
    void onReply(const Result<ReplyView>& reply);
    void finish(std::optional<qint64> answer);

    Connection& m_connection;
    const Clock& m_clock;
    Lease m_lease;
    Callback m_callback;
};

} // namespace lockscope
