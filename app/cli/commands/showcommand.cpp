// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/applicationdata.h"
#include "assessment/advice/earliertraces.h"
#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/session/namehint.h"
#include "cli/session/replicanote.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/typedlock.h"
#include "connections/locklink.h"
#include "families/familyregistry.h"
#include "families/model/lockholders.h"
#include "locks/lockage.h"
#include "memory/auditbook.h"
#include "memory/markfile.h"
#include "memory/recall.h"
#include "operations/inspect/inspectionrecord.h"
#include "operations/release/acttext.h"
#include "reports/facts/factjson.h"
#include "reports/facts/factsources.h"
#include "reports/facts/facttext.h"
#include "reports/facts/rememberedfacts.h"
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
    if (age)
        text += QStringLiteral("  ") + Cli::tr("held for %1").arg(holdAgeText(*age, durationText));
    return text;
}

QString waitersText(const LockInspection& seen)
{
    if (seen.waiters < 0)
        return Cli::tr("unknown: %1").arg(seen.waitersReason);
    QStringList names;
    for (const QByteArray& waiter : seen.firstWaiters)
        names += displayText(waiter);
    if (seen.waiters > seen.firstWaiters.size() && !names.isEmpty())
        names += QStringLiteral("\u2026");
    QString text = QString::number(seen.waiters);
    if (!names.isEmpty())
        text += QStringLiteral(": ") + names.join(QStringLiteral(", "));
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

/// One read shows neither the client that holds a lock nor the clients that poll it.
QString nextStepText(const ReleaseImpact& impact, std::optional<KeyMark> mark, const Invocation& invocation)
{
    const LockInspection& seen = impact.seen;
    const bool isLock = mark ? mark == KeyMark::Lock : verdictAt(seen.confidence) == Verdict::Lock;
    // The diagnosis that doubted that the value is a lock has sent the operator here.
    const LockRecord record = assessedRecordOf(impact);
    if (!seen.held || !isLock || holdsApplicationData(record) || mayHoldApplicationData(record))
        return {};

    const Result<QList<AuditEntry>> traces
        = AuditBook(invocation.deployment.auditFile).entriesNow(recentTracesQuery(seen.node.split(u','), seen.atMs));
    if (!isWorthTracing(record, traces.value_or(QList<AuditEntry>()), { seen.at, seen.atMs }))
        return {};

    const CommandTarget target = commandTarget(invocation);
    return Cli::tr("to identify the holder and the waiters, run: %1")
        .arg(SuggestedCommand("diagnose").key(seen.key).database(seen.database).text(target.orNode(seen.node)));
}

/// Empty without a value.
QString lookLine(const char* name, const QString& value)
{
    return value.isEmpty() ? QString() : QString(Cli::tr(name).leftJustified(12) + u' ' + value + u'\n');
}

/// The only lines that have whole tokens.
QString holdersLookText(const LockInspection& seen)
{
    QString text;
    const auto line = [&text](const char* name, const QString& value) { text += lookLine(name, value); };
    if (seen.holders.size() > 1 || (!seen.holders.empty() && seen.holders.front().count != 1)) {
        const LockRecord record = recordOf(seen);
        for (const LockHolder& holder : seen.holders) {
            // The age of a single holder has a line of its own.
            const std::optional<HoldAge> age
                = seen.holders.size() > 1 ? holdAgeOf(record, holder, seen.at) : std::nullopt;
            line(QT_TRANSLATE_NOOP("lockscope::Cli", "holder"), holderText(holder, age));
            line(QT_TRANSLATE_NOOP("lockscope::Cli", "fingerprint"), u'#' + tokenFingerprint(holder.token));
        }
        if (seen.holderCount > seen.holders.size())
            line(QT_TRANSLATE_NOOP("lockscope::Cli", "holders"), QString::number(seen.holderCount));
    } else if (seen.hasToken) {
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "token"), displayText(seen.token));
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "fingerprint"), u'#' + tokenFingerprint(seen.token));
    } else if (!seen.held) {
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "holder"), Cli::tr("the lock is not held at this time"));
    } else if (seen.type == "string") {
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "value"),
            Cli::tr("no token (%1 bytes)", nullptr, pluralCount(seen.valueBytes)).arg(seen.valueBytes));
    } else if (seen.elements > 0) { // 0: of a type that is not known here, or too long to be read
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "value"),
            Cli::tr("no token (%1 elements)", nullptr, pluralCount(seen.elements)).arg(seen.elements));
    }
    return text;
}

/// The key's sheet, with the past that one read cannot see.
struct ShownFacts {
    FactSheet sheet {};
    QString earlierClients {};
};

ShownFacts shownFactsOf(Session& session, const ReleaseImpact& impact)
{
    const LockPlace place(impact.seen.database, impact.seen.key);
    const std::shared_ptr<const Recall> recall
        = session.recall({ .extent = RecallQuery::Extent::Everything }, defaultRecallPeriod);
    const LockHistory history = recordedHistoryOf(
        recall->recording, place, QDateTime::currentMSecsSinceEpoch() - notedPeriod.count(), recall->lineage);

    FactSheet sheet = factSheetOf(factSourcesOf(impact));
    const RememberedFacts past = rememberedFactsOf(sheet, history, recall->problems);
    sheet.lastHolds = past.lastHolds;
    return { sheet, rememberedClientsText(past) };
}

QString placeLookText(const LockInspection& seen)
{
    return lookLine(QT_TRANSLATE_NOOP("lockscope::Cli", "key"), displayText(seen.key))
        + lookLine(QT_TRANSLATE_NOOP("lockscope::Cli", "node"),
            seen.node + QStringLiteral(" db ") + QString::number(seen.database));
}

QString pastLookText(const ShownFacts& facts)
{
    const QString endings = factText(facts.sheet, FactPart::Endings);
    return lookLine(QT_TRANSLATE_NOOP("lockscope::Cli", "clients"), facts.earlierClients)
        + lookLine(QT_TRANSLATE_NOOP("lockscope::Cli", "endings"),
            endings.isEmpty() ? Cli::tr("unknown: none was recorded") : endings);
}

QString freeKeyText(const LockInspection& seen, const ShownFacts& facts)
{
    return placeLookText(seen)
        + lookLine(QT_TRANSLATE_NOOP("lockscope::Cli", "stored"), factText(facts.sheet, FactPart::Stored))
        + pastLookText(facts);
}

QString lookText(
    const ReleaseImpact& impact, const ShownFacts& facts, std::optional<KeyMark> mark, const Invocation& invocation)
{
    const LockInspection& seen = impact.seen;
    QString text = placeLookText(seen);
    const auto line = [&text](const char* name, const QString& value) { text += lookLine(name, value); };
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "state"), seen.noLock.isEmpty() ? looksStateText(seen) : seen.noLock);
    for (const NodeLook& node : seen.nodes)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "vote"), nodeLookText(node));
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "type"), QString::fromUtf8(seen.type));
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "stored"), factText(facts.sheet, FactPart::Stored));
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "family"), FamilyRegistry::instance().name(seen.family));
    if (seen.family != FamilyId::None)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "confidence"),
            QString::number(double(seen.confidence), 'f', 2) + QStringLiteral(": ") + seen.rule);
    if (mark)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "verdict"),
            mark == KeyMark::Lock ? Cli::tr("lock: marked manually") : Cli::tr("not a lock: marked manually"));
    else if (verdictAt(seen.confidence) != Verdict::Lock)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "verdict"),
            seen.family == FamilyId::None ? Cli::tr("not a lock: no evidence found")
                                          : Cli::tr("possible lock: listed only with --possible"));
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "doubt"), seen.doubt);
    if (seen.mode != LockMode::Exclusive)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "mode"), lockModeName(seen.mode));
    text += holdersLookText(seen);
    if (seen.freePermits)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "free"), QString::number(*seen.freePermits));
    for (const OwnerHint& hint : seen.owner)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "owner"),
            QString::fromUtf8(hint.name) + QLatin1Char(' ') + displayText(hint.value.toUtf8()));
    if (seen.held && seen.heldMs >= 0)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "held for"),
            holdAgeText({ Milliseconds(seen.heldMs), seen.heldBound }, durationText));
    const ImpactLines verdict = impactLines(impact);
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "problem"), verdict.problem.text);
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "client"), verdict.client.text);
    if (seen.held && (seen.family != FamilyId::None || !verdict.client.text.isEmpty()))
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "alive?"), verdict.alive.text);
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "remaining"),
        seen.ttlMs < 0 ? Cli::tr("no TTL: the lock will never expire") : durationText(Milliseconds(seen.ttlMs)));
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "lease"), factText(facts.sheet, FactPart::Lease));
    if (seen.idleSeconds >= 0)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "idle"), durationText(std::chrono::seconds(seen.idleSeconds)));
    if (seen.fence)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "fence"), QString::number(*seen.fence));
    if (seen.waiters <= 0 && assess(assessedRecordOf(impact)).isContended)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "waiters"), verdict.waiting.text);
    else if (seen.family != FamilyId::None)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "waiters"), waitersText(seen));
    for (const QByteArray& key : seen.together)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "together"), displayText(key));
    for (const AuxiliaryFound& found : seen.auxiliary)
        line(QT_TRANSLATE_NOOP("lockscope::Cli", "beside"), auxiliaryText(found));
    text += pastLookText(facts);
    line(QT_TRANSLATE_NOOP("lockscope::Cli", "next"), nextStepText(impact, mark, invocation));
    return text;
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
    IncidentFacts facts { impact, link.servers.isEmpty() ? QString() : link.text(), 0, *acts,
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

    const ShownFacts facts = shownFactsOf(session, impact);
    if (invocation().json)
        session.write(freeKeyToJson(facts.sheet) + '\n');
    else
        session.writeReport(freeKeyText(impact.seen, facts).toUtf8());

    if (!invocation().isKeyExact)
        noteNameMatches(session, impact.seen.key);
    return fail(ErrorKind::NoSuchKey, displayText(impact.seen.key));
}

Result<int> ShowCommand::run(Session& session)
{
    invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    if (const Status found = findTypedKey(session); !found)
        return fail(found.error());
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

    const ShownFacts facts = shownFactsOf(session, *impact);
    if (invocation().json) {
        session.write(inspectionToJson(impact->seen, impact->known, &facts.sheet) + '\n');
        return 0;
    }
    const QString server = MarkFile::serverName(invocation().deployment.specs);
    const std::optional<KeyMark> mark = MarkFile().markOf(server, impact->seen);
    session.writeReport(lookText(*impact, facts, mark, invocation()).toUtf8());
    return 0;
}

} // namespace

CommandPointer makeShowCommand() { return std::make_unique<ShowCommand>(); }

} // namespace lockscope::cli
