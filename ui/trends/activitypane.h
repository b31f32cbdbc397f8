// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitysearch.h"
#include "trends/activitytable.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QToolButton;

namespace lockscope {

class ElidedLabel;
class GroupMetricsModel;
class GroupMetricsView;

/// The metrics and charts of the active lock groups, below a header. ActivitySplitter sets its size. GUI thread.
class ActivityPane final : public QWidget {
    Q_OBJECT
public:
    enum class Form : quint8 { HeaderOnly, BelowList, Expanded };

    explicit ActivityPane(QWidget* parent);

    void setTable(const ActivityTable& table, const ActivitySearch& search);
    void setSearch(const ActivitySearch& search);
    [[nodiscard]] bool hasRows() const;
    [[nodiscard]] qint64 endMs() const; ///< of the table

    void setPeriod(ActivityPeriod period);
    [[nodiscard]] ActivityPeriod period() const;
    void setForm(Form form);
    [[nodiscard]] Form form() const { return m_form; }
    [[nodiscard]] int headerHeight() const; ///< in pixels
    [[nodiscard]] int leastOpenHeight() const; ///< in pixels, with one row
    [[nodiscard]] int fullHeight() const; ///< in pixels, with all rows
    void focusRows();

Q_SIGNALS:
    void rowsChanged();
    void periodChanged();
    void shown();
    // Requests of the user.
    void foldClicked();
    void expandClicked();
    void resizeRequested(int steps); ///< positive: taller

protected:
    bool event(QEvent* event) override;

private:
    void buildHeader();
    void addResizeAction(const QString& text, const QKeySequence& key, int steps);
    void followRows();
    [[nodiscard]] QString countText() const;

    GroupMetricsModel* m_groups;
    QWidget* m_header;
    QToolButton* m_fold;
    QLabel* m_count;
    ElidedLabel* m_note;
    QComboBox* m_period;
    QToolButton* m_expand;
    GroupMetricsView* m_view;
    Form m_form = Form::BelowList;
};

} // namespace lockscope
