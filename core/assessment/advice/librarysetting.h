// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// Names the library's own setting that prevents a problem. Texts are translated; any thread.

namespace lockscope {

/// A sentence; empty if no such setting is known.
[[nodiscard]] QString librarySettingAdvice(const Problem& problem);
/// Whether that advice points to the cause, and does not only limit the damage of the next crash.
[[nodiscard]] bool isLibrarySettingTheCause(const Problem& problem);
/// The sentence that names LibraryHabits::ttlSetting.
[[nodiscard]] QString ttlSettingAdvice(const QString& setting);

} // namespace lockscope
