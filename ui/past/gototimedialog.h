// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

#include <optional>

class QLabel;
class QLineEdit;
class QPushButton;

namespace lockscope {

/// Asks for a past time in any format that `lockscope-cli list --at` accepts, and shows how it was understood.
class GoToTimeDialog final : public QDialog {
    Q_OBJECT
public:
    explicit GoToTimeDialog(QWidget* parent = nullptr);
    void accept() override;

Q_SIGNALS:
    void timeChosen(qint64 ms); ///< since the epoch

private:
    /// Parses the entry and shows the result; nothing if it is not a past time.
    std::optional<qint64> interpret();

    QLineEdit* m_entry;
    QLabel* m_meaning;
    QPushButton* m_go = nullptr;
};

} // namespace lockscope
