// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/holdvalues.h"

// The warnings and the evidence of one hold's card. Pure functions, for any thread.

namespace lockscope {

[[nodiscard]] QStringList holdWarnings(const JudgedHold& hold, const CardContext& context);
/// Without the findings of traces, and without the supplied evidence.
[[nodiscard]] QList<CardEvidence> holdEvidence(const JudgedHold& hold, const CardContext& context);
/// With the label `Evidence`.
[[nodiscard]] CardEvidence sentenceEvidence(const QString& text, bool isDecisive);

} // namespace lockscope
