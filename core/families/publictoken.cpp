// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/publictoken.h"

#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/guessablevalue.h"
#include "families/model/jobname.h"
#include "families/model/ownerhints.h"
#include "families/secretvalue.h"
#include "locks/names/credentialname.h"

#include <algorithm>

namespace lockscope {

PublicToken::PublicToken(FamilyId family, const QByteArray& key, const QByteArray& value)
    : m_isSecret(isGuessableSecret(family, key, value))
{
    if (m_isSecret)
        return;

    m_key = key;
    m_bytes = value;
    m_family = family;
    m_isPublic = true;
}

PublicToken::PublicToken(const LockRecord& lock)
    : PublicToken(lock.hasToken ? PublicToken(lock.family, lock.key, lock.token) : PublicToken())
{
}

PublicToken::PublicToken(const LockEvent& event)
    : PublicToken(event.hasToken ? PublicToken(event.family, event.key, event.token) : PublicToken())
{
}

PublicToken PublicToken::before(const LockEvent& event)
{
    return event.hasPreviousToken ? PublicToken(event.family, event.key, event.previousToken) : PublicToken();
}

QString PublicToken::fingerprint() const { return m_isPublic ? tokenFingerprint(m_bytes) : QString(); }

QString PublicToken::shownFingerprint() const
{
    if (!m_isPublic)
        return {};
    return isFingerprint(m_bytes) ? QString::fromLatin1(m_bytes) : QString(u'#' + fingerprint());
}

QList<OwnerHint> PublicToken::ownerHints() const
{
    return allowed(FamilyRegistry::instance().ownerHints(m_family, m_bytes));
}

QList<OwnerHint> PublicToken::allowed(QList<OwnerHint> hints) const
{
    if (!m_isPublic)
        return {};
    if (hints.isEmpty() || !namesCredential(m_key))
        return hints;

    // A random part protects the fingerprint, but not a code beside it, or the text inside a serialized value.
    const auto valueOf = [&hints](const char* name) { return hintValue(hints, name).toUtf8(); };
    const QByteArray host = valueOf("host");
    const bool isHolder = isNameOfHolder(m_bytes);
    const ProcessDoubt doubt = isHolder ? ProcessDoubt::None : doubtAboutProcess(m_bytes, host, valueOf("pid"));
    const bool keepsPid = isHolder || (!host.isEmpty() && doubt == ProcessDoubt::None);

    hints.removeIf([keepsPid, doubt](const OwnerHint& hint) {
        const bool isOfRecipient = doubt == ProcessDoubt::Recipient && hint.name != "created_at";
        return hint.name == "text" || (hint.name == "pid" && !keepsPid) || isOfRecipient;
    });
    return hints;
}

QString publicOwnerText(const LockRecord& lock, QList<OwnerHint> hints)
{
    // Most tokens are random and have no hints, so their keys need no test.
    if (!hints.isEmpty())
        hints = PublicToken(lock).allowed(std::move(hints));
    return ownerText(withJobName(std::move(hints), lock.extras->job));
}

} // namespace lockscope
