// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/cardfacts.h"

#include "assessment/card/cardwords.h"
#include "base/text/bytetext.h"

#include <QDateTime>

#include <algorithm>

namespace lockscope {

namespace {

/// Whether a part of the sheet can show a cause that the five facts do not.
bool isPartDecisive(const FactSheet& sheet, FactPart part)
{
    switch (part) {
    case FactPart::Stored:
        return !sheet.holder;
    case FactPart::Endings:
        return std::ranges::any_of(
            sheet.lastHolds, [](const HoldEndFacts& hold) { return hold.ending != HoldEnd::Released; });
    case FactPart::Related:
    case FactPart::Clients:
    case FactPart::Server:
        return isFactNotable(sheet, part);
    default:
        return false;
    }
}

QList<CardEvidence> evidenceOfSheet(const FactSheet& sheet, bool isFull)
{
    QList<CardEvidence> evidence;
    for (const QList<FactLine> lines = factLines(sheet, isFull ? FactDetail::Full : FactDetail::Brief);
         const FactLine& line : lines) {
        // The card's TTL has the length of a current lease.
        QString text = line.text;
        if (line.part == FactPart::Stored && sheet.stored)
            text = storedValueText(*sheet.stored);
        else if (line.part == FactPart::Lease && sheet.hold && sheet.lease)
            text = sheet.lease->command;

        if (text.isEmpty())
            continue;
        evidence.append(factEvidence(line.part, text, isPartDecisive(sheet, line.part)));
        evidence.last().table = factTable(sheet, line.part);
    }
    return evidence;
}

/// A process that has died leaves all its waiters in the queue, and each of them blocks the lock in turn.
QString queueAdviceOf(const FactSheet& sheet)
{
    if (sheet.waitersOfFirstProcess.size() < 2)
        return {};

    QStringList waiters;
    for (const auto& [thread, deadlineMs] : sheet.waitersOfFirstProcess) {
        const QString deadline = QDateTime::fromMSecsSinceEpoch(deadlineMs).toString(u"yyyy-MM-dd HH:mm:ss");
        waiters += deadlineMs > 0 ? CardWords::tr("thread %1 (until %2)").arg(displayText(thread), deadline)
                                  : CardWords::tr("thread %1 (deadline unknown)").arg(displayText(thread));
    }
    return CardWords::tr("These queued waiters belong to the same process: %1. If that process has stopped, each of "
                         "them blocks the lock until its deadline. The command removes only the first, so inspect the "
                         "lock again afterwards.")
        .arg(waiters.join(u", "));
}

} // namespace

CardEvidence factEvidence(FactPart part, const QString& text, bool isDecisive)
{
    CardEvidence evidence { factLabel(part), text, isDecisive, part == FactPart::Commands };
    if (part == FactPart::Clients)
        evidence.topic = EvidenceTopic::ClientCommands;
    else if (part == FactPart::Endings)
        evidence.topic = EvidenceTopic::Endings;
    else if (part == FactPart::Related)
        evidence.topic = EvidenceTopic::RelatedKeys;
    return evidence;
}

SuppliedFacts suppliedFactsOf(const FactSheet& sheet, Disclosure disclosure, bool isFull)
{
    SuppliedFacts supplied;
    if (const std::optional<StoredFacts>& stored = sheet.stored) {
        supplied.exists = stored->exists();
        supplied.isTtlKnown = stored->exists() && stored->isConfirmed;
        if (stored->ttlMs)
            supplied.ttl = Milliseconds(*stored->ttlMs);
    }
    if (sheet.lease) {
        supplied.lease = Milliseconds(sheet.lease->lengthMs);
        supplied.isLeaseExact = sheet.lease->isExact;
    }
    if (sheet.holder) {
        supplied.hold = sheet.hold;
        supplied.isConnected = sheet.holder->isConnected;
        supplied.isConnectionProbable = sheet.holder->isConnectionProbable;
    }

    FactSheet shown = disclosure == Disclosure::Nothing ? anonymousFacts(sheet) : sheet;
    shown.hold = sheet.hold;
    supplied.evidence = evidenceOfSheet(shown, isFull);
    supplied.queueAdvice = queueAdviceOf(shown);
    return supplied;
}

LockCard sheetCard(const FactSheet& sheet, CardContext context, bool isFull)
{
    context.now = sheet.takenAt;
    context.supplied = suppliedFactsOf(sheet, context.disclosure, isFull);
    return sheet.hold ? lockCard(sheet.hold, context) : keyCard(sheet.database, sheet.key, context);
}

} // namespace lockscope
