// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/lockwriter.h"

#include <QTimer>

namespace lockscope {

/// Releases a lock that Lockscope has acquired, and retries until the current master confirms that the hold is gone.
/// After a lost reply, it reads the lock, and sends another release only if the hold there is provably its own. A
/// shared token gets no release after the lease. A failover that outlasts the timeout ends the retries. Deletes itself
/// when done. Engine thread.
class LockCleanup final : public QObject {
public:
    /// How long a cleanup may take after a cancellation. The CLI must still be able to print the token.
    static constexpr Milliseconds cancelPatience { 700 };

    struct Plan {
        ReleaseRequest lock; ///< with `leaseEnd`, at which the retries end
        bool isSent = false; ///< a release may already have run, on any master
        bool isCanceled = false; ///< by the writer's last cancel()
    };

    /// `done` is called exactly once, at the latest by LockWriter::close(). NotHeld and Expired mean that the hold had
    /// ended before the first release. After any other error, the lock may remain.
    LockCleanup(LockWriter& writer, Plan plan, LockRouter::Handler<void> done);

    void start();

private:
    void attempt();
    void release();
    void onReleased(const Status& released);
    void read();
    void onRead(const Result<LockInspection>& seen, const WriteCheck& check);
    void retryOrFail(const Error& error);
    void cancel();
    void finish(const Status& result);

    LockWriter& m_writer;
    Plan m_plan;
    LockRouter::Handler<void> m_done; // null: finished
    Error m_error = makeError(ErrorKind::Cancelled); // of the last attempt
    bool m_isPartlyReleased = false; // on fewer Redlock masters than a quorum
    QTimer m_pause;
    QTimer m_patience;
};

} // namespace lockscope
