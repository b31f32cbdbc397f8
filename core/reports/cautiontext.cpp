// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/cautiontext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

QString cautionText(ReleaseCaution caution, const QStringList& reasons)
{
    if (reasons.isEmpty())
        return {};
    const char* sentence = caution == ReleaseCaution::MayBeNoLock
        ? QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "Possibly not a lock: %1.")
        : QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "This release cannot be undone: %1.");
    return QCoreApplication::translate("lockscope::ReleaseReview", sentence).arg(reasons.join(QStringLiteral("; ")));
}

bool hasCautionOrCounter(const ReleaseReview& review, qsizetype index)
{
    const auto applies = [&](ReleaseCaution caution) { return !review.cautionAt(index, caution).isEmpty(); };
    const std::optional<ResourceCounters>& found = review.counters();
    if (!found || std::ranges::any_of(releaseCautions, applies))
        return true;

    const ResourceCounters::Values counters = found->byLock.value(index);
    return std::any_of(counters.cbegin(), counters.cend(), [](qint64 value) { return value != 0; });
}

} // namespace lockscope
