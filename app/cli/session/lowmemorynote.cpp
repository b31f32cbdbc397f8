// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/lowmemorynote.h"

#include "cli/output/clitext.h"
#include "locks/status/listentext.h"

#include <utility>

namespace lockscope::cli {

QString LowMemoryNote::take(const WatchStatus& status)
{
    // The memory of a server that is down is unknown.
    const bool areAllUp = status.link == LinkState::Ready && status.membersUp() == status.memberCount();
    if (!areAllUp && !status.memoryShortage)
        return {};

    const QString text = lowMemoryText(status);
    if (std::exchange(m_said, text) == text)
        return {};
    return text.isEmpty() ? Cli::tr("enough memory is free again, so Lockscope no longer polls to protect it") : text;
}

} // namespace lockscope::cli
