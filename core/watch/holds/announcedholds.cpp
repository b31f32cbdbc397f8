// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/announcedholds.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Together, the parts have room for a full backlog of 100,000 reads.
constexpr qsizetype mostAnnouncedKeysPerPart = 4000;
constexpr size_t rememberedNames = 4096;
/// How long the invalidation for a release may lag behind the read that found the key missing.
constexpr Milliseconds invalidationLag { 10 };
/// How much earlier than a reply the invalidation for a later write may arrive, on its own socket.
constexpr Milliseconds invalidationLead { 2 };
/// Per key, between two reads. The times of further touches are interpolated.
constexpr qsizetype mostTimedTouches = 128;

} // namespace

SteadyTime AnnouncedHolds::Entry::touchAt(quint32 index) const
{
    const auto timed = quint32(touchTimes.size());
    if (index < timed)
        return touchTimes[index];
    return touchTimes.back() + (lastTouch - touchTimes.back()) / (touches - timed) * (index - timed + 1);
}

void AnnouncedHolds::Entry::clearTouches(bool keepsLast)
{
    touches = keepsLast ? 1 : 0;
    touchTimes.clear();
    if (keepsLast)
        touchTimes.append(lastTouch);
}

const AnnouncedHolds::Entry* AnnouncedHolds::find(QByteArrayView key) const
{
    const HashedKey hashed = HashedKey::borrow(key);
    const auto& part = m_parts[partOf(hashed)];
    const auto found = part.constFind(hashed);
    return found == part.constEnd() ? nullptr : &*found;
}

AnnouncedHolds::Entry& AnnouncedHolds::entryOf(QByteArrayView key)
{
    if (Entry* entry = find(key))
        return *entry;

    const HashedKey hashed(key.toByteArray());
    auto& part = m_parts[partOf(hashed)];
    if (part.size() >= mostAnnouncedKeysPerPart)
        part.clear(); // reads are far behind, which the watch reports as a gap
    return part[hashed];
}

void AnnouncedHolds::noteTouch(Entry& entry, SteadyTime now)
{
    if (std::exchange(entry.isLeftOver, false) && now - entry.lastTouch > invalidationLag)
        entry.clearTouches(false);
    if (entry.touches++ < mostTimedTouches)
        entry.touchTimes.append(now);
    entry.lastTouch = now;
}

void AnnouncedHolds::note(QByteArrayView key, KeyVerb verb, Known known, SteadyTime now)
{
    if (verb == KeyVerb::Touched)
        return noteTouch(entryOf(key), now);
    Entry* entry = find(key);
    if (isFinal(verb)) {
        if (entry && entry->openedAt) {
            entry->ended.push_back({ *std::exchange(entry->openedAt, std::nullopt), verb, now });
        } else if (known != Known::Nothing && !(entry && entry->endOfKnown)) {
            Entry& ended = entryOf(key);
            ended.endOfKnown = verb;
            ended.endOfKnownAt = now;
        }
    } else if (verb == KeyVerb::ExpireSet && entry) {
        entry->hasTtl = true;
    } else if (verb == KeyVerb::Set || verb == KeyVerb::ElementSet) {
        const bool isFree = known == Known::Nothing || (entry && entry->endOfKnown);
        if (!isFree && !(known == Known::StaleHolder && verb == KeyVerb::Set))
            return; // a renewal or an overwrite
        Entry& opened = entryOf(key);
        if (!isFree)
            opened.endOfKnown = KeyVerb::Ignored;
        opened.openedAt = opened.openedAt.value_or(now);
    }
}

std::optional<KeyVerb> AnnouncedHolds::endOfKnown(QByteArrayView key) const
{
    const Entry* entry = find(key);
    return entry ? entry->endOfKnown : std::nullopt;
}

bool AnnouncedHolds::isEndAmbiguous(QByteArrayView key) const
{
    const Entry* entry = find(key);
    // An early end is the known holder's if no later hold was announced.
    const bool isOnlyHold = entry && entry->endOfKnown && !entry->openedAt && entry->ended.empty();
    return entry && (entry->isReadOvertaken || (entry->isEndEarly && !isOnlyHold));
}

std::optional<SteadyTime> AnnouncedHolds::firstTouch(QByteArrayView key) const
{
    const Entry* entry = find(key);
    return entry && entry->touches > 0 ? std::optional(entry->touchAt(0)) : std::nullopt;
}

std::optional<HoldTiming> AnnouncedHolds::timingOfKnown(
    QByteArrayView key, SteadyTime sentAt, SteadyTime receivedAt, bool isReplaced) const
{
    const Entry* entry = find(key);
    if (entry && entry->endOfKnown.value_or(KeyVerb::Ignored) != KeyVerb::Ignored)
        return HoldTiming { entry->endOfKnownAt, isEndAmbiguous(key) };
    if (!entry || countOf(*entry) == 0)
        return std::nullopt;

    // The read accounts for the end, and for the acquisition by a new holder.
    const qsizetype explained = isReplaced ? 2 : 1;
    const qsizetype touches = std::ranges::upper_bound(entry->touchTimes, receivedAt) - entry->touchTimes.begin();
    // If a later touch prompted the read, the carried one was part of the acquisition, like EXPIRE after SETNX.
    const bool endsWithCarry = entry->hasCarry
        && (entry->touches == 0 || (entry->touchAt(0) > sentAt && (touches + 1) % 2 == explained % 2));
    if (endsWithCarry)
        return HoldTiming { entry->endOfKnownAt, true, entry->carriedFrom };
    return HoldTiming { entry->touchAt(0), entry->hasCarry || touches > explained };
}

std::span<const SteadyTime> AnnouncedHolds::touchesOf(QByteArrayView key) const
{
    const Entry* entry = find(key);
    if (!entry || entry->hasCarry)
        return {};
    return { entry->touchTimes.constData(), size_t(entry->touchTimes.size()) };
}

bool AnnouncedHolds::isReopened(QByteArrayView key) const
{
    const Entry* entry = find(key);
    return entry && entry->openedAt && entry->endOfKnown.value_or(KeyVerb::Ignored) != KeyVerb::Ignored;
}

bool AnnouncedHolds::hasUnread(QByteArrayView key, bool countsTouches) const
{
    const Entry* entry = find(key);
    return entry && (!entry->ended.empty() || (countsTouches && countOf(*entry) >= 4));
}

/// With client tracking, a hold is two touches: its acquisition and its end. Among more than two, any touch may be a
/// renewal instead, or several writes that the server has merged into one message.
std::vector<UnreadHold> AnnouncedHolds::take(Entry& entry, quint32 firstTouch, quint32 pairs)
{
    std::vector<UnreadHold> holds = std::exchange(entry.ended, {});
    for (quint32 touch = firstTouch; touch < firstTouch + 2 * pairs; touch += 2)
        holds.push_back({ entry.touchAt(touch), KeyVerb::Ignored, entry.touchAt(touch + 1), countOf(entry) > 2 });

    entry.hasCarry = entry.isReadOvertaken = entry.isEndEarly = false;
    entry.endOfKnown.reset();
    return holds;
}

void AnnouncedHolds::dropIfEmpty(QByteArrayView key, const Entry& entry)
{
    if (!entry.openedAt && !entry.endOfKnown && entry.touches == 0)
        forget(key);
}

std::vector<UnreadHold> AnnouncedHolds::takeAfterEnd(QByteArrayView key, bool countsTouches)
{
    Entry* entry = find(key);
    if (!entry)
        return {};

    const quint32 count = countsTouches && entry->touches > 0 ? countOf(*entry) : 1;
    std::vector<UnreadHold> holds = take(*entry, entry->hasCarry ? 0 : 1, (count - 1) / 2);
    entry->clearTouches(count % 2 == 0); // an even count includes the acquisition of the next hold
    dropIfEmpty(key, *entry);
    return holds;
}

std::vector<UnreadHold> AnnouncedHolds::takeBeforeHolder(QByteArrayView key, bool countsTouches)
{
    Entry* entry = find(key);
    if (!entry)
        return {};

    const quint32 count = countsTouches && entry->touches > 0 ? countOf(*entry) : 1;
    std::vector<UnreadHold> holds = take(*entry, 0, (count - 1) / 2);
    if (count % 2 == 0)
        *entry = withCarriedTouch(*entry);
    else
        forget(key);
    return holds;
}

std::vector<UnreadHold> AnnouncedHolds::takeOfMissing(QByteArrayView key, bool isKnownName, SteadyTime now)
{
    Entry* entry = find(key);
    if (!entry)
        return {};
    if (entry->touches == 1) {
        entry->isLeftOver = true;
        return {};
    }
    const bool isLock = isKnownName || entry->hasTtl || entry->touches > 0;
    const bool isOdd = entry->touches % 2 != 0;
    std::vector<UnreadHold> holds = take(*entry, 0, entry->touches / 2);
    // The key is missing, so a touch that clearly preceded the reply was an end and not the next acquisition.
    if (isOdd && now - entry->lastTouch > invalidationLead)
        holds.back().until = entry->lastTouch;

    entry->clearTouches(isOdd);
    entry->isLeftOver = isOdd;
    dropIfEmpty(key, *entry);
    return isLock ? holds : std::vector<UnreadHold>();
}

quint32 AnnouncedHolds::confirmHolder(QByteArrayView key, bool isAfterEnd)
{
    const Entry* entry = find(key);
    const bool hasEnd = entry && entry->endOfKnown.value_or(KeyVerb::Ignored) != KeyVerb::Ignored;
    if (!entry || (hasEnd && !isAfterEnd))
        return 0;
    const auto holds = quint32(hasEnd ? entry->ended.size() + (entry->openedAt ? 1 : 0) : entry->touches / 2);
    forget(key);
    return holds;
}

/// One touch more than the reading explains is usually the end of the hold that was just read.
AnnouncedHolds::Entry AnnouncedHolds::withCarriedTouch(const Entry& entry)
{
    Entry next;
    next.hasCarry = true;
    next.carriedFrom = entry.touchAt(std::max(entry.touches, 2U) - 2);
    next.endOfKnownAt = entry.lastTouch;
    return next;
}

void AnnouncedHolds::noteHandover(QByteArrayView key)
{
    if (Entry* entry = find(key); entry && countOf(*entry) == 3)
        *entry = withCarriedTouch(*entry);
    else
        forget(key);
}

void AnnouncedHolds::forget(QByteArrayView key)
{
    const HashedKey hashed = HashedKey::borrow(key);
    m_parts[partOf(hashed)].remove(hashed);
}

AnnouncedHolds::Name& AnnouncedHolds::nameOf(QByteArrayView key)
{
    m_names.resize(rememberedNames);
    const size_t hash = qHash(key);
    Name& name = m_names[hash % rememberedNames];
    if (name.hash != quint32(hash / rememberedNames))
        name = { .hash = quint32(hash / rememberedNames) };
    return name;
}

AnnouncedHolds::Name AnnouncedHolds::findName(QByteArrayView key) const
{
    if (m_names.empty())
        return {};

    const size_t hash = qHash(key);
    const Name& name = m_names[hash % rememberedNames];
    return name.hash == quint32(hash / rememberedNames) ? name : Name();
}

void AnnouncedHolds::rememberName(QByteArrayView key, FamilyId family) { nameOf(key).family = family; }

FamilyId AnnouncedHolds::familyOfName(QByteArrayView key) const { return findName(key).family; }

void AnnouncedHolds::noteSeenEnd(QByteArrayView key, SteadyTime::duration held, SteadyTime end)
{
    SeenEnds& seen = nameOf(key).seen;
    seen = { std::min(seen.shortestHold, held), std::max(seen.longestHold, held), end };
}

} // namespace lockscope
