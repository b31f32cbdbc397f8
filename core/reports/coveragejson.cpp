// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/coveragejson.h"

namespace lockscope {

void writeBlindSpots(JsonWriter& json, const Coverage& coverage)
{
    json.beginArray("blind_spots");
    const QList<BlindSpot> spots = coverage.blindSpots();
    for (const BlindSpot& spot : spots) {
        json.beginObject();
        json.field("kind", blindSpotName(spot.kind));
        json.field("message", spot.message);
        json.field("could_change_answer", spot.couldChangeAnswer);
        json.endObject();
    }
    json.endArray();
}

void writeCoverage(JsonWriter& json, const Coverage& coverage)
{
    json.field("complete", coverage.isComplete());
    writeBlindSpots(json, coverage);
}

} // namespace lockscope
