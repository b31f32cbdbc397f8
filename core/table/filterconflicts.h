// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/filtersyntax.h"

namespace lockscope {

/// Why a valid filter matches no lock, or almost none, if its terms were written as alternatives. Translated; empty if
/// nothing suggests that. Compares only the first 32 terms with each other. Thread-safe.
[[nodiscard]] QString alternativesRemark(const QList<FilterClause>& clauses);

} // namespace lockscope
