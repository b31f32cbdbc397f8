// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/strategyclient.h"

#include "base/randomtoken.h"
#include "redis/link/linkoptions.h"

#include <QPointer>
#include <QTimer>

#include <map>

namespace lockscope {

namespace {

using StrategyLinks = std::vector<std::unique_ptr<Connection>>;

/// Longer than any stop of a schedule.
constexpr Milliseconds strategyLinkTimeout { 120'000 };

/// One attempt to acquire a lock, with the renewals and releases that follow it.
class CheckSession final : public QObject, public LockSession {
public:
    CheckSession(
        const Strategy& strategy, const StrategyLinks& links, const QByteArray& key, qint64 ttl, LockSharing sharing)
        : m_strategy(strategy)
        , m_links(links)
        , m_key(key)
        , m_fenceKey(key + ":fence")
        , m_queueKey(key + ":queue")
        , m_timeoutKey(key + ":gone")
        , m_ttlText(QByteArray::number(ttl))
        , m_permitsText(QByteArray::number(sharing.permits))
        , m_mode(sharing.mode)
    {
    }

    void perform(LockPhase phase, CheckClient::ReplyHandler handler)
    {
        m_handler = std::move(handler);
        begin(phase);
    }

    [[nodiscard]] const QByteArray& key() const override { return m_key; }
    [[nodiscard]] const QByteArray& fenceKey() const override { return m_fenceKey; }
    [[nodiscard]] const QByteArray& queueKey() const override { return m_queueKey; }
    [[nodiscard]] const QByteArray& timeoutKey() const override { return m_timeoutKey; }
    [[nodiscard]] const QByteArray& wakeChannel() const override { return m_key; }
    [[nodiscard]] const QByteArray& token() const override { return m_token; }
    [[nodiscard]] const QByteArray& ttlText() const override { return m_ttlText; }
    [[nodiscard]] qint64 ttl() const override { return m_ttlText.toLongLong(); }
    [[nodiscard]] const QByteArray& permitsText() const override { return m_permitsText; }
    [[nodiscard]] SectionMode mode() const override { return m_mode; }
    [[nodiscard]] int nodeCount() const override { return int(m_links.size()); }
    [[nodiscard]] qint64 clockMs() const override { return (steadyNow() - m_createdAt) / Milliseconds(1); }
    [[nodiscard]] qint64 acquireStartedMs() const override { return 0; }
    [[nodiscard]] Ballot& ballot(LockPhase /*phase*/) override { return m_ballot; }
    [[nodiscard]] int random(int /*bound*/) override { return 0; }

    void send(LockPhase phase, int node, int step, std::initializer_list<QByteArrayView> arguments) override
    {
        m_links[size_t(node)]->send(Command(arguments), receiver(phase, node, step));
    }
    void sendScript(LockPhase phase, int node, int step, const LuaScript& script,
        std::initializer_list<QByteArrayView> keysAndArguments, int keyCount) override
    {
        QByteArrayList words;
        for (const QByteArrayView word : keysAndArguments)
            words.append(word.toByteArray());
        runScript(
            *m_links[size_t(node)], script, words.first(keyCount), words.sliced(keyCount), receiver(phase, node, step));
    }
    void later(LockPhase phase, int step, Milliseconds delay) override
    {
        QTimer::singleShot(delay, this, [this, phase, step] { m_strategy.onTimer(phase, *this, step); });
    }
    void finish(LockPhase phase, const LockOutcome& outcome) override;

private:
    void begin(LockPhase phase) { m_strategy.begin(phase, *this); }
    [[nodiscard]] ReplyHandler receiver(LockPhase phase, int node, int step);

    const Strategy& m_strategy;
    const StrategyLinks& m_links;
    const QByteArray m_key;
    const QByteArray m_fenceKey;
    const QByteArray m_queueKey;
    const QByteArray m_timeoutKey;
    const QByteArray m_token = randomToken();
    const QByteArray m_ttlText;
    const QByteArray m_permitsText;
    const SectionMode m_mode;
    const SteadyTime m_createdAt = steadyNow();
    Ballot m_ballot;
    int m_finishedPhases = 0;
    std::optional<LockOutcome::Kind> m_failedAttempt; ///< while its remains are being removed
    CheckClient::ReplyHandler m_handler;
};

ReplyHandler CheckSession::receiver(LockPhase phase, int node, int step)
{
    return [self = QPointer(this), phase, node, step, asked = m_finishedPhases](const Result<ReplyView>& reply) {
        if (self && self->m_finishedPhases == asked)
            self->m_strategy.onAnswer(phase, *self, step, node, LockAnswer::of(reply, self->m_token));
    };
}

void CheckSession::finish(LockPhase phase, const LockOutcome& outcome)
{
    using Kind = LockOutcome::Kind;
    ++m_finishedPhases;

    // As in the load, a failed attempt gives back its votes and its place in the queue.
    const bool isQueued = m_strategy.facts().wake == WakeStyle::Named && outcome.kind == Kind::Refused;
    if (phase == LockPhase::Acquire && (outcome.mustRevoke || outcome.kind == Kind::Unknown || isQueued)) {
        m_failedAttempt = outcome.kind;
        return begin(LockPhase::Release);
    }

    const Kind kind = std::exchange(m_failedAttempt, std::nullopt).value_or(outcome.kind);
    AdapterReply reply;
    if (kind == Kind::Done || kind == Kind::Refused)
        reply.kind = kind == Kind::Done ? AdapterReply::Kind::Yes : AdapterReply::Kind::No;
    std::exchange(m_handler, {})(reply);
}

class StrategyCheckClient final : public CheckClient {
public:
    StrategyCheckClient(const AdapterSetup& setup, const Strategy& strategy)
        : CheckClient(setup)
        , m_strategy(strategy)
    {
    }

    void request(const AdapterRequest& request, LockSharing sharing, ReplyHandler handler) override
    {
        std::unique_ptr<CheckSession>& session = m_sessions[request.thread];
        if (request.phase == LockPhase::Acquire || !session) {
            const qint64 lease = ttl().count() / m_strategy.facts().ttlDivisor;
            session = std::make_unique<CheckSession>(m_strategy, m_links, request.key, lease, sharing);
        }
        session->perform(request.phase, std::move(handler));
    }
    [[nodiscard]] bool isBuiltIn() const override { return true; }

private:
    void launch(const AdapterSetup& setup) override;

    const Strategy& m_strategy;
    StrategyLinks m_links;
    std::map<int, std::unique_ptr<CheckSession>> m_sessions; ///< by thread; destroyed before the links fail them
};

void StrategyCheckClient::launch(const AdapterSetup& setup)
{
    ConnectionOptions options = linkOptions("lockscope-lab", strategyLinkTimeout);
    options.pulse = Milliseconds(0);
    options.backoffFirst = Milliseconds(10);
    options.backoffLimit = Milliseconds(50);

    for (const ConnectionSpec& server : setup.servers) {
        m_links.push_back(std::make_unique<Connection>(server, std::make_shared<const CommandGate>(false), options));
        connect(m_links.back().get(), &Connection::ready, this, [this] {
            if (std::ranges::all_of(m_links, &Connection::isReady))
                noteReady({});
        });
        connect(m_links.back().get(), &Connection::lost, this, [this](const Error& error) {
            if (!greeting())
                noteFailure(error);
        });
    }
    for (const auto& link : m_links)
        link->open();
}

} // namespace

std::unique_ptr<CheckClient> makeStrategyClient(const AdapterSetup& setup, const Strategy& strategy)
{
    return std::make_unique<StrategyCheckClient>(setup, strategy);
}

} // namespace lockscope
