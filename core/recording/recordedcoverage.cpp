// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordedcoverage.h"

#include "base/durationtext.h"
#include "recording/historytext.h"
#include "recording/recordingtext.h"

namespace lockscope {

BlindSpot gapSpot(const RecordedGap& gap)
{
    const BlindSpot::Kind kind = gap.reason == GapReason::LinkLost ? BlindSpot::Kind::Gap
        : gap.reason == GapReason::TooMany                         ? BlindSpot::Kind::StalledConsumer
                                                                   : BlindSpot::Kind::NotRecorded;
    return { kind, gapText(gap) };
}

Coverage coverageOf(const RecorderTroubles& troubles)
{
    Coverage coverage = Coverage::complete();
    if (troubles.unsavedSinceMs > 0)
        coverage.add({ BlindSpot::Kind::NotRecorded,
            RecordingText::tr("the recorder has been unable to save its files since %1, so later holds, incidents and "
                              "actions may be missing. Check the recorder's disk space and log")
                .arg(wallTimeText(troubles.unsavedSinceMs)) });
    // Any client can publish a malformed announcement, which must not make every result incomplete.
    if (troubles.droppedAtMs > 0)
        coverage.add({ BlindSpot::Kind::StalledConsumer,
            RecordingText::tr("some actions of operators may be missing: the recorder dropped announcements that were "
                              "malformed, too large or too numerous, most recently at %1")
                .arg(wallTimeText(troubles.droppedAtMs)),
            false });
    return coverage;
}

Coverage limitsOf(const LockHistory& history)
{
    Coverage coverage = coverageOf(history.troubles);
    for (const RecordedFilter& filter : history.filters)
        coverage.add({ BlindSpot::Kind::NotRecorded, filterText(filter) });
    if (history.wasPolled)
        coverage.add({ BlindSpot::Kind::Gap,
            RecordingText::tr("briefly held locks may not be listed: the server sent no change notifications, so the "
                              "recorder used polling") });
    if (history.unreadableKeys > 0)
        coverage.add({ BlindSpot::Kind::UnreadableKeys,
            RecordingText::tr(
                "some locks may not be listed because the recorder lacked permission to read some keys: %1")
                .arg(history.unreadableKeys) });
    if (history.unreadHolds > 0)
        coverage.add({ BlindSpot::Kind::NotChecked,
            RecordingText::tr("some locks (at least %1) disappeared before their holder could be identified")
                .arg(history.unreadHolds),
            false });
    for (const BlindSpot& spot : history.serverSpots)
        coverage.add(spot);
    if (history.sampledKeys > 0)
        coverage.add(sampledKeysSpot(history.sampledKeys));
    return coverage;
}

Coverage coverageOf(const LockHistory& history, const HistoryQuery& query)
{
    Coverage coverage = Coverage::complete();
    for (const RecordedGap& gap : history.gaps)
        coverage.add(gapSpot(gap));
    for (BlindSpot spot : limitsOf(history).blindSpots()) {
        // An unidentified holder may be the one that the query names.
        if (spot.kind == BlindSpot::Kind::NotChecked && !query.holder.isEmpty())
            spot.couldChangeAnswer = true;
        coverage.add(spot);
    }
    if (history.firstMs == 0 && history.gaps.empty())
        coverage.add({ BlindSpot::Kind::NotRecorded, RecordingText::tr("nothing was recorded at that time") });
    else if (!history.wasScanned && coverage.isComplete())
        coverage.add({ BlindSpot::Kind::ScanUnfinished,
            RecordingText::tr(
                "some locks may not be listed: the recorder had not finished reading all keys at that time") });
    if (query.database && !history.databases.isEmpty() && !history.databases.contains(*query.database))
        coverage.add({ BlindSpot::Kind::DatabasesLeftOut, recordedDatabasesText(history.databases) });
    if (query.key && query.key->size() > EntryWriter::mostKeyBytes)
        coverage.add({ BlindSpot::Kind::LongKeys,
            RecordingText::tr("a recording keeps only the first %1 bytes of a key").arg(EntryWriter::mostKeyBytes) });
    return coverage;
}

Coverage coverageOf(const PastLocks& past)
{
    Coverage coverage = past.gap ? Coverage(gapSpot(*past.gap)) : Coverage::complete();
    const QList<BlindSpot> watched = coverageOf(past.snapshot.status).blindSpots();
    for (const BlindSpot& spot : watched) {
        const bool repeatsGap = spot.kind == BlindSpot::Kind::Gap || spot.kind == BlindSpot::Kind::ScanUnfinished;
        if (!past.gap || !repeatsGap)
            coverage.add(spot);
    }
    for (const RecordedFilter& filter : past.filters)
        coverage.add({ BlindSpot::Kind::NotRecorded, filterText(filter) });
    return coverage;
}

} // namespace lockscope
