// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace lockscope {

/// How much more likely these ASCII letters and digits are as words with numbers than as random characters, in half
/// bits. Words score about 3 for each character, and random characters about -2. Any thread.
[[nodiscard]] int wordinessOf(QByteArrayView text);

} // namespace lockscope
