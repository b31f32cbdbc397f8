// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"
#include "deployment/evictiontrend.h"
#include "problems/observationperiod.h"
#include "reports/diagnosis/observedstory.h"
#include "reports/facts/evictions.h"
#include "reports/facts/keyjournal.h"

#include <QTimer>

namespace lockscope {

struct WatchOptions;

/// Feeds one diagnosis from a deployment that nothing else consumes: it takes all deltas and trace reports, and ends
/// the trace once the period is settled. Use it from the deployment's thread.
class DiagnosisFeed final : public QObject {
public:
    /// Sets what a diagnosis needs from the watch and the trace. Call it before the deployment is created. A key or a
    /// pattern limits both, but the trace still sees the other locks of a wait chain. A name limits neither.
    static void configure(WatchOptions& options, TraceScope& scope, const std::optional<LockQuery>& query);
    /// `deployment` outlives this object.
    DiagnosisFeed(Deployment& deployment, Milliseconds limit, const std::optional<LockQuery>& query);

    /// Finishes the period after unusedServerDuration if nobody uses the server. Call it when the observation begins.
    void finishIfUnused();

    [[nodiscard]] ObservationPeriod& period() { return m_period; }
    [[nodiscard]] const ObservationPeriod& period() const { return m_period; }
    [[nodiscard]] const KeyJournal& journal() const { return m_journal; }
    [[nodiscard]] const Evictions& evictions() const { return m_evictions; }
    /// Set if evictions make the diagnosis incomplete. The steady eviction of a cache does not.
    [[nodiscard]] std::optional<BlindSpot> evictionsSpot() const;
    /// Whether any server evicts keys at its memory limit.
    [[nodiscard]] bool canEvict() const;
    /// Why the server has never been reached, or has refused the watch; empty otherwise.
    [[nodiscard]] std::optional<Error> failure() const { return m_failure; }
    [[nodiscard]] bool wasConnected() const { return m_wasConnected; }
    /// The holds of the key that the watch saw, oldest first; empty without a key.
    [[nodiscard]] QList<std::pair<QByteArray, NotedHold>> timeline(qint64 nowMs) const;
    /// The story of the query's matches, which continues `earlier`; empty without a query.
    [[nodiscard]] LockStory story(const LockStory& earlier) const;
    /// Whether any server replies at present.
    [[nodiscard]] bool isReachable() const;

private:
    void pull();
    void onProgress(const TraceReport& report);

    Deployment& m_deployment;
    ObservationPeriod m_period;
    QTimer m_unusedCheck;
    ObservedStory m_story;
    KeyJournal m_journal;
    Evictions m_evictions;
    EvictionTrend m_evictionTrend;
    std::optional<Error> m_failure;
    bool m_wasConnected = false;
};

} // namespace lockscope
