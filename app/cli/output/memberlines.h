// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"
#include "reports/cardlines.h"

namespace lockscope::cli {

/// The members of a collection for `show`, one on each line; empty for other keys.
[[nodiscard]] QList<CardLine> memberLines(const LockInspection& seen);
/// The previewed members of a release, labeled by whether they are removed. Needs ReleaseCandidate::members.
[[nodiscard]] QString previewedMembersText(const ReleaseCandidate& candidate);

} // namespace lockscope::cli
