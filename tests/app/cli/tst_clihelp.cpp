// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/cellwidth.h"
#include "cli/commands/commands.h"
#include "cli/session/sharedoptions.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

using namespace lockscope;
using namespace lockscope::cli;

/// What `help` says, and that its examples work as they are typed.
class CliHelpTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void allCommandsHaveALineInTheirGroup();
    void theMainHelpIsShortAndTopicsHaveTheRest();
    void everyHelpFits80Columns_data();
    void everyHelpFits80Columns();
    void theHelpLeadsToShellCompletion();
    void aCommandTellsItsOwnOptions_data();
    void aCommandTellsItsOwnOptions();
    void similarCommandsAreCompared();
    void stressGroupsItsOptionsByMode();
    void aDurationThatIsTooShortNamesTheMinimum();
    void anOptionTakesAValueInAllCommandsOrInNone();
    void examplesWorkAsTyped_data();
    void examplesWorkAsTyped();

private:
    CliResult run(const QString& arguments) { return m_cli->run(arguments.split(QLatin1Char(' '))); }
    void write(const QString& name, const QByteArray& text);
    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<CliFixture> m_billing; // the second saved connection of the examples
};

void CliHelpTest::write(const QString& name, const QByteArray& text)
{
    QFile file(m_cli->path(name));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
}

void CliHelpTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    const QString programs = QFileInfo(cliPath()).path();
    m_cli->setEnvironment(QStringLiteral("PATH"), programs + QLatin1Char(':') + qEnvironmentVariable("PATH"));
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    write(QStringLiteral("backup.sh"), "#!/bin/sh\n");
    write(QStringLiteral("start-workers.sh"), "#!/bin/sh\n");
    write(QStringLiteral("export.sh"),
        "#!/bin/sh\nredis-cli -u $REDIS_URL SET export $$ NX EX 60 | grep -qx OK && echo exported\n");
    write(QStringLiteral("families.conf"), "[family billing]\nkey = billing:<order>:lock\n");
    m_billing = std::make_unique<CliFixture>(cliPath());
    QVERIFY(QDir().mkpath(m_cli->path(QStringLiteral("config/lockscope"))));
    write(QStringLiteral("config/lockscope/connections.json"),
        R"({"version": 1, "connections": [{"name": "orders", "uris": [")" + m_cli->uri().toUtf8()
            + R"("]}, {"name": "billing", "uris": [")" + m_billing->uri().toUtf8() + R"("]}]})");
}

void CliHelpTest::init()
{
    m_cli->ask({ "FLUSHALL" });
    m_cli->ask({ "SET", "lock:orders:42", "web-3:2231:1763841600123", "PX", "60000" });
    m_cli->ask({ "SET", "lock:deploy", "0c5e8a36-7f0b-4d0e-9d57-2f6f3a1f6c11", "PX", "60000" });
    write(QStringLiteral("token.txt"), "0c5e8a36-7f0b-4d0e-9d57-2f6f3a1f6c11\n");
}

void CliHelpTest::allCommandsHaveALineInTheirGroup()
{
    const CliResult help = run(QStringLiteral("--help"));
    QCOMPARE(help.status, 0);
    QCOMPARE(run(QStringLiteral("help")).out, help.out);
    for (const CommandPointer& command : allCommands()) {
        const QByteArray line
            = "\n  " + command->name().toUtf8().leftJustified(20) + command->facts().summary.toUtf8() + '\n';
        QVERIFY2(help.out.contains(line), line.constData());
    }
}

void CliHelpTest::everyHelpFits80Columns_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("English") << QStringLiteral("en");
    QTest::newRow("Chinese") << QStringLiteral("zh_CN");
}

void CliHelpTest::everyHelpFits80Columns()
{
    QFETCH(const QString, language);
    CliFixture cli(cliPath());
    cli.setEnvironment(QStringLiteral("LOCKSCOPE_LANGUAGE"), language);

    QStringList topics = QStringLiteral("connection scanning filter manual").split(u' ');
    for (const CommandPointer& command : allCommands())
        topics += command->name();

    QByteArray pages = cli.run({}).err + cli.run({ QStringLiteral("help") }).out;
    for (const QString& topic : std::as_const(topics)) {
        const CliResult help = cli.run({ QStringLiteral("help"), topic });
        QVERIFY2(help.status == 0, help.err.constData());
        pages += help.out;
    }

    QStringList wideLines = QString::fromUtf8(pages).split(u'\n');
    // A path cannot be wrapped, so it has a line of its own.
    wideLines.removeIf([](const QString& line) { return cellWidth(line) <= 80 || line.startsWith(u'/'); });
    QVERIFY2(wideLines.isEmpty(), qPrintable(wideLines.join(u'\n')));
}

void CliHelpTest::theHelpLeadsToShellCompletion()
{
    QVERIFY(run(QStringLiteral("help")).out.contains("\n  help manual  "));

    const QByteArray topic = run(QStringLiteral("help manual")).out;
    QVERIFY2(topic.contains("source <(lockscope-cli manual bash)"), topic.constData());
    QCOMPARE(run(QStringLiteral("manual --help")).out, topic);

    for (const char* line : { "completion bash", "manual", "manual csh" }) {
        const CliResult result = run(QString::fromLatin1(line));
        QVERIFY2(result.status == 2 && result.err.contains("'manual bash'"), result.err.constData());
    }
}

void CliHelpTest::aCommandTellsItsOwnOptions_data()
{
    QTest::addColumn<QString>("name");
    for (const CommandPointer& command : allCommands())
        QTest::newRow(command->facts().name) << command->name();
}

void CliHelpTest::aCommandTellsItsOwnOptions()
{
    QFETCH(const QString, name);
    const CliResult help = run(name + QStringLiteral(" --help"));
    QCOMPARE(help.status, 0);
    QCOMPARE(run(QStringLiteral("help ") + name).out, help.out);
    const std::vector<CommandPointer> commands = allCommands();
    const cli::Command& command
        = **std::ranges::find_if(commands, [&name](const CommandPointer& one) { return one->name() == name; });
    for (const Option& option : command.options())
        QVERIFY2(help.out.contains(QByteArray("\n  --" + QByteArray(option.name))), option.name);
    QCOMPARE(help.out.contains("\nTIME is a duration"), help.out.contains(" TIME"));

    const QByteArray joined = QByteArray(help.out).replace("\\\n    ", ""); // as a shell joins continued lines
    QVERIFY(command.facts().examples.size() >= 2);
    for (const cli::Command::Example& example : command.facts().examples)
        QVERIFY2(joined.contains(QByteArray("\n  " + example.line.toUtf8() + '\n')), qPrintable(example.line));
}

void CliHelpTest::similarCommandsAreCompared()
{
    for (const char* name : { "diagnose", "trace", "doctor" }) {
        const QByteArray help = run(QStringLiteral("help ") + QLatin1StringView(name)).out;
        QVERIFY2(
            help.contains("\n  diagnose  ") && help.contains("\n  trace  ") && help.contains("\n  doctor  "), name);
    }
    QVERIFY(run(QStringLiteral("help audit")).out.contains("\n  history --actions  "));
    QVERIFY(run(QStringLiteral("help history")).out.contains("\n  audit  "));
    QVERIFY(!run(QStringLiteral("help list")).out.contains("Similar commands"));
}

void CliHelpTest::stressGroupsItsOptionsByMode()
{
    const QStringList sections
        = QString::fromUtf8(run(QStringLiteral("help stress")).out).split(QStringLiteral("\n\n"));
    const auto sectionOf = [&sections](const char* option) {
        return sections.filter(QStringLiteral("\n  --%1 ").arg(QLatin1StringView(option))).join(u'\n');
    };
    QVERIFY(sectionOf("junit").startsWith(u"Options:"));
    QVERIFY(sectionOf("work").startsWith(u"Test an unmodified program:"));
    QCOMPARE(sectionOf("observe"), sectionOf("like"));
    QVERIFY(sectionOf("clients").startsWith(u"Load and results"));
}

void CliHelpTest::aDurationThatIsTooShortNamesTheMinimum()
{
    const CliResult result = run(QStringLiteral("stress --like lock:a --observe 300ms"));
    QCOMPARE(result.status, 2);
    QVERIFY2(result.err.contains("at least 1"), result.err.constData());
}

/// It may stand before the command, where nobody knows yet which one is meant.
void CliHelpTest::anOptionTakesAValueInAllCommandsOrInNone()
{
    QHash<QString, bool> takesValue;
    const auto check = [&takesValue](const std::vector<Option>& options, QByteArrayView ofCommand = {}) {
        for (const Option& option : options) {
            const bool takes = option.value[0] != '\0';
            // `families --check FILE` and `alerts --check` are in the manual; the first is meant before a command.
            if (ofCommand == "alerts" && QByteArrayView(option.name) == "check")
                continue;
            QVERIFY2(takesValue.value(QString::fromLatin1(option.name), takes) == takes, option.name);
            takesValue.insert(QString::fromLatin1(option.name), takes);
        }
    };
    Invocation nobody;
    check(sharedOptions(nobody));
    for (const CommandPointer& command : allCommands())
        check(command->options(), command->facts().name);
}

void CliHelpTest::examplesWorkAsTyped_data()
{
    QTest::addColumn<QString>("line");
    for (const CommandPointer& command : allCommands()) {
        for (const cli::Command::Example& example : command->facts().examples)
            QTest::newRow(qPrintable(example.line)) << example.line;
    }
}

void CliHelpTest::examplesWorkAsTyped()
{
    QFETCH(QString, line);
    if (line.contains(QLatin1StringView(" restore "))) {
        for (const char* end : { "", "-wal", "-shm", ".head" })
            QFile::remove(m_cli->auditFile() + QLatin1StringView(end));
        m_cli->run({ QStringLiteral("force-release"), QStringLiteral("lock:orders:42"), QStringLiteral("--any-token"),
            QStringLiteral("--yes"), QStringLiteral("--reason"), QStringLiteral("test") });
    }
    if (line.contains(QLatin1StringView("acquire lock:deploy")))
        m_cli->ask({ "DEL", "lock:deploy" });
    static const QRegularExpression longWait(QStringLiteral("--duration \\d+[smh]"));
    line.replace(longWait, QStringLiteral("--duration 1s"));
    // Without an end of its own, a watch goes on until somebody has seen enough.
    const bool goesOn = line.startsWith(QLatin1StringView("lockscope-cli watch"))
        || line.startsWith(QLatin1StringView("lockscope-cli record"));
    if (goesOn && !line.contains(QLatin1StringView("--duration")))
        line += QStringLiteral(" --duration 1s");
    QProcess shell;
    shell.setProcessEnvironment(m_cli->environment());
    shell.setWorkingDirectory(QFileInfo(m_cli->auditFile()).path());
    shell.start(QStringLiteral("/bin/sh"), { QStringLiteral("-c"), line });
    const CliResult result = CliFixture::finish(shell);
    const bool isDoctor = line.contains(QLatin1StringView(" doctor")); // a test's server keeps nothing on disk
    QVERIFY2(result.status == 0 || (isDoctor && result.status == 5), result.err.constData());
}

void CliHelpTest::theMainHelpIsShortAndTopicsHaveTheRest()
{
    const QByteArray help = run(QStringLiteral("help")).out;
    qsizetype rows = 0; // on a terminal with 80 columns
    for (const QByteArrayList lines = help.trimmed().split('\n'); const QByteArray& line : lines)
        rows += 1 + (line.size() - 1) / 80;
    QVERIFY2(rows <= 50, help.constData());
    const QByteArray connection = run(QStringLiteral("help connection")).out;
    QVERIFY(connection.contains("\n  --uri") && connection.contains("\n  -h HOST") && !help.contains("\n  --uri"));
    QVERIFY(help.contains("help connection") && help.contains("help scanning"));
    const QByteArray all = help + connection + run(QStringLiteral("help scanning")).out;
    Invocation nobody;
    for (const Option& option : sharedOptions(nobody))
        QVERIFY2(all.contains(QByteArray("\n  --" + QByteArray(option.name))), option.name);
}

QTEST_GUILESS_MAIN(CliHelpTest)
#include "tst_clihelp.moc"
