// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programrejection.h"

#include "base/lookup.h"
#include "lab/model/stresstext.h"
#include "lab/programs/programadvice.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

bool isFailedStep(const ProgramStep& step)
{
    return step.reply().startsWith('-') || (step.name() == "EXEC" && step.reply().contains("\r\n-ERR "));
}

// A trace has no step that got NOSCRIPT, and the data limit has a message of its own. A script may return an error
// on purpose, for example as a refusal.
bool isRejectedStep(const ProgramStep& step)
{
    const QByteArray& reply = step.reply();
    const bool mayBeIntended = isScriptCall(step.name()) && !reply.contains("script") && !reply.contains("unction");
    return isUnsupportedStep(step) || (isFailedStep(step) && !mayBeIntended && !reply.contains("OOM "));
}

// The command has had no effect, so only its spelling says whether it was to release or to renew the lock. A renewal
// may set the expiry time that the key already has, if it follows within a millisecond.
bool hasFallback(const ProgramRejection& rejection, const ProgramTrace& trace)
{
    const ProgramKey& key = rejection.key;
    if (rejection.isAttempt)
        return !trace.acquisitionsOf(key).isEmpty();

    const bool deletes = rejection.step.mayDelete.contains(key);
    const bool renews = rejection.step.mayRenew.contains(key);
    return std::ranges::any_of(trace.between(rejection.step.sentAt()).steps, [&](const ProgramStep& step) {
        if (deletes == renews)
            return step.changes(key);
        const bool endsHold = step.releases(key) || (deletes && step.shortens(key));
        return deletes ? endsHold : step.mayWrite(key) && step.hasSucceeded() && step.stateAfter(key);
    });
}

/// A script that does not compile is rejected before its call names a key, so any key that stays may have needed it.
QList<ProgramRejection> rejectionsOfScriptLoad(const ProgramTrace& trace)
{
    const auto isRejectedLoad = [](const ProgramStep& step) {
        const bool isLoad = step.name() == "SCRIPT" || step.name() == "FUNCTION";
        return isLoad && isFailedStep(step) && step.reply().contains("Error compiling");
    };
    const ProgramStep* const load = findWhere(trace.steps, isRejectedLoad);
    if (!load)
        return {};

    const QHash<ProgramKey, SteadyTime> releases = trace.firstReleases();
    QList<ProgramRejection> found;
    for (const ProgramKeys keys = trace.createdKeys().mid(0, mostComparedKeys); const ProgramKey& key : keys) {
        if (!releases.contains(key))
            found.append({ key, *load });
    }
    return found;
}

} // namespace

bool isUnsupportedStep(const ProgramStep& step)
{
    static const QRegularExpression unsupported(
        QStringLiteral("unknown (?:\\w+ )?command|syntax error|wrong number of arg|unsupported option|^-EXECABORT"),
        QRegularExpression::CaseInsensitiveOption);
    return isFailedStep(step) && QString::fromLatin1(step.reply()).contains(unsupported);
}

QList<ProgramRejection> ProgramRejection::allOf(const ProgramTrace& trace)
{
    QList<ProgramRejection> found;
    QSet<QByteArray> shapes;
    for (const ProgramStep& step : trace.steps) {
        if (!isRejectedStep(step) || shapes.contains(step.shape) || shapes.size() == mostComparedKeys)
            continue;

        for (const ProgramKey& key : step.keys) {
            const bool mayAcquire = step.isConditional && (!isScriptCall(step.name()) || hasLockName(key));
            if (step.acquires(key) || step.changes(key) || (!step.stateBefore(key) && !mayAcquire))
                continue;

            shapes.insert(step.shape);
            const ProgramRejection rejection { key, step, !step.stateBefore(key) };
            if (!hasFallback(rejection, trace))
                found.append(rejection);
        }
    }
    return found + rejectionsOfScriptLoad(trace);
}

QString ProgramRejection::text(const ProgramTrace& trace, const QString& server, const ProgramSecrets& secrets) const
{
    return StressText::tr("The private server (%1) rejected a command on %2, and the program has no fallback that "
                          "could be tested: %3. Correct the command, or put a newer redis-server in PATH.")
        .arg(server, programKeyText(key.name), stepWithReplyText(step, trace, secrets));
}

} // namespace lockscope
