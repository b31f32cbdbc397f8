// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/agefile.h"
#include "memory/recall.h"
#include "problems/recordedincident.h"
#include "recording/recordedscope.h"
#include "redis/connectionuri.h"

// Reads and writes the sources of memory. Every function blocks on I/O; any thread.

namespace lockscope {

/// The files in which commands leave what they saw, beside the recording. They serve all databases of a deployment.
struct EvidenceFiles {
    QString evidence; ///< `NAME.evidence.json`
    QString ages; ///< `NAME.ages.json`
    QString events; ///< `NAME.events.json`, in the format of the incidents
    QString leads; ///< `NAME.leads.json`

    /// All empty for a sandbox.
    [[nodiscard]] static EvidenceFiles of(const QList<ConnectionSpec>& specs);
    /// `base` is the path up to and including NAME.
    [[nodiscard]] static EvidenceFiles at(const QString& base);
    [[nodiscard]] QStringList all() const { return { ages, leads, events, evidence }; }
};

/// Where the sources of a deployment are. A value.
struct MemoryPlaces {
    QList<ConnectionSpec> specs;
    QString auditFile {};
    QString ownRecording {}; ///< that this process writes; else empty
    std::optional<RecorderCopy> recorder {};
    LockSelection selection {}; ///< the watched locks
    bool needsHolds = true; ///< false once a long watch knows the ages by itself
    qint64 startedMs = 0; ///< wall clock; this process has recorded nothing before then
    ServerLineage lineage {}; ///< as far as it is known
};

struct SourceIncident {
    RecordedIncident incident;
    Milliseconds clockOffset { 0 }; ///< of the clock that dated it
    bool isOfLiveSource = false; ///< its recorder watches this deployment now
};

/// The contents of the sources, not yet compared with the present. A value.
struct MemoryContents {
    Recollection memory;
    ServerLineage lineage; ///< with the predecessors that the sources name; `memory` has only what it inherits
    std::vector<ServerHolds> holds; ///< of all servers
    QStringList otherEvidence; ///< EvidenceFiles::evidence of the deployment's other names
    QList<SourceIncident> incidents;
    QList<Notice> alerts;
    QList<AuditEntry> takeOvers;
    QString recording;
    QList<RecalledSlowdown> slowdowns;
};

/// A source that is damaged, full, behind or too large to read in time becomes a gap.
[[nodiscard]] MemoryContents readMemory(
    const MemoryPlaces& places, const RecallQuery& query, const Clock& clock = SystemClock::instance());
/// Adds incidents to EvidenceFiles::events. Errors: Storage, NotSupported.
[[nodiscard]] Status saveEvents(
    const QString& file, const QList<RecordedIncident>& incidents, qint64 nowMs, const ServerLineage& lineage = {});
/// The blind spot of a source that cannot be read.
[[nodiscard]] BlindSpot unreadableMemorySpot(const Error& error);

} // namespace lockscope
