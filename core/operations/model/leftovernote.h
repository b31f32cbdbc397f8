// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/error.h"

#include <QByteArrayList>

// The end of an error's detail that names the token of a lock that Lockscope may have left behind. Any thread.

namespace lockscope {

/// Adds the note. `longest` is the time until the lock expires at the latest. A cancellation becomes OutcomeUnknown,
/// because front ends take Cancelled to mean that nothing remains.
[[nodiscard]] Error withLeftoverNote(Error error, const QByteArrayList& tokens, Milliseconds longest);
/// The note in `error`, translated; empty if there is none.
[[nodiscard]] QString leftoverNoteOf(const Error& error);
/// For logs: replaces the tokens in the note with a fingerprint.
[[nodiscard]] Error withoutLeftoverTokens(Error error);

} // namespace lockscope
