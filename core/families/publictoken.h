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

    /// Empty for a secret.
    [[nodiscard]] const QByteArray& bytes() const { return m_bytes; }
    /// tokenFingerprint(); empty without a token, and for a secret.
    [[nodiscard]] QString fingerprint() const;
    /// The same after a `#`. A record from a recording already has this form in the place of its token.
    [[nodiscard]] QString shownFingerprint() const;
    /// What the token tells of its holder, by FamilyRegistry::instance(). Empty for a secret.
    [[nodiscard]] QList<OwnerHint> ownerHints() const;
    /// Those of `hints` that may be passed on. They were decoded from the same value.
    [[nodiscard]] QList<OwnerHint> allowed(QList<OwnerHint> hints) const;

private:
    QByteArray m_key;
    QByteArray m_bytes;
    FamilyId m_family = FamilyId::None;
    bool m_isPublic = false;
    bool m_isSecret = false;
};

/// The text for LockExtras::owner, which every writer may copy: the allowed `hints` of the lock's token, and its job.
[[nodiscard]] QString publicOwnerText(const LockRecord& lock, QList<OwnerHint> hints);

} // namespace lockscope
