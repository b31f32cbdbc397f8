// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "doctor/vulnerabilities.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The version, and the published security faults that concern it.
class VersionCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "version"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override
    {
        QList<Words> wanted { infoCommand() };
        for (const Vulnerability& entry : knownVulnerabilities().entries) {
            if (!entry.setting.isEmpty())
                wanted.append(settingCommand(entry.setting));
        }
        return wanted;
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        const Result<KeptReply>& info = node.answer(infoCommand());
        if (!info) {
            findings.addUnreadable(DoctorText::tr("Known vulnerabilities"), infoCommand(), info.error());
            return;
        }
        const ServerFacts& server = node.facts();
        const std::optional<ServerVersion> version = parseServerVersion(server.version);
        const QString shown = serverText(QByteArray(server.flavour + ' ' + server.version));
        if (!version || (server.flavour != "redis" && server.flavour != "valkey")) {
            Finding& finding = findings.add(Severity::Unknown, DoctorText::tr("Known vulnerabilities"),
                DoctorText::tr("%1: Lockscope has no vulnerability list for this server").arg(shown));
            finding.mend = DoctorText::tr("Check the vendor's security advisories.");
            return;
        }
        judgeFaults(node,
            DoctorText::tr("%1 (vulnerability list as of %2)")
                .arg(shown, QLatin1StringView(knownVulnerabilities().asOf)),
            vulnerabilitiesOf(server.flavour, *version), findings);
    }

private:
    static bool isConcerned(const NodeAnswers& node, const Vulnerability& fault)
    {
        if (!fault.setting.isEmpty() && node.setting(fault.setting).value.value_or("") == "0")
            return false;
        // INFO names the modules from Redis 4 on.
        const Result<KeptReply>& info = node.answer(infoCommand());
        return fault.module.isEmpty() || !info || info->bytes.contains(QByteArray("module:name=" + fault.module + ','));
    }
    static void judgeFaults(
        const NodeAnswers& node, const QString& shown, const QList<VulnerabilityMatch>& matches, FindingList& findings)
    {
        QList<VulnerabilityMatch> known;
        QStringList open; // whether this branch mends them was not told
        for (const VulnerabilityMatch& match : matches) {
            if (!isConcerned(node, *match.vulnerability))
                continue;
            if (match.isKnown)
                known.append(match);
            else
                open.append(QLatin1StringView(match.vulnerability->name));
        }
        const QString left = open.isEmpty()
            ? QString()
            : DoctorText::tr("Lockscope cannot tell whether this release branch includes fixes for %1")
                  .arg(open.join(QStringLiteral(", ")));
        if (!known.isEmpty())
            tell(shown, known, left, findings);
        else if (!open.isEmpty())
            leaveOpen(shown, left, findings);
        else
            findings.add(Severity::Ok, DoctorText::tr("No known vulnerability affects this version"), shown);
    }
    static void leaveOpen(const QString& server, const QString& left, FindingList& findings)
    {
        Finding& finding = findings.add(
            Severity::Unknown, DoctorText::tr("Known vulnerabilities"), server + QStringLiteral(": ") + left);
        finding.why = DoctorText::tr("This setting could not be verified and may be unsafe.");
        finding.mend = DoctorText::tr(
            "Search for these IDs in the release notes for this branch, or in your package's changelog.");
    }
    static void tell(
        const QString& server, const QList<VulnerabilityMatch>& matches, const QString& left, FindingList& findings)
    {
        QStringList faults;
        QStringList effects;
        std::optional<ServerVersion> target;
        bool isHelpless = false; // a fault that no release of the branch mends
        for (const VulnerabilityMatch& match : matches) {
            faults.append(QLatin1StringView(match.vulnerability->name));
            const QString effect = DoctorText::tr(match.vulnerability->effect.constData());
            if (!effects.contains(effect))
                effects.append(effect);
            isHelpless = isHelpless || !match.mended;
            if (match.mended && (!target || *target < *match.mended))
                target = match.mended;
        }
        Finding& finding = findings.add(Severity::Warning, DoctorText::tr("This version has known vulnerabilities"),
            DoctorText::tr("%1: %2").arg(server, faults.join(QStringLiteral(", ")))
                + (left.isEmpty() ? QString() : QStringLiteral("; ") + left));
        finding.why
            = DoctorText::tr("%1. Lock libraries release locks with scripts, so disabling EVAL is not a workaround.")
                  .arg(effects.join(QStringLiteral("; ")));
        finding.mend = isHelpless
            ? DoctorText::tr("No version in this release branch includes the fixes. Upgrade to a newer branch. Your "
                             "distribution or provider may have backported the fixes, so check the package changelog.")
            : DoctorText::tr("Upgrade to %1 or a later release in this branch. Your distribution or provider may have "
                             "backported the fixes, so check the package changelog.")
                  .arg(QString::fromLatin1(versionText(*target)));
        const int count = int(matches.size());
        finding.summary = isHelpless ? DoctorText::tr("%Ln vulnerabilities. Upgrade to a newer branch.", nullptr, count)
                                     : DoctorText::tr("%Ln vulnerabilities. Upgrade to %1 or later.", nullptr, count)
                                           .arg(QString::fromLatin1(versionText(*target)));
        finding.source = QLatin1StringView(matches.last().vulnerability->source);
    }
};

} // namespace

std::unique_ptr<Check> makeVersionCheck() { return std::make_unique<VersionCheck>(); }

} // namespace lockscope
