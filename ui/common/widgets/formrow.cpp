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

void alignLabels(const QList<QFormLayout*>& forms, QWidget* parent)
{
    QList<QWidget*> labels;
    int widest = 0;
    for (QFormLayout* form : forms) {
        for (int i = 0; i < form->rowCount(); ++i) {
            if (!form->itemAt(i, QFormLayout::LabelRole))
                form->setWidget(i, QFormLayout::LabelRole, new QLabel(parent));
            if (QLayoutItem* item = form->itemAt(i, QFormLayout::LabelRole); item && item->widget())
                labels.append(item->widget());
        }
    }
    for (const QWidget* label : std::as_const(labels))
        widest = qMax(widest, label->sizeHint().width());
    for (QWidget* label : std::as_const(labels))
        label->setMinimumWidth(widest);
}

} // namespace lockscope
