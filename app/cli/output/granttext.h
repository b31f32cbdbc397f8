// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "operations/model/lockoperation.h"

namespace lockscope::cli {

/// What acquire and extend print: a JSON object, or one `name: value` a line.
[[nodiscard]] QByteArray grantText(const AcquireGrant& grant, bool json);
/// What acquire prints on a terminal: until when the lock is held, and the command that releases this hold.
/// `database` is that of the lock.
[[nodiscard]] QByteArray acquiredText(const AcquireGrant& grant, int database, const CommandTarget& target);
/// The line of grantText() with the votes; empty unless a master has not granted the lock.
[[nodiscard]] QByteArray missingVotesText(const AcquireGrant& grant);

} // namespace lockscope::cli
