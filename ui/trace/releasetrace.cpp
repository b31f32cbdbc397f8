// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/releasetrace.h"

#include "base/bytetext.h"
#include "common/icons.h"
#include "common/labels.h"
#include "common/messagestrip.h"
#include "common/sessiontrace.h"
#include "deployment/lockrelease.h"
#include "trace/traceconsent.h"

#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr qsizetype mostReleaseWarnings = 3;
constexpr int longestReleaseTraceKey = 60;

std::optional<LockTrace> traceOfCandidate(const LockTraces& traces, const ReleaseCandidate& candidate)
{
    using Look = ReleaseCandidate::Look;
    if (candidate.excluded || candidate.look == Look::Gone)
        return {};
    // The server's newest reply decides which token holds the lock.
    return candidate.look == Look::Same || candidate.look == Look::HolderChanged ? traces.find(candidate.found)
                                                                                 : traces.find(candidate.seen);
}

} // namespace

ReleaseTrace::ReleaseTrace(SessionTrace& trace, const LockRelease& release, QWidget* parent)
    : QWidget(parent)
    , m_trace(trace)
    , m_release(release)
    , m_warning(new MessageStrip(parent))
    , m_offer(new QWidget(this))
    , m_button(new QPushButton(themedIcon(QStringLiteral("trace")), tr("Trace…"), m_offer))
{
    m_warning->setObjectName(QStringLiteral("traceWarning"));
    m_button->setAutoDefault(false);
    auto* row = new QHBoxLayout(m_offer);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_button);
    row->addWidget(textLabel(tr("Find out whether the holder is still active, and who is waiting."), m_offer), 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_offer);
    layout->addWidget(new TraceConsent(trace.flow(), this));

    connect(m_button, &QPushButton::clicked, this, &ReleaseTrace::prepare);
    connect(&trace, &SessionTrace::locksChanged, this, &ReleaseTrace::refresh);
    connect(&trace, &SessionTrace::refusalChanged, this, &ReleaseTrace::refresh);
    connect(&trace.flow(), &TraceFlow::changed, this, &ReleaseTrace::refresh);
    connect(&release, &LockRelease::changed, this, &ReleaseTrace::refresh);
    auto* tick = new QTimer(this);
    connect(tick, &QTimer::timeout, this, &ReleaseTrace::refresh);
    tick->start(std::chrono::seconds(1));
    refresh();
}

void ReleaseTrace::prepare()
{
    const ReleaseReview& review = m_release.review();
    m_isRequestedHere = true;
    m_trace.prepare(review.count() == 1 ? &review.at(0).seen : nullptr);
}

void ReleaseTrace::cancel()
{
    if (std::exchange(m_isRequestedHere, false))
        m_trace.flow().cancel();
}

void ReleaseTrace::refresh()
{
    const ReleaseReview& review = m_release.review();
    const bool isIdle = m_trace.flow().step() == TraceFlow::Step::Idle;
    m_offer->setVisible(isIdle && !review.finished());
    m_button->setEnabled(m_trace.refusal().isEmpty());
    m_button->setToolTip(m_trace.refusal());

    const LockTraces traces = m_trace.locks();
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    QStringList holders;
    QStringList context;
    bool hasHolder = false;
    for (qsizetype i = 0; i < review.count() && !review.finished(); ++i) {
        const std::optional<LockTrace> trace = traceOfCandidate(traces, review.at(i));
        if (!trace || (review.count() > 1 && trace->lock.holders.isEmpty()))
            continue;
        hasHolder = hasHolder || !trace->lock.holders.isEmpty();
        const QStringList sentences = tracedHolderSentences(*trace, nowMs);
        if (review.count() == 1) {
            holders = sentences;
            context = tracedContextLines(*trace, nowMs);
        } else {
            holders += tr("%1: %2").arg(displayText(trace->lock.key, longestReleaseTraceKey), sentences.first());
        }
    }
    if (review.count() > 1 && holders.size() > mostReleaseWarnings) {
        context += tr("More locks with an identified holder: %1").arg(holders.size() - mostReleaseWarnings);
        holders.resize(mostReleaseWarnings);
    }
    if (holders.isEmpty())
        m_warning->clear();
    else
        m_warning->showMessage(hasHolder ? Tone::Warning : Tone::Info, holders.join(u'\n'), context.join(u'\n'));
}

} // namespace lockscope
