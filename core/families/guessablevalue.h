// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

// What a value's own bytes say about the number of guesses that reverse its fingerprint. Pure functions; any thread.

namespace lockscope {

/// Whether the value may be confidential and could be guessed from its fingerprint. Flags, times, the names of
/// processes and generated tokens are not. A serializer's wrapping and a time beside the value protect nothing.
[[nodiscard]] bool isGuessableData(QByteArrayView value);

/// Whether the value, apart from any time, is the name of a worker or of a process, or a record that names its holder.
[[nodiscard]] bool isNameOfHolder(QByteArrayView value);

} // namespace lockscope
