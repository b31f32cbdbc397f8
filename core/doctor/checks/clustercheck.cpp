// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "redis/servertroubles.h"
#include "redis/topology/topologymap.h"

namespace lockscope {

namespace {

/// The parts of a cluster's state on which every lock depends.
class ClusterCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "cluster"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& node) const override
    {
        if (!node.isCluster())
            return { infoCommand() };
        return { clusterInfo(), settingCommand("cluster-require-full-coverage") };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        if (!node.isCluster())
            return;
        const Result<KeptReply>& state = node.answer(clusterInfo());
        if (!state) {
            findings.addUnreadable(DoctorText::tr("Cluster state"), clusterInfo(), state.error());
            return;
        }
        if (node.spec().memberOf != Topology::Cluster && !isWholeCluster(state->bytes))
            judgePart(node, findings);
        judgeState(state->bytes, findings);
        judgeSize(state->bytes, findings);
        judgeCoverage(node, findings);
    }

private:
    static Words clusterInfo() { return { "CLUSTER", "INFO" }; }
    static void judgePart(const NodeAnswers& node, FindingList& findings)
    {
        const Result<KeptReply>& info = node.answer(infoCommand());
        for (const Error& trouble : serverTroubles(info ? info->bytes : QByteArray(), node.spec())) {
            if (trouble.trouble == Trouble::ClusterNode)
                findings.addTrouble(Severity::Serious, trouble, trouble.detail,
                    DoctorText::tr("Locks on other nodes are not visible, and actions on them are refused (MOVED)."));
        }
    }
    static void judgeState(const QByteArray& info, FindingList& findings)
    {
        const QByteArray state = infoField(info, "cluster_state");
        const int assigned = int(infoNumber(info, "cluster_slots_assigned", 0));
        const qint64 failing = infoNumber(info, "cluster_slots_fail", 0) + infoNumber(info, "cluster_slots_pfail", 0);
        const QString evidence
            = DoctorText::tr("cluster_state is %1; %2 of %3 slots are assigned, with %4 on failing nodes")
                  .arg(serverText(state), QString::number(assigned), QString::number(clusterSlotCount),
                      QString::number(failing));
        if (state == "ok" && assigned == clusterSlotCount && failing == 0) {
            findings.add(Severity::Ok, DoctorText::tr("The cluster serves all slots"), evidence);
            return;
        }
        Finding& finding
            = findings.add(Severity::Serious, DoctorText::tr("The cluster does not serve all slots"), evidence);
        finding.why = DoctorText::tr("Locks in those slots cannot be acquired or released. If "
                                     "cluster-require-full-coverage is enabled, all locks are affected.");
        finding.mend = DoctorText::tr("Restore the failed nodes, or assign the slots.");
        finding.commands = { QStringLiteral("CLUSTER NODES") };
    }
    static void judgeSize(const QByteArray& info, FindingList& findings)
    {
        const qint64 size = infoNumber(info, "cluster_size", 0);
        if (size >= 3 || size <= 0)
            return;
        Finding& finding
            = findings.add(Severity::Warning, DoctorText::tr("The cluster has too few masters to fail over"),
                DoctorText::tr("cluster_size %1").arg(size));
        finding.why = DoctorText::tr("A failover requires votes from a majority of the masters.");
        finding.mend = DoctorText::tr("Use at least three masters.");
    }
    static void judgeCoverage(const NodeAnswers& node, FindingList& findings)
    {
        const ServerSetting full = node.setting("cluster-require-full-coverage");
        if (!full.value || *full.value != "yes")
            return;
        Finding& finding
            = findings.add(Severity::Info, DoctorText::tr("One unavailable slot blocks all lock operations"),
                QStringLiteral("cluster-require-full-coverage yes"));
        finding.why
            = DoctorText::tr("If one master and its replicas are down, the other masters also refuse lock operations.");
        finding.mend = DoctorText::tr(
            "If partial availability is acceptable, configure the cluster to keep serving healthy slots.");
        finding.commands = { QStringLiteral("CONFIG SET cluster-require-full-coverage no") };
    }
};

} // namespace

std::unique_ptr<Check> makeClusterCheck() { return std::make_unique<ClusterCheck>(); }

} // namespace lockscope
