// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"
#include "operations/release/releasereview.h"

#include <QPointer>
#include <QSet>
#include <QTimer>

namespace lockscope {

class PacedRelease;

/// One act on locks of somebody else's, from the first look to who came next: looks, follows what changes meanwhile,
/// sends what was confirmed and nothing else, and says each step. The window draws it, the command line awaits it.
/// Lives in the deployment's thread; deleted while something is sent, it loses the outcomes, not the act.
class LockRelease final : public QObject {
    Q_OBJECT
public:
    /// Of so few locks everything is read that can be known.
    static constexpr qsizetype mostWeighed = 10;

    struct Options {
        /// Somebody decides before a picture that must stay true: each lock is looked at again every second, and what
        /// is older is looked at once more before anything is sent.
        bool isWatched = false;
        Milliseconds followWindow { 10000 }; ///< how long to look who comes next; 0: not at all
        /// For any number of locks: they are sent in parts, only the first are followed, changed() is rate-limited, and
        /// a lock that changes after the confirmation is skipped instead of stopping all others.
        bool isBulk = false;
    };
    enum class Step : quint8 {
        Deciding, ///< looks come in; nothing is sent
        Checking, ///< confirmed, and looked at once more
        Sending,
        Done, ///< every lock that was sent has its outcome
    };
    /// Why, and how fast.
    struct Order {
        QString reason; ///< never empty
        QString ticket {}; ///< may be empty
        double perSecond = 0; ///< locks a second at most; 0: no limit
    };

    LockRelease(Deployment& deployment, ReleaseReview review, const Options& options, QObject* parent = nullptr);

    [[nodiscard]] const ReleaseReview& review() const { return m_review; }
    /// Changes the decision, and says so; only while Deciding.
    template <typename Change> void decide(Change change)
    {
        if (m_step != Step::Deciding)
            return;
        change(m_review);
        Q_EMIT changed();
    }
    [[nodiscard]] Step step() const { return m_step; }
    /// It was confirmed, and the last look found something else: nothing was sent.
    [[nodiscard]] bool differs() const { return m_differs; }
    [[nodiscard]] bool isFollowing() const { return m_isFollowing; } ///< somebody looks who comes next
    [[nodiscard]] SteadyTime followedUntil() const { return m_followedUntil; }
    [[nodiscard]] Milliseconds followWindow() const { return m_options.followWindow; }
    [[nodiscard]] qsizetype sentCount() const; ///< outcomes so far, while Sending
    /// The keys that something is being sent about: whoever leaves now does not learn what became of them.
    [[nodiscard]] QList<QByteArray> keysUnderWay() const;
    [[nodiscard]] const Order& order() const { return m_order; } ///< the last one
    /// Why all of it failed before anything was done.
    [[nodiscard]] const std::optional<Error>& failure() const { return m_failure; }

    /// Starts the one search for ReleaseReview::counters(); later calls do nothing. confirm() does not wait for it.
    void searchCounters();
    [[nodiscard]] bool isSearchingCounters() const { return m_areCountersAsked && !m_review.counters(); }
    /// Call this as soon as a release is likely, so that even a brief next holder is noticed.
    void prepareFollow();

    void lookAtAll();
    /// For a release that is not watched: from now on, reads the locks again every second whose selected hold could be
    /// followed by one that looks the same (ReleaseReview::needsFollowing()).
    void followRepeatableHolds();
    /// Stops those periodic reads, and reads each of these locks once more.
    void recheckRepeatableHolds();
    /// At one of them now; after an outcome that stayed unknown: what became of the lock.
    void lookAt(qsizetype index);
    /// Takes the new holder for the target, and reads everything anew.
    void adopt(qsizetype index);
    /// Sends what the review names, if that is still what is there. Does nothing while the review is not ready.
    void confirm(const Order& order);
    /// Whether something is left to be done: it was refused, not sent, or nobody knows whether it has happened.
    [[nodiscard]] bool mayTryAgain() const;
    /// Back to the decision: everything is looked at anew, and nothing is sent before confirm().
    void tryAgain();
    void stop(); ///< sends nothing more, and stops waiting for the next holder
    void handBack(); ///< what this act has taken over
    /// Nobody looks any more: what was sent goes on until all is known, and then it is over().
    void leave();

Q_SIGNALS:
    void changed(); ///< the review, the step or the progress
    void acted(const QList<lockscope::ForceReleaseResult>& results); ///< once an act: what came of it
    void failed(const lockscope::Error& error); ///< instead of acted()
    void over(); ///< after leave(): nothing is under way any more

private:
    [[nodiscard]] bool isLargeBulk() const { return m_options.isBulk && m_review.count() > mostWeighed; }
    void chooseSamples();
    void lookAtQueued();
    void lookAgainAt(const QList<qsizetype>& indexes);
    void reportProgress();
    void emitProgress();
    void take(qsizetype index, const Result<LockInspection>& seen);
    void onLooked(qsizetype index, bool isNews);
    void lookInTurn();
    void readSharedHolders();
    void send();
    void onSent();
    void follow();
    void endIfLeft();

    QPointer<Deployment> m_deployment;
    ReleaseReview m_review;
    const Options m_options;
    Order m_order;
    Step m_step = Step::Deciding;
    QSet<qsizetype> m_asked; // looks that are awaited
    QSet<qsizetype> m_outdated; // awaited looks that began before the confirmation, and have to be repeated
    QList<qsizetype> m_queued; // reads that wait until fewer are in flight
    QSet<qsizetype> m_samples; // of a large batch: the locks that are read in full
    QList<qsizetype> m_repeatable; // see followRepeatableHolds()
    qsizetype m_next = 0; // whose turn it is to be looked at again
    QList<ForceReleaseTarget> m_confirmed; // what was meant when it was confirmed
    QHash<qsizetype, std::vector<LockHolder>> m_sharedHolders; // by lock, as read right before the release
    WatchTicket m_followTicket; // from prepareFollow() until the next holders are known
    bool m_areCountersAsked = false;
    bool m_differs = false;
    bool m_isFollowing = false;
    bool m_isHandingBack = false;
    bool m_isLeft = false;
    SteadyTime m_followedUntil {};
    SteadyTime m_routineReportDue {}; // until then, reads of a large batch that show nothing new are not reported
    std::optional<Error> m_failure;
    QPointer<PacedRelease> m_sender;
    QTimer m_turn;
    QTimer m_progress;
};

} // namespace lockscope
