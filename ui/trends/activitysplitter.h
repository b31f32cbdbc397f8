// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSplitter>

class QJsonObject;
class QTableView;

namespace lockscope {

class ActivityPane;

/// Divides the height between the lock list and the Activity pane below it. Until the user sets the split, the pane
/// takes what its rows need of what the list leaves. If both do not fit, the pane shows only its header. GUI thread.
class ActivitySplitter final : public QSplitter {
    Q_OBJECT
public:
    /// Takes ownership of `list` and `pane`. `rows` is a part of `list`.
    ActivitySplitter(QWidget* list, const QTableView& rows, ActivityPane* pane);

    /// An expanded pane hides the list.
    void setExpanded(bool isExpanded);

    /// The pane's height and period, and whether it is collapsed. Empty while all have their defaults.
    [[nodiscard]] QJsonObject choices() const;
    void setChoices(const QJsonObject& stored); ///< ignores invalid values

Q_SIGNALS:
    void choicesChanged();
    void expandedChanged(bool isExpanded);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void followRows();
    void followList();
    void arrange(bool isUsersChoice = false);
    void toggleFold();
    void choosePercent(double percent);
    [[nodiscard]] double shownPercent() const;
    [[nodiscard]] int openHeight() const;
    [[nodiscard]] bool hasRoomForBoth() const;
    [[nodiscard]] bool wouldCoverPointedRow() const;

    QWidget* m_list;
    const QTableView& m_rows;
    ActivityPane* m_pane;
    double m_percent = 0; // of the height, for the open pane; 0 unless the user has set it
    int m_listRoom = 0; // in rows
    int m_fewestRows = 0; // of the list, since m_listFittedMs
    qint64 m_listFittedMs = 0; // when the list last had room for its rows, or got more room
    bool m_hasRows = false; // lags behind the pane while opening it would cover the row under the pointer
    bool m_isCollapsed = false;
    bool m_isExpanded = false;
};

} // namespace lockscope
