// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFormLayout>
#include <QString>
#include <QVBoxLayout>

#include <initializer_list>

class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

/// What the forms of the lab are made of.
namespace lockscope::labparts {

/// A layout with a heading on top.
[[nodiscard]] QVBoxLayout* section(QWidget* section, const QString& title);
/// Small text that wraps.
[[nodiscard]] QLabel* note();
[[nodiscard]] QSpinBox* number(const QString& name, int least, int most);
[[nodiscard]] QSpinBox* milliseconds(const QString& name, int least);
[[nodiscard]] QLineEdit* line(const QString& name, const QString& placeholder);
[[nodiscard]] QFormLayout* form();
/// A menu of the adapters in `folder` that need no compiler. Choosing one fills in `command`.
[[nodiscard]] QPushButton* shippedAdapters(const QString& folder, QLineEdit* command);
/// One or two fields beside their name; between two stands "to", where both are numbers.
QHBoxLayout* addRow(QFormLayout* form, const QString& title, std::initializer_list<QWidget*> fields);

} // namespace lockscope::labparts
