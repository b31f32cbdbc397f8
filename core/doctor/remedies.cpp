// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/remedies.h"

#include "doctor/doctortext.h"
#include "doctor/rights.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Whether every server of the finding has replied that it does not know this command.
bool isBlockedRemedy(const Finding& finding, const std::vector<NodeAnswers>& nodes, const Words& probe)
{
    return std::ranges::all_of(nodes, [&](const NodeAnswers& node) {
        if (node.failure || !(finding.nodes.isEmpty() || finding.nodes.contains(node.name())))
            return true;
        const Result<KeptReply>& answer = node.answer(probe);
        return !answer && answer.error().kind == ErrorKind::NotSupported;
    });
}

} // namespace

void removeBlockedRemedies(Finding& finding, const std::vector<NodeAnswers>& nodes)
{
    const QString configSet = QStringLiteral("CONFIG SET ");
    const bool blocksConfig = isBlockedRemedy(finding, nodes, settingCommand("notify-keyspace-events"));
    const bool blocksAcl = isBlockedRemedy(finding, nodes, whoAmICommand());

    QStringList settings;
    for (const QString& command : std::as_const(finding.commands)) {
        if (blocksConfig && command.startsWith(configSet))
            settings += command.sliced(configSet.size());
    }
    finding.commands.removeIf([&](const QString& command) {
        return (blocksConfig && command.startsWith(u"CONFIG ")) || (blocksAcl && command.startsWith(u"ACL "));
    });
    if (settings.isEmpty())
        return;

    const QString advice
        = DoctorText::tr("This server blocks CONFIG, so use your provider's console or the configuration file: %1.")
              .arg(settings.join(QStringLiteral(", ")));
    finding.mend = finding.mend.isEmpty() ? advice : QString(finding.mend + u' ' + advice);
}

} // namespace lockscope
