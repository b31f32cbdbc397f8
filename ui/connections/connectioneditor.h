// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionopener.h"
#include "connections/savedconnections.h"

#include <QDialog>
#include <QPointer>

class QCheckBox;
class QComboBox;
class QDialogButtonBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace lockscope {

class ConnectionFields;
class ConnectionTest;
class EnvironmentStrip;
class FormArea;
class FormSecrets;
class MasterPasswords;
class MessageStrip;
class PasswordWait;
class SecretStore;
class WindowFrame;

/// The connection form: connects to a server, or adds or changes a saved connection, and tests it. The password goes to
/// the secret store, or nowhere.
class ConnectionEditor final : public QDialog {
    Q_OBJECT
public:
    /// `secrets` outlives it. A connection without an id is a new one.
    ConnectionEditor(
        const SavedConnection& connection, const QStringList& groups, SecretStore& secrets, QWidget* parent = nullptr);

    struct ConnectOptions {
        QStringList recentUris;
        bool isAlwaysReadOnly = false; ///< the program was started with --read-only
        bool canSave = false;
        /// The remembered environment of these servers; may be empty.
        std::function<Environment(const QList<ConnectionSpec>&)> environmentOf {};
    };
    /// Adds a Connect button. Enter connects, and also saves the connection if it has a name.
    void offerConnect(const ConnectOptions& options);
    /// After saveRequested() has succeeded: connects to what was saved.
    void connectToSaved(const SavedConnection& connection);
    /// After saveRequested() has failed. The form keeps its values.
    void showSaveError(const Error& error);

    void reject() override;

Q_SIGNALS:
    /// To be kept; its password is in the secret store by then. The dialog closes when accept() is called.
    void saveRequested(const lockscope::SavedConnection& connection);
    /// The dialog has closed. `note`: why the password is missing; empty if it is not.
    void connectRequested(const lockscope::ConnectionChoice& choice, const QString& note);

protected:
    void keyPressEvent(QKeyEvent* event) override; ///< Esc warns once before it discards typed text

private:
    void build(const QStringList& groups);
    void layOutFields();
    [[nodiscard]] QWidget* layOutAdvanced();
    void unfoldIfUsed();
    void layOut();
    void wire();
    void wireSecrets();
    void showConnection();
    void buildScope();
    [[nodiscard]] Result<SavedConnection> described() const; ///< the name may be empty
    [[nodiscard]] Result<SavedConnection> edited() const; ///< ready to be saved
    [[nodiscard]] PasswordSource source() const;
    void takePassword(const Secret& password);
    [[nodiscard]] Secret typedPassword() const; ///< empty: none, or it has no place with this source
    void check();
    void showPasswordRows();
    void environmentChosen();
    void save();
    void beginWait(PasswordSource from);
    void endWait();
    /// Completes `connection` with its passwords: the typed ones, or else those of its password source.
    void resolve(SavedConnection connection, const std::function<void(const OpenedConnection&)>& handler);
    void connectTo(const SavedConnection& connection);
    void recallEnvironment();
    void test();
    void runTest(const ConnectionChoice& choice, const QString& note);

    SavedConnection m_connection;
    FormSecrets* m_secrets;
    bool m_hasWarnedOfEscape = false;
    bool m_readOnlyTouched = false;
    bool m_isEnvironmentChosen = false; ///< by the user, in this form
    std::function<Environment(const QList<ConnectionSpec>&)> m_environmentOf;
    QStringList m_recalledUris; ///< the servers whose remembered environment was last applied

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
    QLabel* m_matchesNote;
    QComboBox* m_listen;
    QLineEdit* m_recorder;
    QFormLayout* m_foot = nullptr;
    QLabel* m_passwordLabel = nullptr;
    QToolButton* m_more = nullptr; ///< unfolds the advanced options
    bool m_hadAdvancedValues = false;
    QLineEdit* m_note;
    FormArea* m_area; ///< of everything above the message and the buttons
    MessageStrip* m_message;
    PasswordWait* m_wait;
    QPointer<QWidget> m_pressed; // what had the focus when waiting began
    ConnectionTest* m_test;
    QDialogButtonBox* m_buttons = nullptr;
    QPushButton* m_connectButton = nullptr; ///< null without offerConnect()
    QPushButton* m_testButton = nullptr;
    QPushButton* m_saveButton = nullptr;
};

} // namespace lockscope
