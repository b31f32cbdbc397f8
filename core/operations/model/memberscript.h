// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope {

/// The script that compares a collection with ForceReleaseTarget::members, and removes the selected ones. It replies
/// like a family's release, or with ["new content"]. Its arguments have only digests of the members. Any thread.
[[nodiscard]] ActCall memberReleaseCall(const ForceReleaseTarget& target);

/// Why such a release has removed nothing.
[[nodiscard]] Error newContentError();

} // namespace lockscope
