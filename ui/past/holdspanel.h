// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "past/historymodel.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QTableView;
class QTimer;

namespace lockscope {

class LockActionBar;
class MessageStrip;

/// The recorded holds of some locks, or their totals. It exports that part of the recording. GUI thread.
class HoldsPanel final : public QWidget {
    Q_OBJECT
public:
    /// `auditFile` empty: the standard place.
    explicit HoldsPanel(const QString& auditFile, QWidget* parent = nullptr);

    /// The recording; empty: none. `isOpened`: a file from whenever, whose last day is that before its end.
    void setFile(const QString& file, bool isOpened);
    /// The locks and the period; its holder is ignored.
    void setQuery(const HistoryQuery& query);
    void setUnrecordedSource(const UnrecordedSource& source) { m_reader->setUnrecordedSource(source); }
    /// The query's history, or null while the caller reads it. The list follows it unless the user has selected a row
    /// or a period, or has scrolled.
    void follow(const SharedHistory& history);
    /// Lists only the holds of this period, the longest first, if it is set.
    void selectPeriod(const SelectedPeriod& period);
    void setHolder(const QString& holder);
    void reload();
    void setEvents(const HoldEvents& events);
    /// Asks for a file's name, and calls saveTo().
    void chooseFile(bool hidesNames);
    /// Writes what the filter lets through. `hidesNames`: pseudonyms replace keys, holders and servers.
    void saveTo(const QString& file, bool hidesNames = false);

    [[nodiscard]] HistoryModel* model() const { return m_model; }
    [[nodiscard]] QTableView* view() const { return m_view; }
    [[nodiscard]] MessageStrip* message() const { return m_message; }

Q_SIGNALS:
    /// The window shall show this moment and this lock.
    void momentWanted(qint64 ms, const lockscope::LockName& lock);
    void holdSelected(qint64 fromMs);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    [[nodiscard]] QLayout* buildControls();
    void showHistory(const SharedHistory& history);
    void refresh();
    void buildView();
    void layOutColumns();
    void fitColumns();
    void showState();
    void showSubject();
    [[nodiscard]] HistoryQuery query() const;

    HistoryReader* m_reader;
    HistoryModel* m_model;
    MessageStrip* m_message;
    QTableView* m_view;
    LockActionBar* m_actions;
    QLabel* m_empty;
    QLabel* m_coverage;
    QLineEdit* m_holder;
    QComboBox* m_form;
    QTimer* m_typing;
    HistoryModel::Form m_laidOutForm = HistoryModel::Form::Holds;
    int m_timeWidth = 0; // pixels
    int m_fittedWidth = 0; // the viewport width for which the columns were sized
    HistoryQuery m_query;
    SelectedPeriod m_period;
    SharedHistory m_followed; // see follow()
    std::optional<Error> m_error; // why the recording can't be read
    bool m_isOpened = false;
    bool m_isRead = false;
    bool m_hasFigures = false; // some hold has renewals or a count of waiters
};

} // namespace lockscope
