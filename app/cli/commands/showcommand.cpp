// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/earliertraces.h"
#include "assessment/card/cardsentences.h"
#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/output/cardblock.h"
#include "cli/output/locktext.h"
#include "cli/output/memberlines.h"
#include "cli/output/shortcard.h"
#include "cli/session/namehint.h"
#include "cli/session/replicanote.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/typedlock.h"
#include "connections/locklink.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"
#include "locks/lockage.h"
#include "memory/auditbook.h"
#include "memory/markfile.h"
#include "memory/recall.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/release/acttext.h"
#include "reports/facts/factjson.h"
#include "reports/facts/facttext.h"
#include "reports/facts/rememberedfacts.h"
#include "reports/impactcard.h"
#include "reports/incidentnote.h"
#include "reports/lockjson.h"

#include <QDateTime>

#include <algorithm>

namespace lockscope::cli {

namespace {

QString holderText(const LockHolder& holder, const std::optional<HoldAge>& age)
{
    QString text = displayText(holder.token);
    if (holder.count != 1)
        text += QStringLiteral("  \u00d7%1").arg(holder.count);
    if (holder.ttlMs >= 0)
        text += QStringLiteral("  ") + durationText(Milliseconds(holder.ttlMs));
    if (age && age->isKnown())
        text += QStringLiteral("  ") + Cli::tr("held for %1").arg(holdAgeText(*age, durationText));
    return text;
}

/// As a list has it: `held`, `quorum 2/3`, `minority 1/3 split`.
QString looksStateText(const LockInspection& seen)
{
    QString text = lockStateName(lookedState(seen));
    const LookedVotes votes = lookedVotes(seen);
    if (votes.quorum > 0)
        text += QStringLiteral(" %1/%2").arg(votes.winning).arg(seen.nodes.size());
    if (votes.isSplit)
        text += QLatin1Char(' ') + Cli::tr("split");
    return text;
}

/// The key's card, with the past that one read cannot see.
struct ShownKey {
    ImpactCard described {};
    QString earlierClients {};
    std::optional<KeyMark> mark {};
    bool isShort = false; ///< what neither warns nor belongs to the hold is left to --verbose
};

/// No trace is suggested if one has just covered the lock, or was refused.
CardContext showContextOf(const ReleaseImpact& impact, const Invocation& invocation)
{
    const LockInspection& seen = impact.seen;
    const Result<QList<AuditEntry>> traces
        = AuditBook(invocation.deployment.auditFile).entriesNow(recentTracesQuery(seen.node.split(u','), seen.atMs));

    CardContext context { .disclosure = Disclosure::Tokens, .target = commandTarget(invocation).orNode(seen.node) };
    context.target.isTraceRefused
        = !isWorthTracing(assessedRecordOf(impact), traces.value_or(QList<AuditEntry>()), { seen.at, seen.atMs });
    context.target.isShown = context.showsValue = true;
    if (seen.exists)
        context.mark = MarkFile().markOf(MarkFile::serverName(invocation.deployment.specs), seen);
    return context;
}

ShownKey shownKeyOf(Session& session, const ReleaseImpact& impact)
{
    const Invocation& invocation = session.invocation();
    const LockPlace place(impact.seen.database, impact.seen.key);
    const std::shared_ptr<const Recall> recall
        = session.recall({ .extent = RecallQuery::Extent::Everything, .needsGroups = false }, defaultRecallPeriod);
    const LockHistory history = lastRecordedHoldsOf(
        recall->recording, place, QDateTime::currentMSecsSinceEpoch() - notedPeriod.count(), recall->lineage);

    CardContext context = showContextOf(impact, invocation);
    context.isShort = session.wantsShortText();
    ShownKey shown { .described = impactCard(impact, context), .mark = context.mark, .isShort = context.isShort };
    const RememberedFacts past = rememberedFactsOf(shown.described.sheet, history, recall->problems);
    shown.described.sheet.lastHolds = past.lastHolds;
    shown.earlierClients = rememberedClientsText(past);
    return shown;
}

/// What the key is, as far as the card does not say so.
QList<CardLine> recognitionLines(const LockInspection& seen, const ShownKey& shown)
{
    QList<CardLine> lines;
    if (!seen.noLock.isEmpty() || !seen.nodes.isEmpty())
        lines.append({ Cli::tr("State"), seen.noLock.isEmpty() ? looksStateText(seen) : seen.noLock });
    if (!shown.isShort || lookedVotes(seen).winning != seen.nodes.size()) {
        for (const NodeLook& node : seen.nodes)
            lines.append({ Cli::tr("Vote"), nodeLookText(node) });
    }

    const SharedLock& hold = shown.described.sheet.hold;
    if (seen.family != FamilyId::None && !shown.isShort) {
        if (!hold)
            lines.append({ Cli::tr("Library"), QString(FamilyRegistry::instance().name(seen.family)) });
        lines.append({ Cli::tr("Confidence"),
            QStringLiteral("%1: %2").arg(QString::number(double(seen.confidence), 'f', 2), seen.rule) });
    }

    // A muted card has the mark as its verdict.
    if (shown.mark && shown.described.card.tone != CardTone::Muted)
        lines.append({ Cli::tr("Verdict"), markVerdictText(*shown.mark) });
    const bool isLockByTrace = hold && !shown.mark && verdictAt(seen.confidence) != Verdict::Lock
        && verdictAt(hold->confidence) == Verdict::Lock;
    if (!isLockByTrace)
        lines.append({ Cli::tr("Doubt"), seen.doubt });
    if (seen.mode != LockMode::Exclusive)
        lines.append({ Cli::tr("Mode"), QString(lockModeName(seen.mode)) });
    return lines;
}

/// `host web-3, pid 2231`
QString decodedTokenText(const LockInspection& seen)
{
    // LockInspection::owner omits what a report must not store, but this output has the token itself.
    const QList<OwnerHint> decoded
        = seen.hasToken ? FamilyRegistry::instance().ownerHints(seen.family, seen.token) : QList<OwnerHint>();
    return ownerHintsText(withJobName(decoded, jobNameOf(seen.owner)));
}

/// Rows of such holders would only repeat the members, even masked ones.
bool areHoldersShownAsMembers(const LockInspection& seen)
{
    return seen.members && seen.members->size == seen.members->elements.size() && seen.family != FamilyId::None
        && FamilyRegistry::instance().family(seen.family).isPlainCollection();
}

/// The card names only a single holder, and has no fingerprint.
QList<CardLine> holderAndTokenLines(const LockInspection& seen, bool isShort)
{
    QList<CardLine> lines;
    if (seen.holders.size() > 1 && !(isShort && areHoldersShownAsMembers(seen))) {
        const LockRecord record = recordOf(seen);
        for (const LockHolder& holder : seen.holders) {
            lines.append({ cardFactLabel(CardFact::Holder), holderText(holder, holdAgeOf(record, holder, seen.at)) });
            if (!isShort)
                lines.append({ Cli::tr("Fingerprint"), u'#' + tokenFingerprint(holder.token) });
        }
    } else if (seen.hasToken && !isShort) {
        lines.append({ Cli::tr("Fingerprint"), u'#' + tokenFingerprint(seen.token) });
    }

    if (!isShort)
        lines.append({ Cli::tr("Decoded"), decodedTokenText(seen) });
    if (seen.freePermits)
        lines.append({ Cli::tr("Free"), QString::number(*seen.freePermits) });
    return lines;
}

/// What the read has found beside the hold.
QList<CardLine> surroundingLines(const LockInspection& seen, const FactSheet& sheet, bool isShort)
{
    QList<CardLine> together;
    for (const QByteArray& key : seen.together)
        together.append({ Cli::tr("Together"), displayText(key) });
    if (isShort)
        return together;

    QList<CardLine> lines;
    // Any read resets the idle time, so a bare number would seem to contradict the card's age.
    if (seen.idleSeconds >= 0) {
        const QString idle = durationText(std::chrono::seconds(seen.idleSeconds));
        lines.append({ Cli::tr("Idle"), Cli::tr("%1 since the key was last read or written").arg(idle) });
    }
    if (seen.fence)
        lines.append({ Cli::tr("Fence"), QString::number(*seen.fence) });

    lines += together;
    lines.append({ Cli::tr("Multi-lock"), multiLockText(seen) });
    for (const QStringList related = relatedKeyLines(sheet); const QString& text : related)
        lines.append({ factLabel(FactPart::Related), text });
    return lines;
}

/// The lines that follow the card's evidence.
QList<CardLine> linesBeyondCard(const LockInspection& seen, const ShownKey& shown)
{
    const FactSheet& sheet = shown.described.sheet;
    QList<CardLine> lines;
    if (!shown.isShort)
        lines.append({ Cli::tr("Node"), QStringLiteral("%1 db %2").arg(seen.node, QString::number(seen.database)) });
    if (seen.exists)
        lines += recognitionLines(seen, shown) + holderAndTokenLines(seen, shown.isShort)
            + surroundingLines(seen, sheet, shown.isShort);

    // The past is all that is known of a free key.
    const bool showsPast = !shown.isShort || !seen.exists;
    const auto wasReleased = [](const HoldEndFacts& hold) { return hold.ending == HoldEnd::Released; };
    if (showsPast)
        lines.append({ factLabel(FactPart::Clients), shown.earlierClients });
    if (showsPast || !std::ranges::all_of(sheet.lastHolds, wasReleased))
        lines.append({ factLabel(FactPart::Endings), factText(sheet, FactPart::Endings) });

    lines.removeIf([](const CardLine& line) { return line.text.isEmpty(); });
    return lines;
}

void writeShownKey(Session& session, const LockInspection& seen, const ShownKey& shown)
{
    // Other commands refer to this one for the whole key, and for all related keys.
    LockCard card = shown.described.card;
    if (const QString key = displayText(seen.key); !card.subject.contains(key))
        card.subject = key;
    card.evidence.removeIf([](const CardEvidence& line) { return line.topic == EvidenceTopic::RelatedKeys; });

    const TerminalStyle style = TerminalStyle::of(session.streams().out);
    if (shown.isShort)
        return session.writeReport(
            shortCardText(card, shown.described.sheet, memberLines(seen) + linesBeyondCard(seen, shown), style)
                .toUtf8());

    const CardDetail detail = session.invocation().verbose ? CardDetail::Full : CardDetail::Brief;
    QList<CardLine> steps = cardStepLines(card, detail);
    if (detail == CardDetail::Brief && !card.furtherSteps.isEmpty())
        steps.append({ {}, Cli::tr("Use --verbose for further steps.") });

    const QString text = paintedInTone(cardHeadline(card), card.tone, style) + u'\n'
        + cardBlockText(cardFactLines(card) + memberLines(seen) + steps, style) + u'\n'
        + cardBlockText(cardEvidenceLines(card, CardDetail::Full) + linesBeyondCard(seen, shown), style);
    session.writeReport(text.toUtf8());
}

class ShowCommand final : public Command {
public:
    ShowCommand()
        : Command({ "show", CommandGroup::Look, Argument::Key, "KEY", Cli::tr("show the details of one lock"),
            { { QStringLiteral("lockscope-cli show lock:orders:42"), Cli::tr("show the holder and expiry time") },
                { QStringLiteral("lockscope-cli show lock:orders:42 --json | jq .owner"),
                    Cli::tr("extract the holder's details from the token for use in a script") },
                { QStringLiteral("lockscope-cli show lock:orders:42 --note > ticket.md"),
                    Cli::tr("write an incident note with the holder, evidence and actions") } } })
    {
        add(oneDatabaseOption(invocation()));
        add({ "note", "", Cli::tr("print a Markdown incident note, including the lock's audit log entries"),
            flag(m_isNote) });
    }
    [[nodiscard]] Status check() override
    {
        return m_isNote && invocation().json ? usage(Cli::tr("--note and --json cannot be used together")) : Status();
    }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<int> writeNote(Session& session, const ReleaseImpact& impact) const;
    [[nodiscard]] Result<int> writeFreeKey(Session& session, const ReleaseImpact& impact) const;

    bool m_isNote = false;
};

/// Also of a lock that is gone: what was done to it is what the ticket wants.
Result<int> ShowCommand::writeNote(Session& session, const ReleaseImpact& impact) const
{
    const DeploymentOptions& deployment = invocation().deployment;
    const Result<QList<AuditEntry>> acts = AuditBook(deployment.auditFile).entriesNow(incidentActs(impact.seen.key));
    if (!acts)
        return fail(acts.error());
    const LockLink link = lockLink(deployment.specs, impact.seen.database, impact.seen.key, deployment.environment);
    IncidentFacts facts { impact, link.servers.isEmpty() ? QString() : link.text(), *acts,
        QDateTime::currentMSecsSinceEpoch() };
    facts.connectionName = commandTarget(invocation()).savedName;
    facts.environment = deployment.environment;
    addRecordedFacts(facts, session.recall({}, notedPeriod)->recording);
    session.write(incidentNote(facts).toUtf8());
    return 0;
}

/// Scripts rely on the error and its exit code, so the sheet only precedes them.
Result<int> ShowCommand::writeFreeKey(Session& session, const ReleaseImpact& impact) const
{
    // Unlike weighing, a plain look asks whether this server can tell at all.
    if (const Result<LockInspection> again = session.await(session.deployment().inspect({ invocation().key() }));
        !again)
        return fail(again.error());

    ShownKey shown = shownKeyOf(session, impact);
    if (invocation().json) {
        session.write(freeKeyToJson(shown.described.sheet) + '\n');
    } else {
        const auto exists = [](const LockInspection& seen) { return seen.exists; };
        const Result<std::optional<qint32>> other = findOtherDatabase(session, impact.seen.database, exists);
        if (other && *other)
            noteKeyInOtherDatabase(shown.described.card, impact.seen.database, **other);
        writeShownKey(session, impact.seen, shown);
    }

    if (!invocation().isKeyExact)
        noteNameMatches(session, impact.seen.key);
    return fail(ErrorKind::NoSuchKey, displayText(impact.seen.key));
}

Result<int> ShowCommand::run(Session& session)
{
    if (const Status opened = openForTypedKey(session); !opened)
        return fail(opened.error());
    session.noteCoverage(session.consultMemory());
    const Result<ReleaseImpact> impact = session.await(session.deployment().assess({ invocation().key() }));
    if (!impact)
        return fail(impact.error());
    if (impact->isReadOnlyReplica || !impact->seen.exists)
        noteIfReplica(session);
    if (m_isNote)
        return writeNote(session, *impact);
    if (!impact->seen.exists)
        return writeFreeKey(session, *impact);

    const ShownKey shown = shownKeyOf(session, *impact);
    if (invocation().json)
        session.write(inspectionToJson(impact->seen, impact->known, &shown.described.sheet) + '\n');
    else
        writeShownKey(session, impact->seen, shown);
    return 0;
}

} // namespace

CommandPointer makeShowCommand() { return std::make_unique<ShowCommand>(); }

} // namespace lockscope::cli
