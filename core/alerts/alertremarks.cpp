// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"

#include "alerts/alerttext.h"
#include "base/errortext.h"
#include "locks/status/omissiontext.h"
#include "locks/suspicion.h"
#include "redis/connectionuri.h"

// What the absence of an alert does not prove.

namespace lockscope {

namespace {

/// A refused read does not heal by itself, so this is shorter than the patience with an outage.
constexpr std::chrono::seconds hiddenLocksPatience(10);
/// Unreadable locks come and go like any others. That must not resolve and raise the alert each time.
constexpr std::chrono::minutes hiddenLocksKeep(1);

/// For a judge that is not blind. If a node is missing nevertheless, a quorum of the others decides.
Coverage evaluatedCoverage(const WatchStatus& status)
{
    using Kind = BlindSpot::Kind;
    Coverage coverage = Coverage::complete();
    for (BlindSpot spot : coverageOf(status).blindSpots()) {
        if (spot.kind == Kind::UnreachableNode || spot.kind == Kind::ScanUnfinished || spot.kind == Kind::Gap)
            spot.couldChangeAnswer = false;
        coverage.add(spot);
    }
    return coverage;
}

/// Why some locks may be missing from a complete scan; empty if none can be.
QString whyLocksAreHidden(const WatchStatus& status)
{
    // Without the number of keys, which would change the alert every time a key comes or goes.
    if (status.unreadable > 0)
        return AlertText::tr("the Redis user is not allowed to read keys that may be locks");
    const Coverage coverage = evaluatedCoverage(status);
    return coverage.isComplete() ? QString() : coverage.blindSpots().constFirst().message;
}

} // namespace

Notice AlertJudge::hiddenNotice(const AlertMoment& moment) const
{
    Notice notice = blindNotice(moment);
    notice.id = QStringLiteral("hidden-") + QString::number(m_hidden->sinceMs, 36);
    notice.state = NoticeState::CannotTell;
    notice.sinceMs = notice.changedMs = m_hidden->sinceMs;
    notice.cause = AlertText::tr("Some locks are not visible: %1").arg(m_hidden->why);
    notice.evidence = AlertText::tr("No alert can fire for a lock that Lockscope cannot read.");
    return notice;
}

void AlertJudge::tellHidden(const AlertMoment& moment, QList<Notice>& told)
{
    if (!m_hasStatus || m_blindness) { // only a complete scan shows what is readable
        if (m_hidden && m_hidden->isTold)
            m_hidden->endsAt = noDeadline;
        return;
    }
    if (const QString why = whyLocksAreHidden(m_locks.status()); !why.isEmpty()) {
        if (!m_hidden)
            m_hidden = HiddenLocks { moment.wallMs, {}, moment.now + hiddenLocksPatience };
        m_changes += m_hidden->why != why || m_hidden->endsAt != noDeadline ? 1 : 0;
        m_hidden->why = why;
        m_hidden->endsAt = noDeadline;
        if (moment.now < m_hidden->tellAt)
            return lookAt(m_hidden->tellAt);
        if (!std::exchange(m_hidden->isTold, true))
            told += hiddenNotice(moment);
        return;
    }
    if (!m_hidden)
        return;
    if (m_hidden->endsAt == noDeadline) {
        m_hidden->endsAt = moment.now + hiddenLocksKeep;
        ++m_changes;
    }
    if (moment.now < m_hidden->endsAt)
        return lookAt(m_hidden->endsAt);
    if (m_hidden->isTold) {
        Notice& resolved = told.emplace_back(hiddenNotice(moment));
        resolved.state = NoticeState::Resolved;
        resolved.changedMs = moment.wallMs;
        resolved.cause = AlertText::tr("Locks are visible again");
    }
    m_hidden.reset();
    ++m_changes;
}

AlertRemarks AlertJudge::remarks(const AlertMoment& moment) const
{
    AlertRemarks found;
    const WatchStatus& status = m_locks.status();
    if (!m_hasStatus || m_blindness) {
        found.coverage = coverageOf(status);
        return found;
    }
    found.coverage = evaluatedCoverage(status);
    if (moment.now < m_eventsDroppedUntil)
        found.coverage.add({ BlindSpot::Kind::StalledConsumer,
            AlertText::tr("some lock events were not evaluated, because too many arrived at once") });
    const Result<ConnectionSpec> spec = parseConnectionUri(m_setting.target.uris.value(0));
    found.lines += omissionTexts(status, spec ? spec->user : QString());
    for (const BlindSpot& spot : found.coverage.blindSpots()) {
        if (spot.kind != BlindSpot::Kind::UnreadableKeys && spot.kind != BlindSpot::Kind::DatabasesLeftOut)
            found.lines += spot.message;
    }
    qint64 stuck = 0;
    qint64 longHeld = 0;
    const LockRecord* oldest = nullptr;
    m_locks.each([&](const SharedLock& lock) {
        const bool isSuspect = suspicionScore(lock) > 0;
        if ((!isSuspect && lock->heldFor(moment.now) < std::chrono::minutes(1)) || isPossible(*lock)
            || m_subjects.contains({ lock->database, lock->key }))
            return;
        ++(isSuspect ? stuck : longHeld);
        if (!isSuspect && (!oldest || lock->heldSince() < oldest->heldSince()))
            oldest = &*lock;
    });
    const CommandTarget target = m_setting.target.orNode(status.nodeName(0));
    if (stuck > 0)
        found.lines
            += AlertText::tr("Possibly stuck locks that do not match any alert rule yet: %1. To list them, run: %2")
                   .arg(QString::number(stuck), SuggestedCommand("list").flag("stuck").inScope().text(target));
    if (oldest)
        found.lines += AlertText::tr("Locks held for more than a minute: %1. Without a trace, Lockscope cannot tell a "
                                     "stuck holder from a busy one. To trace the oldest lock, run: %2")
                           .arg(QString::number(longHeld),
                               SuggestedCommand("trace").key(oldest->key).database(oldest->database).text(target));
    return found;
}

} // namespace lockscope
