// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/coverage.h"
#include "locks/status/watchstatus.h"

#include <QStringList>

namespace lockscope {

/// `12 locks; 31 keys may be locks`
[[nodiscard]] QString foundText(const WatchStatus& status, qsizetype locks);

/// What could not be looked at, each with its remedy: keys that this user may not read, databases beyond the limit.
/// `user` is the account of the connection; empty for the default one.
[[nodiscard]] QStringList omissionTexts(const WatchStatus& status, const QString& user);

/// How many keys sampling has skipped; empty for none.
[[nodiscard]] QString sampledOutText(const WatchStatus& status);

/// Which databases have keys although nobody asked for them, and how to include them. It cannot change an answer, and
/// is no part of coverageOf(), which metrics, recordings and alerts use.
[[nodiscard]] std::optional<BlindSpot> otherDatabasesSpot(const WatchStatus& status);
[[nodiscard]] inline bool isOtherDatabasesSpot(const BlindSpot& spot)
{
    return spot.kind == BlindSpot::Kind::DatabasesLeftOut && !spot.couldChangeAnswer;
}

/// `37 matching keys are not locks`; empty for none.
[[nodiscard]] QString nonLocksText(quint64 keys);
/// That text and the message of otherDatabasesSpot(), as far as they apply.
[[nodiscard]] QStringList omissionRemarks(const WatchStatus& status);

/// The rule that an administrator gives to ACL SETUSER, so that what was refused is allowed: `+getrange`, `%R~lock:*`.
[[nodiscard]] QString rightToRead(const WatchStatus& status);

} // namespace lockscope
