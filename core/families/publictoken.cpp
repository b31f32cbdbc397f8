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
#include "locks/names/namequery.h"
#include "locks/names/namewords.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Under a credential's name, such a number is a code, and no process or thread.
bool isHintWithCode(const OwnerHint& hint)
{
    static const QRegularExpression code(QStringLiteral(R"((?<![a-zA-Z\d])\d{6,}(?![a-zA-Z\d]))"));
    const bool mayHaveDigits = hint.name == "host" || hint.name == "created_at" || hint.name == "uuid";
    return !mayHaveDigits && hint.value.contains(code);
}

/// Whether a long number in the value of this key may be a code, although the name need not be a credential's. A
/// library's format proves a process ID, and `token_refresh:7` names work instead of a token.
bool mayGuardCode(FamilyId family, const QByteArray& key)
{
    if (family != FamilyId::None && FamilyRegistry::instance().name(family) != QLatin1StringView("plain"))
        return false;

    const NameSense name = nameSenseOf(key);
    const bool namesWork = name.endsInActivity || name.endsInOperation || name.endsInExclusion;
    // The topic of secrets also has `id` and `index`, under which a long number is an ordinary process ID.
    static const NameQuery token("token");
    return (name.ofSignIn || token.fit(key) == NameFit::Words) && !namesWork;
}

} // namespace

PublicToken::PublicToken(FamilyId family, const QByteArray& key, const QByteArray& value)
    : m_isSecret(isGuessableSecret(family, key, value))
{
    m_isShortNumber = !m_isSecret && lockscope::isShortNumber(value);
    if (hasCodeDigits(value) && (namesCredential(key) || mayGuardCode(family, key)))
        hideCode(family, value);
    m_isSecret = m_isSecret || m_isShortNumber;
    if (m_isSecret)
        return;

    m_key = key;
    m_bytes = value;
    m_family = family;
    m_isPublic = true;
}

/// `web-3:730416` has the form of a host and a process ID, but trying all codes would reverse its fingerprint.
void PublicToken::hideCode(FamilyId family, const QByteArray& value)
{
    const QList<OwnerHint> hints = FamilyRegistry::instance().ownerHints(family, value);
    const QString host = hintValue(hints, "host");
    if (!hasGuessableCode(value, host.toUtf8()))
        return;

    // The value of a word and a code has the same form, but its word has no parts.
    const bool isHostName = !m_isSecret || host.contains(u'-') || host.contains(u'.');
    const ProcessDoubt doubt = doubtAboutProcess(value, host.toUtf8(), hintValue(hints, "pid").toUtf8());
    if (!host.isEmpty() && isHostName && (doubt == ProcessDoubt::None || isNameOfHolder(value)))
        m_host = { { "host", host } };
    m_isSecret = true;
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
    if (!m_isPublic || standsForHost())
        return m_host;
    return allowed(FamilyRegistry::instance().ownerHints(m_family, m_bytes));
}

QList<OwnerHint> PublicToken::allowed(QList<OwnerHint> hints) const
{
    if (!m_isPublic)
        return m_host;
    if (hints.isEmpty())
        return hints;
    if (!namesCredential(m_key)) {
        if (std::ranges::any_of(std::as_const(hints), isHintWithCode) && mayGuardCode(m_family, m_key))
            hints.removeIf(isHintWithCode);
        return hints;
    }

    // A random part protects the fingerprint, but not a code beside it, or the text inside a serialized value.
    const auto valueOf = [&hints](const char* name) { return hintValue(hints, name).toUtf8(); };
    const QByteArray host = valueOf("host");
    const bool isHolder = isNameOfHolder(m_bytes);
    const ProcessDoubt doubt = isHolder ? ProcessDoubt::None : doubtAboutProcess(m_bytes, host, valueOf("pid"));
    const bool keepsPid = isHolder || (!host.isEmpty() && doubt == ProcessDoubt::None);

    hints.removeIf([keepsPid, doubt](const OwnerHint& hint) {
        const bool isOfRecipient = doubt == ProcessDoubt::Recipient && hint.name != "created_at";
        return hint.name == "text" || (hint.name == "pid" && !keepsPid) || isOfRecipient || isHintWithCode(hint);
    });
    return hints;
}

PublicToken PublicToken::recorded() const
{
    PublicToken token = *this;
    if (m_isSecret && !m_host.isEmpty()) {
        token.m_bytes = hostToken(m_host.first().value);
        token.m_isPublic = true;
        token.m_isSecret = false;
    }
    return token;
}

QByteArray hostToken(const QString& host) { return "secret of " + host.toUtf8(); }

QString fingerprintOnScreen(const LockRecord& lock)
{
    const PublicToken token(lock);
    return token.isShortNumber() ? QString(u'#' + tokenFingerprint(lock.token)) : token.shownFingerprint();
}

QString publicOwnerText(const LockRecord& lock, QList<OwnerHint> hints)
{
    // Most tokens are random and have no hints, so their keys need no test.
    if (!hints.isEmpty())
        hints = PublicToken(lock).allowed(std::move(hints));
    return ownerText(withJobName(std::move(hints), lock.extras->job));
}

} // namespace lockscope
