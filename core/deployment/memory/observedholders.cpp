// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/observedholders.h"

#include "base/async/workerpool.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/publictoken.h"
#include "memory/recordingplace.h"
#include "operations/model/actanswer.h"
#include "recording/lockhistory.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

constexpr qsizetype mostObservedReleases = 10'000;
constexpr qsizetype mostSightingsOfLock = 8;

struct LaterHolderSearch {
    MemoryPlaces places {};
    QList<AuditEntry> entries {};
    ObservedHolders::Sightings sightings {};
};

void addHolderSighting(QList<ObservedHolders::Sighting>& sightings, ObservedHolders::Sighting sighting)
{
    if (sightings.size() == mostSightingsOfLock)
        sightings.removeFirst();
    sightings.append(std::move(sighting));
}

void addRecordedSightings(LaterHolderSearch& search, const QString& file, Milliseconds clockOffset)
{
    Result<Recording> recording = Recording::open(file);
    if (!recording)
        return;

    auto keys = search.entries | std::views::transform(&AuditEntry::key) | std::ranges::to<QSet<QByteArray>>();
    HistoryQuery query;
    query.sinceMs = std::ranges::min(search.entries, {}, &AuditEntry::atMs).atMs + clockOffset.count();
    query.filter = [&keys](const QByteArray& key, const QByteArray& /*family*/) { return keys.contains(key); };

    const LockHistory history = historyOf(*recording, query);
    for (const HeldInterval& held : history.intervals) {
        LaterHolder holder;
        if (held.holder != 0)
            holder = { QString::fromLatin1(shownPrint(held.holder).mid(1)),
                recordedHolderText(history.holderOf(held).owner, {}) };

        const RecordedName& lock = history.locks[held.lock];
        holder.type = lock.type;
        addHolderSighting(search.sightings[{ lock.database, lock.key }],
            { holder, held.fromMs - clockOffset.count(), held.isFromKnown });
    }
}

void searchRecordedHolders(LaterHolderSearch& search)
{
    const MemoryPlaces& places = search.places;
    const QStringList files = existingRecordings(places.specs, places.lineage);
    for (const QString& file : files)
        addRecordedSightings(search, file, Milliseconds(0));
    if (places.recorder && !places.recorder->recording.isEmpty())
        addRecordedSightings(search, places.recorder->recording, places.recorder->clockOffset);
}

LaterHolders holdersSightedAfter(const AuditEntry& entry, const QList<ObservedHolders::Sighting>& sightings)
{
    LaterHolders holders;
    for (const ObservedHolders::Sighting& sighting : sightings) {
        // A watch can learn of the released hold itself after the release has begun.
        const QString& fingerprint = sighting.holder.fingerprint;
        const bool mayBeReleasedHold
            = fingerprint.isEmpty() || fingerprint == entry.outcomeFingerprint || fingerprint == entry.tokenFingerprint;
        const bool startedAfterRelease = sighting.isStartKnown && sighting.sinceMs > entry.outcomeAtMs;
        if (sighting.sinceMs >= entry.atMs && (!mayBeReleasedHold || startedAfterRelease))
            holders.append(sighting.holder);
    }
    return holders;
}

} // namespace

ObservedHolders::ObservedHolders(const MemoryPlaces& places)
    : m_places(places)
{
}

void ObservedHolders::noteRelease(const LockPlace& lock)
{
    if (m_live.contains(lock))
        return;

    m_live.insert(lock, {});
    m_order.append(lock);
    if (m_order.size() > mostObservedReleases)
        m_live.remove(m_order.takeFirst());
}

void ObservedHolders::take(const LockDelta& delta)
{
    if (m_live.isEmpty())
        return;

    for (const LockEvent& event : delta.events) {
        // In a key with several holders, a change of holder can also mean that the first one has left.
        const bool isHandover = event.kind == LockEventKind::HolderChanged
            && actingFamily(FamilyRegistry::instance(), event.family).keyType() == KeyType::String;
        const bool isAcquisition = event.kind == LockEventKind::Acquired || isHandover;
        if (!isAcquisition && event.kind != LockEventKind::Found)
            continue;
        const auto lock = m_live.find({ event.database, event.key });
        if (lock == m_live.end())
            continue;

        LaterHolder holder;
        if (event.hasToken) {
            const LockFamily& family = actingFamily(FamilyRegistry::instance(), event.family);
            holder = { tokenFingerprint(event.token),
                recordedHolderText(PublicToken(event).allowed(family.ownerHints(event.token)), {}),
                family.keyType().value_or(KeyType::Other) };
        }
        addHolderSighting(*lock, { holder, event.atMs, isAcquisition });
    }
}

void ObservedHolders::find(const QList<AuditEntry>& entries, UniqueFunction<void(QList<LaterHolders>)> handler)
{
    auto report = [this, handler = std::move(handler)](const LaterHolderSearch& search) mutable {
        QList<LaterHolders> holders;
        for (const AuditEntry& entry : search.entries) {
            const LockPlace lock { entry.database, entry.key };
            holders.append(holdersSightedAfter(entry, m_live.value(lock) + search.sightings.value(lock)));
        }
        handler(std::move(holders));
    };
    runInPool<LaterHolderSearch>(this, { m_places, entries }, &searchRecordedHolders, std::move(report));
}

} // namespace lockscope
