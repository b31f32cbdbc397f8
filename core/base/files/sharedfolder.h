// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QFileInfo>

namespace lockscope {

/// A folder that is installed with the running program, such as `hooks` or `adapters`; empty if it does not exist.
/// Reads the file system. Any thread.
[[nodiscard]] inline QString sharedFolder(QStringView name)
{
    const QFileInfo folder(QCoreApplication::applicationDirPath() + u"/../share/lockscope/" + name.toString());
    return folder.isDir() ? folder.canonicalFilePath() : QString();
}

} // namespace lockscope
