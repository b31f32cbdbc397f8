// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/verdict.h"

#include "locks/lockrecord.h"

#include <QCoreApplication>

namespace lockscope {

Verdict verdictOf(const LockRecord& record) { return record.ownVerdict; }

bool isPossible(const LockRecord& record) { return verdictAt(record.confidence) == Verdict::Possible; }

QString doubtText(const LockRecord& record)
{
    const char* doubt = record.extras->doubt;
    return doubt ? QCoreApplication::translate("lockscope::Doubts", doubt) : QString();
}

} // namespace lockscope
