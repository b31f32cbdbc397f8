// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionchoice.h"

#include <QDialog>

#include <functional>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace lockscope {

class MessageStrip;

/// Asks what to connect to. Says what is wrong with a URI while it is typed; a password in it is hidden from the
/// history.
class ConnectDialog final : public QDialog {
    Q_OBJECT
public:
    /// `alwaysReadOnly`: the program was started so; the box is then fixed.
    ConnectDialog(
        const QStringList& recentUris, const ConnectionChoice& current, bool alwaysReadOnly, QWidget* parent = nullptr);
    /// What is remembered of servers; asked whenever the URI names others.
    void setEnvironments(std::function<Environment(const QList<ConnectionSpec>&)> environmentOf);

Q_SIGNALS:
    void chosen(const lockscope::ConnectionChoice& choice);

private:
    /// Everything but what is not said in words that can be wrong.
    [[nodiscard]] Result<ConnectionChoice> choice() const;
    void check();
    void showNote(QLabel* note, const QString& text);
    void choose();
    void addSentinelRows();
    void buildEnvironment(Environment environment);
    void recallEnvironment(const QList<ConnectionSpec>& masters);
    [[nodiscard]] Environment environment() const;

    QComboBox* m_uri;
    QLineEdit* m_password;
    QLineEdit* m_sentinelUser;
    QLineEdit* m_sentinelPassword;
    QLineEdit* m_databases;
    QLineEdit* m_matches;
    QLabel* m_uriNote; // how what stands above was understood
    QLabel* m_matchesNote; // the same
    QFormLayout* m_form = nullptr;
    QComboBox* m_listen;
    QCheckBox* m_readOnly;
    QComboBox* m_environment;
    QLabel* m_environmentNote;
    std::function<Environment(const QList<ConnectionSpec>&)> m_environmentOf;
    QString m_environmentUris; // that the shown environment belongs to
    MessageStrip* m_message;
    QPushButton* m_connect;
};

} // namespace lockscope
