// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QLockFile>

#include <chrono>

namespace lockscope {

/// The one way to write a file. What is written goes into a new file in the same folder, which takes the place of the
/// old one when all of it is on the disk: whatever fails, and wherever the program is killed, the old file is there as
/// it was. A symbolic link stays, and the file that it leads to is replaced. An old file keeps its permissions, its
/// owner and its group; a new one has mode 0600. Pipes, devices and the program's own standard output are written in
/// place. Blocks; any thread.
class SaveFile {
public:
    explicit SaveFile(const QString& path);
    ~SaveFile(); ///< without commit() nothing has happened
    Q_DISABLE_COPY(SaveFile)

    /// A failure is told by commit().
    void write(const QByteArray& bytes);
    /// Errors: Storage, with the file's name and the real cause.
    [[nodiscard]] Status commit();

private:
    friend Status canSaveFile(const QString& path);
    void open();
    [[nodiscard]] Status bringToDisk();
    void openInPlace(int descriptor);
    void openBeside();
    void flush();
    void giveUp(int errorNumber);
    void discard();

    const QString m_path;
    QByteArray m_target; ///< where the path leads to
    QByteArray m_beside; ///< the new file; empty: written in place
    QByteArray m_buffer;
    int m_descriptor = -1;
    QString m_cause; ///< of the first failure
    int m_errorNumber = 0;
};

/// An error of the kind Storage for a system call that has failed with this `errno`.
[[nodiscard]] Error storageError(const QString& detail, int errorNumber);
/// Whether the write may succeed once there is room.
[[nodiscard]] inline bool isDiskFull(const Error& error) { return error.specialCase == ErrorCase::DiskFull; }

/// All at once. Errors: as SaveFile::commit().
[[nodiscard]] Status saveFile(const QString& path, const QByteArray& bytes);

/// Whether saveFile() would find place there now: to be asked before something is done that the file shall tell of.
/// Changes nothing. Errors: as SaveFile::commit().
[[nodiscard]] Status canSaveFile(const QString& path);

/// Whether the path leads to this program's standard output or standard error.
[[nodiscard]] bool isOwnStream(const QString& path);

/// Makes the folder of a file of our own, mode 0700, with those above it. Errors: Storage.
[[nodiscard]] Status makeFolderOf(const QString& path);

/// Keeps other Lockscopes from changing a file that is read, changed and saved again; ends with the object.
class FileLock {
public:
    /// `path`: the file itself; the lock is `PATH.lock` beside it.
    explicit FileLock(const QString& path);
    /// Errors: Storage, naming who still keeps it locked after that time.
    [[nodiscard]] Status take(std::chrono::milliseconds patience = std::chrono::seconds(5));
    /// Whether take() has failed because somebody else keeps it: it may work a little later.
    [[nodiscard]] bool isTakenElsewhere() const { return m_lock.error() == QLockFile::LockFailedError; }

private:
    const QString m_path;
    QLockFile m_lock;
};

/// Who holds a lock of the kernel on a file, as databases take them: `sqlite3 (process 4711)`. Empty: nobody, or nobody
/// that can be seen from here.
[[nodiscard]] QString lockHolder(const QString& path);

} // namespace lockscope
