// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPushButton;

namespace lockscope {

class MessageStrip;

/// Asks what is normal for the group of a key, previews the `[group]` section, and writes it. GUI thread.
class NormalGroupDialog final : public QDialog {
    Q_OBJECT
public:
    /// `file` is the families file, and `role` is selected at first unless the group's behavior in `report` contradicts
    /// it.
    NormalGroupDialog(QString file, QByteArray key, LockRole role, ProblemReport report, QWidget* parent);

    /// What is previewed; once the dialog is accepted, what was written.
    [[nodiscard]] const QByteArray& section() const { return m_section; }
    void accept() override;

private:
    void preview();

    const QString m_file;
    const QByteArray m_key;
    const ProblemReport m_report;
    QByteArray m_section;
    QComboBox* m_role;
    QLabel* m_preview;
    MessageStrip* m_error;
    QPushButton* m_save = nullptr;
};

} // namespace lockscope
