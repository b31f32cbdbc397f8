// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/tracecapture.h"

#include "families/familyregistry.h"
#include "families/nonlockfilter.h"
#include "trace/analysis/traceanalysis.h"
#include "trace/node/capturefilter.h"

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

struct CaptureInput {
    QByteArray head; ///< the first bytes
    qint64 size = 0;
};

/// Feeds the whole input to the filter of `node`. Returns false if it was canceled.
Result<bool> feedCapture(int descriptor, CaptureFilter& filter, const NodeTrace& node, CaptureInput& capture,
    const std::function<bool()>& isCancelled)
{
    QByteArray chunk(captureChunkBytes, Qt::Uninitialized);
    while (node.lines() > 0 || capture.size < mostForeignBytes) {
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
        if (capture.size == 0 && bytes.startsWith("\xef\xbb\xbf"))
            bytes = bytes.sliced(3);
        capture.head += bytes.first(std::min<qsizetype>(bytes.size(), 256 - capture.head.size()));
        capture.size += bytes.size();
        filter.feed(bytes);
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
    CaptureFilter filter(node);
    CaptureInput capture;
    const Result<bool> isAtEnd
        = feedCapture(isStandardInput ? STDIN_FILENO : file.handle(), filter, node, capture, isCancelled);
    if (!isAtEnd)
        return unreadable(isAtEnd.error().detail);
    const bool isWhole = filter.finish();
    if (node.lines() == 0)
        return *isAtEnd ? unreadable(foreignCaptureText(capture.head, !isWhole)) : fail(ErrorKind::Cancelled);
    if (node.isNewestFirst()) {
        return unreadable(TraceCaptureText::tr("The capture is sorted with the newest command first. Reverse its lines "
                                               "with tac, or sort them with sort -n."));
    }
    TraceReport report = analysis.report();
    removeNonLocks(report, {}, FamilyRegistry::instance());
    report.bytes = capture.size;
    if (!*isAtEnd) {
        report.setStop(
            TraceStop::Cancelled, TraceCaptureText::tr("The analysis was canceled before the end of the capture."));
    } else if (filter.endsWithError()) {
        report.setStop(TraceStop::ConnectionLost,
            TraceCaptureText::tr("The capture ends with an error message, so MONITOR stopped early."));
    } else if (!isWhole) {
        report.setStop(TraceStop::TruncatedInput,
            TraceCaptureText::tr("The capture is truncated: its last line is incomplete and was ignored."));
    } else if (report.skippedLines > 0) {
        report.setStop(TraceStop::MalformedInput,
            TraceCaptureText::tr("Lines skipped because they are not MONITOR output: %1.").arg(report.skippedLines));
    }
    return report;
}

} // namespace lockscope
