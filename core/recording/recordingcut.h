// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

namespace lockscope {

/// Which part of a recording goes into a file of its own.
struct CutOptions {
    HistoryQuery wanted; ///< with a holder, only the holds of that holder are copied
    /// Names of keys and what is known of holders become others, the same ones for the same: `orders:42` is `a:b`
    /// everywhere. Of servers only their number is left.
    bool hidesNames = false;
};

/// Copies the recorded entries, so the export answers as its source does, and notes which locks it leaves out.
/// A key with long random text gets its short form (base/text/shortkey.h).
/// Writes it whole or not at all, mode 0600, in place of what was there. Errors: Storage; NoSuchKey where that time was
/// not recorded, or the holder has no holds; Cancelled.
[[nodiscard]] Status cutRecording(Recording& recording, const CutOptions& options, const QString& file);

} // namespace lockscope
