// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelrecording.h"

#include "memory/incidenthistory.h"
#include "memory/inheritedholds.h"
#include "memory/memoryfiles.h"
#include "problems/incidentfile.h"
#include "problems/incidentproblems.h"
#include "watch/holds/holdhistory.h"

#include <QFileInfo>

namespace lockscope::replay {

ModelRecording::ModelRecording(ModelServer& server, const QString& file, WatchedProblems& problems)
    : m_server(server)
    , m_file(file)
    , m_problems(problems)
{
    auto segments = SegmentWriter::open(m_file, {}, server.nowMs());
    if (!segments)
        qFatal("cannot create %s", qPrintable(m_file));
    m_writer.writeTo(std::move(*segments));

    m_problems.startStoring(std::make_unique<IncidentWriter>(m_file, RecordingLimits()));
    m_problems.setOwnsRecording(true);
    m_problems.update(EvidenceMoment::of(m_server), false);
}

ModelRecording::~ModelRecording() { m_problems.stopStoring(); }

QList<RecordedIncident> ModelRecording::incidents()
{
    m_problems.save(true);
    return readIncidents(incidentFileOf(m_file)).value_or(QList<RecordedIncident>());
}

void ModelRecording::take(const LockDelta& delta)
{
    m_writer.write(delta, m_server.now(), m_server.nowMs());
    m_writer.flush();
    m_writer.tick(m_server.now());
}

Recall recallFiles(
    const ModelFiles& files, ModelServer& server, ModelWatch& watch, HoldHistory& holds, qint64 recordsSinceMs)
{
    ConnectionSpec spec;
    spec.topology = Topology::Sandbox; // has no files of its own
    MemoryPlaces places { .specs = { spec } };
    places.startedMs = recordsSinceMs;
    if (recordsSinceMs != 0)
        places.ownRecording = files.recording;
    else if (QFileInfo::exists(files.recording))
        places.recorder = RecorderCopy { files.recording };
    MemoryContents known = readMemory(places, { RecallQuery::Extent::Everything }, server);
    holds.earlier().replace(inheritedHolds(known.holds, {}, known.lineage));
    watch.review();

    const PresentLocks present { .find = [&watch](const LockPlace& place) { return watch.find(place.second); },
        .isComplete = true,
        .now = EvidenceMoment::of(server) };
    std::vector<Problem> problems;
    for (const SourceIncident& one : std::as_const(known.incidents))
        problems.push_back(problemOfIncident(one.incident, present));
    const QString noAuditLog = files.folder.filePath(QStringLiteral("audit.sqlite"));
    for (const auto diagnosed
         = diagnosedIncidents(files.events, noAuditLog, known.memory.sinceMs).value_or(QList<RecordedIncident>());
         const RecordedIncident& one : diagnosed)
        problems.push_back(problemOfIncident(one, present));
    rankRememberedProblems(problems);
    return { .memory = std::make_shared<const Recollection>(known.memory), .problems = std::move(problems) };
}

} // namespace lockscope::replay
