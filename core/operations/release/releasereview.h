// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "locks/names/keymarks.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/lockoperation.h"

#include <QHash>
#include <QList>
#include <QStringList>

#include <array>
#include <optional>

namespace lockscope {

/// What the operator has to say yes to besides the act itself.
enum class ReleaseCaution : quint8 {
    MayBeNoLock, ///< nothing in its name, value and lease says surely that it is one
    NoWayBack, ///< `restore` cannot bring it back
};
inline constexpr std::array releaseCautions { ReleaseCaution::MayBeNoLock, ReleaseCaution::NoWayBack };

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
    bool adopted = false; ///< the operator took a new holder for the one that was shown first
    bool excluded = false; ///< the operator took it out
    std::optional<KeyMark> mark;
    /// The selected holders. If it is set, only these are affected, whatever the ReleaseAim is.
    std::optional<QByteArrayList> chosen;
    QString skipReason {}; ///< why the selection does not allow an action on this lock; empty if it does
    bool isAgeBound = false; ///< selected by an age condition, which no later hold of the same token satisfies
    QHash<QByteArray, HoldGuard> guards {}; ///< by token, as each selected hold was first read
    WatchTicket watch {};
    std::optional<ForceReleaseResult> result; ///< of several holders, the one that needs attention most
    QList<ForceReleaseResult> holderResults; ///< one for each target

    /// Look at it again before acting: the truth is older than two seconds, or was never read.
    [[nodiscard]] bool isStale(SteadyTime now) const;
    /// Whether this is its lock: a name may stand in several databases.
    [[nodiscard]] bool isMeantBy(const QByteArray& key, const LockLocation& place) const
    {
        return seen.key == key && seen.database == place.database;
    }
    /// What the look recognised; else what it was shown as.
    [[nodiscard]] FamilyId family() const { return found.family != FamilyId::None ? found.family : seen.family; }
};

/// Whether the operator has holders to select from: the lock has several, or its only holder is not selected.
[[nodiscard]] bool offersHolderChoice(const ReleaseCandidate& candidate);

/// A lock that the operator named. Without a token, its holder is whoever the first read finds.
struct NamedHold {
    QByteArray key;
    std::optional<QByteArray> token {};

    friend bool operator==(const NamedHold&, const NamedHold&) = default;
};

/// What the operator wants done to all locks alike.
struct ReleaseAct {
    LockAct act = LockAct::Release;
    qint64 ttlMs = -1;
    ClientSeen client; ///< KillConnection
    bool partly = false;
    QByteArray newToken {}; ///< HandBack, where it is not one of the locks taken over here
    friend bool operator==(const ReleaseAct&, const ReleaseAct&) = default;
};
/// Whose lock is meant by a release.
enum class ReleaseAim : quint8 {
    Shown, ///< that of the one holder that was shown
    AllShown, ///< that of every holder that the look found, and of nobody who comes later
    Whoever, ///< that of whoever holds it when the act arrives
};
/// A lock that the operator has taken over, and what was there before.
struct TakenOver {
    QByteArray operatorToken;
    QByteArray oldToken;
    qint64 oldTtlMs = -1;
};
/// By database and key.
using TakenOverLocks = QHash<std::pair<qint32, QByteArray>, TakenOver>;

/// What an act comes to for one lock if nothing changes until then. Only Released and Done are sent.
struct ReleaseForecast {
    ReleaseOutcome outcome = ReleaseOutcome::NotSent;
    std::optional<Error> error {}; ///< Refused: why

    [[nodiscard]] bool isSent() const { return outcome == ReleaseOutcome::Released || outcome == ReleaseOutcome::Done; }
};

/// The decision behind every act on somebody else's lock, in window, dry run and command line alike: which locks may
/// be sent to the server, with which tokens, and why the others may not. A value without I/O.
class ReleaseReview {
public:
    /// The first `maximum` of them. `severalDatabases`: more than one is watched.
    explicit ReleaseReview(const QList<LockRecord>& locks, qsizetype maximum = 10, bool severalDatabases = false);
    /// One key that nothing is known of yet. Without a token its holder is whoever the first look finds.
    [[nodiscard]] static ReleaseReview ofKey(const QByteArray& key, const std::optional<QByteArray>& token);
    [[nodiscard]] static ReleaseReview ofKeys(const QList<NamedHold>& holds); ///< the same for several

    // Set by ReleaseSelection.
    void skip(qsizetype index, const QString& reason) { m_candidates[index].skipReason = reason; }
    void bindToAge(qsizetype index) { m_candidates[index].isAgeBound = true; }
    /// A release also covers the other keys of a multi-key lock, or is refused if it has more than `limit` keys.
    void includeOtherKeys(qsizetype limit) { m_keyLimit = limit; }

    /// Whether the token alone cannot identify the selected hold, so that the lock must be read before the action.
    [[nodiscard]] bool isGuarded(qsizetype index) const { return isGuarded(at(index)); }
    /// Whether the next read of the lock has to start watching its key.
    [[nodiscard]] bool lacksWatch(qsizetype index) const;
    /// The request for the next read of the lock.
    [[nodiscard]] InspectRequest nextRequest(qsizetype index);
    /// What the operator must be told about a lock that would be sent. Needs no confirmation of its own.
    [[nodiscard]] QStringList warningsAt(qsizetype index) const;

    [[nodiscard]] qsizetype count() const { return m_candidates.size(); }
    [[nodiscard]] const ReleaseCandidate& at(qsizetype index) const { return m_candidates.at(index); }
    [[nodiscard]] bool allLooked() const;
    [[nodiscard]] bool finished() const; ///< every target that was sent has its outcome

    void setPending(qsizetype index);
    void setLook(qsizetype index, const Result<LockInspection>& inspection);
    void setImpact(qsizetype index, const Result<ReleaseImpact>& impact);
    /// Replaces ReleaseImpact::known with a later record of the same hold. Does nothing before the impact is read.
    void setKnown(qsizetype index, const SharedLock& hold)
    {
        if (std::optional<ReleaseImpact>& impact = m_candidates[index].impact)
            impact->known = hold;
    }
    /// Uses the impact of one lock to predict the server's refusals for other locks of the family.
    void setServerFacts(FamilyId family, ReleaseImpact impact);
    void setExcluded(qsizetype index, bool excluded);
    /// What somebody has said of this key counts more than what it looks like.
    void setMark(qsizetype index, KeyMark mark) { m_candidates[index].mark = mark; }
    /// Restricts the action to these holders. With an empty list the lock is refused.
    void choose(qsizetype index, const QByteArrayList& tokens);
    /// The holders that the action affects; empty if none is selected, or if no token is compared.
    [[nodiscard]] QByteArrayList holdersAt(qsizetype index) const { return meantTokens(m_candidates.at(index)); }
    /// How many holders of the lock are not affected.
    [[nodiscard]] qsizetype keptHoldersAt(qsizetype index) const;
    /// The operator means this holder, whatever the look showed first; judges that look anew.
    void expect(qsizetype index, const QByteArray& token);
    void setAct(const ReleaseAct& act);
    [[nodiscard]] const ReleaseAct& act() const { return m_act; }
    /// What can be handed back.
    void setTakenOver(const TakenOverLocks& taken) { m_taken = taken; }
    /// A connection is to be closed, and none is chosen.
    [[nodiscard]] bool lacksConnection() const { return m_act.act == LockAct::KillConnection && m_act.client.id == 0; }
    /// Why this act can be done to none of the locks, for people; empty: it can be done to some.
    [[nodiscard]] QString obstacle(LockAct act) const;
    void setNext(const QList<NextHolder>& next); ///< in the order of releasedIndexes()
    [[nodiscard]] QList<qsizetype> releasedIndexes() const;
    [[nodiscard]] QList<ForceReleaseResult> results() const; ///< one for each target that was sent
    /// The operator takes the new holder for the target; only where it changed. It is a new case: what was known of the
    /// holder before is gone.
    void adopt(qsizetype index);
    void setAim(ReleaseAim aim) { m_aim = aim; }
    [[nodiscard]] ReleaseAim aim() const { return m_aim; }
    void setAnyToken(bool anyToken) { m_aim = anyToken ? ReleaseAim::Whoever : ReleaseAim::Shown; }
    [[nodiscard]] bool anyToken() const { return m_aim == ReleaseAim::Whoever; }

    [[nodiscard]] ReleaseForecast forecast(qsizetype index) const { return forecast(m_candidates.at(index)); }
    /// Of the locks that would be sent: why this caution applies, for people, a sentence a kind of reason; none: it
    /// applies to none.
    [[nodiscard]] QStringList cautions(ReleaseCaution caution) const;
    [[nodiscard]] QString cautionAt(qsizetype index, ReleaseCaution caution) const; ///< the same for one lock
    void accept(ReleaseCaution caution, bool accepted) { m_accepted[size_t(caution)] = accepted; }
    [[nodiscard]] bool isAccepted(ReleaseCaution caution) const { return m_accepted[size_t(caution)]; }
    /// A caution applies, and nobody has said yes to it.
    [[nodiscard]] bool lacksYes() const;

    /// What would be sent: never a target whose look is pending, failed or found it gone.
    [[nodiscard]] QList<ForceReleaseTarget> targets() const;
    /// Of one lock, whether it would be sent or not; at least one.
    [[nodiscard]] QList<ForceReleaseTarget> targetsAt(qsizetype index) const
    {
        return targetsOf(m_candidates.at(index));
    }
    /// How many locks that are; of a lock with several holders there can be more targets.
    [[nodiscard]] qsizetype targetCount() const;
    /// What will come of each target if nothing changes. A lock that is not sent has one entry.
    [[nodiscard]] QList<ForceReleaseResult> expectedOutcomes() const;
    [[nodiscard]] QList<ForceReleaseResult> expectedOutcomesAt(qsizetype index) const; ///< of one lock
    /// What came of each target, and why those were left alone that were not sent.
    [[nodiscard]] QList<ForceReleaseResult> outcomes() const;
    /// In the order of targets(), which must not have changed since; may be the first of them only.
    void setResults(const QList<ForceReleaseResult>& results);
    /// Of the same locks: what a second act came to.
    void replaceResults(const QList<ForceReleaseResult>& results);
    /// What would put back the holders whose locks this act has taken over.
    [[nodiscard]] QList<ForceReleaseTarget> handBackTargets() const;
    /// What a later look found of an act whose answer was lost.
    void setAfterwards(qsizetype index, const LockInspection& seen);
    /// Forgets what came of the act and all that was read before it; who is meant stays.
    void beginAnew();
    /// The whole request failed before anything was done.
    void setFailure(const Error& error);
    /// Whether it may be sent: all looked at, something to release, a yes to each caution, and a reason that says
    /// something.
    [[nodiscard]] bool isReady(const QString& reason) const;

private:
    static void showFirst(ReleaseCandidate& candidate);
    void judgeLook(ReleaseCandidate& candidate, const LockInspection& before) const;
    void focusImpact(ReleaseCandidate& candidate);
    [[nodiscard]] QByteArrayList meantTokens(const ReleaseCandidate& candidate) const;
    [[nodiscard]] const ReleaseImpact* serverFacts(const ReleaseCandidate& candidate) const;
    [[nodiscard]] bool isGuarded(const ReleaseCandidate& candidate) const;
    void updateGuards(ReleaseCandidate& candidate) const;
    [[nodiscard]] QByteArrayList otherKeysOf(const ReleaseCandidate& candidate) const;
    [[nodiscard]] ForceReleaseTarget commonTarget(const ReleaseCandidate& candidate) const;
    [[nodiscard]] ReleaseForecast forecast(const ReleaseCandidate& candidate) const;
    [[nodiscard]] std::optional<Error> obstacleFor(const ReleaseCandidate& candidate, LockAct act) const;
    [[nodiscard]] QList<ForceReleaseTarget> targetsOf(const ReleaseCandidate& candidate) const;

    QList<ReleaseCandidate> m_candidates;
    /// By family; used for locks whose own impact was not read.
    QHash<int, ReleaseImpact> m_serverFacts;
    TakenOverLocks m_taken;
    ReleaseAct m_act;
    qsizetype m_keyLimit = 0; ///< 0: other keys with the same token are never included
    ReleaseAim m_aim = ReleaseAim::Shown;
    std::array<bool, releaseCautions.size()> m_accepted {};
};

} // namespace lockscope
