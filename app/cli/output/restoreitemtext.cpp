// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/restoreitemtext.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/output/releaseplan.h"

namespace lockscope::cli {

QByteArray restoreItemText(const RestoreItem& item, RestoreBatch::Step step)
{
    const auto line = [&item](const QString& state) {
        return QStringLiteral("%1: %2\n").arg(displayText(item.lock.key), state).toUtf8();
    };

    const bool isUnsent = item.canSend() && !item.wasAttempted;
    if (isUnsent && !item.isSelected)
        return line(
            Cli::tr("skipped, because the outcome of its release (entry %1) is unknown").arg(item.lock.auditId));
    if (!item.result || (isUnsent && step == RestoreBatch::Step::Done))
        return line(Cli::tr("not sent, because the batch was stopped"));
    return restoreText(*item.result);
}

} // namespace lockscope::cli
