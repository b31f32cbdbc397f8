// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace lockscope {

/// Section `[safety]` of the settings file that the window and the CLI share. A release dialog cannot change these
/// limits; Preferences and a text editor can.
struct SafetySettings {
    int maximumLocksPerAct = 10; ///< `maximum-locks-per-act`, 1 or more
    bool isLimitSet = false; ///< the file sets the limit, or has faults; otherwise the window has no limit
    QStringList faults; ///< what was not understood, for people, with file and line; the limit is 1 until it is mended

    /// The file as it is now, as any editor saves it. Empty: the standard file.
    [[nodiscard]] static SafetySettings read(const QString& file = {});
    /// `~/.config/lockscope/lockscope.ini` or where $XDG_CONFIG_HOME says.
    [[nodiscard]] static QString standardFile();
};

} // namespace lockscope
