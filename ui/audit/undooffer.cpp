// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/undooffer.h"

#include "base/bytetext.h"
#include "common/messagestrip.h"

#include <QPushButton>

namespace lockscope {

namespace {

constexpr int maximumUndoKey = 80;

} // namespace

UndoOffer::UndoOffer(MessageStrip& strip, QObject* parent)
    : QObject(parent)
    , m_strip(strip)
{
    m_strip.setClosable(true);
    connect(m_strip.addButton(tr("&Restore…")), &QPushButton::clicked, this,
        [this] { Q_EMIT taken(m_lastId, m_count == 1); });
}

void UndoOffer::offer(const QList<ForceReleaseResult>& results)
{
    const ForceReleaseResult* last = nullptr;
    int count = 0;
    for (const ForceReleaseResult& result : results) {
        if (!result.canRestore)
            continue;
        last = &result;
        ++count;
    }
    if (!last)
        return;
    m_lastId = last->auditId;
    m_count = count;
    const bool isOne = count == 1;
    const QString what = isOne ? displayText(last->target.key, maximumUndoKey) : tr("%Ln locks", nullptr, count);
    m_strip.showMessage(Tone::Info, tr("Force-released: %1.").arg(what),
        isOne ? tr(
            "You can undo this from the audit log, unless the lock has been acquired again or its TTL has elapsed.")
              : tr("You can restore each lock from the audit log, unless it has been acquired again or its TTL has "
                   "elapsed."));
}

} // namespace lockscope
