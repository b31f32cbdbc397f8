// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/countertext.h"

#include "base/text/bytetext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct CounterText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Counters)
};

constexpr int longestCounterKey = 120;

bool isCounterRelevant(const ReleaseReview& review, qsizetype lock)
{
    // A lock is pending again during the last check before its release.
    const ReleaseCandidate& candidate = review.at(lock);
    return !candidate.excluded && (candidate.look == ReleaseCandidate::Look::Pending || review.forecast(lock).isSent());
}

} // namespace

CounterNote counterNote(const ReleaseReview& review, qsizetype most)
{
    const std::optional<ResourceCounters>& found = review.counters();
    if (!found)
        return {};

    QStringList inUse;
    QStringList atZero;
    for (auto lock = found->byLock.cbegin(); lock != found->byLock.cend(); ++lock) {
        if (!isCounterRelevant(review, lock.key()))
            continue;
        for (auto counter = lock->cbegin(); counter != lock->cend(); ++counter) {
            QStringList& group = *counter == 0 ? atZero : inUse;
            group += QStringLiteral("%1 = %2").arg(
                displayText(counter.key(), longestCounterKey), QString::number(*counter));
        }
    }

    QStringList names = inUse + atZero;
    names.removeDuplicates();
    if (const qsizetype rest = names.size() - most; rest > 0) {
        names.resize(most);
        names += CounterText::tr("and %1 more").arg(rest);
    }

    QStringList sentences;
    if (!names.isEmpty())
        sentences += CounterText::tr("These related counters are left unchanged: %1.").arg(names.join(u", "));
    if (!inUse.isEmpty())
        sentences += CounterText::tr("Warning: a counter is not zero. If it counts readers or holders, clients may "
                                     "overlap or stay blocked until it is corrected.");
    if (!found->isComplete && (review.count() > 1 || isCounterRelevant(review, 0)))
        sentences += CounterText::tr("The search for related counters was cut short and may have missed some.");
    return { sentences.join(u' '), !inUse.isEmpty() };
}

} // namespace lockscope
