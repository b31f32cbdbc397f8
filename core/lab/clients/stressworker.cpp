// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/stressworker.h"

#include "base/async/singleshot.h"
#include "lab/adapters/adapterpool.h"

namespace lockscope {

namespace {

constexpr Milliseconds spanInterval { 100 };
constexpr size_t mostSpans = 4000; // of one interval

} // namespace

StressWorker::StressWorker(const RunPlan& plan, int number, Referee& referee, WorkerStats& stats, OperationLog& log)
    : m_plan(plan)
    , m_number(number)
    , m_referee(referee)
    , m_stats(stats)
    , m_log(log)
    , m_links(
          plan, plan.shareOf(number, plan.connections), [this](const PubSubMessage& message) { onMessage(message); })
    , m_wakes(plan.wantsWakeUps ? plan.keys.size() : 0)
    , m_timers([this](const DueTimer& timer) { onTimer(timer); })
{
    const int count = plan.shareOf(number, plan.config.clients);
    for (int i = 0; i < count; ++i)
        m_clients.push_back(std::make_unique<VirtualClient>(*this, quint32(i * plan.threads + number), quint32(i)));
    m_sectionsBegun.resize(size_t(count));
    setUpSingleShot(m_drain, this, &StressWorker::finish);
    connect(&m_spanPace, &QTimer::timeout, this, &StressWorker::tellSpans);
}

StressWorker::~StressWorker() { m_isOver = true; }

void StressWorker::open()
{
    if (m_plan.usesAdapter) {
        m_adapters = std::make_unique<AdapterPool>(m_plan,
            AdapterPool::Hooks {
                [this] { Q_EMIT connected(); }, [this](const Error& error) { Q_EMIT failed(error); } });
        return m_adapters->open();
    }
    connect(&m_links, &WorkerLinks::ready, this, &StressWorker::connected);
    connect(&m_links, &WorkerLinks::failed, this, &StressWorker::failed);
    if (m_plan.routes.isCluster()) {
        m_courier = std::make_unique<ClusterSender>(m_links, m_plan.config.timeout);
        connect(m_courier.get(), &ClusterSender::unknownNodeNamed, this, &StressWorker::unknownNodeNamed);
    }
    m_links.open();
}

void StressWorker::follow(const LabRoutes& routes)
{
    if (!m_isOver && !m_plan.usesAdapter)
        m_links.follow(routes);
}

void StressWorker::begin()
{
    m_hasBegun = true;
    m_links.begin();
    m_spanPace.start(spanInterval);
    if (m_plan.config.rate > 0) {
        for (quint32 local = 0; local < m_clients.size(); ++local)
            m_free.push_back(local);
        m_nextArrival = quint64(m_number);
        return armArrival();
    }
    m_active = int(m_clients.size());
    arm(0, TimerKind::Arrival, 0, 0, 0, 0);
}

void StressWorker::startAll()
{
    m_isStarting = true;
    for (quint32 local = 0; local < m_clients.size(); ++local)
        onIdle(local);
    m_isStarting = false;
    maybeFinish();
}

void StressWorker::arm(quint32 local, TimerKind kind, qint64 due, quint32 sequence, quint8 phase, quint8 step)
{
    m_timers.arm({ due + m_plan.start.load(std::memory_order_relaxed), local, sequence, kind, phase, step });
}

void StressWorker::onTimer(const DueTimer& timer)
{
    if (timer.kind != TimerKind::Arrival)
        m_clients[timer.client]->onTimer(timer);
    else if (m_plan.config.rate > 0)
        onArrival();
    else
        startAll();
}

void StressWorker::send(quint32 local, const PendingAnswer& envelope, std::span<const QByteArrayView> arguments)
{
    m_command.assign(arguments);
    // Small enough for the handler to be kept without an allocation.
    struct Envelope {
        quint32 local;
        quint32 sequence;
        LockPhase phase;
        quint8 step;
        quint8 node;
    };
    const Envelope to { local, envelope.sequence, envelope.phase, envelope.step, envelope.node };
    auto deliver = [this, to](const Result<ReplyView>& reply) {
        if (m_isOver)
            return;
        VirtualClient& receiver = *m_clients[to.local];
        receiver.deliver(
            { to.phase, to.step, to.node, to.sequence, m_plan.now(), LockAnswer::of(reply, receiver.token()) });
    };
    if (m_courier)
        m_courier->send(local, m_clients[local]->key(), m_command, std::move(deliver));
    else
        m_links.at(envelope.node, local).send(m_command, std::move(deliver));
}

void StressWorker::onMessage(const PubSubMessage& message)
{
    const qsizetype colon = message.channel.lastIndexOf(':');
    const quint32 key = message.channel.sliced(colon + 1).toByteArray().toUInt();
    if (key >= m_wakes.size() || m_isOver)
        return;
    Wakes& wakes = m_wakes[key];
    ++wakes.count;
    wakes.token = message.payload.toByteArray();
    wake(wakes, wakes.token);
}

void StressWorker::wake(Wakes& wakes, const QByteArray& token)
{
    const WakeStyle style = m_plan.strategy->facts().wake;
    if (style == WakeStyle::Named) {
        const qint32 named = m_plan.clientOf(token);
        if (named >= 0 && owns(quint32(named)))
            client(quint32(named)).wake();
        wakes.waiters.clear();
        return;
    }
    const auto key = quint32(&wakes - m_wakes.data());
    std::deque<quint32> asleep = std::exchange(wakes.waiters, {});
    while (!asleep.empty()) {
        VirtualClient& next = *m_clients[asleep.front()];
        asleep.pop_front();
        if (!next.isWaitingFor(key) || next.isPaused())
            continue;
        next.wake();
        if (style == WakeStyle::One)
            break;
    }
    // Whoever waits again by now stands behind those that still wait.
    wakes.waiters.insert(wakes.waiters.begin(), asleep.begin(), asleep.end());
}

bool StressWorker::takeSection()
{
    return m_plan.config.sections == 0 || m_plan.sectionsLeft.fetch_sub(1, std::memory_order_relaxed) > 0;
}

void StressWorker::onIdle(quint32 local)
{
    VirtualClient& idle = *m_clients[local];
    if (m_plan.config.rate > 0) {
        --m_active;
        m_free.push_back(local);
        if (!m_isStopping)
            startPlanned();
        return maybeFinish();
    }
    if (m_isStopping || !takeSection()) {
        --m_active;
        return maybeFinish();
    }
    const SectionMode mode = m_plan.strategy->facts().mode;
    idle.start(schedule::section(m_plan.config, mode, idle.index(), m_sectionsBegun[local]++), m_plan.now());
}

void StressWorker::armArrival()
{
    arm(0, TimerKind::Arrival, schedule::arrival(m_plan.config, m_nextArrival), 0, 0, 0);
}

void StressWorker::onArrival()
{
    if (m_isStopping)
        return;
    const qint64 now = m_plan.now();
    bool isLast = false;
    while (!isLast && schedule::arrival(m_plan.config, m_nextArrival) <= now) {
        isLast = !takeSection();
        if (!isLast) {
            m_stats.bump(WorkerStats::Planned);
            m_backlog.push_back(m_nextArrival);
            m_nextArrival += quint64(m_plan.threads);
        }
    }
    startPlanned();
    if (isLast)
        stop();
    else
        armArrival();
}

void StressWorker::startPlanned()
{
    while (!m_backlog.empty() && !m_free.empty()) {
        const quint64 n = m_backlog.front();
        m_backlog.pop_front();
        const quint32 local = m_free.front();
        m_free.pop_front();
        ++m_active;
        const SectionMode mode = m_plan.strategy->facts().mode;
        m_clients[local]->start(schedule::section(m_plan.config, mode, 0, n), schedule::arrival(m_plan.config, n));
    }
}

void StressWorker::stop()
{
    if (m_isStopping || m_isOver)
        return;
    m_isStopping = true;
    if (!m_plan.usesAdapter || !m_hasBegun)
        m_drain.start(drainLimit);
    for (const auto& one : m_clients)
        one->stop();
    maybeFinish();
}

void StressWorker::abort()
{
    stop();
    if (!m_drain.isActive())
        m_drain.start(drainLimit);
}

void StressWorker::maybeFinish()
{
    const bool nothingMore = m_isStopping || (m_plan.config.rate <= 0 && m_plan.config.sections > 0);
    if (m_active == 0 && nothingMore && !m_isStarting && m_hasBegun && !m_isOver)
        // Not from here: a client's own call may be on the stack.
        QMetaObject::invokeMethod(this, &StressWorker::finish, Qt::QueuedConnection);
}

void StressWorker::finish()
{
    if (m_isOver)
        return;
    m_isOver = true;
    m_drain.stop();
    m_timers.clear();
    m_spanPace.stop();
    for (const auto& one : m_clients)
        one->closeBooks();
    m_stats.putSpans(m_spans, {});
    m_links.close();
    m_courier.reset();
    if (m_adapters)
        m_stats.adapterErrors = m_adapters->errors();
    m_adapters.reset();
    Q_EMIT finished();
}

void StressWorker::tellSpans()
{
    std::vector<LaneSpan> goingOn;
    if (m_plan.config.recording) {
        for (const auto& one : m_clients) {
            if (one->index() >= VirtualClient::shownClients)
                break;
            one->addStretchUnderWay(goingOn);
        }
    }
    m_stats.putSpans(m_spans, std::move(goingOn));
}

void StressWorker::addSpan(const LaneSpan& span)
{
    if (m_spans.size() < mostSpans)
        m_spans.push_back(span);
}

void StressWorker::pauseClient(quint32 index, qint64 lengthNs)
{
    if (m_isStopping || m_isOver || !owns(index))
        return;
    if (!m_adapters)
        return client(index).pauseInSection(lengthNs);
    for (size_t i = 0; i < m_clients.size(); ++i) {
        VirtualClient& candidate = *m_clients[(index + i) % m_clients.size()];
        if (candidate.state() == VirtualClient::State::Holding && !candidate.isPaused())
            return candidate.pauseInSection(lengthNs);
    }
    m_adapters->addPause(lengthNs);
}

void StressWorker::crashClient(quint32 index, qint64 downNs)
{
    if (m_adapters)
        m_adapters->addCrash(downNs);
    else if (!m_isStopping && owns(index))
        client(index).crashAtGrant(downNs);
}

void StressWorker::jumpClocks(qint64 byNs)
{
    for (const auto& one : m_clients)
        one->jumpClock(byNs);
}

void StressWorker::killConnections(quint32 chooser)
{
    if (!m_isOver)
        m_links.cutOneToEach(chooser);
}

} // namespace lockscope

#include "moc_stressworker.cpp"
