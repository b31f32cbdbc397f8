// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "families/familyregistry.h"

namespace lockscope {

namespace {

constexpr qsizetype mostPatterns = 5;

QString sampleText(const DiscoveryReport& sample)
{
    const quint64 keys = sample.server.completeness.keysScanned;
    const Coverage coverage = coverageOf(sample);
    if (coverage.blindSpots().isEmpty())
        return DoctorText::tr("%1 keys, all scanned", nullptr, pluralCount(keys)).arg(keys);
    return DoctorText::tr("%n keys; %1", nullptr, pluralCount(keys)).arg(coverage.summary());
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
                patterns.append(
                    QStringLiteral("%1 (%2)").arg(displayText(proposal.match, 60), QString::number(proposal.noTtl)));
        }
        // A lock need not belong to any proposed pattern.
        quint64 counted = 0;
        for (auto family = sample.withoutTtl.begin(); family != sample.withoutTtl.end(); ++family) {
            if (!maySay(all.scope.registry->name(family.key())))
                continue;
            counted += family->count;
            if (endless == 0 && patterns.size() < mostPatterns)
                patterns.append(displayText(family->example, 60));
        }
        endless = std::max(endless, counted);
        if (endless > 0)
            tell(endless, std::max(locks, endless), patterns, sample, findings);
        else
            reportNoneFound(locks, sample, findings);
    }

private:
    /// The result is good only if every key that could be a lock was read.
    static void reportNoneFound(quint64 locks, const DiscoveryReport& sample, FindingList& findings)
    {
        const Coverage coverage = coverageOf(sample);
        const QString evidence = locks == 0
            ? sampleText(sample)
            : DoctorText::tr("found %1 locks in %2", nullptr, pluralCount(locks)).arg(locks).arg(sampleText(sample));
        if (coverage.isComplete() && !coverage.has(BlindSpot::Kind::SampledKeys)) {
            findings.add(locks == 0 ? Severity::Info : Severity::Ok,
                locks == 0 ? DoctorText::tr("No locks were found") : DoctorText::tr("All detected locks have a TTL"),
                evidence);
            return;
        }
        Finding& finding = findings.add(coverage.isComplete() ? Severity::Info : Severity::Unknown,
            DoctorText::tr("Some keys were not checked for a TTL"), evidence);
        finding.why = DoctorText::tr("All locks found so far have a TTL. However, some keys were not read, so there "
                                     "may still be locks with no TTL.");
        if (coverage.isComplete() || sample.isCutShort)
            finding.mend = textForProgram(DoctorText::tr("To read every key, run lockscope-cli doctor --deep."),
                DoctorText::tr(
                    "To read every key, run a deep scan (Shift+F5), and look for locks without a TTL in the list."));
    }
    static void tell(quint64 endless, quint64 locks, const QStringList& patterns, const DiscoveryReport& sample,
        FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Warning, DoctorText::tr("Locks without a TTL"),
            DoctorText::tr("%1 of %2 locks have no TTL (%3). Scope: %4", nullptr, pluralCount(locks))
                .arg(endless)
                .arg(locks)
                .arg(patterns.join(QStringLiteral(", ")), sampleText(sample)));
        finding.why = DoctorText::tr(
            "A lock without a TTL is never released if its holder crashes, and all waiters stay blocked.");
        finding.mend = DoctorText::tr("Configure the library to set a TTL when it acquires the lock. To add a TTL to a "
                                      "stuck lock, use force-release with the add-ttl action.");
        finding.commands = { QStringLiteral("SET KEY TOKEN NX PX 30000") };
    }
};

} // namespace

std::unique_ptr<Check> makeTtlCheck() { return std::make_unique<TtlCheck>(); }

} // namespace lockscope
