// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

#include <QStringList>

namespace lockscope {

/// What ReleaseReview::cautions() answered, as one sentence; empty for no reasons.
[[nodiscard]] QString cautionText(ReleaseCaution caution, const QStringList& reasons);
/// Whether a preview has a caution about this lock, or may warn of a related counter.
[[nodiscard]] bool hasCautionOrCounter(const ReleaseReview& review, qsizetype index);

} // namespace lockscope
