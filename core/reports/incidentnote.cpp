// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/incidentnote.h"

#include "assessment/assessment.h"
#include "assessment/card/cardsentences.h"
#include "assessment/card/holdvalues.h"
#include "assessment/holdage.h"
#include "audit/auditplace.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "base/text/urlpasswords.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "families/publictoken.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/restore/publicentry.h"
#include "problems/announcedhistory.h"
#include "recording/announcements/announcementfile.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/facts/rememberedfacts.h"
#include "reports/impactcard.h"
#include "reports/tracetext.h"
#include "watch/discovery/keytemplate.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int mostNotedActs = 20;
constexpr int mostReadActs = 1000; // on all servers
constexpr qsizetype mostNotedHolders = 10;
constexpr int longestNotedText = 400;
constexpr size_t mostNotedHolds = 10;

struct NoteText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::IncidentNote)
};

QString instantText(qint64 ms)
{
    return QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"))
        + u" UTC";
}

QString codeSpan(const QString& shown)
{
    if (shown.trimmed().isEmpty())
        return QStringLiteral("–");
    qsizetype longest = 0;
    qsizetype run = 0;
    for (const QChar c : shown) {
        run = c == QLatin1Char('`') ? run + 1 : 0;
        longest = std::max(longest, run);
    }
    const QString fence(longest + 1, QLatin1Char('`'));
    // A blank on each side is taken away again; without it a backtick of the text would belong to the fence.
    const bool isPadded = shown.startsWith(QLatin1Char('`')) || shown.endsWith(QLatin1Char('`'))
        || (shown.startsWith(QLatin1Char(' ')) && shown.endsWith(QLatin1Char(' ')));
    const QString pad = isPadded ? QStringLiteral(" ") : QString();
    return QString(fence + pad + shown + pad + fence);
}

QString fingerprintText(const QString& fingerprint) { return markdownCode(QLatin1Char('#') + fingerprint); }

/// What its token tells of a holder, and the token's fingerprint.
QString holderLine(const QString& fingerprint, const QList<OwnerHint>& owner)
{
    QStringList hints;
    for (const OwnerHint& hint : owner)
        hints += QString::fromLatin1(hint.name) + QLatin1Char(' ') + displayText(hint.value.toUtf8(), longestNotedText);
    if (fingerprint.isEmpty() && !hints.isEmpty())
        return markdownCode(hints.join(QStringLiteral(", ")));
    const QString print = fingerprintText(fingerprint);
    if (hints.isEmpty())
        return NoteText::tr("token %1").arg(print);
    return NoteText::tr("%1, token %2").arg(markdownCode(hints.join(QStringLiteral(", "))), print);
}

QStringList holderLines(const LockInspection& seen, const LockCard& card)
{
    // The card of data, or of the queue of a free lock, answers who holds it, but has no age.
    const bool hasNoHolder = !card.fact(CardFact::Holder).text.isEmpty() && card.fact(CardFact::HeldFor).text.isEmpty();
    if (!seen.exists || !seen.held || hasNoHolder)
        return { NoteText::tr("no current holder") };
    const PublicToken token(seen.family, seen.key, seen.token);
    if (const QList<OwnerHint> host = token.ownerHints(); seen.hasToken && token.isSecret())
        return { host.isEmpty() ? NoteText::tr("the value is omitted, because it may be a secret")
                                : holderLine({}, host) };

    const CardValue& name = card.fact(CardFact::Holder);
    const bool isNamed = !name.text.isEmpty() && name.certainty != ValueCertainty::Unknown;
    if (isNamed && seen.hasToken && seen.holders.size() <= 1)
        return { NoteText::tr("%1, token %2").arg(codeSpan(name.text), fingerprintText(token.fingerprint())) };

    QStringList lines;
    for (const LockHolder& holder : seen.holders) {
        const PublicToken held(seen.family, seen.key, holder.token);
        lines += held ? holderLine(held.fingerprint(), held.ownerHints())
                      : NoteText::tr("the value is omitted, because it may be a secret");
    }
    if (lines.isEmpty())
        lines += seen.hasToken ? holderLine(token.fingerprint(), seen.owner)
                               : NoteText::tr("the holder information could not be read");
    if (const qsizetype others = std::max(lines.size(), qsizetype(seen.holderCount)) - mostNotedHolders; others > 0) {
        lines = lines.first(std::min(lines.size(), mostNotedHolders));
        lines += NoteText::tr("%1 more").arg(others);
    }
    return lines;
}

QString sinceLine(const IncidentFacts& facts, const ImpactCard& described)
{
    const SharedLock& hold = described.sheet.hold;
    const CardValue& onCard = described.card.fact(CardFact::HeldFor);
    const HoldAge age = shownAgeOf(hold ? *hold : assessedRecordOf(facts.impact), described.sheet.takenAt);
    if (!age.isKnown())
        return onCard.text.isEmpty() ? holdAgeText(age) : onCard.line();

    const QString since = instantText(facts.nowMs - age.length.count());
    const QString held = onCard.text.isEmpty() ? holdAgeText(age) : onCard.line();

    if (age.isLastUse)
        return NoteText::tr("unknown; last used at %1").arg(since);
    if (!age.isProven)
        return NoteText::tr("about %1, for %2").arg(since, held);
    if (age.bound == HeldBound::Exact)
        return NoteText::tr("%1, for %2").arg(since, held);
    return (
        age.bound == HeldBound::AtMost ? NoteText::tr("%1 or later, for %2") : NoteText::tr("%1 or earlier, for %2"))
        .arg(since, held);
}

QString noteLine(const QString& subject, const QString& text)
{
    return QStringLiteral("- **%1** %2\n").arg(subject, text);
}

/// The card's verdict, holder and waiters.
QList<ImpactLine> notedCardLines(const ImpactCard& described)
{
    const LockCard& card = described.card;
    const SharedLock& hold = described.sheet.hold;
    const bool hasProblem = card.tone != CardTone::Muted || (hold && assess(*hold, described.sheet.takenAt).problem);
    const bool isIdentified = hold && holderCountOf(*hold) <= 1 && !card.fact(CardFact::Holder).text.isEmpty()
        && (!evidenceIn(*hold).holders.isEmpty() || !hold->extras->tracedHost.isEmpty());
    const QString waiters = cardWaitersText(card);

    QList<ImpactLine> lines;
    if (hasProblem)
        lines.append({ NoteText::tr("Problem"), cardProblemText(card) });
    if (isIdentified)
        lines.append({ NoteText::tr("Client"), NoteText::tr("A trace has identified the holder.") });
    lines.append(livenessLine(described));
    lines.append({ NoteText::tr("Waiting"), waiters.isEmpty() ? waitersValue({}).line() : waiters });
    return lines;
}

/// The lock's card, under the labels that notes have always had, and what a release would do.
QString cardNoteLines(const IncidentFacts& facts)
{
    const LockInspection& seen = facts.impact.seen;
    const ImpactCard described = impactCard(facts.impact, {});
    QString text;
    for (const QStringList holders = holderLines(seen, described.card); const QString& holder : holders)
        text += noteLine(NoteText::tr("Held by:"), holder);
    if (!seen.exists)
        return text;

    if (seen.held) {
        text += noteLine(NoteText::tr("Since:"), sinceLine(facts, described));
        text += noteLine(NoteText::tr("Ends by itself:"),
            seen.ttlMs < 0 ? NoteText::tr("never (the lock has no TTL)")
                           : NoteText::tr("in %1, unless it is renewed").arg(durationText(Milliseconds(seen.ttlMs))));
    }

    QList<ImpactLine> lines = notedCardLines(described);
    for (const CardEvidence& evidence : described.card.evidence) {
        if (evidence.isDecisive)
            lines.append({ evidence.label, evidence.text });
    }
    lines += impactLines(facts.impact).all();

    for (const ImpactLine& line : std::as_const(lines)) {
        if (!line.text.isEmpty())
            text += noteLine(line.subject.endsWith(u'?') ? line.subject : line.subject + u':', markdownText(line.text));
    }
    return text;
}

QString masterValueText(const LockInspection& seen, const NodeLook& node)
{
    if (node.error)
        return NoteText::tr("no reply");
    if (!node.exists)
        return NoteText::tr("nothing");

    const PublicToken token(seen.family, seen.key, node.token);
    return token ? token.shownFingerprint() : NoteText::tr("the value is omitted, because it may be a secret");
}

QString holdLine(const NotedHold& hold, const LockInspection& seen)
{
    const QString from = (hold.isFromKnown ? QString() : QStringLiteral("\u2264 ")) + instantText(hold.fromMs);
    const PublicToken token(seen.family, seen.key, seen.token);
    const bool hasCurrentToken = seen.exists && seen.hasToken && token && hold.fingerprint == token.fingerprint();
    if (hold.ended == HoldEnd::StillHeld && hasCurrentToken && seen.holders.size() <= 1)
        return NoteText::tr("From %1, the current holder has had the lock.").arg(from);

    return NoteText::tr("From %1, for %2, the holder was: %3 (%4)")
        .arg(from,
            (hold.isFromKnown ? QString() : QStringLiteral("\u2265 "))
                + durationText(Milliseconds(hold.untilMs - hold.fromMs)),
            hold.fingerprint.isEmpty() && hold.owner.isEmpty()
                ? NoteText::tr("the holder information could not be read")
                : holderLine(hold.fingerprint, hold.owner),
            holdEndText(hold.ended));
}

QString nextLine(const AuditAftermath& next)
{
    if (next.afterMs < 0)
        return NoteText::tr("Next holder: none seen within %1.").arg(durationText(Milliseconds(next.watchedMs)));
    if (next.nextFingerprint.isEmpty())
        return NoteText::tr("An unidentified client acquired the lock %1 later.")
            .arg(durationText(Milliseconds(next.afterMs)));
    return NoteText::tr("Another holder (token %2) acquired the lock %1 later.")
        .arg(durationText(Milliseconds(next.afterMs)), fingerprintText(next.nextFingerprint));
}

QString actLine(const AuditEntry& entry)
{
    QString line = NoteText::tr("At %1, user %2 performed this action: %3 (%4).")
                       .arg(instantText(entry.atMs), markdownCode(entry.osUser + QLatin1Char('@') + entry.host),
                           markdownText(auditActionTitle(entry.action)), markdownText(incidentOutcomeText(entry)));
    if (!entry.tokenFingerprint.isEmpty())
        line += QLatin1Char(' ')
            + NoteText::tr("The holder's token at the time was %1.").arg(fingerprintText(entry.tokenFingerprint));
    if (!entry.reason.isEmpty())
        line += QLatin1Char(' ') + NoteText::tr("Reason: %1.").arg(markdownCode(entry.reason));
    if (!entry.ticket.isEmpty())
        line += QLatin1Char(' ') + NoteText::tr("Ticket: %1.").arg(markdownCode(entry.ticket));
    if (entry.aftermath)
        line += QLatin1Char(' ') + nextLine(*entry.aftermath);
    return line;
}

QString actLines(const IncidentFacts& facts)
{
    const LockInspection& seen = facts.impact.seen;
    QList<ServerIdentity> servers { facts.impact.server };
    if (servers.first().node.isEmpty())
        servers.first().node = seen.node;
    for (const NodeLook& master : seen.nodes)
        servers.append({ master.node });
    QList<AuditEntry> acts = facts.acts;
    const qsizetype others = acts.removeIf(
        [&](const AuditEntry& entry) { return entry.database != seen.database || !wasSentTo(entry, servers); });
    addAnnouncedActions(acts, facts.announced);
    QString lines;
    if (acts.isEmpty())
        lines += NoteText::tr("This machine's audit log has no entries for this lock.") + u'\n';
    for (const AuditEntry& entry : acts.last(std::min<qsizetype>(acts.size(), mostNotedActs)))
        lines += QStringLiteral("- ") + actLine(withoutSecretFingerprints(entry)) + u'\n';
    if (others > 0)
        lines += u'\n'
            + NoteText::tr("Not listed: entries for the same key on another server, in another database, or before a "
                           "restart of this server (%1).")
                  .arg(others)
            + u'\n';
    return lines;
}

} // namespace

QString markdownCode(const QString& text) { return codeSpan(displayText(text.toUtf8(), longestNotedText)); }

QString markdownText(const QString& text, bool isCode)
{
    static const QRegularExpression harmless(QStringLiteral(R"(\A(?:[\p{L}\p{N} .,;'()%?≥≤…–“”‘’-]|:(?= |\z))*\z)"),
        QRegularExpression::UseUnicodePropertiesOption);
    if (!isCode && harmless.match(text).hasMatch() && !text.contains(QLatin1StringView("www."), Qt::CaseInsensitive))
        return text;
    return codeSpan(displayText(text.toUtf8()));
}

AuditQuery incidentActs(const QByteArray& key)
{
    AuditQuery query;
    query.keyGlob = globEscaped(key);
    query.limit = mostReadActs;
    return query;
}

QList<NotedHold> recordedHolds(const QString& recording, const QByteArray& key, int database, qint64 nowMs,
    const QList<AuditEntry>& audited, const ServerLineage& lineage)
{
    const LockHistory history
        = recordedHistoryOf(recording, { database, key }, nowMs - notedPeriod.count(), lineage, audited);
    QList<NotedHold> holds;
    // After a recovery, healthy holds soon outnumber the one that matters.
    const auto longest = std::ranges::max_element(
        history.intervals, {}, [](const HeldInterval& held) { return held.untilMs - held.fromMs; });
    size_t forced = 0;
    for (size_t i = history.intervals.size(); i-- > 0;) {
        const HeldInterval& held = history.intervals[i];
        const bool isForced = held.ended == HoldEnd::Forced && ++forced <= mostNotedHolds;
        if (history.intervals.size() - i > mostNotedHolds && !isForced && &held != &*longest)
            continue;
        const HistoryHolder holder = history.holderOf(held);
        const QString print = holderFingerprint(holder);
        holds.prepend({ print, holder.owner, held.fromMs, held.untilMs, held.ended, held.isFromKnown });
    }
    return holds;
}

void addRecordedFacts(IncidentFacts& facts, const QString& recording)
{
    const LockInspection& seen = facts.impact.seen;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    facts.holds
        = recordedHolds(recording, seen.key, seen.database, nowMs, {}, { identifiedServers({ facts.impact.server }) });
    facts.announced = announcedActionsOn(announcementsBeside(recording), seen.database, seen.key);
    facts.announced.removeIf([nowMs](const AuditEntry& entry) { return entry.atMs < nowMs - notedPeriod.count(); });
}

QString incidentNote(const IncidentFacts& facts)
{
    const LockInspection& seen = facts.impact.seen;
    QString note = QStringLiteral("## ") + NoteText::tr("Lock %1").arg(markdownCode(shortKeyText(seen.key))) + u"\n\n";
    const auto line = [&note](const QString& subject, const QString& text) { note += noteLine(subject, text); };
    line(NoteText::tr("Seen:"), instantText(facts.nowMs));
    if (facts.unansweredMs > 0)
        line(NoteText::tr("No answer:"),
            NoteText::tr("the server did not reply at %1; this note shows the last known state")
                .arg(instantText(facts.unansweredMs)));
    if (!facts.connectionName.isEmpty())
        line(NoteText::tr("Connection:"), markdownCode(facts.connectionName));
    if (facts.environment != Environment::Unspecified)
        line(NoteText::tr("Environment:"), QString(environmentName(facts.environment)));
    line(NoteText::tr("Server:"),
        NoteText::tr("%1, database %2").arg(markdownCode(seen.node), QString::number(seen.database)));
    note += cardNoteLines(facts);
    for (const NodeLook& node : seen.nodes)
        line(NoteText::tr("Master:"), markdownCode(node.node + QStringLiteral(": ") + masterValueText(seen, node)));
    // A link needs the exact key, so it is left out if the key contains a password.
    if (!facts.link.isEmpty() && withMaskedUrls(seen.key) == seen.key)
        line(NoteText::tr("Open it:"), markdownCode(facts.link));
    if (!facts.holds.isEmpty())
        note += QStringLiteral("\n### ") + NoteText::tr("Who had it") + u"\n\n";
    for (const NotedHold& hold : facts.holds)
        note += QStringLiteral("- ") + holdLine(hold, seen) + u'\n';
    note += QStringLiteral("\n### ") + NoteText::tr("What was done") + u"\n\n";

    QStringList servers { seen.node, facts.connectionName };
    for (const NodeLook& node : seen.nodes)
        servers += node.node;
    return withShortKeys(note + actLines(facts), { seen.key }, servers);
}

} // namespace lockscope
