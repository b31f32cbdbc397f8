// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/locktext.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/messagestrip.h"
#include "deployment/livedeployment.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/possiblesection.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/testfiles.h"
#include "support/testsupport.h"
#include "ui/windowfixture.h"

#include <QAction>
#include <QDir>
#include <QTableView>
#include <QTemporaryDir>
#include <QToolButton>

namespace lockscope {

/// What may be a lock, from the folded section to a key that is marked, on a real server.
class PossibleLocksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFoldedSectionShowsThemAndAMarkListsOne();
    void aPatternListsAKeyAsPossible();
    void marksThatCannotBeReadAreSaid();

private:
    static constexpr int patience = 20000;
};

void PossibleLocksTest::marksThatCannotBeReadAreSaid()
{
    const QTemporaryDir folder;
    qputenv("XDG_CONFIG_HOME", folder.path().toLocal8Bit());
    QVERIFY(QDir(folder.path()).mkdir(QStringLiteral("lockscope")));
    QVERIFY(writeFile(folder.filePath(QStringLiteral("lockscope/marks.json")),
        R"({"version": 1, "marks": [{"server": "h:1", "key": "job", "mark": "no"}]})"));
    WindowFixture fixture;
    const auto strips = fixture.window.findChildren<MessageStrip*>();
    QVERIFY(std::ranges::any_of(strips, [&fixture](const MessageStrip* strip) {
        return strip->isVisibleTo(&fixture.window) && strip->detail().contains(QStringLiteral("entry 1"));
    }));
}

void PossibleLocksTest::aFoldedSectionShowsThemAndAMarkListsOne()
{
    const QTemporaryDir folder;
    qputenv("XDG_CONFIG_HOME", folder.path().toLocal8Bit());
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    client.run({ "SET", "lock:a", "worker-3", "EX", "600" });
    client.run({ "SET", "lock:settings", "{\"theme\":\"dark\"}", "EX", "600" });
    client.run({ "SET", "nightly-report", "f47ac10b58cc4372a5670e02b2c3d479" });
    for (char letter = 'a'; letter <= 'z'; ++letter)
        client.run({ "SET", QByteArray("tenant:vel") + letter, "704fc7ea590442b7be08dada4836eb85" });
    Settings settings = Settings::inMemory();
    const auto factory = [&](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.auditFile = folder.filePath(QStringLiteral("audit.db"));
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    TabInShell host(factory, settings, {});
    DeploymentTab& window = host.window;
    window.connectTo({ (*server)->spec(), false, {} });
    LockTableModel* model = window.model();
    QTRY_VERIFY_WITH_TIMEOUT(window.status().completeness.complete && model->totalCount() == 1, patience);

    auto* section = window.findChild<PossibleSection*>();
    auto* fold = section->findChild<QToolButton*>();
    auto* rows = section->findChild<QTableView*>();
    QTRY_VERIFY_WITH_TIMEOUT(section->isVisible() && fold->text().startsWith(u"28 "), patience);
    const QString summary = section->findChild<ElidedLabel*>()->text();
    QVERIFY2(summary.startsWith(u"nightly-report (no TTL") && !summary.contains(u"f47ac10b"), qPrintable(summary));
    QVERIFY(!rows->isVisible());

    QTest::mouseClick(fold, Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(rows->model()->rowCount(), 28, patience);
    QCOMPARE(model->totalCount(), 1);

    rows->setCurrentIndex(rows->model()->index(0, 0));
    QTest::keyClick(rows, Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(window.details()->lock() && window.details()->lock()->key == "nightly-report", patience);

    rows->actions().at(1)->trigger(); // Mark as a lock
    QTRY_COMPARE_WITH_TIMEOUT(model->totalCount(), 2, patience);
    QTRY_COMPARE_WITH_TIMEOUT(window.status().possible, 27ULL, patience);
}

void PossibleLocksTest::aPatternListsAKeyAsPossible()
{
    const QTemporaryDir folder;
    qputenv("XDG_CONFIG_HOME", folder.path().toLocal8Bit());
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    client.run({ "SET", "shop:lock:stock", "worker-3", "EX", "600" });
    client.run({ "SET", "shop:password", "hunter2" });
    client.run({ "SET", "seed", "EUR" });
    client.run({ "RESTORE", "shop:currency", "0", client.run({ "DUMP", "seed" }).text, "IDLETIME", "90000" });

    Settings settings = Settings::inMemory();
    const auto factory = [&](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.watch.matches = { "shop:*" };
        options.auditFile = folder.filePath(QStringLiteral("audit.db"));
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    TabInShell host(factory, settings, {});
    DeploymentTab& window = host.window;
    window.connectTo({ (*server)->spec(), false, {} });
    LockTableModel* model = window.model();
    QTRY_VERIFY_WITH_TIMEOUT(window.status().completeness.complete && model->totalCount() == 3, patience);
    QTRY_COMPARE_WITH_TIMEOUT(window.status().locks, 1ULL, patience);

    const auto isShownAsPossible = [model] {
        for (int row = 0; row < model->rowCount(); ++row) {
            if (const LockRecord* lock = model->recordAt(row); lock && lock->token == "EUR")
                return lockStanding(*lock) == u"possible lock";
        }
        return false;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isShownAsPossible(), patience);

    QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 3, patience);
    for (int row = 0; row < model->rowCount(); ++row) {
        for (int column = 0; column < model->columnCount(); ++column) {
            for (const int role : { Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole })
                QVERIFY(!model->index(row, column).data(role).toString().contains(u"hunter2"));
        }
    }
}

} // namespace lockscope

QTEST_MAIN(lockscope::PossibleLocksTest)
#include "tst_possiblelocks.moc"
