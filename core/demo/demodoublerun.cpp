// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/demodoublerun.h"

#include <QPointer>
#include <QUuid>

namespace lockscope {

namespace {

constexpr char doubleRunKey[] = "lock:cron:monthlyReport";
constexpr Milliseconds doubleRunStep { 400 };

/// The steps of one run. The first comes after the window has started the demo's diagnosis.
enum DoubleRunStep : quint8 {
    FirstWorkerAcquires = 8,
    SecondWorkerArrives = 10,
    SecondWorkerAcquires = 16, // just after the TTL of 3 s
    FirstWorkerFinishes = 21,
    SecondWorkerFinishes = 24,
    DoubleRunPeriod = 150,
};

} // namespace

DemoDoubleRun::DemoDoubleRun(const std::function<QList<Connection*>(const QByteArray&)>& addClient, QObject* parent)
    : QObject(parent)
    , m_first(addClient("report-a"))
    , m_second(addClient("report-b"))
{
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &DemoDoubleRun::step);
}

void DemoDoubleRun::start() { m_timer.start(doubleRunStep); }

void DemoDoubleRun::step()
{
    const auto send = [](const QList<Connection*>& servers, const QByteArrayList& words) {
        for (Connection* server : servers)
            server->send(Command(words), [](const Result<ReplyView>&) {});
    };
    // On a busy machine, the first worker's lease can begin late, and so end late.
    const bool isSecondWaiting = m_steps % DoubleRunPeriod == SecondWorkerAcquires && !m_hasSecondAcquired;
    m_steps += isSecondWaiting ? 0 : 1;

    const int step = m_steps % DoubleRunPeriod;
    if (step == FirstWorkerAcquires) {
        m_hasSecondAcquired = false;
        m_secondToken = QUuid::createUuid().toByteArray(QUuid::Id128);
        send(m_first, { "SET", doubleRunKey, QUuid::createUuid().toByteArray(QUuid::Id128), "NX", "PX", "3000" });
    } else if (step >= SecondWorkerArrives && step <= SecondWorkerAcquires) {
        attemptAsSecondWorker();
    } else if (step == FirstWorkerFinishes || step == SecondWorkerFinishes) {
        send(step == FirstWorkerFinishes ? m_first : m_second, { "DEL", doubleRunKey });
    }
}

void DemoDoubleRun::attemptAsSecondWorker()
{
    const auto noteReply = [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (self && reply && reply->hasBytes())
            self->m_hasSecondAcquired = true;
    };
    for (Connection* server : m_second)
        server->send({ "SET", doubleRunKey, m_secondToken, "NX", "PX", "3000" }, noteReply);
}

} // namespace lockscope
