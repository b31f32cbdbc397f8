// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QSplitter>

class QJsonObject;

namespace lockscope {

class ActivityPane;

/// Divides the height between the lock list and the Activity pane below it. If both do not fit, the pane shows only its
/// header. GUI thread.
class ActivitySplitter final : public QSplitter {
    Q_OBJECT
public:
    /// Takes ownership of both.
    ActivitySplitter(QWidget* list, ActivityPane* pane);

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
    static constexpr int defaultPercent = 37;

    void followRows();
    void arrange();
    void toggleFold();
    void choosePercent(int percent);
    [[nodiscard]] int openHeight() const;
    [[nodiscard]] bool hasRoomForBoth() const;

    QWidget* m_list;
    ActivityPane* m_pane;
    int m_percent = defaultPercent; // of the height, for the open pane
    bool m_hasRows = false; // lags behind the pane while opening it would cover the pointer
    bool m_isCollapsed = false;
    bool m_isExpanded = false;
};

} // namespace lockscope
