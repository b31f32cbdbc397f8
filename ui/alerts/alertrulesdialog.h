// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/entersafedialog.h"

#include <QTimer>

class QLabel;
class QListWidget;
class QPushButton;
class QTreeWidget;

namespace lockscope {

class AlertWatch;
struct Notice;
class DeclarationEditor;
class MessageStrip;

/// "Alert rules": the operator's file in an editor that says what is wrong while it is typed, and what would fire now.
/// Saving puts it to use, here and in every other program that judges by it.
class AlertRulesDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// `alerts` outlives the dialog.
    explicit AlertRulesDialog(AlertWatch& alerts, QWidget* parent = nullptr);

    /// Appends a rule with this filter to the text, for the operator to review and save.
    void addRule(const QString& filter);
    void reject() override;

private:
    void build();
    void readFile();
    void check();
    void followSight(); ///< of the locks
    void showPreview(const QList<Notice>& notices);
    void save();
    void updateButtons();

    AlertWatch& m_alerts;
    MessageStrip* m_message;
    DeclarationEditor* m_editor;
    QListWidget* m_faults;
    QLabel* m_previewTitle;
    QTreeWidget* m_preview;
    QPushButton* m_save;
    QPushButton* m_revert;
    QPushButton* m_close;
    QTimer m_checkSoon;
    bool m_isBlind = false; ///< the locks are not seen: nothing can be told of them
    bool m_isTemplate = false; ///< the file is not there yet
    bool m_askedToClose = false;
};

} // namespace lockscope
