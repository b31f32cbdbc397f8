// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

// How a release wakes the clients that sleep on a lock. One list for each key serves the script of a force-release, the
// script that releases an own lock, and the transaction on servers without scripts. No I/O; any thread.

namespace lockscope {

/// One way to wake a waiter. A release does not fail if the server refuses it.
struct WakeUp {
    enum class Kind : quint8 {
        Publish,
        ShardPublish,
        Push, ///< replaces the content of a list, which wakes one blocked client; a key of another type is left alone
        /// Pushes only if the key does not exist. An existing key may be an application's, and has no blocked client.
        /// The list gets no TTL, and the next round trip removes the element, so the key is left as it was found.
        GuessedPush,
    };

    Kind kind = Kind::Publish;
    QByteArray name {}; ///< of the channel or the list
    QByteArray message {};
    qint64 ttlMs = 0; ///< Push: of the list; 0: none
    bool needsUuidToken = false; ///< sent only if the released token is a UUID

    [[nodiscard]] bool isPush() const { return kind == Kind::Push || kind == Kind::GuessedPush; }
    [[nodiscard]] bool appliesTo(const QByteArray& releasedToken) const;
    /// `PUBLISH`, `SPUBLISH` or `LPUSH`, which takes the name and the message.
    [[nodiscard]] const char* command() const;
};
using WakeUps = QList<WakeUp>;

/// The channels of every Spring Integration registry that may own the key: the registry's name can have colons too. The
/// first half are the per-key channels of versions 6.4.8, 6.5.3 and later, and the rest are those of whole registries.
[[nodiscard]] WakeUps springWakeUps(const QByteArray& key);
/// Publishes the key on each of its prefixes, followed by `suffix`, for a library whose namespace is unknown.
[[nodiscard]] WakeUps prefixWakeUps(const QByteArray& key, const QByteArray& suffix);
/// The signal list of python-redis-lock, for a key that begins with `lock:`.
[[nodiscard]] WakeUp pythonWakeUp(const QByteArray& key);
/// For a string whose library is unknown: python-redis-lock, walrus, Spring Integration and ioredfour. The lists are
/// only guesses, so a release skips them if they exist, and while the server has no blocked client. An application may
/// use a channel that is not named after the key, so such a channel needs a token or a key name of its library.
[[nodiscard]] WakeUps sharedFormWakeUps(const QByteArray& key);

/// The command that removes the element of a guessed push, if no blocked client has taken it.
[[nodiscard]] QByteArrayList pushRemoval(const WakeUp& guess);

/// The wake-ups as one argument for wakeUpFunction().
[[nodiscard]] QByteArray packedWakeUps(const WakeUps& wakeUps);
/// Lua: defines `may_have_sleepers()`, which is false if no client can be blocked on a list of sharedFormWakeUps().
[[nodiscard]] QByteArray sleepersFunction();
/// Lua: defines `wake_up(packed, token, with_lists)`, which never fails. It treats every push as a guess, and pushes
/// only if `with_lists` is true and withSideKeyAccess() has wrapped the script, which defers the pushRemoval().
[[nodiscard]] QByteArray wakeUpFunction();

} // namespace lockscope
