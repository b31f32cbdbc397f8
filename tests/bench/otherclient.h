// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bench/benchreport.h"
#include "support/blockingclient.h"

#include <atomic>
#include <thread>

namespace lockscope::bench {

/// Another client in its own thread, which sends GET every 0.1 ms. end() returns the latencies in ms.
class OtherClient {
public:
    explicit OtherClient(const QString& socketPath)
        : m_thread([this, socketPath] { work(socketPath); })
    {
    }
    [[nodiscard]] std::vector<double> end()
    {
        m_isOver = true;
        m_thread.join();
        return std::move(m_waits);
    }

private:
    void work(const QString& socketPath)
    {
        BlockingClient client(socketPath);
        QElapsedTimer timer;
        while (!m_isOver && client.isConnected()) {
            timer.start();
            client.run({ "GET", "lock:order:1" });
            m_waits.push_back(bench::elapsedMs(timer));
            std::this_thread::sleep_for(std::chrono::microseconds(100));
        }
    }

    std::atomic<bool> m_isOver = false;
    std::vector<double> m_waits;
    std::thread m_thread;
};

} // namespace lockscope::bench
