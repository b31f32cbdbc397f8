// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/democlient.h"

#include "base/async/singleshot.h"
#include "base/randomtoken.h"
#include "families/model/lockscripts.h"

#include <QDateTime>
#include <QPointer>
#include <QRandomGenerator>
#include <QUuid>

namespace lockscope {

namespace {

Milliseconds varied(Milliseconds around)
{
    const int half = int(around.count() / 2);
    return around - Milliseconds(half) + Milliseconds(QRandomGenerator::global()->bounded(2 * half + 1));
}

} // namespace

QByteArray DemoRole::newToken() const
{
    const QByteArray pid = QByteArray::number(1000 + qChecksum(worker) % 31000);
    switch (token) {
    case Token::Uuid:
        return QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
    case Token::Base64:
        return QByteArray::fromHex(randomToken()).left(16).toBase64();
    case Token::Hex:
        return randomToken();
    case Token::WorkerName:
        return worker + ':' + pid + ':' + QByteArray::number(QDateTime::currentMSecsSinceEpoch());
    case Token::HostAndPid:
        break;
    }
    return worker + '@' + pid + '-' + QByteArray::number(QRandomGenerator::global()->generate(), 16);
}

// The first slowdown comes early, and the last two minutes always contain one afterwards.
Milliseconds DemoRole::holdAt(SteadyTime::duration elapsed) const
{
    const auto phase = elapsed % 100s;
    return slowHold > 0ms && phase >= 20s && phase < 35s ? slowHold : hold;
}

DemoClient::DemoClient(QList<Connection*> servers, DemoRole role, QObject* parent)
    : QObject(parent)
    , m_servers(std::move(servers))
    , m_role(std::move(role))
{
    setUpSingleShot(m_next, this, [this] {
        if (m_state == State::Holding)
            leave();
        else
            arrive();
    });
    connect(&m_renewal, &QTimer::timeout, this, &DemoClient::renew);
}

void DemoClient::start() { m_next.start(varied(100ms)); }

void DemoClient::askAll(
    const std::function<void(Connection&, std::function<void(bool)>)>& ask, std::function<void(int)> done)
{
    struct Poll {
        int yes = 0;
        qsizetype open = 0;
        std::function<void(int)> done;
    };
    const auto poll = std::make_shared<Poll>(Poll { 0, m_servers.size(), std::move(done) });
    for (Connection* server : m_servers) {
        ask(*server, [poll](bool yes) {
            poll->yes += yes ? 1 : 0;
            if (--poll->open == 0)
                poll->done(poll->yes);
        });
    }
}

void DemoClient::arrive()
{
    const bool repeatsToken = m_state == State::Waiting && m_role.retry > 0ms;
    m_state = State::Waiting;
    if (!repeatsToken)
        m_token = m_role.newToken();
    QList<QByteArray> set { "SET", m_role.key, m_token, "NX" };
    if (m_role.ttl > 0ms)
        set << "PX" << QByteArray::number(m_role.ttl.count());
    const Command command(set);
    askAll(
        [command](Connection& server, std::function<void(bool)> answer) {
            server.send(command, [answer = std::move(answer)](const Result<ReplyView>& reply) {
                answer(reply && reply->kind() == ReplyKind::Status);
            });
        },
        [self = QPointer(this)](int yes) {
            if (self)
                self->onAnswer(yes >= self->quorum());
        });
}

void DemoClient::onAnswer(bool taken)
{
    Q_EMIT answered();
    if (!taken) {
        if (m_servers.size() > 1)
            releaseEverywhere();
        return m_next.start(m_role.retry > 0ms ? m_role.retry : varied(300ms));
    }
    m_state = State::Holding;
    m_next.start(varied(m_role.holdAt(steadyNow() - m_created)));
    if (m_role.renews)
        m_renewal.start(m_role.ttl / 3);
}

void DemoClient::renew()
{
    askAll(
        [this](Connection& server, std::function<void(bool)> answer) {
            runScript(server, extendScript(), { m_role.key }, { m_token, QByteArray::number(m_role.ttl.count()) },
                [answer = std::move(answer)](
                    const Result<ReplyView>& reply) { answer(reply && reply->toInteger() == 1); });
        },
        [self = QPointer(this), token = m_token](int yes) {
            if (self && self->m_token == token && yes < self->quorum())
                self->goAway();
        });
}

void DemoClient::releaseEverywhere()
{
    for (Connection* server : m_servers)
        runScript(*server, releaseScript(), { m_role.key }, { m_token }, [](const Result<ReplyView>&) {});
}

void DemoClient::leave()
{
    releaseEverywhere();
    goAway();
}

void DemoClient::goAway()
{
    m_renewal.stop();
    m_state = State::Away;
    const bool rests = m_role.rest > 0ms && steadyNow() - m_shiftStart >= m_role.shift;
    if (rests)
        m_shiftStart = steadyNow() + m_role.rest;
    m_next.start(rests ? m_role.rest : varied(m_role.pause));
}

} // namespace lockscope
