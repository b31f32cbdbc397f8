// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

/// How changes are heard, and the worst of what that cannot see, in one line: `Client tracking – not told how a lock
/// ended`. Empty where nothing is followed.
[[nodiscard]] QString listenText(const WatchStatus& status);
/// Why it is this way and no other; empty for notifications, which need no excuse.
[[nodiscard]] QString listenReason(const WatchStatus& status);
/// One sentence that compares the need with the room.
[[nodiscard]] QString memoryShortageText(const MemoryShortage& shortage);
/// The value of `client-output-buffer-limit` that ends the shortage, such as `pubsub 4mb 1mb 60`; empty if none does.
[[nodiscard]] QString fittingBufferSetting(const MemoryShortage& shortage);
/// One sentence that names the server settings that end the shortage.
[[nodiscard]] QString memoryRemedyText(const MemoryShortage& shortage);
/// The same in a few words, for a status line.
[[nodiscard]] QString lowMemoryStatusText(const MemoryShortage& shortage);
/// Names the servers that are polled for lack of memory, and says what to do; empty if there are none.
[[nodiscard]] QString lowMemoryText(const WatchStatus& status);
/// Each blind spot of the present way as a sentence.
[[nodiscard]] QStringList blindSpotTexts(const WatchStatus& status);

} // namespace lockscope
