// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/probelog.h"

#include "connections/savedconnections.h"

namespace lockscope {

QString probeStepTitle(ProbeStep::Kind kind)
{
    using Kind = ProbeStep::Kind;
    switch (kind) {
    case Kind::Resolve:
        return ConnectionText::tr("Resolve the address");
    case Kind::Connect:
        return ConnectionText::tr("Connect");
    case Kind::Tls:
        return ConnectionText::tr("Encrypt (TLS)");
    case Kind::Login:
        return ConnectionText::tr("Authenticate");
    case Kind::Ping:
        return ConnectionText::tr("Ping");
    case Kind::Role:
        return ConnectionText::tr("Role");
    case Kind::Master:
        return ConnectionText::tr("Find the master");
    case Kind::Nodes:
        return ConnectionText::tr("Find the nodes");
    case Kind::Reading:
        return ConnectionText::tr("Read locks");
    case Kind::Capabilities:
        return ConnectionText::tr("Change detection");
    }
    return {};
}

void ProbeLog::begin(ProbeStep::Kind kind)
{
    ProbeStep step;
    step.kind = kind;
    step.server = m_server;
    m_steps.append(step);
    m_stepTime.start();
    m_onChange();
}

void ProbeLog::end(ProbeStep::State state, const QString& text, const QString& hint)
{
    ProbeStep& step = m_steps.last();
    step.state = state;
    step.milliseconds = double(m_stepTime.nsecsElapsed()) / 1e6;
    step.text = text;
    step.hint = hint;
    m_onChange();
}

} // namespace lockscope
