// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/secretname.h"

#include "locks/names/credentialname.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/namewords.h"

#include <string>

namespace lockscope {

namespace {

/// `clientsecret` and `sessionid` have no separator between their words.
bool hasJoinedSecretWord(const QByteArray& key)
{
    constexpr size_t shortestWord = 4;
    constexpr size_t longestWord = 12;
    const std::string name = key.left(256).toLower().toStdString();
    for (size_t from = 0; from < name.size(); ++from) {
        for (size_t size = shortestWord; size <= longestWord && from + size <= name.size(); ++size) {
            if (topicsOfWord(std::string_view(name).substr(from, size)).testFlag(WordTopic::Secret))
                return true;
        }
    }
    return false;
}

} // namespace

bool mayNameSecret(const QByteArray& key)
{
    const NameSense name = nameSenseOf(key);
    if (name.ofSecret || name.ofSignIn || namesCredential(key) || containsSecretCompound(key)
        || hasJoinedSecretWord(key))
        return true;

    // `lock_key` names a lock, but `master_key` stores one.
    return lockWordIn(key) == LockWord::None && key.toLower().contains("key");
}

} // namespace lockscope
