// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/recall.h"
#include "problems/watchedproblems.h"
#include "recording/deltawriter.h"
#include "support/replay/modelwatch.h"

#include <QTemporaryDir>

namespace lockscope::replay {

/// The data folder of one computer, which the processes of a test use one after another.
struct ModelFiles {
    QTemporaryDir folder;
    QString recording = folder.filePath(QStringLiteral("model.lockrec"));
    QString events = folder.filePath(QStringLiteral("model.events.json"));
    QByteArray evidence;
};

/// What the files know now, as LockMemory recalls it. `watch` uses `holds`. `recordsSinceMs`: when the calling process
/// began to write the recording; 0 if it does not.
[[nodiscard]] Recall recallFiles(
    const ModelFiles& files, ModelServer& server, ModelWatch& watch, HoldHistory& holds, qint64 recordsSinceMs = 0);

/// The files of a recorder on a virtual clock. The product's own classes write and read them.
class ModelRecording {
public:
    /// Stores the entries of `problems`. It and `server` outlive this object.
    ModelRecording(ModelServer& server, const QString& file, WatchedProblems& problems);
    Q_DISABLE_COPY_MOVE(ModelRecording)
    ~ModelRecording();

    /// Every delta of the recorder's watch, once a second.
    void take(const LockDelta& delta);
    /// Saves the incidents as they are now, and reads them.
    [[nodiscard]] QList<RecordedIncident> incidents();

private:
    ModelServer& m_server;
    const QString m_file;
    TokenSource m_tokens;
    DeltaWriter m_writer { m_tokens };
    WatchedProblems& m_problems;
};

} // namespace lockscope::replay
