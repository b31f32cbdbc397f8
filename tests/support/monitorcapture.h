// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/bytetext.h"

#include <QByteArrayList>

namespace lockscope {

/// Writes MONITOR output for tests, with the command sequences of common lock libraries.
class MonitorCapture {
public:
    using Words = QByteArrayList;

    [[nodiscard]] const QByteArray& text() const { return m_text; }
    [[nodiscard]] QByteArray take() { return std::exchange(m_text, {}); }
    [[nodiscard]] qint64 nowMs() const { return m_nowUs / 1000; }
    void wait(double ms) { m_nowUs += qint64(ms * 1000); }
    /// The database of the following commands.
    void select(int database) { m_database = database; }

    void command(const QByteArray& client, const Words& words)
    {
        m_nowUs += 2;
        m_text += QByteArray::number(m_nowUs / 1'000'000) + '.'
            + QByteArray::number(m_nowUs % 1'000'000).rightJustified(6, '0') + " [" + QByteArray::number(m_database)
            + ' ' + client + ']';
        for (const QByteArray& word : words)
            m_text += ' ' + redisCliQuoted(word).toUtf8();
        m_text += '\n';
    }
    /// The hash is the same for every script, because the analysis must not depend on it.
    void script(const QByteArray& client, const Words& keys, const Words& arguments, const QList<Words>& steps)
    {
        command(client, Words { "EVALSHA", QByteArray(40, 'a'), QByteArray::number(keys.size()) } + keys + arguments);
        for (const Words& step : steps)
            command("lua", step);
    }

    // String locks, as redsync and redis-py use them.
    void setNx(const QByteArray& client, const QByteArray& key, const QByteArray& token, int ttlMs = 8000)
    {
        command(client, { "set", key, token, "px", QByteArray::number(ttlMs), "nx" });
    }
    void release(const QByteArray& client, const QByteArray& key, const QByteArray& token, bool succeeds = true)
    {
        script(client, { key }, { token }, QList<Words> { { "GET", key }, { "DEL", key } }.first(succeeds ? 2 : 1));
    }
    void extend(const QByteArray& client, const QByteArray& key, const QByteArray& token, bool succeeds = true)
    {
        script(client, { key }, { token, "8000" },
            QList<Words> { { "GET", key }, { "PEXPIRE", key, "8000" } }.first(succeeds ? 2 : 1));
    }

    // Redisson's RLock.
    void redissonLock(
        const QByteArray& client, const QByteArray& key, const QByteArray& thread, bool succeeds, int ttlMs = 30'000)
    {
        const QByteArray ttl = QByteArray::number(ttlMs);
        const QList<Words> granted { { "exists", key }, { "hincrby", key, thread, "1" }, { "pexpire", key, ttl } };
        const QList<Words> refused { { "exists", key }, { "hexists", key, thread }, { "pttl", key } };
        script(client, { key }, { ttl, thread }, succeeds ? granted : refused);
    }
    void redissonRenew(const QByteArray& client, const QByteArray& key, const QByteArray& thread)
    {
        script(client, { key }, { "30000", thread }, { { "hexists", key, thread }, { "pexpire", key, "30000" } });
    }
    void redissonUnlock(const QByteArray& client, const QByteArray& key, const QByteArray& thread, bool succeeds = true)
    {
        const QByteArray latch = "redisson_unlock_latch:{" + key + "}:5f0c1d2e3a4b5c6d7e8f901234abcdef";
        const QList<Words> steps { { "get", latch }, { "hexists", key, thread }, { "hincrby", key, thread, "-1" },
            { "del", key }, { "PUBLISH", redissonChannel(key), "0" }, { "set", latch, "1", "px", "13500" } };
        script(client, { key, redissonChannel(key), latch }, { "0", "30000", thread, "PUBLISH", "13500" },
            succeeds ? steps : steps.first(2));
        command(client, { "DEL", latch });
    }
    [[nodiscard]] static QByteArray redissonChannel(const QByteArray& key)
    {
        return "redisson_lock__channel:{" + key + '}';
    }

private:
    QByteArray m_text = "OK\n";
    int m_database = 0;
    qint64 m_nowUs = 1'790'000'000'000'000;
};

} // namespace lockscope
