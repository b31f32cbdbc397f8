// SPDX-License-Identifier: GPL-3.0-or-later
#include "docs/jsontypes.h"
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
#include <QSet>

#include <algorithm>
#include <csignal>

#include <sys/types.h>

using namespace lockscope;

namespace {

constexpr int longWait = 30000;

/// Whose names are data: of masters, of severities, of what a token may tell. A fact sheet has a table of its own.
const QSet<QString> openFields { QStringLiteral("votes"), QStringLiteral("counts"), QStringLiteral("owner"),
    QStringLiteral("facts") };
/// What stands in it is told once, under Errors.
const QString errorField = QStringLiteral("error");

/// A field that stands in a table, with all words in code in its row: the names of what it holds are among them.
using JsonTable = QMap<QString, QSet<QString>>;

QStringList wordsInCode(const QString& text)
{
    static const QRegularExpression code(QStringLiteral("`([^`]+)`"));
    QStringList words;
    auto matches = code.globalMatch(text);
    while (matches.hasNext())
        words += matches.next().captured(1);
    return words;
}

/// The tables of fields of docs/reference/json.md, by the heading above each.
QMap<QString, JsonTable> readTables()
{
    QFile page(sourceDir("/docs/reference/json.md"));
    QMap<QString, JsonTable> tables;
    if (!page.open(QIODevice::ReadOnly))
        return tables;
    QString heading;
    bool isOfFields = false;
    for (const QString& line : QString::fromUtf8(page.readAll()).split(u'\n')) {
        if (line.startsWith(u'#'))
            heading = line.section(u' ', 1);
        isOfFields = line.startsWith(QLatin1StringView("| field |")) || (isOfFields && line.startsWith(u'|'));
        if (!isOfFields)
            continue;
        const QStringList words = wordsInCode(line);
        for (const QString& field : wordsInCode(line.section(u'|', 1, 1)))
            tables[heading][field] = QSet<QString>(words.begin(), words.end());
    }
    return tables;
}

/// `key_base64` stands in the place of `key`.
QString plainName(QString name)
{
    const QLatin1StringView suffix("_base64");
    if (name.endsWith(suffix))
        name.chop(suffix.size());
    return name;
}

/// All that may stand in a field: what its row names, and what the rows of those say that have one.
QSet<QString> wordsOf(const JsonTable& table, const QString& field)
{
    QSet<QString> words = table.value(field);
    for (const QString& word : table.value(field))
        words += table.value(word);
    return words;
}

void addNames(QSet<QString>& names, const QJsonValue& value)
{
    for (const QJsonValue& item : value.toArray())
        addNames(names, item);
    const QJsonObject object = value.toObject();
    for (auto field = object.begin(); field != object.end(); ++field) {
        names += plainName(field.key());
        if (!openFields.contains(field.key()) && field.key() != errorField)
            addNames(names, field.value());
    }
}

QList<QJsonObject> objectsIn(const QJsonObject& document, const char* name)
{
    QList<QJsonObject> objects;
    for (const QJsonValue& item : document.value(QLatin1StringView(name)).toArray())
        objects += item.toObject();
    return objects;
}

QJsonObject without(QJsonObject object, const QStringList& fields)
{
    for (const QString& field : fields)
        object.remove(field);
    return object;
}

QString jsonReferenceText() { return QString::fromUtf8(fileContents(sourceDir("/docs/reference/json.md"))); }

} // namespace

/// The tables of docs/reference/json.md and what the program prints: no field without its row, and no row without its
/// field.
class JsonFieldsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void tableAndOutputAgree_data();
    void tableAndOutputAgree();
    void fieldsHaveTheirDocumentedTypes();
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
    QMap<QString, JsonTable> m_tables;
    QMap<QString, QList<QJsonObject>> m_printed; ///< by the heading of the table
    QList<TypedField> m_fields; ///< of everything that was printed
};

QList<QJsonObject> JsonFieldsTest::lines(const QString& line, const QStringList& more)
{
    const CliResult result = m_cli->run(line.split(u' ') + QStringList { QStringLiteral("--json") } + more);
    // What is pretty is one document.
    const QJsonObject whole = result.json();
    QList<QJsonObject> documents = whole.isEmpty() ? result.lines() : QList<QJsonObject> { whole };

    for (const QJsonObject& document : std::as_const(documents))
        m_fields += typedFieldsOf(line.section(u' ', 0, 0), document);
    return documents;
}

void JsonFieldsTest::look()
{
    m_cli->ask({ "SET", "lock:a", "4711@host", "PX", "600000" });
    m_cli->ask({ "SET", "lock:settings", "{\"a\":1}", "PX", "600000" });
    m_cli->ask({ "SET", "rueidislock:0:run", QByteArray(24, '\x81'), "PX", "600000" });
    const QJsonObject list = ask(QStringLiteral("list --possible"));
    m_printed[QStringLiteral("A lock")] = objectsIn(list, "locks");
    m_printed[QStringLiteral("The server")] = { list.value(QLatin1StringView("server")).toObject() };
    const QStringList own { QStringLiteral("locks"), QStringLiteral("server") };
    const QStringList coverage { QStringLiteral("complete"), QStringLiteral("blind_spots") };
    m_printed[QStringLiteral("Coverage")] = { without(list, without(list, coverage).keys()) };
    m_printed[QStringLiteral("What the list leaves out")] = { without(list, own + coverage) };
    const QStringList ofLocks = m_tables.value(QStringLiteral("A lock")).keys();
    m_printed[QStringLiteral("show")] = { without(ask(QStringLiteral("show lock:a")), ofLocks) };
    const QStringList shared = m_tables.value(QStringLiteral("What the list leaves out")).keys()
        + QStringList { own.last(), coverage.last() };
    m_printed[QStringLiteral("discover")] = { without(ask(QStringLiteral("discover")), shared) };
    m_printed[QStringLiteral("doctor")] = { without(ask(QStringLiteral("doctor")), coverage) };
    m_printed[QStringLiteral("families")] = { ask(QStringLiteral("families")) };
    m_printed[QStringLiteral("wait")] = { without(ask(QStringLiteral("wait lock:free --for 1s")), coverage) };
}

void JsonFieldsTest::actOnOne()
{
    QList<QJsonObject>& taken = m_printed[QStringLiteral("acquire, extend")];
    taken += ask(QStringLiteral("acquire lock:own --ttl 600000 --token T"));
    taken += ask(QStringLiteral("extend lock:own --ttl 600000 --token T"));
    const QStringList why { QStringLiteral("--reason"), QStringLiteral("it hangs") };
    m_printed[QStringLiteral("--dry-run")]
        += objectsIn(ask(QStringLiteral("force-release lock:a --any-token --dry-run"), why), "targets");
    const QString takeOver = QStringLiteral("force-release lock:a --any-token --yes --act take-over --ttl 600000");
    m_printed[QStringLiteral("force-release")] += objectsIn(ask(takeOver, why), "results");
    // Takes a cluster, and a lock over several of its slots.
    ForceReleaseResult partly;
    partly.left = { "lock:other-slot" };
    m_printed[QStringLiteral("force-release")] += QJsonDocument::fromJson(releaseResultToJson(partly)).object();
}

void JsonFieldsTest::actOnAGroup()
{
    m_printed[QStringLiteral("acquire, extend")]
        += askGroup(QStringLiteral("acquire lock:group --ttl 600000 --token T"));
    const QStringList why { QStringLiteral("--reason"), QStringLiteral("it hangs") };
    m_printed[QStringLiteral("--dry-run")]
        += objectsIn(askGroup(QStringLiteral("force-release lock:group --any-token --dry-run"), why), "targets");
    const QList<QJsonObject> ended
        = objectsIn(askGroup(QStringLiteral("force-release lock:group --any-token --yes"), why), "results");
    QCOMPARE(ended.size(), 1);
    m_printed[QStringLiteral("force-release")] += ended;
    const int id = ended.first().value(QLatin1StringView("audit_id")).toInt();
    m_printed[QStringLiteral("restore")] = { askGroup(QStringLiteral("restore %1 --yes").arg(id)) };
    RestoreResult unprotected;
    unprotected.caution = QStringLiteral("the holder may have stopped renewing");
    m_printed[QStringLiteral("restore")] += QJsonDocument::fromJson(restoreResultToJson(unprotected)).object();
    m_printed[QStringLiteral("audit")] = lines(QStringLiteral("audit"));
    m_printed[QStringLiteral("audit --verify")] = { ask(QStringLiteral("audit --verify")) };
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
    m_printed[QStringLiteral("watch")] = CliResult { 0, out, {} }.lines();
    for (const QJsonObject& event : std::as_const(m_printed[QStringLiteral("watch")]))
        m_fields += typedFieldsOf(QStringLiteral("watch"), event);
}

void JsonFieldsTest::record()
{
    const QString file = m_cli->path(QStringLiteral("flight"));
    const auto recorder = m_cli->start({ QStringLiteral("record"), QStringLiteral("--out"), file });
    const QStringList from { QStringLiteral("--in"), file };
    const auto holds = [&](const QString& command, const char* field) {
        QList<QJsonObject> all = lines(command, from);
        all.removeIf([field](const QJsonObject& line) { return !line.contains(QLatin1StringView(field)); });
        return all;
    };
    QTRY_VERIFY_WITH_TIMEOUT(!holds(QStringLiteral("history"), "key").isEmpty(), longWait);
    m_printed[QStringLiteral("history")] = holds(QStringLiteral("history"), "key");
    m_printed[QStringLiteral("history --stats")] = holds(QStringLiteral("history --stats"), "name");
    const QStringList asNow = m_tables.value(QStringLiteral("What the list leaves out")).keys()
        + QStringList { QStringLiteral("locks"), QStringLiteral("server"), QStringLiteral("blind_spots") };
    m_printed[QStringLiteral("list --at")] = { without(ask(QStringLiteral("list --at now"), from), asNow) };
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

    ask(QStringLiteral("connections add saved"), m_group);
    QVERIFY(!objectsIn(ask(QStringLiteral("connections")), "connections").isEmpty());

    const QString comparison = QStringLiteral("stress --duration 300ms --clients 2 --compare set-nx,unsafe-get-del");
    QVERIFY(!objectsIn(ask(comparison), "comparison").isEmpty());

    const QString file = m_cli->path(QStringLiteral("report.json"));
    for (const QString& line : { QStringLiteral("force-release lock:old --any-token --yes --reason test --report"),
             QStringLiteral("stress --duration 2s --clients 2 --ttl 200ms --fault pause-client:every=500ms --out") }) {
        (void)m_cli->run(line.split(u' ') << file);
        m_fields += typedFieldsOf(line.section(u' ', 0, 0), QJsonDocument::fromJson(fileContents(file)).object());
        QVERIFY2(QFile::remove(file), qPrintable(line));
    }
}

void JsonFieldsTest::initTestCase()
{
    m_tables = readTables();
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

void JsonFieldsTest::tableAndOutputAgree_data()
{
    QTest::addColumn<QString>("heading");
    for (const QString& heading : m_tables.keys())
        QTest::newRow(qPrintable(heading)) << heading;
    QVERIFY(m_tables.size() > 10);
}

void JsonFieldsTest::tableAndOutputAgree()
{
    QFETCH(const QString, heading);
    JsonTable unseen = m_tables.value(heading);
    const QList<QJsonObject> printed = m_printed.value(heading);
    QVERIFY2(!printed.isEmpty(), "the test has no output for this table");
    QSet<QString> faults;
    for (const QJsonObject& document : printed) {
        for (auto field = document.begin(); field != document.end(); ++field) {
            const QString name = plainName(field.key());
            unseen.remove(name);
            if (!m_tables.value(heading).contains(name)) {
                faults += name + QStringLiteral(" has no row");
                continue;
            }
            QSet<QString> inner;
            if (!openFields.contains(name) && name != errorField)
                addNames(inner, field.value());
            for (const QString& missing : inner - wordsOf(m_tables.value(heading), name))
                faults += QStringLiteral("%1 is not named in the row of %2").arg(missing, name);
        }
    }
    for (const QString& field : unseen.keys())
        faults += field + QStringLiteral(" has a row and is never printed");
    QStringList sorted = faults.values();
    sorted.sort();
    QVERIFY2(faults.isEmpty(), qPrintable(sorted.join(QStringLiteral("; "))));
}

void JsonFieldsTest::fieldsHaveTheirDocumentedTypes()
{
    const DocumentedTypes documented(jsonReferenceText());
    QStringList faults;
    for (const TypedField& field : std::as_const(m_fields)) {
        if (!field.type.isEmpty() && field.type != documented.typeOf(field.path))
            faults += QStringLiteral("%1 has the type %2").arg(field.path, field.type);
    }

    faults.removeDuplicates();
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
}

void JsonFieldsTest::samplesShowPrintedFields()
{
    static const QRegularExpression block(QStringLiteral("```json sample=(\\S+)\n([^`]*)```"));
    const QString page = jsonReferenceText();
    const DocumentedTypes documented(page);

    auto samples = block.globalMatch(page);
    QVERIFY(samples.hasNext());
    while (samples.hasNext()) {
        const QRegularExpressionMatch sample = samples.next();
        const QJsonObject document = QJsonDocument::fromJson(sample.captured(2).toUtf8()).object();
        const QList<TypedField> fields = typedFieldsOf(sample.captured(1), document);
        QVERIFY2(!fields.isEmpty(), qPrintable(sample.captured(1)));

        for (const TypedField& field : fields) {
            QVERIFY2(std::ranges::count(m_fields, field.path, &TypedField::path) > 0, qPrintable(field.path));
            QVERIFY2(field.type.isEmpty() || field.type == documented.typeOf(field.path), qPrintable(field.path));
        }
    }
}

QTEST_GUILESS_MAIN(JsonFieldsTest)
#include "tst_jsonfields.moc"
