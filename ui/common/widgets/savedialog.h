// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <functional>

class QFileDialog;
class QWidget;

namespace lockscope {

/// What a save dialog shows.
struct SaveRequest {
    QString title;
    QString nameFilter; ///< as QFileDialog takes it
    QString defaultSuffix; ///< without the dot
    QString suggestedName {}; ///< may be empty
    QStringList inputs {}; ///< files that the operation reads
};

/// The only way to ask for an output file. `save` is called with the chosen file, unless `owner` was deleted or the
/// file is one that Lockscope uses (checkOutputFile()); a message box then explains the refusal. The dialog is open on
/// return, and deletes itself. GUI thread.
QFileDialog* openSaveDialog(QWidget* owner, const SaveRequest& request, std::function<void(const QString& file)> save);

} // namespace lockscope
