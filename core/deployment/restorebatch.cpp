// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/restorebatch.h"

#include "base/text/plural.h"
#include "deployment/deployment.h"
#include "operations/model/restorable.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

constexpr qsizetype largestCheckedPart = 250;
/// A part costs three round trips and cannot be stopped.
constexpr qsizetype largestRestoredPart = 100;

bool isSelectedForRestore(const RestoreItem& item) { return item.isSelected && item.canSend(); }

RestoreResult failedRestore(const RestorableLock& lock, const Error& error)
{
    RestoreResult result;
    result.outcome = error.kind == ErrorKind::OutcomeUnknown ? RestoreOutcome::OutcomeUnknown : RestoreOutcome::Refused;
    result.auditId = lock.auditId;
    result.key = lock.key;
    result.error = error;
    return result;
}

} // namespace

QList<RestorableLock> restorableLocks(const QList<AuditEntry>& entries)
{
    QList<RestorableLock> locks;
    for (const AuditEntry& entry : entries) {
        const bool hasValue = entry.oldValueState == OldValueState::Kept && entry.error != unsavedValueNote;
        if (hasValue && entry.restoredBy == 0 && !changedNothing(entry))
            locks.append({ entry.id, entry.key, !takesLockAway(entry), isUnconfirmedRelease(entry) });
    }
    return locks;
}

QList<RestorableLock> restorableLocks(const QList<ForceReleaseResult>& results)
{
    QList<RestorableLock> locks;
    for (const ForceReleaseResult& result : results) {
        if (result.canRestore)
            locks.append({ result.auditId, result.target.key, result.target.act != LockAct::Release });
    }
    return locks;
}

bool RestoreItem::canSend() const
{
    return !result || has(RestoreOutcome::Possible)
        || (wasAttempted && has(RestoreOutcome::Refused) && !isSkippedForLaterHolder());
}

RestoreBatch::RestoreBatch(Deployment& deployment, const QList<RestorableLock>& locks, bool onOtherServer)
    : m_deployment(&deployment)
{
    m_request.onOtherServer = onOtherServer;
    m_request.batch = locks.size() > 1 ? newAuditBatch() : 0;
    for (const RestorableLock& lock : locks)
        m_items.append({ .lock = lock, .isSelected = !lock.isUnconfirmed });
}

void RestoreBatch::check()
{
    if (isBusy())
        return;

    m_step = Step::Checking;
    for (qsizetype index = 0; index < m_items.size(); ++index) {
        if (!m_items.at(index).wasAttempted)
            m_queue.append(index);
    }
    startPart();
}

void RestoreBatch::select(qsizetype index, bool isSelected) { m_items[index].isSelected = isSelected; }

void RestoreBatch::send(const QString& reason)
{
    if (isBusy())
        return;

    m_step = Step::Sending;
    m_request.reason = reason.trimmed();
    // The default reason of a restore names its own entry, so each lock would need its own announcement.
    if (m_request.reason.isEmpty() && m_items.size() > 1)
        m_request.reason = QStringLiteral("restore of the batch of entry %1").arg(m_items.constFirst().lock.auditId);

    for (qsizetype index = 0; index < m_items.size(); ++index) {
        if (isSelectedForRestore(m_items.at(index)))
            m_queue.append(index);
    }
    startPart();
}

void RestoreBatch::startPart()
{
    if (m_queue.isEmpty() || !m_deployment) {
        m_queue.clear();
        m_step = m_step == Step::Checking ? Step::Ready : Step::Done;
        Q_EMIT changed();
        Q_EMIT finished();
        return;
    }

    fillPart();
    m_awaited = m_part.size();
    m_request.planOnly = m_step == Step::Checking;
    for (const qsizetype index : std::as_const(m_part)) {
        m_request.auditId = m_items.at(index).lock.auditId;
        onFinished(m_deployment->restore(m_request), this,
            [this, index](const Result<RestoreResult>& result) { takeResult(index, result); });
    }
    Q_EMIT changed();
}

/// The holders of one key are restored in their order, so each of them goes into another part.
void RestoreBatch::fillPart()
{
    const bool isWriting = m_step == Step::Sending;
    const qsizetype largest = isWriting ? largestRestoredPart : largestCheckedPart;
    QSet<QByteArray> keys;
    for (const QList<qsizetype> waiting = std::exchange(m_queue, {}); const qsizetype index : waiting) {
        const QByteArray& key = m_items.at(index).lock.key;
        if (m_part.size() == largest || (isWriting && keys.contains(key))) {
            m_queue.append(index);
        } else {
            m_part.append(index);
            keys.insert(key);
        }
    }
}

void RestoreBatch::takeResult(qsizetype index, const Result<RestoreResult>& result)
{
    RestoreItem& item = m_items[index];
    item.wasAttempted = m_step == Step::Sending;
    item.result = result ? *result : failedRestore(item.lock, result.error());

    if (--m_awaited == 0)
        finishPart();
}

void RestoreBatch::finishPart()
{
    QList<qint64> restoredIds;
    bool hasReply = false;
    for (const QList<qsizetype> part = std::exchange(m_part, {}); const qsizetype index : part) {
        const RestoreItem& item = m_items.at(index);
        if (item.has(RestoreOutcome::Restored))
            restoredIds.append(item.lock.auditId);
        const bool isUnanswered = item.result && item.result->error && isNoAnswer(*item.result->error);
        hasReply = hasReply || !isUnanswered;
    }

    // Each further part would wait for the same timeout.
    if (!hasReply && m_step == Step::Sending)
        stop();
    if (!restoredIds.isEmpty())
        Q_EMIT restored(restoredIds);
    startPart();
}

qsizetype RestoreBatch::count(RestoreOutcome outcome) const
{
    return std::ranges::count_if(m_items, [outcome](const RestoreItem& item) { return item.has(outcome); });
}

qsizetype RestoreBatch::sendableCount() const { return std::ranges::count_if(m_items, isSelectedForRestore); }

qsizetype RestoreBatch::heldBackCount() const
{
    return std::ranges::count_if(
        m_items, [](const RestoreItem& item) { return item.lock.isUnconfirmed && !item.isSelected && item.canSend(); });
}

QByteArrayList RestoreBatch::keysBeingRestored() const
{
    if (m_step != Step::Sending)
        return {};
    return m_part | std::views::transform([&](qsizetype index) { return m_items.at(index).lock.key; })
        | std::ranges::to<QByteArrayList>();
}

QString RestoreBatch::summary() const
{
    const qsizetype unknown = count(RestoreOutcome::OutcomeUnknown);
    const qsizetype unsent
        = std::ranges::count_if(m_items, [](const RestoreItem& item) { return item.canSend() && !item.wasAttempted; });

    QStringList sentences;
    sentences += tr("Restored %1 of %2 locks.", nullptr, pluralCount(m_items.size()))
                     .arg(count(RestoreOutcome::Restored))
                     .arg(m_items.size());
    if (unknown > 0)
        sentences += tr("The outcome of %n restores is unknown.", nullptr, int(unknown));
    if (unsent > 0)
        sentences += tr("%n restores were not sent.", nullptr, int(unsent));
    return sentences.join(u' ');
}

} // namespace lockscope

#include "moc_restorebatch.cpp"
