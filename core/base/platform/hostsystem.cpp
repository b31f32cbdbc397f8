// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/hostsystem.h"

#include <QDir>
#include <QStandardPaths>

namespace lockscope {

namespace {

QString userFolder(HostSystem conventions, QStandardPaths::StandardLocation location, const char* variable)
{
    QString parent = QStandardPaths::writableLocation(location);
    // On macOS, Qt ignores the variables and puts configuration into Library/Preferences, which is for property lists.
    if (conventions == HostSystem::MacOs) {
        parent = qEnvironmentVariable(variable);
        if (!QDir::isAbsolutePath(parent))
            parent = QDir::homePath() + QStringLiteral("/Library/Application Support");
    }
    return parent + QStringLiteral("/lockscope");
}

} // namespace

QString configFolder(HostSystem conventions)
{
    return userFolder(conventions, QStandardPaths::GenericConfigLocation, "XDG_CONFIG_HOME");
}

QString dataFolder(HostSystem conventions)
{
    return userFolder(conventions, QStandardPaths::GenericDataLocation, "XDG_DATA_HOME");
}

} // namespace lockscope
