// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "locks/lockevent.h"
#include "locks/lockrecord.h"

namespace lockscope {

/// What files, reports, hooks and announcements may say about a lock's value. A value; any thread.
///
/// A fingerprint is an unsalted hash, so trying all short values reveals the value behind it. That is acceptable for a
/// lock's token, but not for a login code under a lock-like name. An object that is made from such a secret does not
/// contain it, so nothing that is derived from the object can reveal it. Comparisons in memory use the exact value.
class PublicToken {
public:
    PublicToken() = default; ///< of a hold without a token
    PublicToken(FamilyId family, const QByteArray& key, const QByteArray& value);
    explicit PublicToken(const LockRecord& lock);
    explicit PublicToken(const LockEvent& event);
    /// Of LockEvent::previousToken.
    [[nodiscard]] static PublicToken before(const LockEvent& event);

    /// Whether there is a token, and it is not a secret.
    [[nodiscard]] explicit operator bool() const { return m_isPublic; }
    [[nodiscard]] bool isSecret() const { return m_isSecret; }
    /// Whether the value is a secret only because it is four to eight digits.
    [[nodiscard]] bool isShortNumber() const { return m_isShortNumber; }

    /// Empty for a secret.
    [[nodiscard]] const QByteArray& bytes() const { return m_bytes; }
    /// tokenFingerprint(); empty without a token, and for a secret.
    [[nodiscard]] QString fingerprint() const;
    /// The same after a `#`. A record from a recording already has this form in the place of its token.
    [[nodiscard]] QString shownFingerprint() const;
    /// What the token tells of its holder, by FamilyRegistry::instance(). Of a secret, at most its host.
    [[nodiscard]] QList<OwnerHint> ownerHints() const;
    /// Those of `hints` that may be passed on. They were decoded from the same value.
    [[nodiscard]] QList<OwnerHint> allowed(QList<OwnerHint> hints) const;
    /// A recording files holders under tokens, so a secret with a host is recorded as hostToken(). Any other token
    /// stays.
    [[nodiscard]] PublicToken recorded() const;
    [[nodiscard]] bool standsForHost() const { return m_isPublic && !m_host.isEmpty(); }

private:
    void hideCode(FamilyId family, const QByteArray& value);

    QByteArray m_key;
    QByteArray m_bytes;
    QList<OwnerHint> m_host; // all that a secret may tell of its holder
    FamilyId m_family = FamilyId::None;
    bool m_isPublic = false;
    bool m_isSecret = false;
    bool m_isShortNumber = false;
};

/// What stands in a recording for the secret tokens of one host.
[[nodiscard]] QByteArray hostToken(const QString& host);

/// PublicToken::shownFingerprint() for a command that is only shown to the operator, who can read the value anyway.
/// There, a short number has a fingerprint, unless the key's name indicates a secret.
[[nodiscard]] QString fingerprintOnScreen(const LockRecord& lock);

/// The text for LockExtras::owner, which every writer may copy: the allowed `hints` of the lock's token, and its job.
[[nodiscard]] QString publicOwnerText(const LockRecord& lock, QList<OwnerHint> hints);

} // namespace lockscope
