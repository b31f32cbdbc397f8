// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/savedialog.h"

#include "common/widgets/plaindialog.h"
#include "deployment/outputguard.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QMessageBox>

namespace lockscope {

namespace {

void showSaveRefusal(QWidget* window, const QString& title, const Error& refusal)
{
    auto* box = new QMessageBox(QMessageBox::Warning, title,
        QCoreApplication::translate("lockscope::SaveDialog", "Nothing was saved. %1.").arg(refusal.detail),
        QMessageBox::Ok, window);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

} // namespace

QFileDialog* openSaveDialog(QWidget* owner, const SaveRequest& request, std::function<void(const QString& file)> save)
{
    auto* dialog = deletedOnClose(new QFileDialog(owner->window(), request.title, QString(), request.nameFilter));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(request.defaultSuffix);
    dialog->selectFile(request.suggestedName);
    QObject::connect(
        dialog, &QFileDialog::fileSelected, owner, [owner, request, save = std::move(save)](const QString& file) {
            if (const Status allowed = checkOutputFile(file, request.inputs); allowed)
                save(file);
            else
                showSaveRefusal(owner->window(), request.title, allowed.error());
        });
    dialog->open();
    return dialog;
}

} // namespace lockscope
