// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/observationperiod.h"
#include "recording/deltawriter.h"
#include "recording/incidentwriter.h"
#include "support/replay/modelwatch.h"

#include <QTemporaryDir>

namespace lockscope::replay {

/// The files of a recorder on a virtual clock. The product's own classes write and read them.
class ModelRecording {
public:
    /// `server` outlives this object.
    explicit ModelRecording(ModelServer& server);
    Q_DISABLE_COPY_MOVE(ModelRecording)
    ~ModelRecording() = default;

    /// Every delta of the recorder's watch, once a second.
    void take(const LockDelta& delta);
    /// Gives a diagnosis that starts now what the files know, as LockMemory does. `watch` uses `holds`.
    void recall(ModelWatch& watch, HoldHistory& holds, ObservationPeriod& period);

private:
    ModelServer& m_server;
    const QTemporaryDir m_folder;
    const QString m_file = m_folder.filePath(QStringLiteral("model.lockrec"));
    TokenSource m_tokens;
    DeltaWriter m_writer { m_tokens };
    IncidentWriter m_incidents { m_file, {} };
};

} // namespace lockscope::replay
