// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/programtext.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "redis/servertroubles.h"

#include <QMap>

namespace lockscope {

namespace {

/// Whether the masters of a quorum group are what Redlock assumes: enough, an odd number, and independent.
class QuorumCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "quorum"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& node) const override
    {
        return { node.isCluster() ? Words { "CLUSTER", "INFO" } : infoCommand() };
    }
    void judgeAll(const DeploymentAnswers& all, FindingList findings) const override
    {
        if (!all.scope.isQuorumGroup || judgeClusterNodes(all, findings))
            return;
        judgeSize(all, findings);
        judgeTwins(all, findings);
        judgeMachines(all, findings);
    }

private:
    /// Whether any master has only a part of a cluster's slots.
    static bool judgeClusterNodes(const DeploymentAnswers& all, FindingList& findings)
    {
        QStringList names;
        for (const NodeAnswers& node : all.nodes) {
            if (node.failure || !node.isCluster())
                continue;
            if (const Result<KeptReply>& state = node.answer({ "CLUSTER", "INFO" });
                !state || !isWholeCluster(state->bytes))
                names += node.name();
        }
        if (names.isEmpty())
            return false;
        Finding& finding = findings.add(Severity::Serious,
            DoctorText::tr("Cluster masters do not form a Redlock deployment"), names.join(QStringLiteral(", ")));
        finding.why = DoctorText::tr(
            "A cluster stores each lock on only one master, so no lock can be acquired on a majority of the masters.");
        finding.mend = textForProgram(
            DoctorText::tr(
                "Connect with a single redis-cluster:// URI. If these are forwarded ports, use --kube or ssh=HOST."),
            DoctorText::tr("Connect with a single redis-cluster:// URI. If these are forwarded ports, connect through "
                           "Kubernetes or an SSH tunnel."));
        return true;
    }
    static void judgeSize(const DeploymentAnswers& all, FindingList& findings)
    {
        const qsizetype masters = qsizetype(all.nodes.size());
        const qsizetype quorum = masters / 2 + 1;
        qsizetype reached = 0;
        for (const NodeAnswers& node : all.nodes)
            reached += node.failure ? 0 : 1;
        const QString evidence
            = DoctorText::tr("%1 of %2 masters are reachable; the quorum is %3").arg(reached).arg(masters).arg(quorum);
        if (reached < quorum) {
            Finding& finding = findings.add(Severity::Serious, DoctorText::tr("There is no quorum"), evidence);
            finding.why = DoctorText::tr("No lock can be acquired, and existing locks cannot be verified.");
            finding.mend = DoctorText::tr("Bring masters back online until a majority is reachable.");
        } else if (masters % 2 == 0) {
            Finding& finding = findings.add(
                Severity::Warning, DoctorText::tr("The Redlock deployment has an even number of masters"), evidence);
            finding.why = DoctorText::tr("A deployment with %1 masters is no more fault-tolerant than one with %2. An "
                                         "even number of masters can also result in a tie.")
                              .arg(masters)
                              .arg(masters - 1);
            finding.mend = DoctorText::tr("Use an odd number of masters: three or five.");
        } else {
            findings.add(Severity::Ok, DoctorText::tr("The masters form a quorum"), evidence);
        }
    }
    static void judgeTwins(const DeploymentAnswers& all, FindingList& findings)
    {
        QMap<QByteArray, QStringList> byRunId;
        for (const NodeAnswers& node : all.nodes) {
            if (!node.facts().runId.isEmpty())
                byRunId[node.facts().runId].append(node.name());
        }
        for (const QStringList& names : std::as_const(byRunId)) {
            if (names.size() < 2)
                continue;
            Finding& finding = findings.add(Severity::Serious,
                DoctorText::tr("Two of the master addresses point to the same server"),
                DoctorText::tr("these addresses report the same run_id: %1").arg(names.join(QStringLiteral(", "))));
            finding.why
                = DoctorText::tr("One server is counted twice, so a lock can be acquired without a true majority.");
            finding.mend = DoctorText::tr("List each independent server only once.");
        }
    }
    /// Behind ssh 127.0.0.1 is another machine for each destination.
    static QString machineOf(const ConnectionSpec& spec)
    {
        const Endpoint endpoint = spec.endpoint();
        if (spec.link == LinkKind::Unix)
            return QStringLiteral("unix");
        return endpoint.via.isEmpty() ? endpoint.host : QStringLiteral("%1 via %2").arg(endpoint.host, endpoint.via);
    }
    static void judgeMachines(const DeploymentAnswers& all, FindingList& findings)
    {
        QMap<QString, int> byHost;
        for (const NodeAnswers& node : all.nodes)
            ++byHost[machineOf(node.spec())];
        for (auto host = byHost.cbegin(); host != byHost.cend(); ++host) {
            if (host.value() <= int(all.nodes.size()) / 2)
                continue;
            Finding& finding = findings.add(Severity::Warning,
                DoctorText::tr("A majority of the masters run on one machine"),
                DoctorText::tr("%1 of %2 masters run on %3").arg(host.value()).arg(all.nodes.size()).arg(host.key()));
            finding.why = DoctorText::tr("These masters run on one machine, which is a single point of failure. If "
                                         "that machine restarts, a majority of the masters lose their locks at once.");
            finding.mend = DoctorText::tr("Run the masters on machines in separate failure domains.");
        }
    }
};

} // namespace

std::unique_ptr<Check> makeQuorumCheck() { return std::make_unique<QuorumCheck>(); }

} // namespace lockscope
