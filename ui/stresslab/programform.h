// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

#include <QWidget>

class QLineEdit;
class QSpinBox;

namespace lockscope {

/// The fields for testing an unmodified program. They are not remembered, because a command may contain secrets. GUI
/// thread.
class ProgramForm final : public QWidget {
    Q_OBJECT
public:
    explicit ProgramForm(QWidget* parent = nullptr);

    [[nodiscard]] ProgramConfig config() const;

Q_SIGNALS:
    void changed();

private:
    void chooseFolder();

    QLineEdit* m_command;
    QLineEdit* m_folder;
    QSpinBox* m_duration;
    QLineEdit* m_matches;
    QLineEdit* m_ignores;
};

} // namespace lockscope
