// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionimport.h"

#include <QDialog>
#include <QSet>

class QCheckBox;
class QPushButton;
class QTreeWidget;

namespace lockscope {

class MessageStrip;
class SecretStore;

/// Whether parsing this file of connections takes longer than a frame, so that a worker has to do it.
[[nodiscard]] bool isLargeConnectionFile(const QString& path);

/// Shows what another program's export holds before anything is taken over: what is new, what is here already, what
/// cannot be taken over.
class ImportDialog final : public QDialog {
    Q_OBJECT
public:
    /// `secrets` outlives it.
    ImportDialog(const QString& file, const SavedConnections& book, SecretStore& secrets, QWidget* parent = nullptr);

Q_SIGNALS:
    /// At least one; their passwords are in the secret store, or `note` says why not.
    void imported(const QList<lockscope::SavedConnection>& connections, const QString& note);

protected:
    /// Passwords that were kept for connections that nobody takes over do not stay.
    void reject() override;

private:
    void read(const QString& file, const SavedConnections& book);
    void showImport(Result<ConnectionImport> import, const QSet<QStringList>& savedUris);
    void addRow(const ImportedConnection& imported, const QSet<QStringList>& savedUris, int index);
    void updateButton();
    void take();
    void keepNext(QList<SavedConnection> connections, int index);

    SecretStore& m_secrets;
    ConnectionImport m_import;
    QList<Secret>
        m_pending; // two per connection, the master's and the Sentinels': passwords of what is being taken over
    QStringList m_kept; // ids of connections whose password went to the secret service
    QString m_note;
    MessageStrip* m_message;
    QTreeWidget* m_list;
    QCheckBox* m_withPasswords;
    QPushButton* m_take = nullptr;
};

} // namespace lockscope
