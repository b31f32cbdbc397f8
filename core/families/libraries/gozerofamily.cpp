// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* goZeroNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key with a 16-letter value, a TTL and a lock-like name");
constexpr const char* halfSecond = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a key with a 16-letter value, a lock-like name, and a TTL that includes go-zero's extra 500 ms");
constexpr const char* goZeroTokenOnly = QT_TRANSLATE_NOOP("lockscope::Rules", "a key with a 16-letter value and a TTL");

constexpr const char* goZeroVersion = "go-zero";

Recognition recogniseGoZero(const KeySample& sample)
{
    if (sample.ttlMs < 0 || sample.value.size() != 16 || !isLetters(sample.value))
        return {};
    if (!hasLockLikeName(sample.key))
        return { 0.25F, goZeroTokenOnly }; // more than what is any letter or digit
    const qint64 fraction = sample.longestTtlMs % 1000; // seen a little after it was set
    return fraction > 450 && fraction <= 500 ? Recognition { 0.75F, halfSecond }
                                             : Recognition { 0.66F, goZeroNameAndToken };
}

} // namespace

std::unique_ptr<LockFamily> makeGoZeroFamily()
{
    return std::make_unique<StringFamily>(StringFamily::Description {
        .name = "go-zero",
        .facts
        = { "go-zero `RedisLock` (Go)", "`NAME`: string", "16 random letters", "whole seconds plus 500 ms, not renewed",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running, and can recreate the key if it acquires the lock again") },
        .recognise = recogniseGoZero,
        .sizes = { 16, 16 },
        .fingerprints = { { "dbecad63894903ddf755d05d73a3eb7432ef75c0", "lock", goZeroVersion },
            { "e04ea1352c46ae16a15753d4960bee821bf3b3fa", "unlock", goZeroVersion } },
        .hasOwnForm = true,
    });
}

} // namespace lockscope
