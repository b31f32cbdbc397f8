// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/nextholders.h"

#include "base/text/bytetext.h"
#include "deployment/traceflow.h"
#include "problemlines/decisionfacts.h"

namespace lockscope {

NextHolders::NextHolders(TraceFlow* flow)
    : QObject(flow)
    , m_flow(*flow)
{
    connect(flow, &TraceFlow::reportChanged, this, &NextHolders::identify);
}

void NextHolders::note(const ForceReleaseResult& result)
{
    constexpr qsizetype mostUnknownTokens = 100; // each report is searched for all of them
    if (!result.next || result.next->kind != NextHolder::Kind::Other || m_unknown.contains(result.next->token)
        || m_names.contains(tokenFingerprint(result.next->token)))
        return;
    m_unknown += result.next->token;
    if (m_unknown.size() > mostUnknownTokens)
        m_unknown.removeFirst();
    identify();
}

void NextHolders::identify()
{
    const auto isNamed = [this](const QByteArray& token) {
        const QString name = tracedHolderName(token, m_flow.report());
        if (!name.isEmpty())
            m_names.insert(tokenFingerprint(token), name);
        return !name.isEmpty();
    };
    if (m_unknown.removeIf(isNamed) > 0)
        Q_EMIT changed();
}

ForceReleaseResult NextHolders::named(ForceReleaseResult result) const
{
    if (const QString name = result.next ? nameOf(tokenFingerprint(result.next->token)) : QString();
        result.next && !name.isEmpty()) {
        result.next->token = name.toUtf8();
        result.next->owner.clear();
    }
    return result;
}

} // namespace lockscope
