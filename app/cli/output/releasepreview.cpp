// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/releasepreview.h"

#include "assessment/card/cardsentences.h"
#include "assessment/holdage.h"
#include "assessment/holdertext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/output/cardblock.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "cli/output/memberlines.h"
#include "cli/output/releaseplan.h"
#include "cli/output/texttable.h"
#include "problemlines/releaseadvice.h"
#include "reports/cautiontext.h"
#include "reports/impactcard.h"
#include "reports/releasewarnings.h"

#include <QMap>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int previewValueColumn = 12;
constexpr qsizetype mostPreviewedKeys = 10;

using LocksByText = QMap<QString, QList<qsizetype>>;

bool fitsPreviewRow(const QString& text, const TerminalStyle& style)
{
    return style.width <= previewValueColumn || previewValueColumn + cellWidth(text) < style.width;
}

/// One line, which is cut instead of wrapped. Empty without a text.
QString previewRow(const QString& label, const QString& text, const TerminalStyle& style, CardTone tone = {})
{
    if (text.isEmpty())
        return {};
    const QString value = fitsPreviewRow(text, style) ? text : fitted(text, style.width - previewValueColumn - 1);
    return paintedInTone(fitted(u"  " + label, previewValueColumn) + value, tone, style) + u'\n';
}

QString previewParagraph(const QString& text, const TerminalStyle& style, int indent = 0)
{
    return text.isEmpty() ? QString() : hangingLines({}, text, indent, style.width);
}

QString previewWarning(const QString& text, const TerminalStyle& style)
{
    return style.painted(Cli::tr("Warning: %1").arg(text), Tone::Warning) + u'\n';
}

QString joinedPreviewParts(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u" \u00b7 ");
}

bool isKnownFact(const CardValue& value) { return !value.text.isEmpty() && value.certainty != ValueCertainty::Unknown; }

/// The key, the action, and the masters of a Redlock on which it takes effect.
QString previewHeading(const ReleaseReview& review)
{
    const ReleaseCandidate& candidate = review.at(0);
    const ForceReleaseResult expected = review.expectedOutcomesAt(0).constFirst();
    const QString heading = Cli::tr("%1: %2").arg(reviewedKeysText(review, { 0 }, 1), plannedText(expected, false));
    const QList<NodeForecast> nodes = forecastNodes(candidate.found.nodes, expected.target);
    if (nodes.isEmpty())
        return heading;
    const auto affected = std::ranges::count(nodes, expected.outcome, &NodeForecast::outcome);
    return Cli::tr("%1 on %2 of %3 masters").arg(heading).arg(affected).arg(nodes.size());
}

/// Empty for a lock without a problem.
QString previewedProblem(const ReleaseCandidate& candidate, const LockCard& card)
{
    if (const std::optional<QByteArray> partner = deadlockPartnerOf(verdictOfCandidate(candidate), candidate.seen.key))
        return Cli::tr("%1 with %2").arg(card.verdict, displayText(*partner));
    return card.tone == CardTone::Plain ? QString() : cardVerdictText(card);
}

/// The card of a lock with several holders does not say which of them are selected.
QString previewedHolderName(const ReleaseReview& review, const LockCard& card)
{
    const QByteArrayList selected = review.holdersAt(0);
    QStringList tokens;
    for (const QByteArray& token : selected.mid(0, mostPreviewedKeys))
        tokens += displayText(token);

    if (const qsizetype holders = selected.size() + review.keptHoldersAt(0); holders > 1)
        return Cli::tr("%1 of %2 holders: %3").arg(selected.size()).arg(holders).arg(tokens.join(u", "));
    const CardValue& holder = card.fact(CardFact::Holder);
    if (isKnownFact(holder))
        return holder.text;
    return tokens.value(0).isEmpty() ? Cli::tr("unknown") : Cli::tr("unknown, with token %1").arg(tokens.first());
}

/// The state has a line of its own if a long name would push it out.
QString previewedHolderRows(const ReleaseReview& review, const ImpactCard& described, const TerminalStyle& style)
{
    const QString label = cardFactLabel(CardFact::Holder);
    const QString name = previewedHolderName(review, described.card);
    const QString state = described.card.fact(CardFact::Holder).remark();
    const CardTone tone = described.isHolderAlive ? CardTone::Warning : CardTone::Plain;
    if (const QString both = joinedPreviewParts({ name, state }); fitsPreviewRow(both, style))
        return previewRow(label, both, style, tone);
    return previewRow(label, name, style, tone) + previewRow({}, state, style, tone);
}

QString previewedAgeRow(const ReleaseReview& review, const ImpactCard& described, const TerminalStyle& style)
{
    const LockInspection hold = describeHolder(review.at(0).found, review.targetsAt(0).constFirst().expectedToken);
    const QString ttl = hold.ttlMs < 0 ? Cli::tr("no TTL") : durationText(Milliseconds(hold.ttlMs));
    const CardValue& age = described.card.fact(CardFact::HeldFor);
    const FactSheet& sheet = described.sheet;
    const HoldAge shown = sheet.hold ? shownAgeOf(*sheet.hold, sheet.takenAt) : HoldAge();
    if (!isKnownFact(age) || !sheet.hold || !shown.isKnown() || shown.isLastUse)
        return previewRow(cardFactLabel(CardFact::Ttl), hold.ttlMs < 0 ? Cli::tr("none") : ttl, style);
    return previewRow(cardFactLabel(CardFact::HeldFor),
        joinedPreviewParts({ age.text, hold.ttlMs < 0 ? ttl : Cli::tr("TTL %1").arg(ttl) }), style);
}

QString previewOfLock(const ReleaseReview& review, const TerminalStyle& style)
{
    const ReleaseCandidate& candidate = review.at(0);
    const ImpactCard described
        = candidate.impact ? impactCard(*candidate.impact, { .disclosure = Disclosure::Tokens }) : ImpactCard();
    const LockCard& card = described.card;

    QString text = previewHeading(review) + u'\n';
    text += previewRow(Cli::tr("Problem"), previewedProblem(candidate, card), style, card.tone);
    text += candidate.members ? previewedMembersText(candidate) : previewedHolderRows(review, described, style);
    // The holders share one row, which cannot tell the dead ones from a live one.
    if (!candidate.members && candidate.found.hasMixedAges) {
        for (const QList<CardLine> lines = memberLines(candidate.found); const CardLine& line : lines)
            text += previewRow(line.label, line.text, style);
    }
    if (isKnownFact(card.fact(CardFact::Waiters)))
        text += previewRow(cardFactLabel(CardFact::Waiters), cardWaitersText(card), style);
    return text + previewedAgeRow(review, described, style);
}

/// Each of `locks` has the same number of selected holders.
QString previewOfHolder(
    const ReleaseReview& review, const HolderGroup& group, const QList<qsizetype>& locks, const TerminalStyle& style)
{
    const QString first = group.name.isEmpty() ? Cli::tr("Unknown holder") : displayText(group.name.toUtf8());
    const qsizetype holders = review.holdersAt(locks.constFirst()).size();
    const QString name
        = holders > 1 ? Cli::tr("%1 (one of %2 holders per lock)").arg(first, QString::number(holders)) : first;
    const QString count = Cli::tr("%n locks", nullptr, pluralCount(locks.size()));
    const QString state = group.state == Liveness::Unknown ? QString() : livenessWord(group.state);
    const QString row = Cli::tr("%1: %2").arg(name, joinedPreviewParts({ count, state, group.evidence }));

    const CardTone tone = group.state == Liveness::Alive ? CardTone::Warning : CardTone::Plain;
    return paintedInTone(previewParagraph(row, style, 2).chopped(1), tone, style) + u'\n'
        + previewParagraph(reviewedKeysText(review, locks, mostPreviewedKeys), style, 4);
}

QString previewOfBatch(const ReleaseReview& review, const TerminalStyle& style)
{
    ReleaseReview grouped = review; // grouping also unchecks locks, which only the window offers to undo
    grouped.groupByHolder();

    LocksByText skipped;
    QString holders;
    for (const HolderGroup& group : grouped.holders().groups()) {
        QMap<qsizetype, QList<qsizetype>> sentByHolderCount;
        for (const qsizetype index : group.locks) {
            if (review.forecast(index).isSent())
                sentByHolderCount[std::max<qsizetype>(review.holdersAt(index).size(), 1)] += index;
            else
                skipped[plannedText(review.expectedOutcomesAt(index).constFirst(), hasWrongToken(review.at(index)))]
                    += index;
        }
        for (const QList<qsizetype>& sent : std::as_const(sentByHolderCount))
            holders += previewOfHolder(review, group, sent, style);
    }

    QString text = Cli::tr("Selected locks, by holder:") + u'\n' + holders;
    for (auto reason = skipped.cbegin(); reason != skipped.cend(); ++reason) {
        const QString keys = reviewedKeysText(review, *reason, mostPreviewedKeys);
        text += previewParagraph(Cli::tr("%1: %2").arg(keys, reason.key()), style);
    }
    return text;
}

/// For a release, how a holder of this library reacts, which includes whether the lock can return.
QString previewedEffectOf(const ReleaseCandidate& candidate, LockAct act)
{
    if (act != LockAct::Release)
        return actExplanation(candidate.family(), act);

    ReleaseImpact read;
    read.seen = candidate.found;
    const QString reaction = impactLines(read).afterwards.text;
    return reaction.isEmpty() ? Cli::tr("The holder is not notified and keeps running.")
                              : Cli::tr("Afterwards, %1.").arg(reaction);
}

/// Once for each library.
QString previewedEffects(const ReleaseReview& review, const TerminalStyle& style)
{
    QList<FamilyId> families;
    QStringList effects;
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (families.contains(review.at(i).family()) || !review.forecast(i).isSent())
            continue;
        families += review.at(i).family();
        effects += previewParagraph(previewedEffectOf(review.at(i), review.act().act), style);
    }
    effects.removeDuplicates();
    return effects.join(QString());
}

/// Empty for other actions than a release.
QString previewedAdvice(const ReleaseReview& review, bool isWarned)
{
    if (review.act().act != LockAct::Release)
        return {};

    std::vector<SharedLock> records; // own what `holds` points to
    std::vector<AdvisedHold> holds;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& candidate = review.at(i);
        if (!review.forecast(i).isSent())
            continue;
        const SharedLock& read
            = records.emplace_back(candidate.impact ? impactCard(*candidate.impact, {}).sheet.hold : SharedLock());
        holds.push_back({ read ? &*read : &candidate.seen, verdictOfCandidate(candidate) });
        isWarned = isWarned || hasCautionOrCounter(review, i);
    }
    return releaseAdvice(holds, review.count() > 1, isWarned);
}

} // namespace

QByteArray previewText(const ReleaseReview& review, const CounterNote& counters, const TerminalStyle& style)
{
    const QStringList warnings = releaseWarnings(review);
    QString text = review.count() == 1 ? previewOfLock(review, style) : previewOfBatch(review, style);
    text += previewedEffects(review, style);
    text += previewParagraph(previewedAdvice(review, !warnings.isEmpty()), style);

    for (const QString& warning : warnings)
        text += previewWarning(warning, style);
    if (!counters.text.isEmpty())
        text += style.painted(counters.text, counters.isWarning ? Tone::Warning : Tone::Plain) + u'\n';
    return text.toUtf8();
}

QByteArray changedHoldsText(
    const ReleaseReview& review, const QList<qsizetype>& indexes, bool coversSelection, const TerminalStyle& style)
{
    LocksByText events;
    QList<qsizetype> lasting;
    for (const qsizetype index : indexes) {
        if (const std::optional<Error> write = review.unconfirmedWriteAt(index))
            events[write->detail] += index;
        if (review.keepsBeingWritten(index))
            lasting += index;
    }

    QString text;
    for (auto event = events.cbegin(); event != events.cend(); ++event)
        text += Cli::tr("%1: %2").arg(reviewedKeysText(review, *event, mostPreviewedKeys), event.key()) + u'\n';
    if (coversSelection) {
        const QString warning = Cli::tr("Lockscope cannot tell further renewals from new holds, so your answer also "
                                        "covers all later writes to any of the selected locks.");
        text += previewWarning(warning, style);
    } else if (!lasting.isEmpty()) {
        const QString warning = Cli::tr("%1: Lockscope cannot tell further renewals from new holds, so your answer "
                                        "also covers whatever these holders write to the selected locks from now on.");
        text += previewWarning(warning.arg(reviewedKeysText(review, lasting, mostPreviewedKeys)), style);
    }
    return text.toUtf8();
}

} // namespace lockscope::cli
