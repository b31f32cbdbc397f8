// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace lockscope {

/// Why a recorder's files lack something that it has seen. These marks are stored in the recording's header, because a
/// full disk still allows overwriting it. A value; times are wall clock, and 0 means that there is no such trouble.
struct RecorderTroubles {
    qint64 unsavedSinceMs = 0; ///< the recording, the incidents or the announcements cannot be written
    qint64 droppedAtMs = 0; ///< of the latest announcement that was not kept

    /// Without what concerns only the time before `ms`.
    [[nodiscard]] RecorderTroubles since(qint64 ms) const
    {
        return { unsavedSinceMs, droppedAtMs < ms ? 0 : droppedAtMs };
    }
    friend bool operator==(const RecorderTroubles&, const RecorderTroubles&) = default;
};

// Defined in segmentfile.cpp, with the rest of the format. Any thread.

/// None if the file is not a readable recording. Blocks.
[[nodiscard]] RecorderTroubles troublesOfRecording(const QString& file);
/// Only for the process that records to `file`. Does nothing if the file is not a writable recording. Blocks.
void markRecording(const QString& file, const RecorderTroubles& troubles);
/// The first bytes of a recording with these marks; unchanged if they are shorter than the header.
[[nodiscard]] QByteArray markedHead(QByteArray head, const RecorderTroubles& troubles);

} // namespace lockscope
