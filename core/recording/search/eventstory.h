// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/publictoken.h"
#include "locks/evidence/lockstory.h"
#include "locks/holdend.h"

namespace lockscope {

/// The step that ends a hold in this way; `end` is not StillHeld.
[[nodiscard]] StoryStep storyStepOf(HoldEnd end);

/// An acquisition or an ending as a story; a change of holder has two steps.
[[nodiscard]] LockStory storyOf(const LockEvent& event);
/// The name of a holder in a story: what its token tells, and its fingerprint. Empty for a secret.
[[nodiscard]] QString storyHolderName(const PublicToken& token);

} // namespace lockscope
