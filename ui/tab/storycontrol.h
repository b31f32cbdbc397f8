// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "past/historyreader.h"
#include "tab/windowcontext.h"

#include <QObject>

namespace lockscope {

class ActivityPane;
class PageSubject;
class PastControl;
class SearchResults;
class StoryPage;
class TableControl;
class TrendSampler;

/// Opens the history of a lock or group from everywhere in a tab, and connects the search to the filter. GUI thread.
class StoryControl final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive it.
    StoryControl(const WindowContext& context, TableControl& table, const PageSubject& subject, PastControl& past,
        const ActivityPane& activity, const TrendSampler& sampler);

    [[nodiscard]] SearchResults* results() const { return m_results; } ///< for the tab to place
    /// A subject without keys or a pattern opens the holds and the trace of all locks.
    StoryPage* show(const LockSubject& subject);
    /// Takes every delta, whose events were moved to `events`.
    void take(const LockDelta& delta, const RecentHolds::Events& events);

Q_SIGNALS:
    void activityWanted(); ///< the Locks page should show its Activity view

private:
    void showAllLocks();
    void followKeeper();
    [[nodiscard]] std::optional<UnrecordedHolds> unrecorded() const;
    [[nodiscard]] QWidget* makePage();
    [[nodiscard]] LockSubject historySubject() const;
    void showTrace();
    void wireSearch();
    void followRecording();
    void updateTraceAction();

    const WindowContext m_context;
    TableControl& m_table;
    const PageSubject& m_subject;
    PastControl& m_past;
    const ActivityPane& m_activity;
    const TrendSampler& m_sampler;
    const QString m_traceTip;
    SearchResults* m_results;
    StoryPage* m_page = nullptr; // until it is first opened
    std::optional<RecentHolds> m_recent; // while the connection is not recorded
};

} // namespace lockscope
