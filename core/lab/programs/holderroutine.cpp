// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/holderroutine.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A service may log its work just after it has sent the response.
constexpr Milliseconds logAfterAnswer { 50 };

QSet<QString> workWritesOfRun(const ProgramTrace& run, const ProgramKey& key)
{
    QSet<QString> shapes;
    for (const ProgramSteps writes = ProgramHold::of(run, key).workWrites(); const ProgramStep& write : writes)
        shapes.insert(QString::fromLatin1(write.shape));
    return shapes;
}

ProgramTrace partSinceAcquisition(const ProgramTrace& run, const ProgramKey& key)
{
    return run.between(ProgramHold::of(run, key).acquisition.sentAt());
}

QSet<QString> wordingsSinceAcquisition(const ProgramTrace& run, const ProgramKey& key)
{
    QSet<QString> wordings;
    for (const ProgramLines lines = partSinceAcquisition(run, key).lines; const ProgramLine& line : lines)
        wordings.insert(line.wording());
    return wordings;
}

/// The activities that the run had done under the lock when its trigger ended.
QSet<QString> activitiesBeforeAnswer(const ProgramTrace& run, const ProgramKey& key, const QSet<QString>& activities)
{
    QSet<QString> done;
    for (const auto times = timesOfActivities(partSinceAcquisition(run, key), activities);
         const auto& [time, activity] : times) {
        if (run.triggerEndedAt && time <= *run.triggerEndedAt + logAfterAnswer)
            done.insert(activity);
    }
    return done;
}

bool deliversQueuedJob(const ProgramStep& step)
{
    return step.isBlocking() && step.name().startsWith('B') && step.hasSucceeded() && !step.hasNilReply();
}

bool asksQueueForJob(const ProgramStep& step)
{
    return step.isBlocking() ? !step.name().endsWith("SUBSCRIBE")
                             : step.name().contains("POP") || step.name() == "LMOVE";
}

/// The commands that brought the run a job, and that it sent again after its release.
ProgramSteps repeatedJobFetches(const ProgramTrace& run, const ProgramHold& hold)
{
    const ProgramTrace later = run.between(hold.releasedAt());
    return itemsWhere(hold.earlier, [&later](const ProgramStep& step) {
        return asksQueueForJob(step) && step.hasSucceeded() && !step.hasNilReply() && later.find(step.shape) != nullptr;
    });
}

// A heartbeat writes each time, whereas a poll mostly finds nothing. Where the job's own queue is known, other polls
// do not count, because another thread may send them during the work.
QSet<QByteArray> idleShapesOfRun(const ProgramTrace& run, const ProgramHold& hold)
{
    const ProgramSteps fetches = repeatedJobFetches(run, hold);
    const auto mayEndJob = [&](const ProgramStep& step) {
        const auto sharesQueue = [&step](const ProgramStep& fetch) {
            // A worker may vary the order of its queues, and with it the shape.
            const auto isNamed = [&step](const ProgramKey& queue) { return step.words().contains(queue.name); };
            return step.shape == fetch.shape || (asksQueueForJob(step) && std::ranges::any_of(fetch.keys, isNamed));
        };
        return fetches.isEmpty() || step.names(hold.key) || std::ranges::any_of(fetches, sharesQueue);
    };

    QSet<QByteArray> shapes;
    for (const ProgramStep& step : hold.earlier) {
        if ((asksQueueForJob(step) || (!step.keys.isEmpty() && !step.hasWritten())) && mayEndJob(step))
            shapes.insert(step.shape);
    }
    for (const ProgramStep& step : run.steps) {
        const bool takesNextLock = step.isConditional && !step.names(hold.key) && !step.acquiredKeys().isEmpty();
        if (step.sentAt() > hold.releasedAt() && (takesNextLock || (step.isBlocking() && mayEndJob(step))))
            shapes.insert(step.shape);
    }
    return shapes;
}

} // namespace

HolderRoutine HolderRoutine::of(
    const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, const ProgramWork& work)
{
    HolderRoutine routine { key };
    for (const ProgramTrace* const run : { &first, &second }) {
        const ProgramHold hold = ProgramHold::of(*run, key);
        routine.attempt = hold.attemptShape();
        routine.usualShapes += hold.shapesOfRun;
        routine.idleShapes += idleShapesOfRun(*run, hold);
        routine.takesQueuedJob = routine.takesQueuedJob || std::ranges::any_of(hold.earlier, deliversQueuedJob);
        for (const ProgramStep& step : hold.steps)
            routine.holdShapes.insert(step.shape);
    }

    const QSet<QString> writes = workWritesOfRun(first, key) & workWritesOfRun(second, key);
    const QSet<QString> lines = work.isKnown()
        ? work.wordings()
        : wordingsSinceAcquisition(first, key) & wordingsSinceAcquisition(second, key);
    routine.work = writes + lines;

    // Of lines that the user has not named as the work, some may be a log of the response.
    const QSet<QString>& signs = work.isKnown() || writes.isEmpty() ? lines : writes;
    const QSet<QString> early = activitiesBeforeAnswer(first, key, signs) & activitiesBeforeAnswer(second, key, signs);
    const bool needsAll = work.isKnown() || !writes.isEmpty();
    routine.triggerAwaitsWork = !routine.takesQueuedJob && !early.isEmpty() && (!needsAll || early == signs);
    return routine;
}

QList<std::pair<SteadyTime, QString>> timesOfActivities(const ProgramTrace& run, const QSet<QString>& activities)
{
    QList<std::pair<SteadyTime, QString>> times;
    for (const ProgramLine& line : run.lines) {
        if (const QString wording = line.wording(); activities.contains(wording))
            times.append({ line.at, wording });
    }
    for (const ProgramStep& step : run.steps) {
        if (const QString shape = QString::fromLatin1(step.shape); activities.contains(shape))
            times.append({ step.sentAt(), shape });
    }
    std::ranges::sort(times);
    return times;
}

} // namespace lockscope
