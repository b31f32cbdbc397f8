// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "base/secret.h"

#include <QWidget>

class QLabel;
class QLineEdit;

namespace lockscope {

/// Asks for the credentials that a server requires or has rejected. The password stays only in its field, until the
/// user submits it. GUI thread.
class PasswordForm final : public QWidget {
    Q_OBJECT

public:
    /// It starts hidden, and its owner shows it.
    explicit PasswordForm(QWidget* parent = nullptr);

    /// `error` is of the kind Authentication. `user` is empty for the default user.
    void ask(const Error& error, const QString& user);

Q_SIGNALS:
    void given(const QString& user, const lockscope::Secret& password);

protected:
    void changeEvent(QEvent* event) override;

private:
    void showError();
    void submit();

    QLabel* m_heading;
    QLabel* m_server;
    QLineEdit* m_user;
    QLineEdit* m_password;
    QLabel* m_reason;
    Error m_error;
    bool m_isDefaultUser = true;
};

} // namespace lockscope
