// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRandomGenerator>
#include <QString>

namespace lockscope {

/// The seed of a property test: `LOCKSCOPE_SEED` if it is set, as it is in CI, and otherwise a random one.
/// The seed is printed, so that a failure can be repeated.
inline quint32 testSeed()
{
    bool isSet = false;
    const quint32 given = qEnvironmentVariable("LOCKSCOPE_SEED").toUInt(&isSet);
    const quint32 seed = isSet ? given : QRandomGenerator::global()->generate();
    qInfo("LOCKSCOPE_SEED=%u", seed);
    return seed;
}

} // namespace lockscope
