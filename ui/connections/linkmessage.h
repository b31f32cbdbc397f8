// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

class MessageStrip;

/// Says in the strip what is wrong with the connection: lost, masters missing, a gap, trouble that the server tells of;
/// clears it where nothing is.
void showLinkMessage(MessageStrip& strip, const WatchStatus& status);

} // namespace lockscope
