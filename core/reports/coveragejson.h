// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/status/coverage.h"

namespace lockscope {

/// Writes the field `blind_spots`: an array of objects with `kind`, `message` and `could_change_answer`.
void writeBlindSpots(JsonWriter& json, const Coverage& coverage);
/// Writes the fields `complete` and `blind_spots`.
void writeCoverage(JsonWriter& json, const Coverage& coverage);

} // namespace lockscope
