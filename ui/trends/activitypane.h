// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitysearch.h"
#include "trends/activitytable.h"

#include <QWidget>

class QComboBox;
class QLabel;

namespace lockscope {

class ElidedLabel;
class GroupMetricsModel;
class GroupMetricsView;

/// The Activity view: the metrics and charts of the active lock groups, below a header. GUI thread.
class ActivityPane final : public QWidget {
    Q_OBJECT
public:
    /// What the keyboard has asked for, and only the lock list can do.
    enum class Request : quint8 { Leave, SelectAll, Release, ShowHolder };

    explicit ActivityPane(QWidget* parent);

    void setTable(const ActivityTable& table, const ActivitySearch& search);
    void setSearch(const ActivitySearch& search);

    void setPeriod(ActivityPeriod period);
    [[nodiscard]] ActivityPeriod period() const;
    void focusRows();

Q_SIGNALS:
    void periodChanged();
    void shown();
    /// `group` is that of the current row; its pattern is empty if there is none.
    void requested(lockscope::ActivityPane::Request request, const lockscope::LockPlace& group);

protected:
    bool event(QEvent* event) override;

private:
    void buildHeader();
    void followRows();
    [[nodiscard]] QString countText() const;

    GroupMetricsModel* m_groups;
    QWidget* m_header;
    QLabel* m_count;
    ElidedLabel* m_note;
    QComboBox* m_period;
    GroupMetricsView* m_view;
};

} // namespace lockscope
