// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/wholerecording.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <cstdio>

namespace lockscope {

Status replaceRecording(
    const QString& file, qint64 beginMs, const std::function<Status(std::unique_ptr<SegmentWriter>)>& write)
{
    // The rename would destroy a link, a pipe or a device, such as /dev/stdout.
    if (const QFileInfo old(file); old.isSymbolicLink() || (old.exists() && !old.isFile())) {
        return fail(ErrorKind::Storage,
            QCoreApplication::translate("lockscope::Recording", "%1 is a symbolic link or not a regular file")
                .arg(file));
    }

    // Beside the old one, and in its place when it is whole.
    const QString beside = file + QStringLiteral(".part");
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
    if (std::rename(QFile::encodeName(beside).constData(), QFile::encodeName(file).constData()) != 0)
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
