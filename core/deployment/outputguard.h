// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QStringList>

namespace lockscope {

enum class OutputUse : quint8 {
    Replace,
    AppendRecording, ///< the recorder continues a recording, and detects a second writer itself
};

/// Refuses an output file that Lockscope uses: a recording that is being written, a connection's own recording with
/// its alert state and silences, an audit log, a configuration file, or one of `inputs`. Symbolic links are followed.
/// Every output option and save dialog calls it before anything is written. Reads the start of the file; any thread.
/// Errors: Usage, naming what the file is.
[[nodiscard]] Status checkOutputFile(
    const QString& path, const QStringList& inputs = {}, OutputUse use = OutputUse::Replace);

} // namespace lockscope
