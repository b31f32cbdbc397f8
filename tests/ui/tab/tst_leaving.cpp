// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditappender.h"
#include "audit/auditwindow.h"
#include "audit/restoredialog.h"
#include "deployment/livedeployment.h"
#include "operations/acquiredialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocksquestion.h"
#include "redis/sandboxserver.h"
#include "support/await.h"
#include "support/blockingclient.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"
#include "ui/tabinshell.h"
#include "ui/windowfixture.h"

#include <QLineEdit>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTemporaryDir>

namespace lockscope {

using namespace std::chrono_literals;

/// Whoever closes the window while a server that hangs owes an answer is asked.
class LeavingTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void anAcquisitionIsAwaited();
    void whatNobodyWantsAnyMoreIsNotAskedFor();
    void anAcquisitionIsCanceledDuringItsAuditEntry();
    void aForceReleaseIsAwaited();
    void aRestoreIsAwaited();
    void whoeverWillNotWaitGoes();

private:
    void acquireFromAHangingServer(const QString& key);
    void select(const QByteArray& key);
    void forceRelease(const QByteArray& key, bool isAnswered);
    void endWritePause();
    [[nodiscard]] QDialog* question() const;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<SandboxServer> m_server;
    Settings m_settings = Settings::inMemory();
    std::unique_ptr<TabInShell> m_host;
    DeploymentTab* m_window = nullptr;
};

void LeavingTest::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start();
    VERIFY_RESULT(server);
    m_server = std::move(*server);
    DeploymentTab::Options options;
    options.auditFile = m_folder->filePath(QStringLiteral("audit.db"));
    const auto factory
        = [file = options.auditFile](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions wanted;
        wanted.specs = { choice.spec };
        wanted.auditFile = file;
        wanted.hasWindow = true;
        wanted.timeout = 60s; // the answer comes, and no timeout instead of it
        return LiveDeployment::create(wanted).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    m_host = std::make_unique<TabInShell>(factory, m_settings, options);
    m_window = &m_host->window;
    m_window->connectTo({ m_server->spec(), false, {} });
    QTRY_VERIFY_WITH_TIMEOUT(m_window->status().completeness.complete, 20000);
}

void LeavingTest::cleanup()
{
    if (m_server) {
        m_server->resume();
        endWritePause();
    }
    m_host.reset();
    m_server.reset();
}

void LeavingTest::endWritePause() { BlockingClient(m_server->socketPath()).run({ "CLIENT", "UNPAUSE" }); }

QDialog* LeavingTest::question() const
{
    for (auto* question : m_host->shell.findChildren<SentActsQuestion*>()) {
        if (question->isVisible())
            return question;
    }
    return nullptr;
}

void LeavingTest::select(const QByteArray& key)
{
    AcquireRequest request;
    request.key = key;
    request.ttl = 120s;
    VERIFY_RESULT(await(m_window->deployment()->acquire(request)));
    QTRY_COMPARE_WITH_TIMEOUT(m_window->model()->rowCount(), 1, 10000);
    m_window->view()->selectLock(m_window->model()->recordAt(0)->id);
}

void LeavingTest::forceRelease(const QByteArray& key, bool isAnswered)
{
    select(key);
    m_window->registry().action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = m_window->forceRelease()->dialog();
    QVERIFY(dialog);
    dialog->findChild<QLineEdit*>()->setText(QStringLiteral("its holder is dead"));
    QPushButton* release = buttonIn(*dialog, QStringLiteral("Force-release"));
    QTRY_VERIFY(release->isEnabled());

    // The dialog reads the lock again before it sends the release, so the server must hold back only writes.
    BlockingClient client(m_server->socketPath());
    if (!isAnswered)
        client.run({ "CLIENT", "PAUSE", "600000", "WRITE" });
    release->click();
    if (isAnswered)
        QTRY_VERIFY_WITH_TIMEOUT(dialog->review().finished(), 10000);
    else
        QTRY_VERIFY(client.run({ "INFO", "clients" }).text.contains("blocked_clients:1"));
    dialog->reject();
}

void LeavingTest::acquireFromAHangingServer(const QString& key)
{
    m_window->registry().action(ActionId::Acquire)->trigger();
    auto* dialog = m_window->findChild<AcquireDialog*>();
    QVERIFY(dialog);
    dialog->findChild<QLineEdit*>()->setText(key);
    m_server->suspend();
    QTest::keyClick(dialog, Qt::Key_Return);
}

void LeavingTest::anAcquisitionIsAwaited()
{
    acquireFromAHangingServer(QStringLiteral("lock:mine"));
    QVERIFY(!m_host->shell.close());
    QVERIFY(question());
    QVERIFY(allText(*question()).contains(QStringLiteral("lock:mine")));
    m_server->resume();
    QTRY_VERIFY_WITH_TIMEOUT(!question(), 10000);
    QVERIFY(m_host->shell.isVisible());
    QCOMPARE(m_window->heldLocks()->heldCount(), 1);
    QVERIFY(!m_host->shell.close());
    QVERIFY(!question());
    QVERIFY(m_window->findChild<HeldLocksQuestion*>()); // what was taken is the next question
}

// Quitting closes the dialogs first.
void LeavingTest::whatNobodyWantsAnyMoreIsNotAskedFor()
{
    acquireFromAHangingServer(QStringLiteral("lock:mine"));
    m_window->findChild<AcquireDialog*>()->close();
    m_host->shell.end(); // waits until nobody takes a lock any more
    QTRY_VERIFY_WITH_TIMEOUT(!m_host->shell.isVisible(), 60000);
    QVERIFY(!question());
}

void LeavingTest::anAcquisitionIsCanceledDuringItsAuditEntry()
{
    // With an open connection, the audit entry is the first step that takes time.
    VERIFY_RESULT(await(m_window->deployment()->inspect({ "lock:mine", {} })));
    const QString file = m_folder->filePath(QStringLiteral("audit.db"));
    AuditIntent intent;
    intent.action = auditaction::writeArmed;
    VERIFY_RESULT(AuditAppender(file).appendIntents({ intent })); // creates the log

    // Another writer delays the entry until the dialog is closed. A command that has been sent cannot be canceled.
    {
        QSqlDatabase writer = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("writer"));
        writer.setDatabaseName(file);
        QVERIFY(writer.open());
        QVERIFY(QSqlQuery(writer).exec(QStringLiteral("BEGIN IMMEDIATE")));
        acquireFromAHangingServer(QStringLiteral("lock:mine"));
        m_window->findChild<AcquireDialog*>()->close();
        writer.close();
    }
    QSqlDatabase::removeDatabase(QStringLiteral("writer"));

    m_host->shell.end();
    QTRY_VERIFY_WITH_TIMEOUT(!m_host->shell.isVisible(), 60000);
    QVERIFY(!question());
}

void LeavingTest::aForceReleaseIsAwaited()
{
    forceRelease("lock:theirs", false);
    QVERIFY(!m_host->shell.close());
    QVERIFY(question());
    QVERIFY(allText(*question()).contains(QStringLiteral("lock:theirs")));
    buttonIn(*question(), QStringLiteral("Wait"))->click();
    QVERIFY(!question());
    QVERIFY(m_host->shell.isVisible());
    QVERIFY(!m_host->shell.close());
    QVERIFY(question());
    endWritePause();
    QTRY_VERIFY_WITH_TIMEOUT(!question(), 10000);
    QVERIFY(allText(*m_window).contains(QStringLiteral("Force-release: ")));
    QVERIFY(m_host->shell.close());
}

void LeavingTest::aRestoreIsAwaited()
{
    forceRelease("lock:theirs", true);
    QPushButton* undo = buttonIn(*m_window, QStringLiteral("Restore"));
    QVERIFY(undo);
    undo->click();
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<RestoreDialog*>(), 10000);
    auto* dialog = m_window->findChild<RestoreDialog*>();
    dialog->findChild<QLineEdit*>()->setText(QStringLiteral("it was alive"));
    QPushButton* restore = buttonIn(*dialog, QStringLiteral("Restore"));
    QTRY_VERIFY_WITH_TIMEOUT(restore->isEnabled(), 10000);
    m_server->suspend();
    restore->click();
    dialog->reject();
    QVERIFY(!m_host->shell.close());
    QVERIFY(question());
    QVERIFY(allText(*question()).contains(QStringLiteral("lock:theirs")));
    m_server->resume();
    QTRY_VERIFY_WITH_TIMEOUT(!question(), 10000);
    QVERIFY(m_host->shell.close());
}

void LeavingTest::whoeverWillNotWaitGoes()
{
    forceRelease("lock:theirs", false);
    QVERIFY(!m_host->shell.close());
    QVERIFY(question());
    buttonIn(*question(), QStringLiteral("Continue"))->click();
    QTRY_VERIFY(!m_host->shell.isVisible());
}

} // namespace lockscope

QTEST_MAIN(lockscope::LeavingTest)
#include "tst_leaving.moc"
