// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsubject.h"
#include "problems/firingalert.h"

namespace lockscope {

/// The findings about single locks or the server that have fired and can be evaluated, at most 2,000. Pure function.
[[nodiscard]] QList<FiringAlert> firingAlertsOf(const AlertSubjects& subjects, const QList<AlertRule>& rules);

} // namespace lockscope
