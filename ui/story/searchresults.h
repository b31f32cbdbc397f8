// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/search/filtersearch.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QListWidget;

namespace lockscope {

class LockTableModel;
class Session;

/// Lists what the search field's text matches besides the rows of the table, or says where the search has looked.
/// It follows the live locks, and is hidden while it has nothing to add. GUI thread.
class SearchResults final : public QWidget {
    Q_OBJECT
public:
    /// `session` and `table` outlive it.
    SearchResults(const Session& session, const LockTableModel& table, QWidget* parent);

    void setRecording(const QString& file); ///< empty: none
    /// The search starts once typing pauses.
    void setText(const QString& text);
    /// Chooses the best match as soon as there is one, unless the table has rows.
    void chooseFirst();
    void takeEvents(const std::vector<LockEvent>& events);

Q_SIGNALS:
    void keyChosen(const QByteArray& key, qint32 database, bool showsDetails);
    void matchesChanged(qsizetype matches, qsizetype held);
    void holderChosen(const QString& text);

private:
    void readTable();
    void refresh();
    void choose(int row);

    const Session& m_session;
    const LockTableModel& m_table;
    QListWidget* m_list;
    QLabel* m_places;
    QTimer m_next;
    QTimer m_progress;
    QString m_recording;
    QString m_text;
    quint64 m_latestRead = 0; // the result of an earlier one is outdated
    std::optional<LockQuery> m_query;
    std::unique_ptr<FilterSearch> m_search;
    QList<LockMatch> m_matches; // in the order of the rows
    bool m_choosesFirst = false;
};

} // namespace lockscope
