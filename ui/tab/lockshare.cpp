// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/lockshare.h"

#include "base/async/workerpool.h"
#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/widgets/messagestrip.h"
#include "connections/connector.h"
#include "connections/locklink.h"
#include "memory/auditbook.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/incidentnote.h"

#include <QDateTime>

namespace lockscope {

namespace {

constexpr int longestSharedKey = 120;

qint64 wallTimeOf(SteadyTime then)
{
    const Clock& clock = SystemClock::instance();
    return clock.wallNow().toMSecsSinceEpoch() - std::chrono::duration_cast<Milliseconds>(clock.now() - then).count();
}

/// When the picture was true last, by the wall clock.
qint64 lastTrueMs(const WatchStatus& status)
{
    if (status.silentSince)
        return wallTimeOf(*status.silentSince);
    return status.gapOpen ? status.gapSinceMs : QDateTime::currentMSecsSinceEpoch();
}

struct NoteJob {
    QString recording;
    IncidentFacts facts;
};

void readHolds(NoteJob& job)
{
    if (job.facts.unansweredMs == 0)
        job.facts.nowMs = QDateTime::currentMSecsSinceEpoch();
    addRecordedFacts(job.facts, job.recording);
}

} // namespace

LockShare::LockShare(
    const Session& session, const Connector& connector, QString auditFile, MessageStrip& notice, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_connector(connector)
    , m_auditFile(std::move(auditFile))
    , m_notice(notice)
{
}

/// Empty for a sandbox: it ends with its window.
QString LockShare::linkTo(const LockRecord& lock) const
{
    const LockLink link
        = lockLink(m_connector.choice().masters(), lock.database, lock.key, m_connector.choice().environment);
    return link.servers.isEmpty() ? QString() : link.text();
}

void LockShare::copyLink(const LockRecord& lock)
{
    const QString link = linkTo(lock);
    if (link.isEmpty()) {
        m_notice.showMessage(
            Tone::Info, tr("You cannot link to the sandbox, because its server stops when its tab closes."));
        return;
    }
    copyText(link);
    m_notice.showMessage(Tone::Positive, tr("Link copied."), link);
}

void LockShare::copyNote(const LockRecord& lock, const QString& recording)
{
    IncidentFacts facts;
    facts.link = linkTo(lock);
    facts.connectionName = m_connector.choice().savedName;
    facts.environment = m_connector.choice().environment;
    facts.impact.known = lock;
    facts.impact.seen = inspectionOf(lock, m_session.status(), SystemClock::instance().now());
    const auto write = [this, recording](IncidentFacts known, bool isFresh) {
        NoteJob job { recording, std::move(known) };
        runInPool<NoteJob>(
            this, std::move(job), &readHolds, [this, isFresh](const NoteJob& done) { writeNote(done.facts, isFresh); });
    };
    facts.nowMs = lastTrueMs(m_session.status());
    facts.impact.seen.at
        = SystemClock::instance().now() - Milliseconds(QDateTime::currentMSecsSinceEpoch() - facts.nowMs);
    if (!m_session.deployment()) {
        facts.unansweredMs = QDateTime::currentMSecsSinceEpoch();
        return write(facts, false);
    }
    m_notice.showMessage(
        Tone::Info, tr("Preparing the incident note for %1…").arg(displayText(lock.key, longestSharedKey)));
    onFinished(m_session.deployment()->assess({ lock.key, { lock.database, {} } }), this,
        [write, facts](const Result<ReleaseImpact>& impact) {
            IncidentFacts known = facts;
            if (impact)
                known.impact = *impact;
            else
                known.unansweredMs = QDateTime::currentMSecsSinceEpoch();

            // The list has followed this hold for longer than one read has.
            const bool isListedHold = known.impact.seen.exists && known.impact.seen.token == facts.impact.seen.token;
            if (isListedHold && facts.impact.known->state != LockState::Stale)
                known.impact.known = facts.impact.known;
            write(known, impact.has_value());
        });
}

void LockShare::writeNote(const IncidentFacts& facts, bool isFresh)
{
    auto* book = new AuditBook(m_auditFile, this);
    book->entries(incidentActs(facts.impact.seen.key),
        [this, book, known = facts, isFresh](const Result<QList<AuditEntry>>& acts) mutable {
            book->deleteLater();
            if (acts)
                known.acts = *acts;
            copyText(incidentNote(known));
            const QString name = displayText(known.impact.seen.key, longestSharedKey);
            m_notice.showMessage(isFresh && acts ? Tone::Positive : Tone::Warning,
                tr("The incident note for %1 was copied to the clipboard.").arg(name),
                !isFresh    ? tr("The server did not reply, so the incident note shows the last known state.")
                    : !acts ? tr("The audit log could not be read, so the note does not include manual actions.")
                            : QString());
        });
}

} // namespace lockscope
