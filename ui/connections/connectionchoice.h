// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "locks/status/databasechoice.h"
#include "locks/status/listenmode.h"
#include "redis/connectionuri.h"
#include "redis/environment.h"

#include <QList>

#include <functional>
#include <memory>

namespace lockscope {

class Deployment;

/// What the operator chose to connect to. A value.
struct ConnectionChoice {
    ConnectionSpec spec;
    bool readOnly = false;
    QList<QByteArray> matches; ///< globs of keys that count as locks; empty: what a family recognises
    ListenChoice listen = ListenChoice::Auto;
    Environment environment = Environment::Unspecified;
    QList<ConnectionSpec> furtherMasters {}; ///< with `spec` they are the independent masters of one quorum group
    DatabaseChoice databases {}; ///< none: the one of the URI
    QString savedName {}; ///< `NAME` or `GROUP/NAME` of the saved connection; empty: not saved
    QString recorder {}; ///< the address of a shared recorder; empty: none
    bool namesDatabase = false; ///< the user typed the database, which `spec` cannot tell for database 0

    [[nodiscard]] bool hasChosenDatabase() const
    {
        return namesDatabase || spec.database != 0 || databases != DatabaseChoice();
    }

    /// All of them, `spec` first.
    [[nodiscard]] QList<ConnectionSpec> masters() const { return QList<ConnectionSpec> { spec } + furtherMasters; }
};

/// Makes the deployment for a choice; not yet started.
using DeploymentFactory = std::function<Result<std::unique_ptr<Deployment>>(const ConnectionChoice&)>;

} // namespace lockscope
