// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

/// The only shell quoter. Printable text becomes one word that sh, bash, zsh and fish all read literally. Other bytes
/// use `$'\xHH'`, which needs bash, ksh or zsh; no shell can pass a NUL byte.
[[nodiscard]] QString shellWord(const QByteArray& bytes);
/// The same for a script, whose line breaks stay readable inside the quotes.
[[nodiscard]] QString multilineShellWord(const QByteArray& bytes);

} // namespace lockscope
