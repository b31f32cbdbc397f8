// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

class MessageStrip;

/// Says in the strip what is wrong with the connection: lost, masters missing, a gap, trouble that the server tells of;
/// clears it where nothing is. Returns the causes of that message, which do not change with its counts, times or
/// wording. The strip stays clear if `closedCauses` has them all.
QStringList showLinkMessage(MessageStrip& strip, const WatchStatus& status, const QStringList& closedCauses);

} // namespace lockscope
