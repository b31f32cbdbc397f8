// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/commandpasswordprovider.h"
#include "connections/givenpassword.h"
#include "errors/diagnosis.h"
#include "redis/link/passwordprovider.h"
#include "redis/link/subscriber.h"
#include "support/connectionsupport.h"
#include "support/rotatingpassword.h"
#include "support/testsupport.h"

#include <QSignalSpy>

using namespace lockscope;
using namespace std::chrono_literals;

class PasswordRotationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void oneRunServesAllConnections();
    void openConnectionReauthenticates();
    void subscriberLosesNoMessage_data();
    void subscriberLosesNoMessage();
    void subscriberReconnectsIfUnsubscribeIsForbidden();
    void rejectedRefreshKeepsTheConnection();
    void failingCommandIsRetriedWithBackoff();
    void wrongPasswordAtStartIsFinal();
    void hangingCommandTimesOut();
    void refreshIntervalIsValidated();

private:
    [[nodiscard]] ConnectionSpec rotatingSpec(Milliseconds refresh) const;
    [[nodiscard]] int successfulAuths() const;

    static constexpr int patience = leastPatienceMs;
    std::unique_ptr<GroupFixture> m_servers;
    std::unique_ptr<RotatingPassword> m_password;
};

void PasswordRotationTest::init()
{
    m_servers = std::make_unique<GroupFixture>(1);
    m_password = std::make_unique<RotatingPassword>(*m_servers);
}

ConnectionSpec PasswordRotationTest::rotatingSpec(Milliseconds refresh) const
{
    QList<ConnectionSpec> specs { m_servers->server(0).spec() };
    specs.first().user = QStringLiteral("app");
    if (!applyPasswordCommand(specs, passwordCommandOfText(m_password->commandText()), refresh))
        qFatal("the password command failed");
    return specs.constFirst();
}

int PasswordRotationTest::successfulAuths() const
{
    static const QRegularExpression line(QStringLiteral("cmdstat_auth:calls=(\\d+).*failed_calls=(\\d+)"));
    const auto match = line.match(QString::fromLatin1(m_servers->run(0, { "INFO", "commandstats" }).text));
    return match.captured(1).toInt() - match.captured(2).toInt();
}

void PasswordRotationTest::oneRunServesAllConnections()
{
    const ConnectionSpec spec = rotatingSpec(0ms);
    std::vector<std::unique_ptr<Connection>> connections;
    for (int i = 0; i < 8; ++i) {
        connections.push_back(std::make_unique<Connection>(spec, openGate()));
        connections.back()->open();
    }
    const auto haveReconnected = [&connections](quint64 times) {
        return std::ranges::all_of(
            connections, [times](const auto& one) { return one->isReady() && one->traffic().reconnects == times; });
    };
    QTRY_VERIFY_WITH_TIMEOUT(haveReconnected(0), patience);
    for (quint64 rotation = 1; rotation <= 3; ++rotation) {
        m_password->rotate();
        m_password->disconnectClients();
        QTRY_VERIFY_WITH_TIMEOUT(haveReconnected(rotation), patience);
        QCOMPARE(m_password->runs(), qsizetype(rotation + 1));
    }
}

void PasswordRotationTest::openConnectionReauthenticates()
{
    Connection connection(rotatingSpec(100ms), openGate(true));
    const QSignalSpy lost(&connection, &Connection::lost);
    connection.open();
    QTRY_VERIFY_WITH_TIMEOUT(m_password->runs() >= 3, patience);
    QCOMPARE(successfulAuths(), 1); // an unchanged password is not sent again
    m_password->rotate();
    QTRY_COMPARE_WITH_TIMEOUT(successfulAuths(), 2, patience);
    QVERIFY(connection.isReady());
    QVERIFY(lost.isEmpty());
}

void PasswordRotationTest::subscriberLosesNoMessage_data()
{
    QTest::addColumn<bool>("isTracking");
    QTest::newRow("keyspace notifications") << false;
    QTest::newRow("client tracking") << true;
}

void PasswordRotationTest::subscriberLosesNoMessage()
{
    QFETCH(bool, isTracking);
    Subscriber subscriber(rotatingSpec(50ms), openGate(true));
    const QSignalSpy subscribed(&subscriber, &Subscriber::subscribed);
    const QSignalSpy lost(&subscriber, &Subscriber::lost);
    int received = 0;
    subscriber.setMessageHandler([&received](const PubSubMessage& message) {
        received += message.body.isArray() ? int(message.body.size()) : 1;
    });
    if (isTracking)
        subscriber.openTracking({});
    else
        subscriber.open({ "__keyspace@0__:*" }, { "other" });
    QTRY_VERIFY_WITH_TIMEOUT(subscriber.isSubscribed(), patience);
    int written = 0;
    for (int auths = 2; auths <= 5; ++auths) {
        m_password->rotate();
        const auto writeUntilAuth = [&] {
            m_servers->run(0, { "SET", "key:" + QByteArray::number(++written), "1" });
            return successfulAuths() >= auths;
        };
        QVERIFY(QTest::qWaitFor(writeUntilAuth, patience));
    }
    m_servers->run(0, { "SET", "last", "1" });
    QTRY_COMPARE_WITH_TIMEOUT(received, written + 1, patience);
    QCOMPARE(subscribed.size(), 1);
    QVERIFY(lost.isEmpty());
}

void PasswordRotationTest::subscriberReconnectsIfUnsubscribeIsForbidden()
{
    Subscriber subscriber(rotatingSpec(50ms), openGate(true));
    const QSignalSpy subscribed(&subscriber, &Subscriber::subscribed);
    subscriber.open({}, { "channel" });
    QTRY_VERIFY_WITH_TIMEOUT(subscriber.isSubscribed(), patience);
    m_servers->run(0, { "ACL", "SETUSER", "app", "-unsubscribe", ">second" });
    m_password->setOutput("second");
    QTRY_COMPARE_WITH_TIMEOUT(subscribed.size(), 2, patience);
    QCOMPARE(subscriber.lastError().kind, ErrorKind::ConnectionLost);
    QCOMPARE(successfulAuths(), 2);
}

void PasswordRotationTest::rejectedRefreshKeepsTheConnection()
{
    const ConnectionSpec spec = rotatingSpec(50ms);
    Connection connection(spec, openGate());
    Subscriber subscriber(spec, openGate());
    const QSignalSpy connectionLost(&connection, &Connection::lost);
    const QSignalSpy subscriberLost(&subscriber, &Subscriber::lost);
    connection.open();
    subscriber.open({}, { "channel" });
    QTRY_VERIFY_WITH_TIMEOUT(connection.isReady() && subscriber.isSubscribed(), patience);
    m_password->setOutput("not-valid-yet");
    QTRY_VERIFY_WITH_TIMEOUT(!m_servers->run(0, { "ACL", "LOG" }).items.isEmpty(), patience);
    m_servers->run(0, { "ACL", "SETUSER", "app", ">not-valid-yet" });
    QTRY_COMPARE_WITH_TIMEOUT(successfulAuths(), 4, patience);
    QVERIFY(connectionLost.isEmpty() && subscriberLost.isEmpty());
    QCOMPARE(m_servers->run(0, { "PUBLISH", "channel", "x" }).number, 1);
}

void PasswordRotationTest::failingCommandIsRetriedWithBackoff()
{
    Connection connection(rotatingSpec(0ms), openGate(), impatient());
    connection.open();
    QTRY_VERIFY_WITH_TIMEOUT(connection.isReady(), patience);
    m_password->rotate();
    m_password->setOutput({});
    const SteadyTime start = steadyNow();
    m_password->disconnectClients();
    QTRY_VERIFY_WITH_TIMEOUT(m_password->runs() >= 4, patience);
    QVERIFY(steadyNow() - start >= 700ms); // delays of 0, 250 and 500 ms
    QTRY_COMPARE_WITH_TIMEOUT(troubleOf(connection.lastError()), Trouble::PasswordRejected, patience);
    QVERIFY(!isFinal(connection.lastError()));
    QVERIFY(connection.lastError().detail.contains(QLatin1StringView("password command")));
    QVERIFY(!connection.lastError().detail.contains(QLatin1StringView("token-")));
    m_password->setOutput(m_password->token());
    QTRY_VERIFY_WITH_TIMEOUT(connection.isReady(), patience);
}

void PasswordRotationTest::wrongPasswordAtStartIsFinal()
{
    m_password->setOutput("wrong");
    Connection connection(rotatingSpec(0ms), openGate(), once());
    connection.open();
    QTRY_COMPARE_WITH_TIMEOUT(connection.state(), Connection::State::Closed, patience);
    QCOMPARE(connection.lastError().kind, ErrorKind::Authentication);
    QCOMPARE(connection.lastError().serverCode, QByteArray("WRONGPASS"));
}

void PasswordRotationTest::hangingCommandTimesOut()
{
    const auto hanging
        = makeCommandPasswordProvider({ QStringLiteral("sleep"), QStringLiteral("600") }, Secret("old"), 0ms, 100ms);
    QCOMPARE(hanging->fetchAfterRejection(), 1U);
    QTRY_COMPARE_WITH_TIMEOUT(hanging->state().fetches, 1U, patience);
    QCOMPARE(hanging->state().failure.value_or(Error()).kind, ErrorKind::Timeout);
    QCOMPARE(hanging->state().password, Secret("old"));

    const auto missing = makeCommandPasswordProvider({ QStringLiteral("/nonexistent/program") }, Secret("old"), 0ms);
    missing->fetchAfterRejection();
    QTRY_COMPARE_WITH_TIMEOUT(missing->state().failure.value_or(Error()).kind, ErrorKind::Authentication, patience);
}

void PasswordRotationTest::refreshIntervalIsValidated()
{
    for (const Milliseconds interval : { 0ms, 1500ms, 90'000ms, 240'000ms })
        QCOMPARE(parsePasswordRefresh(passwordRefreshText(interval)).value_or(-1ms), interval);
    for (const char* text : { "", "soon", "-1s", "10ms", "2d" })
        QVERIFY2(!parsePasswordRefresh(QString::fromLatin1(text)), text);
}

QTEST_GUILESS_MAIN(PasswordRotationTest)
#include "tst_passwordrotation.moc"
