// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/serverfacts.h"
#include "watch/listening/keyspacelistener.h"
#include "watch/listening/listenplan.h"
#include "watch/listening/notificationproof.h"
#include "watch/listening/notificationsetup.h"
#include "watch/listening/subscriberroom.h"
#include "watch/listening/trackinglistener.h"

#include <QTimer>

namespace lockscope {

/// All that is heard of one database's changes: chooses between notifications, client tracking and nothing, and changes
/// over when the server's setting or the operator's mind does.
class ChangeFeed final : public QObject {
    Q_OBJECT
public:
    struct Options {
        ListenChoice choice = ListenChoice::Auto;
        bool enableNotifications = false; ///< consent given beforehand
        QByteArray classes; ///< of notifications that are needed, as neededNotifyClasses() says
        QList<QByteArray> globs; ///< empty: every key
        LockKeyTest isLock {}; ///< names the known locks, which are no room for a subscriber; may be empty
    };
    /// `connection` is for questions about the setting; the listeners have their own, with `options`.
    ChangeFeed(Connection& connection, const std::shared_ptr<const CommandGate>& gate, const ConnectionOptions& options,
        Options hearing, ChangeListener::EventHandler handler);
    void setPrefetch(const KeyEventBatch::Prefetch& prefetch);

    /// The server was probed on a new link.
    void begin(const ServerFacts& facts);
    void stop();
    /// See Subscriber::setPaused().
    void setPaused(bool isPaused);
    /// Asks for the setting again: somebody may have changed it.
    void recheck();
    /// The latest INFO reply, for the free memory and the rate of changes. Call it about once a second.
    void takeFacts(const ServerFacts& facts);
    /// Whether notifications are an option at all: only then CONFIG matters.
    [[nodiscard]] static bool needsConfig(ListenChoice choice)
    {
        return choice == ListenChoice::Auto || choice == ListenChoice::Notifications;
    }
    void answerNotificationQuestion(bool enable);

    /// Notifications, Tracking, or Polling where neither is heard at present.
    [[nodiscard]] ListenMode mode() const;
    /// Something is to be heard, but is not subscribed to yet.
    [[nodiscard]] bool isWaiting() const
    {
        return mode() == ListenMode::Polling
            && (m_room.isUndecided() || isPending(m_notifications) || isPending(m_tracking));
    }
    /// Calls `handler` once every notification that the server has sent so far has arrived, or with an error.
    void markNotifications(UniqueFunction<void(Status)> handler) { m_keyspaceListener.mark(std::move(handler)); }
    /// The same for the messages of client tracking.
    void markTracking(UniqueFunction<void(Status)> handler) { m_trackingListener.mark(std::move(handler)); }
    /// Whether any subscription is being set up, even if another one already works.
    [[nodiscard]] bool isSubscribing() const
    {
        return m_setup.isEnabling() || m_room.isUndecided() || isPending(m_notifications) || isPending(m_tracking);
    }
    /// How changes are heard, and why; `error` only where there is none yet.
    void fillStatus(WatchStatus& status) const;
    [[nodiscard]] TrafficCounters traffic() const;
    /// The wall clock, in ms, up to which the announcements of `mode` have arrived. Not for ListenMode::Polling.
    [[nodiscard]] qint64 heardUntilMs(ListenMode mode) const;

Q_SIGNALS:
    void subscribed(); ///< from now on changes are heard: whatever was read before may be out of date
    void lost(qint64 heardUntilMs); ///< changes may be missed since then, by the wall clock
    void flushed(); ///< some database was emptied
    void changed(); ///< something that mode(), isWaiting() or fillStatus() tells

private:
    struct Ear {
        ChangeListener& listener;
        bool open = false;
        std::optional<Error> denied {};
    };
    [[nodiscard]] static bool isPending(const Ear& ear) { return ear.open && !ear.listener.isSubscribed(); }

    void connectEar(Ear& ear);
    [[nodiscard]] bool mayFillServer() const { return m_room.isUndecided() || m_room.shortage(); }
    void followRoom();
    void update();
    void applyPlan(const ListenPlan& plan);
    void handleSubscribed(Ear& ear);
    void handleLost(Ear& ear);
    void handleDenied(Ear& ear, const Error& error);
    void hear(const KeyEvent& event);
    [[nodiscard]] bool hearsVerbs() const;
    [[nodiscard]] std::optional<Error> trouble() const;

    const Options m_options;
    ChangeListener::EventHandler m_handler;
    NotificationSetup m_setup;
    SubscriberRoom m_room; ///< only used with ListenChoice::Auto
    KeyspaceListener m_keyspaceListener;
    TrackingListener m_trackingListener;
    Ear m_notifications { m_keyspaceListener };
    Ear m_tracking { m_trackingListener };
    NotificationProof m_proof;
    int m_silentChecks = 0; ///< calls of recheck() since the last notification
    bool m_isProofDoubted = false; ///< tracking is being subscribed, because notifications have stopped
    bool m_configReadable = true;
    bool m_probed = false; ///< once
    ListenMode m_relied = ListenMode::Polling; ///< what the picture rests on
    QTimer m_takeover; ///< tracking goes on for so long after notifications have begun: nothing falls between
};

} // namespace lockscope
