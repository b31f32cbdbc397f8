// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace lockscope {

// A proxy forwards bytes unchanged and must accept RESP3, so it needs boundaries rather than RespReader's values.

/// The length of the first RESP2 or RESP3 value, or of an inline command; 0 if it is incomplete, -1 if it is malformed.
[[nodiscard]] qsizetype respFrameLength(QByteArrayView bytes);
/// The arguments of a complete command, with the name in upper case; empty if the frame is not a command.
[[nodiscard]] QByteArrayList respCommandWords(QByteArrayView frame);

} // namespace lockscope
