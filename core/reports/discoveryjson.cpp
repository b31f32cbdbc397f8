// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/jsonwriter.h"
#include "reports/coveragejson.h"
#include "reports/lockjson.h"
#include "reports/serverjson.h"

#include <cmath>

// What a search for locks has found.

namespace lockscope {

namespace {

/// To three digits: more are noise.
double rounded(double share) { return std::round(share * 1000) / 1000; }

void writeProposalFields(JsonWriter& json, const PatternProposal& proposal)
{
    json.bytes("match", proposal.match);
    writeFamily(json, proposal.family);
    json.field("confidence", rounded(double(proposal.confidence)));
    json.field("count", qint64(proposal.count));
    json.field("no_ttl", qint64(proposal.noTtl));
    json.field("purity", rounded(double(proposal.purity)));
    json.field("share", rounded(proposal.share));
    writeKeys(json, "examples", proposal.examples);
}

} // namespace

QByteArray discoveryToJson(const DiscoveryReport& report)
{
    const Completeness& whole = report.server.completeness;
    return jsonObject([&](JsonWriter& json) {
        json.objects("proposals", report.proposals, writeProposalFields);
        writeServer(json, report.server, { report.takenAt, report.takenAtMs });
        writeOmissions(json, report.server);
        writeCoverage(json, coverageOf(report));
        json.field("keys_scanned", qint64(whole.keysScanned));
        json.field("keys_expected", qint64(whole.keysExpected));
        json.field("keys_read", qint64(report.keysRead));
        json.timeField("taken_at", report.takenAtMs);
    });
}

} // namespace lockscope
