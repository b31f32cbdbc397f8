// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArray>
#include <QDateTime>

namespace lockscope {

/// A token as redis-py creates it: a version 1 UUID in hexadecimal, whose timestamp is `age` old.
inline QByteArray timeToken(Milliseconds age)
{
    constexpr quint64 unixEpoch = 0x01b21dd213814000; // in units of 100 ns since 1582
    const quint64 time = unixEpoch + quint64(QDateTime::currentMSecsSinceEpoch() - age.count()) * 10'000;
    const QByteArray digits = QByteArray::number(time | (quint64(1) << 60U), 16);
    return digits.mid(8) + digits.mid(4, 4) + digits.left(4) + "900202fc00000001";
}

} // namespace lockscope
