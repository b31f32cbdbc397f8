// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/monitorcapture.h"
#include "trace/analysis/traceanalysis.h"

#include <QCryptographicHash>
#include <QUuid>

namespace lockscope {

/// A capture that is analyzed while it is written. With a node name, the analysis is that of a live trace.
class TracedCapture : public MonitorCapture {
public:
    explicit TracedCapture(const QString& nodeName = {})
        : m_node(m_analysis.addNode(nodeName))
    {
        if (m_node.isLive())
            m_node.setTime(nowMs() * traceMillisecond);
    }

    [[nodiscard]] static QByteArray client(int host, int port = 1)
    {
        return "10.0." + QByteArray::number(host / 250) + '.' + QByteArray::number(host % 250) + ':'
            + QByteArray::number(port);
    }
    [[nodiscard]] static QByteArray token(int number)
    {
        return QCryptographicHash::hash(QByteArray::number(number), QCryptographicHash::Sha1).toHex();
    }
    [[nodiscard]] static QByteArray uuid(int number)
    {
        return QUuid::createUuidV5(QUuid(), QByteArray::number(number)).toByteArray(QUuid::WithoutBraces);
    }

    /// The analysis, after all commands so far and one of an unrelated client.
    [[nodiscard]] NodeTrace& node()
    {
        command("10.9.9.9:1", { "PING" });
        m_node.feed(take());
        return m_node;
    }
    [[nodiscard]] TraceReport report()
    {
        (void)node();
        return m_analysis.report();
    }
    [[nodiscard]] TracedLock lock(const QByteArray& key, qint32 database = 0)
    {
        const TraceReport all = report();
        const TracedLock* found = all.find(database, key);
        return found ? *found : TracedLock();
    }
    [[nodiscard]] QList<TraceFinding> findings(TraceFinding::Kind kind)
    {
        QList<TraceFinding> found = report().findings;
        found.removeIf([kind](const TraceFinding& finding) { return finding.kind != kind; });
        return found;
    }

    /// Makes it known that the key is free.
    void free(const QByteArray& key) { release(client(249), key, token(-1)); }
    /// A certain acquisition.
    void acquire(const QByteArray& holder, const QByteArray& key, const QByteArray& value, int ttlMs = 600'000)
    {
        free(key);
        setNx(holder, key, value, ttlMs);
    }
    /// A reading of a string key, as a live trace takes it. An empty value means that the key does not exist.
    void read(const QByteArray& key, const QByteArray& value, qint64 ttlMs = -1)
    {
        NodeTrace& trace = node();
        trace.addSeed({ key, 0, KeyType::String });
        trace.applyReading({ 0, { key, value, ttlMs }, !value.isEmpty(), true, 0 }, trace.nowUs());
    }

private:
    TraceAnalysis m_analysis;
    NodeTrace& m_node;
};

} // namespace lockscope
