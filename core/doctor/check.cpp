// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/check.h"

#include "base/text/bytetext.h"
#include "base/text/datasize.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"

namespace lockscope {

Finding& FindingList::add(Severity severity, const QString& title, const QString& evidence)
{
    Finding finding;
    finding.check = m_check;
    finding.nodes = m_nodes;
    finding.severity = severity;
    finding.title = title;
    finding.evidence = evidence;
    m_all.append(finding);
    return m_all.last();
}

Finding& FindingList::addTrouble(Severity severity, const Error& trouble, const QString& evidence, const QString& why)
{
    const Diagnosis diagnosis = diagnose(trouble);
    Finding& finding = add(severity, capitalized(diagnosis.what), evidence);
    finding.why = why;
    finding.mend = capitalized(diagnosis.next);
    finding.commands = diagnosis.commands;
    return finding;
}

Finding& FindingList::addUnreadable(const QString& title, const Words& command, const Error& error)
{
    Finding& finding = add(Severity::Unknown, title,
        DoctorText::tr("could not be checked: %1 failed (%2)").arg(commandText(command), refusalText(error)));
    finding.why = DoctorText::tr("This setting could not be verified and may be unsafe.");
    if (error.kind == ErrorKind::Permission)
        finding.mend
            = DoctorText::tr("Grant this user permission to run the command, or check manually as an administrator.");
    else
        finding.mend = DoctorText::tr("Check manually on the server, or in your provider's console.");
    return finding;
}

QList<Words> Check::needs(const NodeAnswers& /*node*/) const { return {}; }

// The lists are handles, given by value to those that do judge.
// NOLINTBEGIN(performance-unnecessary-value-param)
void Check::judge(const NodeAnswers& /*node*/, FindingList /*findings*/) const { }

void Check::judgeAll(const DeploymentAnswers& /*all*/, FindingList /*findings*/) const { }
// NOLINTEND(performance-unnecessary-value-param)

const std::vector<std::unique_ptr<Check>>& allChecks()
{
    static const std::vector<std::unique_ptr<Check>> checks = [] {
        std::vector<std::unique_ptr<Check>> all;
        for (auto* make : { makeReachabilityCheck, makeEvictionCheck, makePersistenceCheck, makeReplicationCheck,
                 makeQuorumCheck, makeClusterCheck, makeSentinelCheck, makeClockCheck, makeTtlCheck, makeLibrariesCheck,
                 makeExposureCheck, makeNotificationsCheck, makeBuffersCheck, makeLatencyCheck, makeScriptLimitCheck,
                 makeRightsCheck })
            all.push_back(make());
        return all;
    }();
    return checks;
}

QString sizeText(qint64 bytes) { return dataSizeText(bytes); }

QString serverText(QByteArrayView bytes) { return displayText(bytes, 200); }

QString commandText(const Words& command)
{
    QByteArray text;
    for (const QByteArray& word : command)
        text += (text.isEmpty() ? "" : " ") + word;
    return displayText(text, 60);
}

QString refusalText(const Error& error)
{
    if (error.serverCode.isEmpty())
        return errorTitle(error.kind);
    return displayText(error.detail.toUtf8(), 160);
}

} // namespace lockscope
