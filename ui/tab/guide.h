// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "connections/locklink.h"
#include "jump/jumpplace.h"
#include "locks/lockrecord.h"

#include <QTimer>

#include <functional>

namespace lockscope {

class Connector;
class LockDetailsPanel;
class MessageStrip;
class TableControl;

/// Leads the operator to a lock, from the search field or from a link: to its row, whatever hides it, or, where
/// no list has it, to what the server says of its key, read anew each second.
class Guide final : public QObject {
    Q_OBJECT
public:
    /// All outlive it. `notice` tells what was not found; `question` asks before a link connects to a strange server.
    Guide(const Session& session, Connector& connector, TableControl& table, LockDetailsPanel& details,
        MessageStrip& notice, MessageStrip& question, QWidget* window);

    /// Opens Go to.
    void ask(const JumpScope& scope);
    /// Selects the first match of a job name or a condition. Any other search text is looked up as an exact key.
    void showTyped();
    void showLock(LockId id);
    /// The next hold of the lock that the details show, which has a row of its own; invalid: none of these.
    [[nodiscard]] LockId nextHold(const std::vector<SharedLock>& changed) const;
    /// Selects it once it has a row, and leaves the keyboard where it is.
    void follow(LockId id);
    /// As soon as the server answers; that it is waited for is told after a second. `readings`: what the key may be,
    /// the likeliest first; database -1: that of the URI.
    void showKey(const QByteArrayList& readings, int database = -1);
    /// Connects where that is needed: by itself to saved servers, else after a yes. `environment`: at least as strict.
    void openLink(const LockLink& link, Environment environment = Environment::Unspecified);

Q_SIGNALS:
    void led(); ///< the details show what was wanted

private:
    void goOn();
    void endSearch();
    void findRow(const QByteArrayList& readings, std::function<void(LockId)> found);
    void lookForWholeKey(const QByteArray& shortKey);
    void look(const QByteArrayList& readings);
    void showMissing(const QByteArray& key, qint32 database);
    void showUnlisted(const LockInspection& seen);
    void refreshUnlisted();
    void selectWanted();
    void connectLinked(const LockLink& link);
    void arrive();

    const Session& m_session;
    Connector& m_connector;
    TableControl& m_table;
    LockDetailsPanel& m_details;
    MessageStrip& m_notice;
    QWidget* m_window;
    MessageStrip& m_question;
    std::optional<LockLink> m_asked; // that the question is about
    std::optional<LockLink> m_leading; // to servers that are being connected to
    Environment m_environment = Environment::Unspecified; // that a link is opened in
    QByteArrayList m_sought; // as soon as the server answers; none: nothing is
    int m_database = -1;
    int m_visit = 0; // answers for an earlier one come too late
    bool m_mayBeName = false; // so it is no news that no such key exists
    bool m_isWaitingTold = false; // the notice says that the server is waited for
    LockId m_wanted; // to be selected once it has a row
    bool m_isFollowing = false; // nobody has asked for it
    QTimer m_refresh; // while the details show a lock without a row
    bool m_isListRead = false; // since then, whole
};

} // namespace lockscope
