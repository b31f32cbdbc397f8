// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/evidencejson.h"
#include "connections/podnames.h"
#include "support/assessedlocks.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* podHolderToken = "7f9c2ba4e88f827d616045507605853e";

/// A running application at the address of the holder in AssessedLocks.
KubePod podAtHolder(const QString& name, const QString& space = u"shop"_s)
{
    KubePod pod;
    pod.name = name;
    pod.space = space;
    pod.addresses = QStringList { u"10.0.3.7"_s };
    pod.isRunning = true;
    return pod;
}

void traceHolder(AssessedLocks& locks)
{
    locks.put("lock:a", podHolderToken, 600'000);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:a", 20'000, 2), "", 9000) }));
}

} // namespace

class HolderPodsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDeletedPodIsGone();
    void onlyAnApplicationHoldsLocks_data();
    void onlyAnApplicationHoldsLocks();
    void theNextCommandKnowsThePod_data();
    void theNextCommandKnowsThePod();
    void aYoungerPodIsNotTheHolder();
};

void HolderPodsTest::aDeletedPodIsGone()
{
    AssessedLocks locks;
    traceHolder(locks);
    PodHistory history(u"shop"_s);
    locks.ledger.applyNames(history.update({ podAtHolder(u"billing-7d9f"_s) }, true));
    QVERIFY(holderName(locks.shown("lock:a")).startsWith(u"billing-7d9f (10.0.3.7:"));
    QCOMPARE(locks.summary("lock:a"), u"blocking/alive/2");
    locks.ledger.applyNames(history.update({}, true));
    QCOMPARE(locks.summary("lock:a"), u"abandoned/gone/2");
}

void HolderPodsTest::onlyAnApplicationHoldsLocks_data()
{
    QTest::addColumn<QByteArray>("spec");
    QTest::addColumn<bool>("isHolder");
    const auto row = [](const char* name, const QByteArray& containers, bool isHolder) {
        QTest::newRow(name) << QByteArray(R"("containers":[)" + containers + ']') << isHolder;
    };
    row("web application", R"({"image":"shop/api:3","ports":[{"name":"http","containerPort":8080}]})", true);
    row("with a sidecar", R"({"image":"shop/api:3"},{"image":"istio/proxyv2:1.22"})", true);
    row("Redis port", R"({"image":"shop/gateway","ports":[{"containerPort":6379}]})", false);
    row("named port", R"({"image":"shop/gateway","ports":[{"name":"tcp-redis","containerPort":7000}]})", false);
    row("only a proxy", R"({"image":"example.org:5000/haproxy:2.9"},{"image":"haproxy-exporter"})", false);
    QTest::newRow("node") << QByteArray(R"("hostNetwork":true)") << false;
}

void HolderPodsTest::onlyAnApplicationHoldsLocks()
{
    QFETCH(QByteArray, spec);
    QFETCH(bool, isHolder);
    const Result<KubeInventory> listed = parseKubeInventory(R"({"items":[{"kind":"Pod","metadata":{"name":"one"},
        "status":{"phase":"Running","podIP":"10.0.3.7"},"spec":{)"
        + spec + "}}]}");
    QCOMPARE(listed.value().pods.size(), 1);
    AssessedLocks locks;
    traceHolder(locks);
    PodHistory history(u"shop"_s);
    const HostNames names = history.update(listed->pods, true);
    QCOMPARE(names.nameOf("10.0.3.7:1").isEmpty(), !isHolder);
    locks.ledger.applyNames(names);
    QCOMPARE(holderName(locks.shown("lock:a")).startsWith(u"one"), isHolder);
    locks.ledger.applyNames(history.update({}, true));
    QCOMPARE(locks.verdict("lock:a").liveness == Liveness::Gone, isHolder);
}

void HolderPodsTest::theNextCommandKnowsThePod_data()
{
    QTest::addColumn<QString>("successor");
    QTest::addColumn<QString>("uid");
    QTest::addColumn<QString>("context");
    QTest::addColumn<bool>("isClusterWide");
    QTest::addColumn<bool>("isGone");
    QTest::newRow("still running") << u"billing-0"_s << u"1"_s << u"prod"_s << true << false;
    QTest::newRow("deleted") << QString() << QString() << u"prod"_s << true << true;
    QTest::newRow("address reused") << u"checkout-1"_s << u"2"_s << u"prod"_s << true << true;
    QTest::newRow("recreated") << u"billing-0"_s << u"2"_s << u"prod"_s << true << true;
    QTest::newRow("namespace not listed") << QString() << QString() << u"prod"_s << false << false;
    QTest::newRow("other cluster") << QString() << QString() << u"prod-2"_s << true << false;
}

void HolderPodsTest::theNextCommandKnowsThePod()
{
    QFETCH(QString, successor);
    QFETCH(QString, uid);
    QFETCH(QString, context);
    QFETCH(bool, isClusterWide);
    QFETCH(bool, isGone);
    AssessedLocks first;
    traceHolder(first);
    KubePod pod = podAtHolder(u"billing-0"_s, u"jobs"_s);
    pod.uid = u"1"_s;
    first.ledger.applyNames(PodHistory(u"shop"_s, u"prod"_s).update({ pod }, true));
    AssessedLocks next;
    next.clock.advance(first.clock.now() - next.clock.now() + 10s);
    next.ledger.merge(evidenceFromJson(storedEvidence(first.ledger.entries(), first.now()), next.now()).value());
    next.put("lock:a", podHolderToken, 590'000);
    pod.name = successor;
    pod.uid = uid;
    next.ledger.applyNames(
        PodHistory(u"shop"_s, context).update(successor.isEmpty() ? QList<KubePod>() : QList { pod }, isClusterWide));
    QCOMPARE(next.verdict("lock:a").liveness == Liveness::Gone, isGone);
    QVERIFY(holderName(next.shown("lock:a")).startsWith(u"jobs/billing-0 ("));
}

void HolderPodsTest::aYoungerPodIsNotTheHolder()
{
    AssessedLocks locks;
    traceHolder(locks);
    KubePod pod = podAtHolder(u"checkout-1"_s);
    pod.createdMs = locks.now().wallMs;
    PodHistory history(u"shop"_s);
    locks.ledger.applyNames(history.update({ pod }, true));
    QVERIFY(!holderName(locks.shown("lock:a")).contains(u"checkout"));
    locks.ledger.applyNames(history.update({}, true));
    QVERIFY(locks.verdict("lock:a").liveness != Liveness::Gone);
}

QTEST_GUILESS_MAIN(HolderPodsTest)
#include "tst_holderpods.moc"
