// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "locks/lockrecord.h"
#include "locks/names/keymarks.h"
#include "locktable/savedviews.h"
#include "tab/windowcontext.h"

class QLabel;
class QMenu;
class QToolButton;

namespace lockscope {

class FilterBar;
class LockFilter;
class LockTableModel;
class LockTableView;
struct LockDelta;
class PossibleSection;
class ViewsMenu;

/// What the table shows, and what it says while it is empty: joins table, filter and saved views to the
/// operator's actions. GUI thread.
class TableControl final : public QObject {
    Q_OBJECT
public:
    explicit TableControl(const WindowContext& context);

    // Widgets for the window to place.
    [[nodiscard]] LockTableView* view() const { return m_view; }
    [[nodiscard]] FilterBar* filterBar() const { return m_filterBar; }
    [[nodiscard]] QLabel* holderHint() const { return m_holderHint; } ///< hidden unless it applies
    [[nodiscard]] PossibleSection* possibleLocks() const { return m_possible; } ///< likewise
    [[nodiscard]] ViewsMenu* viewsMenu() const { return m_viewsMenu; }
    [[nodiscard]] QMenu* markMenu() const { return m_markMenu; } ///< what an operator says of the selected keys
    [[nodiscard]] LockTableModel* model() const { return m_model; }

    /// Shows what has changed. Where all is told anew, the table stays where it was scrolled to.
    void apply(LockDelta&& delta);
    void showAllOf(const LockRecord& holder);
    /// Lists the locks of the holder of the current row, if that is a group or a holder, and returns whether it is. A
    /// row without exactly one identified holder lists its own locks.
    bool showHolderOfGroup();
    /// The account of the connection; empty for the default one.
    void setUser(const QString& user) { m_user = user; }
    /// Selects these holds, and clears a filter that hides one. A release takes the first `mostReleased`; -1: all.
    void showHolds(const QList<SharedLock>& holds, qsizetype mostReleased = -1);
    /// The target of every action: the selected locks with the holders that they had when they were selected. Without a
    /// held lock, it has the selected keys that are not held or not listed.
    [[nodiscard]] LockSubject selection() const;
    /// The held locks among them.
    [[nodiscard]] QList<LockRecord> selectedLocks() const;
    [[nodiscard]] bool hasLiveSelection() const; ///< whether selectedLocks() has any; cheap
    void setHeldMatches(qsizetype held); ///< that the search lists although the filter excludes them

Q_SIGNALS:
    void selectionChanged();
    void searchResultDeselected(); ///< the search text no longer names the lock that it had selected

private:
    void buildOffers();
    void wireHolderHint();
    void wireFilter();
    void wirePossibleLocks();
    void wireViews();
    void wireLooks();
    void wireSelection();
    void fillMarkMenu();
    void markKeys(const QList<KeyMarks::Place>& keys, std::optional<KeyMark> mark) const;
    void applyView(const SavedView& view);
    void deselectOwnLocksOutside(const LockFilter& filter);
    [[nodiscard]] const LockRecord* exactMatch() const;
    void deselectEarlierMatch();
    void selectExactMatch();
    void selectFirstResult();
    void refresh();
    void showCounts();
    void showEmptyText();
    void showHolderHint();

    const WindowContext m_context;
    const Session& m_session;
    SavedViews m_savedViews;
    LockTableModel* m_model;
    LockTableView* m_view;
    FilterBar* m_filterBar;
    ViewsMenu* m_viewsMenu;
    QMenu* m_markMenu;
    QLabel* m_holderHint;
    PossibleSection* m_possible;
    QList<QToolButton*> m_offers; // in the empty table, by offeredActions
    QString m_user;
    std::optional<QByteArray> m_searchedKey; // of the selected row, if the search has selected it
    QList<SharedLock> m_wantedHolds; // until a worker has arranged their rows
    qsizetype m_mostReleased = -1;
    qsizetype m_otherHeldMatches = 0;
    bool m_isNewFilter = false; // and its rows are not there yet
};

} // namespace lockscope
