// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/releaseplan.h"
#include "cli/output/clitext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "base/text/plural.h"
#include "cli/output/cardblock.h"
#include "cli/output/locktext.h"
#include "cli/output/memberlines.h"
#include "cli/output/releaseimpact.h"
#include "cli/output/texttable.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "operations/model/actanswer.h"
#include "operations/release/acttext.h"
#include "operations/release/releasechallenge.h"
#include "problemlines/releaseadvice.h"
#include "reports/actshell.h"
#include "reports/cautiontext.h"
#include "reports/coveragejson.h"
#include "reports/lockjson.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace lockscope::cli {

namespace {

constexpr int refusedStatus = 3;

/// `isWrongToken`: the lock did not have the given token when it was first read, so no change was seen.
QString outcomeText(ReleaseOutcome outcome, bool isWrongToken)
{
    switch (outcome) {
    case ReleaseOutcome::Released:
        return Cli::tr("released");
    case ReleaseOutcome::Done:
        return Cli::tr("done");
    case ReleaseOutcome::Unneeded:
        return Cli::tr("no change needed: the lock already has a suitable TTL");
    case ReleaseOutcome::NotSent:
        return Cli::tr("not sent: the batch was stopped before it reached this lock");
    case ReleaseOutcome::AlreadyGone:
        return Cli::tr("already gone");
    case ReleaseOutcome::HolderChanged:
        return isWrongToken ? Cli::tr("not released: the token does not match")
                            : Cli::tr("not released: the holder has changed");
    case ReleaseOutcome::Refused:
        return Cli::tr("nothing was done");
    case ReleaseOutcome::OutcomeUnknown:
        break;
    }
    return Cli::tr("outcome unknown; the action was not retried");
}

/// Whether the lock still has the selected holder, but perhaps another hold. The error then says what has happened.
bool hasSameHolderAsSelected(const ForceReleaseResult& result)
{
    return result.outcome == ReleaseOutcome::HolderChanged && result.error
        && result.error->detail != newOwnerError().detail;
}

QString outcomeText(const ForceReleaseResult& result, bool isWrongToken)
{
    return hasSameHolderAsSelected(result) ? Cli::tr("not released") : outcomeText(result.outcome, isWrongToken);
}

QString restoredTtlText(qint64 ttlMs) { return ttlMs < 0 ? Cli::tr("no TTL") : durationText(Milliseconds(ttlMs)); }

/// `would_release`, `would_shorten`…, or the outcome that is known already.
QString plannedName(LockAct act, ReleaseOutcome expected)
{
    if (expected != ReleaseOutcome::Released && expected != ReleaseOutcome::Done)
        return releaseOutcomeName(expected);
    return QStringLiteral("would_") + QString(lockActName(act)).replace(QLatin1Char('-'), QLatin1Char('_'));
}

void writeTokenOrNull(JsonWriter& json, bool hasToken, const QByteArray& token)
{
    if (hasToken)
        return json.bytes("token", token);
    json.field("token", std::nullopt);
}

/// Of independent masters: what each one has, and what would become of it there.
void writeForecasts(JsonWriter& json, const LockInspection& found, const ForceReleaseTarget& target)
{
    if (found.nodes.isEmpty())
        return;
    json.objects("nodes", forecastNodes(found.nodes, target), [&](const NodeForecast& node) {
        json.field("node", node.look.node);
        writeTokenOrNull(json, node.look.exists && node.look.hasToken, node.look.token);
        json.field("ttl_ms", node.look.ttlMs >= 0 ? std::optional(node.look.ttlMs) : std::nullopt);
        json.field("outcome", plannedName(target.act, node.outcome));
        json.field("error", node.look.error ? std::optional(errorMessage(*node.look.error)) : std::nullopt);
    });
}

/// The other selected holders, one on each line, and how many holders are not selected.
QString otherHoldersText(const QList<ForceReleaseResult>& expected, qsizetype kept)
{
    constexpr qsizetype mostHolders = 20;
    QString text;
    for (const ForceReleaseResult& holder : expected.mid(1, mostHolders)) {
        text += holder.target.key == expected.first().target.key
            ? Cli::tr("  and holder %1").arg(displayText(holder.target.expectedToken))
            : Cli::tr("  and key %1, which has the same token and expiry time").arg(displayText(holder.target.key));
        if (holder.outcome != expected.first().outcome)
            text += QStringLiteral(": ") + plannedText(holder, false);
        text += QLatin1Char('\n');
    }
    if (expected.size() > mostHolders + 1)
        text += Cli::tr("  and %1 more holders").arg(expected.size() - mostHolders - 1) + QLatin1Char('\n');
    if (kept > 0)
        text += Cli::tr("  other holders that will keep the lock: %1").arg(kept) + QLatin1Char('\n');
    return text;
}

QString lockLine(const ReleaseCandidate& candidate, const ForceReleaseResult& expected)
{
    const LockInspection found = describeHolder(candidate.found, expected.target.expectedToken);
    const QString holder = found.hasToken ? displayText(found.token) : QStringLiteral("-");
    const QString left = !found.exists ? QStringLiteral("-")
        : found.ttlMs < 0              ? Cli::tr("no TTL")
                                       : durationText(Milliseconds(found.ttlMs));
    return Cli::tr("%1: %2 (holder: %3, TTL: %4)")
               .arg(displayText(candidate.seen.key), plannedText(expected, hasWrongToken(candidate)),
                   found.owner.isEmpty() ? holder : QString(holder + u' ' + ownerHintsText(found.owner)), left)
        + QLatin1Char('\n');
}

/// `described` is empty if the plan shows no card of this lock.
QString plannedLockText(
    const ReleaseCandidate& candidate, const std::optional<ImpactCard>& described, const ForceReleaseResult& expected)
{
    const bool doesCardNameHolder = described && !described->card.fact(CardFact::Token).text.isEmpty();
    if (!doesCardNameHolder)
        return lockLine(candidate, expected);
    return Cli::tr("%1: %2").arg(displayText(candidate.seen.key), plannedText(expected, hasWrongToken(candidate)))
        + u'\n';
}

/// What stands in the way of the action, and how it is done.
QString plannedActText(const ReleaseImpact& impact, const ForceReleaseTarget& target, PlanDetail detail, int width)
{
    QString text;
    if (const QString missing = missingRightsText(impact, target.act); !missing.isEmpty())
        text += QStringLiteral("  %1\n").arg(missing);
    if (detail != PlanDetail::Brief)
        text += hangingLines({}, actExplanation(target.family, target.act), 2, width);
    if (detail == PlanDetail::Commands)
        text += actShellCommand(target, impact.seen.node) + QLatin1Char('\n');
    return text;
}

/// The output of --yes often ends up in a log, so it does not list the members.
QString plannedMembersText(const ReleaseCandidate& candidate, const ForceReleaseResult& expected, PlanDetail detail)
{
    // The result that follows has the reason.
    if (detail == PlanDetail::Brief && expected.outcome != ReleaseOutcome::Released)
        return {};
    QString text = Cli::tr("%1: %2").arg(displayText(candidate.seen.key), plannedText(expected, false)) + u'\n';
    if (detail == PlanDetail::Brief || expected.outcome != ReleaseOutcome::Released)
        return text;
    text += previewedMembersText(candidate);
    if (detail == PlanDetail::Commands)
        text += actShellCommand(expected.target, candidate.found.node) + u'\n';
    return text;
}

/// What the preview of one lock says beyond the cells of its row.
QList<CardLine> plannedLockNotes(
    const ReleaseImpact& impact, const ImpactCard& described, const ForceReleaseTarget& target)
{
    const LockCard& card = described.card;
    QList<CardLine> notes { { Cli::tr("Verdict"), card.reason },
        { cardFactLabel(CardFact::Holder), card.fact(CardFact::Holder).remark(), false,
            described.isHolderAlive ? CardTone::Warning : CardTone::Plain },
        { cardFactLabel(CardFact::HeldFor), card.fact(CardFact::HeldFor).note } };
    notes += cardFactLines({ .warnings = card.warnings }) + cardEvidenceLines(card, CardDetail::Brief);
    for (const QList<ImpactLine> effects = impactLines(impact, target.act).all(); const ImpactLine& effect : effects)
        notes.append({ effect.subject, effect.text, false, effect.worrying ? CardTone::Warning : CardTone::Plain });
    notes += { { Cli::tr("Permissions"), missingRightsText(impact, target.act), false, CardTone::Critical },
        { Cli::tr("Method"), actExplanation(target.family, target.act) } };
    return notes;
}

/// Each distinct note once. A note that does not apply to every lock begins with the numbers of its rows.
QString sharedNotesText(const QList<QList<CardLine>>& notesByRow, const TerminalStyle& style)
{
    QList<CardLine> lines;
    QHash<QString, QStringList> rows;
    for (qsizetype i = 0; i < notesByRow.size(); ++i) {
        for (const CardLine& note : notesByRow.at(i)) {
            if (!note.text.isEmpty() && !rows.contains(note.text))
                lines += note;
            rows[note.text] += QString::number(i + 1);
        }
    }

    for (CardLine& line : lines) {
        if (const QStringList numbers = rows.value(line.text); numbers.size() < notesByRow.size())
            line.text = QStringLiteral("[%1] %2").arg(numbers.join(u", "), line.text);
    }
    return cardBlockText(lines, style);
}

void addPlannedRow(
    TextTable& table, const ReleaseReview& review, qsizetype index, const LockCard& card, const TerminalStyle& style)
{
    const int longestToken = style.width > 0 ? 20 : 0;
    const ReleaseCandidate& candidate = review.at(index);
    const QList<ForceReleaseResult> expected = review.expectedOutcomesAt(index);
    const LockInspection found = describeHolder(candidate.found, expected.first().target.expectedToken);

    // The card of a lock with several holders does not name the selected one.
    const CardValue& holder = card.fact(CardFact::Holder);
    const bool isNamed = holder.certainty != ValueCertainty::Unknown && !card.fact(CardFact::Token).text.isEmpty();
    const CardValue& held = card.fact(CardFact::HeldFor);
    const QString database
        = candidate.namesDatabase ? QStringLiteral(" (db %1)").arg(candidate.seen.database) : QString();

    const qsizetype kept = review.forecast(index).isSent() ? review.keptHoldersAt(index) : 0;
    QStringList details = otherHoldersText(expected, kept).split(u'\n', Qt::SkipEmptyParts);
    for (const NodeForecast& node : forecastNodes(candidate.found.nodes, expected.first().target))
        details += nodeForecastText(node);
    table.add({ QString::number(index + 1), displayText(candidate.seen.key) + database, card.verdict,
                  isNamed ? holder.text : displayText(found.token, longestToken), card.fact(CardFact::Waiters).text,
                  held.rowText.isEmpty() ? held.text : held.rowText,
                  found.exists ? restoredTtlText(found.ttlMs) : QString() },
        Tone::Plain, details);
}

/// The preview of several locks.
QByteArray planTableText(const ReleaseReview& review, const TerminalStyle& style, bool withTitles)
{
    const TextTable::Row titles { QStringLiteral("#"), Cli::tr("KEY"), Cli::tr("VERDICT"), Cli::tr("HOLDER"),
        Cli::tr("WAITERS"), columnTitle(LockColumn::Held, style.isTerminal), Cli::tr("TTL") };
    QByteArray rows;
    TextTable table(std::vector<TextTable::Column>(titles.size()), [&rows](const QByteArray& piece) { rows += piece; });
    table.foldTo(style, { 3 }); // the holder
    if (withTitles)
        table.add(titles, Tone::Heading);

    QList<QList<CardLine>> notes;
    std::vector<ImpactCard> cards(size_t(review.count()));
    std::vector<AdvisedHold> released;
    bool isWarned = false;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& candidate = review.at(i);
        const ForceReleaseResult expected = review.expectedOutcomesAt(i).constFirst();
        ImpactCard& described = cards[size_t(i)];
        notes.append(QList<CardLine> { { Cli::tr("Action"), plannedText(expected, hasWrongToken(candidate)) } });
        if (candidate.found.exists && candidate.impact) {
            described = impactCard(*candidate.impact, { .disclosure = Disclosure::Tokens });
            notes.last() += plannedLockNotes(*candidate.impact, described, expected.target);
        }
        addPlannedRow(table, review, i, described.card, style);

        isWarned = isWarned || hasCautionOrCounter(review, i)
            || std::ranges::count(notes.constLast(), CardTone::Warning, &CardLine::tone) > 0;
        if (described.sheet.hold && review.act().act == LockAct::Release && review.forecast(i).isSent())
            released.push_back({ &*described.sheet.hold, verdictOfCandidate(candidate) });
    }
    table.flush();

    const QString advice
        = released.empty() ? QString() : hangingLines({}, releaseAdvice(released, true, isWarned), 2, style.width);
    return rows + '\n' + QString(sharedNotesText(notes, style) + advice).toUtf8();
}

QString afterwardsText(const LockInspection& seen)
{
    if (!seen.exists)
        return Cli::tr("the lock is now gone");
    if (!seen.hasToken)
        return Cli::tr("the lock is now held");
    return Cli::tr("the lock is now held with token %1").arg(displayText(seen.token));
}

void writeCounters(JsonWriter& json, const ReleaseReview& review, qsizetype index)
{
    const ResourceCounters found = review.counters().value_or(ResourceCounters { .isComplete = false });
    const ResourceCounters::Values counters = found.byLock.value(index);
    json.beginArray("counters");
    for (auto counter = counters.cbegin(); counter != counters.cend(); ++counter) {
        json.beginObject();
        json.bytes("key", counter.key());
        json.field("value", counter.value());
        json.endObject();
    }
    json.endArray();
    json.field("counters_complete", found.isComplete);
}

void writeTarget(JsonWriter& json, const ReleaseReview& review, qsizetype index, const ForceReleaseResult& expected)
{
    const ForceReleaseTarget& target = expected.target;
    const LockInspection found = describeHolder(review.at(index).found, target.expectedToken);
    json.beginObject();
    json.bytes("key", target.key);
    json.field("family", FamilyRegistry::instance().name(target.family));
    writeTokenOrNull(json, found.hasToken, found.token);
    json.field("ttl_ms", found.ttlMs >= 0 ? std::optional(found.ttlMs) : std::nullopt);
    json.field("outcome", plannedName(target.act, expected.outcome));
    json.field("act", lockActName(target.act));
    json.fieldOrNull("reason", expected.error ? errorMessage(*expected.error) : QString());
    json.fieldOrNull("doubt", review.cautionAt(index, ReleaseCaution::MayBeNoLock));
    json.fieldOrNull("no_way_back", review.cautionAt(index, ReleaseCaution::NoWayBack));
    json.field("new_ttl_ms", needsTtl(target.act) && target.ttlMs >= 0 ? std::optional(target.ttlMs) : std::nullopt);
    json.array("warnings", review.warningsAt(index));
    writeCounters(json, review, index);
    writeForecasts(json, found, target);
    if (found.exists && review.at(index).impact)
        writeImpactJson(json, *review.at(index).impact, target);
    json.endObject();
}

QString undoCommand(const ForceReleaseResult& result, const CommandTarget& target)
{
    const int database = result.target.place.database;
    return SuggestedCommand("restore")
        .argument(QByteArray::number(result.auditId))
        .database(database < 0 ? target.database : database)
        .text(target);
}

QString restoreOutcomeText(const RestoreResult& result)
{
    switch (result.outcome) {
    case RestoreOutcome::Restored:
        if (result.ttlMs < 0)
            return Cli::tr("restored; no TTL");
        return Cli::tr("restored; remaining %1").arg(restoredTtlText(result.ttlMs));
    case RestoreOutcome::Possible:
        return Cli::tr("to be restored on %1 (database %2); remaining time: %3")
            .arg(result.server, QString::number(result.database), restoredTtlText(result.ttlMs));
    case RestoreOutcome::KeyExists:
        if (result.isTtlChange)
            return Cli::tr("not restored: the lock has been renewed, released or reacquired since its TTL was changed");
        if (result.isOneHolder)
            return Cli::tr("not restored: the lock has been acquired again since it was released");
        return Cli::tr("left alone: the key exists and has a holder");
    case RestoreOutcome::Expired:
        return Cli::tr("left alone: the lock would already have expired");
    case RestoreOutcome::Refused:
        if (std::ranges::count(result.nodes, RestoreOutcome::Restored, &NodeRestore::outcome) > 0)
            return Cli::tr("restored on too few masters");
        return Cli::tr("nothing was done");
    case RestoreOutcome::OutcomeUnknown:
        break;
    }
    return Cli::tr("outcome unknown; the action was not retried");
}

QString challengePrompt(const TerminalChallenge& challenge, const QList<ForceReleaseTarget>& targets)
{
    switch (challenge.kind) {
    case TerminalChallenge::Kind::Fingerprint:
        return Cli::tr("Type the last four characters of the fingerprint %1: ").arg(confirmationFingerprint(targets));
    case TerminalChallenge::Kind::Count:
        return Cli::tr("Type %1 to confirm: ").arg(QString::fromLatin1(challenge.answer));
    case TerminalChallenge::Kind::Yes:
        break;
    }
    return Cli::tr("Type yes: ");
}

void writeLeftOutCounts(JsonWriter& json, const ReleaseSelection& selection)
{
    json.field("possible", selection.possibleCount() + selection.onlyByNameCount());
    json.field("only_by_name_count", selection.onlyByNameCount());
}

} // namespace

QString plannedText(const ForceReleaseResult& expected, bool isWrongToken)
{
    switch (expected.outcome) {
    case ReleaseOutcome::Released:
        return Cli::tr("to be released");
    case ReleaseOutcome::Done:
        return actEffect(expected.target.act, expected.target.ttlMs);
    case ReleaseOutcome::Refused:
        return Cli::tr("left alone: %1").arg(expected.error ? errorMessage(*expected.error) : QString());
    default:
        return expected.error ? outcomeText(expected, isWrongToken) + QStringLiteral(": ") + expected.error->detail
                              : outcomeText(expected.outcome, isWrongToken);
    }
}

QByteArray planText(const ReleaseReview& review, PlanDetail detail, const TerminalStyle& style, bool withTitles)
{
    if (review.count() == 0)
        return Cli::tr("no lock matches").toUtf8() + '\n';
    if (review.count() > 1 && detail == PlanDetail::Whole)
        return planTableText(review, style, withTitles);

    QString text;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& candidate = review.at(i);
        const QList<ForceReleaseResult> expected = review.expectedOutcomesAt(i);
        if (candidate.members) {
            text += plannedMembersText(candidate, expected.first(), detail);
            continue;
        }
        const ForceReleaseTarget& target = expected.first().target;
        const qsizetype kept = review.forecast(i).isSent() ? review.keptHoldersAt(i) : 0;
        const bool wasWeighed = candidate.found.exists && candidate.impact;
        std::optional<ImpactCard> described;
        if (wasWeighed && detail != PlanDetail::Brief)
            described = impactCard(*candidate.impact, { .disclosure = Disclosure::Tokens });

        text += plannedLockText(candidate, described, expected.first()) + otherHoldersText(expected, kept);
        for (const NodeForecast& node : forecastNodes(candidate.found.nodes, target))
            text += QStringLiteral("  ") + nodeForecastText(node) + QLatin1Char('\n');
        if (described)
            text += impactText(review, i, *described, style);
        // The full preview has this among its lines.
        if (const QString others = multiLockText(candidate.found);
            !described && review.count() == 1 && !others.isEmpty())
            text += QStringLiteral("  %1\n").arg(others);
        if (wasWeighed)
            text += plannedActText(*candidate.impact, target, detail, style.width);
        for (const ForceReleaseResult& other : expected.mid(1, detail == PlanDetail::Commands ? -1 : 0))
            text += actShellCommand(other.target, candidate.found.node) + QLatin1Char('\n');
    }
    return text.toUtf8();
}

QByteArray batchPlanText(const ReleaseReview& review)
{
    constexpr int longestToken = 20;
    QString text;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& candidate = review.at(i);
        const QList<ForceReleaseResult> expected = review.expectedOutcomesAt(i);
        const bool isSent = review.forecast(i).isSent();
        const LockInspection found = describeHolder(candidate.found, expected.first().target.expectedToken);
        QStringList parts { plannedText(expected.first(), hasWrongToken(candidate)) };
        if (isSent) {
            const QString owner = ownerText(found.owner);
            parts = { owner.isEmpty() ? displayText(found.token, longestToken) : displayText(owner.toUtf8()),
                restoredTtlText(found.ttlMs) };
        }
        if (candidate.namesDatabase)
            parts += QStringLiteral("db %1").arg(candidate.seen.database);
        text += displayText(candidate.seen.key) + QStringLiteral(": ") + parts.join(QStringLiteral("; "))
            + QLatin1Char('\n') + otherHoldersText(expected, isSent ? review.keptHoldersAt(i) : 0);
        if (!isSent || !candidate.impact || !candidate.impact->seen.exists)
            continue;

        const QList<ImpactLine> facts
            = QList { livenessLine(impactCard(*candidate.impact, {})) } + impactLines(*candidate.impact).all();
        for (const ImpactLine& fact : facts) {
            if (fact.worrying)
                text += QStringLiteral("  ! ") + fact.text + QLatin1Char('\n');
        }
    }
    return text.toUtf8();
}

QByteArray planJson(const ReleaseReview& review, const ReleaseSelection& selection)
{
    return jsonLine([&](JsonWriter& json) {
        json.field("dry_run", true);
        json.beginArray("targets");
        for (qsizetype i = 0; i < review.count(); ++i) {
            for (const ForceReleaseResult& expected : review.expectedOutcomesAt(i))
                writeTarget(json, review, i, expected);
        }
        json.endArray();
        writeLeftOutCounts(json, selection);
        writeCoverage(json, selection.coverage());
    });
}

QStringList cautionLines(const ReleaseReview& review)
{
    QStringList lines;
    for (const ReleaseCaution caution : releaseCautions) {
        for (qsizetype i = 0; i < review.count(); ++i) {
            if (const QString why = review.cautionAt(i, caution); !why.isEmpty())
                lines.append(displayText(review.at(i).seen.key) + QStringLiteral(": ") + cautionText(caution, { why }));
        }
    }
    return lines;
}

QStringList warningLines(const ReleaseReview& review, PlanDetail detail)
{
    QStringList lines;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& candidate = review.at(i);
        for (const QString& warning :
            candidate.impact&& detail != PlanDetail::Brief ? QStringList() : review.warningsAt(i))
            lines.append(displayText(candidate.seen.key) + QStringLiteral(": ") + warning);
    }
    return lines;
}

Confirmation confirmationOf(const ReleaseReview& review, Environment environment, PlanDetail shown)
{
    const QString act = actEffect(review.act().act, review.act().ttlMs);
    QString question = review.targetCount() == 1
        ? Cli::tr("%1: 1 lock. The holder is not notified and keeps running.").arg(act)
        : Cli::tr("%1: %2 locks. The holders are not notified and keep running.").arg(act).arg(review.targetCount());
    // A preview has already said what happens to the holders.
    if (review.targetCount() > 1 && shown != PlanDetail::Brief)
        question = Cli::tr("%1: %2 locks.").arg(act).arg(review.targetCount());
    if (review.count() == 1 && review.targetCount() == 1) {
        const QString key = displayText(review.at(0).seen.key);
        question = shown != PlanDetail::Brief && review.at(0).impact
            ? Cli::tr("%1: 1 lock (%2).").arg(act, key)
            : Cli::tr("%1: 1 lock (%2). The holder is not notified and keeps running.").arg(act, key);
    }
    const QList<ForceReleaseTarget> targets = review.targets();
    if (const MemberRelease members = targets.value(0).members)
        question
            += u' ' + Cli::tr("Members to remove: %1 of %2.").arg(members.selected.size()).arg(members.previewed->size);
    else if (std::ranges::any_of(targets, &ForceReleaseTarget::isOneOfSeveral))
        question += QLatin1Char(' ') + Cli::tr("Selected holders: %1.").arg(targets.size());
    else if (targets.size() > review.targetCount())
        question += QLatin1Char(' ') + Cli::tr("Selected keys: %1.").arg(targets.size());

    const TerminalChallenge challenge = TerminalChallenge::of(review, environment == Environment::Production);
    return { question + u' ' + challengePrompt(challenge, targets), challenge.answer };
}

QString writtenHoldsQuestion(const ReleaseReview& review, const QList<qsizetype>& indexes)
{
    QString text;
    for (const qsizetype index : indexes) {
        if (const std::optional<Error> write = review.unconfirmedWriteAt(index))
            text += Cli::tr("%1: %2").arg(displayText(review.at(index).seen.key), write->detail) + u'\n';
    }
    return text
        + (indexes.size() == 1
                ? Cli::tr("The holder may have begun another job. Continue anyway? Type yes: ")
                : Cli::tr("These holders may have begun other jobs. Include all their locks anyway? Type yes: "));
}

bool hasWrongToken(const ReleaseCandidate& candidate)
{
    return candidate.isTokenGiven && candidate.found.exists && !mayBeHeldWith(candidate.found, candidate.seen.token);
}

QByteArray resultsText(
    const QList<ForceReleaseResult>& results, const CommandTarget& target, const QByteArrayList& keysWithWrongToken)
{
    QString text;
    for (const ForceReleaseResult& result : results) {
        const bool isWrongToken = keysWithWrongToken.contains(result.target.key);
        text += displayText(result.target.key) + QStringLiteral(": ") + outcomeText(result, isWrongToken);
        if (result.target.isOneOfSeveral && !result.target.expectedToken.isEmpty())
            text += QStringLiteral("; ") + Cli::tr("selected holder %1").arg(displayText(result.target.expectedToken));
        else if (result.outcome == ReleaseOutcome::HolderChanged && !hasSameHolderAsSelected(result))
            text += QStringLiteral(" (") + displayText(result.token) + QLatin1Char(')');
        if (result.mayBeTakenOver() && result.outcome != ReleaseOutcome::Done)
            text += QStringLiteral(" (")
                + Cli::tr("the lock may now have your token %1").arg(displayText(result.target.newToken))
                + QLatin1Char(')');
        else if (result.mayBeTakenOver())
            text += QStringLiteral(" (") + displayText(result.target.newToken) + QLatin1Char(')');
        if (result.outcome == ReleaseOutcome::Done && needsTtl(result.target.act))
            text += QStringLiteral("; ") + Cli::tr("remaining %1").arg(restoredTtlText(result.target.ttlMs));
        if (result.error)
            text += QStringLiteral(": ")
                + (result.outcome == ReleaseOutcome::HolderChanged ? result.error->detail : errorNote(*result.error));
        for (const NodeRelease& node : result.nodes) {
            text += QStringLiteral("\n  ") + node.node + QStringLiteral(": ") + outcomeText(node.outcome, isWrongToken);
            if (node.error)
                text += QStringLiteral(": ") + errorMessage(*node.error);
        }
        for (const QByteArray& key : result.left)
            text += QStringLiteral("; ") + Cli::tr("left alone: %1").arg(displayText(key));
        if (!result.noWayBack.isEmpty())
            text += QStringLiteral("; ") + Cli::tr("the lock cannot be restored: %1").arg(result.noWayBack);
        if (result.next)
            text += QStringLiteral(". ") + nextHolderText(*result.next);
        if (result.afterwards)
            text += QStringLiteral("; ") + afterwardsText(*result.afterwards);
        if (result.canRestore && result.auditId > 0) {
            // The command ends the line, so that it can be copied whole.
            if (text.endsWith(u'.') || text.endsWith(u'\u3002'))
                text.chop(1);
            text += QStringLiteral("; ") + Cli::tr("to undo: %1").arg(undoCommand(result, target));
        }
        text += QLatin1Char('\n');
    }
    return text.toUtf8();
}

QByteArray nextHoldersText(const QList<ForceReleaseResult>& results)
{
    QString text;
    const auto addLine = [&text](const QString& subject, const NextHolder& next) {
        text += Cli::tr("%1: %2").arg(subject, nextHolderText(next)) + u'\n';
    };

    std::map<bool, QList<const ForceReleaseResult*>> leftFree; // by whether that is proven
    for (const ForceReleaseResult& result : results) {
        if (result.next && result.next->kind == NextHolder::Kind::Nobody)
            leftFree[result.next->isProven] += &result;
        else if (result.next)
            addLine(displayText(result.target.key), *result.next);
    }
    for (const auto& [isProven, locks] : leftFree) {
        const ForceReleaseResult& first = *locks.constFirst();
        addLine(locks.size() == 1 ? displayText(first.target.key)
                                  : Cli::tr("Each of %n locks", nullptr, pluralCount(locks.size())),
            *first.next);
    }
    return text.toUtf8();
}

QByteArray restoreText(const RestoreResult& result)
{
    QString text = displayText(result.key) + QStringLiteral(": ") + restoreOutcomeText(result);
    if (result.error)
        text += QStringLiteral(": ") + errorNote(*result.error);
    for (const NodeRestore& node : result.nodes) {
        text += QStringLiteral("\n  ") + node.node + QStringLiteral(": ") + restoreOutcomeName(node.outcome);
        if (node.error)
            text += QStringLiteral(": ") + errorMessage(*node.error);
    }
    if (result.afterwards)
        text += QStringLiteral("; ")
            + (result.afterwards->exists ? Cli::tr("the key now exists") : Cli::tr("the key does not exist"));
    if (!result.caution.isEmpty())
        text += QStringLiteral("\n  ") + result.caution;
    return text.toUtf8() + '\n';
}

QByteArray resultsJson(const QList<ForceReleaseResult>& results, const ReleaseSelection& selection)
{
    QByteArray text = "{\"results\":[";
    for (qsizetype i = 0; i < results.size(); ++i)
        text += (i > 0 ? "," : "") + releaseResultToJson(results.at(i));
    JsonWriter rest;
    rest.beginObject();
    writeLeftOutCounts(rest, selection);
    writeCoverage(rest, selection.coverage());
    rest.endObject();
    return text + "]," + rest.take().sliced(1) + '\n';
}

QString leftOutText(qsizetype possible)
{
    if (possible == 0)
        return {};
    return Cli::tr(
        "left out: %n matching keys that may not be locks (use --possible to include them)", nullptr, int(possible));
}

int statusOf(const QList<ForceReleaseResult>& results, const ReleaseSelection& selection)
{
    // Where all that was selected is doubtful, nothing was done of what was wanted.
    int status = (results.isEmpty() && selection.possibleCount() > 0) || !selection.coverage().isComplete() ? 1 : 0;
    for (const ForceReleaseResult& result : results) {
        const bool byServer = result.error && exitStatus(result.error->kind) == refusedStatus;
        if (result.outcome == ReleaseOutcome::Refused && byServer)
            return refusedStatus;
        const bool well = result.outcome == ReleaseOutcome::Released || result.outcome == ReleaseOutcome::Done
            || result.outcome == ReleaseOutcome::Unneeded;
        if (!well)
            status = 1;
    }
    return status;
}

} // namespace lockscope::cli
