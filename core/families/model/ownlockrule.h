// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keytype.h"

#include <QByteArrayList>

#include <functional>
#include <optional>

// What a family says about a lock that Lockscope acquires for an operator. Values without I/O; any thread.

namespace lockscope {

/// How an own lock is stored if `SET NX PX` is not enough. The Lua fragments can use `key`, `token`, the table `args`,
/// and `now()` in ms since the epoch. All but `holds` and `remove` can also use `ttl` in ms, and `deadline(unit_ms)`.
/// The surrounding script sets the key's TTL, and writes and compares the token of a string.
struct OwnLockFormat {
    KeyType type = KeyType::String;
    /// Makes a token for which LockFamily::ownLockFit() is positive. A string accepts any token, so it may have none.
    std::function<QByteArray()> newToken {};
    QByteArrayList arguments {}; ///< `args`
    QByteArray isBusy = "false"; ///< expression: another key holds the lock, although this key does not exist
    QByteArray create {}; ///< statements that write the holder
    QByteArray holds = "false"; ///< expression: this key, which is not a string, contains the token
    QByteArray isShared = "false"; ///< expression: another holder has joined, so a renewal must fail
    QByteArray renew {}; ///< statements that update stored deadlines; they also follow `create`
    QByteArray remove = "redis.call('DEL', key)"; ///< statements that remove the holder if the release recipe did not
    bool usesRecipe = true; ///< the release first runs LockFamily::releaseRecipe(), which wakes the waiters
    bool persistsRest = false; ///< what clients have added to the key must not keep the lock's TTL after the release
};

/// A read of a related key, and the reply that points to a library.
struct RelatedKeyTest {
    QByteArrayList command;
    QByteArray reply; ///< an integer is written in decimal
};

/// How strongly a key's name points to a family.
enum class NameClaim : quint8 { None, Possible, Certain, Declared };

/// The texts are translatable, with the context lockscope::OwnLocks.
struct OwnLockRule {
    NameClaim claim = NameClaim::None;
    int literalBytes = 0; ///< of the matching pattern; the longest one decides between equal claims
    /// The key is this family's if all tests of any one list pass.
    QList<QList<RelatedKeyTest>> proofs {};
    bool needsProof = false; ///< other programs write the same tokens, so a hold alone justifies only a warning
    const char* obstacle = nullptr; ///< why no own lock can keep the library out
    const char* doubt = nullptr; ///< why an own lock may not keep it out
    const char* servedDoubt = nullptr; ///< the risk for any key on a server that has the library's scripts
    std::optional<OwnLockFormat> format {}; ///< no value: a plain string
    bool isDoubtAdvisory = false; ///< `doubt` is omitted for OwnLockWish::isQuiet
    bool isSelectable = false; ///< `--family` offers the format
};

/// LockFamily::ownLockFit() of a token that only this family's format uses.
inline constexpr int fitByToken = 1'000'000;

inline constexpr const char* ownLockOfWrongType = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "the library does not store this lock as a string, so a string would make its clients fail with WRONGTYPE");
inline constexpr const char* ownLockIsDeadline = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "the library stores only a deadline in this lock, so its clients would misread a token instead of waiting");
inline constexpr const char* ownLockMayBeDeadline = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "the application stores a time in this lock, so its clients may mistake a token for an expired lock");
inline constexpr const char* ownLockMayBeCount = QT_TRANSLATE_NOOP(
    "lockscope::OwnLocks", "the library stores a count in this key, so its clients may fail when they read a token");
inline constexpr const char* ownLockMayBeRedisson = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "Redisson uses this server. If this is one of its locks, a string makes its clients fail with WRONGTYPE instead of "
    "waiting");

/// Passes if `key` exists with this Redis type.
[[nodiscard]] inline RelatedKeyTest relatedKeyOfType(const QByteArray& key, const char* type)
{
    return { { "TYPE", key }, type };
}

} // namespace lockscope
