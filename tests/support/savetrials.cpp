// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/savetrials.h"

#include "errors/errortext.h"
#include "support/testfiles.h"

#include <QFile>

#include <csignal>

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace lockscope {

namespace {

constexpr rlim_t killingLimit = 256; // a lock has place, and the beginning of the file

void limitFiles(rlim_t bytes)
{
    rlimit limit {};
    ::getrlimit(RLIMIT_FSIZE, &limit);
    limit.rlim_cur = std::min(bytes, limit.rlim_max);
    ::setrlimit(RLIMIT_FSIZE, &limit);
}

/// A child that the kernel ends in the middle of a write.
bool isKilledWhileSaving(const QString& path, const Saving& save)
{
    const pid_t child = ::fork();
    if (child == 0) {
        constexpr rlimit noCore { 0, 0 };
        ::setrlimit(RLIMIT_CORE, &noCore);
        std::signal(SIGXFSZ, SIG_DFL);
        limitFiles(killingLimit);
        const bool isSaved = save(path).has_value();
        ::_exit(isSaved ? 0 : 1);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    return WIFSIGNALED(status) && WTERMSIG(status) == SIGXFSZ;
}

} // namespace

SmallDisk::SmallDisk()
{
#ifdef __linux__
    m_isMounted
        = ::mount("tmpfs", QFile::encodeName(m_folder.path()).constData(), "tmpfs", 0, "size=64k,mode=0700") == 0;
#endif
}

SmallDisk::~SmallDisk() { release(); }

void SmallDisk::release()
{
    const QByteArray folder = QFile::encodeName(m_folder.path());
    if (m_isLimited)
        limitFiles(RLIM_INFINITY);
#ifdef __linux__
    if (m_isMounted)
        ::umount2(folder.constData(), MNT_DETACH);
#endif
    if (!m_isMounted)
        ::chmod(folder.constData(), 0700);
}

void SmallDisk::fill()
{
    if (!m_isMounted) {
        std::signal(SIGXFSZ, SIG_IGN);
        m_isLimited = true;
        return limitFiles(0);
    }
    const int filling
        = ::open(QFile::encodeName(path(QStringLiteral("filling"))).constData(), O_WRONLY | O_CREAT, 0600);
    const QByteArray block(4096, '.');
    while (::write(filling, block.constData(), size_t(block.size())) > 0) { }
    ::close(filling);
}

bool SmallDisk::makeReadOnly()
{
    const QByteArray folder = QFile::encodeName(m_folder.path());
#ifdef __linux__
    if (m_isMounted)
        return ::mount("tmpfs", folder.constData(), "tmpfs", MS_REMOUNT | MS_RDONLY, "size=64k") == 0;
#endif
    return ::geteuid() != 0 && ::chmod(folder.constData(), 0500) == 0;
}

QString diskFault(const QString& name, const QByteArray& old, const Saving& save)
{
    const auto faultOf = [&](const SmallDisk& disk, const Status& saved, const QString& cause) {
        if (fileContents(disk.path(name)) != old)
            return QStringLiteral("%1: the old file is lost: %2")
                .arg(cause, QString::fromUtf8(fileContents(disk.path(name))));
        if (saved)
            return QStringLiteral("%1: it says that it has saved").arg(cause);
        const QString told = errorMessage(saved.error());
        return told.contains(cause) ? QString() : QStringLiteral("%1: it tells: %2").arg(cause, told);
    };
    {
        SmallDisk disk;
        if (!writeFile(disk.path(name), old))
            return QStringLiteral("no file to begin with");
        disk.fill();
        if (const QString fault = faultOf(disk, save(disk.path(name)), QString::fromLatin1(disk.fullCause()));
            !fault.isEmpty())
            return fault;
    }
    {
        SmallDisk disk;
        if (!writeFile(disk.path(name), old))
            return QStringLiteral("no file to begin with");
        if (!disk.makeReadOnly())
            qWarning("not tried: root can write into any folder, and may not mount one here");
        else if (const QString fault = faultOf(disk, save(disk.path(name)), QStringLiteral("read-only"));
                 !fault.isEmpty())
            return fault;
    }
    return {};
}

QString savingFault(const QString& name, const QByteArray& old, const Saving& save)
{
    if (const QString fault = diskFault(name, old, save); !fault.isEmpty())
        return fault;
    const SmallDisk disk;
    if (!writeFile(disk.path(name), old))
        return QStringLiteral("no file to begin with");
    if (!isKilledWhileSaving(disk.path(name), save))
        return QStringLiteral("it was not killed while it wrote");
    return fileContents(disk.path(name)) == old ? QString() : QStringLiteral("killed: the old file is lost");
}

} // namespace lockscope
