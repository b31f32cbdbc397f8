// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/modelworker.h"

#include <QUuid>

namespace lockscope::replay {

ModelWorker::ModelWorker(Settings settings, int number, qint64 originMs)
    : m_settings(std::move(settings))
    , m_number(number)
    , m_originMs(originMs)
    , m_random(quint32(number))
    , m_nextMs(originMs + m_settings.time("start", -30'000))
    , m_renewMs(originMs + never)
    , m_diesMs(at("dies"))
{
}

bool ModelWorker::holds(const ModelServer& server) const
{
    const ModelServer::Key* key = server.find(m_key);
    return key && (key->value == m_token || key->fields.contains(m_token));
}

void ModelWorker::act(ModelServer& server, MonitorCapture& out)
{
    const qint64 nowMs = server.nowMs();
    if (m_diesMs <= nowMs) {
        server.disconnect(m_address);
        m_nextMs = m_renewMs = m_diesMs = nowMs + never;
    } else if (m_renewMs <= nowMs) {
        renew(server, out);
    } else if (m_step == Step::Start) {
        start(nowMs, out);
    } else if (m_step == Step::Release) {
        release(server, out);
        pause(server.nowMs());
    } else {
        acquire(server, out);
    }
}

void ModelWorker::start(qint64 nowMs, MonitorCapture& out)
{
    const QByteArray name = m_settings.text("name");
    if (m_jobs == 0) {
        m_address = m_settings.text("host", "10.0.0." + QByteArray::number(m_number)) + ':'
            + QByteArray::number(30'000 + m_number);
        if (!name.isEmpty())
            out.command(m_address, { "CLIENT", "SETNAME", name });
    }
    m_key = m_settings.text("key").replace('#', QByteArray::number(1000 * m_number + m_jobs));
    std::array<quint32, 4> bits {};
    m_random.fillRange(bits.data(), qsizetype(bits.size()));
    const QByteArray random = QByteArray::fromRawData(reinterpret_cast<const char*>(bits.data()), sizeof bits);
    if (!isRedisson())
        m_token = m_settings.text("token", "%").replace('%', random.toHex());
    else if (m_jobs == 0)
        m_token = m_settings.text("token", QUuid::fromRfc4122(random).toByteArray(QUuid::WithoutBraces) + ":57");
    ++m_jobs;
    m_askedMs = nowMs;
    m_step = Step::Acquire;
}

bool ModelWorker::attempt(const QByteArray& key, const ModelServer& server, MonitorCapture& out)
{
    const bool isFree = !server.find(key);
    const auto ttlMs = int(m_settings.time("ttl"));
    if (isRedisson() && !isFree && server.find(key)->type != KeyType::Hash) {
        out.script(m_address, { key }, { QByteArray::number(ttlMs), m_token },
            { { "exists", key }, { "hexists", key, m_token } });
        out.command(m_address, { "!error", "WRONGTYPE" });
    } else if (isRedisson()) {
        out.redissonLock(m_address, key, m_token, isFree, ttlMs);
        if (std::exchange(m_isSubscribed, !isFree) == isFree)
            out.command("10.1." + m_address.mid(5),
                { isFree ? "UNSUBSCRIBE" : "SUBSCRIBE", MonitorCapture::redissonChannel(key) });
    } else if (ttlMs == 0 || m_settings.text("acquire") == "setnx") {
        out.command(m_address, { "SETNX", key, m_token });
        if (isFree && ttlMs > 0)
            out.command(m_address, { "PEXPIRE", key, QByteArray::number(ttlMs) });
    } else {
        out.setNx(m_address, key, m_token, ttlMs);
    }
    return isFree;
}

void ModelWorker::acquire(const ModelServer& server, MonitorCapture& out)
{
    const qint64 nowMs = server.nowMs();
    const bool isFirst = m_step == Step::Acquire;
    if (!attempt(isFirst ? m_key : m_settings.text("then"), server, out)) {
        // Retries are jittered, or else the same thread would always win.
        const qint64 retryMs = m_settings.time("retry");
        m_nextMs = nowMs + retryMs * 9 / 10 + m_random.bounded(retryMs / 5 + 1);
        if (retryMs == 0 || m_nextMs - m_askedMs > m_settings.time("patience", never))
            pause(server.nowMs());
        return;
    }
    if (isFirst)
        m_renewMs = nowMs + m_settings.time("renew", never);
    const bool wantsSecond = isFirst && m_settings.has("then");
    m_step = wantsSecond ? Step::AcquireSecond : Step::Release;
    m_nextMs = nowMs + (wantsSecond ? 1000 : m_settings.time("work", never));
}

void ModelWorker::renew(const ModelServer& server, MonitorCapture& out)
{
    const bool isStalled = server.nowMs() >= at("stalls");
    m_renewMs = server.nowMs() + (isStalled ? never : m_settings.time("renew"));
    if (isStalled)
        return;
    const QByteArray ttl = QByteArray::number(m_settings.time("ttl"));
    const MonitorCapture::Words check
        = isRedisson() ? MonitorCapture::Words { "hexists", m_key, m_token } : MonitorCapture::Words { "GET", m_key };
    out.script(m_address, { m_key }, { m_token, ttl },
        QList<MonitorCapture::Words> { check, { "PEXPIRE", m_key, ttl } }.first(holds(server) ? 2 : 1));
    // Redisson's watchdog renews all locks of its process.
    const QByteArray second = m_settings.text("then");
    if (const ModelServer::Key* held = server.find(second); held && held->fields.contains(m_token))
        out.script(
            m_address, { second }, { m_token, ttl }, { { "hexists", second, m_token }, { "PEXPIRE", second, ttl } });
}

void ModelWorker::release(const ModelServer& server, MonitorCapture& out) const
{
    const QByteArray how = m_settings.text("release", "script");
    if (m_settings.has("writes"))
        out.command(m_address, { "SET", m_key, m_settings.text("writes"), "EX", "20" });
    if (how == "denied" || how == "check")
        out.release(m_address, m_key, m_token, false);
    if (how == "denied")
        out.command(m_address, { "!error", "ERR" });
    if (how == "script" && isRedisson())
        out.redissonUnlock(m_address, m_key, m_token, holds(server));
    else if (how == "script")
        out.release(m_address, m_key, m_token, holds(server) && !m_settings.has("writes"));
    if (how == "get-del")
        out.command(m_address, { "GET", m_key });
    if (how == "del" || (how == "get-del" && holds(server)))
        out.command(m_address, { "DEL", m_key });
}

void ModelWorker::pause(qint64 nowMs)
{
    m_step = Step::Start;
    m_renewMs = nowMs + never;
    m_nextMs = nowMs + m_settings.time("pause", never);
    if (m_nextMs > at("until"))
        m_nextMs = nowMs + never;
}

} // namespace lockscope::replay
