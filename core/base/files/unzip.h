// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <optional>

namespace lockscope {

[[nodiscard]] bool isZip(QByteArrayView bytes);

/// The first file in a zip whose name ends so, `.yaml` for example; stored or deflated. Nothing: there is none, it is
/// encrypted or damaged, or larger than `largest` bytes. Any bytes are safe.
[[nodiscard]] std::optional<QByteArray> fileInZip(QByteArrayView zip, QByteArrayView ending, qsizetype largest);

} // namespace lockscope
