// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recording.h"

#include "families/familyregistry.h"

#include <algorithm>
#include <functional>
#include <ranges>

namespace lockscope {

namespace {

/// A writer says once a second that it is there.
constexpr qint64 liveToleranceMs = 3000;

/// Families by name: records have numbers.
class FamilyNames {
public:
    [[nodiscard]] FamilyId idOf(const QByteArray& name)
    {
        const auto known = m_ids.constFind(name);
        return known != m_ids.constEnd() ? *known : *m_ids.insert(name, FamilyRegistry::instance().byName(name));
    }

private:
    QHash<QByteArray, FamilyId> m_ids;
};

/// Keeps the status and the open gap while entries go by.
class PastReceiver final : public EntryReceiver {
public:
    WatchStatus status;
    QList<RecordedFilter> filters;
    bool isDamaged = false;

    void onScope(const RecordedScope& scope) override { filters = scope.filters; }
    void onDamage() override { isDamaged = true; }
    void onStatus(const WatchStatus& now) override { status = now; }
};

class StatusReceiver final : public EntryReceiver {
public:
    std::function<bool(const WatchStatus&)> wantsMore;
    bool isDone = false;

    [[nodiscard]] bool wants(const RecordedName& /*name*/) override { return false; }
    void onStatus(const WatchStatus& status) override { isDone = isDone || !wantsMore(status); }
};

PastLocks locksOf(EntryReader& reader, const WatchStatus& status, qint64 atMs)
{
    PastLocks past;
    FamilyNames families;
    past.snapshot.status = status;
    reader.eachLive([&](quint32 slot, const RecordedName& name, const RecordedLock& lock) {
        const FamilyId family = families.idOf(name.family);
        const RecordedHolder* holder = lock.hasToken ? reader.holderOf(lock.token) : nullptr;
        past.snapshot.locks.push_back(recordOf(slot, name, family, lock, holder));
        if (holder || (family == FamilyId::None && !name.family.isEmpty()))
            past.details.insert(slot, { holder ? *holder : RecordedHolder(), name.family });
    });
    past.snapshot.takenAtMs = atMs;
    past.snapshot.takenAt = pastTime(atMs);
    past.snapshot.status.locks = past.snapshot.locks.size();
    return past;
}

/// Whether nothing was missed between the segment and the one with `sequence`, which ended at `endMs`.
bool continuesSegment(const Segment& segment, quint64 sequence, qint64 endMs)
{
    // The writer drops a segment that does not fit at the end of the file, and its sequence stays unused.
    const bool replacesDropped = segment.sequence == sequence + 2 && segment.offset == segmentfile::dataStart
        && segment.startMs - endMs < liveToleranceMs;
    return !segment.beginsRecording && (segment.sequence == sequence + 1 || replacesDropped);
}

/// If the clock was set back, two segments may cover the time. The later one counts.
std::vector<Segment>::const_reverse_iterator segmentAt(const std::vector<Segment>& segments, qint64 atMs)
{
    return std::find_if(
        segments.rbegin(), segments.rend(), [atMs](const Segment& segment) { return segment.startMs <= atMs; });
}

PastLocks nothingKnown(qint64 atMs, const RecordedGap& gap)
{
    PastLocks past;
    past.snapshot.takenAtMs = atMs;
    past.snapshot.takenAt = pastTime(atMs);
    past.gap = gap;
    return past;
}

} // namespace

Result<Recording> Recording::open(const QString& file)
{
    Result<std::unique_ptr<SegmentReader>> reader = SegmentReader::open(file);
    if (!reader)
        return fail(reader.error());
    return Recording(std::move(*reader));
}

/// A killed writer has not said when its last segment ended, but when it was last alive.
qint64 Recording::endOf(const Segment& segment, bool isLast)
{
    return segment.isClosed() || !isLast ? std::max(segment.startMs, segment.endMs)
                                         : std::max(segment.startMs, m_file->recordedUntilMs());
}

RecordedSpan Recording::span(const Clock& clock)
{
    const std::vector<Segment> segments = m_file->segments();
    if (segments.empty())
        return {};
    const qint64 lastMs = endOf(segments.back(), true);
    const qint64 nowMs = clock.wallNow().toMSecsSinceEpoch();
    qint64 firstMs = lastMs;
    for (const Segment& segment : segments) {
        if (!segment.isDamaged)
            firstMs = std::min(firstMs, segment.startMs);
    }
    const bool isOpen = !segments.back().isClosed();
    const bool isLive = isOpen && std::abs(nowMs - lastMs) < liveToleranceMs;
    return { firstMs, lastMs, isLive, isOpen && !isLive };
}

qint64 Recording::coveredUntil(const Segment& segment, const std::vector<Segment>& all)
{
    const auto next = std::find_if(
        all.begin(), all.end(), [&segment](const Segment& other) { return other.sequence > segment.sequence; });
    const bool goesOn = next != all.end() && continuesSegment(*next, segment.sequence, segment.endMs);
    return std::max(endOf(segment, next == all.end()), goesOn ? next->startMs : 0);
}

std::optional<RecordedGap> Recording::unrecordedAt(qint64 atMs, const Clock& clock)
{
    const std::vector<Segment> segments = m_file->segments();
    const auto later = segmentAt(segments, atMs);
    if (later == segments.rend())
        return RecordedGap { 0, segments.empty() ? 0 : segments.front().startMs, GapReason::NotRecorded };
    const bool isLast = later == segments.rbegin();
    const qint64 endMs = coveredUntil(*later, segments);
    if (atMs <= endMs + (isLast && span(clock).isLive ? liveToleranceMs : 0))
        return {};
    return RecordedGap { endMs, isLast ? 0 : std::prev(later)->startMs, GapReason::NotRecorded };
}

PastLocks Recording::at(qint64 atMs, const Clock& clock)
{
    if (const std::optional<RecordedGap> gap = unrecordedAt(atMs, clock))
        return nothingKnown(atMs, *gap);
    const std::vector<Segment> segments = m_file->segments();
    const auto later = segmentAt(segments, atMs);
    if (later == segments.rend()) // the writer has just dropped it
        return nothingKnown(atMs, {});
    const qint64 nextMs = later == segments.rbegin() ? 0 : std::prev(later)->startMs;
    PastReceiver receiver;
    EntryReader reader(receiver);
    bool isGood = true;
    const SegmentReader::End end = m_file->read(*later, [&](QByteArrayView entries) {
        isGood = reader.read(entries, atMs);
        return isGood && !reader.isPast() && isWanted();
    });
    if (end == SegmentReader::End::Gone)
        return nothingKnown(atMs, { 0, nextMs, GapReason::NotRecorded });
    if (!isGood || end == SegmentReader::End::Damaged || receiver.isDamaged)
        return nothingKnown(atMs, { reader.nowMs(), nextMs, GapReason::Damaged });
    PastLocks past = locksOf(reader, receiver.status, atMs);
    past.filters = receiver.filters;
    if (receiver.status.gapOpen)
        past.gap = RecordedGap { receiver.status.gapSinceMs, 0, GapReason::LinkLost };
    return past;
}

void Recording::visitLastStatuses(const std::function<bool(const WatchStatus&)>& wantsMore)
{
    const std::vector<Segment> segments = m_file->segments();
    if (segments.empty())
        return;

    StatusReceiver receiver;
    receiver.wantsMore = wantsMore;
    EntryReader reader(receiver);
    std::ignore = m_file->read(segments.back(),
        [&](QByteArrayView entries) { return reader.read(entries) && !receiver.isDone && isWanted(); });
}

bool Recording::isWanted()
{
    m_wasEnded = m_wasEnded || (m_isWanted && !m_isWanted());
    return !m_wasEnded;
}

std::vector<Segment> Recording::segmentsIn(const Range& range)
{
    std::vector<Segment> segments = m_file->segments();
    const auto reaches = [&](const Segment& one) {
        const Segment* next = &one == &segments.back() ? nullptr : &one + 1;
        const qint64 followedMs = next && !next->beginsRecording ? next->startMs : 0;
        return std::max(endOf(one, !next), followedMs) >= range.sinceMs;
    };
    segments.erase(segments.begin(), std::find_if(segments.begin(), segments.end(), reaches));
    std::erase_if(segments, [&range](const Segment& one) {
        // The clock may have been set back after a later one.
        return one.startMs > range.untilMs || one.sequence < range.firstSegment || one.sequence >= range.endSegment;
    });
    return segments;
}

void Recording::visit(const Range& range, Place& place, Visitor& visitor)
{
    const std::vector<Segment> all = m_file->segments();
    for (const Segment& segment : segmentsIn(range)) {
        if (!visitor.wantsMore() || !isWanted())
            break;
        visitSegment(segment, coveredUntil(segment, all), range.untilMs, place, visitor);
    }
}

bool Recording::continuesAfter(const Range& range, const Place& place)
{
    return place.wasGood && (place.knownUntilMs >= range.untilMs || (place.open && span().isLive));
}

qint64 Recording::bytesOf(const Range& range)
{
    return std::ranges::fold_left(segmentsIn(range) | std::views::transform(&Segment::length), qint64(0), std::plus());
}

quint64 Recording::middleOf(const Range& range)
{
    const qint64 all = bytesOf(range);
    quint64 middle = 0;
    qint64 before = 0;
    qint64 least = all; // difference between the halves
    for (const Segment& segment : segmentsIn(range)) {
        const qint64 difference = std::abs(all - 2 * before);
        if (difference < least && !segment.beginsRecording) {
            least = difference;
            middle = segment.sequence;
        }
        before += segment.length;
    }
    return middle;
}

quint64 Recording::startOfLast(size_t count, const Range& range)
{
    const std::vector<Segment> segments = segmentsIn(range);
    return segments.size() > count ? segments[segments.size() - count].sequence : 0;
}

qint64 Recording::visitNew(Place& place, Visitor& visitor)
{
    const std::vector<Segment> segments = m_file->segments();
    for (const Segment& segment : segments) {
        if (place.firstSegment == 0) {
            place.firstSegment = segment.sequence;
            place.firstStartMs = segment.startMs;
        }
        const bool isNew = segment.sequence > place.lastSegment;
        if (isNew || (segment.sequence == place.lastSegment && place.open))
            visitSegment(segment, coveredUntil(segment, segments), std::numeric_limits<qint64>::max(), place, visitor);
    }
    return place.knownUntilMs;
}

bool Recording::canGoOn(const Place& place)
{
    const std::vector<Segment> segments = m_file->segments();
    return m_file->isInPlace() && !m_wasEnded && !segments.empty() && segments.front().sequence == place.firstSegment
        && segments.front().startMs == place.firstStartMs && segments.back().sequence >= place.lastSegment;
}

std::optional<SegmentDigest> Recording::digestTakenBy(Visitor& visitor, const Segment& segment, qint64 untilMs)
{
    if (!visitor.wantsDigests() || segment.endMs > untilMs)
        return std::nullopt;

    const std::optional<SegmentDigest> digest
        = SegmentDigest::decode(m_file->digestOf(segment, DigestMaker::mostBytes));
    // The index has the time of the last heartbeat, and entries can be later.
    const bool endsInRange = digest && digest->lastMs() <= untilMs;
    return endsInRange && visitor.takeDigest(*digest, segment.startMs) ? digest : std::nullopt;
}

SegmentReader::End Recording::readEntries(const Segment& segment, qint64 untilMs, Place& place, const Visitor& visitor)
{
    bool isGood = true;
    const SegmentReader::End end = m_file->read(segment, *place.open, [&](QByteArrayView entries) {
        isGood = place.reader->read(entries, untilMs);
        return isGood && !place.reader->isPast() && visitor.wantsMore() && isWanted();
    });
    return isGood ? end : SegmentReader::End::Damaged;
}

SegmentReader::End Recording::readOutline(const Segment& segment, const SegmentDigest& digest, EntryReader& reader)
{
    const SegmentReader::End end = m_file->read(
        segment, [&reader](QByteArrayView entries) { return reader.readState(entries) && !reader.hasState(); });
    if (end == SegmentReader::End::Gone)
        return end;
    const bool isGood = reader.hasState() && reader.read(digest.outline());
    return isGood ? SegmentReader::End::Whole : SegmentReader::End::Damaged;
}

void Recording::visitSegment(const Segment& segment, qint64 endMs, qint64 untilMs, Place& place, Visitor& visitor)
{
    std::optional<SegmentDigest> digest;
    if (segment.sequence != place.lastSegment) {
        place.reader = std::make_shared<EntryReader>(visitor);
        place.open.emplace(segment);
        const bool goesOn = place.wasGood && continuesSegment(segment, place.lastSegment, place.knownUntilMs);
        visitor.onSegment(place.reader, goesOn, place.knownUntilMs);
        digest = digestTakenBy(visitor, segment, untilMs);
    }
    const SegmentReader::End end
        = digest ? readOutline(segment, *digest, *place.reader) : readEntries(segment, untilMs, place, visitor);
    place.lastSegment = segment.sequence;
    place.wasGood = end != SegmentReader::End::Damaged && end != SegmentReader::End::Gone;
    place.knownUntilMs = place.wasGood ? std::min(untilMs, std::max(place.reader->nowMs(), endMs))
                                       : std::max(place.reader->nowMs(), std::min(segment.startMs, untilMs));
    if (!place.wasGood && end != SegmentReader::End::Gone)
        visitor.onDamage();
    if (end != SegmentReader::End::Open)
        place.open.reset();
}

} // namespace lockscope
