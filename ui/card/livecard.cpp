// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/livecard.h"

#include "card/cardview.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/traceadvice.h"
#include "table/secretpossible.h"

namespace lockscope {

namespace {

constexpr qsizetype mostLocksOfSmallCard = 20;
constexpr Milliseconds smallCardTick { 250 };
constexpr Milliseconds largeCardTick { 1000 };
constexpr Milliseconds longestCardTick { 10'000 };
/// Without a change of its locks, a large card is made again after this multiple of the time that it took.
constexpr int restAfterLargeCard = 200;
/// The release dialog splits a release into batches by itself, so a step needs no sequels.
constexpr int unlimitedCardBatch = 1'000'000;

} // namespace

LiveCard::LiveCard(const Session& session, CardView* view)
    : QObject(view)
    , m_session(session)
    , m_view(*view)
    , m_facts(session.trace(), *view)
    , m_worker(
          this,
          [](Job& job) {
              const SteadyTime start = steadyNow();
              job.context.report = &job.report;
              job.card = job.source.make(job.context);
              job.took = steadyNow() - start;
          },
          [this](const Job& job) { showMade(job); })
{
    view->installEventFilter(this);
    m_tick.setSingleShot(true);
    connect(&m_tick, &QTimer::timeout, this, [this] {
        if (m_view.isVisible() && m_view.window()->isMinimized())
            m_tick.start(largeCardTick);
        else if (m_view.isVisible())
            refresh();
    });
    connect(&m_facts, &KeyFacts::wasRead, this, &LiveCard::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        // A holder must not stay on the screen while the worker makes the next card.
        m_worker.forget();
        if (isLarge())
            m_view.showCard({}, {});
        refresh();
    });
}

bool LiveCard::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Show)
        refresh();
    return QObject::eventFilter(watched, event);
}

void LiveCard::follow(CardSource source)
{
    m_source = std::move(source);
    if (m_source.target.deployment == 0)
        m_source.target.deployment = deploymentTagOf(*this);
    m_facts.follow(m_source.key);
    refresh();
}

bool LiveCard::isLarge() const { return m_source.target.locks.size() > mostLocksOfSmallCard; }

void LiveCard::showMade(const Job& job)
{
    showCard(job.card, job.source.target);
    const auto rest = std::chrono::duration_cast<Milliseconds>(job.took * restAfterLargeCard);
    m_tick.start(std::clamp(rest, largeCardTick, longestCardTick));
}

void LiveCard::showCard(const LockCard& card, const LockSubject& target)
{
    // The steps name clients.
    m_view.showCard(card, target, Presentation::isOn() ? nullptr : m_facts.sheet());
}

CardContext LiveCard::contextFor(Disclosure wanted)
{
    const auto isSecret = [](const auto& lock) { return lock.hold && mayStoreSecret(*lock.hold); };
    const bool isSecretKey = m_source.key && m_source.key->lock && mayStoreSecret(*m_source.key->lock);
    const bool hasSecret = isSecretKey || (!isLarge() && std::ranges::any_of(m_source.target.locks, isSecret));
    const Disclosure disclosure = Presentation::isOn() || hasSecret ? Disclosure::Nothing : wanted;
    return { .now = m_source.followsShownTime ? m_session.clock().now() : steadyNow(),
        .disclosure = disclosure,
        .report = &m_session.trace().problems().diagnosis(),
        .target = adviceTarget(m_session.trace()),
        .batchSize = unlimitedCardBatch,
        .supplied = m_facts.supplied(disclosure),
        .isForWindow = true };
}

LockCard LiveCard::exportedCard()
{
    return m_source.make ? m_source.make(contextFor(Disclosure::Fingerprints)) : LockCard();
}

void LiveCard::refresh()
{
    if (!isLarge())
        m_worker.forget();
    if (!m_source.make)
        return m_tick.stop();

    const CardContext context = contextFor(Disclosure::Tokens);

    m_tick.start(isLarge() ? largeCardTick : smallCardTick);
    if (isLarge())
        m_worker.start({ m_source, context, *context.report });
    else
        showCard(m_source.make(context), m_source.target);
}

} // namespace lockscope
