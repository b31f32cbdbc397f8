// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/node/nodetracer.h"

#include "base/durationtext.h"
#include "base/randomtoken.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "redis/link/linkoptions.h"
#include "redis/link/ownerrors.h"
#include "redis/notouch.h"
#include "redis/serverprobe.h"
#include "redis/topology/neighbourcheck.h"
#include "redis/topology/ownslots.h"
#include "trace/guards/tracesafety.h"
#include "trace/node/tracekeyreader.h"

#include <QDateTime>
#include <QLocale>
#include <QPointer>

namespace lockscope {

namespace {

constexpr Milliseconds loadSampleInterval { 400 };
constexpr Milliseconds guardInterval { 100 };
constexpr Milliseconds surveyInterval { 3000 };
/// A larger CLIENT LIST, of about 1,500 clients, is read only at the start and at the end.
constexpr qsizetype largestRepeatedSurvey = qsizetype(512) * 1024;
constexpr size_t keysPerTraceRound = 100;
/// A trace stops when this many of the recent rounds are this much slower than before it started. They need not be
/// consecutive: a server that stalls repeatedly answers quickly in between.
constexpr size_t mostSlowRounds = 4;
constexpr Milliseconds slowRoundMargin { 250 };
/// The longest wait for a reply, or for the stream to catch up, and the longest pause of this process.
constexpr Milliseconds longestTraceStall { 3000 };
/// How much longer a command is in the MONITOR output than on the wire, for commands with a few arguments.
constexpr quint64 monitorLineExtraBytes = 20;

Milliseconds traceSpanSince(SteadyTime time) { return std::chrono::duration_cast<Milliseconds>(steadyNow() - time); }

} // namespace

NodeTracer::NodeTracer(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate, Milliseconds timeout)
    : m_control(spec, gate, oneTryOptions("lockscope-trace", timeout))
    , m_timeout(timeout)
    , m_deadline(spec, timeout)
    , m_nonce("lockscope-trace:" + randomToken().left(12) + ':')
{
    m_load.node = spec.endpoint().text();
    m_load.isTunneled = !spec.endpoint().via.isEmpty();
    connect(&m_deadline, &ServerDeadline::failed, this, &NodeTracer::onDeadlineFailed);
    connect(&m_tick, &QTimer::timeout, this, &NodeTracer::tick);
    connect(&m_control, &Connection::lost, this, [this](const Error& error) {
        finishMeasuring(error);
        stop(TraceStop::ConnectionLost, errorMessage(error));
    });
}

NodeTracer::~NodeTracer()
{
    blockSignals(true);
    m_onMeasured = {};
    disconnectMonitor();
    m_control.close();
}

void NodeTracer::measure(LoadCheckSetting setting, std::function<void()> done)
{
    m_setting = std::move(setting);
    m_onMeasured = std::move(done);
    const auto onAddress = [self = QPointer(this)](const std::optional<Error>& redirection) {
        if (!self || !self->m_onMeasured)
            return;
        self->m_redirection = redirection;
        if (redirection)
            self->finishMeasuring(redirection);
        else
            self->beginSampling();
    };
    const auto onFacts = [this, onAddress](const Result<ServerFacts>& facts) {
        if (!facts)
            return finishMeasuring(facts.error());
        m_facts = *facts;
        checkAddress(m_control, m_facts, m_setting.leadsOn, m_timeout, onAddress);
    };
    connect(&m_control, &Connection::ready, this, [this, onFacts] { probeServer(m_control, onFacts, false); });
    m_control.open();
}

void NodeTracer::beginSampling()
{
    probeDeadline();
    m_control.send({ "CONFIG", "GET", "client-output-buffer-limit" }, [this](const Result<ReplyView>& reply) {
        m_load.bufferLimitBytes = reply ? normalBufferLimitOf(reply->at(1).toByteArray()) : -1;
        if (reply)
            readIdleTimeout();
    });
    m_control.send({ "INFO" }, [this, sentAt = steadyNow()](const Result<ReplyView>& reply) {
        m_baseLatency = steadyNow() - sentAt;
        noteRefusal(reply, "+info");
        if (!reply)
            return finishAfterProbe(reply.error());
        requestNoTouch(m_control, m_facts, [](bool /*isOn*/) {});
        QTimer::singleShot(loadSampleInterval, this,
            [this, info = reply->toByteArray(), at = steadyNow(), own = watchTraffic()] { sampleLoad(info, at, own); });
    });
}

void NodeTracer::readIdleTimeout()
{
    m_control.send({ "CONFIG", "GET", "timeout" }, [this](const Result<ReplyView>& reply) {
        m_idleTimeoutSeconds = reply && reply->size() == 2 ? reply->at(1).toByteArray().toLongLong() : -1;
    });
}

void NodeTracer::probeDeadline()
{
    if (m_setting.deadlineRefusals && m_setting.deadlineRefusals->contains(m_load.node)) {
        m_load.deadlineRefusal = m_setting.deadlineRefusals->value(m_load.node);
        return;
    }

    m_isProbing = true;
    m_deadline.probe([this](const Result<Milliseconds>& shortest) {
        m_isProbing = false;
        if (shortest)
            m_load.shortestDeadline = *shortest;
        else
            m_load.deadlineRefusal = errorMessage(shortest.error());
        if (!shortest && isRefusal(shortest.error()) && m_setting.deadlineRefusals)
            m_setting.deadlineRefusals->insert(m_load.node, m_load.deadlineRefusal);
        if (m_afterProbe)
            std::exchange(m_afterProbe, {})();
    });
}

TrafficCounters NodeTracer::watchTraffic() const
{
    return m_setting.ownTraffic ? m_setting.ownTraffic(m_control.spec().endpoint()) : TrafficCounters();
}

void NodeTracer::sampleLoad(const QByteArray& firstInfo, SteadyTime firstAt, const TrafficCounters& firstTraffic)
{
    m_control.send(
        { "INFO" }, [this, firstInfo, firstAt, firstTraffic, sentAt = steadyNow()](const Result<ReplyView>& reply) {
            m_baseLatency = std::min(m_baseLatency, steadyNow() - sentAt);
            if (!reply)
                return finishAfterProbe(reply.error());

            const TrafficCounters own = watchTraffic();
            TraceNodeLoad load = traceLoadOf(firstInfo, reply->bytes(), traceSpanSince(firstAt),
                qint64(own.commands) - qint64(firstTraffic.commands),
                qint64(own.bytesSent) - qint64(firstTraffic.bytesSent));
            load.node = m_load.node;
            load.bufferLimitBytes = m_load.bufferLimitBytes;
            load.shortestDeadline = m_load.shortestDeadline;
            load.deadlineRefusal = m_load.deadlineRefusal;
            load.isTunneled = m_load.isTunneled;
            m_load = load;
            measureEvictableMemory(reply->bytes());
        });
}

void NodeTracer::measureEvictableMemory(QByteArrayView info)
{
    if (evictableBytesWanted(m_load) == 0 || !m_load.deadlineRefusal.isEmpty())
        return finishAfterProbe({});

    const ServerFacts facts = factsIn(info);
    m_sampler = std::make_unique<EvictableSampler>(m_control, facts, [this, facts](EvictableSample sample) {
        sample.leaveOut([](qint32, QByteArrayView key) { return FamilyRegistry::instance().isDeclaredName(key); });
        m_load.evictableBytes = sample.estimateBytes(facts);
        finishAfterProbe({});
    });
}

void NodeTracer::finishAfterProbe(const std::optional<Error>& error)
{
    if (m_isProbing && (!error || isRefusal(*error)))
        m_afterProbe = [this, error] { finishMeasuring(error); };
    else
        finishMeasuring(error);
}

void NodeTracer::finishMeasuring(const std::optional<Error>& error)
{
    if (const std::function<void()> done = std::exchange(m_onMeasured, {})) {
        m_load.error = error;
        m_canReadInfo = !error;
        done();
    }
}

void NodeTracer::noteRefusal(const Result<ReplyView>& reply, const char* permission)
{
    const QString rule = QString::fromLatin1(permission);
    if (!reply && reply.error().kind == ErrorKind::Permission && !m_missingPermissions.contains(rule))
        m_missingPermissions += rule;
}

void NodeTracer::monitor(NodeTrace& trace, std::function<std::vector<TraceSeed>()> seeds, const TracePlan& plan)
{
    m_trace = &trace;
    m_seeds = std::move(seeds);
    m_plan = plan;
    m_outputRate = OutputRate(monitorBytesPerSecond(m_load));
    trace.setPingHandler([this](std::string_view message, qint64 timeUs) { onPing(message, timeUs); });
    m_stream = std::make_unique<MonitorStream>(m_control.spec(), m_timeout, [this](QByteArrayView bytes) {
        m_trace->feed(bytes);
        Q_EMIT received();
    });
    connect(m_stream.get(), &MonitorStream::started, this, [this] {
        m_tickedAt = steadyNow();
        m_tick.start(guardInterval);
        beginRound();
        Q_EMIT started();
    });
    connect(m_stream.get(), &MonitorStream::refused, this, [this](const Error& error) {
        disconnectMonitor();
        Q_EMIT refused(error);
    });
    connect(m_stream.get(), &MonitorStream::lost, this, &NodeTracer::onStreamLost);
    connect(m_stream.get(), &MonitorStream::identified, this, &NodeTracer::startDeadline);
    connect(&m_deadline, &ServerDeadline::started, m_stream.get(), &MonitorStream::resume);
    m_isMonitoring = true;
    m_tickedAt = steadyNow();
    m_stream->openPaused();
}

/// The deadline is in place before MONITOR is sent, so that no moment is without it.
void NodeTracer::startDeadline()
{
    m_deadlineSpan = traceDeadlineOf(m_load, m_plan, m_outputRate.bytesPerSecond()).value_or(Milliseconds(0));
    if (m_deadlineSpan.count() > 0)
        m_deadline.start(m_stream->clientId(), m_deadlineSpan);
    else
        m_stream->resume();
}

/// The deadline counts from what has been read, so it also limits a stream that falls behind while the checks succeed.
void NodeTracer::renewDeadline(SteadyTime readUntil)
{
    if (m_deadlineSpan.count() == 0)
        return;

    TrafficCounters own = watchTraffic();
    own += m_control.traffic();
    m_outputRate.take(readUntil, m_trace->bytes() - qint64(own.bytesSent + own.commands * monitorLineExtraBytes));
    const std::optional<Milliseconds> span = traceDeadlineOf(m_load, m_plan, m_outputRate.bytesPerSecond());
    if (!span) {
        return stop(TraceStop::Memory,
            tr("The MONITOR output of %1 rose to %2/s, which is too much for the server's memory.")
                .arg(m_load.node, QLocale().formattedDataSize(m_outputRate.bytesPerSecond(), 1)));
    }
    m_deadlineSpan = *span;
    m_deadline.renew(readUntil, *span);
}

void NodeTracer::onDeadlineFailed(const Error& error)
{
    if (!m_isMonitoring)
        return;
    if (m_deadline.hasPassed())
        return stopAtDeadline();

    const QString detail
        = tr("%1 can no longer end the trace if Lockscope freezes (%2).").arg(m_load.node, errorMessage(error));
    if (m_plan.budgetBytes > 0 && isNoAnswer(error))
        return stop(TraceStop::ConnectionLost, errorMessage(error));
    if (m_plan.budgetBytes > 0)
        return stop(isRefusal(error) ? TraceStop::CheckRefused : TraceStop::ConnectionLost, detail);
    // The free memory is enough without the deadline.
    m_deadlineNote = detail;
    m_deadlineSpan = Milliseconds(0);
    m_deadline.withdraw();
    m_stream->resume();
}

void NodeTracer::onStreamLost(const Error& error)
{
    if (m_deadline.hasPassed())
        stopAtDeadline();
    else
        stop(TraceStop::ConnectionLost, errorMessage(error));
}

void NodeTracer::stopAtDeadline()
{
    const bool wasSuspended = std::max(m_longestPause, traceSpanSince(m_tickedAt)) > m_deadlineSpan / 2;
    stop(wasSuspended ? TraceStop::Suspended : TraceStop::Latency,
        tr("%1 ended the trace to protect its memory, because Lockscope did not confirm within %2 that it was reading "
           "the MONITOR output.")
            .arg(m_load.node, durationText(m_deadlineSpan)));
}

void NodeTracer::disconnectMonitor()
{
    m_isMonitoring = false;
    m_tick.stop();
    if (m_stream)
        m_stream->close();
    m_deadline.finish();
}

void NodeTracer::stop(TraceStop reason, const QString& detail)
{
    if (!m_isMonitoring)
        return;
    disconnectMonitor();
    Q_EMIT stopped(reason, detail);
}

void NodeTracer::tick()
{
    const Milliseconds pause = traceSpanSince(std::exchange(m_tickedAt, steadyNow()));
    m_longestPause = std::max(m_longestPause, pause);
    if (pause > longestTraceStall && m_deadline.hasPassed())
        return stopAtDeadline();
    if (pause > longestTraceStall) {
        return stop(TraceStop::Suspended,
            tr("Lockscope was suspended for %1. During that time, the server buffered the MONITOR output.")
                .arg(durationText(pause)));
    }
    if (!m_round)
        return beginRound();
    const bool isLate = m_round->answeredAt && traceSpanSince(*m_round->answeredAt) > longestTraceStall;
    if (isLate && m_trace->malformedLines() > m_trace->lines()) {
        stop(TraceStop::MalformedInput, tr("Lockscope cannot parse the MONITOR output from %1.").arg(m_load.node));
    } else if (isLate) {
        stop(TraceStop::OutputBuffer,
            tr("MONITOR output from %1 is delayed by more than %2, which means that the server is buffering the "
               "output.")
                .arg(m_load.node, durationText(longestTraceStall)));
    } else if (!m_round->answeredAt && steadyNow() - m_round->sentAt > m_baseLatency + longestTraceStall) {
        stop(TraceStop::Latency, tr("%1 did not reply within %2.").arg(m_load.node, durationText(longestTraceStall)));
    } else if (m_round->answeredAt) {
        // The stream is behind, which is when the buffer grows.
        watchMemory();
    }
}

void NodeTracer::beginRound()
{
    m_round = Round {};
    m_round->marker = m_nonce + QByteArray::number(++m_rounds);
    m_round->sentAt = steadyNow();
    m_control.send({ "PING", m_round->marker }, [this, sentAt = steadyNow()](const Result<ReplyView>&) {
        m_slowRounds <<= 1;
        m_slowRounds[0] = steadyNow() - sentAt > m_baseLatency + slowRoundMargin;
        if (m_slowRounds.count() >= mostSlowRounds) {
            stop(TraceStop::Latency,
                tr("The latency of %1 rose to %2.").arg(m_load.node, durationText(traceSpanSince(sentAt))));
        }
    });
    readTracedKeys(
        m_control, m_control.spec().database, m_trace->takeReadRequests(keysPerTraceRound), m_round->readings);
    readTracedKeys(m_control, m_control.spec().database, m_trace->takePolledRequests(), m_round->readings);
    m_control.send({ "PING", m_round->marker }, [this](const Result<ReplyView>& reply) {
        if (!m_isMonitoring || !m_round)
            return;
        // MONITOR does not show a rejected command, so the marker would never arrive.
        if (!reply && !reply.error().serverCode.isEmpty()) {
            noteRefusal(reply, "+ping");
            return stop(TraceStop::CheckRefused, errorMessage(reply.error()));
        }
        m_round->answeredAt = steadyNow();
        completeRound();
    });
    watchMemory();
}

void NodeTracer::watchMemory()
{
    const qint64 limit = m_plan.budgetBytes > 0 ? m_plan.budgetBytes : traceBufferLimitOf(m_load);
    if (m_canListById && m_stream->clientId() >= 0) {
        const Command list { "CLIENT", "LIST", "ID", QByteArray::number(m_stream->clientId()) };
        m_control.send(list, [this, limit](const Result<ReplyView>& reply) {
            m_canListById = reply.has_value();
            const std::vector<ListedClient> clients = parseListedClients(reply ? reply->bytes() : QByteArrayView());
            if (!clients.empty() && clients.front().outputBytes > limit) {
                stop(TraceStop::OutputBuffer,
                    tr("Server %1 buffered %2 of MONITOR output because the connection could not keep up with the "
                       "traffic.")
                        .arg(m_load.node, QLocale().formattedDataSize(clients.front().outputBytes, 1)));
            }
        });
    }
    if (!m_canReadInfo)
        return;
    m_control.send({ "INFO", "memory" }, [this, limit](const Result<ReplyView>& reply) {
        const qint64 free = reply ? traceFreeBytesOf(reply->bytes()) : -1;
        // A cache that runs at maxmemory has no headroom to lose.
        if (free >= 0 && !m_plan.reliesOnEviction && m_load.freeBytes > 2 * limit && free < limit) {
            stop(TraceStop::Memory,
                tr("Free memory on %1 dropped to %2.").arg(m_load.node, QLocale().formattedDataSize(free, 1)));
        }
    });
}

void NodeTracer::onPing(std::string_view message, qint64 timeUs)
{
    if (!m_round || message != traceView(m_round->marker))
        return;
    if (m_round->beginUs == 0) {
        m_round->beginUs = timeUs;
        m_streamReachedAt = m_round->sentAt;
        return;
    }
    m_round->endUs = timeUs;
    m_round->isInStream = true;
    completeRound();
}

void NodeTracer::completeRound()
{
    if (!m_round || !m_round->answeredAt || !m_round->isInStream)
        return;
    const Round round = *std::exchange(m_round, {});
    if (!round.readings->empty())
        m_longestReading = std::max(m_longestReading, Milliseconds((round.endUs - round.beginUs) / traceMillisecond));
    for (const TraceReading& reading : *round.readings)
        m_trace->applyReading(reading, round.beginUs);
    if (m_isMonitoring)
        renewDeadline(round.sentAt);
    // The analysis needs the server's clock first.
    if (m_rounds == 1 && m_isMonitoring) {
        for (const TraceSeed& seed : m_seeds())
            m_trace->addSeed(seed);
        beginRound();
    }
    if (m_isMonitoring && steadyNow() >= m_nextSurveyAt)
        survey({});
}

/// Reads what the stream does not show, so that live reports contain the same facts as the final one.
void NodeTracer::survey(const std::function<void()>& done)
{
    m_nextSurveyAt = SteadyTime::max();
    checkRole();
    if (m_surveys == 0 && m_isMonitoring)
        seedSubscribedLocks(m_control, m_control.spec().database, *m_trace);
    countQueuedClients(m_control, m_control.spec().database, *m_trace, m_trace->registry());
    checkFairWaiters(m_control, m_control.spec().database, m_facts.databases.keys(), *m_trace);
    readErrorCounts();
    const auto onList = [this, done, sentUs = m_trace->nowUs()](const Result<ReplyView>& reply) {
        noteRefusal(reply, "+client|list");
        m_canListClients = m_canListClients && (reply || !isRefusal(reply.error()));
        m_trace->setIdleTimeout(m_idleTimeoutSeconds);
        if (reply)
            m_trace->setClients(parseListedClients(reply->bytes()), sentUs);
        // The first survey runs before the known locks have been read.
        if (!reply || reply->bytes().size() <= largestRepeatedSurvey)
            m_nextSurveyAt = steadyNow() + (++m_surveys == 1 ? surveyInterval / 6 : surveyInterval);
        if (done && (reply || reply.error().kind != ErrorKind::Cancelled))
            done();
    };
    // Repeated refusals would look like errors of the application. The reply must still follow those to the counts.
    if (m_canListClients)
        return m_control.send({ "CLIENT", "LIST" }, onList);
    m_control.send({ "PING" }, [this, done](const Result<ReplyView>& reply) {
        m_nextSurveyAt = steadyNow() + (++m_surveys == 1 ? surveyInterval / 6 : surveyInterval);
        if (done && (reply || reply.error().kind != ErrorKind::Cancelled))
            done();
    });
}

/// Servers before 7.0 accept only one section for each INFO.
void NodeTracer::readErrorCounts()
{
    if (!m_canReadInfo || !m_canReadErrors || m_trace->lines() == 0)
        return;

    const auto calls = std::make_shared<ScriptErrorCounts>();
    m_control.send({ "INFO", "commandstats" }, [this, calls](const Result<ReplyView>& reply) {
        m_canReadErrors = reply.has_value();
        *calls = reply ? failedCallsIn(reply->bytes()) : ScriptErrorCounts();
    });
    m_control.send({ "INFO", "errorstats" }, [this, calls](const Result<ReplyView>& reply) {
        m_canReadErrors = m_canReadErrors && reply.has_value();
        if (m_canReadErrors && reply) {
            calls->byCode = withoutOwnErrors(m_control.spec().endpoint().text(), factsIn(reply->bytes()).errorReplies);
            m_trace->setErrorCounts(*calls);
        }
    });
}

void NodeTracer::checkRole()
{
    if (m_canReadInfo) {
        m_control.send({ "INFO", "replication" }, [this](const Result<ReplyView>& reply) {
            const QByteArray role = reply ? infoField(reply->bytes(), "role") : QByteArray();
            m_hasRoleChanged = m_hasRoleChanged || (!role.isEmpty() && role != m_facts.role);
        });
    }
    if (m_facts.mode == "cluster" || m_control.spec().memberOf == Topology::Cluster) {
        m_control.send({ "CLUSTER", "NODES" }, [this](const Result<ReplyView>& reply) {
            if (reply)
                compareSlots(reply->bytes());
        });
    }
}

void NodeTracer::compareSlots(QByteArrayView clusterNodes)
{
    const std::optional<OwnSlots> own = ownSlotsOf(clusterNodes);
    if (!own)
        return;

    m_haveSlotsMoved = m_haveSlotsMoved || own->migrating.any() || own->importing.any();
    const SlotSet& served = own->served;
    const SlotSet moved = served ^ m_slots.value_or(served);
    m_slots = served;
    if (moved.none())
        return;
    m_haveSlotsMoved = true;
    // MONITOR does not show that a key has left. The new master's view remains valid, because it reads the key.
    m_trace->forgetKeys([&](const QByteArray& key) { return !served.test(clusterSlotOf(key)); });
}

Milliseconds NodeTracer::deadlineError(SteadyTime end) const
{
    // The lag of the stream makes a deadline later. A reading is dated at the start of its round, which makes it
    // earlier.
    return std::max(m_longestReading, std::chrono::ceil<Milliseconds>(end - m_streamReachedAt.value_or(end)));
}

Coverage NodeTracer::coverage() const
{
    Coverage coverage = Coverage::complete();
    for (const Error& trouble : m_facts.troubles) {
        if (trouble.trouble == Trouble::ClusterNode && !(m_slots && m_slots->all())) {
            coverage.add({ BlindSpot::Kind::PartialDeployment, errorMessage(trouble) });
        } else if (trouble.trouble == Trouble::ReadOnlyReplica || trouble.trouble == Trouble::ReplicaWithoutData
            || trouble.trouble == Trouble::ReplicaCutOff) {
            coverage.add({ BlindSpot::Kind::Replica,
                tr("%1 is a replica, so a trace cannot see lock clients or failed acquisition attempts; %2")
                    .arg(m_load.node, diagnose(trouble).next) });
        }
    }
    if (m_hasRoleChanged)
        coverage.add(traceFailoverSpot());
    if (m_haveSlotsMoved)
        coverage.add(traceSlotMoveSpot());
    return coverage;
}

BlindSpot traceFailoverSpot()
{
    return { BlindSpot::Kind::Failover,
        NodeTracer::tr("a failover occurred during the trace, and the new master was not traced") };
}

BlindSpot traceSlotMoveSpot()
{
    return { BlindSpot::Kind::SlotMove,
        NodeTracer::tr("cluster slots moved during the trace, so results may be incomplete for locks in those slots") };
}

void NodeTracer::inspect(NodeTrace& trace, const std::vector<TraceSeed>& seeds, std::function<void()> done)
{
    m_trace = &trace;
    m_streamReachedAt = steadyNow();
    trace.setTime(QDateTime::currentMSecsSinceEpoch() * traceMillisecond);
    for (const TraceSeed& seed : seeds)
        trace.addSeed(seed);
    inspectNext(std::move(done));
}

void NodeTracer::inspectNext(std::function<void()> done)
{
    const std::vector<TraceReadRequest> requests = m_trace->takeReadRequests(keysPerTraceRound);
    if (requests.empty())
        return done();
    const auto readings = std::make_shared<std::vector<TraceReading>>();
    readTracedKeys(m_control, m_control.spec().database, requests, readings);
    m_control.send({ "PING" }, [this, readings, done = std::move(done)](const Result<ReplyView>& reply) mutable {
        if (!reply && reply.error().kind == ErrorKind::Cancelled)
            return;
        for (const TraceReading& reading : *readings)
            m_trace->applyReading(reading, m_trace->nowUs());
        inspectNext(std::move(done));
    });
}

} // namespace lockscope

#include "moc_nodetracer.cpp"
