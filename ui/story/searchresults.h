// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/search/filtersearch.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QToolButton;

namespace lockscope {

class LockTableModel;
class Session;

/// Adds what the search field's text matches besides the filter's locks to the list, as rows. It follows the live
/// locks. As a line below a list without locks, it says where the search has looked. GUI thread.
class SearchResults final : public QWidget {
    Q_OBJECT
public:
    /// `session` and `table` outlive it.
    SearchResults(const Session& session, LockTableModel& table, QWidget* parent);

    void setRecording(const QString& file); ///< empty: none
    /// The search starts once typing pauses.
    void setText(const QString& text);
    /// Chooses the best match as soon as there is one, unless the table has rows.
    void chooseFirst();
    void choose(const LockMatch& match);
    void takeEvents(const std::vector<LockEvent>& events);

Q_SIGNALS:
    void keyChosen(const QByteArray& key, qint32 database, bool showsDetails);
    void heldMatchesChanged(qsizetype held);
    void holderChosen(const QString& text);

private:
    void readTable();
    void refresh();

    const Session& m_session;
    LockTableModel& m_table;
    QLabel* m_places;
    QToolButton* m_holders;
    QTimer m_next;
    QTimer m_progress;
    QString m_recording;
    QString m_text;
    quint64 m_latestRead = 0; // the result of an earlier one is outdated
    std::optional<LockQuery> m_query;
    std::unique_ptr<FilterSearch> m_search;
    QList<LockRecord> m_excluded; // held locks that fit the name, but not the filter
    bool m_choosesFirst = false;
};

} // namespace lockscope
