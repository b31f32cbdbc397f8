// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/cardview.h"

#include "base/text/cellwidth.h"
#include "card/factrows.h"
#include "card/holdstepview.h"
#include "card/stepbox.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/settings.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/separatorline.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "errors/errortext.h"
#include "reports/facts/facttext.h"

#include <QCoreApplication>
#include <QResizeEvent>
#include <QScrollBar>
#include <QToolButton>

namespace lockscope {

namespace {

QList<FactRows::Row> factRowsOf(const LockCard& card)
{
    QList<FactRows::Row> rows;
    for (const CardFact fact : cardFacts)
        rows.append({ cardFactLabel(fact), card.fact(fact) });
    for (const CardEvidence& figure : card.figures)
        rows.append({ figure.label, { figure.text } });
    return rows;
}

/// A card without a holder has only its evidence to explain the verdict, but that must not push the next step out of
/// sight.
qsizetype unfoldedEvidenceCount(const LockCard& card)
{
    constexpr int longestUnfoldedCells = 200; // as much room as the five facts take
    const auto first = std::ranges::find(card.evidence, true, &CardEvidence::isDecisive);
    if (first == card.evidence.end() || !card.fact(CardFact::Holder).text.isEmpty())
        return 0;
    if (card.next.text.isEmpty())
        return card.evidence.size();
    return cellWidth(first->text) <= longestUnfoldedCells ? 1 : 0;
}

/// The texts that are not tab stops.
QString spokenCardDescription(const LockCard& card)
{
    QStringList lines { capitalized(card.reason) };
    lines += card.warnings;
    lines += card.next.text;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

bool describesSameHold(const LockCard& one, const LockCard& other)
{
    const auto hasSame = [&](CardFact fact) { return one.fact(fact).text == other.fact(fact).text; };
    return one.verdict == other.verdict && one.title() == other.title() && one.next.text == other.next.text
        && one.warnings.size() == other.warnings.size() && hasSame(CardFact::Holder) && hasSame(CardFact::Token);
}

/// Locks can leave a selection or a problem by themselves, and then the card is still about the same thing.
bool isOtherCardTarget(const LockSubject& next, const LockSubject& shown)
{
    const auto isShown = [&shown](const LockSubject::Lock& lock) {
        return std::ranges::count(shown.locks, lock.key, &LockSubject::Lock::key) > 0;
    };
    return !next.locks.isEmpty() && !isShown(next.locks.constFirst()) && !isShown(next.locks.constLast());
}

/// Each level of nested layouts takes one turn of the event loop, so new texts could be painted in the old geometry.
void layOutCardNow(QWidget& card)
{
    QList<QWidget*> parts = card.findChildren<QWidget*>();
    std::reverse(parts.begin(), parts.end());

    // A new width can move a remark, which needs a second pass.
    for (int pass = 0; pass < 2; ++pass) {
        for (QWidget* part : std::as_const(parts)) {
            if (part->layout() || part->parentWidget() == &card)
                QCoreApplication::sendPostedEvents(part, QEvent::LayoutRequest);
        }
        QCoreApplication::sendPostedEvents(&card, QEvent::LayoutRequest);
    }
}

void makeCardTabStop(QLabel* label)
{
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    label->setFocusPolicy(Qt::StrongFocus);
}

void showCardText(QLabel* label, const QString& text)
{
    setLiveText(label, text);
    label->setHidden(text.isEmpty());
}

} // namespace

CardView::CardView(Settings& settings, QWidget* parent)
    : QScrollArea(parent)
    , m_settings(settings)
    , m_verdict(new Badge(this))
    , m_summary(new QWidget(this))
    , m_subject(keyWrappingLabel(this))
    , m_place(mutedLabel({}, this))
    , m_reason(keyWrappingLabel(this))
    , m_facts(new FactRows(this))
    , m_decisive(new FactRows(this))
    , m_warnings(keyWrappingLabel(this))
    , m_holdSteps(new HoldStepView(this))
    , m_step(new StepBox(this))
    , m_ownControls(new QWidget(this))
    , m_notes(new QVBoxLayout)
{
    setObjectName(QStringLiteral("card"));
    setUpScrolling(this, tr("Details"));
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // serves as the margin; appearing would wrap the text anew
    setMinimumWidth(280);
    m_verdict->setObjectName(QStringLiteral("verdict"));
    m_subject->setObjectName(QStringLiteral("subject"));
    makeCardTabStop(m_subject);
    makeBold(m_subject);
    scaleFont(m_subject, 1.1);
    m_reason->setObjectName(QStringLiteral("reason"));
    m_warnings->setObjectName(QStringLiteral("warnings"));
    m_place->hide();
    buildFacts();
    flushLayout<QVBoxLayout>(m_ownControls);
    m_ownControls->hide();
    m_folds = { buildFold(QStringLiteral("evidence"), tr("Evidence")),
        buildFold(QStringLiteral("value"), tr("Value and related keys")) };

    auto* content = new QWidget;
    auto* heading = addParts(new QVBoxLayout, { m_subject, m_place, m_reason });
    heading->setSpacing(2);
    auto* folds = addParts(new QVBoxLayout, { m_folds[0].section, m_folds[1].section });
    folds->setSpacing(2);
    addParts(flushLayout<QVBoxLayout>(m_summary, controlSpacing),
        { heading, m_facts, m_decisive, m_warnings, m_holdSteps, m_step, m_notes, boxStretch(1) });
    addParts(paddedLayout<QVBoxLayout>(content, { paneMargin, controlSpacing, 0, controlSpacing }, controlSpacing),
        { m_verdict, m_step->buttons(), m_ownControls, m_summary, folds, boxStretch(1) });
    setWidget(content);

    // A selected text is not updated, and must not keep a holder on the screen.
    connect(&Presentation::instance(), &Presentation::changed, this, &CardView::forgetSelections);
}

/// The facts are tab stops, so that a screen reader reads them and the keyboard can select them.
void CardView::buildFacts()
{
    constexpr std::array names { "holder", "waiters", "heldFor", "ttl", "token" };
    m_facts->setRows(factRowsOf({}));
    for (const CardFact fact : cardFacts) {
        QLabel* value = m_facts->valueLabel(qsizetype(fact));
        value->setObjectName(QString::fromLatin1(names.at(size_t(fact))));
        makeCardTabStop(value);
    }
    useFixedFontOnBaseline(*m_facts->valueLabel(qsizetype(CardFact::Token)));
}

/// A screen reader reads the facts on the way to the buttons, although these stand above them.
void CardView::orderCardTabs()
{
    QList<QWidget*> stops { this };
    for (const QWidget* part :
        { m_summary, m_pageButtons, m_step->buttons(), m_ownControls, m_folds[0].section, m_folds[1].section }) {
        if (part)
            stops += tabStops(part->layout());
    }
    for (qsizetype i = 1; i < stops.size(); ++i)
        setTabOrder(stops.at(i - 1), stops.at(i));
}

CardView::FoldParts CardView::buildFold(const QString& name, const QString& title)
{
    const FoldParts fold { new QWidget(this), new QToolButton(this), new QWidget(this), new FactRows(this) };
    fold.button->setObjectName(name + u"Fold");
    setUpFold(fold.button, title, fold.content);
    addParts(
        paddedLayout<QVBoxLayout>(fold.content, { 0, fineMargin, 0, controlSpacing }, 6), { fold.rows, boxStretch(1) });
    addParts(flushLayout<QVBoxLayout>(fold.section, 2), { separatorLine(this), fold.button, fold.content });

    connect(fold.button, &QToolButton::toggled, this, [this, name](bool isOpen) { rememberFold(name, isOpen); });
    connect(fold.button, &QToolButton::pressed, this, [this] {
        // A card that became shorter would scroll back, and take the header from under the pointer.
        const int scrolled = verticalScrollBar()->value();
        widget()->setMinimumHeight(scrolled > 0 ? scrolled + viewport()->height() : 0);
    });
    return fold;
}

void CardView::rememberFold(const QString& name, bool isOpen)
{
    QStringList open = m_settings.value(Setting::OpenFolds).toStringList();
    if (open.contains(name) == isOpen)
        return;

    open.removeAll(name);
    if (isOpen)
        open += name;
    m_settings.setValue(Setting::OpenFolds, open);
}

// The card of another page or tab may have opened a fold meanwhile.
void CardView::showEvent(QShowEvent* event)
{
    const QStringList open = m_settings.value(Setting::OpenFolds).toStringList();
    for (const FoldParts& fold : m_folds)
        fold.button->setChecked(open.contains(fold.button->objectName().remove(QStringLiteral("Fold"))));
    orderCardTabs(); // the page has ordered them by their positions
    QScrollArea::showEvent(event);
}

void CardView::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    if (event->size().width() == event->oldSize().width())
        return;

    forgetRoom();
    keepRoom();
}

/// The text above each fold gets two spare lines if the card has room for them, and never gives room back. A fold then
/// moves only for text that would not fit otherwise.
void CardView::keepRoom()
{
    if (!isVisible())
        return;

    const int closedFolds = 3 * controlHeightFor(fontMetrics());
    for (QWidget* part : { m_summary, m_folds[0].content }) {
        const int needed = part->isVisible() ? part->layout()->totalHeightForWidth(m_summary->width()) : 0;
        const int free = viewport()->height() - m_summary->y() - needed - closedFolds;
        if (needed > part->minimumHeight())
            part->setMinimumHeight(needed + std::clamp(free, 0, 2 * rowHeightFor(fontMetrics())));
    }
    layOutCardNow(*this);
}

void CardView::forgetRoom()
{
    for (QWidget* part : { m_summary, m_folds[0].content, widget() })
        part->setMinimumHeight(0);
}

QSize CardView::sizeHint() const { return { 320, 320 }; }

QWidget* CardView::verdictBadge() const { return m_verdict; }

void CardView::setPlace(const QString& text) { showCardText(m_place, text); }

void CardView::setOwnControls(QWidget* controls) { m_ownControls->layout()->addWidget(controls); }

void CardView::addPageButtons(QWidget* buttons)
{
    m_pageButtons = buttons;
    auto* column = static_cast<QBoxLayout*>(widget()->layout());
    column->insertWidget(column->indexOf(m_step->buttons()), buttons);
}

void CardView::showOwnControls(bool isShown)
{
    m_ownControls->setVisible(isShown);
    m_step->buttons()->setHidden(isShown);
    showStepText();
}

void CardView::showStepText() { m_step->setVisible(m_ownControls->isHidden() && m_step->hasText()); }

void CardView::addToFold(Fold fold, QWidget* widget)
{
    // The buttons for the value stand above its changing rows.
    auto* column = static_cast<QBoxLayout*>(m_folds.at(size_t(fold)).content->layout());
    column->insertWidget(fold == Fold::Value ? 0 : column->count() - 1, widget);
}

void CardView::addTokenButton(QWidget* button) { m_facts->addButton(qsizetype(CardFact::Token), button); }

void CardView::showCard(const LockCard& card, const LockSubject& target, const FactSheet* sheet)
{
    if (!describesSameHold(card, m_card))
        forgetSelections();
    // The buttons also keep their places behind another page, because the user returns to the same lock.
    const bool isOtherTarget = isOtherCardTarget(target, m_target);
    if (isOtherTarget)
        m_step->forgetPlaces();
    if (isOtherTarget || !isVisible())
        forgetRoom();
    m_card = card;
    m_target = target;

    showHeading();
    m_facts->setRows(factRowsOf(card));
    showCardText(m_warnings, card.warnings.join(u'\n'));
    setTextTone(*m_warnings, CardTone::Warning);
    m_holdSteps->showSteps(holdStepTable(sheet, card.shownHold));
    m_step->showStep(card, target);
    showStepText();
    showEvidence();
    layOutCardNow(*this);
    keepRoom();
    Q_EMIT cardShown();
}

void CardView::showHeading()
{
    const Tone tone = toneOfCard(m_card.tone);
    m_verdict->setState(tone, m_card.tone >= CardTone::Warning ? toneIcon(tone) : QString(), m_card.verdict);
    showCardText(m_subject, m_card.title());
    showCardText(m_reason, capitalized(m_card.reason));
    if (const QString name = tr("%1: %2").arg(m_card.verdict, m_card.title()); name != accessibleName())
        setAccessibleName(name);
    if (const QString description = spokenCardDescription(m_card); description != accessibleDescription())
        setAccessibleDescription(description);
}

void CardView::showEvidence()
{
    // The steps explain the verdict in place of the sentence.
    const qsizetype mostUnfolded = m_holdSteps->table().showsMistake ? 0 : unfoldedEvidenceCount(m_card);
    const QStringList valueLabels { factLabel(FactPart::Stored), factLabel(FactPart::Related) };
    QList<FactRows::Row> decisive;
    std::array<QList<FactRows::Row>, 2> folded;
    for (const CardEvidence& line : std::as_const(m_card.evidence)) {
        const Fold fold = valueLabels.contains(line.label) ? Fold::Value : Fold::Evidence;
        const bool isUnfolded = line.isNeededForStep || (line.isDecisive && decisive.size() < mostUnfolded);
        (isUnfolded ? decisive : folded.at(size_t(fold))).append({ line.label, { line.text }, line.table });
    }
    for (const CardStep& step : std::as_const(m_card.furtherSteps)) {
        if (step.action != StepAction::ForceRelease && step.declaration.isEmpty())
            folded.at(size_t(Fold::Evidence)).append({ tr("Advice"), { step.text } });
    }

    m_decisive->setRows(decisive);
    m_decisive->setHidden(decisive.isEmpty());
    for (size_t i = 0; i < m_folds.size(); ++i) {
        const FoldParts& fold = m_folds.at(i);
        fold.rows->setRows(folded.at(i));
        fold.rows->setHidden(folded.at(i).isEmpty());
        fold.section->setHidden(fold.content->layout()->isEmpty());
    }

    const QString traced = CardValue { .observedAgo = m_card.tracedAgo.value_or(Milliseconds(0)) }.remark();
    m_folds[0].button->setText(traced.isEmpty() ? tr("Evidence") : tr("Evidence · traced %1").arg(traced));
}

void CardView::forgetSelections()
{
    for (const QList<QLabel*> labels = findChildren<QLabel*>(); QLabel * label : labels)
        clearSelection(label);
}

} // namespace lockscope
