// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/currenthold.h"

#include "base/async/workerpool.h"
#include "base/durationtext.h"
#include "card/cardview.h"
#include "card/livecard.h"
#include "card/stepbox.h"
#include "common/lockactionbar.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"
#include "families/model/lockholders.h"
#include "locks/ownholds.h"
#include "locks/renewedtoken.h"
#include "locks/status/health.h"
#include "locktable/locktablemodel.h"
#include "reports/diagnosis/pagereport.h"
#include "story/holdpicture.h"
#include "story/periodcard.h"
#include "table/lockrows.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr Milliseconds currentHoldTick { 250 };
/// A search reads every row, so a long list is searched less often.
constexpr qsizetype rowsPerMsOfSearchPause = 500;

struct ListedLockJob {
    std::shared_ptr<const LockRows> rows;
    QByteArray key;
    qint32 database = 0;
    SharedLock found {};
};

void findListedLock(ListedLockJob& job)
{
    constexpr quint32 slice = 4096; // the GUI thread may write between slices
    for (quint32 first = 0;; first += slice) {
        const auto reading = job.rows->lockForReading();
        if (first >= job.rows->slotEnd())
            return;

        for (quint32 slot = first; slot < first + slice; ++slot) {
            const LockRecord* lock = job.rows->at(slot);
            if (lock && lock->key == job.key && lock->database == job.database) {
                job.found = job.rows->shared(slot);
                return;
            }
        }
    }
}

/// `isSettled`: a target without a hold means that the lock was free when it was selected.
bool isAnotherHold(const LockSubject::Lock& target, const LockRecord& shown, bool isSettled)
{
    if (!target.hold)
        return isSettled && target.tracedTokens.isEmpty();

    // A hold that only a trace or a search has found has no row, and may lack its token.
    const bool isAnotherRow = target.hold->id.isValid() && target.hold->id != shown.id;
    return isAnotherRow || (target.hold->hasToken && !continuesToken(*target.hold, shown));
}

} // namespace

CurrentHold::CurrentHold(const Session& session, const LockTableModel& model, Settings& settings, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_model(model)
    , m_card(new CardView(settings, this))
    , m_live(new LiveCard(session, m_card))
    , m_period(new PeriodCard(this))
    , m_sentenceBox(new QWidget(this))
    , m_sentence(new MessageStrip(this))
    , m_actions(new LockActionBar(this))
{
    setObjectName(QStringLiteral("currentHold"));
    m_actions->offerOnlyRelease();
    m_actions->reserveRoomForRelease();
    m_card->stepBox()->omitPageButtons();
    m_period->hide();
    m_sentence->setObjectName(QStringLiteral("clientSentence"));
    m_sentence->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    flushLayout<QVBoxLayout>(m_sentenceBox)->addWidget(m_sentence);
    m_footer = addParts(new QVBoxLayout, { m_sentenceBox });
    m_footer->setContentsMargins(paneMargin, controlSpacing, paneMargin, 0);

    // The button is above every text that changes, and away from the line's Show button, which opens this page.
    auto* header
        = addParts(new QHBoxLayout, { m_actions, boxStretch(1), m_card->verdictBadge(), m_period->stateBadge() });
    header->setContentsMargins(paneMargin, controlSpacing, paneMargin, 0);
    header->addStrut(controlHeightFor(fontMetrics()));
    // The stretch takes the spare height only while the card of the hold is hidden.
    addParts(paddedLayout<QVBoxLayout>(this, { dividerWidth, 0, 0, controlSpacing }, 0),
        { header, { m_card, 1000 }, m_period, m_footer, boxStretch(1) });

    m_nextSearch.setSingleShot(true);
    connect(&m_tick, &QTimer::timeout, this, &CurrentHold::follow);
    connect(&session, &Session::momentChanged, this, &CurrentHold::refresh);
    connect(&session, &Session::deploymentChanged, this, [this] {
        // The hold belongs to the previous server.
        setLock(m_target ? std::optional<LockSubject::Lock>({ m_target->key, m_target->database }) : std::nullopt);
    });
    connect(m_card, &CardView::cardShown, this, [this] {
        const bool isHeld = !m_card->card().fact(CardFact::Holder).text.isEmpty();
        const LockRecord* row = m_listed.isValid() ? m_model.record(m_listed) : nullptr;
        m_actions->setOffersRelease((isHeld || m_card->card().releaseCount > 0) && !(row && isOwnHold(*row)));
    });
    m_tick.start(currentHoldTick);
    hide();
}

void CurrentHold::paintEvent(QPaintEvent* /*event*/)
{
    // In a narrow window, the card is above the history instead of beside it.
    const QRect divider = x() > 0 ? QRect(0, 0, 1, height()) : QRect(0, height() - 1, width(), 1);
    QPainter(this).fillRect(divider, currentColors().border);
}

void CurrentHold::setLock(const std::optional<LockSubject::Lock>& lock)
{
    ++m_generation;
    m_isSearching = false;
    m_wasSearched = false;
    m_isDeselected = false;
    m_nextSearch.stop();

    m_target = lock;
    const SharedLock hold = lock ? lock->hold : SharedLock();
    const LockRecord* row = hold && hold->id.isValid() ? m_model.record(hold->id) : nullptr;
    m_listed = row && row->key == lock->key && row->database == lock->database ? row->id : LockId();
    setTarget(hold);
    refresh();
    follow();
}

void CurrentHold::deselect()
{
    m_isDeselected = true;
    setTarget(m_target ? m_target->hold : SharedLock());
    refresh();
}

void CurrentHold::setPeriod(
    const QString& title, const HoldPicture& picture, const LockClients& traced, bool isSelected, bool isDense)
{
    // An earlier period must not hide the present hold.
    constexpr qint64 oldestBusyChartMs = 60'000;
    const bool isOfPresent = picture.chart && m_session.deployment() && isCurrent(healthOf(m_session.status()))
        && picture.chart->known.untilMs > QDateTime::currentMSecsSinceEpoch() - oldestBusyChartMs;
    m_isBusy = isOfPresent && picture.chart->isBusy;
    m_isSelected = picture.chart && isSelected;

    const bool isInPeriod = picture.figures.period.overlaps(traced.period.fromMs, traced.period.untilMs);
    const bool isTraced = picture.chart && !traced.lists.isEmpty() && isInPeriod;
    m_isDense = isDense;
    m_period->showPeriod(title, picture, isTraced ? &traced : nullptr, m_isBusy);

    // An earlier trace cannot explain a slowdown that began after it.
    const SlowdownNote slowed = picture.chart && m_slowdowns ? m_slowdowns(picture.figures.period) : SlowdownNote();
    const bool explains
        = !traced.sentence.isEmpty() && (isInPeriod || !m_isSelected) && slowed.fromMs <= traced.period.untilMs;
    // The sentence of a trace is in the present tense, so it needs a date once the trace has ended.
    const bool isDated
        = explains && !traced.isSentencePast && m_session.trace().flow().step() != TraceFlow::Step::Running;
    const QString date = tr("As traced at %1.").arg(wallTimeText(traced.period.untilMs).section(u'.', 0, 0));
    if (const QString sentence = explains ? traced.sentence : slowed.sentence; sentence.isEmpty())
        m_sentence->clear();
    else
        m_sentence->showMessage(Tone::Neutral, sentence, isDated ? date : QString());

    if (!m_isSearching || m_isBusy)
        refresh();
}

void CurrentHold::setTarget(const SharedLock& hold)
{
    LockSubject subject;
    subject.mostReleased = m_isDeselected ? 0 : -1;
    if (m_target) {
        m_target->hold = hold;
        subject.locks = { *m_target };
    }
    m_actions->setSubject(subject);
}

void CurrentHold::follow()
{
    if (!isVisible())
        return;

    if (m_listed.isValid() && !m_model.record(m_listed)) {
        // The next holder has another row. Until the search has ended, the lock is not known to be free.
        m_listed = {};
        m_nextSearch.stop();
    }
    if (!m_listed.isValid() && !m_isSearching && !m_nextSearch.isActive())
        search();
    if (!m_isSearching)
        refresh();
}

void CurrentHold::search()
{
    if (!m_target)
        return;

    m_isSearching = true;
    runInPool<ListedLockJob>(this, { m_model.census().rows, m_target->key, m_target->database }, findListedLock,
        [this, generation = m_generation](const ListedLockJob& job) {
            if (generation != m_generation)
                return;
            m_nextSearch.start(Milliseconds(job.rows->count() / rowsPerMsOfSearchPause));
            m_isSearching = false;
            if (!m_session.past())
                takeMatch(job.found);
        });
}

void CurrentHold::takeMatch(const SharedLock& found)
{
    m_listed = found ? found->id : LockId();
    const bool isFirstResult = !std::exchange(m_wasSearched, true);
    // A trace has shown its own holder, which remains the target.
    if (isFirstResult && m_target && !m_target->hold && m_target->tracedTokens.isEmpty())
        setTarget(found);
    refresh();
}

void CurrentHold::refresh()
{
    const bool isLive = m_session.deployment() && !m_session.past();
    const bool hasHold = m_target && isLive;
    const LockRecord* row = m_listed.isValid() ? m_model.record(m_listed) : nullptr;
    // A long history is read rarely, so the list knows first that a holder is stuck.
    const bool isOverdue = row && row->mode == LockMode::Exclusive
        && row->surelyHeldFor(m_session.clock().now()).count() > longestBusyHoldMs;
    const bool showsPeriod = m_isSelected || (hasHold ? m_isBusy && !isOverdue : m_isDense || !m_sentence->isHidden());
    m_card->setVisible(!showsPeriod);
    m_card->verdictBadge()->setVisible(!showsPeriod);
    m_period->setVisible(showsPeriod);
    m_period->stateBadge()->setVisible(showsPeriod);
    m_actions->setVisible(hasHold);
    // The card takes all spare height, so below it the sentence would be far from the facts.
    if (QBoxLayout* place = showsPeriod ? m_footer : m_card->notes(); place->indexOf(m_sentenceBox) < 0)
        place->insertWidget(0, m_sentenceBox);
    if (showsPeriod || !hasHold)
        m_sentenceBox->setHidden(m_sentence->isHidden());
    setVisible(hasHold || showsPeriod);
    if (!m_target || !isLive) {
        m_listed = {}; // the rows of the past have other IDs
        m_live->follow({});
        return;
    }
    if (showsPeriod) {
        m_live->follow({});
        m_actions->setOffersRelease(!(row && isOwnHold(*row)));
        return;
    }

    const bool isUnlisted = m_target->hold && !m_target->hold->id.isValid();
    const SharedLock shown = row ? SharedLock(*row) : isUnlisted ? m_target->hold : SharedLock();

    const FactSubject key { m_target->database, m_target->key, shown, true };
    const auto make = [key, warning = warningText(shown)](CardContext context) {
        context.isOwn = key.lock && isOwnHold(*key.lock);
        LockCard card = key.lock ? lockCard(key.lock, context) : keyCard(key.database, key.key, context);
        if (!warning.isEmpty())
            card.warnings.prepend(warning);
        if (context.isOwn && card.next.text.isEmpty())
            card.next.text = tr("To release your hold, select it in the list and click Release.");
        return card;
    };
    m_live->follow({ make, m_actions->subject(), key });
    m_sentenceBox->setHidden(m_sentence->isHidden() || advisesOnProblem()); // the advice needs the room
}

bool CurrentHold::advisesOnProblem() const
{
    return m_card->isVisible() && m_card->card().tone >= CardTone::Warning && !m_card->card().next.text.isEmpty();
}

QString CurrentHold::verdict() const { return isHidden() || m_card->isHidden() ? QString() : m_card->card().verdict; }

void CurrentHold::addTo(PageReport& report) const
{
    if (isHidden())
        return;
    QStringList cause { m_sentence->text(), m_sentence->detail() };
    if (m_card->isHidden()) {
        report.sections += m_period->section();
    } else {
        const LockCard card = m_live->exportedCard();
        const QString answer = card.reason.isEmpty() ? card.verdict : labeledPageLine(card.verdict, card.reason);
        if (card.tone >= CardTone::Warning)
            report.cause = QStringList { answer, card.next.text } + report.cause;
        else
            cause += QStringList { answer, card.next.text };
        report.sections += cardSection(card);
    }
    report.cause += cause;
    report.cause.removeAll(QString());
}

QString CurrentHold::warningText(const SharedLock& shown) const
{
    if (!isCurrent(healthOf(m_session.status())))
        return tr("The server is not responding, so the current holder is unknown.");
    if (!shown)
        return {};
    if (!shown->id.isValid())
        return tr("This lock is not watched, so these values are not updated.");
    if (m_isDeselected)
        return tr("You have released this lock. To release it again, select it in the list.");

    // The holders of a shared lock come and go without a handover.
    const bool isHandedOver = m_target && holderCountOf(*shown) <= 1 && isAnotherHold(*m_target, *shown, m_wasSearched);
    return isHandedOver ? tr("The lock has changed hands since you selected it.") : QString();
}

} // namespace lockscope
