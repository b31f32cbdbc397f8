// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/lockfacts.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "errors/errortext.h"
#include "families/model/lockholders.h"
#include "families/model/serialisedtext.h"
#include "locks/evidence/lockidle.h"
#include "locks/status/listentext.h"
#include "locks/verdict.h"

#include <QCoreApplication>
#include <QLocale>

namespace lockscope {

namespace {

struct LockFacts {
    Q_DECLARE_TR_FUNCTIONS(lockscope::LockFacts)
};

constexpr int longestListedToken = 60;

// What is known of the holder's connection, and why where that is nothing.
QString connectionText(const LockRecord& record, const WatchStatus& status, SteadyTime now)
{
    if (record.extras->doubts && record.extras->doubts->link == HolderLink::Connected)
        return LockFacts::tr("%1 is connected from %2")
            .arg(displayText(record.extras->doubts->identity, 80), displayText(record.extras->doubts->address, 80));
    if (record.extras->doubts && record.extras->doubts->link == HolderLink::Gone)
        return LockFacts::tr("%1 is no longer connected and was last seen %2 ago")
            .arg(displayText(record.extras->doubts->identity, 80),
                durationText(std::chrono::duration_cast<Milliseconds>(now - record.extras->doubts->lastConnected)));
    switch (status.clientEvidence) {
    case ClientEvidence::Refused:
        return LockFacts::tr("unknown: the server does not permit CLIENT LIST");
    case ClientEvidence::TooMany:
        return LockFacts::tr("unknown: there are too many clients to list without blocking the server");
    case ClientEvidence::Available:
        return LockFacts::tr("unknown: the token does not identify a connection");
    case ClientEvidence::Unknown:
        break;
    }
    return {};
}

QString voteText(const LockVote& vote, SteadyTime now)
{
    if (!vote.exists)
        return LockFacts::tr("no such key");
    QString text = vote.hasToken ? displayToken(vote.token, 48) : LockFacts::tr("holder not readable");
    if (vote.deadline == noDeadline)
        text += QStringLiteral(", ") + LockFacts::tr("no TTL");
    else if (vote.deadline > now)
        text += QStringLiteral(", ")
            + LockFacts::tr("%1 left").arg(durationText(std::chrono::duration_cast<Milliseconds>(vote.deadline - now)));
    return text;
}

/// One line a master: whom it names, and for how long.
QString votesText(const LockRecord& record, const WatchStatus& status, SteadyTime now)
{
    QStringList lines;
    for (size_t i = 0; i < record.extras->votes->byNode.size(); ++i) {
        const LockVote& vote = record.extras->votes->byNode[i];
        const NodeStatus node = status.nodes.value(qsizetype(i));
        QString line = node.name + QStringLiteral(": ");
        if (!node.isUp() && !vote.exists)
            line += LockFacts::tr("unreachable");
        else if (vote.isStale || !node.isUp())
            line += LockFacts::tr("last known: %1").arg(voteText(vote, now));
        else
            line += voteText(vote, now);
        lines += line;
    }
    return lines.join(QLatin1Char('\n'));
}

/// One line for each holder, with its own TTL. Empty if the card's token is the only holder.
QString allHoldersText(const LockRecord& record, SteadyTime now)
{
    constexpr size_t mostLines = 50;
    if (!record.extras->holders)
        return {};

    const auto passedMs = std::chrono::duration_cast<Milliseconds>(now - record.verifiedAt).count();
    QStringList lines;
    for (const LockHolder& holder : *record.extras->holders) {
        if (size_t(lines.size()) == mostLines) {
            lines
                += LockFacts::tr("and %1 more").arg(QLocale().toString(qulonglong(holderCountOf(record) - mostLines)));
            break;
        }
        QString line = tokenText(holder.token, longestListedToken);
        if (holder.count != 1)
            line += QStringLiteral("  \u00d7") + QLocale().toString(holder.count);
        if (holder.ttlMs >= 0)
            line += QStringLiteral("  ") + durationText(Milliseconds(qMax<qint64>(0, holder.ttlMs - passedMs)));
        lines += line;
    }
    return lines.join(u'\n');
}

/// Empty for an exclusive lock, which nearly every lock is.
QString lockModeText(LockMode mode)
{
    switch (mode) {
    case LockMode::Read:
        return LockFacts::tr("shared by readers");
    case LockMode::Write:
        return LockFacts::tr("exclusive, for writing");
    case LockMode::Semaphore:
        return LockFacts::tr("semaphore with permits");
    case LockMode::Exclusive:
        break;
    }
    return {};
}

/// Empty if the key is certainly a lock. Only a key that may be none needs the reasons.
QString recognitionText(const LockRecord& record)
{
    if (isPossible(record) || record.family == FamilyId::None)
        return lockConfidenceText(record);
    return isLockDoubtful(record) ? LockFacts::tr("Probably, judging by its name and value") : QString();
}

QString lockLocationText(const LockRecord& record, const WatchStatus& status)
{
    if (record.extras->votes)
        return LockFacts::tr("db %1 on %2 masters").arg(record.database).arg(record.extras->votes->byNode.size());

    const QString node = status.nodeName(record.node);
    return node.isEmpty() ? QString() : LockFacts::tr("db %1 on %2").arg(record.database).arg(node);
}

QString queuedWaitersText(const LockInspection& inspection)
{
    QStringList names;
    for (const QByteArray& waiter : inspection.firstWaiters)
        names += tokenText(waiter, longestListedToken);
    if (!names.isEmpty() && inspection.waiters > names.size())
        names += QStringLiteral("\u2026");
    return names.join(u", ");
}

QString decodedTokenText(const QList<OwnerHint>& hints)
{
    QStringList lines;
    for (const OwnerHint& hint : hints) {
        lines += QStringLiteral("%1: %2  (%3)")
                     .arg(QString::fromLatin1(hint.name), displayText(hint.value.toUtf8()),
                         QCoreApplication::translate("lockscope::Rules", hint.rule));
    }
    return lines.join(u'\n');
}

QList<CardEvidence> withoutEmptyLines(QList<CardEvidence> lines)
{
    lines.removeIf([](const CardEvidence& line) { return line.text.isEmpty(); });
    return lines;
}

} // namespace

QList<CardEvidence> watchEvidence(const LockRecord& record, const WatchStatus& status, SteadyTime now)
{
    const bool isStateInDoubt
        = record.state == LockState::Stale || record.state == LockState::Due || record.state == LockState::Minority;
    const bool hasTracedHolder = record.extras->evidence && !record.extras->evidence->holders.isEmpty();
    const auto unconfirmedFor = std::chrono::duration_cast<Milliseconds>(now - record.verifiedAt);

    return withoutEmptyLines({
        { LockFacts::tr("State"), isStateInDoubt ? lockStateReason(record, status.link, now) : QString() },
        { LockFacts::tr("Votes"), record.extras->votes ? votesText(record, status, now) : QString() },
        { LockFacts::tr("Mode"), lockModeText(record.mode) },
        { LockFacts::tr("Holders"), allHoldersText(record, now) },
        { LockFacts::tr("Connection"), hasTracedHolder ? QString() : connectionText(record, status, now) },
        { LockFacts::tr("Is it a lock?"), recognitionText(record) },
        { LockFacts::tr("Location"), lockLocationText(record, status) },
        { LockFacts::tr("Confirmed"), LockFacts::tr("%1 ago").arg(durationText(unconfirmedFor)) },
        { LockFacts::tr("Detection"), listenText(status) },
    });
}

QList<CardEvidence> inspectionEvidence(
    const LockRecord& record, const Result<LockInspection>& inspection, SteadyTime now)
{
    if (!inspection) {
        return { { LockFacts::tr("Key"),
            LockFacts::tr("could not be read: %1").arg(errorMessage(inspection.error())) } };
    }
    if (!inspection->exists)
        return { { LockFacts::tr("Key"), LockFacts::tr("the key does not exist") } };

    // The server's idle time includes Lockscope's own reads.
    const auto idle = std::chrono::floor<std::chrono::seconds>(now - lastClientAccess(record));
    const bool isSameHolder = inspection->token == record.token;
    return withoutEmptyLines({
        { LockFacts::tr("Format"), inspection->rule },
        { LockFacts::tr("Decoded"), isSameHolder ? decodedTokenText(inspection->owner) : QString() },
        { LockFacts::tr("Queue"), queuedWaitersText(*inspection) },
        { LockFacts::tr("Fencing"), inspection->fence ? QLocale().toString(*inspection->fence) : QString() },
        { LockFacts::tr("Idle"), inspection->idleSeconds >= 0 ? durationText(idle) : QString() },
    });
}

} // namespace lockscope
