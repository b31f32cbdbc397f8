// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/forcereleasedialog.h"
#include "base/errortext.h"
#include "common/sessiontrace.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/locktext.h"
#include "common/nextholders.h"
#include "common/style/themestyle.h"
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
#include "operations/releaselist.h"
#include "operations/releasetext.h"
#include "operations/reportbuttons.h"
#include "operations/targetcard.h"
#include "trace/releasetrace.h"

#include <QCheckBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalBlocker>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

/// The warnings that the card of the lock at `shown` does not contain.
QStringList hiddenWarnings(const ReleaseReview& review, qsizetype shown)
{
    QStringList warnings;
    for (qsizetype i = 0; i < review.count() && !review.finished(); ++i) {
        if (i == shown && review.at(i).impact)
            continue;
        for (const QString& warning : review.warningsAt(i))
            warnings += displayText(review.at(i).seen.key, 60) + QStringLiteral(": ") + warning;
    }
    return warnings.mid(0, 2);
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

} // namespace

ForceReleaseDialog::ForceReleaseDialog(LockRelease& release, const Options& options, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_release(release)
    , m_isProduction(options.environment == Environment::Production)
    , m_leftCount(options.leftCount)
    , m_isSelectionComplete(options.coverage.isComplete())
    , m_keepsSize(release.review().count() > 1 || options.selectedCount > 1)
    , m_form(new ReleaseForm(options.entries.order, release.review().count() > 1, m_isProduction, this))
    , m_warning(new MessageStrip(this))
    , m_advice(textLabel({}, this))
    , m_limit(new MessageStrip(this))
    , m_anyWarning(new MessageStrip(this))
    , m_area(new FormArea(this))
    , m_trace(options.trace)
    , m_card(new TargetCard(release.review().at(0), this))
    , m_more(new QToolButton(this))
    , m_act(new ActChoice(this))
    , m_commandBox(new CommandBox(this))
    , m_anyToken(new QCheckBox(tr("Release &even if the holder changes"), this))
    , m_cautions({ new CautionBox(ReleaseCaution::MayBeNoLock, this), new CautionBox(ReleaseCaution::NoWayBack, this) })
    , m_missing(new QLabel(this))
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
}

ForceReleaseDialog::~ForceReleaseDialog() = default;

ForceReleaseDialog::Entries ForceReleaseDialog::entries() const { return { m_form->order(), m_act->act() }; }

qsizetype ForceReleaseDialog::currentRow() const { return m_list ? m_list->currentRow() : 0; }

void ForceReleaseDialog::build(const Options& options)
{
    const qsizetype count = review().count();
    const QString title = count == 1 ? tr("Force-release a lock") : tr("Force-release %1 locks").arg(count);
    setWindowTitle(m_isProduction ? tr("PRODUCTION \u2013 %1").arg(title) : title);
    introduce();
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Releasing"));
    m_progress->hide();
    auto* layout = addParts(new QVBoxLayout(this), { buildServer(options.server), m_warning });
    m_advice->setObjectName(QStringLiteral("releaseAdvice"));
    makeBold(m_advice);
    layout->addWidget(m_advice);
    if (!options.usualHold.isEmpty())
        layout->addWidget(new QLabel(capitalized(boundsInWords(options.usualHold)), this));
    m_exits = buildExits(options.deadlockExits);
    layout->addWidget(m_exits);
    buildLimit(options);
    addParts(layout, { m_limit, buildOmissions(options.coverage) });
    if (options.trace)
        layout->addWidget((new ReleaseTrace(*options.trace, m_release, this))->warning());
    if (count > 1) {
        m_list = new ReleaseList(review(), this);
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
    addParts(layout, { m_anyWarning, m_form, m_progress, buildButtons() });
    orderTabs(layout);
    m_form->focusReason();
    // There is room for what the server's reply adds, so that the buttons stay where they are.
    const int lines = 28 + 2 * int(options.deadlockExits.size()) + (m_isProduction ? 4 : 0);
    resize(fitToScreen(*this, { 700, m_keepsSize ? 720 : lines * fontMetrics().height() }));
}

QWidget* ForceReleaseDialog::buildExits(const QList<DeadlockExit>& exits)
{
    auto* box = new QWidget(this);
    auto* layout = flushLayout<QVBoxLayout>(box);
    for (const DeadlockExit& choice : exits) {
        auto* button = new QRadioButton(QString(choice.effect).replace(u'&', QStringLiteral("&&")), box);
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // long names must not widen the dialog
        button->setChecked(choice.lock->id == review().at(0).seen.id);
        if (!button->isChecked())
            connect(
                button, &QRadioButton::clicked, this, [this, lock = choice.lock] { Q_EMIT otherLockChosen(*lock); });
        layout->addWidget(button);
    }
    return box;
}

void ForceReleaseDialog::refreshAdvice()
{
    std::vector<AdvisedHold> holds;
    for (qsizetype i = 0; i < review().count(); ++i) {
        if (const ReleaseCandidate& lock = review().at(i); lock.look == ReleaseCandidate::Look::Same && lock.impact)
            holds.push_back({ &lock.seen, verdictOfCandidate(lock) });
    }
    const bool isOpen = !review().finished();
    m_advice->setText(holds.empty() ? QStringLiteral(" ") : releaseAdvice(holds));
    m_advice->setVisible(isOpen);
    m_exits->setVisible(isOpen && m_exits->layout()->count() > 0);
    m_exits->setEnabled(m_release.step() == LockRelease::Step::Deciding && m_refusal.isEmpty());
}

QWidget* ForceReleaseDialog::buildOmissions(const Coverage& coverage)
{
    auto* strip = new MessageStrip(this);
    strip->setObjectName(QStringLiteral("omissions"));
    QStringList lines;
    for (const BlindSpot& spot : coverage.blindSpots()) {
        if (spot.couldChangeAnswer)
            lines += spot.message;
    }
    // The card of a single skipped lock already says why.
    if (lines.isEmpty() || (review().count() == 1 && !review().at(0).skipReason.isEmpty()))
        return strip;
    if (coverage.has(BlindSpot::Kind::UnknownAges))
        lines += tr("To release the skipped locks anyway, remove the age condition from the filter.");
    strip->showMessage(Tone::Warning, tr("Some matching locks may not be selected."), lines.join(QLatin1Char('\n')));
    return strip;
}

QWidget* ForceReleaseDialog::buildServer(const QString& server)
{
    QLabel* label = textLabel(tr("Server: %1").arg(server), this);
    label->setObjectName(QStringLiteral("server"));
    makeBold(label);
    return label;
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

/// What the act means, before it is decided.
void ForceReleaseDialog::introduce()
{
    const qsizetype count = review().count();
    const QString what = count == 1
        ? tr("Another client may still be using this lock, and is not notified.")
        : tr("Other clients may still be using these %1 locks, and are not notified.").arg(count);
    m_warning->showMessage(
        m_isProduction ? Tone::Danger : Tone::Warning, m_isProduction ? tr("PRODUCTION. %1").arg(what) : what);
}

void ForceReleaseDialog::fillArea()
{
    m_area->setAccessibleName(tr("Lock to release"));
    m_area->setMinimumHeight(100);
    auto* layout = flushLayout<QVBoxLayout>(m_area->widget());
    layout->addWidget(m_card);
    if (m_ask)
        layout->addWidget(m_ask);
    m_more->setObjectName(QStringLiteral("moreOptions"));
    setUpFold(m_more, tr("Other actions and details"), nullptr);
    addParts(layout, { m_more, m_act, m_commandBox, m_anyToken, boxStretch(1) });
}

QLayout* ForceReleaseDialog::buildButtons()
{
    // Enter presses none of them, not even with the focus on it.
    for (QPushButton* button : { m_releaseButton, m_stop, m_handBack, m_tryAgain })
        button->setAutoDefault(false);
    m_cancel->setDefault(true);
    m_releaseButton->setProperty(ThemeStyle::isDangerous, true);
    m_tryAgain->setToolTip(tr("Rereads the lock and asks for confirmation before making any changes"));
    m_handBack->setToolTip(tr("Restores the previous token if you still hold the lock"));
    m_missing->setWordWrap(true);
    return addParts(
        new QHBoxLayout, { { m_missing, 1 }, m_report, m_tryAgain, m_handBack, m_stop, m_releaseButton, m_cancel });
}

void ForceReleaseDialog::wire()
{
    connect(&m_release, &LockRelease::changed, this, &ForceReleaseDialog::refresh);
    if (m_trace)
        connect(&m_trace->nextHolders(), &NextHolders::changed, this, &ForceReleaseDialog::refresh);
    connect(&m_release, &LockRelease::acted, this, &ForceReleaseDialog::showOutcome);
    connect(&m_release, &LockRelease::failed, m_warning, &MessageStrip::showError);
    connect(m_commandBox, &CommandBox::toggled, this, [this](bool shown) {
        // After the layouts: it opens at the lower end of what is seen.
        if (shown)
            QTimer::singleShot(0, this, [this] { m_area->ensureWidgetVisible(m_commandBox); });
    });
    connect(m_more, &QToolButton::toggled, this, &ForceReleaseDialog::refresh);
    if (m_ask)
        connect(m_ask, &AskStrip::audienceChanged, this, &ForceReleaseDialog::refresh);
    connect(m_anyToken, &QCheckBox::toggled, this,
        [this](bool checked) { m_release.decide([checked](ReleaseReview& review) { review.setAnyToken(checked); }); });
    connect(m_act, &ActChoice::changed, this, &ForceReleaseDialog::refreshAct);
    for (const CautionBox* box : std::as_const(m_cautions))
        connect(box, &CautionBox::accepted, this, [this](ReleaseCaution caution, bool accepted) {
            m_release.decide([caution, accepted](ReleaseReview& review) { review.accept(caution, accepted); });
        });
    connect(m_form, &ReleaseForm::changed, this, &ForceReleaseDialog::refreshButtons);
    connect(m_releaseButton, &QPushButton::clicked, this, &ForceReleaseDialog::confirm);
    connect(m_stop, &QPushButton::clicked, this, [this] {
        parkFocus();
        m_stop->setEnabled(false);
        m_release.stop();
    });
    connect(m_tryAgain, &QPushButton::clicked, this, [this] {
        introduce();
        m_form->clearCode();
        m_release.tryAgain();
        m_form->focusReason();
    });
    connect(m_handBack, &QPushButton::clicked, this, [this] {
        parkFocus();
        m_handBack->setEnabled(false);
        m_release.handBack();
    });
    connect(m_report, &ReportButtons::failed, m_warning, &MessageStrip::showError);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_timer, &QTimer::timeout, this, &ForceReleaseDialog::tick);
    m_timer->start(std::chrono::milliseconds(200));
    wireCard();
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
    connect(m_list, &ReleaseList::rowChanged, this, &ForceReleaseDialog::refreshCard);
    connect(m_list, &ReleaseList::excludedChanged, this, [this](qsizetype index, bool excluded) {
        m_release.decide([index, excluded](ReleaseReview& review) { review.setExcluded(index, excluded); });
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

void ForceReleaseDialog::makeRoom()
{
    // The details scroll, so that the buttons stay where they are.
    if (!m_keepsSize && !m_more->isChecked())
        m_area->makeRoom();
}

/// Otherwise the focus of a button that is disabled moves to the next button, which a repeated key press would click.
void ForceReleaseDialog::parkFocus() { setFocus(); }

void ForceReleaseDialog::confirm()
{
    parkFocus();
    if (m_refusal.isEmpty() && m_form->confirms(review()))
        m_release.confirm(m_form->order());
}

/// The choice follows what is possible, and the decision follows the choice.
void ForceReleaseDialog::refreshAct()
{
    m_act->update(review());
    const ReleaseAct act = m_act->act();
    if (act != review().act())
        m_release.decide([&act](ReleaseReview& review) { review.setAct(act); });
}

void ForceReleaseDialog::refresh()
{
    refreshAct();
    refreshList();
    refreshCard();
    const QSignalBlocker quiet(m_anyToken);
    m_anyToken->setChecked(review().anyToken());
    m_commandBox->showCommands(review());
    for (CautionBox* box : std::as_const(m_cautions))
        box->show(review());
    refreshAdvice();
    refreshWarning();
    m_form->showCodeOf(review());
    refreshOptions();
    refreshButtons();
    refreshProgress();
    makeRoom();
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
        m_nextBatch->setVisible(isFinished || (review().allLooked() && review().targetCount() == 0));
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
    else if (m_release.differs())
        m_anyWarning->showMessage(Tone::Warning, tr("The lock has changed since you selected it. Nothing was sent."),
            review().targetCount() > 0 ? tr("Review the change and confirm again.") : QString());
    else if (const QStringList warnings = hiddenWarnings(review(), currentRow()); !warnings.isEmpty())
        m_anyWarning->showMessage(Tone::Warning, warnings.join(QLatin1Char('\n')));
    else
        m_anyWarning->clear();
}

void ForceReleaseDialog::refreshList()
{
    if (m_list)
        m_list->show(
            review(), readValidity(review().count(), m_isConnected), m_trace ? &m_trace->nextHolders() : nullptr);
}

void ForceReleaseDialog::refreshCard()
{
    m_card->setReadValidity(readValidity(review().count(), m_isConnected));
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
    if (!review().allLooked())
        return tr("Waiting for the server's reply");
    if (review().lacksConnection() && review().obstacle(LockAct::KillConnection).isEmpty())
        return tr("Select the connection to close");
    const ReleaseCandidate& lock = review().at(0);
    if (review().count() == 1 && review().forecast(0).outcome == ReleaseOutcome::HolderChanged)
        return tr("The holder has changed. Release the new holder's lock, or cancel.");
    if (review().count() == 1 && lock.look == ReleaseCandidate::Look::Failed)
        return tr("The lock could not be read");
    if (const ReleaseForecast expected = review().forecast(0); review().count() == 1 && expected.error)
        return expected.error->detail;
    if (review().targetCount() == 0)
        return tr("Nothing to release");
    if (review().lacksYes())
        return tr("Acknowledge the warning above first");
    if (m_form->order().reason.trimmed().isEmpty())
        return {}; // the field's label says that it is required
    return m_form->confirms(review()) ? QString() : tr("Type the four confirmation characters");
}

void ForceReleaseDialog::refreshButtons()
{
    const bool open = m_release.step() == LockRelease::Step::Deciding;
    const bool isRelease = review().act().act == LockAct::Release;
    if (m_list)
        m_list->setBusy(!open);
    for (QWidget* input : std::initializer_list<QWidget*> { m_anyToken, m_form, m_act })
        input->setEnabled(open);
    for (CautionBox* box : std::as_const(m_cautions))
        box->setEnabled(open);
    m_releaseButton->setText(isRelease ? releaseButtonText() : actEffect(review().act().act, review().act().ttlMs));
    m_releaseButton->setEnabled(
        open && m_refusal.isEmpty() && m_form->confirms(review()) && review().isReady(m_form->order().reason));
    m_releaseButton->setToolTip(m_refusal);
    m_releaseButton->setVisible(!review().finished());
    if (m_ask) {
        m_ask->setAllowed(open && m_refusal.isEmpty());
        m_ask->setReason(m_form->order().reason.trimmed());
    }
    m_stop->setVisible(m_release.step() == LockRelease::Step::Sending && m_list);
    m_tryAgain->setVisible(m_release.mayTryAgain());
    m_handBack->setVisible(!review().handBackTargets().isEmpty());
    m_missing->setText(open ? missing() : progressText());
    // What was sent cannot be called back: closing only looks away, and the result is told in the window.
    m_cancel->setText(open ? tr("&Cancel") : tr("&Close"));
}

QString ForceReleaseDialog::releaseButtonText() const
{
    const qsizetype locks = review().targetCount();
    if (const QList<ForceReleaseTarget> targets = review().targets(); targets.size() > locks)
        return std::ranges::any_of(targets, &ForceReleaseTarget::isOneOfSeveral)
            ? tr("&Force-release %1 holders").arg(targets.size())
            : tr("&Force-release %1 keys").arg(targets.size());
    return m_list && locks > 0 ? tr("&Force-release %1 locks", nullptr, pluralCount(locks)).arg(locks)
                               : tr("&Force-release");
}

QString ForceReleaseDialog::progressText() const
{
    if (m_release.isFollowing())
        return tr("Checking for the next holder…");
    if (m_release.step() != LockRelease::Step::Sending)
        return {};
    return m_list ? tr("%1 of %2").arg(m_release.sentCount()).arg(review().targets().size()) : tr("Releasing\u2026");
}

void ForceReleaseDialog::refreshProgress()
{
    const LockRelease::Step step = m_release.step();
    m_progress->setVisible(
        step == LockRelease::Step::Checking || step == LockRelease::Step::Sending || m_release.isFollowing());
    if (step == LockRelease::Step::Sending && m_release.sentCount() > 0) {
        m_progress->setRange(0, int(review().targets().size()));
        m_progress->setValue(int(m_release.sentCount()));
    } else if (!m_release.isFollowing()) {
        m_progress->setRange(0, 0);
    }
    if (step == LockRelease::Step::Done)
        m_report->setReport({ {}, m_release.order().reason, m_release.order().ticket }, review().results());
}

void ForceReleaseDialog::showOutcome()
{
    const QList<ForceReleaseResult> results = review().results();
    const bool allWell = std::all_of(
        results.begin(), results.end(), [](const ForceReleaseResult& result) { return isAchieved(result.outcome); });
    const bool isHandedBack = !results.isEmpty() && results.first().target.act == LockAct::HandBack;
    m_warning->showMessage(!allWell || !m_isSelectionComplete ? Tone::Warning
            : m_leftCount > 0                                 ? Tone::Info
                                                              : Tone::Positive,
        (isHandedBack ? tr("Handing back: %1") : tr("Result: %1")).arg(releaseSummary(results)));
    m_cancel->setFocus();
}

void ForceReleaseDialog::tick()
{
    m_card->tick();
    if (!review().finished())
        refreshList(); // a server that stops replying sends no signal
    if (!m_release.isFollowing())
        return;
    const auto left
        = std::chrono::duration_cast<Milliseconds>(m_release.followedUntil() - SystemClock::instance().now()).count();
    const auto whole = int(m_release.followWindow().count());
    m_progress->setRange(0, whole);
    m_progress->setValue(int(std::clamp<qint64>(whole - left, 0, whole)));
}

} // namespace lockscope
