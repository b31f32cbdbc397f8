// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/bytetext.h"
#include "base/plural.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "families/familyregistry.h"

namespace lockscope {

namespace {

constexpr qsizetype mostPatterns = 5;

QString sampleText(const DiscoveryReport& sample)
{
    const Completeness& whole = sample.server.completeness;
    const QString text = whole.complete
        ? DoctorText::tr("%1 keys, all scanned", nullptr, pluralCount(whole.keysScanned))
        : DoctorText::tr("a sample of %1 out of about %2 keys (values read: %3)");
    return whole.complete ? text.arg(whole.keysScanned)
                          : text.arg(whole.keysScanned).arg(whole.keysExpected).arg(sample.keysRead);
}

/// Families whose keys rightly stay: counting semaphores and latches have no holder that could be stuck.
bool maySay(const QLatin1StringView family)
{
    return family != QLatin1StringView("redisson-semaphore") && family != QLatin1StringView("redisson-latch");
}

/// Locks that never end by themselves.
class TtlCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "ttl"; }
    void judgeAll(const DeploymentAnswers& all, FindingList findings) const override
    {
        if (!all.sample)
            return;
        if (!*all.sample) {
            findings.addUnreadable(DoctorText::tr("Locks without a TTL"), { "SCAN" }, all.sample->error());
            return;
        }
        const DiscoveryReport& sample = **all.sample;
        quint64 locks = 0;
        quint64 endless = 0;
        QStringList patterns;
        for (const PatternProposal& proposal : sample.proposals) {
            if (!maySay(all.scope.registry->name(proposal.family)))
                continue;
            locks += proposal.count;
            endless += proposal.noTtl;
            if (proposal.noTtl > 0 && patterns.size() < mostPatterns)
                patterns.append(QStringLiteral("%1 (%2)").arg(displayText(proposal.match, 60)).arg(proposal.noTtl));
        }
        if (locks == 0)
            findings.add(Severity::Info, DoctorText::tr("No locks were found"), sampleText(sample));
        else if (endless == 0)
            findings.add(Severity::Ok, DoctorText::tr("All detected locks have a TTL"),
                DoctorText::tr("%1 locks in %2", nullptr, pluralCount(locks)).arg(locks).arg(sampleText(sample)));
        else
            tell(endless, locks, patterns, sample, findings);
    }

private:
    static void tell(quint64 endless, quint64 locks, const QStringList& patterns, const DiscoveryReport& sample,
        FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Warning, DoctorText::tr("Locks without a TTL"),
            DoctorText::tr("%1 of %2 locks (%3), found in %4", nullptr, pluralCount(locks))
                .arg(endless)
                .arg(locks)
                .arg(patterns.join(QStringLiteral(", ")), sampleText(sample)));
        finding.why
            = DoctorText::tr("If its holder crashes, a lock without a TTL is never released and blocks all waiters.");
        finding.mend = DoctorText::tr("Configure the library to set a TTL when it acquires the lock. To add a TTL to a "
                                      "stuck lock, use force-release with the add-ttl action.");
        finding.commands = { QStringLiteral("SET KEY TOKEN NX PX 30000") };
    }
};

} // namespace

std::unique_ptr<Check> makeTtlCheck() { return std::make_unique<TtlCheck>(); }

} // namespace lockscope
