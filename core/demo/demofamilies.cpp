// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/demofamilies.h"

#include <QDateTime>

namespace lockscope {

namespace {

constexpr auto checkout = "7f2c9a10-3b54-4c8e-9d17-52a0b1f4e6c3";
constexpr auto billing = "c41d7e88-90af-4a36-8f2b-1e6d5c3b7a90";
constexpr auto search = "1b9e0d64-5a7f-4f21-b3c8-6d2e8f0a4c75";

QByteArray threadOf(const char* program, int number) { return QByteArray(program) + ':' + QByteArray::number(number); }

QByteArray epochMs(Milliseconds ahead = 0ms)
{
    return QByteArray::number(QDateTime::currentMSecsSinceEpoch() + ahead.count());
}

} // namespace

DemoFamilies::DemoFamilies(Connection& connection, QObject* parent)
    : QObject(parent)
    , m_connection(connection)
{
    addReentrant();
    addReadWrite();
    addSemaphore();
}

void DemoFamilies::start()
{
    for (size_t play = 0; play < m_plays.size(); ++play)
        go(play);
}

void DemoFamilies::add(std::vector<Step> steps) { m_plays.push_back({ std::move(steps), 0 }); }

void DemoFamilies::go(size_t index)
{
    const Play& play = m_plays[index];
    QTimer::singleShot(play.steps[play.next].after, this, [this, index] {
        Play& current = m_plays[index];
        current.steps[current.next].act();
        if (m_begun < m_plays.size() && current.next == 0 && ++m_begun == m_plays.size())
            Q_EMIT acted();
        current.next = (current.next + 1) % current.steps.size();
        go(index);
    });
}

void DemoFamilies::send(const QList<QByteArray>& words)
{
    m_connection.send(Command(words), [](const Result<ReplyView>&) {});
}

// A fair Redisson lock: taken twice by one thread, renewed by its watchdog, three others stand in the queue.
void DemoFamilies::addReentrant()
{
    const QByteArray key = "lock:checkout:order-8812";
    const QByteArray queue = "redisson_lock_queue:{" + key + '}';
    const QByteArray deadlines = "redisson_lock_timeout:{" + key + '}';
    std::vector<Step> steps;
    steps.push_back(
        { 400ms, [=, this] {
             send({ "HSET", key, threadOf(checkout, 31), "2" });
             send({ "PEXPIRE", key, "30000" });
             for (const QByteArray& waiter : { threadOf(billing, 7), threadOf(search, 12), threadOf(billing, 9) }) {
                 send({ "RPUSH", queue, waiter });
                 send({ "ZADD", deadlines, epochMs(5min), waiter });
             }
         } });
    steps.push_back({ 2s, [=, this] { send({ "PEXPIRE", key, "30000" }); } });
    // A longer hold would count as blocking, and distract from the incident.
    steps.push_back({ 1500ms, [=, this] { send({ "DEL", key, queue, deadlines }); } });
    add(std::move(steps));
}

void DemoFamilies::addReadWrite()
{
    const QByteArray key = "lock:catalogue:prices";
    const QByteArray reader = threadOf(search, 4);
    const QByteArray other = threadOf(checkout, 18);
    add({ { 600ms,
              [=, this] {
                  send({ "HSET", key, "mode", "read", reader, "1", other, "1" });
                  send({ "PEXPIRE", key, "30000" });
                  for (const QByteArray& holder : { reader, other })
                      send({ "SET", '{' + key + "}:" + holder + ":rwlock_timeout:1", "1", "PX", "30000" });
              } },
        { 9s,
            [=, this] {
                send({ "HDEL", key, other });
                send({ "DEL", '{' + key + "}:" + other + ":rwlock_timeout:1" });
            } },
        { 7s,
            [=, this] {
                send({ "DEL", key, '{' + key + "}:" + reader + ":rwlock_timeout:1" });
                send({ "HSET", key, "mode", "write", threadOf(billing, 2) + ":write", "1" });
                send({ "PEXPIRE", key, "30000" });
            } },
        { 8s, [=, this] {
             send({ "DEL", key });
         } } });
}

// Three permits of redis-semaphore, which their holders renew.
void DemoFamilies::addSemaphore()
{
    const QByteArray key = "semaphore:thumbnails";
    const auto renew = [=, this] {
        QList<QByteArray> words { "ZADD", key };
        for (const char* holder : { checkout, billing, search })
            words << epochMs() << QByteArray(holder) + "_0";
        send(words);
        send({ "PEXPIRE", key, "10000" });
    };
    add({ { 800ms, renew }, { 3s, renew }, { 3s, renew }, { 3s, renew },
        { 2s, [=, this] {
             send({ "ZREM", key, QByteArray(billing) + "_0" });
         } } });
}

} // namespace lockscope
