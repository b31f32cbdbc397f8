// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/accessrights.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"

#include <QJsonArray>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

const QString aclManual = sourceDir("/docs/access-rights.md");

/// The grants of the table "Optional permission".
AclWords optionalGrants()
{
    QByteArray table = fileContents(aclManual);
    table = table.mid(table.indexOf("| Optional permission"));
    AclWords grants;
    for (const QByteArrayList rows = table.left(table.indexOf("\n\n")).split('\n'); const QByteArray& row : rows) {
        if (row.startsWith("| `"))
            grants += row.split('`').value(1).replace("\\|", "|").split(' ');
    }
    return grants;
}

} // namespace

/// Every command of the CLI that docs/access-rights.md promises to an operator works under the rules of that page.
class AclActionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data();
    void init();
    void readsAndDiagnoses();
    void usesOwnLocks();
    void actsOnOtherLocks();
    void theBareRuleHasAnUndo();
    void restoresOneHolder();
    void aDeniedChannelListIsABlindSpot();

private:
    CliResult run(const QByteArray& line) { return m_cli->run(QString::fromUtf8(line).split(u' ')); }
    /// Empty if the command succeeds; otherwise its output.
    QByteArray failureOf(const QByteArray& line);
    /// The result of an action that must succeed.
    QJsonObject act(const QByteArray& options);
    QByteArray undo(const QJsonObject& result);

    std::unique_ptr<CliFixture> m_cli;
    QByteArray m_match;
};

void AclActionsTest::initTestCase_data()
{
    QTest::addColumn<bool>("everyKey");
    QTest::newRow("one pattern") << false;
    QTest::newRow("every key") << true;
}

void AclActionsTest::init()
{
    QFETCH_GLOBAL(const bool, everyKey);
    m_match = everyKey ? "" : " --match lock:*";
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->ask({ "CONFIG", "SET", "notify-keyspace-events", "Kg$hszlxe" });
    QCOMPARE(m_cli->ask(adapted(aclLines(aclManual).value(manager), 0, everyKey)), "OK"_ba);
    AclWords grants = optionalGrants() + libraryGrants(aclManual);
    for (const char* heading : { "Library permissions", "Preview and restore", "Doctor" })
        grants += grantsOf(aclLinesUnder(aclManual, heading).value(0));
    for (const QByteArray& grant : std::as_const(grants)) {
        if (everyKey && (grant.startsWith('~') || grant.startsWith('%')))
            continue;
        const QByteArray reply = m_cli->ask({ "ACL", "SETUSER", manager, grant });
        // Field TTLs exist since Redis 7.4.
        QVERIFY2(reply == "OK" || grant == "+hpexpire" || grant == "+hpttl", reply.constData());
    }
    m_cli->ask({ "ACL", "SETUSER", manager, "+client|no-touch" }); // fails before Redis 7.2
    m_cli->setEnvironment(
        u"LOCKSCOPE_URI"_s, m_cli->uri().replace(u"://"_s, u"://%1:CHANGE-ME@"_s.arg(QLatin1StringView(manager))));
    m_cli->ask({ "SET", "lock:job", "worker-3:4242", "PX", "600000" });
}

QByteArray AclActionsTest::failureOf(const QByteArray& line)
{
    const CliResult result = run(line);
    return result.status == 0 ? QByteArray() : QByteArray(line + ": " + result.out + result.err);
}

QJsonObject AclActionsTest::act(const QByteArray& options)
{
    const CliResult result = run("force-release --yes --reason test --json --watch-after 50ms " + options);
    if (result.status != 0)
        QTest::qFail(QByteArray(options + ": " + result.out + result.err).constData(), __FILE__, __LINE__);
    return result.json().value(u"results").toArray().at(0).toObject();
}

QByteArray AclActionsTest::undo(const QJsonObject& result)
{
    return failureOf("restore --yes --reason test " + QByteArray::number(result.value(u"audit_id").toInt()));
}

void AclActionsTest::readsAndDiagnoses()
{
    for (const char* command :
        { "list", "diagnose --yes --force --duration 2s", "trace --yes --force --duration 1s" }) {
        const CliResult result = run(command + m_match + " --json");
        const QByteArray output = result.out + result.err;
        QVERIFY2(result.json().value(u"complete").toBool() && !output.contains("permission"), output.constData());
    }
    for (const char* command : { "show lock:job", "wait lock:free", "doctor --match lock:* --json" })
        QVERIFY2(!run(command).err.contains("NOPERM") && run(command).status != 3, command);
}

void AclActionsTest::usesOwnLocks()
{
    for (const char* command :
        { "acquire lock:mine --token mine --reason test", "extend lock:mine --token mine --ttl 1m",
            "release lock:mine --token mine", "acquire lock:mine --fence -- true",
            "acquire lock:mine --family redisson -- true", "acquire lock:mine --family redisson-rwlock -- true" })
        QCOMPARE(failureOf(command), QByteArray());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:mine" }), "0"_ba);
}

void AclActionsTest::actsOnOtherLocks()
{
    const QByteArray job = "lock:job --expect-token worker-3:4242";
    const QJsonObject plan = run("force-release --dry-run --json " + job).json();
    QCOMPARE(plan.value(u"targets").toArray().at(0).toObject().value(u"outcome").toString(), u"would_release");
    QCOMPARE(undo(act(job)), QByteArray());
    QCOMPARE(undo(act(job + " --act shorten --ttl 5m")), QByteArray());
    const QByteArray ours = act(job + " --act take-over --ttl 5m").value(u"operator_token").toString().toUtf8();
    act("lock:job --act hand-back --ttl never --new-token worker-3:4242 --expect-token " + ours);
    QCOMPARE(undo(act(job + " --act add-ttl --ttl 5m")), QByteArray());

    BlockingClient holder(m_cli->server().socketPath());
    holder.run({ "CLIENT", "SETNAME", "worker-3:4242" });
    holder.run({ "SUBSCRIBE", "lockscope:please-release:lock:job" });
    const CliResult asked = run("ask lock:job --reason test");
    QVERIFY2(holder.run({ "PING" }).items.size() == 3, asked.err.constData());
    act(job + " --act kill-connection");
    QVERIFY(!m_cli->ask({ "CLIENT", "LIST" }).contains("worker-3:4242"));

    m_cli->ask({ "ACL", "SETUSER", manager, "-eval", "-evalsha" });
    act(job);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:job" }), "0"_ba);
}

void AclActionsTest::theBareRuleHasAnUndo()
{
    QFETCH_GLOBAL(const bool, everyKey);
    for (const QByteArray& denied : { ""_ba, "+exists"_ba, "+dump"_ba, "+restore"_ba }) {
        AclWords rule = adapted(aclLines(aclManual).value(manager), 0, everyKey);
        rule.removeAll(denied);
        QCOMPARE(m_cli->ask(rule), "OK"_ba);
        m_cli->ask({ "SET", "lock:job", "worker-3:4242", "PX", "600000" });

        const QByteArray failure = undo(act("lock:job --expect-token worker-3:4242"));
        QVERIFY2(failure.isEmpty() == denied.isEmpty(), QByteArray(denied + failure).constData());
    }
}

void AclActionsTest::restoresOneHolder()
{
    const QByteArray first = "web-1_4711_0f8fad5bd9cb469fa16570867728950e";
    const QByteArray second = "web-2_4712_7c9e6679742540de944be07fc1f90ae7";
    m_cli->ask({ "SADD", "lock:report.readers", first, second });
    m_cli->ask({ "PEXPIRE", "lock:report.readers", "600000" });
    const QJsonObject released = act("lock:report.readers --expect-token " + first);
    QCOMPARE(m_cli->ask({ "SMEMBERS", "lock:report.readers" }), second);
    QCOMPARE(undo(released), QByteArray());
    QCOMPARE(m_cli->ask({ "SCARD", "lock:report.readers" }), "2"_ba);
}

void AclActionsTest::aDeniedChannelListIsABlindSpot()
{
    m_cli->ask({ "ACL", "SETUSER", manager, "-pubsub|channels" });
    const CliResult result = run("diagnose --yes --force --duration 2s --json" + m_match);
    QVERIFY2(!result.json().value(u"complete").toBool(true) && result.out.contains("+pubsub|channels"),
        result.out.constData());
}

QTEST_GUILESS_MAIN(AclActionsTest)
#include "tst_aclactions.moc"
