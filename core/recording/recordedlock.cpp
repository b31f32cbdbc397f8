// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordedlock.h"

#include "base/text/bytetext.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "recording/recordedrenewals.h"

#include <QCryptographicHash>
#include <QHash>

#include <mutex>

namespace lockscope {

namespace {

/// Records point to what speaks against a lock as to a constant. There are a few dozen such texts, and a file could
/// invent more.
const char* keptText(const QByteArray& text)
{
    constexpr qsizetype mostTexts = 1000;
    static std::mutex mutex;
    static QHash<QByteArray, QByteArray> texts;
    const std::lock_guard guard(mutex);
    auto kept = texts.constFind(text);
    if (kept == texts.constEnd() && texts.size() < mostTexts)
        kept = texts.insert(text, text);
    return kept == texts.constEnd() ? "" : kept->constData();
}

void setHolders(LockRecord& record, const RecordedExtras& extras)
{
    if (!extras.holders.empty()) {
        auto holders = std::make_shared<std::vector<LockHolder>>();
        for (const RecordedShare& share : extras.holders)
            holders->push_back({ shownPrint(share.token), share.ttlMs, share.count, share.mode });
        record.extras.set(&LockExtras::holders, std::shared_ptr<const std::vector<LockHolder>>(std::move(holders)));
    }
    record.extras.set(&LockExtras::holderCount, extras.holderCount);
}

void setVotes(LockRecord& record, const RecordedExtras& extras)
{
    if (extras.votes.empty())
        return;
    auto votes = std::make_shared<LockVotes>();
    for (const RecordedVote& vote : extras.votes)
        votes->byNode.push_back(
            { vote.exists, vote.token.has_value(), vote.isStale, vote.token ? shownPrint(*vote.token) : QByteArray(),
                vote.deadlineMs < 0 ? noDeadline : pastTime(vote.deadlineMs) });
    votes->quorum = extras.quorum;
    votes->winning = extras.winning;
    votes->isSplit = extras.isSplit;
    record.extras.set(&LockExtras::votes, std::shared_ptr<const LockVotes>(std::move(votes)));
}

} // namespace

TokenPrint tokenPrintOf(QByteArrayView token)
{
    const QByteArray hash = QCryptographicHash::hash(token.toByteArray(), QCryptographicHash::Sha256);
    return quint32(quint8(hash[0])) << 24 | quint32(quint8(hash[1])) << 16 | quint32(quint8(hash[2])) << 8
        | quint8(hash[3]);
}

TokenPrint hostPrintOf(const QString& host) { return tokenPrintOf(hostToken(host)); }

QByteArray shownPrint(TokenPrint print)
{
    QByteArray text(9, '#');
    for (qsizetype i = 8; i > 0; --i, print >>= 4)
        text[i] = "0123456789abcdef"[print & 15];
    return text;
}

std::optional<TokenPrint> printShownAs(QByteArrayView text)
{
    bool isPrint = false;
    const TokenPrint print
        = text.size() == 9 && text.startsWith('#') ? text.sliced(1).toByteArray().toUInt(&isPrint, 16) : 0;
    return isPrint ? std::optional(print) : std::nullopt;
}

QString recordedHolderText(const QList<OwnerHint>& owner, const QByteArray& tokenPrefix)
{
    const QString hints = ownerText(owner);
    if (tokenPrefix.isEmpty())
        return hints;
    const QString prefix = displayText(tokenPrefix) + QChar(0x2026);
    return hints.isEmpty() ? prefix : QString(prefix + QLatin1Char(' ') + hints);
}

LockEvent eventOf(const RecordedEvent& event, qint64 atMs)
{
    LockEvent replayed;
    replayed.atMs = atMs;
    replayed.sinceMs = event.unread && event.kind == LockEventKind::Acquired ? atMs - event.leadMs : 0;
    replayed.kind = event.kind;
    replayed.source = event.source;
    replayed.hasToken = event.token.has_value();
    replayed.token = event.token ? shownPrint(*event.token) : QByteArray();
    replayed.hasPreviousToken = event.previous.has_value();
    replayed.previousToken = event.previous ? shownPrint(*event.previous) : QByteArray();
    replayed.ttlMs = event.ttlMs;
    replayed.certain = event.certain;
    replayed.loss = event.loss;
    replayed.forced = event.forced;
    replayed.unread = event.unread;
    replayed.inGap = event.inGap;
    replayed.isOfField = event.isOfField;
    return replayed;
}

QLatin1StringView gapReasonName(GapReason reason)
{
    switch (reason) {
    case GapReason::NotRecorded:
        return QLatin1StringView("not_recorded");
    case GapReason::LinkLost:
        return QLatin1StringView("link_lost");
    case GapReason::Storage:
        return QLatin1StringView("storage");
    case GapReason::TooMany:
        return QLatin1StringView("too_many");
    case GapReason::Damaged:
        break;
    }
    return QLatin1StringView("damaged");
}

LockRecord recordOf(
    quint32 slot, const RecordedName& name, FamilyId family, const RecordedLock& lock, const RecordedHolder* holder)
{
    LockRecord record;
    record.id = { slot, 1 };
    record.key = name.key;
    record.database = name.database;
    record.type = name.type;
    record.family = family;
    record.node = lock.node;
    record.mode = lock.mode;
    record.state = lock.state;
    record.ownVerdict = lock.ownVerdict;
    record.hasToken = lock.hasToken;
    record.token = lock.hasToken ? shownPrint(lock.token) : QByteArray();
    record.confidence = lock.confidence;
    record.extras.set(&LockExtras::waiters, lock.waiters);
    record.renewals = observedRenewals(lock);
    record.deadline = lock.deadlineMs < 0 ? noDeadline : pastTime(lock.deadlineMs);
    record.firstSeen = pastTime(lock.firstSeenMs);
    record.acquiredAt = lock.acquiredMs < 0 ? unknownTime : pastTime(lock.acquiredMs);
    record.isAcquiredAtEarliest = lock.isAcquiredAtEarliest;
    record.setIdleSeconds(lock.idleSeconds);
    record.ageDoubt = lock.idleSeconds > 1 ? AgeDoubt::Unchecked : AgeDoubt::None;
    if (isRecordedAsRewritten(lock))
        record.ageDoubt = AgeDoubt::Rewritten;
    record.verifiedAt = pastTime(lock.verifiedMs);
    record.lease = Milliseconds(lock.leaseMs);
    if (holder)
        record.extras.set(&LockExtras::owner, recordedHolderText(holder->owner, holder->tokenPrefix));
    if (!lock.extras)
        return record;
    const RecordedExtras& extras = *lock.extras;
    setHolders(record, extras);
    setVotes(record, extras);
    record.extras.set(&LockExtras::rhythm, extras.rhythm);
    record.extras.set(&LockExtras::doubts, extras.doubts);
    if (!extras.doubt.isEmpty())
        record.extras.set(&LockExtras::doubt, keptText(extras.doubt));
    return record;
}

} // namespace lockscope
