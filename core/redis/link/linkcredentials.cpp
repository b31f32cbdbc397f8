// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/linkcredentials.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "errors/diagnosis.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr Milliseconds credentialsRetryDelay { 1000 };
constexpr Milliseconds longestCredentialsSleep { 3'600'000 };

} // namespace

LinkCredentials::LinkCredentials(const ConnectionSpec& spec, Sender send, QObject* parent)
    : QObject(parent)
    , m_provider(spec.passwordProvider)
    , m_user(spec.user.toUtf8())
    , m_send(std::move(send))
    , m_timer(this)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_timer, this, &LinkCredentials::update);
    connect(m_provider.get(), &PasswordProvider::fetched, this, &LinkCredentials::update, Qt::QueuedConnection);
}

bool LinkCredentials::isRejection(const Error& error, bool isAuthReply)
{
    // Redis 5 and some managed services reject a password with a plain ERR.
    return error.serverCode == "WRONGPASS" || error.serverCode == "NOAUTH"
        || (isAuthReply && error.kind == ErrorKind::Server);
}

// Decided when the link opens: among links that start together, the result must not depend on which one is faster.
void LinkCredentials::linkOpened() { m_isRejectionTemporary = m_provider->state().wasAccepted; }

void LinkCredentials::linkReady()
{
    m_isReady = true;
    m_timer.start(0);
}

void LinkCredentials::linkDown()
{
    m_timer.stop();
    m_awaitedFetch = 0;
    m_isReady = m_isLoginWaiting = m_hasRetriedLogin = m_isReauthenticating = false;
}

Command LinkCredentials::authCommand()
{
    m_sent = m_provider->state().password;
    if (m_user.isEmpty())
        return { "AUTH", m_sent.reveal() };
    return { "AUTH", m_user, m_sent.reveal() };
}

void LinkCredentials::accepted()
{
    m_accepted = m_sent;
    m_isReauthenticating = false;
    m_isRejectionTemporary = true;
    m_provider->noteAccepted(std::exchange(m_wasRejected, false));
}

bool LinkCredentials::retryLogin()
{
    m_wasRejected = true;
    // Another connection may already have caused a fetch.
    if (m_provider->state().password == m_sent) {
        if (std::exchange(m_hasRetriedLogin, true))
            return false;
        m_awaitedFetch = m_provider->fetchAfterRejection();
    }
    m_isLoginWaiting = true;
    m_timer.start(0);
    return true;
}

void LinkCredentials::reauthenticationFailed(const Error& error)
{
    m_isReauthenticating = false;
    qCInfo(logRedis).noquote() << error.endpoint << "re-authentication failed:" << error.detail;
    if (!m_isReady || !isRejection(error, true))
        return;
    m_wasRejected = true;
    m_awaitedFetch = m_provider->fetchAfterRejection();
}

Error LinkCredentials::loginError(Error rejection) const
{
    if (const std::optional<Error> failure = m_provider->state().failure)
        rejection.detail += QStringLiteral("; ") + failure->detail;
    rejection.kind = m_isRejectionTemporary ? ErrorKind::Connect : ErrorKind::Authentication;
    rejection.trouble = Trouble::PasswordRejected;
    return rejection;
}

void LinkCredentials::update()
{
    const PasswordProvider::State state = m_provider->state();
    if (state.fetches < m_awaitedFetch)
        return;
    if (std::exchange(m_isLoginWaiting, false)) {
        m_send(authCommand());
        return;
    }
    if (!m_isReady)
        return;
    m_provider->refreshIfDue();
    const bool isOutdated = state.password != m_accepted;
    const SteadyTime now = steadyNow();
    if (isOutdated || state.refreshAt <= now)
        m_timer.start(credentialsRetryDelay);
    else if (state.refreshAt != SteadyTime::max())
        m_timer.start(std::min(std::chrono::ceil<Milliseconds>(state.refreshAt - now), longestCredentialsSleep));
    if (isOutdated && !std::exchange(m_isReauthenticating, true) && !m_send(authCommand()))
        m_isReauthenticating = false;
}

} // namespace lockscope
