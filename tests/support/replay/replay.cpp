// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/replay.h"

#include "assessment/evidencejson.h"
#include "families/familyregistry.h"
#include "memory/memoryfiles.h"
#include "problems/incidentproblems.h"
#include "reports/facts/reportfacts.h"
#include "support/storedevidence.h"
#include "trace/node/tracekeyreader.h"

namespace lockscope::replay {

namespace {

constexpr qint64 replayStepMs = 500;
constexpr qint64 windowRecallMs = 30'000;

TraceReading modelReading(ModelServer& server, const TraceReadRequest& request)
{
    const ModelServer::Key* key = server.find(request.key);
    TraceReading reading { 0, server.sample(request.key), key != nullptr, true, server.readIdleSeconds(request.key) };
    if (request.member.isEmpty())
        return reading;
    reading.member = request.member;
    reading.exists = key && key->fields.contains(request.member);
    reading.sample.value = reading.exists && key->type == KeyType::Hash ? key->fields.value(request.member) : "";
    reading.idleSeconds = -1;
    return reading;
}

/// What FactReader would get from a server, without the keys that a library keeps beside its lock.
LockInspection modelInspection(const ModelServer& server, const FactSubject& subject)
{
    const KeySample sample = server.sample(subject.key);
    LockInspection seen;
    seen.key = subject.key;
    seen.at = server.now();
    seen.exists = server.find(subject.key) != nullptr;
    seen.type = seen.exists ? keyTypeName(sample.type).toString().toLatin1() : QByteArray("none");
    if (!seen.exists)
        return seen;

    seen.ttlMs = sample.ttlMs;
    seen.valueBytes = sample.value.size();
    seen.elements = sample.size;
    seen.hasToken = subject.lock ? subject.lock->hasToken : sample.type == KeyType::String && subject.isNamed;
    seen.token = !seen.hasToken ? QByteArray() : subject.lock ? subject.lock->token : sample.value;
    const FamilyMatch match = FamilyRegistry::instance().recognise(sample);
    seen.family = match.id;
    seen.confidence = match.recognition.confidence;
    return seen;
}

} // namespace

Replay::Replay(ModelWorkload& workload, bool isTraced, const QByteArray& stored)
    : m_workload(workload)
    , m_server(workload.server())
    , m_startMs(m_server.nowMs())
    , m_watch(m_server, m_holds)
    , m_ledger(m_server)
    , m_meter(m_server)
    , m_isTraced(isTraced)
{
    if (!stored.isEmpty())
        m_ledger.merge(evidenceFromJson(stored, EvidenceMoment::of(m_server)).value_or(LedgerEntries()));
}

Replay::Replay(ModelWorkload& workload, bool isTraced, std::shared_ptr<ModelFiles> files)
    : Replay(workload, isTraced, files->evidence)
{
    m_files = std::move(files);
}

void Replay::record()
{
    if (!m_files)
        m_files = std::make_shared<ModelFiles>();
    m_recording.emplace(m_server, m_files->recording, m_log);
}

void Replay::openWindow()
{
    m_hasWindow = true;
    m_log.followGroups();
    recallForWindow();
}

void Replay::recallForWindow()
{
    if (!m_files)
        return;
    Recall recall = recallFiles(*m_files, m_server, m_watch, *m_holds, m_recording ? m_startMs : 0);
    m_log.remember(*recall.memory, std::move(recall.problems));
}

QList<RecordedIncident> Replay::incidents()
{
    return m_recording ? m_recording->incidents() : QList<RecordedIncident>();
}

std::vector<SharedLock> Replay::list()
{
    m_watch.review(); // counts the waiters
    publish();
    return table().snapshot(m_server).locks;
}

SharedLock Replay::show(const QByteArray& key)
{
    const SharedLock lock = m_watch.find(key);
    return lock ? m_ledger.annotated(lock) : lock;
}

QList<FactSheet> Replay::facts(const ProblemReport& report) const
{
    QList<FactSubject> subjects = factSubjectsOf(report, m_answer ? &*m_answer : nullptr, &table());
    for (FactSubject& subject : subjects) {
        subject.reading = modelInspection(m_server, subject);
        subject.isReadingSizeOnly = !subject.mayHaveValueRead();
    }
    return factSheetsOf(subjects, report, m_latestTrace ? &*m_latestTrace : nullptr, &m_journal);
}

QByteArray Replay::evidenceFile() const { return storedEvidence(m_ledger.entries(), EvidenceMoment::of(m_server)); }

void Replay::startTrace()
{
    m_trace = &m_analysis.emplace(m_scope).addNode(QStringLiteral("node0"));
    m_workload.runUntil(m_server.nowMs(), [this](const QByteArray& output) { m_trace->feed(output); });
    for (const SharedLock& lock : m_watch.locks()) {
        m_trace->addSeed({ lock->key, lock->database, lock->type, lock->family, traceTokenId(lock->token),
            lock->surelyHeldFor(m_server.now()).count(), lock->idleSeconds() < 0 ? -1 : lock->idleSeconds() * 1000 });
    }
    seedLocksOfChannels(m_server.channels(), 0, *m_trace);
    readForTrace();
}

void Replay::readForTrace()
{
    constexpr size_t keysPerRound = 500;
    for (const TraceReadRequest& request : m_trace->takeReadRequests(keysPerRound))
        m_trace->applyReading(modelReading(m_server, request), m_trace->nowUs());
}

void Replay::reportTrace(bool isFinal)
{
    m_trace->setClients(m_server.clients());
    for (const auto& [id, key] : m_trace->settledKeys()) {
        if (key.trace.counts().openHolds != std::ssize(key.trace.holds()))
            m_unbalancedKeys += key.key;
        if (key.family == FamilyId::None || (key.trace.state() != TracedLock::State::Held && key.queued <= 0))
            continue;
        if (const WaiterSource source = m_trace->registry().family(key.family).waiters(key.key);
            source.kind != WaiterSource::Kind::None)
            m_trace->setQueued(0, key.key, m_server.waiters(source));
    }
    FairWaiters& fair = m_trace->fairWaiters();
    for (const QByteArrayList channels = fair.channelsToCheck(m_trace->nowUs()); const QByteArray& channel : channels) {
        using enum FairWaiters::Reading;
        const bool isSubscribed = m_server.waiters({ WaiterSource::Kind::Channel, channel }) > 0;
        fair.applyReading(channel, isSubscribed ? Subscribed : Unsubscribed, m_trace->nowUs());
    }
    TraceReport report = m_analysis->report(isFinal, m_server.nowMs());
    m_ledger.add(report);
    m_ledger.correct(report);
    if (m_period)
        m_period->take(report);
    m_log.take(report);
    m_latestTrace = std::move(report);
}

void Replay::publish()
{
    const EvidenceLedger::Finder find = [this](const LockPlace& place) { return m_watch.find(place.second); };
    m_ledger.review(find);
    LockDelta delta = m_watch.takeDelta();
    delta.status.nodes.first().errors = m_server.errors((m_server.nowMs() - m_startMs) / 1000);
    if (m_deltaObserver)
        m_deltaObserver(delta);
    m_ledger.apply(delta, find);
    if (m_period)
        m_period->take(delta);
    if (const QueryMatcher* matcher = m_period ? m_period->matcher() : nullptr)
        m_story.take(delta, *matcher, { pastTime(m_server.nowMs()), m_server.nowMs() });
    if (m_recording)
        m_recording->take(delta);
    m_meter.take(delta);
    m_journal.take(delta);

    m_log.take(delta);
    m_log.update(EvidenceMoment::of(m_server), m_hasWindow);
    m_log.save();
    m_problems = std::make_shared<const ProblemReport>(m_log.report());
    if (m_hasWindow)
        m_windowReport = m_log.view();
    if (m_windowObserver)
        m_windowObserver(m_windowReport);
    if (m_hasWindow || m_recording)
        m_ledger.dropFixedMistakes(*m_problems);

    const AlertMoment moment { m_server.now(), m_server.nowMs() };
    noteMessages(m_judge.take(delta, moment));
    noteMessages(m_judge.take(*m_problems, moment));
}

void Replay::waitForAlerts(Milliseconds time)
{
    for (Milliseconds passed(replayStepMs); passed <= time; passed += Milliseconds(replayStepMs))
        noteMessages(m_judge.look({ m_server.now() + passed, m_server.nowMs() + passed.count() }));
}

void Replay::noteMessages(const QList<Notice>& messages)
{
    m_messages += messages;
    for (const Notice& notice : messages) {
        if (notice.state == NoticeState::Firing
            && std::ranges::count(std::as_const(m_alerts), notice.id, &Notice::id) == 0)
            m_alerts += notice;
    }
}

void Replay::step()
{
    m_workload.runUntil(m_server.nowMs() + replayStepMs, [this](const QByteArray& output) {
        m_watch.takeNotifications();
        if (m_trace)
            m_trace->feed(output);
    });
    if (m_trace)
        readForTrace();
    if ((m_server.nowMs() - m_startMs) % 1000 != 0)
        return;
    m_watch.review();
    if (m_hasWindow && (m_server.nowMs() - m_startMs) % windowRecallMs == 0)
        recallForWindow();
    if (m_trace)
        reportTrace(false);
    publish();
    if (m_observer && m_period)
        m_observer(*m_period);
}

ProblemReport Replay::diagnose(Milliseconds shortest)
{
    const qint64 leftMs = (m_workload.endMs() - m_startMs) / 1000 * 1000;
    const Milliseconds limit = m_workload.duration().value_or(defaultDiagnosisDuration);
    m_period.emplace(std::min(std::max(limit, shortest), Milliseconds(leftMs)), m_server);
    if (m_scope.query)
        m_period->ask(*m_scope.query);
    const bool hasRecorder
        = m_recorder && m_recorder->m_recording && m_holds->addFromJson(m_recorder->m_holds->toJson());
    if (const std::shared_ptr<ModelFiles> files = hasRecorder ? m_recorder->m_files : m_files) {
        Recall recall = recallFiles(*files, m_server, m_watch, *m_holds);
        m_period->remember(recall.memory, std::move(recall.problems));
    }
    publish();
    if (m_isTraced)
        startTrace();
    while (m_period->remaining().count() > 0
        && (Milliseconds(m_server.nowMs() - m_startMs) < shortest || !m_period->isSettled(m_isTraced)))
        step();
    if (m_trace)
        reportTrace(true);
    m_trace = nullptr;
    publish();
    ProblemReport report = m_period->report(&m_answer);
    if (const QueryMatcher* matcher = m_period->matcher(); matcher && m_answer)
        m_answer->story = m_story.story(*matcher, {}, m_period->trace());
    m_period.reset();
    m_ledger.dropFixedMistakes(report);
    if (m_files) {
        m_files->evidence = evidenceFile();
        if (!saveEvents(m_files->events, memorableIncidents(report), report.takenAtMs))
            qFatal("cannot save %s", qPrintable(m_files->events));
    }
    return report;
}

void Replay::traceFor(Milliseconds time)
{
    traceUntil(time, [](const TraceReport&) { return false; });
}

void Replay::traceUntil(Milliseconds limit, const std::function<bool(const TraceReport&)>& isOver)
{
    startTrace();
    const qint64 endMs = std::min(m_server.nowMs() + limit.count(), m_workload.endMs());
    while (m_server.nowMs() < endMs && !(m_latestTrace && !m_latestTrace->isFinal && isOver(*m_latestTrace)))
        step();
    reportTrace(true);
    m_trace = nullptr;
    publish();
}

void Replay::watchFor(Milliseconds time)
{
    const qint64 endMs = std::min(m_server.nowMs() + time.count(), m_workload.endMs());
    while (m_server.nowMs() < endMs)
        step();
}

} // namespace lockscope::replay
