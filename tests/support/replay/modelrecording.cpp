// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelrecording.h"

#include "deployment/memory/incidentproblems.h"
#include "deployment/memory/memoryfiles.h"
#include "watch/holds/holdhistory.h"

namespace lockscope::replay {

ModelRecording::ModelRecording(ModelServer& server)
    : m_server(server)
{
    auto segments = SegmentWriter::open(m_file, {}, server.nowMs());
    if (!segments)
        qFatal("cannot create %s", qPrintable(m_file));
    m_writer.writeTo(std::move(*segments));
}

void ModelRecording::take(const LockDelta& delta)
{
    m_writer.write(delta, m_server.now(), m_server.nowMs());
    m_writer.flush();
    m_writer.tick(m_server.now());
    m_incidents.take(delta);
    m_incidents.tick(EvidenceMoment::of(m_server), true);
}

void ModelRecording::recall(ModelWatch& watch, HoldHistory& holds, ObservationPeriod& period)
{
    ConnectionSpec spec;
    spec.topology = Topology::Sandbox; // has no files of its own
    MemoryContents known = readMemory(
        { .specs = { spec }, .recorder = RecorderCopy { m_file } }, { RecallQuery::Extent::Everything }, m_server);
    holds.earlier().replace(std::move(known.recordedHolds));
    watch.review();
    const PresentLocks present { .find = [&watch](const LockPlace& place) { return watch.find(place.second); },
        .isComplete = true,
        .now = EvidenceMoment::of(m_server) };
    std::vector<Problem> problems;
    for (const SourceIncident& one : std::as_const(known.incidents))
        problems.push_back(problemOfIncident(one.incident, present));
    rankRememberedProblems(problems);
    period.remember(std::make_shared<const Recollection>(known.memory), std::move(problems));
}

} // namespace lockscope::replay
