// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/labels.h"

#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace lockscope {

QLabel* textLabel(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setMinimumWidth(1);
    return label;
}

QLabel* headingLabel(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    QFont font = label->font();
    font.setBold(true);
    label->setFont(font);
    label->setContentsMargins(0, 8, 0, 2);
    return label;
}

void addClearButton(QLineEdit* edit)
{
    edit->setClearButtonEnabled(true);
    if (auto* button = edit->findChildren<QToolButton*>().value(0))
        button->setAccessibleName(QCoreApplication::translate("lockscope::Labels", "Clear the text"));
}

} // namespace lockscope
