// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionopener.h"
#include "connections/savedconnections.h"

#include <QDialog>
#include <QPointer>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace lockscope {

class ConnectionFields;
class ConnectionTest;
class EnvironmentStrip;
class FormArea;
class MasterPasswords;
class MessageStrip;
class PasswordWait;
class SecretStore;
class WindowFrame;

/// Adds or changes one saved connection, and tries it out. The password goes to the secret store, or nowhere.
class ConnectionEditor final : public QDialog {
    Q_OBJECT
public:
    /// `secrets` outlives it. A connection without an id is a new one.
    ConnectionEditor(
        const SavedConnection& connection, const QStringList& groups, SecretStore& secrets, QWidget* parent = nullptr);
    ~ConnectionEditor() override;

    void reject() override;

Q_SIGNALS:
    /// To be kept; its password is in the secret store by then. The dialog closes when accept() is called.
    void saveRequested(const lockscope::SavedConnection& connection);

private:
    void build(const QStringList& groups);
    void layOutFields();
    void layOut();
    void wire();
    void showConnection();
    [[nodiscard]] Result<SavedConnection> edited() const;
    void takeSentinelPassword(SavedConnection& connection) const;
    [[nodiscard]] PasswordSource source() const;
    void takePassword(const Secret& password);
    [[nodiscard]] Secret typedPassword() const; ///< empty: none, or it has no place with this source
    void check();
    void showPasswordRows();
    void environmentChosen();
    void save();
    /// Hands over what was typed; masters with passwords of their own whose fields are empty have those that are kept.
    void withPassword(const SavedConnection& connection, UniqueFunction<void(Result<Secret>)> handler);
    void keepSentinelSecret(const SavedConnection& connection);
    void keepSecret(const SavedConnection& connection);
    void writeSecret(const SavedConnection& connection, const Secret& password);
    void showNotKept(const Error& error);
    void beginWait(PasswordSource from);
    void endWait();
    void test();
    void runTest(const ConnectionChoice& choice, const QString& note);

    SavedConnection m_connection;
    QString m_newId; // under which the password of a new one was kept
    SecretStore& m_secrets;
    bool m_hasWrittenSentinelSecret = false;
    bool m_readOnlyTouched = false;

    WindowFrame* m_frame = nullptr;
    EnvironmentStrip* m_strip;
    QLineEdit* m_name;
    QComboBox* m_group;
    QComboBox* m_environment;
    QCheckBox* m_readOnly;
    ConnectionFields* m_fields;
    QComboBox* m_source;
    QLineEdit* m_password;
    MasterPasswords* m_masterPasswords; ///< takes its place where the masters of a quorum do not share one
    QLineEdit* m_command;
    QLabel* m_sourceNote;
    QLineEdit* m_refresh; ///< interval of the password command
    QLineEdit* m_databases;
    QLineEdit* m_matches;
    QFormLayout* m_foot = nullptr;
    QLineEdit* m_note;
    FormArea* m_area; ///< of everything above the message and the buttons
    MessageStrip* m_message;
    PasswordWait* m_wait;
    QPointer<QWidget> m_pressed; // what had the focus when waiting began
    ConnectionTest* m_test;
    QPushButton* m_testButton = nullptr;
    QPushButton* m_saveButton = nullptr;
};

} // namespace lockscope
