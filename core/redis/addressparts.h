// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace lockscope {

/// An address in the parts in which other programs have it, on its way into a URI. Nothing in it is escaped.
struct AddressParts {
    QString place; ///< host, host:port, a socket's path, or a comma-separated list of Sentinels or cluster nodes
    QString port;
    QString user;
    QString password;
    QString database;
    QString whole; ///< a URI; the other parts are added to it
    QString master; ///< the name that Sentinels know; the place is theirs then
    bool isTls = false;
    bool isCluster = false;
    QStringList options; ///< `NAME=VALUE`, escaped

    void add(const char* name, const QString& value); ///< to the options, unless it is empty
    [[nodiscard]] QString uri() const;

private:
    [[nodiscard]] QString address() const;
};

} // namespace lockscope
