// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/plaindialog.h"

#include <QVBoxLayout>

namespace lockscope {

QDialog* makePlainDialog(const QString& name, const QString& title, QWidget* parent)
{
    auto* dialog = new QDialog(parent);
    dialog->setObjectName(name);
    dialog->setWindowTitle(title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    new QVBoxLayout(dialog);
    return dialog;
}

} // namespace lockscope
