// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/await.h"
#include "support/commandproxy.h"
#include "support/deploymentfixture.h"
#include "support/testsupport.h"

#include <QTest>

namespace lockscope {

/// Counting the subscribers of a channel on a real server.
class SubscriberCountsTest final : public QObject, protected DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void aRefusedCountIsNotRepeated();
    void aPatternSubscriberMayReceiveARequest();

private:
    [[nodiscard]] std::unique_ptr<LiveDeployment> open(const ConnectionSpec& spec)
    {
        DeploymentOptions options;
        options.specs = { spec };
        options.watchLocks = false;
        return start(options);
    }
};

void SubscriberCountsTest::aRefusedCountIsNotRepeated()
{
    ask({ "HSET", "lock:a", "0b6f5c1e-8d47-4a39-b2c5-71e9d3a4f608:1", "1" });
    CommandProxy redis6({ m_server->socketPath() });
    redis6.refuse("PUBSUB SHARDNUMSUB",
        "ERR Unknown subcommand or wrong number of arguments for 'SHARDNUMSUB'. Try PUBSUB HELP.");

    const auto deployment = open(redis6.spec());
    for (int i = 0; i < 3; ++i) {
        const Result<LockInspection> seen = await(deployment->inspect({ "lock:a" }));
        VERIFY_RESULT(seen);
        QCOMPARE(seen->waiters, 0);
    }
    QCOMPARE(redis6.seen("PUBSUB SHARDNUMSUB"), 1);
}

void SubscriberCountsTest::aPatternSubscriberMayReceiveARequest()
{
    const auto deployment = open(m_server->spec());
    const auto textOf = [&deployment](bool onlyCount) {
        const Result<AskReport> report = await(deployment->askHolder({ "lock:a", {}, {}, onlyCount }));
        return report ? listenersText(*report) : QString();
    };

    BlockingClient own(m_server->socketPath());
    own.run({ "CLIENT", "SETNAME", "lockscope-events" });
    own.run({ "PSUBSCRIBE", "__keyspace@0__:*" });
    QVERIFY(textOf(true).startsWith(u"No client is subscribed"));

    BlockingClient holder(m_server->socketPath());
    holder.run({ "PSUBSCRIBE", "lockscope:please-release:*" });
    QVERIFY(textOf(true).contains(u"the count is incomplete"));
    QVERIFY(textOf(false).contains(u"lock:a: 1."));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::SubscriberCountsTest)
#include "tst_subscribercounts.moc"
