// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/files/jsonmigration.h"
#include "base/result.h"

#include <QJsonObject>

// The one reader of Lockscope's JSON stores: objects whose member `version` is a number or a number in quotes. Any
// thread.

namespace lockscope {

/// The versions of one format that this program reads. An object without a version has version 0.
struct JsonVersions {
    int newest = 1;
    int oldest = 1;
    JsonStore store = JsonStore::Unchanged; ///< selects the steps of migratedJson()
};

/// `text` is as plainText() makes it. Errors: NotSupported for a later version, whose file the caller must not replace;
/// otherwise Unreadable. The detail names no file.
[[nodiscard]] Result<QJsonObject> parseVersionedJson(const QByteArray& text, JsonVersions versions);
/// An empty object if the file does not exist. Blocks. Errors: as readText() and parseVersionedJson(), with the path.
[[nodiscard]] Result<QJsonObject> readVersionedJson(const QString& path, qint64 largestBytes, JsonVersions versions);

} // namespace lockscope
