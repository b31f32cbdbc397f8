// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"

// Finds the keys whose short form (base/text/shortkey.h) an operator has pasted from an alert, a note or a report.

namespace lockscope::cli {

/// The key with this short form, from the server's key names or else from the local recording. No value if neither has
/// it. Opens the session anew. Errors: why the server could not be searched completely.
[[nodiscard]] Result<std::optional<QByteArray>> findWholeKey(Session& session, const QByteArray& shortKey);

/// Replaces the short forms among the invocation's patterns, and with `hasKeys` among its arguments. A short form that
/// no key has stays as it is. Errors: as findWholeKey().
[[nodiscard]] Status findWholeKeys(Session& session, bool hasKeys);

/// The refusal of a command that would create or store a key whose short form was not found.
[[nodiscard]] std::unexpected<Error> unknownShortKey(const QByteArray& shortKey);

} // namespace lockscope::cli
