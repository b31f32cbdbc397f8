// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "doctor/doctorreport.h"
#include "watch/watchengine.h"

#include <QTimer>

#include <optional>

namespace lockscope {

/// Whether a watch with these options would have to poll this server.
[[nodiscard]] bool needsPolling(const NodeCapabilities& node, const WatchOptions& options);

/// Measures how many commands a polling watch sends to one master, by running such a watch for a few seconds after its
/// first scan. Reads only; one use. Engine thread.
class PollingProbe final : public QObject {
    Q_OBJECT
public:
    using Handler = UniqueFunction<void(std::optional<Finding>)>;

    PollingProbe(const ConnectionSpec& master, std::shared_ptr<const CommandGate> gate, const WatchOptions& options);

    /// `handler` is called once, from the event loop; never if this object is destroyed before. It gets no finding if
    /// the watch did not have to poll after all.
    void start(Handler handler);

private:
    struct Sample {
        SteadyTime at {};
        quint64 commands = 0;
    };

    void check();
    void finish(std::optional<Finding> finding);

    const Endpoint m_master;
    WatchEngine m_watch;
    QTimer m_timer;
    Handler m_handler;
    SteadyTime m_startedAt {};
    std::optional<SteadyTime> m_scannedAt; ///< when the latest complete scan ended
    std::optional<Sample> m_first; ///< at the end of the first scan
};

} // namespace lockscope
