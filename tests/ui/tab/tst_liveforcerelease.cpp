// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"
#include "deployment/livedeployment.h"
#include "deployment/watchsession.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "support/await.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>

namespace lockscope {

using namespace std::chrono_literals;

/// The whole line on a real server: window, deployment, engine, sandbox; and back.
class LiveForceReleaseTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filterSortSelectRelease();
    void showsAColleaguesRelease();
    void aThreadsNextHoldNeedsANewChoice();
};

void LiveForceReleaseTest::filterSortSelectRelease()
{
    const QTemporaryDir folder;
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
    const Result<ConnectionSpec> spec = parseConnectionUri(QStringLiteral("sandbox:"));
    VERIFY_RESULT(spec);
    window.connectTo({ *spec, false, {} });
    QTRY_VERIFY_WITH_TIMEOUT(window.status().completeness.complete, 20000);

    Deployment* deployment = window.deployment();
    for (const char* key : { "lock:orders:2", "lock:orders:1", "lock:orders:3", "lock:other" }) {
        AcquireRequest request;
        request.key = key;
        request.ttl = 120s;
        VERIFY_RESULT(await(deployment->acquire(request)));
    }
    LockTableModel* model = window.model();
    QTRY_COMPARE_WITH_TIMEOUT(model->totalCount(), 4, 10000);

    QTest::keyClicks(window.filterBar()->findChild<QLineEdit*>(), QStringLiteral("orders"));
    QTRY_COMPARE(model->rowCount(), 3);
    window.view()->sortByColumn(int(LockColumn::Key), Qt::DescendingOrder);
    QTRY_COMPARE(model->recordAt(0)->key, QByteArray("lock:orders:3"));
    const LockRecord middle = *model->recordAt(1);
    QCOMPARE(middle.key, QByteArray("lock:orders:2"));
    window.view()->selectLock(middle.id);
    QCOMPARE(window.view()->selectedLocks().size(), 1);

    window.registry().action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = window.forceRelease()->dialog();
    QVERIFY(dialog);
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().allLooked(), 10000);
    QCOMPARE(dialog->review().at(0).look, ReleaseCandidate::Look::Same);
    QVERIFY(visibleText(*dialog).contains(u"Force-release lock:orders:2?\n"));
    QCOMPARE(dialog->findChild<QLabel*>(QStringLiteral("server"))->text(), u"Sandbox");
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("its holder is dead"));
    const auto buttons = dialog->findChildren<QPushButton*>();
    const auto release = std::find_if(buttons.begin(), buttons.end(),
        [](const QPushButton* button) { return button->text() == QStringLiteral("&Force-release"); });
    QVERIFY(release != buttons.end() && (*release)->isEnabled());
    QTest::mouseClick(*release, Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().finished(), 10000);
    QCOMPARE(dialog->review().at(0).result->outcome, ReleaseOutcome::Released);
    QCOMPARE(dialog->review().at(0).result->token, middle.token);

    QTRY_VERIFY_WITH_TIMEOUT(!model->record(middle.id), 5000);
    QCOMPARE(model->liveRowCount(), 2); // its struck row stays for a moment
    const auto look = await(deployment->inspect({ middle.key }));
    VERIFY_RESULT(look);
    QVERIFY(!look->exists);
}

static auto watchingFactory(const CliFixture& cli)
{
    return [&cli](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.auditFile = cli.path(QStringLiteral("window.sqlite"));
        WatchSession::configure(options.watch);
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
}

void LiveForceReleaseTest::showsAColleaguesRelease()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:a", "worker-3", "EX", "600" });
    Settings settings = Settings::inMemory();
    TabInShell host(watchingFactory(cli), settings, {});
    host.window.connectTo({ cli.server().spec(), false, {} });
    QTRY_VERIFY_WITH_TIMEOUT(cli.ask({ "PUBSUB", "NUMSUB", announcementChannel }).endsWith(" 1"), 20000);
    QCOMPARE(cli.run(QStringLiteral("force-release lock:a --any-token --yes --reason <b>INC-7").split(u' ')).status, 0);
    const auto* strip = host.window.findChild<MessageStrip*>(QStringLiteral("announcements"));
    QTRY_VERIFY_WITH_TIMEOUT(strip->text().endsWith(u"force-released lock:a: \"<b>INC-7\""), 20000);
    QVERIFY(strip->isVisibleTo(&host.window));
}

void LiveForceReleaseTest::aThreadsNextHoldNeedsANewChoice()
{
    using Look = ReleaseCandidate::Look;
    CliFixture cli(cliPath());
    const auto acquire = [&cli] {
        cli.ask({ "EVAL", "redis.call('hincrby', KEYS[1], ARGV[1], 1) redis.call('pexpire', KEYS[1], 600000)", "1",
            "lock:a", "3ef1408e-f7e4-45d0-afcd-2e02f6f4a411:22" });
    };
    acquire();
    Settings settings = Settings::inMemory();
    TabInShell host(watchingFactory(cli), settings, {});
    host.window.connectTo({ cli.server().spec(), false, {} });
    const LockTableModel* model = host.window.model();
    QTRY_VERIFY_WITH_TIMEOUT(host.window.status().completeness.complete && model->recordAt(0), 20000);
    const LockRecord selected = *model->recordAt(0);

    // The hold ends before the dialog opens, so that only the watch can know.
    cli.ask({ "DEL", "lock:a" });
    QTRY_COMPARE_WITH_TIMEOUT(model->totalCount(), 0, 20000);
    acquire();
    host.window.forceRelease()->open({ selected });
    const ForceReleaseDialog* dialog = host.window.forceRelease()->dialog();
    QVERIFY(dialog);
    QTRY_COMPARE_WITH_TIMEOUT(dialog->review().at(0).look, Look::HolderChanged, 20000);
    QCOMPARE(dialog->review().targetCount(), 0);
}

} // namespace lockscope

QTEST_MAIN(lockscope::LiveForceReleaseTest)
#include "tst_liveforcerelease.moc"
