// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/ownerhints.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

#include <algorithm>
#include <base/text/bytetext.h>

namespace lockscope {

namespace {

constexpr const char* redislockNameAndToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key that has a TTL and a lock-like name, and contains 16 random bytes encoded as base64url");
constexpr const char* nameAndMetadata = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a key that has a TTL and a lock-like name, and contains 16 random bytes (base64url) followed by text");
constexpr const char* redislockTokenOnly
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a TTL and contains 16 random bytes encoded as base64url");
constexpr const char* metadataRule = QT_TRANSLATE_NOOP("lockscope::Rules", "metadata appended to the token");

constexpr const char* redislockVersion = "redislock 0.10.0";

constexpr qsizetype tokenBytes = 22;

/// Capitals, small letters and digits: neither a host name nor a hexadecimal number has all of them.
bool looksRandom(QByteArrayView bytes)
{
    const auto has = [bytes](char first, char last) {
        return std::any_of(bytes.begin(), bytes.end(), [=](char c) { return c >= first && c <= last; });
    };
    return has('A', 'Z') && has('a', 'z') && has('0', '9');
}

Recognition recogniseRedislock(const KeySample& sample)
{
    const QByteArrayView value(sample.value);
    // 128 bits leave four zero bits in the last digit.
    const bool token = sample.ttlMs >= 0 && value.size() >= tokenBytes
        && QByteArrayView("AQgw").contains(value[tokenBytes - 1]) && isBase64Url(value.first(tokenBytes));
    if (!token)
        return {};
    const bool named = hasLockLikeName(sample.key);
    if (value.size() > tokenBytes) {
        // Padding is redsync's.
        const bool own = value[tokenBytes] != '=' && looksRandom(value.first(tokenBytes));
        return named && own ? Recognition { 0.6F, nameAndMetadata } : Recognition {};
    }
    return named ? Recognition { 0.75F, redislockNameAndToken } : Recognition { 0.2F, redislockTokenOnly };
}

QList<OwnerHint> hintsOfRedislock(const QByteArray& token)
{
    const QByteArray metadata = token.mid(tokenBytes);
    if (metadata.isEmpty())
        return {};
    return QList<OwnerHint> { { "metadata", displayText(metadata, 80), metadataRule } } + ownerHintsByShape(metadata);
}

} // namespace

std::unique_ptr<LockFamily> makeRedislockFamily()
{
    return std::make_unique<StringFamily>(StringFamily::Description {
        .name = "redislock",
        .facts = { "bsm/redislock (Go)", "`NAME`, or several keys of one slot: string",
            "base64url of 16 random bytes, followed by optional metadata such as host, process or job",
            "set by the application; renewed only by `Refresh`",
            QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder keeps running; `Refresh` and `Release` then fail") },
        .recognise = recogniseRedislock,
        .sizes = { 22, maximumTokenBytes },
        .fingerprints = { { "eb0c00d98f6f33b4262419a509002884540f30be", "obtain", redislockVersion },
            { "5a22d7e8431313862816d4416b5e46dd70fc340d", "refresh", redislockVersion },
            { "9470c810040e272ee6c579d8d4331aaf6332a7b1", "release", redislockVersion },
            { "66e1084c2d842a7e8c271925aae90219fac4e129", "pttl", redislockVersion } },
        .ownerHints = hintsOfRedislock,
        .spansKeys = true,
    });
}

} // namespace lockscope
