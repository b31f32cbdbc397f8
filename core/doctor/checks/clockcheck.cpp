// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"

#include <cmath>

namespace lockscope {

namespace {

// Beyond the uncertainty of the measurement.
constexpr qint64 noticeableUs = 1'000'000;
constexpr qint64 dangerousUs = 10'000'000;

QString offsetText(qint64 us) { return QString::number(double(us) / 1000, 'f', 1); }

/// Clocks of the servers against each other, and against ours.
class ClockCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "clock"; }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        if (!node.clock) {
            findings.addUnreadable(
                DoctorText::tr("Server clock"), { "TIME" }, node.clockRefusal.value_or(makeError(ErrorKind::Timeout)));
            return;
        }
        const qint64 surely = std::abs(node.clock->offsetUs) - node.clock->uncertaintyUs;
        const bool isOff = surely > noticeableUs;
        Finding& finding = findings.add(isOff ? Severity::Warning : Severity::Ok,
            isOff ? DoctorText::tr("The server's clock differs from this machine's")
                  : DoctorText::tr("The server's clock matches this machine's"),
            DoctorText::tr("clock offset: %1 ms ± %2 ms, measured with TIME")
                .arg(offsetText(node.clock->offsetUs), offsetText(node.clock->uncertaintyUs)));
        if (!isOff)
            return;
        finding.why
            = DoctorText::tr("TTLs depend on the server's clock, so adjusting that clock makes locks expire early or "
                             "late. Clock skew also affects libraries that store timestamps in their locks.");
        finding.mend = DoctorText::tr("Synchronize both clocks with NTP, and configure NTP to adjust them gradually "
                                      "(slew) rather than in steps.");
    }
    void judgeAll(const DeploymentAnswers& all, FindingList findings) const override
    {
        const NodeAnswers* early = nullptr;
        const NodeAnswers* late = nullptr;
        for (const NodeAnswers& node : all.nodes) {
            if (!node.clock)
                continue;
            early = !early || node.clock->offsetUs < early->clock->offsetUs ? &node : early;
            late = !late || node.clock->offsetUs > late->clock->offsetUs ? &node : late;
        }
        if (!early || early == late)
            return;
        const qint64 skew = late->clock->offsetUs - early->clock->offsetUs;
        judgeSkew({ skew, late->clock->uncertaintyUs + early->clock->uncertaintyUs }, *early, *late, findings);
    }

private:
    static void judgeSkew(
        const ClockReading& skew, const NodeAnswers& early, const NodeAnswers& late, FindingList& findings)
    {
        // Masters tell each other no times of day, and MIGRATE hands on what is left of a TTL; only replicas, which are
        // often on the machines of other masters, hear when a lease ends.
        const bool isReplicated = !early.scope().isQuorumGroup;
        const qint64 surely = skew.offsetUs - skew.uncertaintyUs;
        const Severity severity = surely > dangerousUs && isReplicated ? Severity::Serious
            : surely > noticeableUs                                    ? Severity::Warning
                                                                       : Severity::Ok;
        Finding& finding = findings.add(severity,
            severity == Severity::Ok ? DoctorText::tr("The server clocks match")
                                     : DoctorText::tr("The server clocks differ"),
            DoctorText::tr("the clock on %1 is ahead of %4 by %2 ms ± %3 ms")
                .arg(late.name(), offsetText(skew.offsetUs), offsetText(skew.uncertaintyUs), early.name()));
        if (severity == Severity::Ok)
            return;
        finding.why = isReplicated
            ? DoctorText::tr("Replicas store expiry times as absolute timestamps. After a failover, any clock skew "
                             "between the old and new masters makes locks expire early or late.")
            : DoctorText::tr("Redlock does not require synchronized clocks. However, adjusting a clock shifts expiry "
                             "times, and clock skew affects libraries that store timestamps in their locks.");
        finding.mend = DoctorText::tr("Synchronize all servers with NTP, and configure NTP to adjust the clocks "
                                      "gradually (slew) rather than in steps.");
    }
};

} // namespace

std::unique_ptr<Check> makeClockCheck() { return std::make_unique<ClockCheck>(); }

} // namespace lockscope
