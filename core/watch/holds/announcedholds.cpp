// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/announcedholds.h"

namespace lockscope {

namespace {

/// Together, the parts have room for a full backlog of 100,000 reads.
constexpr qsizetype mostAnnouncedKeysPerPart = 4000;
constexpr size_t rememberedNames = 4096;
/// How long the invalidation for a release may lag behind the read that found the key missing.
constexpr Milliseconds invalidationLag { 10 };

} // namespace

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
        entry.touches = 0;
    if (entry.touches++ == 0)
        entry.firstTouch = now;
    entry.lastTouch = now;
}

void AnnouncedHolds::note(QByteArrayView key, KeyVerb verb, Known known, SteadyTime now)
{
    if (verb == KeyVerb::Touched)
        return noteTouch(entryOf(key), now);
    Entry* entry = find(key);
    if (isFinal(verb)) {
        if (entry && entry->openedAt)
            entry->ended.push_back({ *std::exchange(entry->openedAt, std::nullopt), verb });
        else if (known != Known::Nothing && !(entry && entry->endOfKnown))
            entryOf(key).endOfKnown = verb;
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
    return entry && entry->touches > 0 ? std::optional(entry->firstTouch) : std::nullopt;
}

bool AnnouncedHolds::hasUnread(QByteArrayView key, bool countsTouches) const
{
    const Entry* entry = find(key);
    return entry && (!entry->ended.empty() || (countsTouches && countOf(*entry) >= 4));
}

/// With client tracking, a hold is two touches: its acquisition and its end.
std::vector<UnreadHold> AnnouncedHolds::take(Entry& entry, quint32 unexplainedTouches)
{
    std::vector<UnreadHold> holds = std::exchange(entry.ended, {});
    holds.insert(holds.end(), unexplainedTouches / 2, UnreadHold { entry.firstTouch, KeyVerb::Ignored });
    entry.touches = 0;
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
    // An even count includes the acquisition of the next hold.
    const quint32 next = countsTouches && entry->touches > 0 && countOf(*entry) % 2 == 0 ? 1 : 0;
    std::vector<UnreadHold> holds = take(*entry, countsTouches && entry->touches > 0 ? countOf(*entry) - 1 : 0);
    entry->touches = next;
    entry->firstTouch = entry->lastTouch;
    dropIfEmpty(key, *entry);
    return holds;
}

std::vector<UnreadHold> AnnouncedHolds::takeBeforeHolder(QByteArrayView key, bool countsTouches)
{
    Entry* entry = find(key);
    if (!entry)
        return {};
    entry->openedAt.reset(); // the hold that was read
    const bool isAhead = countsTouches && countOf(*entry) > 0 && countOf(*entry) % 2 == 0;
    std::vector<UnreadHold> holds = takeAfterEnd(key, countsTouches);
    if (isAhead) {
        forget(key);
        carryTouch(key);
    }
    return holds;
}

std::vector<UnreadHold> AnnouncedHolds::takeOfMissing(QByteArrayView key, bool isKnownName)
{
    Entry* entry = find(key);
    if (!entry)
        return {};
    if (entry->touches == 1) {
        entry->isLeftOver = true;
        return {};
    }
    const bool isLock = isKnownName || entry->hasTtl || entry->touches > 0;
    const quint32 next = entry->touches % 2;
    std::vector<UnreadHold> holds = take(*entry, entry->touches);
    entry->touches = next;
    entry->firstTouch = entry->lastTouch;
    entry->isLeftOver = next > 0;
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
void AnnouncedHolds::carryTouch(QByteArrayView key) { entryOf(key).hasCarry = true; }

void AnnouncedHolds::noteHandover(QByteArrayView key)
{
    const Entry* entry = find(key);
    const bool isAhead = entry && countOf(*entry) == 3;
    forget(key);
    if (isAhead)
        carryTouch(key);
}

void AnnouncedHolds::forget(QByteArrayView key)
{
    const HashedKey hashed = HashedKey::borrow(key);
    m_parts[partOf(hashed)].remove(hashed);
}

void AnnouncedHolds::rememberName(QByteArrayView key, FamilyId family)
{
    m_names.resize(rememberedNames);
    const size_t hash = qHash(key);
    m_names[hash % rememberedNames] = { quint32(hash / rememberedNames), family };
}

FamilyId AnnouncedHolds::familyOfName(QByteArrayView key) const
{
    if (m_names.empty())
        return FamilyId::None;
    const size_t hash = qHash(key);
    const Name& name = m_names[hash % rememberedNames];
    return name.hash == quint32(hash / rememberedNames) ? name.family : FamilyId::None;
}

} // namespace lockscope
