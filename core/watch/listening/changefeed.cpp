// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/changefeed.h"

#include "base/async/singleshot.h"
#include "base/logging.h"

// The feed prefers keyspace notifications, then broadcast CLIENT TRACKING, then polling. If CONFIG is not readable, it
// uses both notifications and tracking until a notification arrives. It polls while the server has no memory for a
// stalled subscription.
// - Only a notification says whether a lock was released, expired or evicted. Every subscribed pattern slows every
//   write, so keyevent channels are preferred unless there are only one or two key patterns.
// - Tracking costs the server less and needs no configuration. It reports neither the database nor the event, so each
//   message costs a read. The tracking connection redirects messages to itself, because a redirect to another
//   connection can fail silently. Tracking without REDIRECT would require RESP3.

namespace lockscope {

ChangeFeed::ChangeFeed(Connection& connection, const std::shared_ptr<const CommandGate>& gate,
    const ConnectionOptions& options, Options hearing, ChangeListener::EventHandler handler)
    : m_options(std::move(hearing))
    , m_handler(std::move(handler))
    , m_setup(connection, m_options.classes, m_options.globs, m_options.enableNotifications, [this] { update(); })
    , m_room(
          connection, [this] { followRoom(); }, m_options.isLock)
    , m_keyspaceListener(
          connection.spec(), gate, options, m_options.globs, [this](const KeyEvent& event) { hear(event); })
    , m_trackingListener(
          connection.spec(), gate, options, m_options.globs, [this](const KeyEvent& event) { m_handler(event); })
{
    connectEar(m_notifications);
    connectEar(m_tracking);
    connect(&m_trackingListener, &ChangeListener::flushed, this, &ChangeFeed::flushed);
    setUpSingleShot(m_takeover, 1s, this, &ChangeFeed::update);
}

void ChangeFeed::setPrefetch(const KeyEventBatch::Prefetch& prefetch)
{
    m_keyspaceListener.setPrefetch(prefetch);
    m_trackingListener.setPrefetch(prefetch);
}

void ChangeFeed::setPaused(bool isPaused)
{
    m_keyspaceListener.setPaused(isPaused);
    m_trackingListener.setPaused(isPaused);
}

void ChangeFeed::connectEar(Ear& ear)
{
    connect(&ear.listener, &ChangeListener::subscribed, this, [this, &ear] { handleSubscribed(ear); });
    connect(&ear.listener, &ChangeListener::lost, this, [this, &ear](const Error& error) {
        qCInfo(logWatch).noquote() << "subscription lost:" << error.detail;
        handleLost(ear);
    });
    connect(
        &ear.listener, &ChangeListener::denied, this, [this, &ear](const Error& error) { handleDenied(ear, error); });
}

void ChangeFeed::begin(const ServerFacts& facts)
{
    m_configReadable = facts.configReadable;
    if (std::exchange(m_probed, true)) {
        // Another server may have come up there, or an administrator has mended the ACL.
        m_notifications.denied.reset();
        m_tracking.denied.reset();
    }
    if (m_options.choice == ListenChoice::Auto)
        m_room.begin(facts);
    if (needsConfig(m_options.choice))
        m_setup.begin(facts.configReadable, facts.notifyFlags, !mayFillServer());
    update();
}

void ChangeFeed::takeFacts(const ServerFacts& facts)
{
    if (m_options.choice != ListenChoice::Auto)
        return;

    // The subscriptions receive nothing while they are being opened, which says nothing of the rate.
    const bool isSubscribed = mode() != ListenMode::Polling;
    const ReceivedMessages received { traffic().bytesReceived,
        m_keyspaceListener.announcedKeys() + m_trackingListener.announcedKeys() };
    m_room.take(facts, isSubscribed ? std::optional(received) : std::nullopt);
}

void ChangeFeed::followRoom()
{
    m_setup.setUsable(!mayFillServer());
    update();
}

void ChangeFeed::recheck()
{
    m_room.recheck();
    if (needsConfig(m_options.choice))
        m_setup.recheck();

    // Without CONFIG, only silence can show that notifications were turned off.
    constexpr int mostSilentChecks = 3;
    m_silentChecks = std::min(m_silentChecks + 1, mostSilentChecks + 1);
    const bool restsOnProof = hearsVerbs() && m_setup.setting() != NotificationSetting::Sufficient;
    if (m_silentChecks > mostSilentChecks && restsOnProof && !std::exchange(m_isProofDoubted, true))
        update();
}

void ChangeFeed::stop()
{
    m_takeover.stop();
    m_room.stop();
    for (Ear* ear : { &m_notifications, &m_tracking }) {
        ear->open = false;
        ear->listener.close();
    }
    m_proof.reset();
    m_relied = ListenMode::Polling;
}

void ChangeFeed::answerNotificationQuestion(bool enable)
{
    if (needsConfig(m_options.choice))
        m_setup.answer(enable);
}

bool ChangeFeed::hearsVerbs() const
{
    // Notifications that have arrived count only while the setting cannot be read.
    const bool isProved = m_proof.isComplete() && !m_configReadable && m_setup.missing().isEmpty();
    return m_keyspaceListener.isSubscribed() && (m_setup.setting() == NotificationSetting::Sufficient || isProved);
}

ListenMode ChangeFeed::mode() const
{
    if (hearsVerbs())
        return ListenMode::Notifications;
    return m_trackingListener.isSubscribed() ? ListenMode::Tracking : ListenMode::Polling;
}

void ChangeFeed::update()
{
    if (!m_probed)
        return;
    ListenFacts facts;
    facts.choice = m_options.choice;
    facts.setting = m_setup.setting();
    facts.configReadable = m_configReadable;
    facts.enabling = m_setup.isEnabling();
    facts.notificationsDenied = m_notifications.denied.has_value();
    facts.trackingDenied = m_tracking.denied.has_value();
    facts.verbsHeard = hearsVerbs() && !m_takeover.isActive() && !m_isProofDoubted;
    facts.trackingOpen = m_tracking.open;
    facts.mayFillServer = mayFillServer();
    applyPlan(planListening(facts));
    const ListenMode before = std::exchange(m_relied, mode());
    if (before != ListenMode::Polling && m_relied == ListenMode::Polling)
        Q_EMIT lost(heardUntilMs(before));
    Q_EMIT changed();
}

qint64 ChangeFeed::heardUntilMs(ListenMode mode) const
{
    if (mode == ListenMode::Tracking)
        return m_trackingListener.lastHeardMs();
    const qint64 heard = m_keyspaceListener.lastHeardMs();
    // A link that lives on says nothing of when the server stopped publishing.
    const bool isSwitchedOff
        = m_setup.setting() == NotificationSetting::CanBeEnabled || m_setup.setting() == NotificationSetting::Declined;
    return isSwitchedOff && m_setup.sufficientUntilMs() > 0 ? std::min(heard, m_setup.sufficientUntilMs()) : heard;
}

void ChangeFeed::applyPlan(const ListenPlan& plan)
{
    const bool moved = m_notifications.open && m_keyspaceListener.channels() != m_setup.channels();
    if (m_notifications.open && (!plan.notifications || moved)) {
        m_notifications.open = false;
        m_keyspaceListener.close();
        m_proof.reset();
    }
    if (plan.notifications && !m_notifications.open) {
        m_notifications.open = true;
        m_keyspaceListener.open(m_setup.channels(), m_setup.publishesOnBoth());
    }
    if (plan.tracking == m_tracking.open)
        return;
    m_tracking.open = plan.tracking;
    if (plan.tracking)
        m_trackingListener.open();
    else
        m_trackingListener.close();
}

void ChangeFeed::handleSubscribed(Ear& ear)
{
    const bool isNotifications = &ear == &m_notifications;
    // Tracking takes over from silent notifications, until these prove themselves again.
    if (const bool wasDoubted = std::exchange(m_isProofDoubted, false); isNotifications || wasDoubted)
        m_proof.reset();
    // Where tracking hears already, nothing was missed.
    const bool covered = isNotifications && (m_trackingListener.isSubscribed() || (m_tracking.open && !hearsVerbs()));
    if (isNotifications && hearsVerbs() && m_tracking.open)
        m_takeover.start();
    update();
    if (!covered)
        Q_EMIT subscribed();
}

void ChangeFeed::handleLost(Ear& ear)
{
    if (&ear == &m_notifications)
        m_proof.reset();
    update();
}

void ChangeFeed::handleDenied(Ear& ear, const Error& error)
{
    ear.denied = error;
    ear.open = false;
    update();
}

void ChangeFeed::hear(const KeyEvent& event)
{
    const bool wasProved = m_proof.isComplete();
    m_proof.note(event.verb);
    m_silentChecks = 0;
    m_handler(event);
    if (wasProved || !m_proof.isComplete() || m_setup.setting() == NotificationSetting::Sufficient)
        return;
    // They come all the same: from now on the verbs are relied on.
    if (m_tracking.open)
        m_takeover.start();
    update();
}

std::optional<Error> ChangeFeed::trouble() const
{
    if (m_setup.error())
        return m_setup.error();
    if (mode() != ListenMode::Polling)
        return {};
    const bool wantsTracking = m_options.choice == ListenChoice::Tracking;
    return wantsTracking || !m_notifications.denied ? m_tracking.denied : m_notifications.denied;
}

void ChangeFeed::fillStatus(WatchStatus& status) const
{
    status.listening = mode();
    status.listenChoice = m_options.choice;
    status.memoryShortage = m_room.shortage();
    status.trackingRefused = m_tracking.denied.has_value();
    status.notificationsRefusal = m_notifications.denied;
    status.notifications = m_notifications.denied ? NotificationSetting::Forbidden : m_setup.setting();
    status.notifyFlags = m_setup.flags();
    status.missingNotifyFlags = m_setup.missing();
    if (!status.error)
        status.error = trouble();
}

TrafficCounters ChangeFeed::traffic() const
{
    TrafficCounters sum = m_keyspaceListener.traffic();
    sum += m_trackingListener.traffic();
    return sum;
}

} // namespace lockscope

#include "moc_changefeed.cpp"
