// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/takenholds.h"

#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/publictoken.h"
#include "locks/verdict.h"
#include "operations/inspect/holderselection.h"

namespace lockscope {

namespace {

/// Stands for any token that has no public fingerprint. This text is part of the stored format.
constexpr QLatin1StringView hiddenTakenToken("hidden");

} // namespace

bool needsTakenEntry(const AcquireGrant& grant)
{
    if (!isTokenOfLockscope(grant.token))
        return true;
    const KeySample sample { grant.key, grant.token };
    return verdictAt(FamilyRegistry::instance().recognise(sample).recognition.confidence) != Verdict::Lock;
}

KeyMarks::Entry withTakenHold(KeyMarks::Entry entry, const AcquireGrant& grant, qint64 nowMs)
{
    entry.takenWith = tokenFingerprint(grant.token);
    entry.takenUntilMs = nowMs + grant.ttl.count();
    return entry;
}

KeyMarks::Entry storableEntry(KeyMarks::Entry entry, const AcquireGrant& grant)
{
    if (!PublicToken(FamilyId::None, grant.key, grant.token))
        entry.takenWith = hiddenTakenToken;
    return entry;
}

bool isTakenHold(const KeyMarks::Entry& entry, const QByteArray& key, const QByteArray& token, qint64 nowMs)
{
    const bool hasToken = entry.takenWith == hiddenTakenToken ? !PublicToken(FamilyId::None, key, token)
                                                              : entry.takenWith == tokenFingerprint(token);
    return hasToken && (entry.takenUntilMs == 0 || nowMs <= entry.takenUntilMs);
}

} // namespace lockscope
