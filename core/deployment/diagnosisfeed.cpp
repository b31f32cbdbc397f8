// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/diagnosisfeed.h"

#include "assessment/judgeddelta.h"
#include "base/config/typedbytes.h"
#include "base/text/shortkey.h"
#include "deployment/unusedserver.h"
#include "watch/discovery/keytemplate.h"
#include "watch/watchoptions.h"

#include <QCoreApplication>

namespace lockscope {

void DiagnosisFeed::configure(WatchOptions& options, TraceScope& scope, const std::optional<LockQuery>& query)
{
    options.follow = true;
    options.keepEvents = true;
    options.probesEagerly = true;
    scope.query = query;
    scope.key.reset();
    if (!query)
        return;
    if (query->mayBeName())
        options.soughtName = query->text();
    const QByteArray exact = globEscaped(query->text());
    switch (query->kind()) {
    case LockQuery::Kind::Key:
        scope.key = query->text();
        options.matches = { exact };
        break;
    case LockQuery::Kind::Pattern:
        options.matches = scope.matches
            = { isShortKey(query->text()) ? candidatesOfShortened(query->text()) : query->text(), exact };
        break;
    case LockQuery::Kind::KeyOrName:
        options.namedKey = query->text();
        if (!options.matches.isEmpty())
            scope.matches = options.matches << exact;
        break;
    case LockQuery::Kind::Name:
        break;
    }
}

DiagnosisFeed::DiagnosisFeed(Deployment& deployment, Milliseconds limit, const std::optional<LockQuery>& query)
    : m_deployment(deployment)
    , m_period(limit)
{
    if (query) {
        m_period.ask(*query);
        m_journal.pin(query->text());
    }
    connect(&deployment, &Deployment::deltaReady, this, &DiagnosisFeed::pull);
    connect(&deployment, &Deployment::traceProgressed, this, &DiagnosisFeed::onProgress);
    connect(&deployment, &Deployment::failed, this, [this](const Error& error) { m_failure = error; });
    m_unusedCheck.setSingleShot(true);
    m_unusedCheck.setTimerType(Qt::PreciseTimer);
    m_unusedCheck.callOnTimeout(this, [this] {
        if (mayBeUnusedServer(m_period.locks().status()))
            onUnusedServer(m_deployment, m_period.report(), this, [this] { m_period.finish(); });
    });
    pull();
}

void DiagnosisFeed::finishIfUnused()
{
    m_unusedCheck.start(std::max(unusedServerDuration - m_period.elapsed(), Milliseconds(0)));
}

void DiagnosisFeed::pull()
{
    const std::optional<LockDelta> delta = m_deployment.takeDelta();
    if (!delta)
        return;
    m_period.take(*delta);
    m_journal.take(*delta);
    m_evictions.take(JudgedDelta(*delta).get());
    m_evictionTrend.take(delta->status);
    if (const QueryMatcher* matcher = m_period.matcher())
        m_story.take(*delta, *matcher, EvidenceMoment::of(SystemClock::instance()));
    m_wasConnected = m_wasConnected || delta->status.wasReady || delta->status.link == LinkState::Ready;
    if (!m_wasConnected && delta->status.link == LinkState::Lost && !m_failure)
        m_failure = delta->status.error;
}

void DiagnosisFeed::onProgress(const TraceReport& report)
{
    if (!m_period.trace())
        m_evictionTrend.noteConnection();
    m_period.take(report);
    if (m_period.isSettled(true))
        m_deployment.stopTrace(TraceStop::None);
}

std::optional<BlindSpot> DiagnosisFeed::evictionsSpot() const
{
    if (m_evictions.locks() > 0) {
        return BlindSpot { BlindSpot::Kind::Evictions,
            QCoreApplication::translate("lockscope::Coverage", "the server evicted locks during the diagnosis") };
    }
    if (m_evictionTrend.isOnlyWhileConnecting()) {
        return BlindSpot { BlindSpot::Kind::Evictions,
            QCoreApplication::translate("lockscope::Coverage",
                "the server evicted keys only while Lockscope connected; some of them may have been locks") };
    }
    return {};
}

bool DiagnosisFeed::canEvict() const
{
    return std::ranges::any_of(
        m_period.locks().status().nodes, [](const NodeStatus& node) { return node.errors.canEvict; });
}

bool DiagnosisFeed::isReachable() const
{
    return std::ranges::any_of(m_period.locks().status().nodes, &NodeStatus::isAnswering);
}

QList<std::pair<QByteArray, NotedHold>> DiagnosisFeed::timeline(qint64 nowMs) const
{
    const QueryMatcher* matcher = m_period.matcher();
    return matcher ? m_story.timeline(matcher->query().text(), m_period.trace(), nowMs)
                   : QList<std::pair<QByteArray, NotedHold>>();
}

LockStory DiagnosisFeed::story(const LockStory& earlier) const
{
    const QueryMatcher* matcher = m_period.matcher();
    return matcher ? m_story.story(*matcher, earlier, m_period.trace()) : LockStory();
}

} // namespace lockscope
