// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "locks/status/health.h"
#include "problems/problemtally.h"
#include "redis/environment.h"

#include <QString>

#include <optional>

namespace lockscope {

class AlertWatch;
class LockTableModel;
class Session;
struct ConnectionChoice;

using TabHealth = Health;

/// What the tab bar and the Overview show of one tab. A value.
struct TabSummary {
    QString name; ///< masked in presentation mode
    QString address; ///< without password; masked in presentation mode
    Environment environment = Environment::Unspecified;
    TabHealth health = TabHealth::Disconnected;
    // Nothing: unknown. While the list is incomplete, the counts are lower bounds.
    std::optional<qsizetype> locks;
    std::optional<qsizetype> alerts;
    ProblemTally tally;
    bool hasCriticalAlert = false;
    bool hasLostLock = false; ///< one of the user's own, while the tab was in the background

    [[nodiscard]] Tone alertTone() const { return hasCriticalAlert ? Tone::Danger : Tone::Warning; }
    friend bool operator==(const TabSummary&, const TabSummary&) = default;
};

/// `recording`: the file that the tab shows instead of a server; may be empty.
[[nodiscard]] TabSummary summarizeTab(const Session& session, const ConnectionChoice& choice, const QString& recording,
    const LockTableModel& model, const AlertWatch& alerts);

/// How to show a TabHealth: always a word or a shape, never a color alone.
struct HealthLook {
    QString text;
    QString icon; ///< for tintedPixmap()
    Tone tone;
};
[[nodiscard]] HealthLook healthLook(TabHealth health);

} // namespace lockscope
