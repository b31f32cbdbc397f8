// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "locks/names/keymarks.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/lockoperation.h"

#include <QHash>
#include <QList>

#include <optional>

namespace lockscope {

/// Classifies a token, and keeps the answer for the latest one. A dialog asks this of thousands of locks at each
/// refresh. One thread.
class SharedTokenCheck {
public:
    /// Whether every holder writes this token.
    [[nodiscard]] bool isShared(const QByteArray& token, KeyType type, FamilyId family) const;
    /// Whether the next hold may have this token too.
    [[nodiscard]] bool canRepeat(const QByteArray& token, KeyType type, FamilyId family) const;

private:
    struct Answer {
        QByteArray token;
        KeyType type;
        FamilyId family;
        bool isShared;
        bool canRepeat;
    };
    [[nodiscard]] const Answer& answerFor(const QByteArray& token, KeyType type, FamilyId family) const;

    mutable std::optional<Answer> m_latest;
};

/// One lock that the operator wants to act on: what he was shown, what a look just before found, and what became of it.
struct ReleaseCandidate {
    enum class Look : quint8 {
        Pending, ///< the server was asked and has not answered
        Same, ///< still held with the token that was shown
        HolderChanged, ///< held with another token
        Gone, ///< no such key any more
        Failed, ///< could not be read
    };
    LockRecord seen;
    bool isNamed = false; ///< by its key alone: what the first look finds is what is shown
    bool isTokenGiven = false; ///< the operator wrote the token himself
    bool namesDatabase = false; ///< its name alone does not tell which lock it is
    Look look = Look::Pending;
    LockInspection found; ///< the newest answer; meaningful once there was one
    std::optional<Error> error; ///< Failed
    std::optional<ReleaseImpact> impact; ///< what else is known, where it was read
    SharedLock latest {}; ///< the watch's newest record of the selected hold; may be null
    bool adopted = false; ///< the operator took a new holder for the one that was shown first
    bool excluded = false; ///< unchecked, by the operator or by default
    bool isExclusionChosen = false; ///< the operator has set `excluded`, so no default changes it
    std::optional<KeyMark> mark;
    /// The selected holders. If it is set, only these are affected, whatever the ReleaseAim is.
    std::optional<QByteArrayList> chosen;
    QString skipReason {}; ///< why the selection does not allow an action on this lock; empty if it does
    std::shared_ptr<const HoldCondition> condition {}; ///< the filter that selected it; null if the token suffices
    bool isUnmatched = false; ///< the newest read does not meet `condition`
    std::optional<SteadyTime> expectedDeadline {}; ///< as the operator specified it, or noDeadline
    QHash<QByteArray, HoldGuard> guards {}; ///< by token, for each selected hold
    QByteArrayList tokenParts {}; ///< holdPartsOf() the selected token, as a read has found it
    OwnerFieldsByToken ownerFields {}; ///< as each selected hold was first read
    /// The previewed content, if the lock is released by its members. `chosen` then has the names of the selected ones.
    SharedMembers members {};
    bool isPicked = false; ///< the operator set `chosen` after seeing the holders
    WatchTicket watch {};
    WatchUse watchUse = WatchUse::Never; ///< that the reads with `watch` have asked for
    int watchedReads = 0; ///< with `watch`
    std::optional<ForceReleaseResult> result; ///< of several holders, the one that needs attention most
    QList<ForceReleaseResult> holderResults; ///< one for each target
    SharedTokenCheck tokenCheck {};

    /// Look at it again before acting: the truth is older than two seconds, or was never read.
    [[nodiscard]] bool isStale(SteadyTime now) const;
    /// Whether this is its lock: a name may stand in several databases.
    [[nodiscard]] bool isMeantBy(const QByteArray& key, const LockLocation& place) const
    {
        return seen.key == key && seen.database == place.database;
    }
    /// What the look recognised; else what it was shown as.
    [[nodiscard]] FamilyId family() const { return found.family != FamilyId::None ? found.family : seen.family; }
    /// Whether the selected token cannot tell one holder from another.
    [[nodiscard]] bool hasSharedToken() const { return tokenCheck.isShared(seen.token, seen.type, family()); }
    /// Whether the next hold may look like the hold of `token`, so that comparing the token does not protect it.
    [[nodiscard]] bool canRepeat(const QByteArray& token) const;
    /// Whether the newest read shows another owner in the fields of this selected hold.
    [[nodiscard]] bool hasNewOwner(const QByteArray& token) const;
    /// Stores the results of the lock's targets, at least one, and their summary.
    void setResults(const QList<ForceReleaseResult>& results);
    /// The results of the lock's targets, with what was added to the summary since.
    [[nodiscard]] QList<ForceReleaseResult> results() const;
};

/// Stands for a key that was selected without a hold. Whoever holds it counts as a changed holder.
[[nodiscard]] LockRecord recordWithoutHold(const QByteArray& key, qint32 database);
[[nodiscard]] bool isWithoutHold(const LockRecord& record);

/// Whether the operator has holders to select from: the lock has several, or its only holder is not selected.
[[nodiscard]] bool offersHolderChoice(const ReleaseCandidate& candidate);

} // namespace lockscope
