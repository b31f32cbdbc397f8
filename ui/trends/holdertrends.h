// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"
#include "table/listsections.h"
#include "trends/activitytrend.h"

#include <QHash>

#include <memory>
#include <vector>

namespace lockscope {

/// The acquisitions in some events, by process. A value.
struct HolderCensus {
    std::vector<std::shared_ptr<const std::vector<LockEvent>>> events {}; ///< the input
    QHash<QByteArray, qint64> acquisitions {}; ///< by processKeyOf()
    bool hasUnreadHolds = false; ///< some holds ended before their holder could be read
};
/// Fills in the results. It parses each token, so run it in a worker.
void countHolderAcquisitions(HolderCensus& census);

/// The recent activity of each process that holds locks. No I/O and no clock; one thread.
class HolderTrends {
public:
    static constexpr qsizetype mostHolders = 500; ///< further processes have no trend

    /// The acquisitions count for the next sample.
    void add(const HolderCensus& census);
    /// Call it after each sample of `all`, the activity of the deployment, whose latest second ended at `endMs`.
    /// `sections` are those of a list that is grouped by holder.
    void sample(const QList<ListSection>& sections, const ActivityTrend& all, qint64 endMs);
    /// Some acquisitions were not seen, so the rates of the next minute are lower bounds.
    void noteMissedAcquisitions();

    [[nodiscard]] const ActivityTrend* activityOf(const QByteArray& process) const; ///< null if it has no trend
    [[nodiscard]] bool areRatesExact() const { return m_inexactSeconds <= 0; }

private:
    struct Holder {
        ActivityTrend activity {};
        qint64 idleSeconds = 0;
    };

    QHash<QByteArray, Holder> m_holders;
    QHash<QByteArray, qint64> m_acquisitions; // since the previous sample
    qint64 m_endMs = 0;
    qint64 m_inexactSeconds = 0;
};

} // namespace lockscope
