// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "common/widgets/entersafedialog.h"

#include <QTimer>

class QLabel;
class QListWidget;
class QPushButton;
class QTabWidget;
class QTreeWidget;

namespace lockscope {

class AlertWatch;
class DeclarationEditor;
class MessageStrip;
class RuleForm;

/// "Alert rules": a form and a text editor for the same rules file, with its errors and a preview of what would fire
/// now. Saving takes effect here and in every other program that uses the file.
class AlertRulesDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// `alerts` outlives the dialog.
    explicit AlertRulesDialog(AlertWatch& alerts, QWidget* parent = nullptr);

    /// Appends a rule with this filter and shows it in the form, for the operator to review and save.
    void addRule(const QString& filter);
    void reject() override;

private:
    void build();
    [[nodiscard]] QWidget* buildEditors();
    void takeFormText(const QString& text);
    void readFile();
    void check();
    void followSight(); ///< of the locks
    void requestPreview(const QList<AlertRule>& rules);
    void showPreview(const QList<Notice>& notices);
    void save();
    void updateButtons();

    AlertWatch& m_alerts;
    MessageStrip* m_message;
    QTabWidget* m_tabs;
    RuleForm* m_form;
    DeclarationEditor* m_editor;
    QListWidget* m_faults;
    QLabel* m_previewTitle;
    QTreeWidget* m_preview;
    QPushButton* m_save;
    QPushButton* m_revert;
    QPushButton* m_close;
    QTimer m_checkSoon;
    QTimer m_previewAgain; ///< the locks change while the dialog is open
    QList<AlertRule> m_previewed;
    std::optional<QByteArray> m_fileText; ///< as last read or written; nothing: there is no file
    QStringList m_fileErrors; ///< that the file had when it was read
    bool m_hasNewErrors = false;
    bool m_isBlind = false; ///< the locks are not seen: nothing can be told of them
    bool m_isTemplate = false; ///< the file is not there yet
    bool m_askedToClose = false;
};

} // namespace lockscope
