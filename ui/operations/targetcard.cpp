// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/targetcard.h"

#include "assessment/card/cardsentences.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "card/factrows.h"
#include "common/keyfacts.h"
#include "common/locktext.h"
#include "common/sessiontrace.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "deployment/problemwatch.h"
#include "errors/errortext.h"
#include "families/model/ownerhints.h"
#include "families/model/serialisedtext.h"
#include "operations/holderpicker.h"
#include "operations/release/acttext.h"
#include "operations/release/guardedhold.h"
#include "operations/release/releasereview.h"
#include "operations/releasetext.h"
#include "reports/impactcard.h"
#include "reports/membertext.h"

#include <QFormLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int maximumCardToken = 80;
/// In pixels. With all its rows, the dialog must still fit a screen of 720 lines.
constexpr int denseRowSpacing = 2;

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

QList<bool> shownFormRows(const QFormLayout& form)
{
    QList<bool> rows;
    for (int row = 0; row < form.rowCount(); ++row)
        rows += !form.itemAt(row, QFormLayout::FieldRole)->widget()->isHidden();
    return rows;
}

/// What each master of a quorum has, a line each.
ImpactLine mastersLine(const ReleaseCandidate& candidate)
{
    QStringList looks;
    for (const NodeLook& node : candidate.found.nodes)
        looks += nodeLookText(node);
    return { TargetCard::tr("Masters"), looks.join(QLatin1Char('\n')) };
}

/// The rows below the card's facts. A brief card has every warning, but no evidence.
QList<ImpactLine> linesBelowFacts(const ReleaseCandidate& candidate, const LockCard& card, LockAct act, bool isBrief)
{
    QList<ImpactLine> lines;
    for (const QString& warning : card.warnings)
        lines.append({ TargetCard::tr("Warning"), warning, true });
    if (!isBrief) {
        for (const CardEvidence& evidence : card.evidence)
            lines.append({ evidence.label, evidence.text });
    }

    const bool wasWeighed = candidate.impact && !candidate.result;
    ImpactLines effects = wasWeighed ? impactLines(*candidate.impact, act) : ImpactLines();
    if (isBrief)
        effects.fencing = effects.afterwards = {};
    if (isBrief && !effects.sharedToken.text.isEmpty())
        effects.sharedToken.text
            = TargetCard::tr("Every holder writes the same token, so make sure that the holder has not changed.");
    lines += effects.all();

    if (!candidate.found.nodes.isEmpty() && !candidate.result)
        lines.append(mastersLine(candidate));
    return lines;
}

/// Whether the holder that was shown has the lock no more.
bool isOver(const ReleaseCandidate& candidate)
{
    return candidate.look == ReleaseCandidate::Look::Gone || candidate.look == ReleaseCandidate::Look::HolderChanged;
}

bool concernsOneHolder(const ReleaseCandidate& candidate)
{
    return !candidate.members && (!candidate.chosen || candidate.chosen->size() == 1);
}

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
    , m_verdict(textLabel({}, this))
    , m_owner(textLabel({}, this))
    , m_waiters(textLabel({}, this))
    , m_held(textLabel({}, this))
    , m_remaining(textLabel({}, this))
    , m_newHolder(textLabel({}, this))
    , m_adopt(new QPushButton(tr("Select the new holder"), this))
    , m_lookAgain(new QPushButton(tr("Check now"), this))
    , m_difference(textLabel({}, this))
    , m_holders(new HolderPicker(this))
    , m_form(new QFormLayout)
{
    build();
    show(candidate, false);
}

void TargetCard::build()
{
    m_verdict->setObjectName(QStringLiteral("verdict"));
    m_owner->setObjectName(QStringLiteral("holder"));
    m_waiters->setObjectName(QStringLiteral("waiters"));
    m_held->setObjectName(QStringLiteral("heldFor"));
    for (BytesView* value : { m_key, m_token }) { // selectable text, and no input field
        value->setFrameShape(NoFrame);
        value->document()->setDocumentMargin(0);
    }
    m_key->setMaximumLines(4);
    m_key->setAccessibleName(tr("Key"));
    m_newHolder->setFont(m_token->font());
    m_token->setMaximumLines(3);
    m_token->setAccessibleName(tr("Holder token"));
    for (QPushButton* button : { m_adopt, m_lookAgain }) {
        button->setAutoDefault(false);
        button->hide();
    }
    m_form->setHorizontalSpacing(widePaneMargin);
    m_form->addRow(tr("Key"), m_key);
    m_form->addRow(tr("Database"), m_database);
    m_form->addRow(tr("Verdict"), m_verdict);
    m_form->addRow(tr("Holders"), m_holders);
    m_form->addRow(cardFactLabel(CardFact::Holder), m_owner);
    m_form->addRow(cardFactLabel(CardFact::Token), m_token);
    addBareRow(m_form, m_fingerprint);
    m_form->addRow(cardFactLabel(CardFact::Waiters), m_waiters);
    m_form->addRow(cardFactLabel(CardFact::HeldFor), m_held);
    m_form->addRow(cardFactLabel(CardFact::Ttl), m_remaining);
    m_form->addRow(tr("New token"), m_newHolder);
    for (int row = 0; row < m_form->rowCount(); ++row)
        m_form->itemAt(row, QFormLayout::LabelRole)->widget()->setForegroundRole(QPalette::PlaceholderText);
    m_difference->setAccessibleName(tr("Changes"));
    m_difference->hide();

    // Beside the badge and a button, the note would be only a few words wide.
    auto* status = addParts(new QHBoxLayout, { { m_badge, 0, Qt::AlignTop }, { m_note, 1, Qt::AlignTop } });
    addParts(flushLayout<QVBoxLayout>(this),
        { m_form, status, { m_adopt, 0, Qt::AlignRight }, { m_lookAgain, 0, Qt::AlignRight }, m_difference,
            boxStretch(1) });
    connect(m_holders, &HolderPicker::selectionChanged, this, &TargetCard::holdersChosen);
    connect(m_adopt, &QPushButton::clicked, this, &TargetCard::adoptRequested);
    connect(m_lookAgain, &QPushButton::clicked, this, &TargetCard::lookRequested);
}

void TargetCard::show(const ReleaseCandidate& candidate, bool anyToken)
{
    m_candidate = candidate;
    m_form->setVerticalSpacing(m_isBrief ? -1 : denseRowSpacing);
    m_anyToken = anyToken && !candidate.chosen;
    showFormRow(m_form, m_newHolder, m_isChangeInHeading);
    qobject_cast<QLabel*>(m_form->labelForField(m_token))
        ->setText(m_isChangeInHeading ? tr("Old token") : cardFactLabel(CardFact::Token));
    m_isUnconfirmed = isUnconfirmed(candidate, SystemClock::instance().now(), m_validity);
    showSeen(currentRecord(candidate, SystemClock::instance().now(), m_validity), candidate.namesDatabase);
    if (candidate.result)
        showResult(*candidate.result);
    else
        showLook();
    showHolders(candidate);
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
    showFormRow(m_form, m_key, !m_isKeyInHeading);
    m_database->setText(QString::number(seen.database));
    showFormRow(m_form, m_database, namesDatabase);
    const bool isUnwrapped = isTokenUnwrapped(seen.token);
    m_token->setBytes(isUnwrapped ? textInside(seen.token) : seen.token);
    m_fingerprint->setText(seen.hasToken
            ? (isUnwrapped ? tr("serialized; fingerprint %1") : tr("fingerprint %1")).arg(tokenFingerprint(seen.token))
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
    qobject_cast<QLabel*>(m_form->labelForField(m_holders))
        ->setText(candidate.members ? membersLabel() : tr("Holders"));
    if (candidate.members)
        return m_holders->setMembers(candidate.members, candidate.chosen.value_or(QByteArrayList()));
    const QByteArrayList implied
        = m_anyToken ? holderTokens(candidate.found.holders) : QByteArrayList { candidate.seen.token };
    m_holders->setHolders(candidate.found, candidate.chosen.value_or(implied));
}

ImpactCard TargetCard::currentCard() const
{
    const LockRecord hold = currentRecord(m_candidate, SystemClock::instance().now(), m_validity);
    const bool isStillHeld = m_candidate.look == ReleaseCandidate::Look::Same && !m_candidate.result;
    const ReleaseImpact* impact = isStillHeld && m_candidate.impact ? &*m_candidate.impact : nullptr;
    const FactSources sources { .now = EvidenceMoment::of(SystemClock::instance()) };
    const CardContext context { .disclosure = Disclosure::Tokens,
        .report = m_trace ? &m_trace->problems().diagnosis() : nullptr,
        .isRenewedSinceSelection = isRenewedSinceSelection(m_candidate) && !m_isUnconfirmed };
    ImpactCard described
        = watchedHoldCard(hold, impact, m_trace ? presentFactSources(*m_trace, sources) : sources, context);

    // Nobody follows a hold after the action, and nothing is known about one that has ended or was never seen.
    if (m_candidate.result || isOver(m_candidate) || isWithoutHold(m_candidate.seen))
        return { formerHoldCard(described.card, !m_candidate.result && !isWithoutHold(m_candidate.seen)) };
    return described;
}

void TargetCard::showFacts(const ImpactCard& described)
{
    const LockCard& card = described.card;
    const auto showRow = [this](QLabel* row, const QString& text, bool isWorthARow = true) {
        row->setText(text);
        showFormRow(m_form, row, isWorthARow && !text.isEmpty());
    };

    // The dialog's banner says that a holder is alive, and the granted TTL does not bear on a release.
    const CardValue& ttl = card.fact(CardFact::Ttl);
    const bool omitsStatus = m_isBrief && described.isHolderAlive;
    const bool omitsLease = m_isBrief && m_candidate.found.ttlMs >= 0 && ttl.noteTone == CardTone::Muted;

    // A brief card omits the rows that would only say that nothing is wrong, or that nothing is known.
    const CardValue& holder = card.fact(CardFact::Holder);
    const CardValue& waiters = card.fact(CardFact::Waiters);
    const bool isHolderKnown = holder.certainty != ValueCertainty::Unknown || (!holder.note.isEmpty() && !omitsStatus);
    const bool isNotable = card.tone == CardTone::Warning || card.tone == CardTone::Critical || !card.reason.isEmpty();
    const bool givesReason = !card.reason.isEmpty() && (!m_isBrief || card.tone == CardTone::Plain);
    const bool impliesWaiters = verdictOfCandidate(m_candidate).problem == ProblemKind::Deadlock;

    showRow(m_verdict, givesReason ? cardVerdictText(card) : card.verdict, !m_isBrief || isNotable);
    showRow(m_owner, omitsStatus ? holder.text : holder.line(),
        concernsOneHolder(m_candidate) && (!m_isBrief || isHolderKnown));
    showRow(m_waiters, CardValue { .text = waiters.text, .note = datedRemark(waiters) }.line(),
        !m_isBrief || (described.isContended && !impliesWaiters));
    showRow(m_held, card.fact(CardFact::HeldFor).line());
    showRow(m_remaining, omitsLease ? ttl.text : ttl.line(), !m_isChangeInHeading);
}

void TargetCard::showLines(const QList<ImpactLine>& lines)
{
    while (m_impact.size() < lines.size()) {
        m_impact.append(textLabel({}, this));
        QLabel* subject = mutedLabel({}, this);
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
        subject->setText(lines.at(i).subject);
        m_impact.at(i)->setText(lines.at(i).text);
        m_impact.at(i)->setAccessibleName(lines.at(i).subject);
        m_impact.at(i)->setFont(boldFont(font(), lines.at(i).worrying));
    }
}

void TargetCard::showDifference(const ReleaseCandidate& candidate)
{
    QStringList changes;
    const bool same = candidate.look == ReleaseCandidate::Look::Same && !candidate.result;
    if (same && candidate.seen.hasDeadline() && candidate.found.ttlMs < 0)
        changes.append(tr("The TTL was removed after you selected the lock, so the lock will never expire."));
    if (same && !candidate.seen.hasDeadline() && candidate.found.ttlMs >= 0)
        changes.append(tr("A TTL was set after you selected the lock, so the lock will expire automatically."));
    m_difference->setText(changes.join(QLatin1Char('\n')));
    m_difference->setVisible(!changes.isEmpty());
}

void TargetCard::tick()
{
    m_isUnconfirmed = isUnconfirmed(m_candidate, SystemClock::instance().now(), m_validity);
    const ImpactCard described = currentCard();
    showFacts(described);
    showLines(linesBelowFacts(m_candidate, described.card, m_act, m_isBrief));
    showDifference(m_candidate);

    // The dialog derives its tab order from the order of the rows before it appears.
    if (const QList<bool> rows = shownFormRows(*m_form); isVisible() && rows != m_shownRows) {
        m_shownRows = rows;
        forgetPositionsOfHiddenRows(*m_form);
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
    const bool canAdopt = m_candidate.members || (!m_anyToken && m_candidate.found.hasToken);
    m_adopt->setVisible(m_candidate.look == Look::HolderChanged && canAdopt);
    m_adopt->setText(m_candidate.members ? tr("Show the new members") : tr("Select the new holder"));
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
        m_note->setText(m_candidate.adopted      ? tr("You have selected the new holder.")
                : m_isBrief                      ? QString()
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
    if (m_candidate.members) {
        m_badge->hide(); // the dialog says what has changed
        return m_note->clear();
    }
    QString newHolder = tokenText(m_candidate.found.token, maximumCardToken);
    const QList<OwnerField> fields = m_candidate.found.ownerFields.value(m_candidate.seen.token);
    if (fields.size() == 1 && fields.first().name == m_candidate.seen.token)
        newHolder = tokenText(fields.first().value, maximumCardToken); // the token is only the name of the field
    else if (const QString owner = ownerText(m_candidate.found.owner); !owner.isEmpty())
        newHolder += QStringLiteral(" (") + owner + QLatin1Char(')');
    if (m_isChangeInHeading) {
        m_newHolder->setText(newHolder);
        m_badge->hide();
        return m_note->clear();
    }

    m_badge->setState(Tone::Warning, QStringLiteral("warning"), tr("Holder changed"));
    const HoldGuard guard = m_candidate.guards.value(m_candidate.seen.token);
    if (guard.isBroken && m_candidate.found.token == m_candidate.seen.token && !m_anyToken) {
        return m_note->setText(tr("This lock is skipped: %1. To release the lock, select the new holder.")
                                   .arg(guardError(guard, m_candidate.found.at).detail));
    }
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
