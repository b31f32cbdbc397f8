// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"

// Short texts about a holder that has several locks. Translated plain text; any thread.

namespace lockscope {

/// The holder without its thread and its port, which differ between the locks of one process. Empty if neither the
/// token nor a trace identifies it.
[[nodiscard]] QString processOrHostName(const LockRecord& lock);

/// `alive`, `silent`, `gone` or `unknown`
[[nodiscard]] QString livenessWord(Liveness liveness);
/// What the state rests on, such as `Disconnected; 10 renewals missed`. `verdict` is that of `lock`.
[[nodiscard]] QString livenessEvidenceText(const LockRecord& lock, const Assessment& verdict);

} // namespace lockscope
