// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"
#include "locks/status/watchstatus.h"

#include <memory>

#include <QMap>

namespace lockscope {

/// A glob that seems to name the locks of one family.
struct PatternProposal {
    QByteArray match; ///< as MATCH and `--match` take it; what must be taken literally is escaped
    FamilyId family = FamilyId::None;
    float confidence = 0; ///< 0 to 1: the mean of the locks seen, times `purity`
    float purity = 1; ///< of the keys read that match the glob, how many are locks: 0 to 1
    quint64 count = 0; ///< locks seen
    quint64 noTtl = 0; ///< of these, without a TTL
    double share = 0; ///< `count` of all keys that were read, 0 to 1
    QList<QByteArray> examples; ///< some of the keys, at most mostExamples
};
inline constexpr qsizetype mostExamples = 5;

class FamilyRegistry;

/// A key whose name a declared family claims, and what became of that.
struct FamilySighting {
    FamilyId family = FamilyId::None; ///< as the registry of the look numbers them
    QByteArray key;
    KeyType type = KeyType::String;
    qint64 ttlMs = -1; ///< -1: none
    bool recognised = false; ///< it is one of this family's locks
    FamilyId takenBy = FamilyId::None; ///< not recognised: another family is surer of it
    const char* objection = ""; ///< not recognised: what does not fit; translatable, context lockscope::FamilyFile
    float confidence = 0;
    quint64 holders = 0;
    QByteArray token; ///< the first holder's
    QString owner; ///< what it tells, for people
};

/// A key that belongs to a declared group.
struct GroupSighting {
    QByteArray key;
    QByteArray group; ///< its name
    qint64 ttlMs = -1; ///< -1: none, or not read
    bool isLock = false; ///< with these declarations, a listing shows the key
};
inline constexpr qsizetype mostSightings = 500; ///< of each kind

/// What to look at. The bounds keep a look short on a key space of any size.
struct DiscoveryOptions {
    QList<QByteArray> matches; ///< only keys like these, which does not make them locks; empty: all
    QList<FamilyId> families; ///< only these; empty: all
    quint64 mostScanned = 100'000; ///< names asked for
    quint64 mostRead = 5000; ///< keys read, spread over the kinds of names that were found
    std::shared_ptr<const FamilyRegistry> registry {}; ///< these families; null: those of the watch
    bool sightDeclared = false; ///< also reports the keys of declared families and groups
    bool samplesGroups = false; ///< reads only a sample of each large group of similar names, as a listing does
};

/// The locks of one family that have no TTL.
struct LocksWithoutTtl {
    quint64 count = 0;
    QByteArray example;
};

/// What a look at a sample of the key space found. A value.
struct DiscoveryReport {
    QList<PatternProposal> proposals; ///< by confidence times count, the greatest first
    QList<FamilySighting> sightings; ///< where DiscoveryOptions::sightDeclared asked for them
    QList<GroupSighting> groupSightings; ///< likewise
    QMap<FamilyId, LocksWithoutTtl> withoutTtl; ///< also counts locks for which no pattern is proposed
    quint64 keysRead = 0;
    bool isCutShort = false; ///< a bound of DiscoveryOptions left keys unread
    quint64 longLockNames = 0; ///< keys whose names suggest a lock but are too long to be read
    quint64 movedKeys = 0; ///< keys that moved to another cluster node before they were read
    bool isOneOfQuorum = false; ///< only one of several independent masters was scanned
    /// The server, and how much was seen: complete only where every key of the database was scanned and every one that
    /// `matches` lets through was read.
    WatchStatus server;
    SteadyTime takenAt {};
    qint64 takenAtMs = 0; ///< the same instant by the wall clock
};

[[nodiscard]] Coverage coverageOf(const DiscoveryReport& report);

} // namespace lockscope
