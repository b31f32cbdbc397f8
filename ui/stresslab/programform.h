// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

#include <QWidget>

class QLineEdit;
class QPushButton;
class QSpinBox;

namespace lockscope {

/// The fields for testing an unmodified program. They are not remembered, because a command may contain secrets. GUI
/// thread.
class ProgramForm final : public QWidget {
    Q_OBJECT
public:
    explicit ProgramForm(QWidget* parent = nullptr);

    [[nodiscard]] ProgramConfig config() const;
    /// Offers the lines that the last test printed as values for the work.
    void offerLines(const ProgramReport& report);
    void setWork(const QString& pattern);
    void focusTrigger();

Q_SIGNALS:
    void changed();
    void submitted(); ///< with Enter

private:
    [[nodiscard]] QLayout* buildEssentials();
    [[nodiscard]] QWidget* buildOptions();
    void chooseFolder();

    QLineEdit* m_command;
    QLineEdit* m_folder;
    QLineEdit* m_trigger;
    QLineEdit* m_work;
    QPushButton* m_pick;
    QSpinBox* m_port;
    QSpinBox* m_duration;
    QLineEdit* m_matches;
    QLineEdit* m_ignores;
};

} // namespace lockscope
