// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "locks/evidence/lockstory.h"

#include <QStringList>

// A story in each output format.

namespace lockscope {

/// What happened, without the time and the client: "was refused 60 times until 20:54:38.012". Translated.
[[nodiscard]] QString storyEventText(const StoryEvent& event);
/// Aligned lines with the time, the key if there are several, the client and what happened. A long run of ordinary
/// holds is one line. If there are more than `most`, the latest are shown, and those around the latest mistake.
[[nodiscard]] QStringList storyLines(const LockStory& story, qsizetype most = mostStoryEvents);
/// A translated statement that work may have run twice; empty if the story does not suggest it.
[[nodiscard]] QString doubleRunText(const LockStory& story);
/// Writes the array `events`.
void writeStory(JsonWriter& json, const LockStory& story);

} // namespace lockscope
