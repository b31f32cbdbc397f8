// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/deltawriter.h"

#include <functional>

namespace lockscope {

/// Replaces `file`, mode 0600, with the segments that `write` writes, or leaves it unchanged if `write` fails. `write`
/// must destroy the writer before it returns. A symbolic link stays, and its target is replaced.
[[nodiscard]] Status replaceRecording(
    const QString& file, qint64 beginMs, const std::function<Status(std::unique_ptr<SegmentWriter>)>& write);

/// Makes a recording in one go, mode 0600, in place of what was there: whole, or not at all. `tell` writes all of it,
/// from `beginMs` on, and answers until when something is known; its error is answered. `tokens` outlives the call.
[[nodiscard]] Status writeRecording(
    const QString& file, qint64 beginMs, TokenSource& tokens, const std::function<Result<qint64>(DeltaWriter&)>& tell);

} // namespace lockscope
