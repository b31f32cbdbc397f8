// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "reports/diagnosis/lockclients.h"

#include <QTimer>
#include <QWidget>

#include <functional>
#include <optional>

class QBoxLayout;

namespace lockscope {

class CardView;
class LiveCard;
class LockActionBar;
class LockTableModel;
class MessageStrip;
class PeriodCard;
class Session;
class Settings;
struct HoldPicture;
struct PageReport;

/// The card on a lock's page, and the buttons that act on it. The buttons keep the
/// hold with which the page was opened, so a release never passes to the next holder unnoticed. GUI thread.
class CurrentHold final : public QWidget {
    Q_OBJECT
public:
    /// `session`, `model` and `settings` outlive it.
    CurrentHold(const Session& session, const LockTableModel& model, Settings& settings, QWidget* parent);

    /// The card is hidden without a lock, and while the window shows the past. If the lock comes without a hold, the
    /// first one that is shown becomes the target.
    void setLock(const std::optional<LockSubject::Lock>& lock);
    [[nodiscard]] const std::optional<LockSubject::Lock>& lock() const { return m_target; } ///< also while hidden
    void deselect(); ///< after a release: neither a button nor a key releases the lock until the next setLock()
    /// A card of the period replaces that of the hold while the lock is busy or a period is selected. It also appears
    /// where there is no current hold to describe: for a group, and in the past. `title` is plain text.
    void setPeriod(
        const QString& title, const HoldPicture& picture, const LockClients& traced, bool isSelected, bool isDense);
    /// `find` describes a slowdown of the locks during a period. It may be empty.
    void setSlowdownSource(const std::function<SlowdownNote(const ChartPeriod&)>& find) { m_slowdowns = find; }
    /// Whether the card is visible and advises what to do about a problem.
    [[nodiscard]] bool advisesOnProblem() const;
    [[nodiscard]] QString verdict() const; ///< of the card of the hold; empty while that is not shown
    /// Appends what the card says, with fingerprints in place of tokens.
    void addTo(PageReport& report) const;
    [[nodiscard]] const CardView* card() const { return m_card; } ///< of the hold; owned by this widget

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void follow();
    void search();
    void takeMatch(const SharedLock& found);
    void setTarget(const SharedLock& hold);
    void refresh();
    [[nodiscard]] QString warningText(const SharedLock& shown) const;

    const Session& m_session;
    const LockTableModel& m_model;
    CardView* m_card;
    LiveCard* m_live;
    PeriodCard* m_period;
    QWidget* m_sentenceBox; // hides the sentence, whose own visibility says whether there is one
    MessageStrip* m_sentence;
    QBoxLayout* m_footer = nullptr;
    LockActionBar* m_actions;
    std::function<SlowdownNote(const ChartPeriod&)> m_slowdowns;
    QTimer m_tick;
    QTimer m_nextSearch;
    std::optional<LockSubject::Lock> m_target;
    LockId m_listed; // the row of the lock; invalid if none was found
    quint64 m_generation = 0; // counts setLock(), so that a late result for the previous lock is dropped
    bool m_isDeselected = false;
    bool m_isBusy = false;
    bool m_isSelected = false;
    bool m_isDense = false;
    bool m_isSearching = false;
    bool m_wasSearched = false;
};

} // namespace lockscope
