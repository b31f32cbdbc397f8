// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "trace/tracepeer.h"

#include <QCoreApplication>

namespace lockscope {

// What the sources of trace findings share.

struct TraceFindingText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

inline constexpr qsizetype mostFindingNames = 20;
inline constexpr qsizetype mostFindingsOfKind = 50;

[[nodiscard]] inline QString tracedSpanText(qint64 us)
{
    if (us < 100 * traceMillisecond)
        return TraceFindingText::tr("%1 ms").arg(double(us) / 1000, 0, 'f', 1);
    return durationText(Milliseconds(us / traceMillisecond));
}

[[nodiscard]] inline QString tracedKeyText(const QByteArray& key) { return displayText(key, 120); }

/// Appends a key or client to a finding's list, unless the list is full or already contains it.
template <typename T> void addFindingName(QList<T>& list, const T& value)
{
    if (list.size() < mostFindingNames && !list.contains(value))
        list.append(value);
}

} // namespace lockscope
