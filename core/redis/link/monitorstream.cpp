// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/monitorstream.h"

#include "redis/link/linkoptions.h"
#include "redis/link/ownerrors.h"

namespace lockscope {

MonitorStream::MonitorStream(
    const ConnectionSpec& spec, Milliseconds timeout, std::function<void(QByteArrayView)> onBytes)
    : m_link(*this, spec, std::make_shared<CommandGate>(), oneTryOptions(clientName, timeout),
        RespReader::subscriberStringLimit)
    , m_onBytes(std::move(onBytes))
{
}

void MonitorStream::openPaused()
{
    m_pauses = true;
    open();
}

void MonitorStream::linkReady()
{
    if (const Status sent = m_link.append({ "CLIENT", "ID" }); !sent)
        m_link.drop(sent.error());
}

void MonitorStream::linkReplied(ReplyView reply)
{
    if (m_phase != Phase::AwaitingId)
        return;
    m_clientId = reply.toInteger(-1);
    m_phase = Phase::Paused;
    if (m_pauses)
        Q_EMIT identified();
    else
        resume();
}

void MonitorStream::resume()
{
    if (m_phase != Phase::Paused || m_link.state() != Connection::State::Ready)
        return;
    m_phase = Phase::AwaitingOk;
    if (const Status sent = m_link.append({ "MONITOR" }); !sent)
        m_link.drop(sent.error());
}

// A MONITOR line contains whole values, so it can be far longer than the RESP reader allows.
bool MonitorStream::linkConsumed(QByteArrayView bytes)
{
    if (m_phase < Phase::AwaitingOk)
        return false;
    if (m_phase == Phase::AwaitingOk) {
        const qsizetype end = bytes.indexOf('\n');
        m_firstLine += end < 0 ? bytes : bytes.first(end);
        if (end < 0 && m_firstLine.size() < RespReader::maxHeaderLine)
            return true;
        if (!m_firstLine.startsWith("+OK")) {
            const QByteArray reply = m_firstLine.mid(1).trimmed();
            noteOwnError(m_link.endpoint(), reply);
            Error error = errorFromReply(reply, m_link.endpoint());
            error.command = "MONITOR";
            close();
            Q_EMIT refused(error);
            return true;
        }
        m_phase = Phase::Streaming;
        bytes = bytes.sliced(end + 1);
        Q_EMIT started();
    }
    m_onBytes(bytes);
    return true;
}

void MonitorStream::linkLost(const Error& error)
{
    if (m_phase == Phase::AwaitingOk)
        Q_EMIT refused(error);
    else
        Q_EMIT lost(error);
}

QByteArray MonitorStream::awaitedCommand() const { return m_phase == Phase::AwaitingOk ? "MONITOR" : ""; }

} // namespace lockscope

#include "moc_monitorstream.cpp"
