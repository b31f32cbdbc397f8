// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

namespace lockscope {

/// What happened to a lock. The names are stored and are the JSON field `event`.
enum class StoryStep : quint8 {
    Found, ///< the lock was already held
    Acquired,
    Refused,
    Renewed,
    Released,
    Expired,
    Deleted, ///< the client deleted the hold of `other`
    Overwrote, ///< the client wrote the key without a condition; `other` lost its hold, if set
    UsedLate, ///< the client tried to release or renew a hold that it had lost
    Failed, ///< the server rejected the client's command
    Forced, ///< `other` force-released the hold
    Lost, ///< eviction, restart, failover or flush
    Ended, ///< in an unknown way
    ReleasedFree, ///< the client tried to release the lock while nobody held it
    Gap, ///< events between `atMs` and `untilMs` are unknown; it has no key if it concerns all
};
inline constexpr int storyStepCount = int(StoryStep::Gap) + 1;
[[nodiscard]] QLatin1StringView storyStepName(StoryStep step);

/// One step, or its repetitions. A value without tokens. Times are ms of the wall clock.
struct StoryEvent {
    StoryStep step = StoryStep::Found;
    qint64 atMs = 0;
    qint64 untilMs = 0; ///< of the last repetition, or the end of a gap; else 0
    qint64 count = 1;
    qint32 database = 0;
    QByteArray key {};
    QByteArray field {}; ///< set if the lock is one field or member of the key
    QString client {}; ///< as displayed; the holder, if the step happened to it. Empty if unknown
    QString other {}; ///< see StoryStep; for an overlap, the client that held the lock meanwhile
    qint64 ttlMs = 0; ///< that the client set; 0 if unknown or none
    qint64 overlapMs = 0; ///< for how long `client` and `other` both relied on the lock until this step; else 0
    quint64 tokenId = 0; ///< traceTokenId() of the hold that a traced step concerns; else 0. Not stored
    bool hasOtherClients = false; ///< not all repetitions came from `client`
    bool isCertain = true; ///< false: inferred
    bool isTraced = false; ///< from MONITOR, which alone shows refusals and late clients
    QString process {}; ///< TracedClient::process of `client`

    friend bool operator==(const StoryEvent&, const StoryEvent&) = default;
};

/// Calls `field(name, member)` for what the evidence file and the incident file store of an event, apart from its step.
template <typename Field> void eachStoredStoryField(StoryEvent& event, Field& field)
{
    field("at_ms", event.atMs);
    field("until_ms", event.untilMs);
    field("count", event.count);
    field("db", event.database);
    field("key", event.key);
    field("field", event.field);
    field("client", event.client);
    field("other", event.other);
    field("ttl_ms", event.ttlMs);
    field("overlap_ms", event.overlapMs);
    field("others", event.hasOtherClients);
    field("certain", event.isCertain);
    field("traced", event.isTraced);
    field("process", event.process);
}

/// What clients did to some locks, oldest first.
using LockStory = QList<StoryEvent>;

/// A diagnosis reports this many events.
inline constexpr qsizetype mostStoryEvents = 200;
/// A finding or an incident keeps this many.
inline constexpr qsizetype mostStoredStoryEvents = 24;

/// Orders the events by time, and keeps the latest `most`. Simultaneous events keep their order.
void orderStory(LockStory& story, qsizetype most = mostStoryEvents);

/// Combines two accounts of the same locks, without telling anything twice. For each lock, `preferred` replaces `other`
/// from its first event until `preferredUntilMs`, or until its last event if that is later. The result is ordered, and
/// has at most mostStoryEvents.
[[nodiscard]] LockStory mergedStory(const LockStory& other, const LockStory& preferred, qint64 preferredUntilMs = 0);

} // namespace lockscope
