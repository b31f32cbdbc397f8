// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"

#include "base/platform/filesystem.h"
#include "base/platform/processtree.h"
#include "base/randomtoken.h"
#include "base/text/processname.h"

#include <QCoreApplication>
#include <QFile>
#include <QSysInfo>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstring>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace lockscope {

namespace {

constexpr qsizetype bufferSize = 64 * 1024;
constexpr mode_t ownerOnly = 0600;
constexpr int mostLinks = 40; // as Linux has it

/// Carries tr() for the texts of this file that people read.
struct SavingText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::SaveFile)
};

QByteArray folderOf(const QByteArray& file)
{
    const qsizetype slash = file.lastIndexOf('/');
    return slash < 0 ? QByteArray(".") : file.first(std::max<qsizetype>(slash, 1));
}

bool mayAccess(const QByteArray& path, int how)
{
    return ::faccessat(AT_FDCWD, path.constData(), how, AT_EACCESS) == 0;
}

/// Where a path leads, though there may be nothing yet. Empty, with ELOOP: nowhere.
QByteArray targetOf(QByteArray path)
{
    for (int i = 0; i < mostLinks; ++i) {
        std::array<char, PATH_MAX> buffer {};
        const ssize_t size = ::readlink(path.constData(), buffer.data(), buffer.size());
        if (size < 0)
            return path;
        const QByteArray next(buffer.data(), size);
        path = next.startsWith('/') ? next : folderOf(path) + '/' + next;
    }
    errno = ELOOP;
    return {};
}

/// Why a file may not be replaced, which the error number alone does not tell.
QString whoseText(const QByteArray& target)
{
    struct stat found { };
    const QByteArray folder = folderOf(target);
    if (::stat(target.constData(), &found) == 0 && !mayAccess(target, W_OK)) {
        if (found.st_uid != ::geteuid())
            return SavingText::tr("the file belongs to %1, and you do not have permission to change it")
                .arg(accountName(found.st_uid));
        return SavingText::tr("the file is write-protected");
    }
    if (::stat(folder.constData(), &found) == 0 && !mayAccess(folder, W_OK | X_OK)) {
        if (found.st_uid != ::geteuid())
            return SavingText::tr("the folder belongs to %1, and you do not have permission to write there")
                .arg(accountName(found.st_uid));
        return SavingText::tr("the folder is read-only");
    }
    return SavingText::tr("the operating system does not allow the file to be replaced");
}

QString causeText(int errorNumber, const QByteArray& target)
{
    switch (errorNumber) {
    case ENOSPC:
        return SavingText::tr("no space is left on the disk");
    case EDQUOT:
        return SavingText::tr("your disk quota has been exceeded");
    case EFBIG:
        return SavingText::tr("the file size limit (ulimit -f) was reached, so no more data can be written");
    case EROFS:
        return SavingText::tr("the file system is read-only");
    case EACCES:
    case EPERM:
        return whoseText(target);
    case ENOENT:
    case ENOTDIR:
        return SavingText::tr("the folder %1 does not exist").arg(QFile::decodeName(folderOf(target)));
    case EISDIR:
        return SavingText::tr("the path is a folder");
    case EBUSY:
        return SavingText::tr("the file is a mount point and cannot be replaced; mount its folder instead");
    case ELOOP:
        return SavingText::tr("the path is a symbolic link that points to itself");
    default:
        return QString::fromLocal8Bit(std::strerror(errorNumber)); // NOLINT(concurrency-mt-unsafe): glibc's is safe
    }
}

/// The program's own standard output or error, where the path leads to it; else -1. Replacing that file would take away
/// what was printed into it.
int ownStream(const struct stat& file)
{
    for (const int stream : { STDOUT_FILENO, STDERR_FILENO }) {
        struct stat found { };
        if (::fstat(stream, &found) == 0 && found.st_dev == file.st_dev && found.st_ino == file.st_ino)
            return stream;
    }
    return -1;
}

/// Whether the process that wrote the lock file ran on this host, and has ended.
bool isLockAbandoned(const QLockFile& lock)
{
    qint64 process = 0;
    QString host;
    QString program;
    return lock.getLockInfo(&process, &host, &program) && host == QSysInfo::machineHostName()
        && processState(process).letter == 0;
}

} // namespace

Error storageError(const QString& detail, int errorNumber)
{
    Error error = makeError(ErrorKind::Storage, detail);
    if (errorNumber == ENOSPC || errorNumber == EDQUOT || errorNumber == EFBIG)
        error.specialCase = ErrorCase::DiskFull;
    return error;
}

bool isOwnStream(const QString& path)
{
    struct stat found { };
    return ::stat(QFile::encodeName(path).constData(), &found) == 0 && ownStream(found) >= 0;
}

SaveFile::SaveFile(const QString& path)
    : m_path(path)
{
    open();
}

SaveFile::~SaveFile() { discard(); }

void SaveFile::open()
{
    const QByteArray path = QFile::encodeName(m_path);
    m_target = targetOf(path);
    struct stat found { };
    // Through the path itself: what /dev/stdout leads to may have no name of its own.
    const bool exists = ::stat(path.constData(), &found) == 0;
    if (path.isEmpty())
        return giveUp(ENOENT);
    if (!exists && errno != ENOENT)
        return giveUp(errno);
    if (exists && S_ISDIR(found.st_mode))
        return giveUp(EISDIR);
    if (const int stream = exists ? ownStream(found) : -1; stream >= 0)
        return openInPlace(::fcntl(stream, F_DUPFD_CLOEXEC, 0));
    if (exists && !S_ISREG(found.st_mode))
        return openInPlace(::open(path.constData(), O_WRONLY | O_CLOEXEC | O_NOCTTY));
    if (exists && !mayAccess(path, W_OK))
        return giveUp(errno);
    openBeside();
    if (m_descriptor < 0 || !exists)
        return;
    // Whose group it is not may not read it either, should the group not be ours to give.
    const bool isKept = ::fchown(m_descriptor, found.st_uid, found.st_gid) == 0
        || ::fchown(m_descriptor, uid_t(-1), found.st_gid) == 0;
    const mode_t mode = found.st_mode & 0777;
    if (::fchmod(m_descriptor, isKept ? mode : mode & ~mode_t(0070)) != 0)
        giveUp(errno);
}

void SaveFile::openInPlace(int descriptor)
{
    if (descriptor < 0)
        return giveUp(errno);
    m_descriptor = descriptor;
}

void SaveFile::openBeside()
{
    const QByteArray name = m_target.sliced(m_target.lastIndexOf('/') + 1).left(NAME_MAX - 20);
    do {
        m_beside = folderOf(m_target) + "/." + name + '.' + randomToken().left(12);
        m_descriptor = ::open(m_beside.constData(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, ownerOnly);
    } while (m_descriptor < 0 && errno == EEXIST);
    if (m_descriptor < 0) {
        m_beside.clear();
        giveUp(errno);
    }
}

void SaveFile::write(const QByteArray& bytes)
{
    if (!m_cause.isEmpty())
        return;
    m_buffer.append(bytes);
    if (m_buffer.size() >= bufferSize)
        flush();
}

void SaveFile::flush()
{
    QByteArrayView rest = m_buffer;
    while (!rest.isEmpty()) {
        const ssize_t written = ::write(m_descriptor, rest.data(), size_t(rest.size()));
        if (written < 0 && errno == EINTR)
            continue;
        if (written < 0)
            return giveUp(errno);
        rest = rest.sliced(written);
    }
    m_buffer.clear();
}

Status SaveFile::bringToDisk()
{
    if (m_cause.isEmpty())
        flush();
    // Some disks say only now that they are full. Pipes and devices have nothing to bring to a disk.
    if (m_cause.isEmpty() && !m_beside.isEmpty() && ::fsync(m_descriptor) != 0 && errno != EINVAL)
        giveUp(errno);
    if (m_cause.isEmpty() && ::close(std::exchange(m_descriptor, -1)) != 0 && errno != EINTR)
        giveUp(errno);
    return m_cause.isEmpty() ? Status() : fail(storageError(m_path + QStringLiteral(": ") + m_cause, m_errorNumber));
}

Status SaveFile::commit()
{
    if (const Status brought = bringToDisk(); !brought || m_beside.isEmpty())
        return brought;
    if (::rename(m_beside.constData(), m_target.constData()) != 0) {
        giveUp(errno);
        return fail(storageError(m_path + QStringLiteral(": ") + m_cause, m_errorNumber));
    }
    m_beside.clear();
    // The new name outlives a power cut as well; where the folder cannot be asked for that, the file is whole anyway.
    if (const int folder = ::open(folderOf(m_target).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC); folder >= 0) {
        ::fsync(folder);
        ::close(folder);
    }
    return {};
}

void SaveFile::giveUp(int errorNumber)
{
    m_errorNumber = errorNumber;
    m_cause = causeText(errorNumber, m_target);
    discard();
}

void SaveFile::discard()
{
    if (m_descriptor >= 0)
        ::close(std::exchange(m_descriptor, -1));
    if (!m_beside.isEmpty())
        ::unlink(std::exchange(m_beside, {}).constData());
    m_buffer.clear();
}

Status saveFile(const QString& path, const QByteArray& bytes)
{
    SaveFile file(path);
    file.write(bytes);
    return file.commit();
}

Status canSaveFile(const QString& path)
{
    struct stat found { };
    if (::stat(QFile::encodeName(path).constData(), &found) == 0 && !S_ISREG(found.st_mode) && !S_ISDIR(found.st_mode))
        return {}; // a pipe or a device has place, and what is tried would be read at its other end
    SaveFile file(path);
    if (!file.m_beside.isEmpty())
        file.write("\n"); // a disk may have place for a name alone
    return file.bringToDisk();
}

Status makeFolderOf(const QString& path)
{
    const QByteArray folder = folderOf(QFile::encodeName(path));
    for (qsizetype end = 1; end <= folder.size(); ++end) {
        if (end < folder.size() && folder[end] != '/')
            continue;
        const QByteArray part = folder.first(end);
        struct stat found { };
        if (::stat(part.constData(), &found) == 0 || ::mkdir(part.constData(), 0700) == 0 || errno == EEXIST)
            continue;
        const int errorNumber = errno;
        return fail(
            storageError(QFile::decodeName(part) + QStringLiteral(": ") + causeText(errorNumber, part), errorNumber));
    }
    return {};
}

FileLock::FileLock(const QString& path)
    : m_path(path)
    , m_lock(path + QStringLiteral(".lock"))
{
}

Status FileLock::take(std::chrono::milliseconds patience)
{
    if (m_lock.tryLock(int(patience.count())))
        return {};

    // QLockFile needs a second lock file to remove the one of a killed process. It never removes one that is in use.
    if (isTakenElsewhere() && isLockAbandoned(m_lock) && m_lock.removeStaleLockFile() && m_lock.tryLock(0))
        return {};

    qint64 process = 0;
    QString host;
    QString program;
    if (m_lock.error() == QLockFile::LockFailedError) {
        if (!m_lock.getLockInfo(&process, &host, &program))
            return fail(ErrorKind::Storage,
                m_path + QStringLiteral(": ") + SavingText::tr("the file is locked by another program"));
        return fail(ErrorKind::Storage,
            m_path + QStringLiteral(": ")
                + SavingText::tr("the file is locked by %1 (process %2 on %3)")
                      .arg(program, QString::number(process), host));
    }
    // A lock needs place on the disk, too.
    if (const Status possible = canSaveFile(m_path); !possible)
        return possible;
    return fail(ErrorKind::Storage, m_path + QStringLiteral(": ") + SavingText::tr("the file cannot be locked"));
}

QString lockHolder(const QString& path)
{
    const std::optional<FileLocker> locker = fileLocker(path);
    return locker ? SavingText::tr("%1 (process %2)").arg(locker->program, QString::number(locker->process))
                  : QString();
}

} // namespace lockscope
