// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemtally.h"
#include "problems/recordedincident.h"
#include "recording/lockhistory.h"
#include "trends/storylanes.h"

// What happened to some locks, from all sources: the story, its lanes, one sentence and the fix. Times are ms of the
// wall clock. Pure functions, for any thread.
namespace lockscope {

struct HoldChart;

/// A story has the events of this many holds; a HoldChart has all holds. A hold has up to three events, and the story
/// needs room for those of traces.
inline constexpr qsizetype mostChronicleHolds = mostStoryEvents / 5;

/// The pointers may be null, and are used only during lockChronicle().
struct ChronicleSources {
    LockSelection selection {};
    const LockHistory* history = nullptr; ///< of the selection
    QList<RecordedIncident> incidents {}; ///< of the selection, oldest first
    const TraceReport* trace = nullptr; ///< the running or latest one
    const ProblemReport* report = nullptr; ///< the current problems and leads
    qint64 focusMs = 0; ///< the time of interest; 0: the current problem, else the latest mishap, else the end
    bool hidesClients = false; ///< numbers replace the names of clients and operators, and no text names them
    const HoldChart* chart = nullptr; ///< of `history` and `trace`
};

/// A value. Its texts are translated plain text, and name clients.
struct LockChronicle {
    LockStory story {}; ///< of the holds around the time of interest
    QList<StoryLane> lanes {}; ///< all of them; a view shows foldedStoryLanes()
    QString sentence {};
    QString fix {}; ///< empty if nothing suggests a mistake
    Urgency urgency = Urgency::None;
    qint64 fromMs = 0; ///< the period that the sentence is about; both are 0 without a story
    qint64 untilMs = 0;
    qint64 focusMs = 0; ///< the moment that the sentence is about
    bool isExcerpt = false; ///< the history has holds that the story omits
    bool omitsTracedHolds = false; ///< the chart names more holders, and the story has no mistake to show instead
    bool isAboutCurrentHolds = false; ///< the sentence and the fix describe a problem of the holds that last now
    qint64 completeFromMs = 0; ///< an excerpt has every hold between these times
    qint64 completeUntilMs = 0;
    QList<StorySpan>
        tracedSpans {}; ///< all waits and overlaps that traces saw, also outside an excerpt; without events
};

[[nodiscard]] LockChronicle lockChronicle(const ChronicleSources& sources);

/// Selects exactly these keys; without any, all locks.
[[nodiscard]] LockSelection selectionOfKeys(const QByteArrayList& keys, qint32 database);

} // namespace lockscope
