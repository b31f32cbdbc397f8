// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockcolumn.h"

#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <optional>

class QTableView;

namespace lockscope {

/// Measures the texts that the lock list has shown in its State, Key, Library, Holder and Waiters columns. Widths only
/// grow until the model is reset, so that short-lived locks and scrolling do not shake the columns. It reads only the
/// rows on screen, a few times per second at most. GUI thread.
class ColumnContents final : public QObject {
    Q_OBJECT

public:
    /// `view` has its LockTableModel, and owns this object.
    explicit ColumnContents(QTableView* view);

    /// The widest text in pixels, or 0 if no lock had a value. Empty for other columns, and before the first lock.
    [[nodiscard]] std::optional<int> textWidth(LockColumn column) const;
    /// Call it when other rows may have come into view.
    void measureSoon();
    void measure(); ///< at once

Q_SIGNALS:
    void changed();

private:
    bool measureRow(int row); ///< returns whether a width has grown
    bool measureText(LockColumn column, const QString& text, int indent = 0); ///< whether the column has grown

    QTableView* m_view;
    QHash<int, int> m_widths; // by LockColumn
    QTimer m_timer;
    QElapsedTimer m_sinceMeasured;
};

} // namespace lockscope
