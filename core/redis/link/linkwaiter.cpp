// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/linkwaiter.h"

#include "base/async/singleshot.h"
#include "errors/diagnosis.h"

#include <algorithm>

namespace lockscope {

namespace {

// Until an attempt has failed there is nothing else to say than that nobody answered.
Error notReached(const Connection& connection)
{
    const Error error = connection.lastError();
    if (error.kind != ErrorKind::Internal)
        return error;
    const ConnectionSpec& spec = connection.spec();
    Error silence = makeError(ErrorKind::Timeout, {}, spec.endpoint().text());
    // An address inside a private network drops packets. A longer timeout would not help.
    if (connection.state() == Connection::State::Connecting && !spec.toldBy.isEmpty()
        && spec.endpoint().via.isEmpty()) {
        silence.trouble = Trouble::ToldOutOfReach;
        silence.elsewhere = spec.toldBy;
    }
    return silence;
}

} // namespace

LinkWaiter::LinkWaiter(Connection& connection, Milliseconds patience, Until until, Callback callback, QObject* parent)
    : QObject(parent)
    , m_callback(std::move(callback))
{
    setUpSingleShot(m_patience, this, [this, &connection] { finish(fail(notReached(connection))); });
    // A TTL of months is longer than a timer can be; by then nobody waits for this any more.
    m_patience.start(std::min<Milliseconds>(patience, std::chrono::hours(24)));
    connect(&connection, &Connection::ready, this, [this] { finish({}); });
    connect(&connection, &Connection::lost, this, [this, until](const Error& error) {
        if (until == Until::FirstFailure || (until == Until::Refusal && isFinal(error)))
            finish(fail(error));
    });
    connect(&connection, &Connection::stateChanged, this, [this](Connection::State state) {
        if (state == Connection::State::Closed)
            finish(fail(ErrorKind::ConnectionLost));
    });
    // A lost answer is reported while its link goes down: only the next turn knows whether the link survived.
    QTimer::singleShot(0, this, [this, &connection] {
        if (connection.isReady())
            finish({});
        else if (connection.state() == Connection::State::Closed)
            finish(fail(ErrorKind::ConnectionLost));
    });
}

LinkWaiter::~LinkWaiter()
{
    if (m_callback)
        m_callback(fail(ErrorKind::Cancelled));
}

void LinkWaiter::finish(const Status& link)
{
    if (!m_callback)
        return;
    m_patience.stop();
    Callback callback = std::move(m_callback);
    deleteLater();
    callback(link);
}

} // namespace lockscope
