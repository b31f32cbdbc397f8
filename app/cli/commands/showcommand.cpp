// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/earliertraces.h"
#include "assessment/card/cardevidence.h"
#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/output/cardblock.h"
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

QString auxiliaryText(const AuxiliaryFound& found)
{
    const QString ttl = found.ttlMs >= 0 ? QStringLiteral(", ") + durationText(Milliseconds(found.ttlMs)) : QString();
    return QStringLiteral("%1  (%2, %3%4)").arg(displayText(found.key), found.role, QString::fromUtf8(found.type), ttl);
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

/// One line of the output. Its name is a stable interface.
struct ShownField {
    const char* name = nullptr;
    QString value {}; ///< empty: the line is omitted
    bool isOnCard = false; ///< the card states it too, or it says nothing, so a terminal omits it
};
using ShownFields = QList<ShownField>;

/// The key's card, with the past that one read cannot see.
struct ShownKey {
    ImpactCard described {};
    QString earlierClients {};
    std::optional<KeyMark> mark {};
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

QString recognitionText(const LockInspection& seen, std::optional<KeyMark> mark)
{
    if (mark)
        return markVerdictText(*mark);
    if (verdictAt(seen.confidence) == Verdict::Lock)
        return {};
    return seen.family == FamilyId::None ? Cli::tr("not a lock: no evidence found")
                                         : Cli::tr("possible lock: listed only with --possible");
}

ShownKey shownKeyOf(Session& session, const ReleaseImpact& impact)
{
    const Invocation& invocation = session.invocation();
    const LockPlace place(impact.seen.database, impact.seen.key);
    const std::shared_ptr<const Recall> recall
        = session.recall({ .extent = RecallQuery::Extent::Everything }, defaultRecallPeriod);
    const LockHistory history = recordedHistoryOf(
        recall->recording, place, QDateTime::currentMSecsSinceEpoch() - notedPeriod.count(), recall->lineage);

    const CardContext context = showContextOf(impact, invocation);
    ShownKey shown { .described = impactCard(impact, context), .mark = context.mark };
    const RememberedFacts past = rememberedFactsOf(shown.described.sheet, history, recall->problems);
    shown.described.sheet.lastHolds = past.lastHolds;
    shown.earlierClients = rememberedClientsText(past);
    return shown;
}

ShownFields placeFields(const LockInspection& seen)
{
    return { { QT_TRANSLATE_NOOP("lockscope::Cli", "key"), displayText(seen.key), true },
        { QT_TRANSLATE_NOOP("lockscope::Cli", "node"),
            seen.node + QStringLiteral(" db ") + QString::number(seen.database) } };
}

/// What the key is.
ShownFields recognitionFields(const LockInspection& seen, const ShownKey& shown)
{
    const bool isCardOfHold = bool(shown.described.sheet.hold);
    const bool isLockByTrace = isCardOfHold && !shown.mark && verdictAt(seen.confidence) != Verdict::Lock
        && verdictAt(shown.described.sheet.hold->confidence) == Verdict::Lock;
    const bool hasPlainState = seen.noLock.isEmpty() && seen.nodes.isEmpty();
    ShownFields fields { { QT_TRANSLATE_NOOP("lockscope::Cli", "state"),
        seen.noLock.isEmpty() ? looksStateText(seen) : seen.noLock, hasPlainState } };
    for (const NodeLook& node : seen.nodes)
        fields.append({ QT_TRANSLATE_NOOP("lockscope::Cli", "vote"), nodeLookText(node) });

    const QString confidence = QString::number(double(seen.confidence), 'f', 2) + QStringLiteral(": ") + seen.rule;
    return fields
        + ShownFields { { QT_TRANSLATE_NOOP("lockscope::Cli", "type"), QString::fromUtf8(seen.type), true },
              { QT_TRANSLATE_NOOP("lockscope::Cli", "stored"), factText(shown.described.sheet, FactPart::Stored),
                  true },
              { QT_TRANSLATE_NOOP("lockscope::Cli", "family"), FamilyRegistry::instance().name(seen.family),
                  isCardOfHold || seen.family == FamilyId::None },
              { QT_TRANSLATE_NOOP("lockscope::Cli", "confidence"),
                  seen.family == FamilyId::None ? QString() : confidence },
              { QT_TRANSLATE_NOOP("lockscope::Cli", "verdict"),
                  isLockByTrace ? Cli::tr("lock: a trace found that it blocks clients")
                                : recognitionText(seen, shown.mark),
                  !shown.mark || shown.described.card.tone == CardTone::Muted },
              { QT_TRANSLATE_NOOP("lockscope::Cli", "doubt"), isLockByTrace ? QString() : seen.doubt },
              { QT_TRANSLATE_NOOP("lockscope::Cli", "mode"),
                  seen.mode == LockMode::Exclusive ? QString() : QString(lockModeName(seen.mode)) } };
}

bool listsHolders(const LockInspection& seen)
{
    return seen.holders.size() > 1 || (!seen.holders.empty() && seen.holders.front().count != 1);
}

ShownFields tokenFields(const LockInspection& seen)
{
    ShownFields fields;
    const auto add = [&fields](const char* name, const QString& value, bool isOnCard = false) {
        fields.append({ name, value, isOnCard });
    };
    if (listsHolders(seen)) {
        const LockRecord record = recordOf(seen);
        for (const LockHolder& holder : seen.holders) {
            // The age of a single holder has a line of its own.
            const std::optional<HoldAge> age
                = seen.holders.size() > 1 ? holdAgeOf(record, holder, seen.at) : std::nullopt;
            add(QT_TRANSLATE_NOOP("lockscope::Cli", "holder"), holderText(holder, age), seen.holders.size() == 1);
            add(QT_TRANSLATE_NOOP("lockscope::Cli", "fingerprint"), u'#' + tokenFingerprint(holder.token));
        }
        if (seen.holderCount > seen.holders.size())
            add(QT_TRANSLATE_NOOP("lockscope::Cli", "holders"), QString::number(seen.holderCount), true);
    } else if (seen.hasToken) {
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "token"), displayText(seen.token), true);
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "fingerprint"), u'#' + tokenFingerprint(seen.token));
    } else if (!seen.held) {
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "holder"), Cli::tr("the lock is not held at this time"), true);
    } else if (seen.type == "string") {
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "value"),
            Cli::tr("no token (%1 bytes)", nullptr, pluralCount(seen.valueBytes)).arg(seen.valueBytes), true);
    } else if (seen.elements > 0) { // 0: of a type that is not known here, or too long to be read
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "value"),
            Cli::tr("no token (%1 elements)", nullptr, pluralCount(seen.elements)).arg(seen.elements), true);
    }

    if (seen.freePermits)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "free"), QString::number(*seen.freePermits));

    // LockInspection::owner omits what a report must not store, but this output has the token itself.
    const QList<OwnerHint> decoded
        = seen.hasToken ? FamilyRegistry::instance().ownerHints(seen.family, seen.token) : QList<OwnerHint>();
    for (const QList<OwnerHint> hints = withJobName(decoded, jobNameOf(seen.owner)); const OwnerHint& hint : hints) {
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "owner"),
            QString::fromUtf8(hint.name) + QLatin1Char(' ') + displayText(hint.value.toUtf8()), true);
    }
    return fields;
}

/// The card's values, and what the read has found beside the lock.
ShownFields holdFields(const LockInspection& seen, const ImpactCard& described)
{
    ShownFields fields;
    const auto add = [&fields](const char* name, const QString& value, bool isOnCard = true) {
        fields.append({ name, value, isOnCard });
    };
    const bool isKnownKind = seen.family != FamilyId::None || described.sheet.hold;

    // A key without a holder has an age too, but its card has none.
    if (const CardValue& held = described.card.fact(CardFact::HeldFor); !held.text.isEmpty())
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "held for"), held.line());
    else if (seen.held && seen.heldMs > 0)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "held for"),
            holdAgeText({ Milliseconds(seen.heldMs), seen.heldBound }));

    add(QT_TRANSLATE_NOOP("lockscope::Cli", "problem"), described.problem.text);
    add(QT_TRANSLATE_NOOP("lockscope::Cli", "client"), described.client.text);
    if (seen.held && isKnownKind)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "alive?"), described.alive.text);
    add(QT_TRANSLATE_NOOP("lockscope::Cli", "remaining"),
        seen.ttlMs < 0 ? Cli::tr("no TTL: the lock will never expire") : durationText(Milliseconds(seen.ttlMs)));
    if (described.sheet.hold)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "deadline"), storedDeadlineText(*described.sheet.hold));
    add(QT_TRANSLATE_NOOP("lockscope::Cli", "lease"), factText(described.sheet, FactPart::Lease));

    // Any read resets the idle time, so on a terminal it would contradict the card's age.
    if (seen.idleSeconds >= 0)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "idle"), durationText(std::chrono::seconds(seen.idleSeconds)));
    if (seen.fence)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "fence"), QString::number(*seen.fence), false);
    if (isKnownKind)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "waiters"), described.waiting.text);

    for (const QByteArray& key : seen.together)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "together"), displayText(key), false);
    if (const QString others = multiLockText(seen); !others.isEmpty())
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "multi-lock"), others, false);
    for (const AuxiliaryFound& found : seen.auxiliary)
        add(QT_TRANSLATE_NOOP("lockscope::Cli", "beside"), auxiliaryText(found));
    return fields;
}

ShownFields pastFields(const ShownKey& shown)
{
    const QString endings = factText(shown.described.sheet, FactPart::Endings);
    return { { QT_TRANSLATE_NOOP("lockscope::Cli", "clients"), shown.earlierClients },
        { QT_TRANSLATE_NOOP("lockscope::Cli", "endings"),
            endings.isEmpty() ? Cli::tr("unknown: none was recorded") : endings, endings.isEmpty() } };
}

ShownFields shownFieldsOf(const LockInspection& seen, const ShownKey& shown)
{
    if (!seen.exists) {
        const ShownField stored { QT_TRANSLATE_NOOP("lockscope::Cli", "stored"),
            factText(shown.described.sheet, FactPart::Stored), true };
        return placeFields(seen) + ShownFields { stored } + pastFields(shown);
    }

    // The command ends the line, so that it can be copied whole.
    const CardStep& step = shown.described.card.next;
    const QString advice = QString(step.text + u' ' + step.commandWarning).trimmed();
    const ShownField next { QT_TRANSLATE_NOOP("lockscope::Cli", "next"),
        step.command.isEmpty() ? advice : Cli::tr("%1 Run: %2").arg(advice, step.command), true };
    return placeFields(seen) + recognitionFields(seen, shown) + tokenFields(seen) + holdFields(seen, shown.described)
        + pastFields(shown) + ShownFields { next };
}

QString fieldListText(const ShownFields& fields)
{
    QString text;
    for (const ShownField& field : fields) {
        if (!field.value.isEmpty())
            text += Cli::tr(field.name).leftJustified(12) + u' ' + field.value + u'\n';
    }
    return text;
}

/// The card, followed by the fields that it does not have.
QString shownCardText(const LockCard& card, const ShownFields& fields, CardDetail detail, const TerminalStyle& style)
{
    QList<CardLine> steps = cardStepLines(card, detail);
    if (detail == CardDetail::Brief && !card.furtherSteps.isEmpty())
        steps.append({ {}, Cli::tr("Use --verbose for further steps.") });

    QList<CardLine> details = cardEvidenceLines(card, CardDetail::Full);
    for (const ShownField& field : fields) {
        if (!field.isOnCard && !field.value.isEmpty())
            details.append({ capitalized(Cli::tr(field.name)), field.value });
    }
    return paintedInTone(cardHeadline(card), card.tone, style) + u'\n'
        + cardBlockText(cardFactLines(card) + steps, style) + u'\n' + cardBlockText(details, style);
}

void writeShownKey(Session& session, const LockInspection& seen, const ShownKey& shown)
{
    const ShownFields fields = shownFieldsOf(seen, shown);
    const TerminalStyle style = TerminalStyle::of(session.streams().out);
    const CardDetail detail = session.invocation().verbose ? CardDetail::Full : CardDetail::Brief;
    if (style.width > 0)
        session.writeReport(shownCardText(shown.described.card, fields, detail, style).toUtf8());
    else
        session.writeReport(fieldListText(fields).toUtf8());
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

    const ShownKey shown = shownKeyOf(session, impact);
    if (invocation().json)
        session.write(freeKeyToJson(shown.described.sheet) + '\n');
    else
        writeShownKey(session, impact.seen, shown);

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
