// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/targetcard.h"

#include "assessment/rules/rules.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "common/keyfacts.h"
#include "common/locktext.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "families/model/ownerhints.h"
#include "operations/holderpicker.h"
#include "operations/release/acttext.h"
#include "operations/releasetext.h"
#include "reports/facts/facttext.h"

#include <QFormLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int maximumCardToken = 80;

QLabel* cardLine(QWidget* parent)
{
    QLabel* label = textLabel({}, parent);
    label->setWordWrap(false);
    return label;
}

/// Qt 6.4 keeps the former position of a hidden row, and gives no height to the visible row that takes that position.
/// A widget that is added again has no position.
void forgetPositionsOfHiddenRows(QFormLayout& form)
{
    for (int row = 0; row < form.rowCount(); ++row) {
        for (const QFormLayout::ItemRole role : { QFormLayout::LabelRole, QFormLayout::FieldRole }) {
            QWidget* widget = form.itemAt(row, role)->widget();
            if (!widget->isHidden())
                continue;
            form.removeWidget(widget);
            form.setWidget(row, role, widget);
        }
    }
}

QString withColon(const QString& subject)
{
    return subject.endsWith(u'?') || subject.endsWith(u'\uff1f') ? subject : TargetCard::tr("%1:").arg(subject);
}

/// What each master of a quorum has, a line each.
ImpactLine mastersLine(const ReleaseCandidate& candidate)
{
    QStringList looks;
    for (const NodeLook& node : candidate.found.nodes)
        looks += nodeLookText(node);
    return { TargetCard::tr("Masters"), looks.join(QLatin1Char('\n')) };
}

/// The preview as of the latest read of the lock. The candidate has an impact.
ReleaseImpact currentImpact(const ReleaseCandidate& candidate)
{
    ReleaseImpact impact = *candidate.impact;
    impact.seen.at = std::max(impact.seen.at, candidate.found.at);
    if (!impact.known && candidate.look == ReleaseCandidate::Look::Same)
        impact.known = candidate.seen;
    return impact;
}

/// The card has rows of its own for the holder and the waiters.
QList<ImpactLine> cardFactLines(const FactSheet& sheet)
{
    QList<ImpactLine> lines;
    for (const QList<FactLine> facts = factLines(sheet, FactDetail::Brief); const FactLine& fact : facts) {
        if (fact.part != FactPart::Holder && fact.part != FactPart::Waiters)
            lines.append({ fact.label, fact.text });
    }
    return lines;
}

ImpactLines currentImpactLines(const ReleaseCandidate& candidate, bool isBrief)
{
    const ReleaseImpact impact = currentImpact(candidate);
    ImpactLines lines = impactLines(impact);
    if (isRenewedSinceSelection(candidate) && !lines.alive.worrying) {
        lines.alive.text = TargetCard::tr("The holder is alive: it renewed the lock after you selected it.");
        lines.alive.worrying = true;
    }
    if (!isBrief)
        return lines;
    const Assessment verdict = verdictOfCandidate(candidate);
    lines.fencing = lines.afterwards = {};
    if (!candidate.seen.extras->owner.isEmpty())
        lines.client = {};
    // One read finds no clients that poll, so the verdict counts too. A problem already states its waiters.
    if (verdict.problem || (impact.seen.waiters <= 0 && !verdict.isContended))
        lines.waiting = {};
    // The dialog's warning states whether the holder is alive.
    if (!rules::isTakenOver(candidate.seen))
        lines.alive = {};
    if (!lines.sharedToken.text.isEmpty())
        lines.sharedToken.text
            = TargetCard::tr("Every holder writes the same token, so make sure that the holder has not changed.");
    return lines;
}

/// Whether the holder that was shown has the lock no more.
bool isOver(const ReleaseCandidate& candidate)
{
    return candidate.look == ReleaseCandidate::Look::Gone || candidate.look == ReleaseCandidate::Look::HolderChanged;
}

bool concernsOneHolder(const ReleaseCandidate& candidate) { return !candidate.chosen || candidate.chosen->size() == 1; }

void showOutcome(Badge* badge, ReleaseOutcome outcome)
{
    badge->setHidden(outcome == ReleaseOutcome::Released); // the dialog's banner says so
    switch (outcome) {
    case ReleaseOutcome::Released:
    case ReleaseOutcome::Done:
        return badge->setState(Tone::Positive, QStringLiteral("check"), TargetCard::tr("Done"));
    case ReleaseOutcome::Unneeded:
        return badge->setState(Tone::Neutral, QStringLiteral("check"), TargetCard::tr("Nothing to do"));
    case ReleaseOutcome::NotSent:
        return badge->setState(Tone::Neutral, QStringLiteral("pause"), TargetCard::tr("Not sent"));
    case ReleaseOutcome::AlreadyGone:
        return badge->setState(Tone::Neutral, QStringLiteral("state-gone"), TargetCard::tr("Already gone"));
    case ReleaseOutcome::HolderChanged:
        return badge->setState(Tone::Warning, QStringLiteral("warning"), TargetCard::tr("Holder changed"));
    case ReleaseOutcome::Refused:
        return badge->setState(Tone::Danger, QStringLiteral("danger"), TargetCard::tr("Refused"));
    case ReleaseOutcome::OutcomeUnknown:
        return badge->setState(Tone::Danger, QStringLiteral("help"), TargetCard::tr("Outcome unknown"));
    }
}

} // namespace

TargetCard::TargetCard(const ReleaseCandidate& candidate, QWidget* parent)
    : QFrame(parent)
    , m_candidate(candidate)
    , m_badge(new Badge(this))
    , m_note(textLabel({}, this))
    , m_key(new BytesView(this))
    , m_token(new BytesView(this))
    , m_database(cardLine(this))
    , m_fingerprint(cardLine(this))
    , m_owner(cardLine(this))
    , m_held(cardLine(this))
    , m_remaining(cardLine(this))
    , m_adopt(new QPushButton(tr("Release the new holder's lock"), this))
    , m_lookAgain(new QPushButton(tr("Check now"), this))
    , m_difference(textLabel({}, this))
    , m_holders(new HolderPicker(this))
    , m_form(new QFormLayout)
{
    setFrameShape(QFrame::StyledPanel);
    build();
    show(candidate, false);
}

void TargetCard::build()
{
    m_held->setObjectName(QStringLiteral("heldFor"));
    m_key->setMaximumLines(4);
    m_key->setAccessibleName(tr("Key"));
    m_token->setMaximumLines(3);
    m_token->setAccessibleName(tr("Holder token"));
    for (QPushButton* button : { m_adopt, m_lookAgain }) {
        button->setAutoDefault(false);
        button->hide();
    }
    m_form->addRow(tr("Key:"), m_key);
    m_form->addRow(tr("Database:"), m_database);
    m_form->addRow(tr("Holders:"), m_holders);
    m_form->addRow(tr("Holder:"), m_owner);
    m_form->addRow(tr("Token:"), m_token);
    addBareRow(m_form, m_fingerprint);
    m_form->addRow(tr("Held for:"), m_held);
    m_form->addRow(tr("Remaining:"), m_remaining);
    m_difference->setAccessibleName(tr("Changes"));
    m_difference->hide();

    auto* status = addParts(new QHBoxLayout,
        { { m_badge, 0, Qt::AlignTop }, { m_note, 1, Qt::AlignTop }, { m_adopt, 0, Qt::AlignTop },
            { m_lookAgain, 0, Qt::AlignTop } });
    addParts(new QVBoxLayout(this), { m_form, status, m_difference, boxStretch(1) });
    connect(m_holders, &HolderPicker::selectionChanged, this, &TargetCard::holdersChosen);
    connect(m_adopt, &QPushButton::clicked, this, &TargetCard::adoptRequested);
    connect(m_lookAgain, &QPushButton::clicked, this, &TargetCard::lookRequested);
}

void TargetCard::show(const ReleaseCandidate& candidate, bool anyToken)
{
    m_candidate = candidate;
    m_anyToken = anyToken && !candidate.chosen;
    m_isUnconfirmed = isUnconfirmed(candidate, SystemClock::instance().now(), m_validity);
    showSeen(currentRecord(candidate, SystemClock::instance().now(), m_validity), candidate.namesDatabase);
    // Nobody follows the lock after the act: what became of it stands below.
    const bool hasProblem = verdictOfCandidate(candidate).problem.has_value();
    const bool showsTimes = !candidate.result && !(m_isBrief && hasProblem) && !isWithoutHold(candidate.seen);
    showFormRow(m_form, m_held, showsTimes && !isOver(candidate)); // nobody knows when that hold ended
    showFormRow(m_form, m_remaining, showsTimes);
    if (candidate.result)
        showResult(*candidate.result);
    else
        showLook();
    showHolders(candidate);
    showImpact(candidate);
    showDifference(candidate);
    tick();
}

void TargetCard::setBrief(bool isBrief)
{
    if (std::exchange(m_isBrief, isBrief) != isBrief)
        show(ReleaseCandidate(m_candidate), m_anyToken);
}

void TargetCard::showSeen(const LockRecord& seen, bool namesDatabase)
{
    m_key->setBytes(seen.key);
    m_database->setText(QString::number(seen.database));
    showFormRow(m_form, m_database, namesDatabase);
    m_token->setBytes(seen.token);
    m_fingerprint->setText(seen.hasToken
            ? tr("fingerprint %1").arg(tokenFingerprint(seen.token))
            : tr("The value is not a token, so releasing this lock requires skipping the token check."));
}

void TargetCard::showHolders(const ReleaseCandidate& candidate)
{
    const bool isOffered = offersHolderChoice(candidate);
    showFormRow(m_form, m_holders, isOffered);
    const bool isOne = concernsOneHolder(candidate);
    showFormRow(m_form, m_token, isOne && candidate.seen.hasToken && !isWithoutHold(candidate.seen));
    showFormRow(m_form, m_fingerprint, isOne && !(m_isBrief && candidate.seen.hasToken));
    if (!isOffered)
        return;
    const QByteArrayList implied
        = m_anyToken ? holderTokens(candidate.found.holders) : QByteArrayList { candidate.seen.token };
    m_holders->setHolders(candidate.found, candidate.chosen.value_or(implied));
}

/// Empty unless the shown hold is known to continue.
FactSheet TargetCard::factSheet(const ReleaseCandidate& candidate) const
{
    if (!candidate.impact || candidate.result || candidate.look != ReleaseCandidate::Look::Same || m_isUnconfirmed)
        return {};

    const ReleaseImpact impact = currentImpact(candidate);
    const LockRecord hold = currentRecord(candidate, SystemClock::instance().now(), m_validity);
    FactSources sources = factSourcesOf(impact);
    sources.lock = &hold;
    sources.reading = &candidate.found;
    sources.now = EvidenceMoment::of(SystemClock::instance());
    return factSheetOf(m_trace ? presentFactSources(*m_trace, sources) : sources);
}

void TargetCard::showImpact(const ReleaseCandidate& candidate)
{
    ImpactLines facts;
    if (candidate.impact && candidate.impact->seen.exists && !candidate.result) {
        facts = currentImpactLines(candidate, m_isBrief);
        if (m_isUnconfirmed)
            facts.alive = { tr("Alive?"), tr("Unknown: this lock's state could not be confirmed with the server.") };
    }

    const FactSheet sheet = factSheet(candidate);
    HolderFacts holder = sheet.holder.value_or(HolderFacts());
    holder.name = currentRecord(candidate, SystemClock::instance().now(), m_validity).extras->owner;
    m_owner->setText(holder.name.isEmpty() ? QString() : holderIdentityText(holder));
    showFormRow(m_form, m_owner, concernsOneHolder(candidate) && !holder.name.isEmpty());

    QList<ImpactLine> lines = (m_isBrief ? QList<ImpactLine>() : cardFactLines(sheet)) + facts.all();
    if (!candidate.found.nodes.isEmpty() && !candidate.result)
        lines.append(mastersLine(candidate));
    while (m_impact.size() < lines.size()) {
        m_impact.append(textLabel({}, this));
        auto* subject = new QLabel(this);
        subject->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::MinimumExpanding);
        subject->setAlignment(Qt::AlignLeading | Qt::AlignTop); // beside the first line of several
        m_form->addRow(subject, m_impact.last());
    }
    for (qsizetype i = 0; i < m_impact.size(); ++i) {
        auto* subject = qobject_cast<QLabel*>(m_form->labelForField(m_impact.at(i)));
        const bool isUsed = i < lines.size();
        subject->setVisible(isUsed);
        m_impact.at(i)->setVisible(isUsed);
        if (!isUsed)
            continue;
        subject->setText(withColon(lines.at(i).subject));
        m_impact.at(i)->setText(lines.at(i).text);
        m_impact.at(i)->setAccessibleName(lines.at(i).subject);
        QFont font = this->font();
        font.setBold(lines.at(i).worrying);
        m_impact.at(i)->setFont(font);
    }

    // The dialog derives its tab order from the order of the rows before it appears.
    if (isVisible())
        forgetPositionsOfHiddenRows(*m_form);
}

void TargetCard::showDifference(const ReleaseCandidate& candidate)
{
    QStringList changes;
    const bool same = candidate.look == ReleaseCandidate::Look::Same && !candidate.result;
    if (same && candidate.seen.hasDeadline() && candidate.found.ttlMs < 0)
        changes.append(tr("The TTL was removed after you selected the lock, so the lock will never expire."));
    if (same && !candidate.seen.hasDeadline() && candidate.found.ttlMs >= 0)
        changes.append(tr("A TTL was set after you selected the lock, so the lock will expire automatically."));
    if (same && isRenewedSinceSelection(candidate) && !m_isUnconfirmed && !m_isBrief)
        changes.append(tr("The lock was renewed after you selected it, so the holder or its watchdog is alive."));
    m_difference->setText(changes.join(QLatin1Char('\n')));
    m_difference->setVisible(!changes.isEmpty());
}

void TargetCard::tick()
{
    const SteadyTime now = SystemClock::instance().now();
    const LockRecord current = currentRecord(m_candidate, now, m_validity);
    const QString held = heldText(current, now);
    m_held->setText(m_isBrief ? held : tr("%1; renewals seen: %2").arg(held).arg(current.renewals));
    m_remaining->setText(isOver(m_candidate) ? tr("no longer held by this holder") : remainingText(current, now));
    const bool isUnconfirmedNow = isUnconfirmed(m_candidate, now, m_validity);
    if (std::exchange(m_isUnconfirmed, isUnconfirmedNow) != isUnconfirmedNow) {
        showImpact(m_candidate);
        showDifference(m_candidate);
    }
    if (!m_candidate.result && m_candidate.look == ReleaseCandidate::Look::Same)
        showLook();
}

void TargetCard::setBusy(bool busy)
{
    m_adopt->setEnabled(!busy);
    m_lookAgain->setEnabled(!busy);
    m_holders->setEnabled(!busy);
}

void TargetCard::showLook()
{
    using Look = ReleaseCandidate::Look;
    const auto age = std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - m_candidate.found.at);
    m_adopt->setVisible(m_candidate.look == Look::HolderChanged && !m_anyToken && m_candidate.found.hasToken);
    m_lookAgain->setVisible(m_candidate.look == Look::Failed);
    m_badge->setHidden(m_candidate.look == Look::Same && !m_isUnconfirmed && !m_candidate.adopted);
    switch (m_candidate.look) {
    case Look::Pending:
        m_badge->setState(Tone::Info, QStringLiteral("link-connecting"), tr("Checking"));
        m_note->setText(tr("Reading the current holder…"));
        return;
    case Look::Same:
        if (m_isUnconfirmed) {
            m_badge->setState(Tone::Warning, QStringLiteral("warning"), tr("Not confirmed"));
            m_note->setText(
                tr("The server has not replied for %1. The current holder is unknown.").arg(durationText(age)));
            return;
        }
        m_badge->setState(Tone::Positive, QStringLiteral("check"), tr("New holder"));
        m_note->setText(m_candidate.adopted ? tr("The lock changed holders after you selected it. If you continue, the "
                                                 "new holder's lock will be released.")
                : m_isBrief                 ? QString()
                : concernsOneHolder(m_candidate) ? tr("Still held with this token.")
                                                 : tr("The lock is still held."));
        return;
    case Look::HolderChanged:
        showChange();
        return;
    case Look::Gone:
        m_badge->setState(Tone::Neutral, QStringLiteral("state-gone"), tr("Gone"));
        m_note->setText(tr("The key no longer exists. There is nothing to release."));
        return;
    case Look::Failed:
        m_badge->setState(Tone::Danger, QStringLiteral("danger"), tr("Not read"));
        m_note->setText(tr("The lock could not be read and will not be released: %1")
                            .arg(m_candidate.error ? errorMessage(*m_candidate.error) : QString()));
        return;
    }
}

void TargetCard::showChange()
{
    QString newHolder = tokenText(m_candidate.found.token, maximumCardToken);
    if (const QString owner = ownerText(m_candidate.found.owner); !owner.isEmpty())
        newHolder += QStringLiteral(" (") + owner + QLatin1Char(')');
    m_badge->setState(Tone::Warning, QStringLiteral("warning"), tr("Holder changed"));
    if (isWithoutHold(m_candidate.seen) && !m_anyToken) {
        return m_note->setText(tr("Your selection did not include a holder, and the lock is now held by %1. To release "
                                  "the lock, select that holder.")
                                   .arg(newHolder));
    }
    m_note->setText(m_anyToken
            ? tr("The lock is now held by %1. It will be released regardless of who holds it.").arg(newHolder)
            : tr("The holder changed after you selected the lock and is now %1. To release the lock, select the new "
                 "holder.")
                  .arg(newHolder));
}

void TargetCard::showResult(const ForceReleaseResult& result)
{
    m_adopt->hide();
    m_lookAgain->setVisible(result.outcome == ReleaseOutcome::OutcomeUnknown);
    showOutcome(m_badge, shownOutcome(result));
    QStringList lines { result.outcome == ReleaseOutcome::OutcomeUnknown && !result.afterwards && !result.metFailover
            ? tr("The command was sent, but the reply was lost. The command is not retried. Lockscope checks the lock "
                 "as soon as the server responds again.")
            : result.outcome == ReleaseOutcome::Released ? afterReleaseText(result)
                                                         : releaseResultText(result) };
    if (m_candidate.holderResults.size() > 1) {
        constexpr qsizetype mostHolders = 10;
        for (const ForceReleaseResult& holder : m_candidate.holderResults.mid(0, mostHolders))
            lines += (holder.target.isOneOfSeveral ? tokenText(holder.target.expectedToken, maximumCardToken)
                                                   : displayText(holder.target.key, maximumCardToken))
                + QStringLiteral(": ") + releaseOutcomeText(shownOutcome(holder));
        if (m_candidate.holderResults.size() > mostHolders)
            lines += QStringLiteral("\u2026");
    }
    for (const NodeRelease& node : result.nodes)
        lines += nodeReleaseText(node);
    m_note->setText(lines.join(QLatin1Char('\n')));
}

} // namespace lockscope
