// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/wholerecording.h"

#include "base/files/savefile.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <cstdio>

namespace lockscope {

Status replaceRecording(
    const QString& file, qint64 beginMs, const std::function<Status(std::unique_ptr<SegmentWriter>)>& write)
{
    // The rename would destroy a pipe, a device, or the file that /dev/stdout is redirected to.
    const QFileInfo old(file);
    const bool isOccupied = old.exists() || old.isSymbolicLink();
    if (isOccupied && (!old.isFile() || isOwnStream(file))) {
        return fail(ErrorKind::Storage,
            QCoreApplication::translate("lockscope::Recording", "%1 is not a regular file or a link to one").arg(file));
    }

    // The new file replaces the link's target once it is complete.
    const QString target = old.isSymbolicLink() ? old.canonicalFilePath() : file;
    const QString beside = target + QStringLiteral(".part");
    QFile::remove(beside);
    const auto leave = [&beside](Error error) {
        QFile::remove(beside);
        return fail(std::move(error));
    };
    Result<std::unique_ptr<SegmentWriter>> segments = SegmentWriter::open(beside, { 0, Milliseconds(0) }, beginMs);
    if (!segments)
        return leave(segments.error());
    if (const Status written = write(std::move(*segments)); !written)
        return leave(written.error());
    if (std::rename(QFile::encodeName(beside).constData(), QFile::encodeName(target).constData()) != 0)
        return leave(makeError(ErrorKind::Storage, file + QStringLiteral(": ") + qt_error_string(errno)));
    return {};
}

Status writeRecording(
    const QString& file, qint64 beginMs, TokenSource& tokens, const std::function<Result<qint64>(DeltaWriter&)>& tell)
{
    return replaceRecording(file, beginMs, [&](std::unique_ptr<SegmentWriter> segments) -> Status {
        DeltaWriter writer(tokens);
        writer.writeTo(std::move(segments));
        const Result<qint64> knownMs = tell(writer);
        if (!knownMs)
            return fail(knownMs.error());
        writer.flush();
        writer.tick(pastTime(*knownMs));
        if (const std::optional<Error> error = writer.takeError())
            return fail(*error);
        return {};
    });
}

} // namespace lockscope
