// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/messagetexts.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>

using namespace lockscope;

/// `families`, and the families file in every other command.
class CliFamiliesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init();
    void listsAllFamilies();
    void aLimitIsNamedOnce();
    void checksAFile();
    void previewsWhatMatches();
    void listShowAndReleaseKnowThem();
    void aFaultyNamedFileIsRefused();
    void aFaultyStandardFileIsToldAndDoesNotStopTheWork();
    void watchTakesUpChanges();
    void groupsDecideWhatIsListed();
    void aMarkIsNoPattern();
    void aSingleScanReviewsHoldTimes();
    void previewsGroupsInAllDatabases();

private:
    QString write(const QByteArray& text, const QString& name = QStringLiteral("families.conf"));
    std::unique_ptr<CliFixture> m_cli;
};

namespace {

const QByteArray declaration = "[family billing]\nabout = Billing's own\nkey = bill:<n>\ntoken = /\\w+:\\d+/\n"
                               "owner = ^(?<host>\\w+):(?<pid>\\d+)$\nauxiliary = info:<n>\n";
const QByteArray faulty = "[family billing]\nkey = bill:<n>\ntokn = uuid\n";

} // namespace

void CliFamiliesTest::init()
{
    m_cli->ask({ "FLUSHALL" });
    m_cli->clearEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"));
}

QString CliFamiliesTest::write(const QByteArray& text, const QString& name)
{
    QFile file(m_cli->path(name));
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
        return {};
    return file.fileName();
}

void CliFamiliesTest::aLimitIsNamedOnce()
{
    QByteArray text;
    for (int i = 0; i < 1100; ++i) {
        const QByteArray name = QByteArray::number(i);
        text += "[family f" + name + "]\nkey = app" + name + ":<id>:lock\n[group g" + name + "]\nkey = g" + name
            + ":*\nrole = leader\n";
    }
    const QString file = m_cli->path(QStringLiteral("many.conf"));
    QVERIFY(writeFile(file, text));

    const CliResult result = m_cli->run({ QStringLiteral("families"), QStringLiteral("--check"), file });
    QCOMPARE(result.status, 2);
    QCOMPARE(result.err.count("the file declares more than"), 2);
}

void CliFamiliesTest::listsAllFamilies()
{
    const QString file = write(declaration);
    const CliResult text = m_cli->run({ QStringLiteral("families"), QStringLiteral("--families-file"), file });
    QCOMPARE(text.status, 0);
    QVERIFY2(text.out.contains("redsync"), text.out.constData());
    QVERIFY2(text.out.contains("families.conf:1"), text.out.constData());
    const CliResult result
        = m_cli->run({ QStringLiteral("families"), QStringLiteral("--json"), QStringLiteral("--families-file"), file });
    QCOMPARE(result.status, 0);
    const QJsonArray families = result.json().value(QLatin1StringView("families")).toArray();
    QVERIFY(families.size() > 40);
    const QJsonObject last = families.last().toObject();
    QCOMPARE(last.value(QLatin1StringView("name")).toString(), QStringLiteral("billing"));
    QCOMPARE(last.value(QLatin1StringView("declared")).toBool(), true);
    QCOMPARE(last.value(QLatin1StringView("line")).toInt(), 1);
    QCOMPARE(last.value(QLatin1StringView("libraries")).toString(), QStringLiteral("Billing's own"));
    QVERIFY(result.json().value(QLatin1StringView("preview")).isNull());
}

void CliFamiliesTest::checksAFile()
{
    const QString good = write(declaration);
    QCOMPARE(m_cli->run({ QStringLiteral("families"), QStringLiteral("--check"), good }).status, 0);
    const QString bad = write(faulty, QStringLiteral("bad.conf"));
    const CliResult result = m_cli->run({ QStringLiteral("families"), QStringLiteral("--check"), bad });
    QCOMPARE(result.status, 2);
    QVERIFY2(result.err.contains("bad.conf:3: unknown key 'tokn' (did you mean 'token'?)"), result.err.constData());
    const CliResult json
        = m_cli->run({ QStringLiteral("families"), QStringLiteral("--json"), QStringLiteral("--check"), bad });
    QCOMPARE(json.status, 2);
    const QJsonObject fault = json.json().value(QLatin1StringView("faults")).toArray().first().toObject();
    QCOMPARE(fault.value(QLatin1StringView("line")).toInt(), 3);
    QCOMPARE(
        m_cli->run({ QStringLiteral("families"), QStringLiteral("--check"), QStringLiteral("/no/such/file") }).status,
        3);
    QCOMPARE(m_cli->run({ QStringLiteral("list"), QStringLiteral("--check"), good }).status, 2);
    const CliResult missing
        = m_cli->run({ QStringLiteral("families"), QStringLiteral("--check"), m_cli->path(QStringLiteral("nowhere")) });
    QCOMPARE(missing.status, 3);
    QVERIFY2(missing.err.contains(QByteArray(textOfKind(ErrorKind::Unreadable) + ": ")), missing.err.constData());
    QVERIFY2(!missing.err.contains("write"), missing.err.constData());
}

void CliFamiliesTest::previewsWhatMatches()
{
    m_cli->ask({ "SET", "bill:1", "web:17", "PX", "600000" });
    m_cli->ask({ "SET", "bill:2", "nonsense", "PX", "600000" });
    const QString file = write(declaration);
    const CliResult result = m_cli->run({ QStringLiteral("families"), QStringLiteral("--preview"),
        QStringLiteral("--json"), QStringLiteral("--check"), file });
    QCOMPARE(result.status, 0);
    const QJsonObject preview = result.json().value(QLatin1StringView("preview")).toObject();
    QCOMPARE(preview.value(QLatin1StringView("complete")).toBool(), true);
    const QJsonArray matches = preview.value(QLatin1StringView("matches")).toArray();
    QCOMPARE(matches.size(), 2);
    for (const QJsonValue& value : matches) {
        const QJsonObject match = value.toObject();
        const bool first = match.value(QLatin1StringView("key")).toString() == QLatin1StringView("bill:1");
        QCOMPARE(match.value(QLatin1StringView("recognised")).toBool(), first);
        QCOMPARE(match.value(QLatin1StringView("objection")).isNull(), first);
    }
    const CliResult text
        = m_cli->run({ QStringLiteral("families"), QStringLiteral("--preview"), QStringLiteral("--check"), file });
    QCOMPARE(text.status, 0);
    QVERIFY2(text.out.contains("bill:1"), text.out.constData());
    QVERIFY2(statesFacts(text.out, { "token", "format" }), text.out.constData());
    m_cli->ask({ "FLUSHALL" });
    m_cli->ask({ "SET", "other", "x" });
    const CliResult none
        = m_cli->run({ QStringLiteral("families"), QStringLiteral("--preview"), QStringLiteral("--check"), file });
    QVERIFY2(statesFacts(none.err, { "no key", "bill" }), none.err.constData());
}

void CliFamiliesTest::groupsDecideWhatIsListed()
{
    m_cli->ask({ "SET", "lock:seen:1", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    m_cli->ask({ "SET", "boss", "alice" });
    m_cli->ask({ "RPUSH", "chief", "bob" });
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"),
        write(
            "[group seen]\nkey = lock:seen:*\nrole = none\n[group bosses]\nkey = boss\nkey = chief\nrole = leader\n"));
    const CliResult list = m_cli->run({ QStringLiteral("list"), QStringLiteral("--json") });
    QCOMPARE(list.json().value(QLatin1StringView("locks")).toArray().size(), 2);
    QVERIFY(!list.out.contains("lock:seen"));
    QVERIFY(m_cli->run({ QStringLiteral("show"), QStringLiteral("lock:seen:1") }).out.contains("not a lock"));
    QVERIFY(statesFacts(m_cli->run({ QStringLiteral("families") }).out, { "bosses", "leader", "boss, chief" }));
    const CliResult json = m_cli->run({ QStringLiteral("families"), QStringLiteral("--json") });
    QCOMPARE(json.json().value(QLatin1StringView("groups")).toArray().size(), 2);
}

void CliFamiliesTest::aMarkIsNoPattern()
{
    const CliResult marked = m_cli->run({ QStringLiteral("families"), QStringLiteral("--mark"),
        QStringLiteral("lock:seen:*"), QStringLiteral("none") });
    QVERIFY2(marked.err.contains("not a pattern") && !marked.err.contains("no longer"), marked.err.constData());
    QCOMPARE(marked.out, "[group lock-seen]\nkey = lock:seen:*\nrole = none\n");
}

void CliFamiliesTest::aSingleScanReviewsHoldTimes()
{
    m_cli->ask({ "EVAL",
        "redis.call('SET', KEYS[1], ARGV[1]) return redis.call('RESTORE', KEYS[1], 72000000, "
        "redis.call('DUMP', KEYS[1]), 'REPLACE', 'IDLETIME', 14400)",
        "1", "lock:nightly", "5f0c1d7e9a3b4c6d8e2f1a0b9c7d5e3f" });
    const CliResult list = m_cli->run({ QStringLiteral("list"), QStringLiteral("--stuck"), QStringLiteral("--json") });
    QVERIFY2(list.out.contains("lock:nightly"), list.out.constData());
}

void CliFamiliesTest::listShowAndReleaseKnowThem()
{
    m_cli->ask({ "SET", "bill:1", "web:17", "PX", "600000" });
    m_cli->ask({ "SET", "info:1", "x" });
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"), write(declaration));
    const CliResult list = m_cli->run(
        { QStringLiteral("list"), QStringLiteral("--json"), QStringLiteral("--family"), QStringLiteral("billing") });
    QCOMPARE(list.status, 0);
    const QJsonObject lock = list.json().value(QLatin1StringView("locks")).toArray().first().toObject();
    QCOMPARE(lock.value(QLatin1StringView("family")).toString(), QStringLiteral("billing"));
    QCOMPARE(lock.value(QLatin1StringView("owner")).toObject().value(QLatin1StringView("pid")).toInt(), 17);
    const CliResult show = m_cli->run({ QStringLiteral("show"), QStringLiteral("bill:1") });
    QVERIFY2(show.out.contains("declared in families.conf, line 1"), show.out.constData());
    QVERIFY2(show.out.contains("info:1"), show.out.constData());
    const CliResult released
        = m_cli->run({ QStringLiteral("force-release"), QStringLiteral("bill:1"), QStringLiteral("--expect-token"),
            QStringLiteral("web:17"), QStringLiteral("--reason"), QStringLiteral("test"), QStringLiteral("--yes") });
    QVERIFY2(released.status == 0, released.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "bill:1", "info:1" }), QByteArray("0"));
}

void CliFamiliesTest::aFaultyNamedFileIsRefused()
{
    const CliResult result = m_cli->run({ QStringLiteral("list"), QStringLiteral("--families-file"), write(faulty) });
    QCOMPARE(result.status, 2);
    QVERIFY2(result.err.contains("families.conf:3: unknown key 'tokn'"), result.err.constData());
    QCOMPARE(
        m_cli->run({ QStringLiteral("list"), QStringLiteral("--families-file"), QStringLiteral("/no/such") }).status,
        3);
}

void CliFamiliesTest::aFaultyStandardFileIsToldAndDoesNotStopTheWork()
{
    QVERIFY(QDir(m_cli->path(QString())).mkpath(QStringLiteral("config/lockscope")));
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    QVERIFY(!write(faulty, QStringLiteral("config/lockscope/families.conf")).isEmpty());
    m_cli->ask({ "SET", "lock:a", "t", "PX", "600000" });
    const CliResult result = m_cli->run({ QStringLiteral("list"), QStringLiteral("--quiet") });
    QCOMPARE(result.status, 0);
    QVERIFY2(result.out.contains("lock:a"), result.out.constData());
    QVERIFY2(result.err.contains("families.conf:3: unknown key 'tokn'"), result.err.constData());
    QVERIFY(!write(declaration, QStringLiteral("config/lockscope/families.conf")).isEmpty());
    m_cli->ask({ "SET", "bill:1", "web:17", "PX", "600000" });
    const CliResult good = m_cli->run({ QStringLiteral("list") });
    QVERIFY2(good.out.contains("billing"), good.out.constData());
    m_cli->clearEnvironment(QStringLiteral("XDG_CONFIG_HOME"));
}

void CliFamiliesTest::watchTakesUpChanges()
{
    const QString file = write("# nothing yet\n");
    m_cli->ask({ "SET", "bill:1", "web:17" });
    auto process = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json"), QStringLiteral("--families-file"),
        file, QStringLiteral("--duration"), QStringLiteral("60") });
    m_cli->ask({ "SET", "lock:first", "t", "PX", "600000" });
    QByteArray out;
    const auto says = [&](const QByteArray& text) {
        return QTest::qWaitFor(
            [&] {
                out += process->readAllStandardOutput();
                return out.contains(text);
            },
            leastPatienceMs);
    };
    QVERIFY2(says("lock:first"), out.constData());
    QVERIFY(!out.contains("billing"));
    QVERIFY(!write(declaration).isEmpty());
    QVERIFY2(says("\"billing\""), out.constData());
    QVERIFY2(out.contains("\"event\":\"found\",\"key\":\"bill:1\""), out.constData());
    process->terminate();
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(statesFacts(result.err, { "reloaded", "1" }), result.err.constData());
}

void CliFamiliesTest::previewsGroupsInAllDatabases()
{
    m_cli->ask({ "SET", "lock:seen:1", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    m_cli->ask({ "SET", "boss", "alice" });
    m_cli->ask({ "SET", "bill:1", "web:17", "PX", "600000" });
    m_cli->ask({ "MOVE", "boss", "3" });
    m_cli->ask({ "MOVE", "bill:1", "3" });
    const QByteArray groups
        = "[group seen]\nkey = lock:seen:*\nrole = none\n[group bosses]\nkey = boss\nrole = leader\n"
          "[group typo]\nkey = lokc:*\nrole = throttle\n";
    QStringList arguments = QStringLiteral("families --preview --db 0,3 --check").split(u' ') << write(groups);
    const CliResult text = m_cli->run(arguments);
    QVERIFY2(text.out.simplified().contains("seen lock:seen:1 no"), text.out.constData());
    QVERIFY2(text.out.simplified().contains("bosses boss yes"), text.out.constData());
    QVERIFY2(text.err.contains("the group typo") && !text.err.contains("the group bosses"), text.err.constData());

    write(groups + declaration);
    const QJsonValue preview = m_cli->run(arguments << QStringLiteral("--json")).json()[u"preview"];
    QCOMPARE(preview[u"group_matches"].toArray().size(), 2);
    QCOMPARE(preview[u"matches"][0][u"key"].toString(), u"bill:1");
}

QTEST_GUILESS_MAIN(CliFamiliesTest)
#include "tst_clifamilies.moc"
