// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/plural.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "redis/servertroubles.h"
#include "redis/topology/replicationfacts.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 lateSeconds = 10;

struct Replica {
    QString address;
    bool isOnline = false;
    qint64 lagSeconds = -1;
    qint64 lagBytes = -1;

    /// Not by the bytes: replicas acknowledge once a second, and a busy master writes megabytes in between.
    [[nodiscard]] bool isLate() const { return !isOnline || lagSeconds > lateSeconds; }
};

QList<Replica> replicasOf(const NodeAnswers& node)
{
    const Result<KeptReply>& info = node.answer(infoCommand());
    const ReplicationFacts facts = replicationFacts(info ? info->bytes : QByteArray());
    QList<Replica> replicas;
    for (const ReplicationFacts::Replica& replica : facts.replicas) {
        const qint64 behind = facts.offset < 0 ? -1 : std::max<qint64>(0, facts.offset - replica.offset);
        replicas.append({ replica.endpoint.text(), replica.online, replica.lagSeconds, behind });
    }
    return replicas;
}

/// What a failover loses.
class ReplicationCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "replication"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override
    {
        return { infoCommand(), settingCommand("min-replicas-to-write"), settingCommand("min-replicas-max-lag") };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        if (node.infoRefusal())
            findings.addUnreadable(DoctorText::tr("Replicas and failover"), infoCommand(), *node.infoRefusal());
        else if (!node.isMaster())
            judgeReplica(node, findings);
        else
            judgeMaster(node, findings);
    }

private:
    static void judgeReplica(const NodeAnswers& node, FindingList& findings)
    {
        const Result<KeptReply>& info = node.answer(infoCommand());
        for (const Error& trouble : serverTroubles(info ? info->bytes : QByteArray(), node.spec())) {
            if (trouble.trouble == Trouble::ClusterNode)
                continue; // the cluster's check has it
            findings.addTrouble(Severity::Serious, trouble,
                DoctorText::tr("role is %1 and master_link_status is %2; the last contact with the master was %3 s ago")
                    .arg(serverText(node.info("role")), serverText(node.info("master_link_status")),
                        QString::number(node.infoNumber("master_last_io_seconds_ago"))),
                DoctorText::tr("Locks cannot be acquired on a replica. A replica lags behind its master and relies on "
                               "the master to expire locks."));
        }
    }
    static void judgeMaster(const NodeAnswers& node, FindingList& findings)
    {
        const QList<Replica> replicas = replicasOf(node);
        const bool failsOver = node.scope().topology != Topology::Standalone;
        if (replicas.isEmpty())
            judgeNoReplicas(node, failsOver, findings);
        else
            judgeFailoverLoss(node, replicas, findings);
        judgeMinimum(node, replicas, findings);
        judgeLag(replicas, findings);
    }
    static void judgeNoReplicas(const NodeAnswers& node, bool failsOver, FindingList& findings)
    {
        if (node.scope().isQuorumGroup) {
            findings.add(Severity::Ok, DoctorText::tr("The master is independent"), DoctorText::tr("no replicas"));
            return;
        }
        Finding& finding = findings.add(failsOver ? Severity::Warning : Severity::Info,
            DoctorText::tr("There is no replica"), DoctorText::tr("connected_slaves 0"));
        finding.why
            = DoctorText::tr("If this server fails, no lock can be acquired or released, and there is no failover.");
        finding.mend = failsOver
            ? DoctorText::tr("Add a replica to this master.")
            : DoctorText::tr(
                "No action is needed if it is acceptable for locks to be unavailable while the server is down.");
    }
    static void judgeFailoverLoss(const NodeAnswers& node, const QList<Replica>& replicas, FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Warning,
            node.scope().isQuorumGroup ? DoctorText::tr("A master in the quorum has replicas")
                                       : DoctorText::tr("Recently acquired locks may be lost in a failover"),
            DoctorText::tr("%1 replicas, asynchronous replication", nullptr, pluralCount(replicas.size()))
                .arg(replicas.size()));
        finding.why = node.scope().isQuorumGroup
            ? DoctorText::tr("If a replica is promoted before a lock has been replicated to it, another client can "
                             "acquire the same lock on that node. Redlock assumes that masters fail independently.")
            : DoctorText::tr("The master grants a lock before replicating it. If the master fails before the lock is "
                             "replicated, the promoted replica can grant the same lock to a second client.");
        finding.mend = node.scope().isQuorumGroup
            ? DoctorText::tr("Disable automatic failover for Redlock masters.")
            : DoctorText::tr(
                "After acquiring a critical lock, wait for a replica to acknowledge the write, and release the lock if "
                "no acknowledgment arrives. Alternatively, use fencing tokens or a quorum of independent masters.");
        if (!node.scope().isQuorumGroup)
            finding.commands = { QStringLiteral("WAIT 1 100") };
    }
    static void judgeMinimum(const NodeAnswers& node, const QList<Replica>& replicas, FindingList& findings)
    {
        const ServerSetting minimum = node.setting("min-replicas-to-write");
        const qint64 wanted = minimum.value.value_or("0").toLongLong();
        const qint64 good = node.infoNumber("min_slaves_good_slaves");
        const ServerSetting lag = node.setting("min-replicas-max-lag");
        if (wanted > 0 && good >= 0 && good < wanted) {
            Finding& finding = findings.addTrouble(Severity::Serious, makeTrouble(Trouble::TooFewReplicas, {}, {}),
                DoctorText::tr("min-replicas-to-write %1, healthy replicas %2").arg(wanted).arg(good),
                DoctorText::tr("Locks cannot be acquired or released (NOREPLICAS); they can only expire."));
            finding.commands = { QStringLiteral("CONFIG SET min-replicas-to-write %1").arg(good) };
        } else if (replicas.isEmpty()) {
            return;
        } else if (minimum.error) {
            findings.addUnreadable(DoctorText::tr("Write behavior of an isolated master"),
                settingCommand("min-replicas-to-write"), *minimum.error);
        } else if (wanted == 0) {
            isolated(QStringLiteral("min-replicas-to-write 0"), findings);
        } else if (lag.value && *lag.value == "0") { // switches the minimum off
            isolated(QStringLiteral("min-replicas-to-write %1, min-replicas-max-lag 0").arg(wanted), findings);
        } else {
            findings.add(Severity::Ok, DoctorText::tr("An isolated master stops granting locks"),
                DoctorText::tr("min-replicas-to-write %1, healthy replicas %2").arg(wanted).arg(good));
        }
    }
    static void isolated(const QString& evidence, FindingList& findings)
    {
        Finding& finding
            = findings.add(Severity::Warning, DoctorText::tr("An isolated master keeps granting locks"), evidence);
        finding.why = DoctorText::tr("An isolated master keeps granting locks until it learns that it has been "
                                     "replaced. Meanwhile, the new master can grant the same locks.");
        finding.mend = DoctorText::tr("Configure the master to refuse writes when no replica is connected. With this "
                                      "setting, locks can be acquired or released only while a replica is connected.");
        finding.commands = { QStringLiteral("CONFIG SET min-replicas-to-write 1"),
            QStringLiteral("CONFIG SET min-replicas-max-lag 10"), QStringLiteral("CONFIG REWRITE") };
    }
    static void judgeLag(const QList<Replica>& replicas, FindingList& findings)
    {
        QStringList late;
        for (const Replica& replica : replicas) {
            if (replica.isLate())
                late.append(
                    DoctorText::tr("%1: %2, replication lag %3 s, %4 behind the master")
                        .arg(replica.address,
                            replica.isOnline ? DoctorText::tr("online") : DoctorText::tr("not online"),
                            QString::number(replica.lagSeconds), sizeText(std::max<qint64>(0, replica.lagBytes))));
        }
        if (late.isEmpty())
            return;
        Finding& finding
            = findings.add(Severity::Warning, DoctorText::tr("Replicas are lagging"), late.join(QStringLiteral("; ")));
        finding.why = DoctorText::tr("If a lagging replica is promoted, any lock acquisitions and releases that have "
                                     "not yet been replicated are lost.");
        finding.mend = DoctorText::tr("Check the network and the load on the replicas.");
    }
};

} // namespace

std::unique_ptr<Check> makeReplicationCheck() { return std::make_unique<ReplicationCheck>(); }

} // namespace lockscope
