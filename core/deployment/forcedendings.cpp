// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/forcedendings.h"

#include "assessment/holdidentity.h"
#include "audit/auditplace.h"
#include "audit/forcedrelease.h"
#include "base/async/singleshot.h"
#include "base/platform/filesystem.h"
#include "base/text/bytetext.h"

namespace lockscope {

namespace {

constexpr Milliseconds auditReadPatience { 500 };

bool mayBeForced(const LockEvent& event)
{
    return event.kind == LockEventKind::Released || event.kind == LockEventKind::HolderChanged;
}

bool explainsEnding(const AuditEntry& entry, const LockEvent& event, const WatchStatus& status)
{
    const bool isHandover = event.kind == LockEventKind::HolderChanged;
    const bool hasToken = isHandover ? event.hasPreviousToken : event.hasToken;
    const QByteArray& token = isHandover ? event.previousToken : event.token;
    const QString fingerprint = hasToken ? tokenFingerprint(token) : QString();

    // One log serves all servers, and a token that recurs can be in use on several of them.
    const bool namesHold = hasToken && !(entry.tokenFingerprint.isEmpty() && entry.outcomeFingerprint.isEmpty())
        && identifiesHold(tokenScopeOf(token));
    const bool isHere = namesHold || wasSentTo(entry, addressedServers(status));
    return isHere && isForcedReleaseOf(entry, { event.database, fingerprint, event.atMs }, UnfinishedIntent::Counts);
}

} // namespace

ForcedEndings::ForcedEndings(const QString& auditFile)
    : m_book(auditFile)
    , m_stamp(fileStamp())
{
    setUpSingleShot(m_patience, this, &ForcedEndings::ready);
}

QByteArray ForcedEndings::fileStamp() const { return fileChangeStamp(m_book.file()); }

bool ForcedEndings::prepare(const LockDelta& delta)
{
    // A locked log delays one delta, and no more.
    if (m_isReading || std::none_of(delta.events.begin(), delta.events.end(), mayBeForced))
        return true;
    const QByteArray stamp = fileStamp();
    if (std::exchange(m_stamp, stamp) == stamp)
        return true;

    m_isReading = true;
    m_patience.start(auditReadPatience);
    read();
    return false;
}

void ForcedEndings::read()
{
    const AuditQuery query = m_releases.beginUpdate(SystemClock::instance().wallNow().toMSecsSinceEpoch());
    m_book.entries(query, [this](const Result<QList<AuditEntry>>& entries) {
        if (!entries)
            m_releases = {}; // a release that was running may have been refused since
        else if (!m_releases.finishUpdate(*entries))
            return read();

        m_isReading = false;
        const bool isAwaited = m_patience.isActive();
        m_patience.stop();
        if (isAwaited)
            Q_EMIT ready();
    });
}

void ForcedEndings::mark(LockDelta& delta)
{
    if (m_releases.isEmpty())
        return;
    for (LockEvent& event : delta.events) {
        if (mayBeForced(event))
            mark(event, delta.status);
    }
}

void ForcedEndings::mark(LockEvent& event, const WatchStatus& status)
{
    const std::optional<AuditEntry> release
        = m_releases.take(event.key, [&](const AuditEntry& entry) { return explainsEnding(entry, event, status); });
    if (!release)
        return;

    event.forced = event.certain = true;
    event.loss = LossCause::None;
    event.forcedBy = release->osUser + QLatin1Char('@') + release->host;
}

} // namespace lockscope

#include "moc_forcedendings.cpp"
