// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "past/newestjob.h"
#include "tab/windowcontext.h"
#include "trends/activitysearch.h"
#include "trends/activitytable.h"
#include "trends/recordedactivity.h"

#include <QObject>

namespace lockscope {

class ActivityPane;
class PastControl;
class TableControl;
class TrendSampler;

/// Fills the Activity view, and the charts of the list, from the tab's trends, its trace and its search. The recording
/// supplies the past, and the time before the tab connected. Workers do the summing. GUI thread.
class ActivityControl final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive it.
    ActivityControl(
        const WindowContext& context, const TableControl& table, TrendSampler& sampler, const PastControl& past);

    [[nodiscard]] ActivityPane* pane() const { return m_pane; } ///< for the tab to place

Q_SIGNALS:
    void summed(const lockscope::ActivityTable& table); ///< only for the present

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct RecordedPart {
        QString file {}; ///< empty: none is needed
        ActivityPeriod period = ActivityPeriod::TwoMinutes;
        qint64 endMs = 0;

        friend bool operator==(const RecordedPart&, const RecordedPart&) = default;
    };
    struct Reading {
        RecordedPart part {};
        RecordedActivity activity {};
    };
    struct Summing {
        ActivityLog log;
        std::optional<ActivityLog> earlier {};
        LockAccount account {};
        std::optional<TraceReport> trace {};
        ActivityTable table {};
        bool isOfPresent = false;
    };

    static void read(Reading& job);
    static void sum(Summing& job);
    void restart();
    void show(const Summing& job);
    void followSample();
    void refresh();
    void followRecording();
    void matchHeldLocks();
    [[nodiscard]] ActivityPeriod wantedPeriod() const;
    [[nodiscard]] RecordedPart wantedPart() const;

    const Session& m_session;
    const TableControl& m_table;
    TrendSampler& m_sampler;
    const PastControl& m_past;
    ActivityPane* m_pane;
    ActivitySearch m_search;
    RecordedPart m_requested;
    Reading m_recorded;
    qint64 m_summedBar = 0;
    bool m_hasActiveRows = false;
    NewestJob<Reading> m_reading;
    NewestJob<Summing> m_summing;
};

} // namespace lockscope
