// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/fuzztargets.h"

#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "trace/analysis/traceanalysis.h"
#include "trace/node/capturefilter.h"

#include <QJsonDocument>

namespace lockscope {

namespace {

/// `Input` is NodeTrace&, as for a live stream, or CaptureFilter.
template <typename Input> TraceReport traceInChunks(QByteArrayView bytes, qsizetype chunkSize)
{
    TraceAnalysis analysis;
    Input input(analysis.addNode());
    for (qsizetype at = 0; at < bytes.size(); at += chunkSize)
        input.feed(bytes.sliced(at, std::min(chunkSize, bytes.size() - at)));
    input.finish();
    return analysis.report();
}

template <typename Input> void checkTraceOf(QByteArrayView bytes)
{
    const TraceReport report = traceInChunks<Input>(bytes, bytes.size());
    const QByteArray json = traceToJson(report);
    fuzz::require(
        json == traceToJson(traceInChunks<Input>(bytes, 7)), "the report does not depend on how the input is split");
    fuzz::require(QJsonDocument::fromJson(json).isObject(), "the JSON report is valid");
    fuzz::require(!traceToText(report).contains(u'\x1b'), "the text report has no escape sequences");
    fuzz::require(!traceToHtml(report).contains("<script"), "the HTML report has no markup from the input");
}

} // namespace

void fuzz::monitor(QByteArrayView bytes)
{
    checkTraceOf<NodeTrace&>(bytes);
    checkTraceOf<CaptureFilter>(bytes);
}

} // namespace lockscope
