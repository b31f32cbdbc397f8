// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

class QFormLayout;
class QWidget;

namespace lockscope {

/// Shows or hides a field with its label. Not QFormLayout::setRowVisible(): Qt 6.4 lays out what it has just hidden.
void showFormRow(const QFormLayout* form, QWidget* field, bool isShown);

/// Adds a field that has no label, below the one that it belongs to. Not as QFormLayout does it: a text that wraps
/// would get the height that it has in a narrow column, and what is hidden would keep its room.
void addBareRow(QFormLayout* form, QWidget* field);

/// Gives the labels of all forms one width. A row without a label gets an empty one, which is a child of `parent`.
void alignLabels(const QList<QFormLayout*>& forms, QWidget* parent);

} // namespace lockscope
