// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

namespace lockscope {

/// A dialog in which Enter neither confirms nor closes, so that it throws away nothing that was typed. Only the default
/// button still takes it, while it has the focus itself.
class EnterSafeDialog : public QDialog {
    Q_OBJECT
public:
    using QDialog::QDialog;

protected:
    void keyPressEvent(QKeyEvent* event) override;
};

} // namespace lockscope
