// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// What a newcomer can do with only the program's own output.
class CliFirstStepsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void theSandboxServesOtherCommandsUntilItIsStopped();
    void theSandboxTakesNoServer();
    void theHelpIsEnoughForAFirstWebhook();
    void aCheckOfAnotherFamiliesFileNamesTheOneInUse();
    void theStressVerdictComesFirst();

private:
    CliResult run(const QString& line) { return m_cli->run(line.split(u' ')); }
    [[nodiscard]] QString configFile(const QString& name) const { return m_cli->path(u"config/lockscope/"_s + name); }

    std::unique_ptr<CliFixture> m_cli;
    int m_receivedAlerts = 0;
};

void CliFirstStepsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_cli->clearEnvironment(u"LOCKSCOPE_FAMILIES_FILE"_s);
    m_cli->clearEnvironment(u"LOCKSCOPE_ALERTS_FILE"_s);
    QVERIFY(QDir().mkpath(configFile({})));
}

void CliFirstStepsTest::theSandboxServesOtherCommandsUntilItIsStopped()
{
    const std::unique_ptr<QProcess> sandbox = m_cli->start({ u"sandbox"_s, u"--json"_s });
    QTRY_VERIFY_WITH_TIMEOUT(sandbox->canReadLine(), 30'000);
    const QString uri = CliResult { 0, sandbox->readLine(), {} }.json().value(u"uri").toString();
    const QString socket = QUrl(uri).path();
    QVERIFY2(QFileInfo::exists(socket) && uri != m_cli->uri(), qPrintable(uri));
    const CliResult released
        = run(u"force-release lock:tenant:31:migration --any-token --yes --reason test --uri "_s + uri);
    const QString undo = QString::fromUtf8(released.out).section(u"to undo: lockscope-cli "_s, 1).section(u'\n', 0, 0);
    QVERIFY2(run(undo + u" --yes"_s).out.contains("restored"), QByteArray(released.out + released.err).constData());
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "0"); // the server of $LOCKSCOPE_URI
    sandbox->terminate();
    QCOMPARE(CliFixture::finish(*sandbox).status, 0);
    QVERIFY(!QFileInfo::exists(socket));
}

void CliFirstStepsTest::theSandboxTakesNoServer()
{
    const CliResult result = run(u"sandbox --uri "_s + m_cli->uri());
    QCOMPARE(result.status, 2);
    QVERIFY2(result.err.contains("its own server"), result.err.constData());
}

void CliFirstStepsTest::theHelpIsEnoughForAFirstWebhook()
{
    SKIP_WITHOUT(u"python3"_s);
    QVERIFY(run(u"alerts --test-hook team"_s).err.contains(configFile(u"alerts.conf"_s).toUtf8()));
    static const QRegularExpression steps(uR"(\n(/.*):\n(  \[hook.*\n.* )https://\S+\n.*\n  lockscope-cli (.*))"_s);
    const QRegularExpressionMatch help = steps.match(QString::fromUtf8(run(u"help alerts"_s).out));
    QCOMPARE(help.captured(1), configFile(u"alerts.conf"_s));
    QTcpServer receiver;
    QVERIFY(receiver.listen(QHostAddress::LocalHost));
    connect(&receiver, &QTcpServer::newConnection, this, [this, server = &receiver] {
        QTcpSocket* socket = server->nextPendingConnection();
        connect(socket, &QTcpSocket::readyRead, socket, [this, socket] {
            if (socket->readAll().contains("Test alert")) {
                ++m_receivedAlerts;
                socket->write("HTTP/1.0 204 No Content\r\n\r\n");
            }
        });
    });
    const QString url = u"http://127.0.0.1:%1/\n"_s.arg(receiver.serverPort());
    QVERIFY(saveFile(help.captured(1), QString(help.captured(2) + url).toUtf8()));
    QCOMPARE(run(u"alerts --check"_s).status, 0);
    const std::unique_ptr<QProcess> test = m_cli->start(help.captured(3).split(u' '));
    QTRY_COMPARE_WITH_TIMEOUT(test->state(), QProcess::NotRunning, 30'000);
    QVERIFY2(test->exitCode() == 0, test->readAllStandardError().constData());
    QCOMPARE(m_receivedAlerts, 2);
}

void CliFirstStepsTest::aCheckOfAnotherFamiliesFileNamesTheOneInUse()
{
    const QString used = configFile(u"families.conf"_s);
    const QString other = m_cli->path(u"other.conf"_s);
    QVERIFY(run(u"help families"_s).out.contains(used.toUtf8()));
    QVERIFY(run(u"families --check "_s + other).err.contains(used.toUtf8()));
    for (const QString& path : { used, other })
        QVERIFY(saveFile(path, "[group a]\nkey = a:*\nrole = throttle\n"));
    QVERIFY(run(u"families --check "_s + other).err.contains(u"reads %1, not this file"_s.arg(used).toUtf8()));
    QVERIFY(!run(u"families --check "_s + used).err.contains("not this file"));
}

void CliFirstStepsTest::theStressVerdictComesFirst()
{
    const CliResult result = run(u"stress --no-checks --strategy lua --sections 20"_s);
    QVERIFY2(result.out.startsWith("no violation\n"), QByteArray(result.out + result.err).constData());
}

QTEST_GUILESS_MAIN(CliFirstStepsTest)
#include "tst_clifirststeps.moc"
