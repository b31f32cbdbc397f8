// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"

#include "alerts/alerttext.h"
#include "base/errortext.h"
#include "locks/omissiontext.h"
#include "locks/suspicion.h"
#include "redis/connectionuri.h"

// What the absence of an alert does not prove.

namespace lockscope {

namespace {

/// A refused read does not heal by itself, so this is shorter than the patience with an outage.
constexpr std::chrono::seconds hiddenLocksPatience(10);
/// Unreadable locks come and go like any others. That must not resolve and raise the alert each time.
constexpr std::chrono::minutes hiddenLocksKeep(1);

/// Why some locks may be missing from a complete scan; empty if none can be.
QString whyLocksAreHidden(const WatchStatus& status)
{
    if (status.unreadable > 0)
        return AlertText::tr("the Redis user is not allowed to read keys that may be locks");
    if (const Error* hiding = status.hidingTrouble())
        return errorMessage(*hiding);
    return status.databasesLeftOut.isEmpty() ? QString() : AlertText::tr("some databases were not scanned");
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
    if (!m_hasStatus || m_blindness)
        return found;
    const Error* hiding = status.hidingTrouble();
    found.isPartial = !whyLocksAreHidden(status).isEmpty();
    if (found.isPartial) {
        const Result<ConnectionSpec> spec = parseConnectionUri(m_setting.target.uris.value(0));
        found.lines += omissionTexts(status, spec ? spec->user : QString());
    }
    if (hiding)
        found.lines += errorMessage(*hiding);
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
