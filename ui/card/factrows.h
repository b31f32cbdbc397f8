// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"

#include <QLabel>

class QBoxLayout;
class QGridLayout;

namespace lockscope {

class FactTable;

/// A textLabel() that also breaks a word which is wider than the label, such as a key.
[[nodiscard]] QLabel* keyWrappingLabel(QWidget* parent);
/// Gives a label that is aligned to the top the fixed-width font, on the baseline of its neighbors.
void useFixedFontOnBaseline(QLabel& label);
/// Colors the label's text as the theme does now.
void setTextTone(QLabel& label, CardTone tone);
/// The remark of a value, with "as of" before an age that would otherwise stand alone.
[[nodiscard]] QString datedRemark(const CardValue& value);

/// The text of a fact. A screen reader gets the fact's title as the name, and the text with its remark as the value.
class FactLabel final : public QLabel {
    Q_OBJECT
public:
    explicit FactLabel(QWidget* parent);

    QString remark; ///< that is shown beside the text
};

/// A table of titles and values. It reuses its widgets, and keeps the text that the user has selected. GUI thread.
class FactRows final : public QWidget {
    Q_OBJECT
public:
    struct Row {
        QString title {};
        CardValue value {}; ///< without a text, the row is hidden
        QList<QStringList> table {}; ///< replaces the title and the value, unless it is empty
    };

    explicit FactRows(QWidget* parent);

    void setRows(const QList<Row>& rows);
    /// The label of a row that setRows() has made. It belongs to the table.
    [[nodiscard]] QLabel* valueLabel(qsizetype row) const { return m_lines.at(row).text; }
    /// Places `button` after the value of a row that setRows() has made, and takes ownership. It is hidden with the
    /// row.
    void addButton(qsizetype row, QWidget* button);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Line {
        QLabel* title = nullptr;
        FactLabel* text = nullptr;
        QLabel* remark = nullptr;
        QBoxLayout* box = nullptr; ///< of `text` and `remark`
        QWidget* button = nullptr;
        FactTable* table = nullptr;
    };

    void addLine();
    void showLine(const Line& line, const Row& row);
    void placeRemarks();

    QGridLayout* m_grid;
    QList<Line> m_lines;
};

} // namespace lockscope
