// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"
#include "deployment/livedeployment.h"
#include "locktable/filterbar.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/testfiles.h"
#include "support/testsupport.h"
#include "ui/windowfixture.h"

#include <QDir>
#include <QMenu>
#include <QTemporaryDir>
#include <QToolButton>

namespace lockscope {

/// What may be a lock, from the count beside the filter to a row, and to a key that is marked, on a real server.
class PossibleLocksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSwitchShowsThemAndAMarkKeepsOne();
    void marksThatCannotBeReadAreSaid();

private:
    static constexpr int patience = 20000;
};

static QAction* markOf(DeploymentTab& window, const QString& text)
{
    const auto menus = window.findChildren<QMenu*>();
    for (const QMenu* menu : menus) {
        for (QAction* action : menu->actions()) {
            if (action->text() == text)
                return action;
        }
    }
    return nullptr;
}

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

void PossibleLocksTest::aSwitchShowsThemAndAMarkKeepsOne()
{
    const QTemporaryDir folder;
    qputenv("XDG_CONFIG_HOME", folder.path().toLocal8Bit());
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    client.run({ "SET", "lock:a", "worker-3", "EX", "600" });
    client.run({ "SET", "lock:settings", "{\"theme\":\"dark\"}", "EX", "600" });
    Settings settings = Settings::inMemory();
    const auto factory = [&](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.auditFile = folder.filePath(QStringLiteral("audit.db"));
        return LiveDeployment::create(options).map(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    TabInShell host(factory, settings, {});
    DeploymentTab& window = host.window;
    window.connectTo({ (*server)->spec(), false, {} });
    LockTableModel* model = window.model();
    QTRY_VERIFY_WITH_TIMEOUT(window.status().completeness.complete && model->totalCount() == 1, patience);

    const auto buttons = window.filterBar()->findChildren<QToolButton*>();
    const auto shows
        = std::find_if(buttons.begin(), buttons.end(), [](const QToolButton* button) { return button->isCheckable(); });
    QVERIFY(shows != buttons.end());
    QTRY_VERIFY_WITH_TIMEOUT((*shows)->isVisible(), patience);
    QVERIFY((*shows)->text().startsWith(QLatin1Char('1')));
    QTest::mouseClick(*shows, Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(model->totalCount(), 2, patience);

    const auto rowOf = [&](const QByteArray& key) -> const LockRecord* {
        for (int row = 0; row < model->rowCount(); ++row) {
            if (model->recordAt(row) && model->recordAt(row)->key == key)
                return model->recordAt(row);
        }
        return nullptr;
    };
    QTRY_VERIFY_WITH_TIMEOUT(rowOf("lock:settings"), patience);
    QVERIFY(isPossible(*rowOf("lock:settings")));
    QVERIFY(!isPossible(*rowOf("lock:a")));
    QVERIFY(!doubtText(*rowOf("lock:settings")).isEmpty());

    window.view()->selectLock(rowOf("lock:settings")->id);
    QAction* asLock = markOf(window, QStringLiteral("A &lock"));
    QVERIFY(asLock);
    asLock->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(rowOf("lock:settings") && !isPossible(*rowOf("lock:settings")), patience);
    QTest::mouseClick(*shows, Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(window.status().possible, 0ULL, patience);
    QVERIFY(rowOf("lock:settings"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::PossibleLocksTest)
#include "tst_possiblelocks.moc"
