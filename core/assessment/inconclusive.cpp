// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/inconclusive.h"

#include "assessment/advice/tracerefusal.h"

#include <algorithm>

namespace lockscope {

namespace {

QString whyTraceBrokeOff(const TraceReport& trace)
{
    // A refusal counts only if the permission was removed during the trace.
    if (isTraceRefused(&trace) && trace.commands == 0)
        return {};

    const QList<BlindSpot> spots = trace.coverage.blindSpots();
    const auto stop = std::ranges::find(spots, BlindSpot::Kind::TraceStopped, &BlindSpot::kind);
    return stop == spots.end() ? QString() : stop->message;
}

} // namespace

QString whyInconclusive(const Coverage& coverage, const TraceReport* trace)
{
    if (QString why = trace ? whyTraceBrokeOff(*trace) : QString(); !why.isEmpty())
        return why;

    for (const QList<BlindSpot> spots = coverage.blindSpots(); const BlindSpot& spot : spots) {
        const bool hidesMaster
            = spot.kind == BlindSpot::Kind::UnreachableNode || spot.kind == BlindSpot::Kind::PartialDeployment;
        if (hidesMaster || spot.hidesLock)
            return spot.message;
    }
    return {};
}

} // namespace lockscope
