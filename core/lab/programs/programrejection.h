// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programevidence.h"
#include "lab/programs/programsecrets.h"

namespace lockscope {

/// Unlike an error that a script may return on purpose.
[[nodiscard]] bool isUnsupportedStep(const ProgramStep& step);

/// A command that the private server rejected, and that the run did not replace with another. A newer server may run
/// it, so its effect is unknown. No I/O. A value.
struct ProgramRejection {
    ProgramKey key {};
    ProgramStep step {};
    bool isAttempt = false; ///< the key was absent

    /// For an undisturbed run: the rejected attempts to acquire a key, and the rejected commands on a held one.
    [[nodiscard]] static QList<ProgramRejection> allOf(const ProgramTrace& trace);

    /// Translated. `server` is the private server's name and version.
    [[nodiscard]] QString text(const ProgramTrace& trace, const QString& server, const ProgramSecrets& secrets) const;
};

} // namespace lockscope
