// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

namespace lockscope {

/// What a review would send, from one pass over its locks. A value.
struct ReleaseTally {
    qsizetype locks = 0; ///< that would be sent
    qsizetype targets = 0; ///< of these locks: one for each holder and key
    qsizetype pending = 0; ///< checked locks that have not been read yet
    qsizetype changed = 0; ///< checked locks that are skipped because their holder has changed
    qsizetype unchecked = 0;
    qsizetype riskiest = 0; ///< the index of the checked lock whose holder is most likely to be alive
    bool hasSharedLock = false; ///< a target is one of several holders
    bool losesData = false; ///< see ReleaseReview::losesDataAt(); also for the members of an unmarked key
    bool isAllRead = true;
    bool lacksYes = false;

    [[nodiscard]] static ReleaseTally of(const ReleaseReview& review);
};

/// What the operator types in the window besides the reason: the number of locks above ten, and in production above
/// one; for one lock in production, a part of its key. Data that cannot be saved counts as production. A value.
class ReleaseChallenge {
public:
    enum class Kind : quint8 { None, Count, KeyPart };

    explicit ReleaseChallenge(bool isProduction)
        : m_isProduction(isProduction)
    {
    }

    /// Locks may expire or change hands while the operator types, so with `isTyping` the count that was asked for
    /// before stays valid. A lower count than the present one never is.
    void follow(const ReleaseReview& review, const ReleaseTally& tally, bool isTyping);

    [[nodiscard]] Kind kind() const;
    [[nodiscard]] QString answer() const; ///< empty for Kind::None
    [[nodiscard]] bool accepts(const QString& typed) const;

private:
    const bool m_isProduction;
    bool m_losesData = false;
    qsizetype m_count = 0;
    qsizetype m_highestCount = 0;
    QByteArray m_key;
};

/// What the operator types on a terminal to confirm a release. A value.
struct TerminalChallenge {
    enum class Kind : quint8 { Yes, Count, Fingerprint };
    Kind kind = Kind::Yes;
    QByteArray answer {};

    /// The end of the fingerprint in production, otherwise the count above ten locks, and otherwise `yes`.
    [[nodiscard]] static TerminalChallenge of(const ReleaseReview& review, bool isProduction);
};

/// Up to twelve ASCII characters that distinguish the key, preferably its last ID. For a key without ASCII letters or
/// digits, the end of its fingerprint.
[[nodiscard]] QString distinctiveKeyPart(const QByteArray& key);

} // namespace lockscope
