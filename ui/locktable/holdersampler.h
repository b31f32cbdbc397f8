// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTimer>

namespace lockscope {

class LockTableModel;
class LockTableView;
class Session;

/// Gives a list by holder the states and the evidence of its rows, once a second, and less often if there are many
/// locks. It does nothing for any other grouping, nor for the past. GUI thread.
class HolderSampler final : public QObject {
    Q_OBJECT
public:
    /// `view` shows `model`, which owns this object. `session` and `view` outlive the event loop's use of it.
    HolderSampler(const Session& session, LockTableModel& model, const LockTableView& view);

private:
    void followGrouping();
    void sample();
    [[nodiscard]] bool isWanted() const;

    const Session& m_session;
    LockTableModel& m_model;
    const LockTableView& m_view;
    QTimer m_timer;
    bool m_isSampling = false;
};

} // namespace lockscope
