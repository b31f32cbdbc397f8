// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/evidence/tracereport.h"

namespace lockscope {

struct ProblemReport;

/// One JSON document without a line end; docs/reference/json.md describes its fields. `further`: see
/// traceToText().
[[nodiscard]] QByteArray traceToJson(const TraceReport& report, const ProblemReport& further);
/// The same for a trace without a scan.
[[nodiscard]] QByteArray traceToJson(const TraceReport& report);
/// The fields of a client, inside an object that the caller has begun.
void writeTracedClient(JsonWriter& json, const TracedClient& client);
/// The fields of a holder, inside an object that the caller has begun.
void writeTracedHolderFields(JsonWriter& json, const TracedHolder& holder);

} // namespace lockscope
