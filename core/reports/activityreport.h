// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/evidence/keyactivity.h"

// The commands on a key, as JSON and as translated plain text. Any thread.

namespace lockscope {

/// The fields `accesses` and `commands`, inside an object that the caller has begun. Both are null without `activity`.
void writeKeyActivity(JsonWriter& json, const std::optional<KeyActivity>& activity);
/// The fields of one command, inside an object that the caller has begun.
void writeKeyCommandFields(JsonWriter& json, const KeyCommand& command);

/// `billing (10.0.1.7:51234)`, `10.0.1.7 (several connections)` or `other clients`.
[[nodiscard]] QString accessClientText(const KeyAccess& access);
/// `SET 50 times, 5/s (refused)`, or `EVALSHA 12 times (10 refused, 1 acquired, 1 released)`.
[[nodiscard]] QString accessCommandText(const KeyAccess& access);
/// Both, with the age of the connection: `10.0.1.7:51234, connected for 12 m 05 s: SET 50 times, 5/s (refused)`.
[[nodiscard]] QString keyAccessText(const KeyAccess& access);

/// `10.0.1.7:51234`, or `10.0.1.7:51234 and others`.
[[nodiscard]] QString commandClientText(const KeyCommand& command);
/// The outcome and the repetitions: `refused, 50 times in 9.8 s`. Empty for a single command without a known outcome.
[[nodiscard]] QString commandResultText(const KeyCommand& command);
/// `(commands omitted: 12)`
[[nodiscard]] QString omittedCommandsText(qint64 count);
/// The sentence for KeyActivity::mayIncludeLockscope.
[[nodiscard]] QString ownCommandsNote();
/// A line for each command, with its time, client, text and result, and one for each omission.
[[nodiscard]] QStringList keyCommandLines(const QList<KeyCommand>& commands);

} // namespace lockscope
