// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "base/secret.h"

#include <QObject>

#include <mutex>
#include <optional>

namespace lockscope {

/// A password that changes over time, such as a cloud token. All connections of a deployment share one provider
/// through their ConnectionSpec, so one fetch serves all of them. Every function is thread-safe and returns at once.
class PasswordProvider : public QObject {
    Q_OBJECT
public:
    struct State {
        Secret password; ///< from the last successful fetch
        quint64 fetches = 0; ///< finished since construction, failed ones included
        std::optional<Error> failure; ///< of the last fetch
        SteadyTime refreshAt = SteadyTime::max(); ///< when the next scheduled fetch is due
        bool wasAccepted = false; ///< a server has accepted one of the passwords
    };

    [[nodiscard]] State state() const;
    [[nodiscard]] Milliseconds refreshInterval() const { return m_refreshInterval; }
    /// Starts a fetch because a server rejected the password, unless one is pending. Repeated calls back off from no
    /// delay to 15 s. Returns the value that State::fetches will have when the fetch has finished.
    quint64 fetchAfterRejection();
    /// Starts the scheduled fetch if it is due. Open connections call this, so an unused provider fetches nothing.
    void refreshIfDue();
    /// A server accepted the password. `afterRejection`: it had rejected the previous attempt; resets the backoff.
    void noteAccepted(bool afterRejection);

Q_SIGNALS:
    /// A fetch has finished. Emitted from any thread.
    void fetched();

protected:
    /// `refreshInterval`: time between scheduled fetches; 0 disables them.
    PasswordProvider(Secret initial, Milliseconds refreshInterval);

    /// Must call finishFetch() once, no earlier than `delay` from now, and must not block. Called from any thread, and
    /// never while an earlier fetch is pending.
    virtual void startFetch(Milliseconds delay) = 0;
    void finishFetch(const Result<Secret>& result);

private:
    void scheduleRefresh(Milliseconds delay);

    const Milliseconds m_refreshInterval;
    mutable std::mutex m_mutex; ///< guards the members below
    State m_state;
    bool m_isFetching = false;
    Milliseconds m_backoff { 0 };
    SteadyTime m_lastRejection;
};

} // namespace lockscope
