// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "jump/jumpplace.h"
#include "table/locksearch.h"

#include <QDialog>
#include <QTimer>

class QLineEdit;
class QTreeWidget;

namespace lockscope {

class LockTableModel;
struct LockStanding;

/// One line for everything: a key, a holder, a host, a command, a saved connection, a view, a link. Locks are sought in
/// a worker, and the server is asked for the very key, for no list need have it. Enter goes to what is chosen, and
/// waits for both where somebody types faster than they look.
class JumpDialog final : public QDialog {
    Q_OBJECT
public:
    /// Session and model outlive it.
    JumpDialog(const Session& session, const LockTableModel& model, QList<JumpPlace> places, QWidget* parent = nullptr);
    ~JumpDialog() override;

    /// Also searches the locks of these tabs. Their results follow those of the current tab.
    void setOtherTabs(QList<JumpTab> tabs) { m_tabs = std::move(tabs); }

Q_SIGNALS:
    // At most one of them, when it is closed already.
    void lockChosen(const lockscope::SharedLock& lock);
    void keyChosen(const QString& typed); ///< wherever it is
    void ownerChosen(const QString& owner, bool isPart);
    void linkChosen(const QString& link);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Row;
    void search();
    void searchOtherTabs(const QString& typed);
    void askServer();
    void followServer();
    [[nodiscard]] bool isAnswering() const;
    void showRows();
    [[nodiscard]] QIcon standingIcon(const LockStanding& standing) const;
    void addLocks(const QString& typed);
    void addLocksOfOtherTabs();
    void addPlaces(const QString& typed, int fromNearness, int toNearness);
    void addKey(const QString& typed);
    void add(Row row);
    void go();

    const Session& m_session;
    const LockTableModel& m_model;
    const QList<JumpPlace> m_places;
    QLineEdit* m_edit;
    QTreeWidget* m_list;
    QTimer m_serverDelay;
    std::vector<Row> m_rows; // as in the list
    LockSearch m_found; // what the worker found last
    std::shared_ptr<std::atomic_bool> m_searching; // null: no worker is at it
    QList<JumpTab> m_tabs;
    std::vector<std::vector<SharedLock>> m_foundInTabs; // by index in m_tabs
    std::shared_ptr<std::atomic_bool> m_tabSearchCancelled; // shared by the searches for the current text
    int m_tabsSearching = 0;
    QString m_heard; // what the server says of the key that is typed
    bool m_isHeldThere = false; // so it says
    bool m_isAsking = false; // it has not answered yet
    bool m_goesSoon = false;
    bool m_isAnswering = false; // the server, when it was looked at last
    QIcon m_noIcon; // keeps the titles in line
};

} // namespace lockscope
