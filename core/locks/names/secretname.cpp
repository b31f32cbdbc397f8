// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/secretname.h"

#include "locks/names/credentialname.h"
#include "locks/names/namequery.h"
#include "locks/names/namewords.h"

namespace lockscope {

bool mayNameSecret(const QByteArray& key)
{
    const NameSense name = nameSenseOf(key);
    if (name.ofSecret || name.ofSignIn || namesCredential(key) || containsSecretCompound(key))
        return true;

    // `lock_key` names a lock, but `master_key` stores one.
    return lockWordIn(key) == LockWord::None && NameQuery("key").fit(key) == NameFit::Words;
}

} // namespace lockscope
