// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/tracelimits.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct TraceLimitRow {
    const char* message;
    bool couldChangeAnswer;
};

constexpr TraceLimitRow traceLimitRows[] = {
    { QT_TRANSLATE_NOOP("lockscope::Trace",
          "the trace dropped locks without waiters to limit its memory use, so the counts of each lock are lower "
          "bounds"),
        false },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "the trace dropped locks with waiters or findings to limit its memory use"),
        true },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "commands with hundreds of keys were analyzed only in part"), false },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "a key has more locked fields or members than the trace can follow"),
        true },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "a shared lock has more holders than the trace can list"), false },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "new locks appeared faster than the trace could read them"), false },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "subscribed or queued waiters could not be counted for every lock"), true },
    { QT_TRANSLATE_NOOP("lockscope::Trace",
          "clients that wait on Redisson's channels may be missing, because the server refused to list the channels "
          "(+pubsub|channels +pubsub|shardchannels)"),
        true },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "too many locks were contended to check all of them for deadlocks"), true },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "the trace report omits some locks without waiters"), false },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "the trace report omits some locks with waiters"), true },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "the trace report lists only the first findings of each kind"), false },
    { QT_TRANSLATE_NOOP("lockscope::Trace", "the trace report omits some deadlocks or locking bugs"), true },
};
static_assert(std::size(traceLimitRows) == traceLimitCount);

} // namespace

BlindSpot traceLimitSpot(TraceLimit limit)
{
    const TraceLimitRow& row = traceLimitRows[size_t(limit)];
    return { BlindSpot::Kind::NotChecked, QCoreApplication::translate("lockscope::Trace", row.message),
        row.couldChangeAnswer };
}

} // namespace lockscope
