// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "connections/connectionchoice.h"
#include "connections/locklink.h"
#include "connections/savedconnections.h"
#include "watch/watchoptions.h"

#include <QStringList>

#include <optional>

namespace lockscope {

/// What the command line of `lockscope` says. A value.
struct GuiOptions {
    ConnectionChoice choice;
    std::optional<SavedConnection> saved; ///< by --connection; its URIs are in `choice`, too
    QList<SavedConnection> deployments; ///< by --deployment, each once; then no server is addressed otherwise
    std::optional<LockLink> link; ///< lockscope://…; then no server is addressed otherwise
    bool isAddressed = false; ///< a server is named, or an option configures the default server
    std::optional<ThemeMode> theme; ///< nothing: as remembered
    QString familiesFile; ///< empty: the standard one
    QString screenshotFile; ///< empty: an ordinary run
    QString recording; ///< to be opened in place of a server; empty: none
    bool environmentGiven = false; ///< by --environment: nobody else has a say then
    bool enableNotifications = false; ///< consent given beforehand
    bool listenGiven = false; ///< else as remembered
    int verifyRate = 0; ///< keys a second; 0: as remembered
    Pace pace = Pace::Auto;
    Milliseconds timeout { 5000 };
    bool timeoutGiven = false; ///< else longer through kubectl
    /// `--help` or `--version` was asked for: print this and exit.
    QString message;
};

/// Reads `arguments` (the program's name first) with these environment values. Errors: Usage, Storage (the password
/// file), NotSupported; they never quote a secret.
[[nodiscard]] Result<GuiOptions> parseGuiOptions(
    const QStringList& arguments, const QByteArray& environmentUri, const QByteArray& environmentPassword);

} // namespace lockscope
