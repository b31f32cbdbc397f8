// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "redis/connectionuri.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace lockscope {

class KubeFields;

/// The way to the server as a URI line and as fields, kept in step both ways. A password in a pasted URI goes over to
/// whoever listens, and leaves the line.
class ConnectionFields final : public QWidget {
    Q_OBJECT
public:
    explicit ConnectionFields(QWidget* parent = nullptr);

    /// The fields that few people need. The owner places this widget and folds it away.
    [[nodiscard]] QWidget* advanced() const { return m_advanced; }
    [[nodiscard]] bool hasAdvancedValues() const; ///< one of these fields is not at its default
    /// Places the owner's password fields beside and below the User field.
    void placePasswords(QLayout* beside, QWidget* below);

    void setSpecs(const QList<ConnectionSpec>& specs);
    /// What line and fields say, without passwords. Errors: Usage, as the URI parser words it.
    [[nodiscard]] Result<QList<ConnectionSpec>> specs() const;
    /// Adds a menu of these addresses to the URI line, and gives the line the focus.
    void offerRecentUris(const QStringList& uris);
    /// Shows that the secret service has a Sentinel password for this connection.
    void setSentinelPasswordStored();
    /// Whether the connection is to Sentinels that have their own credentials.
    [[nodiscard]] bool hasSentinelCredentials() const;
    /// As typed or pasted; empty unless hasSentinelCredentials().
    [[nodiscard]] Secret sentinelPassword() const;

Q_SIGNALS:
    void changed();
    void passwordPasted(const lockscope::Secret& password); ///< of a quorum as joinPasswords() makes it

private:
    enum class Way : quint8 { Server, Socket, Sentinel, Cluster, Quorum, Sandbox };

    void build();
    void addSentinelRows();
    void addAdvancedRows();
    void addFile(QFormLayout* form, const QString& label, QLineEdit*& edit, const QString& title);
    void readUri(const QString& text);
    void spreadPasted(const QString& text);
    void tidyUri();
    void showFields();
    void showRows();
    void readFields();
    [[nodiscard]] Way way() const;
    [[nodiscard]] QString nodesText() const;
    [[nodiscard]] Result<QList<ConnectionSpec>> throughKube(QList<ConnectionSpec> specs) const;
    [[nodiscard]] QString viaOf(const Endpoint& endpoint) const;
    [[nodiscard]] QString userOf(const Endpoint& endpoint) const;
    [[nodiscard]] Result<QList<Endpoint>> nodes() const;
    [[nodiscard]] Status checkFields();

    QList<ConnectionSpec> m_specs; // the last good reading
    Error m_error; // of what stands there now
    bool m_isGood = false;
    bool m_updating = false;
    bool m_sshGiven = false; // typed since the fields were filled
    bool m_userGiven = false; // the same

    QFormLayout* m_form;
    QWidget* m_advanced;
    QFormLayout* m_advancedForm;
    QLineEdit* m_uri;
    QComboBox* m_way;
    QLineEdit* m_host;
    QSpinBox* m_port;
    QWidget* m_hostRow = nullptr;
    QLineEdit* m_path;
    QWidget* m_pathRow = nullptr;
    QLineEdit* m_nodes;
    QLineEdit* m_master;
    QCheckBox* m_sentinelLogin;
    QLineEdit* m_sentinelUser;
    QLineEdit* m_sentinelPassword;
    QSpinBox* m_database;
    QLineEdit* m_user;
    QWidget* m_userRow = nullptr;
    QCheckBox* m_scan;
    QLineEdit* m_ssh;
    QLabel* m_sshNote;
    KubeFields* m_kube = nullptr;
    QCheckBox* m_tls;
    QLineEdit* m_caFile = nullptr;
    QLineEdit* m_certFile = nullptr;
    QLineEdit* m_keyFile = nullptr;
    QLineEdit* m_serverName;
    QCheckBox* m_insecure;
    QList<QWidget*> m_tlsRows;
};

} // namespace lockscope
