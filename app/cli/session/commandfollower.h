// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/keyactivity.h"

#include <QObject>

namespace lockscope::cli {

class Session;

/// Prints the commands on the traced key as they arrive, as text or as JSON lines. Main thread.
class CommandFollower final : public QObject {
public:
    /// `session` outlives it.
    CommandFollower(Session& session, QByteArray key);

    /// Prints the live reports of the session's open deployment from now on.
    void followTrace();
    /// Prints the commands that only the final report has, and says so if there were none at all.
    void finish(const TraceReport& report);

private:
    void print(const TraceReport& report);

    Session& m_session;
    QByteArray m_key; // a short form, until the trace has seen its key
    TraceActivity::Position m_position;
    bool m_hasPrinted = false;
};

} // namespace lockscope::cli
