// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/holdsteptext.h"

#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/cellwidth.h"
#include "locks/evidence/holdsteps.h"
#include "reports/diagnosis/wordwrap.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct HoldStepWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::HoldSteps)
};

struct StepOutcomeRow {
    const char* name;
    const char* text;
};

constexpr std::array<StepOutcomeRow, size_t(StepOutcome::Disappeared) + 1> stepOutcomeRows { {
    { "unknown", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "outcome unknown") },
    { "already_held", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "already held") },
    { "read", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "read") },
    { "refused", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "refused") },
    { "renewed", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "renewed") },
    { "set_ttl", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "set the TTL") },
    { "no_effect", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "had no effect") },
    { "failed", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "failed") },
    { "acquired", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "acquired") },
    { "written", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "wrote the key") },
    { "released", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "released") },
    { "deleted", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "released another's hold") },
    { "overwrote", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "overwrote the token") },
    { "expired", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "expired") },
    { "disappeared", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "disappeared by then") },
} };

constexpr std::array<StepOutcomeRow, size_t(StepDetail::UnseenToken) + 1> stepDetailRows { {
    { "", "" },
    { "flush", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "in a flush") },
    { "invalid_ttl", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "the server rejects its TTL") },
    { "wrong_type", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "the key has another type") },
    { "former_token", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "its hold had ended") },
    { "just_refused_token", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "right after its token was refused") },
    { "refused_token", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "token of an earlier refused attempt") },
    { "reused_token", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "reuses the token of a refused attempt") },
    { "unseen_token", QT_TRANSLATE_NOOP("lockscope::HoldSteps", "no traced attempt had this token") },
} };

constexpr std::array<const char*, size_t(HoldRenewal::Failed) + 1> holdRenewalNames { "", "never", "stopped",
    "failed" };

/// Null if there is none. It belongs to `sheet`.
const HoldExcerpt* shownExcerpt(const FactSheet* sheet, ShownHold shown)
{
    if (shown == ShownHold::None || !sheet || !sheet->activity || !sheet->activity->holds)
        return nullptr;

    // The hold that a finished trace saw last need not be the current one. A running trace lags by less than 1 s.
    const qint64 ageMs = sheet->takenAtMs - sheet->activity->untilMs;
    const bool predatesHold = ageMs >= 1000 && sheet->holder && sheet->holder->heldMs < ageMs;

    const HoldExcerpts& holds = *sheet->activity->holds;
    if (shown > ShownHold::Odd)
        return holds.faulty(shown).steps.isEmpty() ? nullptr : &holds.faulty(shown);
    if (shown == ShownHold::Odd && !holds.odd.steps.isEmpty())
        return &holds.odd;
    return holds.current.steps.isEmpty() || predatesHold ? nullptr : &holds.current;
}

QString stepTimeText(qint64 ms) { return u'+' + measuredLengthText(ms); }

/// Two connections of one name differ in their ports.
QString stepClientText(const HoldStep& step, const HoldExcerpt& excerpt)
{
    if (step.client.address.isEmpty())
        return {};

    const QString name = clientNameText(step.client, ClientDetail::Short);
    const bool isAmbiguous = std::ranges::any_of(excerpt.steps, [&](const HoldStep& other) {
        return other.client.address != step.client.address && !other.client.address.isEmpty()
            && clientNameText(other.client, ClientDetail::Short) == name;
    });
    const QByteArray& address = step.client.address;
    return isAmbiguous ? QString(name + u':' + QString::fromLatin1(address.mid(address.lastIndexOf(':') + 1))) : name;
}

/// `SET NX A`
QString stepCommandText(const HoldStep& step)
{
    return step.token == 0 ? step.command : QString(step.command + u' ' + QLatin1Char(step.token));
}

/// Whether the step replaces the TTL that its token has set before with a different one.
bool changesTtl(const HoldStep& step, const HoldExcerpt& excerpt)
{
    qint64 earlierMs = 0;
    for (const HoldStep* earlier = excerpt.steps.constData(); earlier != &step; ++earlier) {
        if (earlier->ttlMs > 0 && (earlier->token == step.token || step.token == 0))
            earlierMs = earlier->ttlMs;
    }
    const bool isRenewal = step.outcome == StepOutcome::Renewed || step.outcome == StepOutcome::SetTtl;
    return isRenewal && earlierMs > 0 && measuredLengthText(earlierMs) != measuredLengthText(step.ttlMs);
}

QString stepOutcomeText(const HoldStep& step, bool showsTtl, bool showsEnd)
{
    QString text = HoldStepWords::tr(stepOutcomeRows[size_t(step.outcome)].text);
    if (!step.isCertain)
        text = HoldStepWords::tr("probably %1").arg(text);
    if (step.count > 1)
        text = HoldStepWords::tr("%1 %2 times").arg(text, QString::number(step.count));
    if (showsTtl && step.ttlMs > 0)
        text = HoldStepWords::tr("%1, TTL %2").arg(text, measuredLengthText(step.ttlMs));
    if (showsEnd && step.count > 1 && stepTimeText(step.untilMs) != stepTimeText(step.atMs))
        text = HoldStepWords::tr("%1, until %2").arg(text, stepTimeText(step.untilMs));
    if (step.detail != StepDetail::None)
        text = HoldStepWords::tr("%1 (%2)").arg(text, HoldStepWords::tr(stepDetailRows[size_t(step.detail)].text));
    if (step.isOfSuccessor)
        text = HoldStepWords::tr("%1 (%2)").arg(text, HoldStepWords::tr("next holder"));
    return text;
}

/// Whether a step shows who held the lock before the trace.
bool showsEarlierHolder(const HoldExcerpt& excerpt)
{
    const auto first = std::ranges::find_if(excerpt.steps, [](const HoldStep& step) {
        return step.outcome == StepOutcome::Renewed || step.outcome >= StepOutcome::Acquired;
    });
    return first != excerpt.steps.end() && first->outcome == StepOutcome::Renewed;
}

QString alreadyHeldText(const HoldExcerpt& excerpt)
{
    if (!excerpt.possibleAcquirers || *excerpt.possibleAcquirers > 0)
        return HoldStepWords::tr("already held");
    return excerpt.askingAcquirers == 0
        ? HoldStepWords::tr("already held; no open connection can have acquired it")
        : HoldStepWords::tr("already held; apart from its waiters, no open connection can have acquired it");
}

HoldStepRow holdStepRow(const HoldStep& step, const HoldExcerpt& excerpt)
{
    if (step.outcome == StepOutcome::AlreadyHeld)
        return { .time = HoldStepWords::tr("before"), .outcome = alreadyHeldText(excerpt), .isBeforeTrace = true };

    HoldStepRow row { stepTimeText(step.atMs), stepClientText(step, excerpt), stepCommandText(step),
        stepOutcomeText(step, true, true), stepOutcomeText(step, changesTtl(step, excerpt), false) };
    if (step.hasOtherClients)
        row.client += QStringLiteral(", \u2026");
    if (step.hasSeveralTokens)
        row.command += QStringLiteral(" \u2026");
    if (step.isMistake || step.outcome == StepOutcome::Deleted)
        row.tone = CardTone::Critical;
    else if (step.outcome > StepOutcome::Released || step.outcome == StepOutcome::Failed
        || step.detail == StepDetail::InvalidTtl)
        row.tone = CardTone::Warning;
    return row;
}

/// The row before the acquisition. The earlier attempts may have had other tokens, so it has no letter.
HoldStepRow holderWaitRow(const HoldExcerpt& excerpt)
{
    const HolderWait& wait = excerpt.wait;
    const QString length = measuredLengthText(wait.lengthUs / 1000);
    QString outcome = wait.refusals == 1 ? HoldStepWords::tr("waited, refused once")
                                         : HoldStepWords::tr("waited, refused %1 times").arg(wait.refusals);
    if (!wait.isCertain)
        outcome = HoldStepWords::tr("probably %1").arg(outcome);

    const HoldStep& acquisition = excerpt.steps.constFirst();
    return { u'-' + length, stepClientText(acquisition, excerpt), acquisition.command, outcome, outcome };
}

QStringList holdStepNotes(const HoldExcerpt& excerpt)
{
    QStringList notes;
    // After a failed release, the holder had no reason to renew.
    const HoldRenewal renewal = excerpt.fault == HoldFault::WrongToken ? HoldRenewal::Unremarkable : excerpt.renewal;
    if (renewal == HoldRenewal::Never)
        notes += HoldStepWords::tr("The holder never renewed during this hold.");
    else if (renewal == HoldRenewal::Failed)
        notes += HoldStepWords::tr("The holder tried to renew, but without success.");
    else if (renewal == HoldRenewal::Stopped)
        notes += HoldStepWords::tr("The holder stopped renewing after %1.").arg(stepTimeText(excerpt.renewedMs));

    if (excerpt.hasConstantToken)
        notes += HoldStepWords::tr("The lock's value does not identify its holder.");
    if (excerpt.omittedCommands > 0)
        notes += HoldStepWords::tr("Commands not shown: %1.").arg(excerpt.omittedCommands);
    return notes;
}

void writeHolderWait(JsonWriter& json, const HolderWait& wait)
{
    if (wait.refusals == 0)
        return;

    json.beginObject("hold_wait");
    json.field("waited_ms", wait.lengthUs / 1000);
    json.field("count", qint64(wait.refusals));
    json.field("certain", wait.isCertain);
    json.endObject();
}

QString usualHoldText(const UsualHold& usual)
{
    if (usual.count == 0)
        return {};
    const QString course = usual.isRenewed ? HoldStepWords::tr("%1, renewal, then %2 after %3 (%4 of %5 ended holds)")
                                           : HoldStepWords::tr("%1, then %2 after %3 (%4 of %5 ended holds)");
    return course.arg(usual.acquisition, usual.release, measuredLengthText(usual.lengthMs),
        QString::number(usual.count), QString::number(usual.endedHolds));
}

} // namespace

HoldStepTable holdStepTable(const FactSheet* sheet, ShownHold shown)
{
    const HoldExcerpt* excerpt = shownExcerpt(sheet, shown);
    if (!excerpt)
        return {};

    const bool isFound = excerpt->steps.constFirst().outcome == StepOutcome::AlreadyHeld;
    HoldStepTable table { .title
        = (isFound ? HoldStepWords::tr("The hold, as traced from %1") : HoldStepWords::tr("The hold at %1"))
              .arg(wallSecondText(excerpt->sinceMs)),
        .notes = holdStepNotes(*excerpt),
        .usual = usualHoldText(sheet->activity->holds->usual),
        .showsMistake = std::ranges::any_of(excerpt->steps, &HoldStep::isMistake),
        .hasTokenLetters = std::ranges::any_of(excerpt->steps, [](const HoldStep& step) { return step.token != 0; }) };
    if (excerpt->wait.refusals > 0)
        table.rows += holderWaitRow(*excerpt);
    for (const HoldStep& step : excerpt->steps)
        table.rows += holdStepRow(step, *excerpt);

    // Beside a known holder, the number of connections decides nothing.
    const bool isConnected
        = sheet->holder && sheet->holder->isConnected.value_or(false) && !sheet->holder->isConnectionProbable;
    if (isFound && (isConnected || showsEarlierHolder(*excerpt)))
        table.rows.first().outcome = alreadyHeldText({});
    return table;
}

QString holdStepText(const HoldStepTable& table, int cells)
{
    constexpr int gap = 2;
    constexpr int narrowestOutcome = 16;
    std::array<int, 3> widths {};
    for (const HoldStepRow& row : table.rows) {
        widths = { std::max(widths[0], cellWidth(row.time) + gap), std::max(widths[1], cellWidth(row.client) + gap),
            std::max(widths[2], cellWidth(row.command) + gap) };
    }
    const auto padded
        = [](const QString& cell, int width) -> QString { return cell + QString(width - cellWidth(cell), u' '); };
    const bool hasColumns = cells == 0 || widths[0] + widths[1] + widths[2] + narrowestOutcome <= cells;

    const WordWrap wrap(cells);
    QString text;
    for (const HoldStepRow& row : table.rows) {
        const QString time = padded(row.time, widths[0]);
        if (row.isBeforeTrace || (!hasColumns && row.command.isEmpty()))
            text += wrap.line(time, row.outcome);
        else if (hasColumns)
            text += wrap.line(time + padded(row.client, widths[1]) + padded(row.command, widths[2]), row.outcome);
        else
            text += wrap.line(time, QStringLiteral("%1 %2: %3").arg(row.client, row.command, row.outcome));
    }
    for (const QString& note : table.notes)
        text += wrap.line({}, note);
    return text.isEmpty() ? text : text.chopped(1);
}

void writeHoldSteps(JsonWriter& json, const FactSheet* sheet, ShownHold shown)
{
    const HoldExcerpt* excerpt = shownExcerpt(sheet, shown);
    if (!excerpt)
        return;

    json.bytes("hold_key", sheet->key);
    writeHolderWait(json, excerpt->wait);
    if (excerpt->renewal != HoldRenewal::Unremarkable)
        json.field("hold_renewal", QLatin1StringView(holdRenewalNames[size_t(excerpt->renewal)]));

    json.objects("hold_steps", excerpt->steps, [&](const HoldStep& step) {
        json.field("at_ms", step.atMs);
        json.field("until_ms", step.untilMs);
        json.fieldOrNull("client", step.client.address.isEmpty() ? QString() : clientNameText(step.client));
        json.field("other_clients", step.hasOtherClients);
        json.fieldOrNull("command", stepCommandText(step));
        json.field("ttl_ms", step.ttlMs > 0 ? std::optional(step.ttlMs) : std::nullopt);
        json.field("outcome", QLatin1StringView(stepOutcomeRows[size_t(step.outcome)].name));
        json.fieldOrNull("detail", QLatin1StringView(stepDetailRows[size_t(step.detail)].name));
        json.field("by_next_holder", step.isOfSuccessor);
        json.field("certain", step.isCertain);
        json.field("count", step.count);
        if (step.outcome == StepOutcome::AlreadyHeld) {
            json.field("possible_acquirers", excerpt->possibleAcquirers);
            json.field("waiting_acquirers",
                excerpt->possibleAcquirers ? std::optional(excerpt->askingAcquirers) : std::nullopt);
        }
    });
}

} // namespace lockscope
