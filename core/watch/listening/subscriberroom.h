// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/evictablememory.h"
#include "watch/listening/roomrule.h"

namespace lockscope {

/// Follows whether one server has the memory to buffer changes for a stalled subscriber: reads what roomrule.h needs,
/// and applies that rule. Lives in the thread of its connection.
class SubscriberRoom {
public:
    /// `connection` must be closed before this object is destroyed. `onChanged` is called when isUndecided() or
    /// shortage() has changed. `isLock` names the locks that are known; it may be empty.
    SubscriberRoom(Connection& connection, UniqueFunction<void()> onChanged, LockKeyTest isLock = {});

    /// The facts of a new connection. Does not call `onChanged`.
    void begin(const ServerFacts& facts);
    /// The latest facts, and all that the subscriptions have received so far; empty while there is none.
    void take(const ServerFacts& facts, std::optional<ReceivedMessages> received);
    /// Reads the server's settings again, if they matter.
    void recheck();
    /// Abandons a sample that is being taken. The decision stands until begin().
    void stop() { m_sampler.reset(); }

    /// The first decision awaits the settings or a sample of the keys.
    [[nodiscard]] bool isUndecided() const { return m_isUndecided; }
    /// Empty while the server has room.
    [[nodiscard]] const std::optional<MemoryShortage>& shortage() const { return m_verdict.shortage(); }
    /// Whether a higher rate of changes could cause a shortage.
    [[nodiscard]] bool dependsOnRate() const;

private:
    /// What an administrator can change.
    struct Settings {
        SubscriberLimits limits {};
        qint64 memoryLimitBytes = 0;
        QByteArray policy {};

        friend bool operator==(const Settings&, const Settings&) = default;
    };

    [[nodiscard]] bool readsLimits() const
    {
        return m_isConfigReadable && (m_facts.memoryLimitBytes > 0 || readsMemoryLimit());
    }
    [[nodiscard]] bool readsMemoryLimit() const { return m_isInfoRefused && m_facts.memoryLimitBytes < 0; }
    void takeFacts(const ServerFacts& facts);
    void readSetting(const char* name, QByteArray& value);
    void receiveBufferSetting(const Result<ReplyView>& reply);
    [[nodiscard]] ServerFacts memoryFacts() const;
    [[nodiscard]] bool isSampleOutdated() const;
    void startSample();
    void decide();
    void decideAndReport();

    Connection& m_connection;
    UniqueFunction<void()> m_onChanged;
    const LockKeyTest m_isLock;
    ServerFacts m_facts;
    std::optional<QByteArray> m_bufferSetting; ///< empty until it was read
    QByteArray m_clientsSetting;
    QByteArray m_memoryLimitSetting; ///< read only where INFO is refused
    Settings m_settings; ///< of the latest decision
    MessageRate m_rate;
    RoomVerdict m_verdict;
    EvictableSample m_sample;
    std::optional<SteadyTime> m_sampledAt; ///< empty: there is no sample of this server under its present policy
    quint64 m_sampledPopulation = 0; ///< evictable keys at that time
    std::unique_ptr<EvictableSampler> m_sampler; ///< while a sample is being taken
    bool m_isInfoRefused = false;
    bool m_isConfigReadable = false;
    bool m_isUndecided = false;
    bool m_hasDecided = false;
};

} // namespace lockscope
