// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/selectedperiod.h"
#include "past/historyreader.h"
#include "recording/holdstatistics.h"
#include "reports/diagnosis/holdevents.h"
#include "reports/diagnosis/storyparties.h"

#include <QAbstractTableModel>

namespace lockscope {

/// Who held what, hold by hold or summed up. Rows are put in order in a worker, and come when they are. GUI thread.
class HistoryModel final : public QAbstractTableModel {
    Q_OBJECT
public:
    enum class Form : quint8 { Holds, ByLock, ByPrefix, ByHolder };
    enum HoldColumn : quint8 { From, HeldFor, Key, Holder, Token, Ended, Renewals, Waiters, Events, holdColumnCount };
    enum SumColumn : quint8 { Name, Holds, InAll, Longest, MostWaiters, Expired, Forced, Lost, sumColumnCount };

    explicit HistoryModel(QObject* parent = nullptr);

    /// `history` may be null. If `period` is set, only its holds are listed or summed up.
    void setHistory(const SharedHistory& history, const SelectedPeriod& period = {});
    void setEvents(const HoldEvents& events) { m_events = events; } ///< the view must repaint
    [[nodiscard]] bool hasEvents() const { return !m_events.isEmpty(); }
    void setForm(Form form);
    [[nodiscard]] Form form() const { return m_form; } ///< as asked for; the rows may lag behind
    [[nodiscard]] const HeldInterval* holdAt(int row) const; ///< null beyond the end, and where sums are shown
    [[nodiscard]] const LockHistory* history() const { return m_rows.history.get(); } ///< null: none

    void sort(int column, Qt::SortOrder order) override;
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void arranged(); ///< the rows are those that were asked for

private:
    struct Rows {
        SharedHistory history;
        Form form = Form::Holds;
        int column = 0;
        Qt::SortOrder order = Qt::DescendingOrder;
        LargeVector<quint32> sorted; // indices into the history's intervals, or into the sums
        LargeVector<HoldStatistics> sums;
        SelectedPeriod period {};
        PartyFinder parties {};
    };
    static void arrange(Rows& rows);
    static void sortHolds(Rows& rows);
    static void sortSums(Rows& rows);
    void begin();
    [[nodiscard]] QString holdCell(const HeldInterval& held, HoldColumn column) const;
    [[nodiscard]] static QString sumCell(const HoldStatistics& sum, SumColumn column);

    SharedHistory m_history;
    SelectedPeriod m_period;
    HoldEvents m_events;
    Form m_form = Form::Holds;
    int m_column = 0;
    Qt::SortOrder m_order = Qt::DescendingOrder;
    Rows m_rows;
    NewestJob<Rows> m_arranging;
};

} // namespace lockscope
