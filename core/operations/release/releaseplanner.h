// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasecandidate.h"

#include <QStringList>

#include <array>

namespace lockscope {

/// What the operator has to say yes to besides the act itself.
enum class ReleaseCaution : quint8 {
    MayBeNoLock, ///< nothing in its name, value and lease says surely that it is one
    NoWayBack, ///< `restore` cannot bring it back
};

inline constexpr std::array releaseCautions { ReleaseCaution::MayBeNoLock, ReleaseCaution::NoWayBack };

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

/// Holds what the operator wants done, and decides for one lock at a time what would be sent, what is refused, and what
/// the server is expected to reply. A value without I/O.
class ReleasePlanner {
public:
    /// Every action except a release also resets the aim to the holder that was shown.
    void setAct(const ReleaseAct& act);
    [[nodiscard]] const ReleaseAct& act() const { return m_act; }
    void setAim(ReleaseAim aim) { m_aim = aim; }
    [[nodiscard]] ReleaseAim aim() const { return m_aim; }
    /// Whether an operator sees a preview and then confirms it, which is the default.
    void setPreviewed(bool isPreviewed) { m_isPreviewed = isPreviewed; }
    [[nodiscard]] bool isPreviewed() const { return m_isPreviewed; }
    /// Whether the action is sent without a typed confirmation, as with --yes.
    void setUnattended(bool isUnattended) { m_isUnattended = isUnattended; }
    [[nodiscard]] bool isUnattended() const { return m_isUnattended; }
    /// A string whose library is unknown is released as a lock of this library, if that only adds notifications.
    void chooseFamily(FamilyId family) { m_chosenFamily = family; }
    void setTakenOver(const TakenOverLocks& taken) { m_taken = taken; }
    /// A release also covers the other keys of a multi-key lock, or is refused if it has more than `limit` keys.
    void includeOtherKeys(qsizetype limit) { m_keyLimit = limit; }
    [[nodiscard]] bool includesOtherKeys() const { return m_keyLimit > 0; }
    /// Uses the impact of one lock to predict the server's refusals for other locks of the family.
    void setServerFacts(FamilyId family, ReleaseImpact impact);
    /// Updates the selected connection, or deselects it if it is not among `clients`. No other one takes its place.
    void confirmClient(const QList<ClientSeen>& clients);
    [[nodiscard]] bool lacksConnection() const { return m_act.act == LockAct::KillConnection && m_act.client.id == 0; }

    /// The holders that the action affects; empty if none is selected, or if no token is compared.
    [[nodiscard]] QByteArrayList meantTokens(const ReleaseCandidate& candidate) const;
    /// Whether the token alone cannot identify the selected hold.
    [[nodiscard]] bool isGuarded(const ReleaseCandidate& candidate) const;
    /// Whether a selected holder could begin another hold with the same token while the preview is shown.
    [[nodiscard]] bool mayRepeatInPreview(const ReleaseCandidate& candidate) const;
    /// Why the lock or one of its selected holders needs a further confirmation; no value if none does.
    [[nodiscard]] std::optional<Error> unconfirmedWrite(const ReleaseCandidate& candidate) const;
    /// The keys that are released together with the candidate's own.
    [[nodiscard]] QByteArrayList otherKeysOf(const ReleaseCandidate& candidate) const;
    /// Why `act` is possible for none of the candidates, translated; empty if it is possible for one.
    [[nodiscard]] QString obstacle(const QList<ReleaseCandidate>& candidates, LockAct act) const;
    [[nodiscard]] ReleaseForecast forecast(const ReleaseCandidate& candidate) const;
    /// Why the caution applies, translated; empty if it does not, or if the lock would not be sent.
    [[nodiscard]] QString cautionFor(const ReleaseCandidate& candidate, ReleaseCaution caution) const;
    /// Whether the action would remove a value that may be data, and that is known to have no undo.
    [[nodiscard]] bool losesData(const ReleaseCandidate& candidate) const;
    /// At least one, whether or not the lock would be sent.
    [[nodiscard]] QList<ForceReleaseTarget> targetsOf(const ReleaseCandidate& candidate) const;
    /// One for each target, or a single one if the lock would not be sent.
    [[nodiscard]] QList<ForceReleaseResult> expectedOutcomes(const ReleaseCandidate& candidate) const;

private:
    [[nodiscard]] ReleaseForecast forecastIfConfirmed(const ReleaseCandidate& candidate) const;
    [[nodiscard]] const ReleaseImpact* serverFacts(const ReleaseCandidate& candidate) const;
    [[nodiscard]] std::optional<Error> obstacleFor(const ReleaseCandidate& candidate, LockAct act) const;
    [[nodiscard]] std::optional<Error> obstacleForMembers(const ReleaseCandidate& candidate, LockAct act) const;
    [[nodiscard]] ForceReleaseTarget commonTarget(const ReleaseCandidate& candidate) const;

    ReleaseAct m_act;
    ReleaseAim m_aim = ReleaseAim::Shown;
    bool m_isPreviewed = true;
    bool m_isUnattended = false;
    FamilyId m_chosenFamily = FamilyId::None;
    qsizetype m_keyLimit = 0; // 0: other keys with the same token are never included
    TakenOverLocks m_taken;
    QHash<int, ReleaseImpact> m_serverFacts; // by family; for locks whose own impact was not read
};

} // namespace lockscope
