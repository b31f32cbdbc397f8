// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/settings.h"
#include "connections/savedconnections.h"
#include "shell/shellwindow.h"
#include "ui/memorysecretstore.h"

#include <QTemporaryDir>

namespace lockscope {

/// Most tests address a lock by its row, so their window has the All view unless `settings` say something about it.
inline Settings& withAllView(Settings& settings)
{
    if (settings.bytes(Setting::Panels).isEmpty())
        settings.setValue(Setting::Panels, QByteArray(R"({"view":"all"})"));
    return settings;
}

/// A visible shell of 1280×800 with one unconnected tab. Its saved connections are in a temporary folder.
struct TabInShell {
    TabInShell(DeploymentFactory factory, Settings& settings, const DeploymentTab::Options& options = {})
        : shell({ std::move(factory), withAllView(settings), book, secrets, options })
        , window(*shell.openTab())
    {
        shell.resize(1280, 800);
        shell.show();
    }

    QTemporaryDir bookFolder;
    SavedConnectionsFile book { bookFolder.filePath(QStringLiteral("connections.json")) };
    MemorySecretStore secrets;
    ShellWindow shell;
    DeploymentTab& window; ///< invalid once the tab has been closed
};

} // namespace lockscope
