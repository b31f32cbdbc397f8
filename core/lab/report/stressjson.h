// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

namespace lockscope {

struct ProgramReport;

class JsonWriter;

/// The report of `stress --json`: latencies in ms, times in ms since the start of the
/// load. `withHistory`: the whole bundle, with samples, lanes and operations; without it, what a pipe wants.
[[nodiscard]] QByteArray stressReportToJson(const StressReport& report, bool withHistory);
/// `checks`, as a member of the object that is open.
void writeLockChecks(JsonWriter& writer, const QList<LockCheck>& checks);
/// `config` and `seed`, as members of the object that is open.
void writeStressConfig(JsonWriter& writer, const StressConfig& config);

[[nodiscard]] QByteArray programReportToJson(const ProgramReport& report);

} // namespace lockscope
