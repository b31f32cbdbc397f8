// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/buildpaths.h"
#include "support/realshell.h"

#include <QJsonArray>
#include <QTest>

namespace lockscope {

/// Filters in options, rules and silences, and the commands that alerts suggest.
class CliFiltersTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void invalidFilterIsAUsageError();
    void declaredFamilyIsAValidName();
    void ruleFiresOrIsRefused();
    void silenceOfAKeyCoversOnlyThatKey();
    void suggestedReleaseKeepsTheSafeguards_data();
    void suggestedReleaseKeepsTheSafeguards();

private:
    CliResult shell(const QString& line) { return runInShell(*m_cli, cliPath(), QStringLiteral("sh"), line); }
    CliResult run(const QByteArray& arguments) { return shell(QString::fromUtf8("lockscope-cli " + arguments)); }
    void write(const char* name, const QByteArray& text)
    {
        const QString file = m_cli->path(QStringLiteral("lockscope/") + QLatin1StringView(name));
        QVERIFY(makeFolderOf(file) && saveFile(file, text));
    }
    void record(const QStringList& options = {})
    {
        m_recorder = m_cli->start(QStringList { QStringLiteral("record"), QStringLiteral("--alerts") } + options);
    }
    /// Empty: the rule has no alert.
    QJsonObject alertOf(const char* rule)
    {
        for (const QJsonObject& alert : run("alerts --json").lines()) {
            if (alert[u"rules"].toArray().contains(QLatin1StringView(rule)))
                return alert;
        }
        return {};
    }

    static constexpr int patience = 30'000;
    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<QProcess> m_recorder;
};

void CliFiltersTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path({}));
    m_cli->ask({ "SET", "lock:order:1", "api-1", "PX", "600000" });
    m_cli->ask({ "SET", "lock:order:17", "batch-7", "PX", "600000" });
}

void CliFiltersTest::cleanup()
{
    if (const std::unique_ptr<QProcess> recorder = std::move(m_recorder)) {
        recorder->terminate();
        QCOMPARE(CliFixture::finish(*recorder).status, 130);
    }
}

void CliFiltersTest::invalidFilterIsAUsageError()
{
    QCOMPARE(run("list --json --filter 'lock:* ttl > 1m'").json()[u"locks"].toArray().size(), 2);
    for (const char* command : { "list --filter", "watch --duration 1 --filter",
             "force-release --yes --reason test --filter", "alerts --for 1h --reason test silence" })
        QCOMPARE(run(QByteArray(command) + " '!ttl > soon'").status, 2);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "2");
}

void CliFiltersTest::declaredFamilyIsAValidName()
{
    QCOMPARE(run("list --filter family:billing").status, 2);
    write("families.conf", "[family billing]\nkey = billing:<id>:busy\n");
    QCOMPARE(run("list --filter family:billing").status, 0);
}

void CliFiltersTest::ruleFiresOrIsRefused()
{
    write("alerts.conf",
        "[rule spaces]\nfilter = lock:order:* ttl > 1s\n[rule and]\nfilter = lock:order:* and ttl>1s\n"
        "[rule comma]\nfilter = lock:order:*, ttl>1s\n");
    const CliResult checked = run("alerts --check");
    QCOMPARE(checked.status, 2);
    QCOMPARE(checked.err.count("alerts.conf:"), 1);
    QVERIFY2(checked.err.contains("alerts.conf:6:"), checked.err.constData());
    // The recorder reports the line and evaluates the other rules.
    record();
    QTRY_VERIFY_WITH_TIMEOUT(!alertOf("spaces").isEmpty() && !alertOf("and").isEmpty(), patience);
    QVERIFY(m_recorder->readAllStandardError().contains("alerts.conf:6:"));
}

void CliFiltersTest::silenceOfAKeyCoversOnlyThatKey()
{
    const CliResult wide = run("alerts silence key:lock:order:1 --dry-run");
    QVERIFY2(wide.err.contains("lock:order:1, lock:order:17"), wide.err.constData());
    const CliResult exact = run("alerts silence lock:order:1 --for 1h --reason test");
    QVERIFY2(exact.status == 0 && !exact.err.contains("lock:order:17"), exact.err.constData());
    write("alerts.conf", "[rule one]\nfilter = holder:api\n[rule seventeen]\nfilter = holder:batch\n");
    record();
    QTRY_VERIFY_WITH_TIMEOUT(!alertOf("one").isEmpty() && !alertOf("seventeen").isEmpty(), patience);
    QCOMPARE(alertOf("one")[u"silenced"][u"match"].toString(), u"lock:order:1");
    QVERIFY(alertOf("seventeen")[u"silenced"].isNull());
}

void CliFiltersTest::suggestedReleaseKeepsTheSafeguards_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("production") << QStringLiteral("--environment production");
    QTest::newRow("saved") << QStringLiteral("--connection eu/shop");
}

void CliFiltersTest::suggestedReleaseKeepsTheSafeguards()
{
    QFETCH(const QString, options);
    const QByteArray key("-lock:it's\0$(x)", 15);
    m_cli->ask({ "SET", key, "web-1", "PX", "600000" });
    write("connections.json",
        R"({"version":1,"connections":[{"id":"a","name":"shop","group":"eu","environment":"production","read_only":false,"uris":[")"
            + m_cli->uri().toUtf8() + R"("]}]})");
    write("alerts.conf", "[rule web]\nfilter = holder:web\n");
    record(options.split(u' '));
    QTRY_VERIFY_WITH_TIMEOUT(!alertOf("web").isEmpty(), patience);
    const QJsonObject alert = alertOf("web");
    const QString release = alert[u"mend"].toString() + QStringLiteral(" --yes");
    QVERIFY2(release.contains(options), qPrintable(release));
    QVERIFY(shell(alert[u"look"].toString() + QStringLiteral(" --json")).json()[u"exists"].toBool());
    QCOMPARE(shell(release).status, 3);
    QCOMPARE(m_cli->ask({ "EXISTS", key }), "1");
    QCOMPARE(shell(release + QStringLiteral(" --arm")).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", key }), "0");
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliFiltersTest)
#include "tst_clifilters.moc"
