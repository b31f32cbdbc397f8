// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/auditbook.h"
#include "redis/connectionuri.h"

#include <QPointer>
#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSplitter;
class QTableView;
class QTimer;

namespace lockscope {

class AuditDetails;
class AuditModel;
class MessageStrip;
class RestoreDialog;
class Session;

/// The Audit page: what operators did, the newest first, with filters, all of one entry, the check of the chain,
/// export, and restore. Reads the file only; needs no connection but for restore.
class AuditWindow final : public QWidget {
    Q_OBJECT
public:
    /// `auditFile` empty: the standard place. The session outlives it.
    AuditWindow(const Session& session, const QString& auditFile, QWidget* parent = nullptr);

    /// Limits the list to this deployment until the user selects all servers.
    void setServers(const QList<ConnectionSpec>& masters);
    [[nodiscard]] bool hasSelectedEntry() const;
    /// Opens the restore dialog for the selected entry, or says why it cannot be restored.
    void restoreSelected();
    void reload();
    /// Writes what the filters let through; the dialog for the file's name ends here.
    void exportTo(const QString& file);
    [[nodiscard]] AuditModel* model() const { return m_model; }
    [[nodiscard]] QTableView* view() const { return m_view; }
    [[nodiscard]] MessageStrip* message() const { return m_message; }
    [[nodiscard]] RestoreDialog* restoreDialog() const;

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void build();
    [[nodiscard]] QWidget* buildFilters();
    [[nodiscard]] QWidget* buildButtons();
    void buildView();
    void wire();
    void followDeployment();
    void followNodes();
    void applyFilters();
    [[nodiscard]] AuditQuery queryNow() const;
    void updateState();
    void updateSelection();
    void verify();
    void showVerdict(const Result<AuditVerdict>& verdict);
    void chooseExport();
    void openRestore();
    void undoBatch(qint64 batch);
    void toggleBatch();
    void selectWanted();

    AuditBook m_book;
    const Session& m_session;
    AuditModel* m_model;
    QTableView* m_view;
    AuditDetails* m_details;
    MessageStrip* m_message;
    QSplitter* m_splitter;
    QLineEdit* m_text;
    QComboBox* m_scope;
    QComboBox* m_action;
    QComboBox* m_outcome;
    QComboBox* m_since;
    QTimer* m_typing;
    QLabel* m_empty;
    QLabel* m_count;
    QPushButton* m_verify;
    QPushButton* m_export;
    QPushButton* m_restore;
    QPushButton* m_reload;
    QPushButton* m_toggleBatch;
    QPointer<RestoreDialog> m_restoreDialog;
    QStringList m_nodes; // every address that the deployment has had in this session
    bool m_hasMovingMasters = false; // Sentinel or Cluster: entries may name a former master
    qint64 m_batch = 0; // whose entries are listed; 0: all entries, with one row for each batch
    qint64 m_wantedId = 0; // to be selected when it has come
    int m_fittedWidth = 0; // of the page, when the columns last followed it
};

} // namespace lockscope
