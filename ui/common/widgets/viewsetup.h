// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

class QScrollArea;
class QTableView;
class QToolButton;
class QTreeWidget;
class QWidget;

// The settings that all views of one kind share. A `name` is the accessible name. GUI thread.
namespace lockscope {

/// The wheel scrolls the field's page, and changes its value only while it has the focus.
void keepFromWheel(QWidget* field);
/// A flat list whose rows have the same height.
void setUpList(QTreeWidget* list, const QString& name, const QStringList& headers);
/// A table that looks and behaves like a list. Its rows are at least `padding` pixels higher than their text.
void setUpTable(QTableView* table, int padding = 7);
/// A frameless area that scrolls only vertically.
void setUpScrolling(QScrollArea* area, const QString& name);
/// A button with an arrow that shows and hides `content`, which starts hidden. `content` may be null.
void setUpFold(QToolButton* button, const QString& text, QWidget* content);

} // namespace lockscope
