// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"

namespace lockscope::cli {

/// After a command has found nothing under `typed`, searches briefly for it as a name, and notes the keys that match.
/// Does nothing with `--json` or `--quiet`, because scripts ask for free keys and must not cause scans. The session is
/// open.
void noteNameMatches(Session& session, const QByteArray& typed);
/// The same for the command's KEY, unless a read finds that key or it was given as exact bytes.
void noteIfKeyIsMissing(Session& session);

} // namespace lockscope::cli
