// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "redis/servertroubles.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A server of several that did not answer at all. Where none does there is no report.
class ReachabilityCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "reachability"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override { return { infoCommand() }; }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        if (const std::optional<Error> refused = node.infoRefusal())
            findings.addUnreadable(DoctorText::tr("The server does not report its status"), infoCommand(), *refused);
        else if (node.facts().mode == "sentinel")
            tellSentinel(node, findings);
        else if (node.info("loading") == "1")
            loading(findings);
        else
            judgePause(node, findings);
    }
    void judgeAll(const DeploymentAnswers& all, FindingList findings) const override
    {
        const auto reached = std::count_if(
            all.nodes.begin(), all.nodes.end(), [](const NodeAnswers& node) { return !node.failure.has_value(); });
        const bool isBorne = all.scope.isQuorumGroup && size_t(reached) > all.nodes.size() / 2;
        const Severity severity = isBorne ? Severity::Warning : Severity::Serious;
        for (const NodeAnswers& node : all.nodes) {
            if (!node.failure)
                continue;
            const bool isLoading = node.failure->serverCode == "LOADING";
            Finding& finding = findings.add(severity,
                isLoading ? DoctorText::tr("The server is loading its data")
                          : DoctorText::tr("A server is unreachable"),
                DoctorText::tr("%1: %2").arg(node.name(), refusalText(*node.failure)));
            finding.nodes = QStringList { node.name() };
            finding.why = all.scope.isQuorumGroup
                ? DoctorText::tr("A quorum requires a majority of the masters. Each unreachable master increases the "
                                 "risk that no lock can be acquired.")
                : DoctorText::tr("Locks on this server cannot be acquired or released.");
            finding.mend = isLoading
                ? DoctorText::tr("Wait until loading finishes, then run the checks again.")
                : DoctorText::tr("Bring the server back online, or remove it from the deployment.");
        }
    }

private:
    static void tellSentinel(const NodeAnswers& node, FindingList& findings)
    {
        const Result<KeptReply>& info = node.answer(infoCommand());
        for (const Error& trouble : serverTroubles(info ? info->bytes : QByteArray(), node.spec()))
            findings.addTrouble(Severity::Serious, trouble, QStringLiteral("redis_mode:sentinel"),
                DoctorText::tr("A Sentinel stores no keys, so it has no locks to show."));
    }
    /// The probe of scripts hangs while all that only reads is answered.
    static void judgePause(const NodeAnswers& node, FindingList& findings)
    {
        const Result<KeptReply>& script = node.answer(scriptProbe());
        const bool isHanging = !script
            && (script.error().kind == ErrorKind::OutcomeUnknown || script.error().kind == ErrorKind::Timeout);
        const QByteArray paused = node.info("paused_actions");
        const bool isTold = paused == "write" || paused == "all";
        if (!isHanging && !isTold)
            return;
        findings.addTrouble(Severity::Serious, makeTrouble(Trouble::WritesPaused, {}, {}),
            isTold ? QStringLiteral("paused_actions:") + serverText(paused)
                   : DoctorText::tr("reads succeed, but the server does not reply to an empty test script"),
            DoctorText::tr(
                "All lock operations are blocked until the pause ends (CLIENT PAUSE or a manual failover)."));
    }
    static void loading(FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Serious, DoctorText::tr("The server is loading its data"),
            DoctorText::tr("INFO reports loading:1"));
        finding.why = DoctorText::tr("No lock can be acquired, extended or released until loading finishes.");
        finding.mend = DoctorText::tr("Wait until loading finishes, then run the checks again.");
    }
};

} // namespace

std::unique_ptr<Check> makeReachabilityCheck() { return std::make_unique<ReachabilityCheck>(); }

} // namespace lockscope
