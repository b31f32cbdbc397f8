// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "connections/suggestedcommand.h"
#include "locks/evidence/tracereport.h"

// The rows of ProblemReport::polledKeys. Such a key may be a session, so a row has its short form. Texts are translated
// plain text. Pure functions; any thread.

namespace lockscope {

[[nodiscard]] QString polledKeysHeading();
/// `queue:active (db 3): LLEN, 13/s, from worker-1 (10.0.3.7:51234); no TTL; idle for 25 m`
[[nodiscard]] QString polledKeyText(const PolledKey& key);
/// The command that shows the key. It has the short form too if clients only read the key's content.
[[nodiscard]] QString polledKeyCommand(const PolledKey& key, const CommandTarget& target);
/// The heading, the rows and the command for the first, broken at `cells` unless that is 0. Empty without keys.
[[nodiscard]] QString polledKeysText(const QList<PolledKey>& keys, const CommandTarget& target, int cells);
/// Writes the field `polled_keys`.
void writePolledKeys(JsonWriter& json, const QList<PolledKey>& keys, const CommandTarget& target);

} // namespace lockscope
