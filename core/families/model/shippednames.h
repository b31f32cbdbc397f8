// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

// What the model needs to know of shipped.conf. The declared families, which come later, implement it. Any thread.

namespace lockscope {

/// Whether the key fits one of the shipped key patterns of ioredfour.
[[nodiscard]] bool hasIoredfourName(const QByteArray& key);

} // namespace lockscope
