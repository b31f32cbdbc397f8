// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/doctorjson.h"

#include "base/text/jsonwriter.h"
#include "reports/coveragejson.h"

namespace lockscope {

namespace {

void writeFindingFields(JsonWriter& json, const Finding& finding)
{
    json.field("check", QByteArrayView(finding.check));
    json.field("severity", severityName(finding.severity));
    json.array("nodes", finding.nodes);
    json.fieldOrNull("title", finding.title);
    json.fieldOrNull("evidence", finding.evidence);
    json.fieldOrNull("why", finding.why);
    json.fieldOrNull("mend", finding.mend);
    json.array("commands", finding.commands);
    json.fieldOrNull("source", finding.source);
}

void writeNodeFields(JsonWriter& json, const NodeCapabilities& node)
{
    json.fieldOrNull("node", node.node);
    json.fieldOrNull("flavour", QString::fromUtf8(node.flavour));
    json.fieldOrNull("version", QString::fromUtf8(node.version));
    json.fieldOrNull("role", QString::fromUtf8(node.role));
    json.field("probe_ms", node.took.count());
    json.objects("capabilities", node.capabilities, [&](const Capability& capability) {
        json.field("name", QByteArrayView(capability.name));
        json.field("state", capabilityStateName(capability.state));
        json.fieldOrNull("reason", capability.reason);
        json.fieldOrNull("consequence", capability.consequence);
    });
}

} // namespace

QByteArray doctorToJson(const DoctorReport& report)
{
    return jsonObject([&](JsonWriter& json) {
        json.field("verdict", severityName(report.worst()));
        writeCoverage(json, report.coverage);
        json.beginObject("counts");
        for (int severity = severityCount - 1; severity >= 0; --severity)
            json.field(severityName(Severity(severity)).data(), report.counts()[size_t(severity)]);
        json.endObject();
        json.objects("findings", report.findings, writeFindingFields);
        json.objects("capabilities", report.nodes, writeNodeFields);
        json.field("took_ms", report.took.count());
        json.timeField("taken_at", report.takenAtMs);
    });
}

} // namespace lockscope
