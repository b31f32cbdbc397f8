// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/quorumround.h"

#include "base/async/singleshot.h"

#include <QPointer>

#include <algorithm>
#include <ranges>

namespace lockscope {

QStringList nodeNames(const QList<Connection*>& masters)
{
    return masters | std::views::transform([](const Connection* master) { return master->spec().endpoint().text(); })
        | std::ranges::to<QStringList>();
}

QuorumRound::QuorumRound(QList<Connection*> masters, Question question, Handler handler, QObject* parent)
    : QObject(parent)
    , m_masters(std::move(masters))
    , m_question(std::move(question))
    , m_handler(std::move(handler))
    , m_answers(size_t(m_masters.size()))
    , m_answered(size_t(m_masters.size()), false)
{
}

void QuorumRound::start()
{
    m_awaited = m_answers.size() + 1; // one more until everybody was asked
    if (m_question.timeout > 0ms) {
        m_timer.setTimerType(Qt::PreciseTimer);
        setUpSingleShot(m_timer, this, &QuorumRound::conclude);
        m_timer.start(std::min<Milliseconds>(m_question.timeout, 24h));
    }
    const QPointer self(this);
    for (size_t i = 0; i < m_answers.size(); ++i) {
        m_question.ask(*m_masters.at(qsizetype(i)), [self, i](const Result<ReplyView>& reply) {
            if (self)
                self->onReply(i, reply);
        });
    }
    if (--m_awaited == 0)
        conclude();
}

void QuorumRound::onReply(size_t master, const Result<ReplyView>& reply)
{
    // Too late: it counts as a failure already.
    if (!m_handler)
        return;
    RoundAnswer& answer = m_answers[master];
    if (reply) {
        answer = m_question.judge(*reply);
    } else {
        answer.error = reply.error();
        answer.mayHaveRun = reply.error().kind == ErrorKind::OutcomeUnknown;
    }
    m_answered[master] = true;
    if (--m_awaited == 0)
        return conclude();
    const bool isDecided = answer.vote == NodeVote::Yes && ++m_yes == quorumOf(m_masters.size());
    if (isDecided && m_question.grace > 0ms && m_timer.remainingTimeAsDuration() > m_question.grace)
        m_timer.start(m_question.grace);
}

void QuorumRound::conclude()
{
    if (!m_handler)
        return;
    m_timer.stop();
    for (size_t i = 0; i < m_answers.size(); ++i) {
        if (m_answered[i])
            continue;
        m_answers[i].mayHaveRun = true;
        m_answers[i].error = makeError(ErrorKind::Timeout, {}, m_masters.at(qsizetype(i))->spec().endpoint().text());
    }
    deleteLater();
    Handler handler = std::move(m_handler);
    handler(std::move(m_answers));
}

} // namespace lockscope
