// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>
#include <base/text/bytetext.h>

namespace lockscope {

namespace {

constexpr const char* rslockNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a TTL and a lock-like name, and contains 20 random bytes");
constexpr const char* rslockTokenOnly
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a TTL and contains 20 random bytes");

constexpr const char* rslockVersion = "rslock";

Recognition recogniseRslock(const KeySample& sample)
{
    // Text in another script has bytes like these too, but is UTF-8.
    if (sample.ttlMs < 0 || sample.value.size() != 20 || !hasRawBytes(sample.value) || isUtf8(sample.value))
        return {};
    return hasLockLikeName(sample.key) ? Recognition { 0.75F, rslockNameAndToken }
                                       : Recognition { 0.3F, rslockTokenOnly };
}

} // namespace

std::unique_ptr<LockFamily> makeRslockFamily()
{
    return std::make_unique<StringFamily>(StringFamily::Description {
        .name = "rslock",
        .facts
        = { "rslock (Rust), and others that follow the Redis documentation", "`NAME`: string, the same on every server",
            "20 random bytes", "set by the application; renewed only on request",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running; its attempts to extend or release the lock then fail to reach a quorum") },
        .recognise = recogniseRslock,
        .sizes = { 20, 20 },
        .fingerprints = { { "daf86bbf8740dd3ca86733367a016364b2110627", "unlock", rslockVersion },
            { "17a49af0c4b1a9034503fa84f3570f5ca76c4cbf", "extend", rslockVersion } },
        .ownerHints = noOwnerHints,
        .hasOwnForm = true,
    });
}

} // namespace lockscope
