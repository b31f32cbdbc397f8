// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

namespace lockscope {

/// Masks the secrets in the environment, the program's arguments and the trigger. A value.
class ProgramSecrets {
public:
    explicit ProgramSecrets(const ProgramConfig& config);

    /// Values of fewer than four characters are ignored, because they occur in any text.
    void add(const QString& secret);

    /// Masks only the known secrets, so that a command keeps its syntax.
    [[nodiscard]] QString masked(QString text) const;
    /// Consecutive lines, fit for display. Whatever the text itself labels as a secret is masked too.
    [[nodiscard]] QStringList shownLines(const QStringList& lines) const;
    [[nodiscard]] QString shown(const QString& line) const { return shownLines({ line }).join(u' '); }

private:
    void addSettings(const QStringList& settings);
    void addRequest(const QString& command);

    QStringList m_secrets; ///< the longest come first, because they may contain others
};

} // namespace lockscope
