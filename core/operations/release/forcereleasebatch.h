// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditwriter.h"
#include "base/async/completion.h"
#include "operations/execute/lockwriter.h"
#include "operations/model/actcontext.h"
#include "operations/model/serveridentity.h"
#include "operations/release/holdguards.h"

#include <QHash>

namespace lockscope {

/// One force-release of one or many locks: Reading → Recording → Sending → Completing → Done. The values that will be
/// deleted are read for `restore`; nothing is sent before the audit log has the intents on disk; at most 256 targets
/// are in flight. Deletes itself when done.
class ForceReleaseBatch final : public QObject {
    Q_OBJECT
public:
    using Answer = Completion<QList<ForceReleaseResult>>;

    /// Writer, log and guards outlive it.
    ForceReleaseBatch(LockWriter& writer, AuditWriter& audit, HoldGuards& guards, ForceReleaseRequest request,
        Answer answer, QObject* parent);

    /// Reads the values. Nothing is written before setPlace() or refuse(), of which one has to follow.
    void start();
    /// `place`: where the locks live whose targets name no place, and as whom we act.
    /// `servers`: what they say of themselves now, for `restore`.
    void setPlace(const ActContext& place, Environment environment, const QList<ServerIdentity>& servers);
    /// Ends it with this answer: the first target's server cannot be reached.
    void refuse(const Error& error);

Q_SIGNALS:
    void released(const QByteArray& key, const lockscope::LockLocation& place);
    void keyTouched(const QByteArray& key, const lockscope::LockLocation& place); ///< an outcome is known for it
    void finished();

private:
    void readNext();
    void findHoldingMasters(qsizetype index, LockTarget& quorum);
    void onOldValue(qsizetype index, Result<OldValue> old);
    void recordWhenKnown();
    void record();
    void sendNext();
    void send(qsizetype index, const ActContinuity& continuity);
    [[nodiscard]] std::optional<Error> silenceAt(qsizetype index) const;
    [[nodiscard]] std::optional<Error> lossOf(qsizetype index) const;
    void onOutcome(qsizetype index, ForceReleaseResult result);
    void announceResults();
    void complete();

    LockWriter& m_writer;
    LockRouter& m_router;
    AuditWriter& m_audit;
    HoldGuards& m_guards;
    ForceReleaseRequest m_request;
    Answer m_answer;
    QList<AuditIntent> m_intents;
    QList<OldValue> m_oldValues; ///< in the order of the targets; the payloads move to the intents
    QHash<qsizetype, Error> m_unanswered; ///< why no old value came, where that was the server's silence
    QHash<qsizetype, QStringList> m_holdingMasters; ///< of a Redlock, by target
    QList<qint64> m_intentIds;
    QList<ForceReleaseResult> m_results; // in the order of the targets
    qsizetype m_read = 0;
    qsizetype m_sent = 0;
    qsizetype m_inFlight = 0;
    bool m_sending = false; // or reading: within the loop
    bool m_isPlaceKnown = false;
};

} // namespace lockscope
