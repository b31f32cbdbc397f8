// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/credentialname.h"

#include "base/text/letters.h"
#include "locks/names/resourcename.h"
#include "locks/names/trigrams.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <span>

namespace lockscope {

namespace {

constexpr auto credentialWords = std::to_array<QByteArrayView>(
    { "2fa", "captcha", "credential", "cvc", "cvv", "hotp", "mfa", "otp", "pin", "pwd", "secret", "sms", "totp" });

/// These words rarely occur by chance, so they count however the name joins or separates them.
constexpr auto secretCompounds = std::to_array<QByteArrayView>(
    { "accesstoken", "apikey", "loginotp", "onetimecode", "passcode", "passphrase", "passwd", "password" });

/// Ignores bytes other than letters, because a name can separate the parts of a compound.
size_t nextLetterTrigram(size_t trigram, char byte) { return isLetter(byte) ? nextTrigram(trigram, byte) : trigram; }

/// How each word that namesCredential() needs begins. A word with fewer than three letters can follow any letter.
Trigrams secretWordBeginnings()
{
    Trigrams beginnings;
    const auto add = [&beginnings](QByteArrayView word) {
        for (size_t previous = 0; previous < 32; ++previous)
            beginnings.set(std::accumulate(word.begin(), word.begin() + trigramBytes, previous, nextLetterTrigram));
    };
    std::ranges::for_each(credentialWords, add);
    std::ranges::for_each(secretCompounds, add);
    add("code");
    return beginnings;
}

/// Rules out most keys in one pass, because a recorder and a trace ask about each command.
bool mayNameCredential(QByteArrayView key)
{
    static const Trigrams beginnings = secretWordBeginnings();
    size_t trigram = 0;
    for (const char byte : key) {
        trigram = nextLetterTrigram(trigram, byte);
        if (beginnings[trigram])
            return true;
    }
    return false;
}

/// Also matches a plural, and compounds such as `smscode` and `pinlock`.
bool isOneOfSecretWords(QByteArrayView word, std::span<const QByteArrayView> secrets)
{
    for (const QByteArrayView suffix : { "s", "lock", "code" }) {
        if (std::ranges::find(secrets, word) != secrets.end())
            break;
        if (word.endsWith(suffix))
            word.chop(suffix.size());
    }
    return std::ranges::find(secrets, word) != secrets.end();
}

/// The words of a name, and also its parts between signs, and those between digits, as in `2FACode` and `user42otp`.
QByteArrayList possibleSecretWordsOf(const QByteArray& key)
{
    QByteArray parts = key.toLower();
    std::ranges::replace_if(
        parts, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); }, ' ');
    QByteArray letters = parts;
    std::ranges::replace_if(
        letters, [](char c) { return c < 'a'; }, ' ');
    return resourceNameOf(key).words + parts.split(' ') + letters.simplified().split(' ');
}

} // namespace

bool containsSecretCompound(const QByteArray& key)
{
    QByteArray letters = key.toLower();
    letters.removeIf([](char c) { return c < 'a' || c > 'z'; });
    return std::ranges::any_of(secretCompounds, [&letters](QByteArrayView word) { return letters.contains(word); });
}

bool isCredentialWord(const QByteArray& text)
{
    // `sms` only says how a code is delivered, and workers lock the messages that they send.
    const QByteArray word = text.toLower();
    return word != "sms" && isOneOfSecretWords(word, credentialWords);
}

// The vocabulary that recognizes locks is too broad here: it also has words such as `id` and `session`.
bool namesCredential(const QByteArray& key)
{
    static constexpr auto kindsOfCode = std::to_array<QByteArrayView>({ "access", "activation", "auth", "confirm",
        "confirmation", "email", "login", "recovery", "reset", "security", "signin", "verification", "verify" });

    if (!mayNameCredential(key))
        return false;
    if (containsSecretCompound(key))
        return true;

    // Splitting a name into words takes far longer than this search.
    const QByteArray lower = key.toLower();
    const auto isPart = [&lower](QByteArrayView word) { return lower.contains(word); };
    if (!isPart("code") && std::ranges::none_of(credentialWords, isPart))
        return false;

    const QByteArrayList words = possibleSecretWordsOf(key);
    const auto isCode = [](const QByteArray& word) { return word.endsWith("code") || word.endsWith("codes"); };
    const bool hasCode = std::ranges::any_of(words, isCode);
    return std::ranges::any_of(words, [hasCode](const QByteArray& word) {
        return isOneOfSecretWords(word, credentialWords) || (hasCode && isOneOfSecretWords(word, kindsOfCode));
    });
}

} // namespace lockscope
