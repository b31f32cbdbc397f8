// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "watch/scanning/keyreading.h"

namespace lockscope {

/// How a known lock is verified. The default reads its value and TTL.
struct ReadPlan {
    bool checksTtlFirst = false; ///< the value is read only if the TTL is not as expected
    bool asksIdleTime = false; ///< into KeyReading::probedIdleSeconds
    bool isRepeat = false; ///< the value may have to be read every few seconds although it does not change
};

/// Lets the owner of a VerifyQueue choose the commands for a key from what it knows about the key. Engine thread.
class ReadPlanner {
public:
    ReadPlanner() = default;
    virtual ~ReadPlanner() = default;
    Q_DISABLE_COPY_MOVE(ReadPlanner)

    /// Called for routine reads only.
    [[nodiscard]] virtual ReadPlan plan(QByteArrayView key, Routine routine) = 0;
    /// Called just before the commands that read the value are sent, unless a change event has caused the read.
    virtual void prepareValueRead(const QByteArray& /*key*/, const ChangeHints& /*hints*/, const ReadPlan& /*plan*/) { }
    /// Whether the TTL in `reading` fits the known lock.
    [[nodiscard]] virtual bool hasExpectedTtl(const KeyReading& reading) = 0;
    /// Whether the idle time of this key could become the age of a lock.
    [[nodiscard]] virtual bool needsIdleTime(const KeyReading& reading) = 0;
    /// Where the name of this key's job has to be read.
    [[nodiscard]] virtual JobSource jobSource(const KeyReading& reading) = 0;
};

} // namespace lockscope
