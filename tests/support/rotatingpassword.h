// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/groupfixture.h"
#include "support/testfiles.h"

#include <QTemporaryDir>

#include <cstdio>

namespace lockscope {

/// Simulates a token service: the ACL user `app` on every server of a group, and a command that prints its password.
class RotatingPassword {
public:
    explicit RotatingPassword(GroupFixture& servers)
        : m_servers(servers)
    {
        rotate();
    }

    /// From now on the servers accept only a new token, and the command prints it.
    void rotate()
    {
        setOutput("token-" + QByteArray::number(++m_rotations));
        m_servers.runAll({ "ACL", "SETUSER", "app", "on", "resetpass", '>' + token(), "~*", "&*", "+@all" });
    }
    /// Closes the user's connections, as a service does when their token expires.
    void disconnectClients() { m_servers.runAll({ "CLIENT", "KILL", "USER", "app" }); }
    /// Changes only what the command prints. Empty makes the command fail.
    void setOutput(const QByteArray& output)
    {
        const QString next = m_folder.filePath(QStringLiteral("next"));
        if (!writeFile(next, output)
            || std::rename(qPrintable(next), qPrintable(m_folder.filePath(QStringLiteral("token")))) != 0)
            qFatal("cannot write the token file");
    }
    [[nodiscard]] QByteArray token() const { return "token-" + QByteArray::number(m_rotations); }
    /// For `--password-command`.
    [[nodiscard]] QString commandText() const
    {
        return QStringLiteral("cd '%1' && echo >>runs && cat token").arg(m_folder.path());
    }
    [[nodiscard]] qsizetype runs() const { return fileContents(m_folder.filePath(QStringLiteral("runs"))).size(); }

private:
    GroupFixture& m_servers;
    QTemporaryDir m_folder;
    int m_rotations = 0;
};

} // namespace lockscope
