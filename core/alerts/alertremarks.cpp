// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertremarks.h"

#include "alerts/alerttext.h"
#include "alerts/servervisibility.h"
#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "base/text/programtext.h"
#include "locks/names/leadername.h"
#include "locks/ownholds.h"
#include "locks/status/omissiontext.h"
#include "locks/verdict.h"
#include "redis/connectionuri.h"

namespace lockscope {

namespace {

/// The window shows these holds as the operator's or a leader's, so it must not also doubt them.
bool isExplainedInWindow(const LockRecord& lock, bool isSuspect)
{
    const bool isRenewingLeader = !isSuspect && lock.renewals > 0 && isLeaderName(lock.key);
    return isOwnHold(lock) || (isRenewingLeader && isWindowProgram());
}

} // namespace

AlertRemarks alertRemarksOf(const LockMirror& locks, const AlertSubjects& subjects, const CommandTarget& server,
    bool hasDroppedEvents, const AlertMoment& moment)
{
    AlertRemarks found;
    const WatchStatus& status = locks.status();
    found.coverage = evaluatedCoverage(status);
    if (hasDroppedEvents)
        found.coverage.add({ BlindSpot::Kind::StalledConsumer,
            AlertText::tr("some lock events were not evaluated because too many arrived at once") });
    const Result<ConnectionSpec> spec = parseConnectionUri(server.uris.value(0));
    found.lines += omissionTexts(status, spec ? spec->user : QString());
    for (const BlindSpot& spot : found.coverage.blindSpots()) {
        if (spot.kind != BlindSpot::Kind::UnreadableKeys && spot.kind != BlindSpot::Kind::DatabasesLeftOut)
            found.lines += spot.message;
    }
    if (const std::optional<BlindSpot> unseen = waitersUnseenSpot(status))
        found.lines += unseen->message;
    qint64 stuck = 0;
    qint64 longHeld = 0;
    const LockRecord* oldest = nullptr;
    locks.each([&](const SharedLock& lock) {
        const bool isSuspect = stuckScore(lock) > 0;
        if ((!isSuspect && holdAgeOf(*lock, moment.now).length < std::chrono::minutes(1)) || isPossible(*lock)
            || subjects.contains(lock->database, lock->key) || isExplainedInWindow(*lock, isSuspect))
            return;
        ++(isSuspect ? stuck : longHeld);
        if (!isSuspect && (!oldest || holdStartOf(*lock) < holdStartOf(*oldest)))
            oldest = &*lock;
    });
    const CommandTarget target = server.orNode(status.nodeName(0));
    if (stuck > 0) {
        found.lines += textForProgram(
            AlertText::tr(
                "Some possibly stuck locks (%1 in total) do not match any alert rule yet. To list them, run: %2")
                .arg(QString::number(stuck), SuggestedCommand("list").flag("stuck").inScope().text(target)),
            AlertText::tr("Some possibly stuck locks (%1 in total) do not match any alert rule yet. To list them, "
                          "filter the locks by “stuck:”.")
                .arg(stuck));
    }
    if (oldest) {
        found.lines += textForProgram(
            AlertText::tr("Number of locks held for more than a minute: %1. Without a trace, Lockscope cannot tell "
                          "whether a holder is stuck or just busy. To trace the oldest lock, run: %2")
                .arg(QString::number(longHeld),
                    SuggestedCommand("trace").key(oldest->key).database(oldest->database).text(target)),
            AlertText::tr("Number of locks held for more than a minute: %1. Their holders may be stuck or just busy.")
                .arg(longHeld));
    }
    if (const QString advice = target.passwordCommandAdvice(); !advice.isEmpty() && (stuck > 0 || oldest))
        found.lines += advice;
    return found;
}

} // namespace lockscope
