// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/commands.h"
#include "connections/savedconnections.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testprograms.h"

#include <QStandardPaths>
#include <QTest>

namespace lockscope {

/// What the program says for its man page, and to a shell in which somebody presses Tab.
class CliManualTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theManPageHasEverything();
    void proposes_data();
    void proposes();
    void nobodyIsAskedAndNothingStarted_data();
    void nobodyIsAskedAndNothingStarted();
    void aShellCompletesAKey_data();
    void aShellCompletesAKey();

private:
    /// As the words stand at the end of a line with what is typed of them.
    [[nodiscard]] QByteArrayList wordsFor(const QString& line);

    CliFixture m_cli { cliPath() };
};

QByteArrayList CliManualTest::wordsFor(const QString& line)
{
    const CliResult answer = m_cli.run({ QStringLiteral("manual"), QStringLiteral("words"), line });
    QByteArrayList words;
    for (const QByteArray& entry : answer.out.split('\n'))
        words += entry.split('\t').first();
    return words;
}

void CliManualTest::theManPageHasEverything()
{
    const CliResult page = m_cli.run({ QStringLiteral("manual"), QStringLiteral("man") });
    QCOMPARE(page.status, 0);
    const QByteArray text = QByteArray(page.out).replace("\\-", "-");
    for (const cli::CommandPointer& command : cli::allCommands()) {
        QVERIFY2(text.contains(QByteArray(".SS \"" + command->name().toUtf8())), command->facts().name);
        for (const cli::Option& option : command->options())
            QVERIFY2(text.contains(QByteArray(QByteArray("\\fB--") + option.name + "\\fR")), option.name);
    }
    QVERIFY(text.contains("130 interrupted"));
}

void CliManualTest::proposes_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QByteArrayList>("wanted");
    QTest::addColumn<QByteArrayList>("unwanted");
    const auto row = [](const char* line, const QByteArrayList& wanted, const QByteArrayList& unwanted = {}) {
        QTest::newRow(line) << QString::fromLatin1(line) << wanted << unwanted;
    };
    row("lockscope-cli ", { "words", "list", "force-release" }, { "lock:orders:42", "manual" });
    row("LC_ALL=C /opt/lockscope-cli --timeout 5 sh", { "words", "show" });
    row("lockscope-cli show ", { "lock:orders:42", "lock:with blank" }, { "list", "plain-data" });
    row("lockscope-cli --db 1 show ", { "words" }, { "lock:orders:42" });
    row("lockscope-cli show lock:a ", { "words" }, { "lock:orders:42" });
    row("lockscope-cli families --mark ", { "lock:orders:42" });
    row("lockscope-cli restore ", { "words" }, { "lock:orders:42" });
    row("lockscope-cli force-release --", { "--expect-token", "--uri" }, { "--strategy" });
    row("lockscope-cli list --pace ", { "auto", "gentle", "full" });
    row("lockscope-cli list --pace=", { "--pace=gentle" });
    row("lockscope-cli list --family ", { "redisson", "billing" });
    row("lockscope-cli --connection ", { "Lab/orders" });
    row("lockscope-cli record --deployment ", { "Lab/orders" });
    row("lockscope-cli --connection Lab/orders show '", { "lock:orders:42" });
    row("lockscope-cli stress --fault ", { "pause-client" });
    row("lockscope-cli list --password-file ", { "files" });
    row("lockscope-cli acquire lock:a -- ma", { "command" });
    row("lockscope-cli nonsense ", { "words" }, { "list", "lock:orders:42" });
}

void CliManualTest::proposes()
{
    QFETCH(const QString, line);
    QFETCH(const QByteArrayList, wanted);
    QFETCH(const QByteArrayList, unwanted);
    m_cli.ask({ "SET", "lock:orders:42", "worker-3:4242", "PX", "600000" });
    m_cli.ask({ "SET", "lock:with blank", "worker-3:4243", "PX", "600000" });
    m_cli.ask({ "SET", "plain-data", "some text of somebody" });
    m_cli.setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli.path(QStringLiteral("config")));
    SavedConnection saved;
    saved.id = QStringLiteral("1");
    saved.name = QStringLiteral("orders");
    saved.group = QStringLiteral("Lab");
    saved.specs = { *parseConnectionUri(m_cli.uri()) };
    const SavedConnectionsFile book(m_cli.path(QStringLiteral("config/lockscope/connections.json")));
    QVERIFY(book.update([&saved](SavedConnections& all) { all.put(saved); }));
    QFile families(m_cli.path(QStringLiteral("config/lockscope/families.conf")));
    QVERIFY(
        families.open(QIODevice::WriteOnly) && families.write("[family billing]\nkey = billing:<order>:lock\n") > 0);
    families.close();

    const QByteArrayList words = wordsFor(line);
    for (const QByteArray& word : wanted)
        QVERIFY2(words.contains(word), QByteArray(word + " is missing: " + words.join(' ')).constData());
    for (const QByteArray& word : unwanted)
        QVERIFY2(!words.contains(word), word.constData());
}

void CliManualTest::nobodyIsAskedAndNothingStarted_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("sandbox") << QStringLiteral("--uri sandbox:?workload=demo");
    QTest::newRow("password command") << QStringLiteral("--connection guarded");
    QTest::newRow("nobody there") << QStringLiteral("--uri unix:///nowhere.sock");
}

void CliManualTest::nobodyIsAskedAndNothingStarted()
{
    QFETCH(const QString, options);
    m_cli.setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli.path(QStringLiteral("config")));
    SavedConnection saved;
    saved.id = QStringLiteral("2");
    saved.name = QStringLiteral("guarded");
    saved.specs = { *parseConnectionUri(m_cli.uri()) };
    saved.passwordSource = PasswordSource::Command;
    saved.passwordCommand = { QStringLiteral("touch"), m_cli.path(QStringLiteral("asked")) };
    const SavedConnectionsFile book(m_cli.path(QStringLiteral("config/lockscope/connections.json")));
    QVERIFY(book.update([&saved](SavedConnections& all) { all.put(saved); }));
    QCOMPARE(wordsFor(QStringLiteral("lockscope-cli %1 show ").arg(options)), QByteArrayList({ "words", "" }));
    QVERIFY(!QFile::exists(m_cli.path(QStringLiteral("asked"))));
}

void CliManualTest::aShellCompletesAKey_data()
{
    QTest::addColumn<QString>("shell");
    QTest::addColumn<QStringList>("options");
    QTest::addColumn<QString>("load");
    QTest::addColumn<QByteArray>("typed");
    const auto row = [](const char* name, const char* shell, const QStringList& options, const char* load,
                         const char* typed) {
        QTest::newRow(name) << QString::fromLatin1(shell) << options << QString::fromLatin1(load) << QByteArray(typed);
    };
    const QStringList bash { QStringLiteral("--norc"), QStringLiteral("--noprofile"), QStringLiteral("-i") };
    row("bash", "bash", bash, ". %1", "lock:ord\t");
    row("bash, behind a colon", "bash", bash, ". %1", "lock:orders:\t");
    row("bash, in quotes", "bash", bash, ". %1", "'lock:ord\t");
    row("bash, with a blank", "bash", bash, ". %1", "lock:wi\t");
    const QStringList zsh { QStringLiteral("-f"), QStringLiteral("-i") };
    const char* loadZsh
        = "autoload -U compinit && compinit -D -u && . %1 2>/dev/null; compdef _lockscope_cli lockscope-cli";
    row("zsh", "zsh", zsh, loadZsh, "lock:ord\t");
    row("zsh, with a blank", "zsh", zsh, loadZsh, "lock:wi\t");
    const QStringList fish { QStringLiteral("--no-config"), QStringLiteral("-i") };
    row("fish", "fish", fish, ". %1", "lock:ord\t");
    row("fish, with a blank", "fish", fish, ". %1", "lock:wi\t");
}

void CliManualTest::aShellCompletesAKey()
{
    QFETCH(const QString, shell);
    QFETCH(const QStringList, options);
    QFETCH(const QString, load);
    QFETCH(const QByteArray, typed);
    SKIP_WITHOUT(shell);
    m_cli.ask({ "SET", "lock:orders:42", "worker-3:4242", "PX", "600000" });
    m_cli.ask({ "SET", "lock:with blank", "worker-3:4242", "PX", "600000" });
    const QString script = m_cli.path(shell);
    QFile file(script);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(m_cli.run({ QStringLiteral("manual"), shell }).out) > 0);
    file.close();
    QProcessEnvironment environment = m_cli.environment();
    const QString programs = QFileInfo(cliPath()).path();
    environment.insert(QStringLiteral("PATH"), programs + QLatin1Char(':') + environment.value(QStringLiteral("PATH")));
    environment.insert(QStringLiteral("HOME"), m_cli.path(QStringLiteral("home")));
    environment.insert(QStringLiteral("TERM"), QStringLiteral("xterm"));

    PseudoTerminal terminal(200, 30);
    const auto process = terminal.start(shell, options, environment);
    // What is echoed of the line has not this word, but what it prints has.
    terminal.type(load.arg(script).toUtf8() + "; echo re''ady\r");
    QVERIFY2(terminal.waitFor("ready"), terminal.output().constData());
    terminal.type("lockscope-cli show " + typed);
    const bool isCompleted = terminal.waitFor(typed.contains("wi") ? "blank" : "42");
    terminal.type("\r");
    const bool isShown = isCompleted && terminal.waitFor("worker-3:4242");
    terminal.type("\x15"
                  "exit\r");
    QCOMPARE_NE(CliFixture::finish(*process).status, -1);
    QVERIFY2(isShown, terminal.output().constData());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliManualTest)
#include "tst_climanual.moc"
