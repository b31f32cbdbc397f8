// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "families/model/ownlockrule.h"
#include "families/model/seenhold.h"

#include <QHash>

// Finds the family of a key that is about to be acquired, and applies its OwnLockRule. No I/O; any thread.

namespace lockscope {

/// What Lockscope knows about a key. Reads that failed are left out.
struct OwnLockEvidence {
    std::optional<SeenHold> hold {}; ///< the hold that the acquire waits for
    std::optional<SeenHold> formerHold {}; ///< from the selected row or the audit log; never a reason to refuse
    KeyMarks::Entry marks {};
    QHash<QByteArrayList, QByteArray> replies {}; ///< to relatedKeyReads()
    FamilySet served {}; ///< the families whose scripts the server has cached
};

struct OwnLockWish {
    QByteArray key;
    QByteArray family {}; ///< the user's choice; empty: by the evidence
    QByteArray token {}; ///< the user's choice; empty: a new one
    bool needsString = false; ///< the user has chosen a token, or wants a fencing token
    bool isRedlock = false;
    bool usesName = true; ///< the key's name counts as evidence
    bool canChoose = false; ///< the user is present, so OwnLockRule::servedDoubt is a refusal
    /// Omits the cautions that a script would get on every run for a key that works: those that rest on a former hold,
    /// a mark, the value's structure or a declared warning.
    bool isQuiet = false;
};

struct OwnLockPlan {
    std::optional<OwnLockFormat> format {}; ///< no value: a plain string. Valid as long as the registry.
    QString caution {}; ///< translated; empty for an ordinary key
};

/// The formats that the user can choose on one master, starting with `plain`.
[[nodiscard]] QByteArrayList ownLockFamilies();
/// The read-only commands, each for one key, whose replies can show which library uses `key`.
[[nodiscard]] QList<QByteArrayList> relatedKeyReads(const FamilyRegistry& registry, const QByteArray& key);
/// Errors: NotSupported if the lock is known to be ignored or to break clients; Usage if the chosen family does not
/// support the other options.
[[nodiscard]] Result<OwnLockPlan> planOwnLock(
    const FamilyRegistry& registry, const OwnLockWish& wish, const OwnLockEvidence& evidence);
/// Whether planOwnLock() refused only because the user must say which library uses the key.
[[nodiscard]] bool asksForLibrary(const Error& error);

} // namespace lockscope
