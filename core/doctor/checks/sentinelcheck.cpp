// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"

namespace lockscope {

namespace {

/// Whether the Sentinels could agree on a failover if the master died now.
class SentinelCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "sentinel"; }
    void judgeAll(const DeploymentAnswers& all, FindingList findings) const override
    {
        QStringList good;
        QStringList bad;
        const SentinelAnswer* refusing = nullptr;
        for (const SentinelAnswer& sentinel : all.sentinels) {
            if (sentinel.isTilted)
                tilted(sentinel, findings);
            if (sentinel.words) {
                if (!sentinel.isTilted) // CKQUORUM says OK all the same
                    good += DoctorText::tr("%1: %2").arg(sentinel.name, serverText(*sentinel.words));
            } else if (sentinel.words.error().serverCode == "NOQUORUM") {
                bad += DoctorText::tr("%1: %2").arg(sentinel.name, refusalText(sentinel.words.error()));
            } else if (!sentinel.words.error().serverCode.isEmpty()) {
                refusing = &sentinel;
            } else {
                away(sentinel, findings);
            }
        }
        if (!bad.isEmpty())
            noQuorum(bad, good, findings);
        else if (!good.isEmpty())
            findings.add(
                Severity::Ok, DoctorText::tr("The Sentinels can agree on a failover"), good.join(QStringLiteral("; ")));
        else if (refusing)
            findings.addUnreadable(
                DoctorText::tr("Sentinel quorum"), { "SENTINEL", "CKQUORUM" }, refusing->words.error());
    }

private:
    static void noQuorum(const QStringList& bad, const QStringList& good, FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Serious,
            good.isEmpty() ? DoctorText::tr("The Sentinels cannot agree on a failover")
                           : DoctorText::tr("Some Sentinels cannot reach the others"),
            (bad + good).join(QStringLiteral("; ")));
        finding.why = DoctorText::tr("If the master fails now, no replica will be promoted. No lock can then be "
                                     "acquired or released without manual intervention.");
        finding.mend = DoctorText::tr(
            "Bring the missing Sentinels back online. Enough Sentinels must be reachable to form a majority and to "
            "meet the configured quorum. If any Sentinels were decommissioned, reset each remaining Sentinel in turn.");
        finding.commands = { QStringLiteral("SENTINEL SENTINELS NAME"), QStringLiteral("SENTINEL RESET NAME") };
    }
    /// https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#tilt-mode
    static void tilted(const SentinelAnswer& sentinel, FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Warning, DoctorText::tr("A Sentinel is in TILT mode"),
            DoctorText::tr("%1: %2").arg(sentinel.name, QStringLiteral("sentinel_tilt:1")));
        finding.why = DoctorText::tr(
            "In TILT mode, a Sentinel does not start failovers or confirm that the master is down. If the master fails "
            "now, the failover may be delayed by 30 seconds, and no lock can be acquired during that time.");
        finding.mend
            = DoctorText::tr("The Sentinel's clock jumped, or its process stalled for two seconds. The Sentinel leaves "
                             "TILT mode automatically after 30 seconds. Investigate if this happens again.");
        finding.commands = { QStringLiteral("INFO sentinel") };
    }
    static void away(const SentinelAnswer& sentinel, FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Warning, DoctorText::tr("A Sentinel in the URI is unreachable"),
            DoctorText::tr("%1: %2").arg(sentinel.name, refusalText(sentinel.words.error())));
        finding.why = DoctorText::tr("This Sentinel cannot vote on a failover. Clients configured with the same "
                                     "Sentinel addresses must rely on the other Sentinels.");
        finding.mend = DoctorText::tr("Bring the Sentinel back online, or correct the address.");
    }
};

} // namespace

std::unique_ptr<Check> makeSentinelCheck() { return std::make_unique<SentinelCheck>(); }

} // namespace lockscope
