// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// A size for reports, with a decimal point in every language: `512 bytes`, `1.5 MB`. Only the word is translated.
[[nodiscard]] QString dataSizeText(qint64 bytes);

} // namespace lockscope
