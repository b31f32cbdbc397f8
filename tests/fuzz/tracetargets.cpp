// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/fuzztargets.h"

#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "trace/traceanalysis.h"

#include <QJsonDocument>

namespace lockscope {

namespace {

TraceReport traceInChunks(QByteArrayView bytes, qsizetype chunkSize)
{
    TraceAnalysis analysis;
    NodeTrace& node = analysis.addNode();
    for (qsizetype at = 0; at < bytes.size(); at += chunkSize)
        node.feed(bytes.sliced(at, std::min(chunkSize, bytes.size() - at)));
    node.finish();
    return analysis.report();
}

} // namespace

void fuzz::monitor(QByteArrayView bytes)
{
    const TraceReport report = traceInChunks(bytes, bytes.size());
    const QByteArray json = traceToJson(report);
    require(json == traceToJson(traceInChunks(bytes, 7)), "the report does not depend on how the input is split");
    require(QJsonDocument::fromJson(json).isObject(), "the JSON report is valid");
    require(!traceToText(report).contains(u'\x1b'), "the text report has no escape sequences");
    require(!traceToHtml(report).contains("<script"), "the HTML report has no markup from the input");
}

} // namespace lockscope
