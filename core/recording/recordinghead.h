// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/segmentfile.h"

// The first segmentfile::dataStart bytes of a recording, for making a partial copy of it. Defined in segmentfile.cpp,
// with the rest of the format. Any thread.

namespace lockscope {

/// In the order of writing. The length of an open segment is the part that is known to have been written. Errors:
/// Unreadable, or NotSupported for a recording from a later version.
[[nodiscard]] Result<std::vector<Segment>> segmentsOfHead(QByteArrayView head);
/// A head that segmentsOfHead() accepts, without the segments whose sequence `keeps` rejects. Damaged index
/// entries stay, so that the readers of a copy report them.
[[nodiscard]] QByteArray headWithOnly(QByteArray head, const std::function<bool(quint64)>& keeps);

} // namespace lockscope
