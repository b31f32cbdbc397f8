// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testprograms.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QTest>

namespace lockscope {

/// Presses Tab in real interactive shells. Whatever quote is open, the completed word must name the key literally.
class CliCompletionTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void keysStayText_data();
    void keysStayText();
    void keysNeverBecomeOptionsOrUnbalanceQuotes();

private:
    [[nodiscard]] QProcessEnvironment shellEnvironment() const;
    /// The key that `show` found after `typed` was completed.
    [[nodiscard]] QByteArray completedKey(PseudoTerminal& terminal, const QByteArray& typed);

    const QByteArrayList m_keys { "lock:1:$(touch ran)`touch ran`(touch ran);touch ran;x",
        R"(lock:2:it's "q" \n \\ \' \$ !! a!b $HOME ~ * ? {a,b} [c] #&|<>%self @=)"
        "\xe5\xba\x93",
        "lock:3:\xff\t\n\\x41 x" };
    CliFixture m_cli { cliPath() };
    int m_runs = 0;
};

void CliCompletionTest::initTestCase()
{
    for (const QByteArray& key : m_keys + QByteArrayList { "--uri=lock:4", "lock:5:'" })
        m_cli.ask({ "SET", key, "worker-3:4242", "PX", "600000" });
}

QProcessEnvironment CliCompletionTest::shellEnvironment() const
{
    QProcessEnvironment environment = m_cli.environment();
    const QString programs = QFileInfo(cliPath()).path();
    environment.insert(QStringLiteral("PATH"), programs + u':' + environment.value(QStringLiteral("PATH")));
    environment.insert(QStringLiteral("HOME"), m_cli.path({}));
    environment.insert(QStringLiteral("TERM"), QStringLiteral("xterm"));
    return environment;
}

QByteArray CliCompletionTest::completedKey(PseudoTerminal& terminal, const QByteArray& typed)
{
    const QByteArray run = QByteArray::number(++m_runs);
    // The echo of the line does not contain the word that the line prints.
    terminal.type("lockscope-cli show " + typed + "\t --json >shown" + run + "; echo do''ne" + run + ".\r");
    QFile shown(m_cli.path(QString::fromLatin1("shown" + run)));
    if (!terminal.waitFor("done" + run + '.') || !shown.open(QIODevice::ReadOnly))
        return terminal.output().right(600);
    const QJsonDocument lock = QJsonDocument::fromJson(shown.readAll());
    if (!lock[u"exists"].toBool())
        return terminal.output().right(600);
    return lock[u"key"].toString().toUtf8() + QByteArray::fromBase64(lock[u"key_base64"].toString().toLatin1());
}

void CliCompletionTest::keysStayText_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QByteArray>("load");
    QTest::newRow("bash") << QStringLiteral("bash --norc --noprofile -i") << QByteArray(". ./bash");
    QTest::newRow("zsh") << QStringLiteral("zsh -f -i")
                         << QByteArray("autoload -U compinit && compinit -D -u && . ./zsh 2>/dev/null; "
                                       "compdef _lockscope_cli lockscope-cli");
    QTest::newRow("fish") << QStringLiteral("fish --no-config -i")
                          << QByteArray("set fish_autosuggestion_enabled 0; source ./fish");
}

void CliCompletionTest::keysStayText()
{
    QFETCH(const QString, command);
    QFETCH(const QByteArray, load);
    QStringList options = command.split(u' ');
    const QString shell = options.takeFirst();
    SKIP_WITHOUT(shell);
    QVERIFY(saveFile(m_cli.path(shell), m_cli.run({ QStringLiteral("manual"), shell }).out));
    PseudoTerminal terminal(200, 30);
    const auto process = terminal.start(shell, options, shellEnvironment());
    terminal.type("cd; " + load + "; echo re''ady\r");
    QVERIFY2(terminal.waitFor("ready"), terminal.output().constData());
    for (const char* form : { "lock:N", "\"lock:N", "'lock:N", "lock:\"N", "'lock:'N" }) {
        for (const QByteArray& key : m_keys) {
            const QByteArray found = completedKey(terminal, QByteArray(form).replace('N', key[5]));
            QVERIFY2(found == key, QByteArray(form + (": " + found)).constData());
        }
    }
    QCOMPARE(completedKey(terminal, "lock:2:it\\'s\\ "), m_keys[1]);
    QVERIFY(!QFile::exists(m_cli.path(QStringLiteral("ran"))));
    terminal.type("exit\r");
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void CliCompletionTest::keysNeverBecomeOptionsOrUnbalanceQuotes()
{
    const auto proposals = [this](const char* request, const char* line) {
        return m_cli.run({ QStringLiteral("manual"), QLatin1StringView(request), QLatin1StringView(line) }).out;
    };
    QVERIFY(proposals("words", "lockscope-cli show ").contains("\n--key=--uri=lock:4\t"));
    QVERIFY(proposals("words", "lockscope-cli show -- ").contains("\n--uri=lock:4\t"));
    QCOMPARE(proposals("bash-words", "lockscope-cli show 'lock:5"), "words\n");
    QCOMPARE(proposals("bash-words", "lockscope-cli show \"lock:5"), "words\nlock:5:'\n");
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliCompletionTest)
#include "tst_clicompletion.moc"
