// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/strategies/strategies.h"

#include <QTest>

#include <algorithm>

namespace lockscope {

/// A client of three masters that notes how a phase has ended.
class BallotSession final : public LockSession {
public:
    std::optional<LockOutcome::Kind> ended;

    [[nodiscard]] const QByteArray& key() const override { return m_text; }
    [[nodiscard]] const QByteArray& fenceKey() const override { return m_text; }
    [[nodiscard]] const QByteArray& queueKey() const override { return m_text; }
    [[nodiscard]] const QByteArray& timeoutKey() const override { return m_text; }
    [[nodiscard]] const QByteArray& wakeChannel() const override { return m_text; }
    [[nodiscard]] const QByteArray& token() const override { return m_text; }
    [[nodiscard]] const QByteArray& ttlText() const override { return m_text; }
    [[nodiscard]] qint64 ttl() const override { return 10'000; }
    [[nodiscard]] const QByteArray& permitsText() const override { return m_text; }
    [[nodiscard]] SectionMode mode() const override { return {}; }
    [[nodiscard]] int nodeCount() const override { return 3; }
    [[nodiscard]] qint64 clockMs() const override { return 0; }
    [[nodiscard]] qint64 acquireStartedMs() const override { return 0; }
    [[nodiscard]] Ballot& ballot(LockPhase /*phase*/) override { return m_ballot; }
    [[nodiscard]] int random(int /*bound*/) override { return 0; }
    void send(LockPhase, int, int, std::initializer_list<QByteArrayView>) override { }
    void sendScript(LockPhase, int, int, const LuaScript&, std::initializer_list<QByteArrayView>, int) override { }
    void later(LockPhase, int, Milliseconds) override { }
    void finish(LockPhase /*phase*/, const LockOutcome& outcome) override { ended = outcome.kind; }

private:
    const QByteArray m_text = "x";
    Ballot m_ballot;
};

class RedlockStrategyTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aReleaseIsJudgedByAllAnswers_data();
    void aReleaseIsJudgedByAllAnswers();
};

namespace {

LockAnswer deleted(int keys)
{
    LockAnswer answer;
    answer.kind = LockAnswer::Kind::Integer;
    answer.integer = keys;
    return answer;
}

LockAnswer failed(ErrorKind why)
{
    LockAnswer answer;
    answer.kind = LockAnswer::Kind::Failed;
    answer.error = why;
    return answer;
}

} // namespace

void RedlockStrategyTest::aReleaseIsJudgedByAllAnswers_data()
{
    using Answers = QList<LockAnswer>;
    QTest::addColumn<Answers>("answers");
    QTest::addColumn<int>("kind");
    const auto row = [](const char* name, const Answers& answers, LockOutcome::Kind kind) {
        QTest::newRow(name) << answers << int(kind);
    };
    const LockAnswer away = failed(ErrorKind::ConnectionLost);
    const LockAnswer lost = failed(ErrorKind::OutcomeUnknown);
    row("everywhere", { deleted(1), deleted(1), deleted(1) }, LockOutcome::Kind::Done);
    row("won by two", { deleted(1), deleted(1), deleted(0) }, LockOutcome::Kind::Done);
    row("one is away", { deleted(1), deleted(1), away }, LockOutcome::Kind::Done);
    // Won by two, of which one has died since: it was ours.
    row("a voter is away", { deleted(1), deleted(0), away }, LockOutcome::Kind::Unknown);
    row("a voter's answer is lost", { deleted(1), deleted(0), lost }, LockOutcome::Kind::Unknown);
    row("another's", { deleted(0), deleted(0), away }, LockOutcome::Kind::Refused);
    row("nobody's", { deleted(0), deleted(0), deleted(0) }, LockOutcome::Kind::Refused);
}

void RedlockStrategyTest::aReleaseIsJudgedByAllAnswers()
{
    QFETCH(QList<LockAnswer>, answers);
    QFETCH(int, kind);
    const std::unique_ptr<Strategy> strategy = makeRedlockStrategy();
    std::vector<int> order { 0, 1, 2 };
    do {
        BallotSession session;
        strategy->begin(LockPhase::Release, session);
        for (const int node : order) {
            QVERIFY(!session.ended);
            strategy->onAnswer(LockPhase::Release, session, 0, node, answers[node]);
        }
        QVERIFY(session.ended);
        QCOMPARE(int(*session.ended), kind);
    } while (std::next_permutation(order.begin(), order.end()));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::RedlockStrategyTest)
#include "tst_redlockstrategy.moc"
