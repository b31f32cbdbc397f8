// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <optional>

namespace lockscope {

// Any thread. None of these functions opens the file, because closing a descriptor would drop the POSIX locks that
// SQLite holds on the file in this process.

/// Frees the disk space of a byte range, which then reads as zeros. Does nothing where that is not supported.
void punchHole(int descriptor, qint64 offset, qint64 length);

/// An opaque value that changes with the file's size and modification time. Empty if the file is missing.
[[nodiscard]] QByteArray fileChangeStamp(const QString& path);

/// A process that holds a lock on a file.
struct FileLocker {
    qint64 process = 0;
    QString program; ///< `?` if unknown
};
/// Another process that has locked the file with flock() or fcntl(). No value if there is none, or if the system does
/// not report it.
[[nodiscard]] std::optional<FileLocker> fileLocker(const QString& path);

} // namespace lockscope
