// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemtext.h"

#include "assessment/assessmenttext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "locks/names/keypattern.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct ProblemText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr int widestProblemKey = 80;
constexpr int widestProblemToken = 16;
constexpr qsizetype mostSubjectKeys = 2;

QString phraseOfProblem(const Problem& problem)
{
    Assessment verdict = problem.verdict;
    verdict.problem = problem.kind;
    verdict.waiters = problem.waiters;
    verdict.finding = problem.finding ? &*problem.finding : nullptr;
    return problemPhrase(verdict);
}

QString problemHolder(const Problem& problem, SteadyTime now, bool showsToken)
{
    const LockRecord* lock = problem.representative();
    if (!lock || problem.kind == ProblemKind::Misuse || problem.kind == ProblemKind::LeaseTooShort)
        return {};
    const QString name = holderName(*lock);
    const QString liveness = livenessText(*lock, problem.verdict, now);
    if (problem.isOneProcess) {
        return name.isEmpty() ? ProblemText::tr("One process, identified only by its tokens. %1").arg(liveness)
                              : ProblemText::tr("One process (%1). %2").arg(name, liveness);
    }
    if (!name.isEmpty())
        return ProblemText::tr("%1. %2").arg(name, liveness);
    if (!lock->hasToken)
        return ProblemText::tr("Not identified. %1").arg(liveness);
    const QString token
        = showsToken ? displayText(lock->token, widestProblemToken) : QString(u'#' + tokenFingerprint(lock->token));
    return ProblemText::tr("Token %1 belongs to an unknown client. %2").arg(token, liveness);
}

/// Empty unless two clients form the cycle.
QString deadlockHeadline(const Problem& problem)
{
    if (!problem.finding || problem.finding->clients.size() != 2)
        return {};
    const QString first = shortClientName(problem.finding->clients[0]);
    const QString second = shortClientName(problem.finding->clients[1]);
    return first == second ? problemSummary(problem)
                           : ProblemText::tr("%1 and %2 wait for each other").arg(first, second);
}

/// Empty unless one process or one observed client stands for the problem.
QString holderHeadline(const Problem& problem)
{
    if (problem.kind == ProblemKind::Abandoned && problem.isOneProcess) {
        return ProblemText::tr("%n locks held by one process: %1", nullptr, pluralCount(problem.locks.size()))
            .arg(phraseOfProblem(problem));
    }
    const LockRecord* lock = problem.representative();
    const HoldEvidence* evidence = lock ? lock->extras->evidence.get() : nullptr;
    if (problem.kind != ProblemKind::Blocking || !evidence || evidence->holders.size() != 1
        || evidence->holders.first().certainty != TraceCertainty::Observed)
        return {};
    const Assessment& verdict = problem.verdict;
    const QString text = verdict.liveness == Liveness::Alive ? ProblemText::tr("%1 is alive, no handover for %2")
        : verdict.liveness == Liveness::Silent               ? ProblemText::tr("%1 is silent, no handover for %2")
                                                             : ProblemText::tr("%1 holds the lock, no handover for %2");
    const QString bound = verdict.isAgeInferred ? QStringLiteral("~") : QStringLiteral("\u2265 ");
    return text.arg(
        shortClientName(evidence->holders.first().client), QString(bound + evidenceAgeText(verdict.heldFor)));
}

} // namespace

QString problemSubject(const Problem& problem)
{
    const QList<QByteArray>& keys = problem.keys;
    if (keys.size() <= mostSubjectKeys) {
        QStringList names;
        for (const QByteArray& key : keys)
            names += displayText(key, widestProblemKey);
        return names.join(QStringLiteral(", "));
    }
    const QByteArray pattern = keyPatternOf(keys.first());
    const int count = pluralCount(keys.size());
    if (keyPatternOf(keys.last()) == pattern && keyPatternOf(keys[keys.size() / 2]) == pattern)
        return ProblemText::tr("%n locks like %1", nullptr, count).arg(displayText(pattern, widestProblemKey));
    return ProblemText::tr("%n locks, including %1", nullptr, count).arg(displayText(keys.first(), widestProblemKey));
}

QString problemSummary(const Problem& problem)
{
    if (problem.kind == ProblemKind::Deadlock && problem.finding && problem.finding->clients.size() == 2) {
        return ProblemText::tr("%1 and %2 wait for each other")
            .arg(clientNameText(problem.finding->clients[0]), clientNameText(problem.finding->clients[1]));
    }
    return phraseOfProblem(problem);
}

QString problemHolderText(const Problem& problem, SteadyTime now) { return problemHolder(problem, now, false); }

ProblemRowText problemRowText(const Problem& problem, SteadyTime now, bool namesClients)
{
    ProblemRowText row;
    if (problem.waiters > 0)
        row.blocked = ProblemText::tr("%n blocked", "clients", problem.waiters);
    const QString subject = problemSubject(problem);
    const QString holder = namesClients ? problemHolder(problem, now, true) : QString();
    const bool isDeadlock = problem.kind == ProblemKind::Deadlock;
    row.headline = !namesClients ? QString() : isDeadlock ? deadlockHeadline(problem) : holderHeadline(problem);
    if (row.headline.isEmpty()) {
        row.headline = ProblemText::tr("%1: %2", "locks and their problem").arg(subject, phraseOfProblem(problem));
        row.detail = holder;
    } else {
        row.detail = isDeadlock ? subject : QString(subject + u" \u00b7 " + holder);
    }
    return row;
}

QStringList problemEvidence(const Problem& problem, SteadyTime now)
{
    QStringList texts;
    if (problem.finding)
        texts += problem.finding->evidence;
    if (problem.locks.empty() || (problem.finding && problem.kind != ProblemKind::Deadlock))
        return texts;
    const LockRecord& lock = *problem.locks.front();
    const qsizetype findings = lock.extras->evidence ? lock.extras->evidence->findings.size() : 0;
    // Each finding is a problem of its own.
    return texts + evidenceTexts(lock, problem.verdict, now).mid(findings);
}

QString diagnosisSummary(const ProblemReport& diagnosis)
{
    if (!diagnosis.problems.empty())
        return ProblemText::tr("%n problems found.", nullptr, pluralCount(diagnosis.problems.size()));
    return diagnosis.coverage.isComplete() ? ProblemText::tr("No problems found.")
                                           : ProblemText::tr("No problems found so far, but the result is incomplete.");
}

} // namespace lockscope
