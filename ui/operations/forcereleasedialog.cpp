// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/forcereleasedialog.h"
#include "common/sessiontrace.h"
#include "errors/errortext.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/nextholders.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/formarea.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "operations/actchoice.h"
#include "operations/cautionbox.h"
#include "operations/commandbox.h"
#include "operations/release/acttext.h"
#include "operations/releaseform.h"
#include "operations/releaseheading.h"
#include "operations/releaselist.h"
#include "operations/releasetext.h"
#include "operations/reportbuttons.h"
#include "operations/targetcard.h"
#include "operations/typedconfirmation.h"
#include "operations/writtenholdsbox.h"
#include "problemlines/releaseoutcome.h"
#include "reports/countertext.h"
#include "trace/releasetrace.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds releaseCardTick { 200 };
constexpr Milliseconds releaseListTick { 1000 };
constexpr QSize wideReleaseDialog { 900, 640 };
constexpr int narrowReleaseDialogLines = 30; // the width for one lock, in heights of a line

/// The warnings that the card of the lock at `shown` does not contain.
QStringList hiddenWarnings(const ReleaseReview& review, qsizetype shown)
{
    QStringList warnings;
    constexpr qsizetype mostWarnings = 2;
    const qsizetype count = review.finished() ? 0 : review.count();
    for (qsizetype i = 0; i < count && warnings.size() < mostWarnings; ++i) {
        // A lock that has not been read is not sent, so it has no warning yet.
        const bool isUnread = review.at(i).look == ReleaseCandidate::Look::Pending;
        if (isUnread || (i == shown && review.at(i).impact))
            continue;
        for (const QString& warning : review.warningsAt(i))
            warnings += displayText(review.at(i).seen.key, 60) + QStringLiteral(": ") + warning;
    }
    return warnings.mid(0, mostWarnings);
}

/// Then "any token" has no effect: a selection of holders is never widened.
bool areAllHoldersChosen(const ReleaseReview& review)
{
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (!review.at(i).chosen)
            return false;
    }
    return true;
}

QList<qsizetype> writtenLocksOfLiveHolders(const ReleaseReview& review, QList<qsizetype> locks)
{
    locks.removeIf([&review](qsizetype lock) {
        return review.holderStateAt(lock) != Liveness::Alive || !review.unconfirmedWriteAt(lock);
    });
    return locks;
}

} // namespace

ForceReleaseDialog::ForceReleaseDialog(LockRelease& release, const Options& options, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_release(release)
    , m_leftCount(options.leftCount)
    , m_isSelectionComplete(options.coverage.isComplete())
    , m_keepsSize(release.review().count() > 1 || options.selectedCount > 1)
    , m_form(new ReleaseForm(options.entries.order, release.review().count() > 1, options.isProduction(), this))
    , m_heading(
          new ReleaseHeading({ options.server, options.isProduction(), options.deadlockExits }, release.review(), this))
    , m_limit(new MessageStrip(this))
    , m_anyWarning(new MessageStrip(this))
    , m_counters(new MessageStrip(this))
    , m_area(new FormArea(this))
    , m_trace(options.trace)
    , m_card(new TargetCard(release.review().at(0), this))
    , m_more(new QToolButton(this))
    , m_act(new ActChoice(this))
    , m_commandBox(new CommandBox(this))
    , m_anyToken(new QCheckBox(tr("Force-release &even if the holder changes"), this))
    , m_cautions({ new CautionBox(ReleaseCaution::MayBeNoLock, this), new CautionBox(ReleaseCaution::NoWayBack, this) })
    , m_written(new WrittenHoldsBox(this))
    , m_missing(new QLabel(this))
    , m_missingEntry(mutedLabel({}, this))
    , m_progress(new QProgressBar(this))
    , m_report(new ReportButtons(this))
    , m_tryAgain(new QPushButton(tr("Try aga&in"), this))
    , m_handBack(new QPushButton(tr("Hand &back"), this))
    , m_stop(new QPushButton(tr("S&top"), this))
    , m_releaseButton(new QPushButton(this))
    , m_cancel(new QPushButton(tr("&Cancel"), this))
    , m_timer(new QTimer(this))
{
    build(options);
    m_act->select(options.entries.act);
    wire();
    refresh();
    resize(fitToScreen(*this, m_keepsSize ? wideReleaseDialog : sizeForOneLock(options.isProduction())));
}

ForceReleaseDialog::Entries ForceReleaseDialog::entries() const { return { m_form->order(), m_act->act() }; }

qsizetype ForceReleaseDialog::currentRow() const { return m_list ? m_list->currentLock().value_or(0) : 0; }

Milliseconds ForceReleaseDialog::validity() const { return readValidity(review().count(), m_isConnected); }

void ForceReleaseDialog::build(const Options& options)
{
    const qsizetype count = review().count();
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Force-releasing"));
    m_progress->hide();
    m_heading->addOmissions(options.coverage, review());
    buildLimit(options);
    auto* layout = addParts(new QVBoxLayout(this), { m_heading, m_limit });
    m_card->setKeyInHeading(count == 1 && ReleaseHeading::showsWholeKey(review()));
    if (options.trace)
        layout->addWidget((new ReleaseTrace(*options.trace, m_release, this))->warning());
    if (count > 1) {
        m_list = new ReleaseList(review(), m_trace ? &m_trace->nextHolders() : nullptr, this);
        layout->addWidget(m_list, 1);
    }
    if (count == 1 && options.ask) {
        const LockRecord& lock = review().at(0).seen;
        m_ask = new AskStrip(options.ask, lock.key, { lock.database, {} }, this);
    }
    fillArea();
    layout->addWidget(m_area, 1);
    // Never out of sight.
    for (CautionBox* box : std::as_const(m_cautions))
        layout->addWidget(box);
    m_counters->setObjectName(QStringLiteral("counters"));
    m_buttons = buildButtons();
    addParts(layout, { m_written, m_counters, m_anyWarning, m_missing, m_form, m_progress, m_buttons });
    orderTabs(layout);

    // The button keeps its place in the tab order, directly before the options that it opens.
    m_buttons->insertWidget(0, m_more);
    m_form->focusReason();
}

/// The rows that say that the lock is being read leave room for what the reply adds, so the buttons stay in place.
QSize ForceReleaseDialog::sizeForOneLock(bool mayAskForCode) const
{
    const int line = fontMetrics().height();
    const QMargins margins = layout()->contentsMargins();
    const int missing = review().finished() ? 0 : m_form->widestMissing() + m_buttons->spacing();
    const int buttons = m_buttons->minimumSize().grownBy(margins).width() + missing;
    const int width = std::max({ narrowReleaseDialogLines * line, layout()->totalMinimumSize().width(), buttons });
    const int lateLines = mayAskForCode ? 3 : 0; // the row for the typed confirmation

    const int facts = m_area->widget()->layout()->totalHeightForWidth(width - margins.left() - margins.right());
    const int others
        = layout()->totalHeightForWidth(width) - std::max(m_area->sizeHint().height(), m_area->minimumHeight());
    return { width, others + std::max(facts, m_area->minimumHeight()) + lateLines * line };
}

void ForceReleaseDialog::showAsReport()
{
    if (m_keepsSize)
        return show();

    m_form->setHidden(review().finished());
    m_more->setChecked(false);
    m_area->setMinimumSize(0, 2 * fontMetrics().height());
    show();

    // The layouts of a hidden dialog still have the sizes of the preview.
    layout()->activate();
    QRect place({}, fitToScreen(*this, sizeForOneLock(false)));
    place.moveCenter(geometry().center());
    setGeometry(place);
}

void ForceReleaseDialog::buildLimit(const Options& options)
{
    m_limit->setObjectName(QStringLiteral("safetyLimit"));
    const qsizetype batches = options.batch + (m_leftCount + options.limit - 1) / options.limit;
    if (batches == 1)
        return;
    const QString position = tr("Batch %1 of %2 covers %3 of the %4 selected locks (%5 remaining).")
                                 .arg(options.batch)
                                 .arg(batches)
                                 .arg(review().count())
                                 .arg(options.selectedCount)
                                 .arg(m_leftCount);
    if (m_leftCount == 0)
        return m_limit->showMessage(Tone::Info, position);
    m_limit->showMessage(Tone::Warning, position,
        options.limitFault.isEmpty()
            ? tr("The safety limit is %n locks per action. You can change it in Preferences.", nullptr,
                int(options.limit))
            : tr("Each action is limited to one lock until you fix the safety limit setting: %1")
                  .arg(options.limitFault));
    m_nextBatch = m_limit->addButton(tr("Next %n locks…", nullptr, int(std::min(m_leftCount, options.limit))));
    m_nextBatch->setObjectName(QStringLiteral("nextBatch"));
    m_nextBatch->setAutoDefault(false);
    connect(m_nextBatch, &QPushButton::clicked, this, &ForceReleaseDialog::nextBatchRequested);
}

void ForceReleaseDialog::fillArea()
{
    m_area->setAccessibleName(tr("Lock to force-release"));
    m_area->setMinimumHeight(m_list ? 2 * fontMetrics().height() : 100);
    auto* layout = flushLayout<QVBoxLayout>(m_area->widget());
    layout->addWidget(m_card);
    if (m_ask)
        layout->addWidget(m_ask);
    m_more->setObjectName(QStringLiteral("moreOptions"));
    setUpFold(m_more, tr("More options"), nullptr);
    addParts(layout, { m_more, m_act, m_commandBox, m_anyToken, boxStretch(1) });
}

QBoxLayout* ForceReleaseDialog::buildButtons()
{
    // Enter presses none of them, not even with the focus on it.
    for (QPushButton* button : { m_releaseButton, m_stop, m_handBack, m_tryAgain })
        button->setAutoDefault(false);
    m_cancel->setDefault(true);
    markPrimary(m_releaseButton);
    markDestructive(m_releaseButton);
    m_tryAgain->setToolTip(tr("Rereads the lock and asks for confirmation before making any changes"));
    m_handBack->setToolTip(tr("Restores the previous token if you still hold the lock"));
    m_missing->setWordWrap(true);
    m_missingEntry->setObjectName(QStringLiteral("missingEntry"));
    m_missingEntry->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    m_missingEntry->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    return addParts(new QHBoxLayout,
        { { m_missingEntry, 1 }, m_report, m_tryAgain, m_handBack, m_stop, m_releaseButton, m_cancel });
}

void ForceReleaseDialog::wire()
{
    connect(&m_release, &LockRelease::changed, this, &ForceReleaseDialog::refresh);
    if (m_trace)
        connect(&m_trace->nextHolders(), &NextHolders::changed, this, &ForceReleaseDialog::refresh);
    connect(&m_release, &LockRelease::acted, this, &ForceReleaseDialog::showOutcome);
    connect(&m_release, &LockRelease::failed, m_heading->strip(), &MessageStrip::showError);
    connect(m_commandBox, &CommandBox::toggled, this, [this](bool shown) {
        makeRoom();
        // After the layouts: it opens at the lower end of what is seen.
        if (shown)
            QTimer::singleShot(0, this, [this] { m_area->ensureWidgetVisible(m_commandBox); });
    });
    connect(m_more, &QToolButton::toggled, this, &ForceReleaseDialog::showMore);
    if (m_ask)
        connect(m_ask, &AskStrip::audienceChanged, this, &ForceReleaseDialog::refresh);
    connect(m_anyToken, &QCheckBox::toggled, this,
        [this](bool checked) { m_release.decide([checked](ReleaseReview& review) { review.setAnyToken(checked); }); });
    connect(m_act, &ActChoice::changed, this, &ForceReleaseDialog::refreshAct);
    wireConfirmations();
    connect(m_form, &ReleaseForm::changed, this, &ForceReleaseDialog::refreshButtons);
    connect(m_releaseButton, &QPushButton::clicked, this, &ForceReleaseDialog::confirm);
    connect(m_stop, &QPushButton::clicked, this, [this] {
        parkFocus();
        m_stop->setEnabled(false);
        m_release.stop();
    });
    connect(m_tryAgain, &QPushButton::clicked, this, [this] {
        m_form->clearCode();
        m_release.tryAgain();
        m_form->focusReason();
    });
    connect(m_handBack, &QPushButton::clicked, this, [this] {
        parkFocus();
        m_handBack->setEnabled(false);
        m_release.handBack();
    });
    connect(m_report, &ReportButtons::failed, m_heading->strip(), &MessageStrip::showError);
    connect(m_heading, &ReleaseHeading::otherLockChosen, this, &ForceReleaseDialog::otherLockChosen);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_timer, &QTimer::timeout, this, &ForceReleaseDialog::tick);
    m_timer->start(releaseCardTick);
    wireCard();
}

void ForceReleaseDialog::wireConfirmations()
{
    for (const CautionBox* box : std::as_const(m_cautions))
        connect(box, &CautionBox::accepted, this, [this](ReleaseCaution caution, bool accepted) {
            m_release.decide([caution, accepted](ReleaseReview& review) { review.accept(caution, accepted); });
        });
    connect(m_written, &WrittenHoldsBox::confirmed, this, [this](const QList<qsizetype>& locks) {
        m_release.decide([&locks](ReleaseReview& review) { review.acknowledgeWrites(locks); });
    });
    connect(m_written, &WrittenHoldsBox::withdrawn, this,
        [this] { m_release.decide([](ReleaseReview& review) { review.withdrawWriteConfirmations(); }); });
}

void ForceReleaseDialog::wireCard()
{
    connect(m_card, &TargetCard::adoptRequested, this, [this] {
        // What was said of the holder before says nothing of this one.
        m_form->clearReason();
        m_form->clearCode();
        m_release.adopt(currentRow());
        m_form->focusReason();
    });
    connect(m_card, &TargetCard::lookRequested, this, [this] { m_release.lookAt(currentRow()); });
    connect(m_card, &TargetCard::holdersChosen, this, [this](const QByteArrayList& tokens) {
        m_release.decide([this, &tokens](ReleaseReview& review) { review.choose(currentRow(), tokens); });
    });
    if (!m_list)
        return;
    connect(m_list, &ReleaseList::currentLockChanged, this, [this] {
        refreshCard();
        makeRoom();
    });
    connect(&m_list->locks(), &ReleaseListModel::exclusionWanted, this,
        [this](const QList<qsizetype>& locks, bool isExcluded) {
            m_form->clearCode(); // it confirmed other locks
            m_release.decide([&locks, isExcluded](ReleaseReview& review) {
                for (const qsizetype lock : locks)
                    review.setExcluded(lock, isExcluded);
                // Checking a holder that is shown as alive confirms the renewals that made it so.
                review.answerWrites(writtenLocksOfLiveHolders(review, locks), true);
            });
        });
}

void ForceReleaseDialog::setRefusal(const QString& refusal)
{
    if (m_refusal == refusal)
        return;
    m_refusal = refusal;
    refresh();
}

void ForceReleaseDialog::setConnected(bool isConnected)
{
    if (std::exchange(m_isConnected, isConnected) != isConnected)
        refresh();
}

void ForceReleaseDialog::showMore(bool isShown)
{
    refresh();
    if (m_keepsSize || !isVisible())
        return;

    if (isShown) {
        // Fewer facts wrap in a wide dialog, so that a low screen has room for them.
        m_foldedGeometry = geometry();
        const int added = std::max(fitToScreen(*this, wideReleaseDialog).width() - width(), 0);
        setGeometry(m_foldedGeometry.adjusted(-added / 2, 0, added - added / 2, 0));
    } else if (m_foldedGeometry.isValid()) {
        // The opened options have raised the minimum width.
        m_area->setMinimumWidth(0);
        layout()->activate();
        setGeometry(m_foldedGeometry);
    }
}

void ForceReleaseDialog::makeRoom()
{
    if (!m_keepsSize)
        m_area->makeRoom();
    if (!m_list)
        return;

    // The list gets all the room that the details do not need. Their height is known only after the next layout.
    QTimer::singleShot(0, this, [this] {
        const QWidget* details = m_area->widget();
        const int needed = details->hasHeightForWidth() ? details->heightForWidth(m_area->viewport()->width())
                                                        : details->sizeHint().height();
        m_area->setMaximumHeight(std::max(needed, m_area->minimumHeight()));
    });
}

void ForceReleaseDialog::keyPressEvent(QKeyEvent* event)
{
    if (isConfirmationKey(*event))
        m_releaseButton->click();
    else
        EnterSafeDialog::keyPressEvent(event);
}

/// Otherwise the focus of a button that is disabled moves to the next button, which a repeated key press would click.
void ForceReleaseDialog::parkFocus() { setFocus(); }

void ForceReleaseDialog::confirm()
{
    parkFocus();
    // The tally may be older than the latest replies.
    m_tally = ReleaseTally::of(review());
    m_form->follow(review(), m_tally);
    if (m_refusal.isEmpty() && m_form->isConfirmed())
        m_release.confirm(m_form->order());
}

/// The choice follows what is possible, and the decision follows the choice.
void ForceReleaseDialog::refreshAct()
{
    if (review().count() <= LockRelease::mostWeighed || m_more->isChecked() || m_act->act().act != LockAct::Release)
        m_act->update(review());
    const ReleaseAct act = m_act->act();
    if (act != review().act())
        m_release.decide([&act](ReleaseReview& review) { review.setAct(act); });
}

void ForceReleaseDialog::refresh()
{
    refreshAct();
    // The targets are fixed once they are sent.
    if (m_release.step() == LockRelease::Step::Deciding || m_release.step() == LockRelease::Step::Checking)
        m_tally = ReleaseTally::of(review());
    if (m_list)
        m_list->refresh(validity(), m_release.step() >= LockRelease::Step::Sending);
    refreshCard();
    const QSignalBlocker quiet(m_anyToken);
    m_anyToken->setChecked(review().anyToken());
    m_commandBox->showCommands(review());
    for (CautionBox* box : std::as_const(m_cautions))
        box->show(review());
    m_written->follow(review());
    m_heading->refresh(review(), m_tally);
    setWindowTitle(m_heading->title(review()));
    refreshWarning();
    refreshCounters();
    m_form->follow(review(), m_tally);
    if (!review().finished())
        m_form->show(); // a report can lead to another attempt
    refreshOptions();
    refreshButtons();
    refreshProgress();
    makeRoom();

    if (isVisible() && isReleasedPlainly() && !std::exchange(m_hasToldRelease, true))
        Q_EMIT releasedPlainly();
}

bool ForceReleaseDialog::isReleasedPlainly() const
{
    if (m_leftCount > 0 || !m_isSelectionComplete || m_release.step() != LockRelease::Step::Done)
        return false;

    // The search for counters can still add a note.
    const bool hasFurtherStep = m_release.isSearchingCounters() || !m_counters->isHidden();
    const QList<ForceReleaseResult> results = checkedOutcomes(review());
    const auto isPlain = [isLossAccepted = review().isAccepted(ReleaseCaution::NoWayBack)](
                             const ForceReleaseResult& result) { return isPlainRelease(result, isLossAccepted); };
    return !hasFurtherStep && !results.isEmpty() && std::ranges::all_of(results, isPlain);
}

void ForceReleaseDialog::refreshOptions()
{
    const bool isFinished = review().finished();
    const bool isRelease = review().act().act == LockAct::Release;
    // Another action is never out of sight, and neither are the options that get around a refusal.
    const bool isRefused = review().at(currentRow()).look == ReleaseCandidate::Look::Same
        && !review().at(currentRow()).chosen && review().forecast(currentRow()).outcome == ReleaseOutcome::Refused;
    if (isRefused && !std::exchange(m_wasExpanded, true))
        m_more->setChecked(true);
    const bool isOpen = m_more->isChecked() && !isFinished;
    m_more->setVisible(!isFinished);
    m_card->setBrief(!isOpen);
    m_act->setVisible(isOpen || (!isRelease && !isFinished));
    m_commandBox->setVisible(isOpen);
    m_anyToken->setVisible(
        (isOpen || review().anyToken()) && isRelease && !isFinished && !areAllHoldersChosen(review()));
    m_form->setExpanded(isOpen);
    if (m_ask)
        m_ask->setVisible(m_ask->audience() == AskStrip::Audience::Somebody
                ? !isFinished
                : isOpen && m_ask->audience() == AskStrip::Audience::Unknown);
    if (m_nextBatch) {
        m_nextBatch->setVisible(isFinished || (m_tally.isAllRead && m_tally.locks == 0));
        m_nextBatch->setEnabled(m_refusal.isEmpty());
        m_nextBatch->setToolTip(m_refusal);
    }
}

void ForceReleaseDialog::refreshWarning()
{
    if (!review().finished() && review().anyToken() && !areAllHoldersChosen(review()))
        m_anyWarning->showMessage(Tone::Danger,
            tr("The token is not checked. If another client acquires the lock just before the release, that client's "
               "lock is released instead."));
    else if (m_release.differs() && ReleaseHeading::statesHolderChange(review()))
        m_anyWarning->showMessage(Tone::Warning, tr("Nothing was sent."));
    else if (m_release.differs())
        m_anyWarning->showMessage(Tone::Warning, tr("The lock has changed since you selected it. Nothing was sent."),
            m_tally.locks > 0 ? tr("Review the change and confirm again.") : QString());
    else if (const QStringList warnings = hiddenWarnings(review(), m_card->isHidden() ? -1 : currentRow());
             !warnings.isEmpty())
        m_anyWarning->showMessage(Tone::Warning, warnings.join(QLatin1Char('\n')));
    else
        m_anyWarning->clear();
}

/// The note outlasts the release, because the counters still need attention then.
void ForceReleaseDialog::refreshCounters()
{
    constexpr qsizetype mostShownCounters = 3;
    const CounterNote note = counterNote(review(), mostShownCounters);
    if (note.text.isEmpty())
        m_counters->clear();
    else if (note.text != m_counters->text())
        m_counters->showMessage(note.isWarning ? Tone::Warning : Tone::Neutral, note.text);
}

void ForceReleaseDialog::refreshCard()
{
    m_card->setVisible(!m_list || m_list->currentLock());
    m_card->setReadValidity(validity());
    m_card->setFactSources(m_trace);
    // Two equal tokens would not say what has happened.
    const ReleaseCandidate& shown = review().at(currentRow());
    const bool hasSameToken = shown.guards.value(shown.seen.token).isBroken && shown.found.token == shown.seen.token;
    m_card->setChangeInHeading(ReleaseHeading::statesHolderChange(review()) && !hasSameToken);
    m_card->setAct(review().act().act);
    ReleaseCandidate candidate = review().at(currentRow());
    if (candidate.result && m_trace)
        candidate.result = m_trace->nextHolders().named(*candidate.result);
    m_card->show(candidate, review().anyToken());
    m_card->setBusy(m_release.step() == LockRelease::Step::Checking || m_release.step() == LockRelease::Step::Sending);
}

QString ForceReleaseDialog::missing() const
{
    if (!m_refusal.isEmpty())
        return m_refusal;
    if (!m_tally.isAllRead)
        return m_list ? tr("Reading the locks: %L1 left").arg(m_tally.pending) : tr("Waiting for the server's reply");
    if (review().lacksConnection() && review().obstacle(LockAct::KillConnection).isEmpty())
        return tr("Select the connection to close");
    if (ReleaseHeading::statesHolderChange(review()))
        return {};
    if (!review().unconfirmedWrites().isEmpty())
        return tr("Acknowledge the warning above first");
    const ReleaseCandidate& lock = review().at(0);
    if (lock.members && lock.look == ReleaseCandidate::Look::HolderChanged)
        return tr("The members have changed. Show the new members, or cancel.");
    if (review().count() == 1 && review().forecast(0).outcome == ReleaseOutcome::HolderChanged)
        return tr("The holder has changed. Select the new holder, or cancel.");
    if (review().count() == 1 && lock.look == ReleaseCandidate::Look::Failed)
        return tr("The lock could not be read");
    if (const ReleaseForecast expected = review().forecast(0); review().count() == 1 && expected.error)
        return expected.error->detail;
    if (m_list && m_tally.unchecked == review().count())
        return tr("Check the locks to force-release");
    if (m_tally.locks == 0)
        return tr("Nothing to force-release");
    if (m_tally.lacksYes)
        return tr("Acknowledge the warning above first");
    return {};
}

void ForceReleaseDialog::refreshButtons()
{
    const bool open = m_release.step() == LockRelease::Step::Deciding;
    const bool isRelease = review().act().act == LockAct::Release;
    if (m_list)
        m_list->locks().setEditable(open);
    m_heading->setExitsEnabled(open && m_refusal.isEmpty());
    for (QWidget* input : std::initializer_list<QWidget*> { m_anyToken, m_form, m_act, m_written })
        input->setEnabled(open);
    for (CautionBox* box : std::as_const(m_cautions))
        box->setEnabled(open);
    m_releaseButton->setText(isRelease ? releaseButtonText() : actEffect(review().act().act, review().act().ttlMs));
    const bool isAnswered = !m_tally.lacksYes && review().unconfirmedWrites().isEmpty();
    const bool hasTargets = m_tally.isAllRead && m_tally.locks > 0 && isAnswered;
    const bool isFilledIn = !m_form->order().reason.trimmed().isEmpty() && m_form->isConfirmed();
    m_releaseButton->setEnabled(open && m_refusal.isEmpty() && hasTargets && isFilledIn);
    m_releaseButton->setToolTip(m_refusal.isEmpty() ? tr("Confirm (Ctrl+Enter)") : m_refusal);
    m_releaseButton->setVisible(!review().finished());
    if (m_ask) {
        m_ask->setAllowed(open && m_refusal.isEmpty());
        m_ask->setReason(m_form->order().reason.trimmed());
    }
    m_stop->setVisible(m_release.step() == LockRelease::Step::Sending && m_list);
    m_tryAgain->setVisible(m_release.mayTryAgain());
    m_handBack->setVisible(review().act().act == LockAct::TakeOver && !review().handBackTargets().isEmpty());
    m_missing->setText(open ? missing() : progressText());
    m_missing->setHidden(m_missing->text().isEmpty());
    m_missingEntry->setText(open && hasTargets && m_missing->isHidden() ? m_form->missing() : QString());
    // What was sent cannot be called back: closing only looks away, and the result is told in the window.
    m_cancel->setText(open ? tr("&Cancel") : tr("&Close"));
}

QString ForceReleaseDialog::releaseButtonText() const
{
    const qsizetype locks = m_tally.locks;
    if (m_tally.targets > locks)
        return (m_tally.hasSharedLock ? tr("&Force-release %1 holders") : tr("&Force-release %1 keys"))
            .arg(m_tally.targets);
    return m_list && locks > 0 ? tr("&Force-release %1 locks", nullptr, pluralCount(locks)).arg(locks)
                               : tr("&Force-release");
}

QString ForceReleaseDialog::progressText() const
{
    if (m_release.isFollowing())
        return tr("Checking for the next holder…");
    if (m_release.step() != LockRelease::Step::Sending)
        return {};
    return m_list ? tr("%1 of %2").arg(m_release.sentCount()).arg(m_tally.targets)
                  : tr("Waiting for the server's reply");
}

void ForceReleaseDialog::refreshProgress()
{
    const LockRelease::Step step = m_release.step();
    m_progress->setVisible(
        step == LockRelease::Step::Checking || step == LockRelease::Step::Sending || m_release.isFollowing());
    if (step == LockRelease::Step::Sending && m_release.sentCount() > 0) {
        m_progress->setRange(0, int(m_tally.targets));
        m_progress->setValue(int(m_release.sentCount()));
    } else if (!m_release.isFollowing()) {
        m_progress->setRange(0, 0);
    }
    if (step == LockRelease::Step::Done)
        m_report->setReport({ {}, m_release.order().reason, m_release.order().ticket }, review());
}

void ForceReleaseDialog::showOutcome()
{
    const QList<ForceReleaseResult> results = checkedOutcomes(review());
    const bool allWell = std::all_of(
        results.begin(), results.end(), [](const ForceReleaseResult& result) { return isAchieved(result.outcome); });
    const bool isHandedBack = !results.isEmpty() && results.first().target.act == LockAct::HandBack;
    m_heading->strip()->showMessage(!allWell || !m_isSelectionComplete ? Tone::Warning
            : m_leftCount > 0                                          ? Tone::Info
                                                                       : Tone::Positive,
        (isHandedBack ? tr("Handing back: %1") : tr("Result: %1")).arg(releaseSummary(results)));
    m_cancel->setFocus();
}

void ForceReleaseDialog::tick()
{
    if (!isVisible())
        return;

    // A list costs far more to paint than a card, and shows whole seconds.
    m_timer->setInterval(m_list && !m_release.isFollowing() ? releaseListTick : releaseCardTick);
    m_card->tick();
    if (m_list)
        m_list->viewport()->update(); // TTLs count down, and a server that stops replying sends no signal
    else
        makeRoom(); // the card gains rows and lines as its evidence grows
    if (!m_release.isFollowing())
        return;
    const auto left
        = std::chrono::duration_cast<Milliseconds>(m_release.followedUntil() - SystemClock::instance().now()).count();
    const auto whole = int(m_release.followWindow().count());
    m_progress->setRange(0, whole);
    m_progress->setValue(int(std::clamp<qint64>(whole - left, 0, whole)));
}

} // namespace lockscope
