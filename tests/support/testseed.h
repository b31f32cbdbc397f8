// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRandomGenerator>
#include <QString>

namespace lockscope {

/// The seed of a property test: `LOCKSCOPE_SEED` if it is set, and otherwise a fixed one, so that a run does not depend
/// on luck. scripts/try-seeds.sh tries other seeds.
inline quint32 testSeed()
{
    constexpr quint32 usualSeed = 20261225;
    bool isSet = false;
    const quint32 given = qEnvironmentVariable("LOCKSCOPE_SEED").toUInt(&isSet);
    const quint32 seed = isSet ? given : usualSeed;
    qInfo("LOCKSCOPE_SEED=%u", seed);
    return seed;
}

} // namespace lockscope
