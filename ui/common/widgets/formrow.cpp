// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/formrow.h"

#include <QFormLayout>
#include <QLabel>
#include <QWidget>

namespace lockscope {

void showFormRow(const QFormLayout* form, QWidget* field, bool isShown)
{
    if (QWidget* label = form->labelForField(field))
        label->setVisible(isShown);
    field->setVisible(isShown);
}

void addBareRow(QFormLayout* form, QWidget* field) { form->addRow(new QLabel(field->parentWidget()), field); }

} // namespace lockscope
