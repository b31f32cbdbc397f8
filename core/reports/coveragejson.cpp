// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/coveragejson.h"

namespace lockscope {

void writeBlindSpots(JsonWriter& json, const Coverage& coverage)
{
    json.name("blind_spots");
    json.beginArray();
    const QList<BlindSpot> spots = coverage.blindSpots();
    for (const BlindSpot& spot : spots) {
        json.beginObject();
        json.name("kind");
        json.string(blindSpotName(spot.kind));
        json.name("message");
        json.string(spot.message);
        json.name("could_change_answer");
        json.boolean(spot.couldChangeAnswer);
        json.endObject();
    }
    json.endArray();
}

void writeCoverage(JsonWriter& json, const Coverage& coverage)
{
    json.name("complete");
    json.boolean(coverage.isComplete());
    writeBlindSpots(json, coverage);
}

} // namespace lockscope
