// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

// A stored file that cannot be read is never overwritten. These functions block; any thread.

namespace lockscope {

/// Renames the file to `PATH.damaged`, or to `PATH.damaged-N` if that name is in use. Returns the new path. Errors:
/// Storage.
[[nodiscard]] Result<QString> setDamagedFileAside(const QString& path);

/// Call it before replacing a file whose read has failed with `readError`. Sets the file aside, and logs a warning.
/// After an error, the file must not be replaced. Errors: Storage, and NotSupported for the file of a later version.
[[nodiscard]] Status preserveUnreadFile(const QString& path, const Error& readError);

/// The contents from which a writer continues: those that it has read, or none after preserveUnreadFile(). Errors: as
/// that function.
template <typename Contents> [[nodiscard]] Result<Contents> contentsToUpdate(const QString& path, Result<Contents> read)
{
    if (read)
        return read;
    return preserveUnreadFile(path, read.error()).transform([] { return Contents(); });
}

} // namespace lockscope
