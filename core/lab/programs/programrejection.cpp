// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programrejection.h"

#include "lab/model/stresstext.h"
#include "lab/programs/programadvice.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

using RejectedPurpose = ProgramRejection::Purpose;

bool isFailedStep(const ProgramStep& step)
{
    return step.reply().startsWith('-') || (step.name() == "EXEC" && step.reply().contains("\r\n-ERR "));
}

bool isUnsupportedStep(const ProgramStep& step)
{
    static const QRegularExpression unsupported(
        QStringLiteral("unknown (?:\\w+ )?command|syntax error|wrong number of arg|unsupported option|^-EXECABORT"),
        QRegularExpression::CaseInsensitiveOption);
    return isFailedStep(step) && QString::fromLatin1(step.reply()).contains(unsupported);
}

// A trace has no step that got NOSCRIPT, and the data limit has a message of its own. A script may return an error
// on purpose, for example as a refusal.
bool isRejectedStep(const ProgramStep& step)
{
    const QByteArray& reply = step.reply();
    const bool mayBeIntended = isScriptCall(step.name()) && !reply.contains("script") && !reply.contains("unction");
    return isUnsupportedStep(step) || (isFailedStep(step) && !mayBeIntended && !reply.contains("OOM "));
}

/// The command has had no effect, so only its spelling is left.
RejectedPurpose purposeOfRejected(const ProgramStep& step, const ProgramKey& key)
{
    if (!step.stateBefore(key))
        return RejectedPurpose::Acquisition;

    const bool deletes = step.mayDelete.contains(key.name);
    const bool renews = step.mayRenew.contains(key.name);
    if (deletes == renews)
        return RejectedPurpose::Unknown;
    return deletes ? RejectedPurpose::Release : RejectedPurpose::Renewal;
}

bool hasFallback(const ProgramRejection& rejection, const ProgramSteps& steps, qsizetype rejected)
{
    const ProgramKey& key = rejection.key;
    if (rejection.purpose == RejectedPurpose::Acquisition)
        return std::ranges::any_of(steps, [&key](const ProgramStep& step) { return step.acquires(key); });

    const ProgramSteps later = steps.mid(rejected + 1);
    for (const ProgramStep& step : later) {
        // A renewal may set the expiry time that the key already has, if it follows within a millisecond.
        const bool endsHold = step.releases(key);
        const bool writes = step.changes(key)
            || (step.names(key) && (step.hasWriteCommand || step.mayCompare) && step.hasSucceeded()
                && rejection.purpose == RejectedPurpose::Renewal);
        if (rejection.purpose == RejectedPurpose::Release ? endsHold || step.shortens(key) : writes)
            return !endsHold || rejection.purpose != RejectedPurpose::Renewal;
    }
    return false;
}

/// A script that does not compile is rejected before its call names a key, so any key that stays may have needed it.
QList<ProgramRejection> rejectionsOfScriptLoad(const ProgramTrace& trace)
{
    const auto isRejectedLoad = [](const ProgramStep& step) {
        const bool isLoad = step.name() == "SCRIPT" || step.name() == "FUNCTION";
        return isLoad && isFailedStep(step) && step.reply().contains("Error compiling");
    };
    const auto load = std::ranges::find_if(trace.steps, isRejectedLoad);
    if (load == trace.steps.end())
        return {};

    const QHash<ProgramKey, SteadyTime> releases = trace.firstReleases();
    QList<ProgramRejection> found;
    for (const QList<ProgramKey> keys = trace.createdKeys().mid(0, mostComparedKeys); const ProgramKey& key : keys) {
        if (!releases.contains(key))
            found.append({ key, *load, RejectedPurpose::Release });
    }
    return found;
}

} // namespace

QList<ProgramRejection> ProgramRejection::allOf(const ProgramTrace& trace)
{
    QList<ProgramRejection> found;
    QSet<QByteArray> shapes;
    for (qsizetype i = 0; i < trace.steps.size() && shapes.size() < mostComparedKeys; ++i) {
        const ProgramStep& step = trace.steps[i];
        if (!isRejectedStep(step) || shapes.contains(step.shape))
            continue;

        for (const QByteArray& name : step.keys) {
            const ProgramKey key { step.database, name };
            const bool mayAcquire = step.isConditional && (!isScriptCall(step.name()) || hasLockName(key));
            if (step.acquires(key) || step.changes(key) || (!step.stateBefore(key) && !mayAcquire))
                continue;

            shapes.insert(step.shape);
            const ProgramRejection rejection { key, step, purposeOfRejected(step, key) };
            if (!hasFallback(rejection, trace.steps, i))
                found.append(rejection);
        }
    }
    return found + rejectionsOfScriptLoad(trace);
}

std::optional<ProgramRejection> ProgramRejection::ofRival(const ProgramTrace& trace, const ProgramKey& key)
{
    std::optional<ProgramRejection> found;
    for (const ProgramStep& step : trace.steps) {
        if (!step.names(key))
            continue;
        if (isUnsupportedStep(step))
            found = ProgramRejection { key, step };
        else
            found.reset();
    }
    return found;
}

QString ProgramRejection::text(const ProgramTrace& trace, const QString& server, const ProgramSecrets& secrets) const
{
    return StressText::tr("The private server (%1) rejected a command on %2, and the program has no fallback that "
                          "could be tested: %3. Correct the command, or put a newer redis-server in PATH.")
        .arg(server, programKeyText(key.name), stepWithReplyText(step, trace, secrets));
}

} // namespace lockscope
