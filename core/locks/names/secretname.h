// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace lockscope {

/// Whether anything in the name suggests that the key stores a secret. Errs toward true. Any thread.
[[nodiscard]] bool mayNameSecret(const QByteArray& key);

} // namespace lockscope
