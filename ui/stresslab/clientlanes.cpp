// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/clientlanes.h"

#include <algorithm>

namespace lockscope {

void ClientLanes::addProgress(const StressProgress& progress)
{
    const size_t fresh
        = size_t(std::min<quint64>(progress.lanesSeen - std::min(m_seen, progress.lanesSeen), progress.lanes.size()));
    m_seen = progress.lanesSeen;
    m_spans.insert(m_spans.end(), progress.lanes.end() - ptrdiff_t(fresh), progress.lanes.end());
    if (m_spans.size() > mostSpans)
        m_spans.erase(m_spans.begin(), m_spans.end() - ptrdiff_t(mostSpans));
    m_goingOn = progress.goingOn;
    m_faults = progress.faults;
    m_end = std::max(m_end, progress.elapsed);
    m_totalClients = progress.clients;
    learnClients();
}

// Both sections come from the violation itself: they are there even where the recent stretches have gone.
void ClientLanes::mark(const Violation& violation, const LaneScene& scene)
{
    m_marked = violation;
    m_scene.clear();
    if (scene)
        m_scene = *scene;
    for (const ViolationParty* party : { &violation.first, &violation.second }) {
        if (party->client < 0 || party->entered <= 0)
            continue;
        const auto isOfParty = [party](const LaneSpan& span) {
            return span.client == party->client && span.kind == LaneSpan::Kind::Holding && span.from == party->entered;
        };
        std::erase_if(m_scene, isOfParty);
        const qint64 end = party->left >= 0 ? party->left : std::max(violation.until, violation.from);
        m_scene.push_back({ party->client, 0, LaneSpan::Kind::Waiting, party->invoked, party->entered });
        m_scene.push_back({ party->client, 0, LaneSpan::Kind::Holding, party->entered, end });
    }
    learnClients();
}

void ClientLanes::unmark()
{
    m_marked.reset();
    m_scene.clear();
    learnClients();
}

qint64 ClientLanes::start() const
{
    qint64 first = m_end;
    for (const LaneSpan& span : m_spans)
        first = std::min(first, span.from);
    for (const LaneSpan& span : m_goingOn)
        first = std::min(first, span.from);
    return first;
}

bool ClientLanes::isParty(qint32 client) const
{
    return m_marked && client >= 0
        && (client == m_marked->first.client || client == m_marked->second.client || client == m_marked->culprit);
}

void ClientLanes::eachSpan(const LaneStretch& time, const std::function<void(const LaneSpan&)>& visit) const
{
    const auto visitAll = [&](const auto& spans) {
        for (const LaneSpan& span : spans) {
            if (span.until >= time.from && span.from <= time.until)
                visit(span);
        }
    };
    if (m_marked)
        visitAll(m_scene);
    visitAll(m_spans);
    visitAll(m_goingOn);
}

// Those of the violation on top, the others in their order.
void ClientLanes::learnClients()
{
    std::vector<qint32> others;
    const auto note = [&](qint32 client) {
        const auto at = std::lower_bound(others.begin(), others.end(), client);
        if (client >= 0 && !isParty(client) && (at == others.end() || *at != client))
            others.insert(at, client);
    };
    for (const qint32 client : m_clients)
        note(client);
    for (const auto* spans : { &m_scene, &m_goingOn }) {
        for (const LaneSpan& span : *spans)
            note(span.client);
    }
    for (const LaneSpan& span : m_spans)
        note(span.client);
    m_clients.clear();
    if (m_marked) {
        for (const qint32 client : { m_marked->first.client, m_marked->second.client, m_marked->culprit }) {
            if (client >= 0 && std::find(m_clients.begin(), m_clients.end(), client) == m_clients.end())
                m_clients.push_back(client);
        }
    }
    m_clients.insert(m_clients.end(), others.begin(), others.end());
}

std::optional<size_t> ClientLanes::laneOf(qint32 client) const
{
    const auto found = std::find(m_clients.begin(), m_clients.end(), client);
    if (found == m_clients.end())
        return std::nullopt;
    return size_t(found - m_clients.begin());
}

} // namespace lockscope
