// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

#include <QSet>

#include <limits>

// The one definition of "the same problem", for problems and incidents from any source. Pure functions, for any thread.

namespace lockscope {

/// A problem that is absent for less than this continues, because waiters come and go.
inline constexpr qint64 problemGraceMs = 30'000;

/// What identifies a problem. A value; times are by the wall clock.
struct ProblemIdentity {
    static constexpr qint64 lasting = std::numeric_limits<qint64>::max() / 2;

    ProblemKind kind = ProblemKind::Blocking;
    qint32 database = 0;
    QSet<QByteArray> keys {}; ///< empty for a problem of the server
    QByteArray group {}; ///< groupOfProblem()
    QSet<QByteArray> holds {}; ///< each a fingerprint and its key; empty if they are not known
    qint64 startedMs = 0; ///< 0: unknown
    qint64 untilMs = lasting;
};
/// The pool of a short lease, or else the group of the first key. Empty without keys.
[[nodiscard]] QByteArray groupOfProblem(ProblemKind kind, const QByteArrayList& keys);
[[nodiscard]] ProblemIdentity identityOfProblem(const Problem& problem);

/// Whether problems of this kind last as long as particular holds. One hold can go through all of these kinds.
[[nodiscard]] inline bool isKindOfStuckHolds(ProblemKind kind)
{
    return kind == ProblemKind::Deadlock || kind == ProblemKind::Blocking || kind == ProblemKind::Abandoned;
}

enum class ProblemMatch : quint8 {
    Different,
    Recurrence, ///< the same kind of problem of the same locks, but at another time or with other holds
    Same,
};
/// The order of the arguments does not matter.
[[nodiscard]] ProblemMatch compareProblems(const ProblemIdentity& one, const ProblemIdentity& other);
[[nodiscard]] inline bool isSameProblem(const ProblemIdentity& one, const ProblemIdentity& other)
{
    return compareProblems(one, other) == ProblemMatch::Same;
}

} // namespace lockscope
