// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/forcedendings.h"

#include "assessment/holdidentity.h"
#include "audit/auditplace.h"
#include "audit/forcedrelease.h"
#include "base/platform/filesystem.h"
#include "base/text/bytetext.h"

namespace lockscope {

namespace {

constexpr Milliseconds auditReadPatience { 500 };
constexpr qint64 recentAuditMs = 120'000;

bool mayBeForced(const LockEvent& event)
{
    return event.kind == LockEventKind::Released || event.kind == LockEventKind::HolderChanged;
}

} // namespace

ForcedEndings::ForcedEndings(const QString& auditFile)
    : m_book(auditFile)
    , m_stamp(fileStamp())
{
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, &ForcedEndings::ready);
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
    AuditQuery query;
    query.action = QString::fromLatin1(auditaction::forceRelease);
    query.sinceMs = SystemClock::instance().wallNow().toMSecsSinceEpoch() - recentAuditMs;
    m_isReading = true;
    m_patience.start(auditReadPatience);
    m_book.entries(query, [this](const Result<QList<AuditEntry>>& entries) {
        m_isReading = false;
        m_entries.clear();
        QSet<qint64> used;
        for (const AuditEntry& entry : entries.value_or(QList<AuditEntry>())) {
            if (m_used.contains(entry.id))
                used.insert(entry.id);
            else
                m_entries.insert(entry.key, entry);
        }
        m_used = used;
        const bool isAwaited = m_patience.isActive();
        m_patience.stop();
        if (isAwaited)
            Q_EMIT ready();
    });
    return false;
}

void ForcedEndings::mark(LockDelta& delta)
{
    if (m_entries.isEmpty())
        return;
    for (LockEvent& event : delta.events) {
        if (mayBeForced(event))
            mark(event, delta.status);
    }
}

void ForcedEndings::mark(LockEvent& event, const WatchStatus& status)
{
    const bool isHandover = event.kind == LockEventKind::HolderChanged;
    for (auto entry = m_entries.constFind(event.key); entry != m_entries.cend() && entry.key() == event.key; ++entry) {
        const bool hasToken = isHandover ? event.hasPreviousToken : event.hasToken;
        const QString fingerprint
            = hasToken ? tokenFingerprint(isHandover ? event.previousToken : event.token) : QString();
        // One log serves all servers, and a token that recurs can be in use on several of them.
        const bool namesHold = hasToken && !(entry->tokenFingerprint.isEmpty() && entry->outcomeFingerprint.isEmpty())
            && identifiesHold(tokenScopeOf(isHandover ? event.previousToken : event.token));
        const bool isHere = namesHold || wasSentTo(*entry, addressedServers(status));
        if (!isHere
            || !isForcedReleaseOf(*entry, { event.database, fingerprint, event.atMs }, UnfinishedIntent::Counts))
            continue;
        event.forced = event.certain = true;
        event.loss = LossCause::None;
        event.forcedBy = entry->osUser + QLatin1Char('@') + entry->host;
        m_used.insert(entry->id);
        m_entries.erase(entry);
        return;
    }
}

} // namespace lockscope

#include "moc_forcedendings.cpp"
