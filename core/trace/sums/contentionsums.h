// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/sums/clientsums.h"
#include "trace/sums/holdlog.h"
#include "trace/sums/ownerholds.h"

#include <QHash>

namespace lockscope {

class HostNames;
class KeyTally;
struct TalliedClient;

/// Adds up the tallies of keys by lock group and client. Memory use is bounded. A value; not thread-safe.
class ContentionSums {
public:
    /// What a tally does not say about its key.
    struct KeyTraits {
        qint32 database = 0;
        QByteArray key;
        QByteArray pattern; ///< of its group
        bool isExclusive = true;
        bool isThrottle = false;
        bool isKept = false; ///< see ContendedKey
    };

    /// `tally` is settled.
    void add(const KeyTraits& traits, const KeyTally& tally);
    /// Adds the sums of another server. `hasSameLocks`: both servers see each operation, as Redlock masters do.
    /// `clockOffsetMs` turns that server's times into local ones.
    void merge(const ContentionSums& other, bool hasSameLocks, qint64 clockOffsetMs = 0);
    /// At most 100 groups with 100 hosts each. The caller sets the duration and the number of commands.
    [[nodiscard]] Contention result(const HostNames& names) const;

private:
    using Place = std::pair<qint32, QByteArray>;
    struct Client {
        TracedClient who;
        ClientSums sums;
        bool isRelayed = false; ///< one of its connections has served several processes
    };
    struct Group {
        ClientSums all;
        QHash<quint64, Client> clients;
        HoldLog holds;
        OwnerHolds owners;
        ContendedKey topKey;
        quint64 frequentHolderId = 0; ///< of the top key
        qint64 keyCount = 0;
        bool isThrottle = false;
        bool hasMoreClients = false;

        /// Greater for a group that matters more.
        [[nodiscard]] std::pair<qint64, qint64> weight() const;
        void offerTopKey(const ContendedKey& key, quint64 holderId, bool isThrottleKey);
    };

    /// Null if the group has no room for another client.
    [[nodiscard]] Client* clientOf(Group& group, quint64 id);
    /// Returns the id under which the group knows the client.
    quint64 addClient(Group& group, quint64 id, const TalliedClient& tallied, qint64 causedWaitUs);
    void limitSize();
    void limitOwners();
    [[nodiscard]] QList<TracedClient> processes(const HostNames& names) const;
    [[nodiscard]] QList<Place> rankedPlaces() const;
    /// By id.
    [[nodiscard]] static QHash<quint64, TracedClient> shownClients(const Group& group);
    /// Sets the slow holds and the frequent holder of a group whose clients are listed. `shown`: see shownClients().
    static void describeHolders(
        ContentionGroup& described, const Group& group, const QHash<quint64, TracedClient>& shown);
    [[nodiscard]] static ContentionGroup describe(const Place& place, const Group& group, const HostNames& names);

    QHash<Place, Group> m_groups;
    qint64 m_clientCount = 0; // of all groups
    qint64 m_ownerCount = 0; // at least that of all groups
    qint64 m_droppedGroups = 0;
    qsizetype m_holdRoom = 200'000; // see HoldLog::add()
};

} // namespace lockscope
