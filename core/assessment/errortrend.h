// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

#include <QHash>

namespace lockscope {

/// Follows the error counters of each server, to tell errors that continue from isolated ones. No I/O; one thread.
class ErrorTrend {
public:
    struct Failure {
        QByteArray code; ///< the first word of the error reply
        qint64 count = 0; ///< since the errors began to continue, on all servers
    };

    /// Every status of one watch, in order.
    void take(const WatchStatus& status);
    [[nodiscard]] QList<Failure> failures() const;
    /// NOPERM or ERR errors, which failures() omits because they have many harmless causes, including Lockscope's own
    /// probes. The count is 0 unless they occurred in several samples, the latest of them recently.
    [[nodiscard]] Failure recentErrors(const QByteArray& code) const;
    /// Whether the latest sample had new errors, but it is too early to say that they continue.
    [[nodiscard]] bool isUndecided() const;
    /// Whether the latest sample of each server was compared with an earlier one, and had no errors that can continue.
    [[nodiscard]] bool isQuiet() const;

private:
    struct Run {
        int samples = 0; ///< successive ones with new errors
        qint64 count = 0;
        qint64 lastSeconds = 0; ///< uptime
    };
    struct Node {
        ErrorCounts latest;
        bool wasCompared = false; ///< `latest` with the sample before it
        QMap<QByteArray, Run> runs;
        QMap<QByteArray, Run> commonErrors; ///< their samples need not be successive
    };

    QHash<QString, Node> m_nodes;
};

} // namespace lockscope
