// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/lockprogram.h"
#include "support/testprograms.h"
#include "support/tracefixture.h"

using namespace lockscope;

namespace {

// Arguments: port, client name, the lock to hold, its TTL, and optionally a lock to wait for. Each program prints
// `held`, waits for a line, and then renews its lock while it polls for the other. With a TTL of 1 s, it works for too
// long instead, again and again.
constexpr const char* symfonyWorker = R"(
require '/usr/share/php/Symfony/Component/Lock/autoload.php';
[, $port, $name, $own, $ttl, $other] = $argv;
$redis = new Redis();
$redis->connect('127.0.0.1', (int) $port);
$redis->client('setname', $name);
$factory = new Symfony\Component\Lock\LockFactory(new Symfony\Component\Lock\Store\RedisStore($redis));
while ($ttl == 1) {
    $lock = $factory->createLock($own, 1, false);
    $lock->acquire(true);
    echo "held\n";
    usleep(1400000);
    $lock->release();
}
$lock = $factory->createLock($own, (int) $ttl, false);
$lock->acquire(true);
echo "held\n";
fgets(STDIN);
$wanted = $factory->createLock($other, (int) $ttl, false);
while (!$wanted->acquire()) {
    usleep(100000);
    $lock->refresh();
}
)";

constexpr const char* redisPyWorker = R"(
import contextlib, sys, time
import redis
port, name, own, ttl, other = sys.argv[1:]
client = redis.Redis(port=int(port), host='127.0.0.1', client_name=name)
while ttl == '1':
    with contextlib.suppress(redis.exceptions.LockNotOwnedError), client.lock(own, timeout=1):
        print('held', flush=True)
        time.sleep(1.4)
lock = client.lock(own, timeout=int(ttl))
lock.acquire()
print('held', flush=True)
sys.stdin.readline()
while not client.lock(other, timeout=int(ttl)).acquire(blocking_timeout=0.5):
    lock.reacquire()
)";

} // namespace

class TraceLibrariesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void findsDeadlockAndOverlap_data();
    void findsDeadlockAndOverlap();
};

void TraceLibrariesTest::findsDeadlockAndOverlap_data()
{
    QTest::addColumn<QString>("interpreter");
    QTest::addColumn<QStringList>("script");
    QTest::addColumn<QString>("probe");
    QTest::newRow("Symfony Lock") << QStringLiteral("/usr/bin/php")
                                  << QStringList { QStringLiteral("-r"), QString::fromLatin1(symfonyWorker) }
                                  << QStringLiteral(
                                         "require '/usr/share/php/Symfony/Component/Lock/autoload.php'; new Redis();");
    QTest::newRow("redis-py") << lockscope::testPython()
                              << QStringList { QStringLiteral("-c"), QString::fromLatin1(redisPyWorker) }
                              << QStringLiteral("import redis");
}

void TraceLibrariesTest::findsDeadlockAndOverlap()
{
    QFETCH(QString, interpreter);
    QFETCH(QStringList, script);
    QFETCH(QString, probe);
    if (QProcess::execute(interpreter, { script.first(), probe }) != 0)
        QSKIP(qPrintable(QStringLiteral("%1 is not installed").arg(QLatin1StringView(QTest::currentDataTag()))));
    TraceFixture fixture(cliPath());
    const auto arguments = [&](const char* line) {
        return script + QStringList(QString::number(fixture.server->port())) + QString::fromLatin1(line).split(u' ');
    };
    LockProgram billing(interpreter, arguments("billing invoices 300 ledger"));
    LockProgram books(interpreter, arguments("books ledger 300 invoices"));
    for (LockProgram* worker : { &billing, &books })
        QVERIFY2(worker->says("held"), worker->faults().constData());
    billing.goOn();
    books.goOn();
    LockProgram slow(interpreter, arguments("slow-1 payout 1 none"));
    const LockProgram rival(interpreter, arguments("slow-2 payout 1 none"));
    QVERIFY2(slow.says("held"), slow.faults().constData());

    const CliResult result = fixture.trace(QStringLiteral("--duration 5s --fail-on-findings"));
    QVERIFY2(result.status == 5, QByteArray(result.out + result.err).constData());
    QCOMPARE(tracedParties(result, "invoices", u"name"), u"billing<books");
    QCOMPARE(tracedParties(result, "ledger", u"name"), u"books<billing");
    QCOMPARE(tracedEntry(result, "findings", "kind", "deadlock")[u"clients"].toArray().size(), 2);
    const QJsonObject overlap = tracedEntry(result, "findings", "kind", "work_outlasts_ttl");
    QCOMPARE(overlap[u"keys"].toArray(), QJsonArray { QStringLiteral("payout") });
    QVERIFY(overlap[u"evidence"].toString().contains(u"slow-"));
    for (const char* kind : { "foreign_release", "non_atomic_acquire", "non_atomic_release", "busy_retry" })
        QVERIFY2(tracedEntry(result, "findings", "kind", kind).isEmpty(), result.out.constData());
}

QTEST_GUILESS_MAIN(TraceLibrariesTest)
#include "tst_tracelibraries.moc"
