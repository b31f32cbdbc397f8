// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/filesystem.h"

#include "base/platform/linuxcalls.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>

#if LOCKSCOPE_LINUX_CALLS
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>
#endif

namespace lockscope {

#if LOCKSCOPE_LINUX_CALLS

void punchHole(int descriptor, qint64 offset, qint64 length)
{
    (void)::fallocate(descriptor, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, length);
}

QByteArray fileChangeStamp(const QString& path)
{
    struct stat found { };
    if (::stat(QFile::encodeName(path).constData(), &found) != 0)
        return {};
    return QByteArray::number(qint64(found.st_size)) + ' ' + QByteArray::number(qint64(found.st_mtim.tv_sec)) + ' '
        + QByteArray::number(qint64(found.st_mtim.tv_nsec));
}

std::optional<FileLocker> fileLocker(const QString& path)
{
    struct stat found { };
    QFile locks(QStringLiteral("/proc/locks"));
    if (::stat(QFile::encodeName(path).constData(), &found) != 0 || !locks.open(QIODevice::ReadOnly))
        return {};
    // 1: POSIX  ADVISORY  WRITE 4711 08:01:393229 1073741824 1073742335
    const QByteArray file = QByteArray::number(major(found.st_dev), 16).rightJustified(2, '0') + ':'
        + QByteArray::number(minor(found.st_dev), 16).rightJustified(2, '0') + ':' + QByteArray::number(found.st_ino);
    const QList<QByteArray> lines = locks.readAll().split('\n');
    for (const QByteArray& line : lines) {
        const QList<QByteArray> words = line.simplified().split(' ');
        if (words.size() < 6 || words[1] == "->" || words[5] != file || words[4].toInt() == ::getpid())
            continue;
        const qint64 process = words[4].toLongLong();
        QFile name(QStringLiteral("/proc/%1/comm").arg(process));
        const QByteArray program = name.open(QIODevice::ReadOnly) ? name.readAll().trimmed() : QByteArray("?");
        return FileLocker { process, QString::fromUtf8(program) };
    }
    return {};
}

#else

void punchHole(int /*descriptor*/, qint64 /*offset*/, qint64 /*length*/) { }

QByteArray fileChangeStamp(const QString& path)
{
    const QFileInfo file(path);
    if (!file.exists())
        return {};
    return QByteArray::number(file.size()) + ' ' + QByteArray::number(file.lastModified().toMSecsSinceEpoch());
}

std::optional<FileLocker> fileLocker(const QString& /*path*/) { return {}; }

#endif

} // namespace lockscope
