// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/memberlines.h"

#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "reports/membertext.h"

#include <utility>

namespace lockscope::cli {

// The operator copies a member into a command, so no line is wrapped.
QList<CardLine> memberLines(const LockInspection& seen)
{
    QList<CardLine> lines;
    QString label = membersLabel();
    for (const QStringList texts = shownMemberLines(seen); const QString& text : texts)
        lines.append({ std::exchange(label, {}), text, true });
    return lines;
}

QString previewedMembersText(const ReleaseCandidate& candidate)
{
    constexpr int memberColumn = 12;
    const QStringList texts = memberTexts(*candidate.members);
    const QList<bool> isSelected = candidate.members->selectedBy(candidate.chosen.value_or(QByteArrayList()));
    QString text;
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const QString label = isSelected.at(i) ? Cli::tr("Remove") : Cli::tr("Keep");
        text += fitted(u"  " + label, memberColumn) + texts.at(i) + u'\n';
    }
    return text;
}

} // namespace lockscope::cli
