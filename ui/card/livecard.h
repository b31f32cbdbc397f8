// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "common/keyfacts.h"
#include "common/lockrequest.h"
#include "past/newestjob.h"

namespace lockscope {

class CardView;
class Session;

/// What a card is about.
struct CardSource {
    /// With many locks in `target`, it runs in a worker, so it must capture only values.
    std::function<LockCard(const CardContext&)> make {};
    LockSubject target {}; ///< the locks that the card describes
    std::optional<FactSubject> key {}; ///< whose facts are read and supplied
    bool followsShownTime = false; ///< its locks are those of the list, which may show the past
};

/// Keeps a CardView up to date while it is visible. The card of many locks is made in a worker, and the view gets each
/// card together with its target. GUI thread.
class LiveCard final : public QObject {
    Q_OBJECT
public:
    /// `view` owns it, and `session` outlives it.
    LiveCard(const Session& session, CardView* view);

    /// Call it again whenever the locks change. A source without `make` stops the updates and the reads.
    void follow(CardSource source);
    void readKey() { m_facts.read(); } ///< again, now
    /// The card as it is now, with fingerprints in place of tokens. Empty without a source.
    [[nodiscard]] LockCard exportedCard();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Job {
        CardSource source;
        CardContext context;
        ProblemReport report;
        LockCard card {};
        SteadyTime::duration took {};
    };

    [[nodiscard]] bool isLarge() const;
    [[nodiscard]] CardContext contextFor(Disclosure wanted);
    void refresh();
    void showMade(const Job& job);
    void showCard(const LockCard& card, const LockSubject& target);

    const Session& m_session;
    CardView& m_view;
    CardSource m_source;
    KeyFacts m_facts;
    NewestJob<Job> m_worker;
    QTimer m_tick;
};

} // namespace lockscope
