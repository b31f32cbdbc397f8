// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QPlainTextEdit;

namespace lockscope {

class ReleaseReview;

/// The commands that a release would send, folded away behind a button.
class CommandBox final : public QWidget {
    Q_OBJECT
public:
    explicit CommandBox(QWidget* parent);

    void showCommands(const ReleaseReview& review);

Q_SIGNALS:
    void toggled(bool isOpen);

private:
    QPlainTextEdit* m_commands;
};

} // namespace lockscope
