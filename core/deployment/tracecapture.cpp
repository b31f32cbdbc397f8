// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/tracecapture.h"

#include "trace/traceanalysis.h"

#include <QCoreApplication>
#include <QFile>

#include <cerrno>

#include <poll.h>
#include <unistd.h>

namespace lockscope {

namespace {

struct TraceCaptureText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

constexpr qsizetype captureChunkBytes = qsizetype(256) * 1024;
/// Input without a single command after this much is something else. `tail -c` may cut a long first line.
constexpr qint64 mostForeignBytes = qint64(8) * 1024 * 1024;

/// Never quotes the input, which may be application data.
QString foreignCaptureText(const QByteArray& head, bool isCutShort)
{
    const QByteArray text = head.trimmed();
    if (text.isEmpty() || text == "OK" || text == "+OK")
        return TraceCaptureText::tr("the capture contains no commands");
    if (head.startsWith("\x1f\x8b") || head.startsWith("\x28\xb5\x2f\xfd") || head.startsWith("PK"))
        return TraceCaptureText::tr("the file is compressed; decompress it, or pipe the decompressed text to '--in -'");
    if (head.startsWith("\xff\xfe") || head.startsWith("\xfe\xff"))
        return TraceCaptureText::tr("the file is UTF-16; convert it with: iconv -f UTF-16 -t UTF-8");
    for (const char* error : { "NOPERM", "NOAUTH", "ERR", "(error)" }) {
        if (text.startsWith(error))
            return TraceCaptureText::tr(
                "the file contains a Redis error, which indicates that the server refused MONITOR");
    }
    if (isCutShort && text.contains(" [") && text.contains("] \""))
        return TraceCaptureText::tr("the capture ends in the middle of its first command");
    return TraceCaptureText::tr("the file is not MONITOR output; create a capture with: redis-cli MONITOR > FILE");
}

/// Feeds the whole input to `node` and keeps its first bytes in `head`. Returns false if it was cancelled.
Result<bool> feedCapture(int descriptor, NodeTrace& node, QByteArray& head, const std::function<bool()>& isCancelled)
{
    QByteArray chunk(captureChunkBytes, Qt::Uninitialized);
    while (node.lines() > 0 || node.bytes() < mostForeignBytes) {
        if (isCancelled && isCancelled())
            return false;
        pollfd input { descriptor, POLLIN, 0 };
        if (::poll(&input, 1, 100) <= 0)
            continue;
        const ssize_t size = ::read(descriptor, chunk.data(), size_t(chunk.size()));
        if (size == 0)
            break;
        if (size < 0 && errno != EINTR && errno != EAGAIN)
            return fail(ErrorKind::Unreadable, qt_error_string(errno));
        QByteArrayView bytes(chunk.constData(), std::max<qsizetype>(size, 0));
        if (head.isEmpty() && bytes.startsWith("\xef\xbb\xbf"))
            bytes = bytes.sliced(3);
        head += bytes.first(std::min<qsizetype>(bytes.size(), 256 - head.size()));
        node.feed(bytes);
    }
    return true;
}

} // namespace

Result<TraceReport> analyseCapture(
    const QString& path, const TraceScope& scope, const std::function<bool()>& isCancelled)
{
    const bool isStandardInput = path == u"-";
    const QString name = isStandardInput ? TraceCaptureText::tr("standard input") : path;
    const auto unreadable = [&name](const QString& why) { return fail(ErrorKind::Unreadable, name + u": " + why); };
    QFile file(path);
    if (!isStandardInput && !file.open(QIODevice::ReadOnly))
        return unreadable(file.errorString());
    TraceAnalysis analysis(scope);
    NodeTrace& node = analysis.addNode();
    QByteArray head;
    const Result<bool> isAtEnd = feedCapture(isStandardInput ? STDIN_FILENO : file.handle(), node, head, isCancelled);
    if (!isAtEnd)
        return unreadable(isAtEnd.error().detail);
    const bool isWhole = node.finish();
    if (node.lines() == 0)
        return *isAtEnd ? unreadable(foreignCaptureText(head, !isWhole)) : fail(ErrorKind::Cancelled);
    TraceReport report = analysis.report();
    if (!*isAtEnd) {
        report.stop = TraceStop::Cancelled;
        report.stopDetail = TraceCaptureText::tr("The analysis was canceled before the end of the capture.");
    } else if (!isWhole) {
        report.stop = TraceStop::TruncatedInput;
        report.stopDetail
            = TraceCaptureText::tr("The capture is truncated: its last line is incomplete and was ignored.");
    }
    if (report.skippedLines > 0) {
        const QString skipped
            = TraceCaptureText::tr("Lines skipped because they are not MONITOR output: %1.").arg(report.skippedLines);
        if (report.stop == TraceStop::None) {
            report.stop = TraceStop::MalformedInput;
            report.stopDetail = skipped;
        } else {
            report.notes += skipped;
        }
    }
    return report;
}

} // namespace lockscope
