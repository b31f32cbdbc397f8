// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/problemstate.h"
#include "problems/recordedincident.h"

#include <QHash>

namespace lockscope {

/// An incident without an end, and what its IncidentTracker knows besides. Times are wall clock, in milliseconds.
struct OpenIncident {
    RecordedIncident incident;
    QHash<QByteArray, qsizetype> heldKeys {}; ///< indexes of the holds that have not ended; FollowedHolds changes it
    qint64 reportedMs = 0; ///< of the first report with the problem; 0 if that was before an interruption
    qint64 absentSinceMs = 0; ///< of the first complete report without the problem
    quint64 toldEvents = 0; ///< how many events IncidentStories had kept when the story was last continued
    quint64 number = 0; ///< Problem::entry; 0 until a report has had the problem
    size_t notedDigest = 0; ///< of the records of the problem, when its holds were last brought up to date
    qint64 notedMs = 0;
    qint64 announcedKeyCount = 0; ///< when IncidentTracker::update() last returned true for it
    qint64 announcedMs = 0;
    bool wasUndeclared = false; ///< no declaration applied at the first report with the problem
    bool isSeen = false; ///< in the current report
    bool isInherited = false; ///< from an earlier process, and nothing has contradicted it since
    std::optional<Resolution> resolution {}; ///< if evidence other than the end of a hold has ended the problem
};

} // namespace lockscope
