// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/locktracebox.h"

#include "common/labels.h"
#include "common/livetext.h"
#include "common/sessiontrace.h"
#include "lockdetails/lockdetailspanel.h"

#include <QDateTime>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

namespace lockscope {

LockTraceBox::LockTraceBox(const SessionTrace& trace, LockDetailsPanel* panel)
    : QWidget(panel)
    , m_trace(trace)
    , m_panel(panel)
    , m_text(textLabel({}, this))
{
    m_text->setAccessibleName(tr("Trace results"));
    m_text->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_text);
    connect(&trace, &SessionTrace::locksChanged, this, &LockTraceBox::refresh);
    connect(panel, &LockDetailsPanel::lockChanged, this, &LockTraceBox::refresh);
    auto* tick = new QTimer(this);
    connect(tick, &QTimer::timeout, this, &LockTraceBox::refresh);
    tick->start(std::chrono::seconds(1));
}

void LockTraceBox::refresh()
{
    const std::optional<LockRecord>& lock = m_panel->lock();
    const std::optional<LockTrace> trace = lock && !m_panel->isGone() ? m_trace.locks().find(*lock) : std::nullopt;
    const QList<quint64> tokenIds = trace ? trace->lock.tokenIds : QList<quint64>();
    // A selection holds the text still, which must not outlast the hold.
    if (std::exchange(m_tokenIds, tokenIds) != tokenIds)
        clearSelection(m_text);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const QStringList lines
        = trace ? tracedHolderSentences(*trace, nowMs) + tracedContextLines(*trace, nowMs) : QStringList();
    setLiveText(m_text, lines.join(u'\n'));
    m_text->setVisible(trace.has_value());
}

} // namespace lockscope
