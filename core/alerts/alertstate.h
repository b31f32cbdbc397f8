// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/hookrunner.h"
#include "base/result.h"
#include "base/text/jsonwriter.h"
#include "connections/suggestedcommand.h"

#include <QJsonObject>

namespace lockscope {

/// The files in which alerts of one server are kept.
struct AlertFiles {
    QString state; ///< written by whoever judges
    QString silences; ///< written by whoever silences
    QString holds {}; ///< learned hold times; written by the watch session

    /// The same with the state of an open window, which evaluates the rules beside any recorder.
    [[nodiscard]] AlertFiles ofWindow() const;
    /// Beside a recording: `NAME.alerts.json`, `NAME.silences.json` and `NAME.holds.json`.
    [[nodiscard]] static AlertFiles beside(const QString& recording);
};

/// What whoever judges has written down last.
struct AlertState {
    qint64 savedMs = 0; ///< wall clock; 0: never
    qint64 heartbeatMs = 30'000; ///< the writer saves at least this often
    bool isWatched = false; ///< its writer is still running
    bool hasFailedSave = false; ///< the writer could not replace the file with a newer state
    AlertRemarks remarks;
    QString server;
    QString scope; ///< AlertKeeper::Options::scope; empty in older files
    std::optional<Blindness> blindness;
    QList<Notice> notices;
    QList<HookRun> runs; ///< the newest, oldest first
    QList<HookTask> open; ///< of which no end is known; hooks by name and command
    QJsonObject memory; ///< AlertJudge::memory(), as it was read

    /// Whether this is what the rules say at `nowMs`: the writer runs, has saved recently, and has not failed to save.
    [[nodiscard]] bool isCurrent(qint64 nowMs) const;
};

/// As the state file and `alerts --test-hook --json` have it.
void writeHookRun(JsonWriter& json, const HookRun& run);

/// Errors: Unreadable. Where nobody ever judged, an empty one.
[[nodiscard]] Result<AlertState> readAlertState(const AlertFiles& files);
/// What can be said at `nowMs`: where nobody judges, or he does not see the locks, that is said first, and nothing is
/// called firing. Never empty unless all is well.
[[nodiscard]] QList<Notice> presentNotices(const AlertState& state, qint64 nowMs, const CommandTarget& target);
/// `memory`: AlertJudge::memory(). Errors: Storage.
[[nodiscard]] Status saveAlertState(const AlertFiles& files, const AlertState& state, QByteArrayView memory);

/// Marks the saved state as outdated after a failed save. Needs no disk space; the next successful save clears the
/// mark.
void markAlertStateOutdated(const AlertFiles& files);
[[nodiscard]] bool isAlertStateMarkedOutdated(const AlertFiles& files);

/// Those that have not ended at `nowMs`. Errors: Unreadable.
[[nodiscard]] Result<QList<Silence>> readSilences(const AlertFiles& files, qint64 nowMs);
/// Adds one, or takes the place of those with the same match; one that ends at once only ends those. Errors:
/// Unreadable, Storage.
[[nodiscard]] Status addSilence(const AlertFiles& files, const Silence& silence);

/// Where a rules file is looked for: `$LOCKSCOPE_ALERTS_FILE`, else `lockscope/alerts.conf` in the standard place of
/// settings.
[[nodiscard]] QString standardAlertFile();
/// The text of a rules file; nothing where there is none. Errors: Unreadable.
[[nodiscard]] Result<std::optional<QByteArray>> readAlertFile(const QString& path);

} // namespace lockscope
