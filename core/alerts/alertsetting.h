// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "connections/suggestedcommand.h"
#include "locks/fencing.h"

#include <functional>

namespace lockscope {

/// Whose locks are judged.
struct AlertSetting {
    QString server; ///< as notices name it
    CommandTarget target; ///< of suggested commands; if it names no server, they use the address of the first node
    /// The fencing number of a token, if it has one.
    std::function<std::optional<qint64>(const QByteArray& token)> fenceOf
        = [](const QByteArray& token) { return fenceOfToken(token); };
};

/// Call it when the notice has its commands, whose target is `target`.
inline void addPasswordCommandAdvice(Notice& notice, const CommandTarget& target)
{
    const QString advice = target.passwordCommandAdvice();
    if (advice.isEmpty() || notice.look.isEmpty())
        return;

    notice.commandAdvice += u' ' + advice;
    notice.evidence = QString(notice.evidence + u' ' + advice).trimmed();
}

} // namespace lockscope
