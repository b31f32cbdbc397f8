// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

#include <QHash>
#include <QObject>

namespace lockscope {

class TraceFlow;

/// The client names of those who acquired a lock after a force-release from this tab. The audit log has only their
/// fingerprints, and a trace forgets a holder when its hold ends. GUI thread.
class NextHolders final : public QObject {
    Q_OBJECT
public:
    /// `flow` owns it.
    explicit NextHolders(TraceFlow* flow);

    /// Looks for the next holder of `result` in the current report of the trace, and in later ones.
    void note(const ForceReleaseResult& result);
    /// The name for the fingerprint of a token that was noted; empty if no trace has identified the client.
    [[nodiscard]] QString nameOf(const QString& fingerprint) const { return m_names.value(fingerprint); }
    /// For display: `result` with the next holder's name instead of its token, if the name is known.
    [[nodiscard]] ForceReleaseResult named(ForceReleaseResult result) const;

Q_SIGNALS:
    void changed();

private:
    void identify();

    const TraceFlow& m_flow;
    QByteArrayList m_unknown; // tokens, oldest first
    QHash<QString, QString> m_names;
};

} // namespace lockscope
