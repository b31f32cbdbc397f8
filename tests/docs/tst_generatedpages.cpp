// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/finding.h"
#include "assessment/search/queryanswer.h"
#include "base/text/translations.h"
#include "cli/commands/commands.h"
#include "docs/generatedpage.h"
#include "reports/diagnosisreport.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/replay/replay.h"
#include "support/testfiles.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int exampleWidth = 80;
constexpr char exampleConfigHome[] = "/home/ops/.config";
constexpr char exampleSandboxUri[] = "unix:///tmp/lockscope-AbCdEf/redis.sock";

QString sourcePath(const QString& path) { return sourceDir("/") + path; }
QString sourceText(const QString& path) { return QString::fromUtf8(fileContents(sourcePath(path))); }

replay::Scenario exampleScenario(const QString& name)
{
    for (const QList<replay::Scenario> all = replay::readScenarios(sourcePath(u"tests/docs"_s));
         const replay::Scenario& scenario : all) {
        if (scenario.name == name.toUtf8())
            return scenario;
    }
    qFatal("tests/docs/examples.scenarios has no scenario %s", qPrintable(name));
}

/// What `diagnose [ARGUMENT]` prints on a terminal for a scenario.
QString exampleDiagnosis(const QString& name, const QString& command, const QString& uri)
{
    const replay::Scenario scenario = exampleScenario(name);
    replay::ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    replay::Replay observer(workload, !command.contains(u"--no-trace"));
    if (const QString argument = command.section(u' ', 2, 2).remove(u'\''); argument.size() > 0 && argument[0] != u'-')
        observer.ask(LockQuery::ofArgument(argument.toUtf8()));
    CommandTarget target;
    target.uris = { uri };
    Incident incident { observer.diagnose(), uri, target };
    if (const std::optional<QueryAnswer>& answer = observer.answer())
        incident.answer = std::make_shared<const QueryAnswer>(*answer);
    incident.facts = observer.facts(incident.diagnosis);
    return incidentToText(incident, false, exampleWidth, TextReader::Person);
}

/// Standard output on a wide terminal without color.
CliResult runOnExampleTerminal(const CliFixture& cli, const QStringList& arguments)
{
    QProcessEnvironment environment = cli.environment();
    environment.insert(u"TERM"_s, u"dumb"_s);
    PseudoTerminal terminal(200, 50);
    const QStringList shell { u"-c"_s, uR"("$0" "$@" 2>/dev/null; s=$?; echo "[end]"; exit $s)"_s, cliPath() };
    const auto process = terminal.start(u"/bin/sh"_s, shell + arguments, environment);
    if (!terminal.waitFor("[end]"))
        return {};

    CliResult result = CliFixture::finish(*process);
    result.out = QString::fromUtf8(terminal.output()).remove(u'\r').section(u"[end]"_s, 0, 0).toUtf8();
    return result;
}

/// Output without what differs between two runs against a real server.
QString withoutChance(QString text)
{
    static const QRegularExpression uuid(u"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\\b[0-9a-f]{8}\\b"_s);
    static const QRegularExpression time(u"([≥≤~] )?[0-9.]+ (ms|s|m|h)\\b( \\d+ s\\b)?|(?<=  )unknown(?=\n)"_s);
    static const QRegularExpression number(u"\\d+"_s);
    return text.replace(uuid, u"ID"_s).replace(time, u"TIME"_s).replace(number, u"N"_s).simplified();
}

struct Threshold {
    QString name;
    QString value; ///< with its unit
};

QString thresholdTime(qint64 ms)
{
    for (const auto& [unit, name] : { std::pair(3'600'000, "h"), { 60'000, "min" }, { 1000, "s" } }) {
        if (ms % unit == 0)
            return u"%1 %2"_s.arg(ms / unit).arg(QLatin1StringView(name));
    }
    return u"%1 ms"_s.arg(ms);
}

/// The constants of thresholds.h.
QList<Threshold> readThresholds()
{
    static const QRegularExpression constant(uR"(^inline constexpr (\S+) (\w+) [={] ?(.*?)[ }]*;)"_s);
    QList<Threshold> all;
    for (const QStringList lines = sourceText(u"core/assessment/thresholds.h"_s).split(u'\n');
         const QString& line : lines) {
        if (const QRegularExpressionMatch match = constant.match(line); match.hasMatch()) {
            const QString value = match.captured(3).remove(u'\'');
            all += { match.captured(2),
                match.captured(1) == u"Milliseconds" ? thresholdTime(value.toLongLong()) : value };
        }
    }
    return all;
}

/// The paragraphs of descriptions.txt by rule name, with the values of their thresholds.
QMap<QString, QString> readRuleDescriptions(const QList<Threshold>& thresholds)
{
    QString text = sourceText(u"core/assessment/rules/descriptions.txt"_s);
    for (const Threshold& threshold : thresholds)
        text.replace(u'{' + threshold.name + u'}', threshold.value);
    QMap<QString, QString> descriptions;
    for (const QStringList paragraphs = text.split(u"\n\n"_s); const QString& paragraph : paragraphs) {
        if (!paragraph.startsWith(u'#'))
            descriptions.insert(paragraph.section(u'\n', 0, 0), paragraph.section(u'\n', 1).trimmed());
    }
    return descriptions;
}

/// Metrics from a meter that has seen a lock with waiters, and that has every optional source.
QString exampleMetrics()
{
    const replay::Scenario scenario = exampleScenario(u"deadlock"_s);
    replay::ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    replay::ModelWatch watch(workload.server(), nullptr);
    watch.review();
    LockMeter meter(workload.server());
    meter.take(watch.takeDelta());
    const AlertJudge judge;
    return QString::fromUtf8(meter.text(
        MetricsForm::Prometheus, { RecorderStatus(), 0, &judge, { HookCounts() }, std::make_shared<ProblemReport>() }));
}

} // namespace

/// The generated pages of docs/reference and the output in the manual's examples are what the code produces today.
class GeneratedPagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void commands();
    void options();
    void problems();
    void metrics();
    void examples_data();
    void examples();

private:
    [[nodiscard]] QString helpBlock(const QString& heading, const QString& topic);
    [[nodiscard]] QString sandboxOutput(QString command, const QString& shown);

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<QProcess> m_sandbox;
    QString m_sandboxUri;
};

void GeneratedPagesTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"lockscope-config"_s));
    m_cli->setEnvironment(u"LOCKSCOPE_LANGUAGE"_s, u"en"_s);
    for (const char* name : { "LOCKSCOPE_FAMILIES_FILE", "LOCKSCOPE_ALERTS_FILE" }) {
        m_cli->clearEnvironment(QString::fromLatin1(name));
        qunsetenv(name);
    }
    qputenv("XDG_CONFIG_HOME", exampleConfigHome);
    qputenv("TZ", "UTC");
    tzset();
    installTranslations(*QCoreApplication::instance(), QLocale(QLocale::English)); // for the plurals
}

QString GeneratedPagesTest::helpBlock(const QString& heading, const QString& topic)
{
    QString text = QString::fromUtf8(m_cli->run(QString(u"help "_s + topic).trimmed().split(u' ')).out);
    text.replace(m_cli->path(u"lockscope-config"_s), u"~/.config"_s);
    text.replace(QFileInfo(sourcePath(u"resources/hooks"_s)).canonicalFilePath(), u"PREFIX/share/lockscope/hooks"_s);
    return u"\n## %1\n\n```text\n%2\n```\n"_s.arg(heading, text.section(u"\nSee also:"_s, 0, 0).trimmed());
}

void GeneratedPagesTest::commands()
{
    QString page = generatedPageHead("Commands", "the output of `lockscope-cli help`")
        + u"\nEvery command also accepts the [shared options](options.md).\n"_s + helpBlock(u"Overview"_s, {});
    for (const cli::CommandPointer& command : cli::allCommands())
        page += helpBlock(u'`' + command->name() + u'`', command->name());
    verifyGeneratedPage(sourcePath(u"docs/reference/commands.md"_s), page);
}

void GeneratedPagesTest::options()
{
    verifyGeneratedPage(sourcePath(u"docs/reference/options.md"_s),
        generatedPageHead("Shared options", "the output of `lockscope-cli help`")
            + u"\nAll [commands](commands.md) accept these options.\n"_s + helpBlock(u"Connection"_s, u"connection"_s)
            + helpBlock(u"Scanning"_s, u"scanning"_s) + helpBlock(u"Filter"_s, u"filter"_s));
}

void GeneratedPagesTest::problems()
{
    const QList<Threshold> thresholds = readThresholds();
    QCOMPARE(thresholds.size(), sourceText(u"core/assessment/thresholds.h"_s).count(u"\ninline constexpr "_s));
    QMap<QString, QString> descriptions = readRuleDescriptions(thresholds);
    QString page
        = generatedPageHead("Problems", "`core/assessment/rules/descriptions.txt` and `core/assessment/thresholds.h`");
    page += u"\nA [diagnosis](diagnosis.md) gives each problem a kind, and names the rule that found it.\n"_s;
    for (int kind = 0; kind < problemKindCount; ++kind) {
        page += u"\n## `%1`\n"_s.arg(problemKindName(ProblemKind(kind)));
        for (int rule = 0; rule <= int(Rule::LongWaits); ++rule) {
            const QString name = ruleName(Rule(rule));
            if (problemKindOf(Rule(rule)) != ProblemKind(kind))
                continue;
            QVERIFY2(descriptions.contains(name), qPrintable(u"descriptions.txt lacks the rule "_s + name));
            page += u"\n### `%1`\n\n%2\n"_s.arg(name, descriptions.take(name));
        }
    }
    QCOMPARE(descriptions.keys(), QStringList());
    QVERIFY2(!page.contains(u'{'), "descriptions.txt names a threshold that does not exist");
    verifyGeneratedPage(sourcePath(u"docs/reference/problems.md"_s), page);
}

void GeneratedPagesTest::metrics()
{
    static const QRegularExpression metric(uR"(# HELP (\S+) (.*)\n# TYPE \S+ (\w+)\n(\w.*)?)"_s);
    static const QRegularExpression reversed(uR"((# TYPE .*\n)(# HELP .*\n))"_s);
    static const QRegularExpression label(uR"([{,](\w+)=")"_s);
    QString text = exampleMetrics();
    if (text.startsWith(u"# TYPE"))
        text.replace(reversed, uR"(\2\1)"_s);
    QString page = generatedPageHead("Metrics", "the recorder's `/metrics` page")
        + u"\nSee [Prometheus and Grafana](recorder.md#prometheus-and-grafana) for the setup and the optional "
          u"labels.\n\n"
          "| Metric | Type | Labels | Meaning |\n| --- | --- | --- | --- |\n"_s;
    qsizetype count = 0;
    for (auto matches = metric.globalMatch(text); matches.hasNext(); ++count) {
        const QRegularExpressionMatch match = matches.next();
        QStringList labels;
        for (auto names = label.globalMatch(match.captured(4)); names.hasNext();)
            labels += u'`' + names.next().captured(1) + u'`';
        page += u"| `%1` | %2 | %3 | %4 |\n"_s.arg(
            match.captured(1), match.captured(3), labels.join(u", "), match.captured(2));
    }
    QCOMPARE(count, text.count(u"# HELP "_s));
    verifyGeneratedPage(sourcePath(u"docs/reference/metrics.md"_s), page);
}

/// What a command prints on standard output against `lockscope-cli sandbox`. Tokens and times differ in each run, so
/// the text that is `shown` stays unless something else has changed.
QString GeneratedPagesTest::sandboxOutput(QString command, const QString& shown)
{
    if (!m_sandbox) {
        m_sandbox = m_cli->start({ u"sandbox"_s });
        if (QTest::qWaitFor([this] { return m_sandbox->canReadLine(); }, leastPatienceMs))
            m_sandboxUri = QString::fromUtf8(m_sandbox->readLine()).trimmed();
        m_cli->setEnvironment(u"LOCKSCOPE_URI"_s, m_sandboxUri);
    }
    const QStringList arguments = QProcess::splitCommand(command.replace(u'\'', u'"')).sliced(1);
    // The reader of the manual sees the terminal's headers.
    const CliResult result
        = arguments.first() == u"list" ? runOnExampleTerminal(*m_cli, arguments) : m_cli->run(arguments);
    const QString text = QString::fromUtf8(result.status == 0 ? result.out : result.err)
                             .replace(m_sandboxUri, QLatin1StringView(exampleSandboxUri));
    return withoutChance(text) == withoutChance(shown) ? shown : text;
}

void GeneratedPagesTest::examples_data()
{
    QTest::addColumn<QString>("page");
    for (const QString& readme : { u"README.md"_s, u"README.zh-CN.md"_s })
        QTest::newRow(qPrintable(readme)) << readme;
    for (QDirIterator files(sourcePath(u"docs"_s), { u"*.md"_s }, QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();) {
        const QString page = QDir(sourcePath({})).relativeFilePath(files.next());
        if (sourceText(page).contains(u"```console "))
            QTest::newRow(qPrintable(page)) << page;
    }
}

/// A block that opens with `console scenario=NAME` or `console sandbox` has one command, followed by its output.
void GeneratedPagesTest::examples()
{
    QFETCH(const QString, page);
    static const QRegularExpression block(
        uR"(```console (?:scenario=(\S+)|sandbox)\n\$ (lockscope-cli .*)\n((?s).*?)```)"_s);
    const QString stored = sourceText(page);
    const bool usesSandbox = page.endsWith(u"tutorial.md") || page.startsWith(u"README");
    const QString uri = usesSandbox ? QLatin1StringView(exampleSandboxUri) : "redis://db-1:6379/0"_L1;
    QString text;
    qsizetype copied = 0;
    qsizetype count = 0;
    for (auto matches = block.globalMatch(stored); matches.hasNext(); ++count) {
        const QRegularExpressionMatch match = matches.next();
        const QString output = match.captured(1).isEmpty()
            ? sandboxOutput(match.captured(2), match.captured(3))
            : exampleDiagnosis(match.captured(1), match.captured(2), uri);
        text += stored.sliced(copied, match.capturedStart(3) - copied) + output.trimmed() + u'\n';
        copied = match.capturedEnd(3);
    }
    if (m_sandbox) {
        m_sandbox->terminate();
        QCOMPARE(CliFixture::finish(*std::exchange(m_sandbox, nullptr)).status, 0);
    }
    QCOMPARE(count, stored.count(u"```console "_s));
    verifyGeneratedPage(sourcePath(page), text + stored.sliced(copied));
}

QTEST_GUILESS_MAIN(GeneratedPagesTest)
#include "tst_generatedpages.moc"
