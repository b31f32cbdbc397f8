// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QByteArray>

namespace lockscope {

[[nodiscard]] bool isZip(QByteArrayView bytes);

/// The first file in a ZIP archive whose name ends so, `.yaml` for example. Any bytes are safe; any thread. Errors:
/// Unreadable, if there is no such file, or it is encrypted, damaged, or larger than `largest` bytes.
[[nodiscard]] Result<QByteArray> fileInZip(QByteArrayView bytes, QByteArrayView ending, qsizetype largest);

} // namespace lockscope
