// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "reports/facts/factsheet.h"

namespace lockscope {

/// Writes one object, whose fields docs/reference/json.md describes. What was not observed is null. Any thread.
void writeFactSheet(JsonWriter& json, const FactSheet& sheet);
/// The document of `show` for a key that does not exist, without a line end.
[[nodiscard]] QByteArray freeKeyToJson(const FactSheet& sheet);

} // namespace lockscope
