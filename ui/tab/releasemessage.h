// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

#include <QObject>

#include <optional>
#include <vector>

class QPushButton;

namespace lockscope {

struct LockEvent;
class MessageStrip;
class Session;
class SuccessWatch;
class UndoOffer;

/// The message after a force-release. It offers Restore while that is possible. If the dialog has closed by itself, the
/// message also follows the lock, and offers the report. Only closing it withdraws the offer. GUI thread.
class ReleaseMessage final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive it. `warnings` gets the warnings about a release that `strip` is no longer about.
    ReleaseMessage(
        MessageStrip& strip, MessageStrip& warnings, UndoOffer& offer, const Session& session, QObject* parent);

    /// Another action has these results, so the message stops following its lock.
    void startRelease(const QList<ForceReleaseResult>& results);
    void follow(const ForceReleaseResult& result);
    void reportBatch(qsizetype released); ///< whose dialog has closed by itself
    void update(const ForceReleaseResult& result); ///< of a lock that is followed, or was
    void noteEvents(const std::vector<LockEvent>& events); ///< of the watch, which outlasts the search for a holder

Q_SIGNALS:
    void reportRequested();

private:
    void noteRestored(const QList<qint64>& auditIds);
    void refresh();
    void showOffer();
    void showBatch();
    void showResult(MessageStrip& strip, const ForceReleaseResult& result) const;

    MessageStrip& m_strip;
    MessageStrip& m_warnings;
    const UndoOffer& m_offer;
    const Session& m_session;
    SuccessWatch* m_success;
    QPushButton* m_report;
    QPushButton* m_restore;
    std::optional<ForceReleaseResult> m_followed;
    qsizetype m_batchCount = 0; // of reportBatch(), until the next action or a restore
    qint64 m_releasedAtMs = 0; // wall clock
    qint64 m_offeredAtMs = 0; // of the latest action that could be undone
    bool m_isSeenByWatch = false; // the next holder of the followed lock
    bool m_isRestored = false; // the followed lock
    bool m_isClosed = false; // by the user or by itself, so only a new warning shows the message again
};

} // namespace lockscope
