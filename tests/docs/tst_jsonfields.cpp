// SPDX-License-Identifier: GPL-3.0-or-later
#include "docs/jsonschemacheck.h"
#include "reports/audittext.h"
#include "reports/lockjson.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>
#include <csignal>

#include <sys/types.h>

using namespace lockscope;

namespace {

constexpr int longWait = 30000;

QJsonObject shippedSchema()
{
    return QJsonDocument::fromJson(fileContents(sourceDir("/resources/output.schema.json"))).object();
}

/// The name of the definition for a command line: the command, and the option that changes its output.
QString definitionOf(const QString& line)
{
    static const QRegularExpression variant(
        QStringLiteral(" --(at|check|compare|dry-run|incidents|report|stats|verify)\\b"));
    const QString command = line.startsWith(u"extend") ? QStringLiteral("acquire") : line.section(u' ', 0, 0);
    const QRegularExpressionMatch option = variant.match(line);
    return option.hasMatch() ? QString(command + u'-' + option.captured(1)) : command;
}

QList<QJsonObject> objectsIn(const QJsonObject& document, const char* name)
{
    QList<QJsonObject> objects;
    for (const QJsonValue& item : document.value(QLatin1StringView(name)).toArray())
        objects += item.toObject();
    return objects;
}

} // namespace

/// The shipped schema describes every field that the program prints, and its main definitions have no other fields.
class JsonFieldsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void schemaDescribesTheOutput();
    void describedFieldsArePrinted_data();
    void describedFieldsArePrinted();
    void wrongDocumentsAreRejected_data();
    void wrongDocumentsAreRejected();
    void samplesShowPrintedFields();

private:
    QJsonObject ask(const QString& line, const QStringList& more = {}) { return lines(line, more).value(0); }
    QJsonObject askGroup(const QString& line, const QStringList& more = {}) { return ask(line, m_group + more); }
    QList<QJsonObject> lines(const QString& line, const QStringList& more = {});
    void look();
    void actOnOne();
    void actOnAGroup();
    void watch();
    void record();
    void analyze();
    void readOtherReports();

    std::unique_ptr<CliFixture> m_cli;
    std::vector<std::unique_ptr<SandboxServer>> m_masters;
    QStringList m_group; ///< the options that name all masters
    JsonSchemaCheck m_printed { shippedSchema() };
};

QList<QJsonObject> JsonFieldsTest::lines(const QString& line, const QStringList& more)
{
    const CliResult result = m_cli->run(line.split(u' ') + QStringList { QStringLiteral("--json") } + more);
    // What is pretty is one document.
    const QJsonObject whole = result.json();
    QList<QJsonObject> documents = whole.isEmpty() ? result.lines() : QList<QJsonObject> { whole };

    for (const QJsonObject& document : std::as_const(documents))
        m_printed.check(definitionOf(line), document);
    return documents;
}

void JsonFieldsTest::look()
{
    m_cli->ask({ "SET", "lock:a", "4711@host", "PX", "600000" });
    m_cli->ask({ "SET", "lock:settings", "{\"a\":1}", "PX", "600000" });
    m_cli->ask({ "SET", "rueidislock:0:run", QByteArray(24, '\x81'), "PX", "600000" });
    for (const char* line :
        { "list --possible", "show lock:a", "discover", "doctor", "families", "wait lock:free --for 1s" })
        QVERIFY2(!ask(QString::fromLatin1(line)).isEmpty(), line);

    const CliResult missing = m_cli->run(QStringLiteral("show lock:free --json").split(u' '));
    m_printed.check(QStringLiteral("error-details"), missing.error());
}

void JsonFieldsTest::actOnOne()
{
    ask(QStringLiteral("acquire lock:own --ttl 600s --token T"));
    ask(QStringLiteral("extend lock:own --ttl 600s --token T"));
    const QStringList why { QStringLiteral("--reason"), QStringLiteral("it hangs") };
    ask(QStringLiteral("force-release lock:a --any-token --dry-run"), why);
    ask(QStringLiteral("force-release lock:a --any-token --yes --act take-over --ttl 600s"), why);

    // Takes a cluster, and a lock over several of its slots.
    ForceReleaseResult partly;
    partly.left = { "lock:other-slot" };
    m_printed.check(QStringLiteral("release-result"), QJsonDocument::fromJson(releaseResultToJson(partly)).object());
}

void JsonFieldsTest::actOnAGroup()
{
    askGroup(QStringLiteral("acquire lock:group --ttl 600s --token T"));
    const QStringList why { QStringLiteral("--reason"), QStringLiteral("it hangs") };
    askGroup(QStringLiteral("force-release lock:group --any-token --dry-run"), why);
    const QList<QJsonObject> ended
        = objectsIn(askGroup(QStringLiteral("force-release lock:group --any-token --yes"), why), "results");
    QCOMPARE(ended.size(), 1);

    const int id = ended.first().value(QLatin1StringView("audit_id")).toInt();
    askGroup(QStringLiteral("restore %1 --yes").arg(id));
    RestoreResult unprotected;
    unprotected.caution = QStringLiteral("the holder may have stopped renewing");
    m_printed.check(QStringLiteral("restore"), QJsonDocument::fromJson(restoreResultToJson(unprotected)).object());

    lines(QStringLiteral("audit"));
    ask(QStringLiteral("audit --verify"));
}

/// What was there, and a gap.
void JsonFieldsTest::watch()
{
    const auto watch = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json") });
    QByteArray out;
    const auto hasSaid = [&](const char* event) {
        out += watch->readAllStandardOutput();
        return out.contains(QByteArray(QByteArray("\"event\":\"") + event));
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasSaid("found"), longWait);
    m_cli->ask({ "CLIENT", "KILL", "TYPE", "normal" });
    QTRY_VERIFY_WITH_TIMEOUT(hasSaid("gap"), longWait);
    ::kill(pid_t(watch->processId()), SIGINT);
    (void)CliFixture::finish(*watch);
    const QList<QJsonObject> events = CliResult { 0, out, {} }.lines();
    for (const QJsonObject& event : events)
        m_printed.check(QStringLiteral("watch"), event);
}

void JsonFieldsTest::record()
{
    const QString file = m_cli->path(QStringLiteral("flight"));
    const auto recorder = m_cli->start({ QStringLiteral("record"), QStringLiteral("--out"), file });
    const QStringList from { QStringLiteral("--in"), file };
    const auto hasHold = [&] {
        return std::ranges::any_of(
            lines(QStringLiteral("history"), from), [](const QJsonObject& line) { return line.contains(u"key"); });
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasHold(), longWait);
    lines(QStringLiteral("history --stats"), from);
    ask(QStringLiteral("list --at now"), from);
    ::kill(pid_t(recorder->processId()), SIGINT);
    (void)CliFixture::finish(*recorder);
}

/// In the capture, one client waits for a minute for a lock without a TTL.
void JsonFieldsTest::analyze()
{
    QFile capture(m_cli->path(QStringLiteral("monitor.txt")));
    QVERIFY(capture.open(QIODevice::WriteOnly));
    for (int second = 0; second < 60; ++second) {
        const QString line = QStringLiteral(R"(%1.000000 [0 10.0.0.%2:4000] "SET" "lock:b" "web-%2:7" "NX")");
        capture.write(line.arg(1'800'000'000 + second).arg(second == 0 ? 1 : 2).toUtf8().append('\n'));
    }
    capture.close();

    ask(QStringLiteral("trace"), { QStringLiteral("--in"), capture.fileName() });

    // This hold has been idle for a day.
    m_cli->ask({ "SET", "lock:old", "web-1:7" });
    m_cli->ask({ "RESTORE", "lock:old", "0", m_cli->ask({ "DUMP", "lock:old" }), "REPLACE", "IDLETIME", "86400" });
    ask(QStringLiteral("diagnose --no-trace --duration 1s"));

    ask(QStringLiteral("stress --duration 1s --clients 2"));
}

/// These reports use some names of the main documents with another type.
void JsonFieldsTest::readOtherReports()
{
    const QString recording = sourceDir("/tests/core/recording/samples/release-0.7.0/server.lockrec");
    QVERIFY(!ask(QStringLiteral("history --incidents"), { QStringLiteral("--in"), recording }).isEmpty());

    const QString rules = m_cli->path(QStringLiteral("checked.conf"));
    for (const auto& [filter, faults] : { std::pair("held>10m", 0), std::pair("held>>", 1) }) {
        QVERIFY(writeFile(rules, QByteArray("[rule slow]\nfilter = ") + filter));
        const QJsonObject checked = ask(QStringLiteral("alerts --check"), { QStringLiteral("--rules"), rules });
        QCOMPARE(checked.value(u"file").toString(), rules);
        QCOMPARE(objectsIn(checked, "faults").size(), faults);
    }

    ask(QStringLiteral("connections add saved"), m_group);
    QVERIFY(!objectsIn(ask(QStringLiteral("connections")), "connections").isEmpty());

    const QString comparison = QStringLiteral("stress --duration 300ms --clients 2 --compare set-nx,unsafe-get-del");
    QVERIFY(!objectsIn(ask(comparison), "comparison").isEmpty());

    const QString file = m_cli->path(QStringLiteral("report.json"));
    for (const QString& line : { QStringLiteral("force-release lock:old --any-token --yes --reason test --report"),
             QStringLiteral("stress --duration 2s --clients 2 --ttl 200ms --fault pause-client:every=500ms --out") }) {
        (void)m_cli->run(line.split(u' ') << file);
        m_printed.check(definitionOf(line), QJsonDocument::fromJson(fileContents(file)).object());
        QVERIFY2(QFile::remove(file), qPrintable(line));
    }
}

void JsonFieldsTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    for (int i = 0; i < 3; ++i) {
        auto server = SandboxServer::start();
        VERIFY_RESULT(server);
        m_group << QStringLiteral("--uri") << QStringLiteral("unix://") + (*server)->socketPath();
        m_masters.push_back(std::move(*server));
    }
    look();
    watch();
    record();
    actOnOne();
    actOnAGroup();
    analyze();
    readOtherReports();
}

void JsonFieldsTest::schemaDescribesTheOutput()
{
    QVERIFY2(m_printed.faults().isEmpty(), qPrintable(m_printed.faults().join(u'\n')));
}

void JsonFieldsTest::describedFieldsArePrinted_data()
{
    QTest::addColumn<QString>("definition");
    QTest::addColumn<QString>("rareFields"); // which need a situation that this test does not create
    const auto row = [](const char* definition, const char* rareFields = "") {
        QTest::newRow(definition) << QString::fromLatin1(definition) << QString::fromLatin1(rareFields);
    };

    for (const char* definition : { "acquire", "audit", "audit-verify", "contention-figures", "coverage", "discover",
             "doctor", "error-details", "fact-sheet", "families", "group", "history-stats", "list", "omissions",
             "release-result", "release-target", "restore", "server", "show", "trace", "wait" })
        row(definition);
    row("diagnose", "actions incidents timeline");
    row("history", "announced origin overlap restorer token_prefix");
    row("list-at", "filters");
    row("lock", "estimated_last_renewal token_fingerprint token_prefix");
    row("problem", "origin remembered");
    row("watch", "announcement count ended forced_by loss others_remain token_fingerprint total unread verdict");
}

void JsonFieldsTest::describedFieldsArePrinted()
{
    QFETCH(const QString, definition);
    QFETCH(const QString, rareFields);
    QVERIFY(shippedSchema().value(u"$defs").toObject().contains(definition));

    QStringList unseen = m_printed.unseenFieldsOf(definition);
    unseen.removeIf([&](const QString& field) { return rareFields.split(u' ').contains(field); });
    QCOMPARE(unseen, QStringList());
}

void JsonFieldsTest::wrongDocumentsAreRejected_data()
{
    QTest::addColumn<QByteArray>("document");
    QTest::addColumn<QString>("fault");
    const auto row = [](const char* document, const char* fault) {
        QTest::newRow(fault) << QByteArray(document) << QString::fromLatin1(fault);
    };

    row(R"({"locks": [{"color": "red"}]})", "list.locks.color is not in the schema");
    row(R"({"locks": [{"ttl_ms": "5"}]})", "list.locks.ttl_ms has the type string");
    row(R"({"taken_at": "yesterday"})", "list.taken_at has another format");
}

void JsonFieldsTest::wrongDocumentsAreRejected()
{
    QFETCH(const QByteArray, document);
    QFETCH(const QString, fault);

    JsonSchemaCheck wrong(shippedSchema());
    wrong.check(QStringLiteral("list"), QJsonDocument::fromJson(document).object());
    QCOMPARE(wrong.faults(), QStringList(fault));
}

void JsonFieldsTest::samplesShowPrintedFields()
{
    static const QRegularExpression block(QStringLiteral("```json sample=(\\S+)\n([^`]*)```"));
    const QString page = QString::fromUtf8(fileContents(sourceDir("/docs/reference/json.md")));

    auto samples = block.globalMatch(page);
    QVERIFY(samples.hasNext());
    while (samples.hasNext()) {
        const QRegularExpressionMatch sample = samples.next();
        JsonSchemaCheck shown(shippedSchema());
        shown.check(sample.captured(1), QJsonDocument::fromJson(sample.captured(2).toUtf8()).object());

        QVERIFY2(!shown.paths().isEmpty(), qPrintable(sample.captured(1)));
        QCOMPARE(shown.faults(), QStringList());
        for (const QString& path : shown.paths())
            QVERIFY2(m_printed.paths().contains(path), qPrintable(path));
    }
}

QTEST_GUILESS_MAIN(JsonFieldsTest)
#include "tst_jsonfields.moc"
