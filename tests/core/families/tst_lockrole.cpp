// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lockrole.h"
#include "families/suggestedgroup.h"

#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testseed.h"

#include <QDateTime>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

void declareGroups(const QByteArray& text)
{
    const FamilyFileContents contents = parseFamilyFile(text, QStringLiteral("families.conf"));
    QVERIFY2(contents.faults.isEmpty(), qPrintable(contents.faults.value(0).message + QString::fromLatin1(text)));
    FamilyRegistry::install(
        FamilyRegistry::instance().withDeclared(contents.families, contents.owners, contents.groups).value());
}

QString roleText(QByteArrayView key, const char* family = "plain")
{
    const KnownRole known = knownRoleOf(key, FamilyRegistry::instance().byName(family));
    return lockRoleName(known.role) + u'/' + roleSourceName(known.source);
}

} // namespace

class LockRoleTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { declareGroups({}); }
    void librariesKnowTheirRoles();
    void aDeclarationWins();
    void theSampleFileIsRead();
    void patternsAreLimited();
    void declarationsDecideWhatIsALock();
    void errorsHaveALine_data();
    void errorsHaveALine();
    void aPrintedDeclarationMatchesItsKeys();
    void aDeclarationOfKeysCoversNoOtherWork();
    void declarationsOfAnyKeysFitInOneFile();
    void deadlinesAreReadInAnyUnit();
};

void LockRoleTest::librariesKnowTheirRoles()
{
    const QByteArray digest(40, 'a');
    QCOMPARE(roleText("lock:orders:1"), u"mutex/observed");
    QCOMPARE(roleText("orders", "redisson"), u"mutex/observed");
    QCOMPARE(roleText("job-lock:default:mail", "shedlock"), u"schedule/family");
    QCOMPARE(roleText("redbeat::lock", "redbeat"), u"leader/family");
    QCOMPARE(roleText("uniquejobs:0c:LOCKED", "sidekiq-unique-jobs"), u"queued_job/family");
    QCOMPARE(roleText("bull:mail:de:weekly", "plain"), u"queued_job/family");
    QCOMPARE(roleText("{bull}:mail:de:weekly", "plain"), u"queued_job/family");
    QCOMPARE(roleText("uniquejobs:0c:RUN:LOCKED", "sidekiq-unique-jobs"), u"mutex/family");
    QCOMPARE(roleText("app_cache_:laravel_unique_job:Mail", "laravel"), u"queued_job/family");
    QCOMPARE(roleText(QByteArray("framework/schedule-" + digest), "laravel"), u"mutex/family");
    QCOMPARE(roleText(QByteArray("framework/schedule-" + digest + "0930"), "laravel"), u"schedule/family");
    QCOMPARE(roleText("gitlab:exclusive_lease:el:throttle:7", "gitlab"), u"throttle/family");
    QCOMPARE(roleText("rq:clean_groups", "plain"), u"throttle/family");
    QCOMPARE(roleText("gitlab:exclusive_lease:import", "gitlab"), u"mutex/observed");
    QCOMPARE(roleText(QByteArray("framework/crontab-" + digest), "hyperf-crontab"), u"mutex/family");
    QCOMPARE(roleText("arq:in-progress:9f86d081884c7d65", "arq"), u"mutex/family");
    QCOMPARE(roleText("arq:in-progress:cron:report:1790000000000", "arq"), u"schedule/family");
    QCOMPARE(roleText("machinery_lock_workerreport0 3 * * *"), u"schedule/family");
    QVERIFY(knownRoleOf(QByteArray("framework/schedule-" + digest + "0930"), {}).isLeftToExpire);
    QVERIFY(!knownRoleOf(QByteArray("framework/schedule-" + digest), {}).isLeftToExpire);
    QCOMPARE(knownRoleOf("", FamilyId::None).source, RoleSource::Observed);
}

void LockRoleTest::aDeclarationWins()
{
    declareGroups("[group all]\nkey = lock:*\nusual-hold = 15min\n"
                  "[group pollers]\nkey = other\nkey = lock:tenant:<name>:poller\nrole = leader\nusual-hold = 2h\n"
                  "about = One poller for each tenant\n[family jobs]\nkey = job:*\nrole = queued_job\n");
    QCOMPARE(roleText("lock:tenant:acme:poller", "shedlock"), u"leader/declared");
    QCOMPARE(knownRoleOf("lock:tenant:acme:poller", {}).pattern, "lock:tenant:*:poller");
    QCOMPARE(knownRoleOf("lock:tenant:acme:poller", {}).usualHold, 2h);
    QCOMPARE(groupPatternOf("lock:tenant:acme:poller"), "lock:tenant:*:poller");
    QCOMPARE(groupPatternOf("mutex:order:17"), "mutex:order:*");
    QCOMPARE(roleText("lock:mail", "shedlock"), u"schedule/family");
    QCOMPARE(knownRoleOf("lock:mail", {}).usualHold, 15min);
    QCOMPARE(roleText("job:1", "jobs"), u"queued_job/family");
}

void LockRoleTest::declarationsDecideWhatIsALock()
{
    const KeySample seen { "lock:seen:7", "7f9c2ba4e88f827d616045507605853e", 30'000, true };
    const KeySample boss { "boss", "alice", -1, false };
    QVERIFY(FamilyRegistry::instance().recognise(seen).id != FamilyId::None);
    QVERIFY(FamilyRegistry::instance().recognise(boss).id == FamilyId::None);
    declareGroups("[group seen]\nkey = lock:seen:*\nrole = none\n[group boss]\nkey = boss\nrole = leader\n");
    QVERIFY(FamilyRegistry::instance().recognise(seen).id == FamilyId::None);
    QVERIFY(FamilyRegistry::instance().recognise(boss).own == Verdict::Lock);
}

void LockRoleTest::errorsHaveALine_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("line");
    QTest::addColumn<QString>("word");
    const auto row = [](const char* text, int line, const char* word) {
        QTest::newRow(text) << QByteArray(text) << line << QString::fromLatin1(word);
    };
    row("[group a]\nrole = leader", 1, "'key'");
    row("[group a]\nkey = a\nrole = boss", 3, "queued_job");
    row("[group a]\nkey = a\nusual-hold = 20", 3, "unit");
    row("[group a]\nkey = a\nusual-hold = 0s", 3, "duration");
    row("[group a]\nkey = a\nusual_hold = 2h", 3, "usual-hold");
    row("[group a]\nkey = a\nrole = none\nusual-hold = 2h", 4, "none");
    row("[group a]\nkey = a\ntoken = uuid", 3, "token");
    row("[group a]\nkey = a\n[group a]\nkey = b", 3, "line 1");
}

void LockRoleTest::errorsHaveALine()
{
    QFETCH(QByteArray, text);
    QFETCH(int, line);
    QFETCH(QString, word);
    const QList<FamilyFileFault> faults = parseFamilyFile(text, {}).faults;
    QCOMPARE(faults.size(), 1);
    QCOMPARE(faults.first().line, line);
    QVERIFY2(faults.first().message.contains(word), qPrintable(faults.first().message));
}

void LockRoleTest::aPrintedDeclarationMatchesItsKeys()
{
    QCOMPARE(groupDeclaration("lock:order:*", LockRole::Throttle),
        u"[group lock-order]\nkey = lock:order:*\nrole = throttle");
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 300; ++round) {
        QByteArray pattern;
        for (int size = random.bounded(1, 60); size > 0; --size)
            pattern += char(random.bounded(round % 2 == 0 ? 256 : 128));
        declareGroups(groupDeclaration(pattern, LockRole::Schedule).toUtf8());
        QVERIFY2(roleText(pattern.replace('*', "42")) == u"schedule/declared", pattern.toHex().constData());
    }
}

void LockRoleTest::aDeclarationOfKeysCoversNoOtherWork()
{
    struct Row {
        QByteArray key;
        QByteArray sibling;
        QByteArray stranger;
    };
    for (const Row& row :
        { Row { "lock:*", "lock:*", "lock:billing:run" }, Row { "lock:4711", "lock:4711", "lock:4712" },
            Row { "lock:export:7", "lock:export:81", "lock:export:cleanup" },
            Row { "order4711_lock", "order12_lock", "order_import_lock" },
            Row { "lock:s3:sync", "lock:s3:sync", "lock:s4:sync" },
            Row { ":1:shop.import-lock-5f0c1d2e77aa", ":1:shop.import-lock-0badc0de0123",
                ":1:shop.mail-lock-5f0c1d2e77aa" },
            Row {
                "job:0b1e7c52-abcd-4f6e-9a3b-5d2c8e7f1a90", "job:ffffffff-0000-4f6e-9a3b-5d2c8e7f1a90", "job:a-1" } }) {
        declareGroups(declarationOfKeys({ row.key }, LockRole::Schedule).toUtf8());
        QVERIFY2(roleText(row.key) == u"schedule/declared", row.key.constData());
        QVERIFY2(roleText(row.sibling) == u"schedule/declared", row.sibling.constData());
        QVERIFY2(roleText(row.stranger) != u"schedule/declared", row.stranger.constData());
    }
    QCOMPARE(declarationOfKeys({ QByteArray(9000, 'k') }, LockRole::Schedule), QString());
}

void LockRoleTest::declarationsOfAnyKeysFitInOneFile()
{
    QRandomGenerator random(testSeed());
    QByteArrayList keys { "lock:sync", "lock:sync:1234", "lock:sync:1235", "lock-sync" };
    while (keys.size() < 100) {
        QByteArray key;
        for (int size = random.bounded(3, 60); size > 0; --size)
            key += char(random.bounded(keys.size() % 2 == 0 ? 256 : 128));
        keys += key;
    }
    QStringList sections;
    for (const QByteArray& key : std::as_const(keys))
        sections += declarationOfKeys({ key }, LockRole::Schedule, key);
    QVERIFY(parseFamilyFile(sections.join(u'\n').toUtf8(), {}).faults.isEmpty());
    declareGroups(sections.join(u'\n').toUtf8());
    for (const QByteArray& key : std::as_const(keys))
        QVERIFY2(roleText(key) == u"schedule/declared", key.toHex().constData());
}

void LockRoleTest::deadlinesAreReadInAnyUnit()
{
    const qint64 ahead = QDateTime::currentSecsSinceEpoch() + 3600;
    LockRecord record;
    record.key = "lock:report";
    record.hasToken = true;
    for (const char* digits : { "", ".0001", "000", "000999", "000999999" }) {
        record.token = QByteArray::number(ahead) + digits;
        QCOMPARE(storedDeadlineMs(record), ahead * 1000);
    }
    record.token = QByteArray::number(ahead) + "-4711-worker";
    QCOMPARE(storedDeadlineMs(record), ahead * 1000);
    record.token = QByteArray::number(ahead + 1'000'000) + "-4711-worker";
    QVERIFY(!storedDeadlineMs(record));
    record.token = QByteArray::number(ahead - 3598);
    QVERIFY(!storedDeadlineMs(record));
    record.verifiedAt = record.firstSeen + std::chrono::seconds(30);
    QCOMPARE(storedDeadlineMs(record), (ahead - 3598) * 1000);
    record.token = QByteArray::number(ahead - 7200);
    QVERIFY(!storedDeadlineMs(record));
    record.key = "machinery_lock_report";
    QCOMPARE(storedDeadlineMs(record), (ahead - 7200) * 1000);
    record.token = "4711";
    QVERIFY(!storedDeadlineMs(record));
}

void LockRoleTest::theSampleFileIsRead()
{
    declareGroups(fileContents(sourceDir("/tests/core/families/groups-1.conf")));
    QCOMPARE(roleText("lock:tenant:acme:poller"), u"leader/declared");
    QCOMPARE(roleText("lock:region:eu:poller"), u"leader/declared");
    QCOMPARE(roleText("lock:page:7"), u"none/declared");
    QVERIFY(roleText("job:7", "jobs").startsWith(u"queued_job/"));
}

void LockRoleTest::patternsAreLimited()
{
    QByteArray text;
    for (int i = 0; i < maximumGroupPatterns; ++i) {
        if (i % 500 == 0)
            text += "[group g" + QByteArray::number(i) + "]\nrole = leader\n";
        text += "key = lock:" + QByteArray::number(i) + ":*\n";
    }
    QVERIFY(parseFamilyFile(text, {}).faults.isEmpty());
    const FamilyFileContents refused = parseFamilyFile(text + QByteArray("key = more:*\n").repeated(20'000), {});
    QCOMPARE(refused.faults.size(), 1);
    QCOMPARE(refused.faults.first().line, text.count('\n') + 1);
    QVERIFY(refused.faults.first().message.contains(u"more than 2500"));
}

QTEST_GUILESS_MAIN(LockRoleTest)
#include "tst_lockrole.moc"
