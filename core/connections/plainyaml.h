// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QJsonValue>

namespace lockscope {

/// One YAML document as JSON. Scalars are strings, except null. Aliases, tags and more than 32 levels of nesting are
/// refused. `text` is as plainText() makes it. Any thread. Errors: Unreadable, with the line.
[[nodiscard]] Result<QJsonValue> parsePlainYaml(const QByteArray& text);

} // namespace lockscope
