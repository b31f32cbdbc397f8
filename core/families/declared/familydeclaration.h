// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/declared/namepattern.h"
#include "families/model/lockfamily.h"
#include "families/model/rolenames.h"

#include <QRegularExpression>

#include <memory>

namespace lockscope {

/// Where the holders of a declared family stand in its key.
enum class HolderPlace : quint8 {
    Value, ///< string: the value
    Field, ///< hash: the value of one field
    Fields, ///< hash: the name of every field
    Members, ///< set and sorted set: every member
    First, ///< list: its first element; the others wait
    Last, ///< list: its last element; the others wait
    Elements, ///< list: every element
};

/// What a token of a declared family looks like.
struct TokenTest {
    QByteArray name = "any"; ///< as the file has it
    QList<bool (*)(QByteArrayView token)> tests {}; ///< one of them is enough; none: `expression`, or anything
    std::shared_ptr<const QRegularExpression> expression; ///< over the token's bytes as Latin-1; matches all of it
};

/// A regular expression over a token whose named groups tell something of its holder.
struct OwnerPattern {
    std::shared_ptr<const QRegularExpression> expression; ///< over the token's bytes as Latin-1
    QList<QByteArray> families {}; ///< only tokens of these; empty: of all
    QByteArray rule {}; ///< UTF-8; which file and line
    int line = 0;
};

/// How sure a declared family is of a key, where these are so.
struct DeclaredConfidence {
    float confidence = 0;
    bool withoutTtl = false; ///< the key has none
    bool withoutName = false; ///< its name does not say lock
    bool renewed = false; ///< its lease has been seen to be renewed
    qint64 beyondMs = -1; ///< its longest lease that was seen is longer; -1: any
};

/// A script that a declared library sends.
struct DeclaredScript {
    QByteArray sha1; ///< 40 lower-case hexadecimal digits
    QByteArray script; ///< `release`
    QByteArray version; ///< library and version that it was taken from
};

/// A lock family as a families file declares it. Checked: what contradicts itself is no declaration.
struct FamilyDeclaration {
    QByteArray name; ///< ASCII
    int line = 0; ///< of its section
    QByteArray about {}; ///< UTF-8, like the next two
    QByteArray renewal {};
    QByteArray afterwards {};
    QByteArray danger {}; ///< FamilyFacts::danger
    std::optional<LockAct> gentler {}; ///< FamilyFacts::gentler
    QByteArray acquireWarning {}; ///< OwnLockRule::doubt
    QByteArray evidence {}; ///< what a lock is recognised by
    QByteArray waiters {}; ///< why nobody is seen to wait
    QByteArray release {}; ///< what a force-release does
    std::vector<NamePattern> keys {};
    QList<QByteArray> keyTexts {}; ///< as the file has them
    KeyType type = KeyType::String;
    HolderPlace holder = HolderPlace::Value;
    QByteArray holderField {}; ///< Field: its name; Fields: the prefix of the fields that are holders
    TokenTest token {};
    ValueSizes sizes {}; ///< of a token
    LockMode mode = LockMode::Exclusive;
    QByteArray countField {}; ///< of a holder in a field
    bool countMarksHeld = false; ///< the lock is held while `countField` is positive; it is not a hold count
    bool deletesKey = false; ///< hash: the whole key is the lock, and the release of the last holder deletes it
    bool countInValue = false; ///< of holders in fields
    qint64 scoreUnitMs = 0; ///< sorted set: scores are deadlines in this unit; 0: they mean nothing
    qint64 valueUnitMs = 0; ///< the value of the string or of a holder's field is the deadline, in this unit; 0: no
    QList<QByteArray> ignoredFields {}; ///< hash: fields that name no holder
    std::optional<bool> hasTtl {}; ///< what it must be; no value: both
    QList<DeclaredConfidence> confidences { { 0.9F } }; ///< the last that fits counts
    QList<DeclaredScript> scripts {};
    bool spansKeys = false; ///< LockFamily::spansKeys()
    std::optional<NameTemplate> queue {};
    bool queueIsSorted = false; ///< a sorted set, else a list
    std::optional<NameTemplate> channel {};
    QByteArray message = "1";
    QByteArray prefixChannel {}; ///< the suffix for prefixWakeUps(); empty: none. Never together with `channel`
    std::optional<NameTemplate> wakeList {};
    QByteArray wakeValue = "1";
    qint64 wakeTtlMs = 0; ///< 0: none
    std::vector<NameTemplate> auxiliary {}; ///< deleted with the lock
    std::vector<NameTemplate> kept {}; ///< stay when it is deleted
    std::optional<NameTemplate> fence {};
    std::optional<NameTemplate> readerCount {}; ///< string: the lock is free only while this number is not positive
    QList<OwnerPattern> owners {};
    QByteArray rule {}; ///< UTF-8; what it is recognised by, or which file and line
    std::optional<LockRole> role {}; ///< of all its locks; no value: the library has many uses
    bool isShipped = false; ///< from shipped.conf, not from the user's file
};

/// A lock group as a families file declares it.
struct GroupDeclaration {
    QByteArray name; ///< ASCII
    int line = 0; ///< of its section
    QByteArray about {}; ///< UTF-8
    std::vector<NamePattern> keys {}; ///< at least one
    QList<QByteArray> keyTexts {}; ///< as the file has them
    QList<QByteArray> globs {}; ///< for display, one for each of `keys`: a placeholder is `*`
    std::optional<LockRole> role {};
    Milliseconds usualHold { 0 }; ///< 0: not declared

    /// Whether its keys are locks whatever their values look like. A throttle's keys are only listed if they do.
    [[nodiscard]] bool declaresLocks() const { return role && role != LockRole::Throttle && role != LockRole::None; }
};

/// What the pattern tells of a token; nothing where it does not match. `host`, `pid`…: the groups' own names; `time`,
/// `time_s` and `time_ms` become `created_at`.
[[nodiscard]] QList<OwnerHint> hintsOf(const OwnerPattern& pattern, const QByteArray& token);

} // namespace lockscope
