// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/coveragejson.h"

namespace lockscope {

void writeBlindSpots(JsonWriter& json, const Coverage& coverage)
{
    json.objects("blind_spots", coverage.blindSpots(), [&](const BlindSpot& spot) {
        json.field("kind", blindSpotName(spot.kind));
        json.field("message", spot.message);
        json.field("could_change_answer", spot.couldChangeAnswer);
    });
}

void writeCoverage(JsonWriter& json, const Coverage& coverage)
{
    json.field("complete", coverage.isComplete());
    writeBlindSpots(json, coverage);
}

} // namespace lockscope
