// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionopener.h"
#include "connections/savedconnections.h"

#include <QDialog>
#include <QElapsedTimer>
#include <QPointer>

class QLineEdit;
class QPushButton;
class QTimer;

namespace lockscope {

class ConnectionEditor;
class ConnectionTest;
class ConnectionTree;
class EnvironmentStrip;
class MessageStrip;
class PasswordWait;
class SecretStore;
class WindowFrame;

/// The saved connections: finds, adds, changes, groups, tries out, imports and opens them. Not modal.
class ConnectionsDialog final : public QDialog {
    Q_OBJECT
public:
    /// `file` and `secrets` outlive it.
    ConnectionsDialog(const SavedConnectionsFile& file, SecretStore& secrets, QWidget* parent = nullptr);
    ~ConnectionsDialog() override;

    [[nodiscard]] ConnectionTree* tree() const { return m_tree; }
    [[nodiscard]] ConnectionEditor* editor() const;
    void reload(); ///< reads the file again; a large one in a worker
    /// Opens the import with this file.
    void importFile(const QString& path);

Q_SIGNALS:
    /// `note`: why there is no password; empty where nothing is missing.
    void chosen(const lockscope::ConnectionChoice& choice, const QString& note);
    void saved(); ///< the file of connections was changed
    void otherRequested(); ///< a connection that is not saved

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Removed {
        SavedConnection connection;
        int index = 0;
    };

    void build();
    [[nodiscard]] QLayout* buildSide();
    [[nodiscard]] QLayout* buildBottom();
    void wire();
    void showBook(const Result<SavedConnections>& book);
    void showFaults();
    using Change = SavedConnectionsFile::Change;
    using Afterwards = std::function<void(bool isSaved)>;
    /// Writes a change after the earlier ones, as soon as no other program has locked the file, and shows any error.
    /// A large file is written in a worker, which also runs `change`. Without `change`, the file is only read.
    void change(const Change& change, const Afterwards& then = {});
    void writeChanges();
    void endAttempt(const std::optional<Result<SavedConnections>>& book);
    void endChange(const Result<SavedConnections>& book);
    void add();
    void edit();
    void openEditor(const SavedConnection& connection);
    void duplicate();
    void copySecret(const QString& from, const QString& to);
    void removeSelected();
    void offerUndo(const QList<Removed>& removed);
    void undo();
    void forgetRemoved();
    void move(const QStringList& ids, const QString& group, const QString& before);
    void shift(int by);
    void openSelected();
    void test();
    void chooseImport();
    void endImport(const QList<SavedConnection>& connections, const QString& note, bool isSaved);
    void setAside();
    void updateButtons();
    [[nodiscard]] const SavedConnection* current() const;

    const SavedConnectionsFile& m_file;
    SecretStore& m_secrets;
    SavedConnections m_book;
    QList<std::pair<Change, Afterwards>> m_changes; // not written yet, in their order
    bool m_isInWorker = false; // the first of m_changes
    bool m_addsMany = false; // one of m_changes makes the file large
    QElapsedTimer m_waited; // for another program; invalid: not waiting
    QList<Removed> m_removed; // in the order of the book; what undo puts back

    WindowFrame* m_frame = nullptr;
    EnvironmentStrip* m_strip;
    QLineEdit* m_search;
    ConnectionTree* m_tree;
    MessageStrip* m_fault; // of the file
    QPushButton* m_asideButton = nullptr;
    MessageStrip* m_notice;
    PasswordWait* m_wait;
    QPushButton* m_undoButton = nullptr;
    ConnectionTest* m_test;
    QTimer* m_retry; // writes m_changes
    QPushButton* m_edit = nullptr;
    QPushButton* m_duplicate = nullptr;
    QPushButton* m_delete = nullptr;
    QPushButton* m_testButton = nullptr;
    QPushButton* m_open = nullptr;
    QPointer<ConnectionEditor> m_editor;
};

} // namespace lockscope
