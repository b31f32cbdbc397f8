// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QList>
#include <QTimer>

class QAbstractItemView;
class QHeaderView;
class QWidget;

// Text is shortened only where it has no natural length: keys, tokens, names and free text. Labels, states and figures
// must fit, and tst_cuttext fails for any that is cut in an unmarked widget or column. GUI thread.
namespace lockscope {

void markShortened(QWidget* widget);
[[nodiscard]] bool isShortened(const QWidget& widget);
/// Replaces the earlier marks of the view. The marks do not apply to its header.
void markShortenedColumns(QAbstractItemView* view, const QList<int>& columns);
[[nodiscard]] bool isShortenedColumn(const QAbstractItemView& view, int column);
/// The header of the columns; null for a view that has none.
[[nodiscard]] QHeaderView* columnHeaderOf(const QAbstractItemView& view);

/// Widens the columns of a view to their titles and, unless they are shortened, to the rows on screen. It never narrows
/// a column, and a width that the user has dragged stays until a wider text appears.
class ColumnFitter final : public QObject {
public:
    /// `view` is a table or tree that has its model, and owns the fitter.
    explicit ColumnFitter(QAbstractItemView* view);
    void fitSoon(); ///< for changes that the model does not signal

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fit();

    QAbstractItemView* m_view;
    QTimer m_pending;
    QHash<int, int> m_widest; // pixels, by column
};

/// Marks the `shortened` columns, and gives the view a ColumnFitter.
ColumnFitter* fitColumnsToText(QAbstractItemView* view, const QList<int>& shortened);

} // namespace lockscope
