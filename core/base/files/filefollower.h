// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFileSystemWatcher>
#include <QObject>
#include <QTimer>

namespace lockscope {

/// Says when a file has changed, came or went, also where programs replace it, write it in several steps, or its folder
/// is not there yet.
class FileFollower final : public QObject {
    Q_OBJECT
public:
    explicit FileFollower(QString path, QObject* parent = nullptr);

Q_SIGNALS:
    void changed(); ///< or something else in its folder did

private:
    void watchAnew();

    const QString m_path;
    QFileSystemWatcher m_watcher;
    QTimer m_settle;
};

} // namespace lockscope
