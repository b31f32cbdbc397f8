// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/releasemessage.h"

#include "audit/undooffer.h"
#include "base/clock.h"
#include "base/text/bytetext.h"
#include "common/nextholders.h"
#include "common/presentation.h"
#include "common/sentacts.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "locks/lockevent.h"
#include "operations/release/acttext.h"
#include "operations/releasetext.h"
#include "problemlines/releaseoutcome.h"
#include "tab/successwatch.h"

#include <QDateTime>
#include <QPushButton>

namespace lockscope {

namespace {

constexpr int longestReleasedKey = 80;

/// Each message comes to the front of the others, so an unchanged one is not shown again.
void showChangedMessage(MessageStrip& strip, Tone tone, const QString& text, const QString& detail = {})
{
    if (strip.isHidden() || strip.text() != text || strip.detail() != detail)
        strip.showMessage(tone, text, detail);
}

bool isSameRelease(const ForceReleaseResult& one, const ForceReleaseResult& other)
{
    return one.auditId == other.auditId && one.target.key == other.target.key && one.target.place == other.target.place;
}

} // namespace

ReleaseMessage::ReleaseMessage(
    MessageStrip& strip, MessageStrip& warnings, UndoOffer& offer, const Session& session, QObject* parent)
    : QObject(parent)
    , m_strip(strip)
    , m_warnings(warnings)
    , m_offer(offer)
    , m_session(session)
    , m_success(new SuccessWatch(session, strip))
    , m_report(strip.addButton(tr("Report")))
    , m_restore(strip.addButton(tr("&Restore…")))
{
    strip.setObjectName(QStringLiteral("undoOffer"));
    m_report->setFlat(true);
    m_report->hide();

    connect(m_report, &QPushButton::clicked, this, &ReleaseMessage::reportRequested);
    connect(m_restore, &QPushButton::clicked, &offer, &UndoOffer::take);
    connect(&strip, &MessageStrip::closed, &offer, [this, &offer] {
        m_isClosed = true;
        offer.withdraw();
    });
    connect(&strip, &MessageStrip::expired, this, [this] { m_isClosed = true; });

    connect(&offer, &UndoOffer::changed, this, &ReleaseMessage::refresh);
    connect(&session.trace().nextHolders(), &NextHolders::changed, this, &ReleaseMessage::refresh);
    connect(&session.sentActs(), &SentActs::restored, this, &ReleaseMessage::noteRestored);
    connect(&session, &Session::deploymentChanged, this, [this] {
        m_followed.reset();
        m_batchCount = 0;
        refresh();
    });
}

void ReleaseMessage::startRelease(const QList<ForceReleaseResult>& results)
{
    const std::optional<ForceReleaseResult> earlier = std::exchange(m_followed, {});
    if (earlier && m_strip.isAlarming() && !Presentation::isOn())
        showResult(m_warnings, *earlier);

    m_releasedAtMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    m_batchCount = 0;
    m_isSeenByWatch = false;
    m_isRestored = false;
    if (!restorableLocks(results).isEmpty())
        m_offeredAtMs = m_releasedAtMs;

    // An action that has changed nothing does not bring back the message about the previous one.
    QList<SuccessWatch::Name> changed;
    for (const ForceReleaseResult& result : results) {
        if (result.outcome == ReleaseOutcome::Released || result.outcome == ReleaseOutcome::Done)
            changed.append({ result.target.place.database, result.target.key });
    }
    if (!changed.isEmpty()) {
        m_isClosed = false;
        m_success->watch(changed);
    }
    refresh();
}

void ReleaseMessage::follow(const ForceReleaseResult& result)
{
    m_followed = result;
    refresh();
}

void ReleaseMessage::reportBatch(qsizetype released)
{
    m_batchCount = released;
    refresh();
}

void ReleaseMessage::update(const ForceReleaseResult& result)
{
    if (!m_followed || !isSameRelease(*m_followed, result)) {
        if (isReleaseInDoubt(result) && !Presentation::isOn())
            showResult(m_warnings, result);
        return;
    }

    if (m_isSeenByWatch)
        return; // `result` is older
    if (isReleaseInDoubt(result) && !isReleaseInDoubt(*m_followed))
        m_isClosed = false;
    follow(result);
}

void ReleaseMessage::noteEvents(const std::vector<LockEvent>& events)
{
    // A restore from this window also looks like an acquisition.
    if (!m_followed || m_isRestored || m_session.sentActs().keys().contains(m_followed->target.key))
        return;

    for (const LockEvent& event : events) {
        const std::optional<NextHolder> next = lateNextHolder(*m_followed, m_releasedAtMs, event);
        if (!next)
            continue;

        m_followed->next = next;
        m_isSeenByWatch = true;
        m_isClosed = m_isClosed && !isReleaseInDoubt(*m_followed);
        m_session.trace().nextHolders().note(*m_followed);
        Q_EMIT m_session.sentActs().acquiredAgain(m_followed->auditId);
        return refresh();
    }
}

void ReleaseMessage::noteRestored(const QList<qint64>& auditIds)
{
    m_batchCount = 0;
    m_isRestored = m_isRestored || (m_followed && auditIds.contains(m_followed->auditId));
    refresh();
}

void ReleaseMessage::refresh()
{
    if (m_batchCount > 0)
        return showBatch();

    const auto isFollowed = [this](const RestorableLock& lock) { return lock.auditId == m_followed->auditId; };
    m_restore->setVisible(m_followed ? std::ranges::any_of(m_offer.locks(), isFollowed) : m_offer.hasLocks());
    m_report->setVisible(m_followed.has_value());

    if (!m_followed)
        return showOffer();
    if (m_isClosed)
        return;

    const QString key = displayText(m_followed->target.key, longestReleasedKey);
    if (m_isRestored && m_followed->outcome == ReleaseOutcome::Released)
        return showChangedMessage(m_strip, Tone::Positive, tr("Restored %1.").arg(key));

    showResult(m_strip, *m_followed);
    m_strip.setTime(m_releasedAtMs);
}

void ReleaseMessage::showResult(MessageStrip& strip, const ForceReleaseResult& result) const
{
    const QString key = displayText(result.target.key, longestReleasedKey);
    const ForceReleaseResult named = m_session.trace().nextHolders().named(result);
    const QString next = named.next ? nextHolderText(*named.next) : tr("No next holder has been seen yet.");

    if (result.outcome == ReleaseOutcome::OutcomeUnknown)
        showChangedMessage(strip, Tone::Warning, tr("%1 may still be held.").arg(key), releaseResultText(named));
    else if (isReleaseInDoubt(result) && m_isSeenByWatch && m_followed && isSameRelease(result, *m_followed))
        showChangedMessage(strip, Tone::Warning, tr("%1 has the released token again.").arg(key),
            tr("The old holder is back, or another operator has restored the lock."));
    else if (isReleaseInDoubt(result))
        showChangedMessage(strip, Tone::Warning, tr("The old holder of %1 is back.").arg(key), next);
    else
        showChangedMessage(strip, Tone::Positive, tr("Released %1.").arg(key), next);
}

/// It replaces the dialog's result, so it counts all released locks, even those that can no longer be restored.
void ReleaseMessage::showBatch()
{
    const bool canRestore = m_offer.hasLocks() && m_offeredAtMs == m_releasedAtMs;
    m_restore->setVisible(canRestore);
    m_report->show();
    if (m_isClosed)
        return;

    showChangedMessage(m_strip, Tone::Positive,
        tr("Force-released: %1.").arg(tr("%Ln locks", nullptr, int(m_batchCount))),
        canRestore ? tr("You can restore a lock as long as it has not been acquired again and its TTL has not elapsed.")
                   : QString());
    m_strip.setTime(m_releasedAtMs);
}

void ReleaseMessage::showOffer()
{
    const QList<RestorableLock>& locks = m_offer.locks();
    if (locks.isEmpty() || (m_isClosed && m_offer.restoredCount() == 0))
        return m_strip.clear();

    const QString what = locks.size() == 1 ? displayText(locks.constFirst().key, longestReleasedKey)
                                           : tr("%Ln locks", nullptr, int(locks.size()));
    if (m_offer.restoredCount() > 0) {
        showChangedMessage(m_strip, Tone::Warning,
            tr("Restored %Ln locks. Not restored: %1.", nullptr, int(m_offer.restoredCount())).arg(what));
    } else if (locks.constFirst().isTtlChange) {
        showChangedMessage(m_strip, Tone::Positive, tr("TTL changed: %1.").arg(what),
            tr("You can restore the previous TTL as long as the lock has not been renewed or released."));
    } else {
        showChangedMessage(m_strip, Tone::Positive, tr("Force-released: %1.").arg(what),
            tr("You can restore a lock as long as it has not been acquired again and its TTL has not elapsed."));
    }
    if (m_offeredAtMs != 0)
        m_strip.setTime(m_offeredAtMs);
}

} // namespace lockscope
