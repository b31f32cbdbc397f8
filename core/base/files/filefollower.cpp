// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/filefollower.h"

#include <QDir>
#include <QFileInfo>

namespace lockscope {

FileFollower::FileFollower(QString path, QObject* parent)
    : QObject(parent)
    , m_path(std::move(path))
{
    constexpr std::chrono::milliseconds settleTime { 150 };
    m_settle.setSingleShot(true);
    m_settle.setInterval(settleTime);
    connect(&m_settle, &QTimer::timeout, this, [this] {
        watchAnew();
        Q_EMIT changed();
    });
    const auto settle = [this] { m_settle.start(); };
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, this, settle);
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, settle);
    watchAnew();
}

// A file that is replaced, or not there yet, is seen by its folder; a folder that is not there yet by one above it.
void FileFollower::watchAnew()
{
    QStringList wanted;
    if (QFileInfo::exists(m_path))
        wanted += m_path;
    QDir folder = QFileInfo(m_path).absoluteDir();
    while (!folder.exists() && !folder.isRoot())
        folder = QFileInfo(folder.absolutePath()).absoluteDir();
    wanted += folder.absolutePath();
    const QStringList watched = m_watcher.files() + m_watcher.directories();
    for (const QString& path : watched) {
        if (!wanted.contains(path))
            m_watcher.removePath(path);
    }
    for (const QString& path : std::as_const(wanted)) {
        if (!watched.contains(path))
            m_watcher.addPath(path);
    }
}

} // namespace lockscope

#include "moc_filefollower.cpp"
