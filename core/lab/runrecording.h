// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/referee/referee.h"

#include <QDateTime>

namespace lockscope {

/// Writes a run to StressConfig::recordingFile, as its clients saw it: who was inside, and who waited. Where more were
/// inside than the lock allows, it stands there as an exclusive lock with several holders. `startedAt`: of the load;
/// `elapsed`: its length in ns. Errors: Storage.
[[nodiscard]] Status recordRun(
    const RunPlan& plan, std::vector<KeptSection> sections, const QDateTime& startedAt, qint64 elapsed);

} // namespace lockscope
