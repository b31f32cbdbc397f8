// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/tui/holderlist.h"
#include "cli/tui/lineeditor.h"
#include "cli/tui/releasebatches.h"
#include "deployment/lockrelease.h"

namespace lockscope::cli {

/// One lock on the whole screen, read anew every second, and its end, if that is wanted: with the review, the cautions,
/// the reason and the audit log of every force-release. A selection of locks gets the same questions, batch by batch.
class LockPage final : public QObject {
    Q_OBJECT
public:
    /// Live. `deployment` outlives it. The holders that `filter` matches are selected.
    LockPage(Deployment& deployment, const LockRecord& lock, const WatchStatus& status, const LockFilter& filter);
    /// A selection, not empty, which is released in batches of at most the safety limit.
    LockPage(
        Deployment& deployment, const QList<LockRecord>& locks, const WatchStatus& status, const LockFilter& filter);
    LockPage(Deployment& deployment, const QByteArray& key); ///< that the watch does not know
    explicit LockPage(const LockRecord& past); ///< to be looked at only

    [[nodiscard]] LockId lock() const { return m_lock ? m_lock->id : LockId(); }
    [[nodiscard]] const QByteArray& key() const { return m_key; }
    [[nodiscard]] std::optional<qint32> database() const; ///< empty if the watch does not know the lock
    void follow(const LockRecord* lock); ///< as the watch believes it now; null: it has ended
    void draw(Terminal& terminal, SteadyTime now, qint64 nowMs); ///< `nowMs`: the wall clock then
    /// Whether the key meant something here; else it is the board's.
    bool take(const TerminalInput& input);
    [[nodiscard]] bool isSending() const;
    [[nodiscard]] bool isBatch() const { return m_batches.has_value(); }
    [[nodiscard]] bool canRestore() const { return m_restores.restorableCount() > 0; }
    /// What came of each act, as the command line tells it; empty: nothing was done.
    [[nodiscard]] QByteArray results() const;
    void setCommandTarget(const CommandTarget& target) { m_commandTarget = target; }

Q_SIGNALS:
    void changed();

private:
    enum class Question : quint8 { None, Reason, Arm, Confirm, Written, ArmForRestore, Restore };

    void startRelease(ReleaseReview review);
    [[nodiscard]] bool isDone() const;
    [[nodiscard]] bool offersNextBatch() const;
    [[nodiscard]] bool takeForBatch(const TerminalInput& input);
    bool scroll(TerminalInput::Kind kind); ///< whether the key is one that scrolls
    void askToRestore();

    void begin();
    void ask();
    void answer(const QString& text);
    void confirmOrAskAgain();
    /// What the questions are about: the review, including the holds that will need a further confirmation.
    [[nodiscard]] ReleaseReview offered() const { return m_release->review().withWritesConfirmed(); }
    void arm();
    void restore();
    [[nodiscard]] bool isRestoring() const { return m_restore && m_restore->isBusy(); }
    [[nodiscard]] bool selectHolders(const TerminalInput& input);
    void stopAsking(const QString& why);
    void onChanged();
    void findSimilarIfMissing();
    [[nodiscard]] QString whyNot() const;
    [[nodiscard]] QString questionText() const;
    [[nodiscard]] QList<LockAnswer> answers(SteadyTime now, qint64 nowMs) const;
    [[nodiscard]] int drawBottom(Terminal& terminal);

    Deployment* m_deployment = nullptr;
    std::unique_ptr<LockRelease> m_release; // null: the past
    std::optional<LockRecord> m_lock;
    QByteArray m_key;
    CommandTarget m_commandTarget;
    bool m_isGone = false;
    bool m_isWanted = false; ///< its end, as soon as it is read
    bool m_isConfirmed = false; ///< the last read before the release is awaited
    QString m_writtenQuestion; ///< the text of Question::Written, as it was asked
    QList<ReleaseCaution> m_cautions; ///< that were there when Question::Confirm was asked
    Question m_question = Question::None;
    LineEditor m_line;
    HolderList m_holders;
    QStringList m_similarKeys; ///< if the key that was typed does not exist
    bool m_isKeyUnread = false; ///< it was given by its name alone, and the first reply is awaited
    QString m_reason;
    QString m_message;
    QString m_lastReason; ///< of the last release that was sent
    std::optional<ReleaseBatches> m_batches;
    RestoreQueue m_restores;
    std::unique_ptr<RestoreBatch> m_restore; // the latest one
    int m_top = 0; // first line on screen
};

} // namespace lockscope::cli
