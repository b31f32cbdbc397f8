// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertjudge.h"
#include "alerts/hookrunner.h"
#include "audit/auditentry.h"
#include "locks/changes/lockmirror.h"
#include "recording/liveholds.h"
#include "recording/lockrecorder.h"
#include "reports/holdhistogram.h"
#include "reports/metricswriter.h"

#include <array>
#include <span>

namespace lockscope {

/// What a watch tells, as figures for a monitoring system. They are counted out of its deltas: whoever reads them asks
/// no server. They contain no token, and no key name unless groups are labeled. One thread.
class LockMeter {
public:
    /// What others than the watch know.
    struct Beside {
        std::optional<RecorderStatus> recorder;
        quint64 forcedEnds = 0; ///< locks that were ended by force since the meter was made
        const AlertJudge* alerts = nullptr; ///< who judges the same watch; null: nobody
        QList<HookCounts> hooks {};
        std::shared_ptr<const ProblemReport> problems {}; ///< of the same watch; null: unknown
    };
    /// Families that have figures of their own; those seen later share theirs.
    static constexpr size_t mostFamilies = 30;
    /// No text without labeled groups is larger.
    static constexpr qsizetype mostBytes = 64'000;

    explicit LockMeter(const Clock& clock = SystemClock::instance())
        : m_clock(clock)
    {
    }
    /// See HoldHistogram::setLabeledGroups().
    void setLabeledGroups(int count) { m_holds.setLabeledGroups(count); }
    /// Every delta of one watch, in their order. Cheap: shares the records.
    void take(const LockDelta& delta);
    [[nodiscard]] const WatchStatus& status() const { return m_locks.status(); }
    /// Whether the action was sent to a server of this watch.
    [[nodiscard]] bool concerns(const AuditEntry& entry) const;
    [[nodiscard]] QByteArray text(MetricsForm form, const Beside& beside);
    /// The same into a page that several deployments share.
    void write(MetricsWriter& writer, const Beside& beside);

private:
    /// Of one family since the meter was made.
    struct Counts {
        QByteArray family;
        quint64 acquisitions = 0;
        quint64 releases = 0;
        quint64 expiries = 0;
        quint64 unexpectedExpiries = 0; ///< of locks that are meant to be released
        quint64 losses = 0;
    };
    struct Present;

    [[nodiscard]] size_t placeOf(FamilyId family);
    void count(const LockEvent& event);
    void countImplied(const HoldChange& change);
    void writeFamilies(MetricsWriter& writer);
    void writeUnexpected(MetricsWriter& writer, std::span<const Present> present) const;
    void writeEndings(MetricsWriter& writer) const;
    void writeWatch(MetricsWriter& writer) const;
    static void writeAlerts(MetricsWriter& writer, const AlertJudge& judge);

    const Clock& m_clock;
    LockMirror m_locks;
    LiveHolds m_sharedHolds;
    HoldHistogram m_holds;
    std::vector<Counts> m_counts;
    std::array<quint8, 256> m_places {}; // by FamilyId, from 1; 0: not seen yet
    std::array<quint64, size_t(LossCause::Flush) + 1> m_lossesByCause {};
    quint64 m_possibleLosses = 0;
    quint64 m_unreadHolds = 0;
    quint64 m_announcedEnds = 0; // that the local audit log does not have
    quint64 m_gaps = 0;
    quint64 m_eventsMissed = 0;
};

} // namespace lockscope
