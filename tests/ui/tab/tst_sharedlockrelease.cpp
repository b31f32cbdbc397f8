// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/livedeployment.h"
#include "locktable/filterbar.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/lockprogram.h"
#include "support/testsupport.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QListWidget>

namespace lockscope {

/// Three PHP processes hold one read lock of Symfony Lock. One is released from the window and one from the CLI.
class SharedLockReleaseTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void otherHoldersKeepWorking();

private:
    void startReaders();
    void releaseFromWindow(const QByteArray& token);
    static void tryTheSelection(ForceReleaseDialog& dialog, const QByteArray& token);
    /// Lets every reader refresh its lock: `+` for each that succeeded, `-` for each that has lost it.
    QByteArray refreshAll();

    std::unique_ptr<CliFixture> m_cli;
    std::vector<std::unique_ptr<LockProgram>> m_readers;
    QByteArrayList m_tokens; ///< in the order of m_readers
    int m_round = 0;
};

namespace {

constexpr const char* symfonyReaderScript = R"(
require '/usr/share/php/Symfony/Component/Lock/autoload.php';
$redis = new Redis();
$redis->connect($argv[1]);
$factory = new Symfony\Component\Lock\LockFactory(new Symfony\Component\Lock\Store\RedisStore($redis));
$lock = $factory->createLock('catalog', 600, false);
if ($argv[2] === 'write') exit($lock->acquire() ? 0 : 7);
$lock->acquireRead(true);
echo "held\n";
for ($round = 1; fgets(STDIN); $round++) {
    try {
        $lock->refresh();
        echo "refreshed $round\n";
    } catch (Symfony\Component\Lock\Exception\LockConflictedException $lost) {
    }
    echo "done $round\n";
}
)";

QStringList symfonyReaderArguments(CliFixture& cli, const char* mode)
{
    return { QStringLiteral("-r"), QString::fromLatin1(symfonyReaderScript), cli.server().socketPath(),
        QString::fromLatin1(mode) };
}

} // namespace

void SharedLockReleaseTest::startReaders()
{
    for (int i = 0; i < 3; ++i) {
        m_readers.push_back(
            std::make_unique<LockProgram>(QStringLiteral("php"), symfonyReaderArguments(*m_cli, "read")));
        QVERIFY2(m_readers.back()->says("held"), m_readers.back()->faults().constData());
        const QByteArrayList members = m_cli->ask({ "ZRANGE", "catalog", "0", "-1" }).split(' ');
        for (const QByteArray& member : members) {
            if (!m_tokens.contains(member))
                m_tokens.append(member);
        }
    }
    QCOMPARE(m_tokens.size(), 3);
}

QByteArray SharedLockReleaseTest::refreshAll()
{
    const QByteArray round = QByteArray::number(++m_round);
    QByteArray outcomes;
    for (const auto& reader : m_readers) {
        reader->goOn();
        if (reader->says("done " + round))
            outcomes += reader->faults().contains(QByteArray("refreshed " + round)) ? '+' : '-';
    }
    return outcomes;
}

/// Begins and ends with only `token` selected.
void SharedLockReleaseTest::tryTheSelection(ForceReleaseDialog& dialog, const QByteArray& token)
{
    auto* holders = dialog.findChild<QListWidget*>();
    QVERIFY(holders && holders->isVisible());
    QCOMPARE(holders->count(), 3);
    QCOMPARE(dialog.review().holdersAt(0), QByteArrayList { token });
    keepPicture(dialog, QStringLiteral("holders-one"));
    auto* all = holders->parentWidget()->findChild<QCheckBox*>();
    all->click();
    QCOMPARE(dialog.review().targets().size(), 3);
    applyTheme(ThemeMode::Dark);
    QCoreApplication::processEvents();
    keepPicture(dialog, QStringLiteral("holders-all-dark"));
    applyTheme(ThemeMode::Light);
    all->click();
    QVERIFY(!buttonIn(dialog, QStringLiteral("Force-release"))->isEnabled());
    dialog.resize(dialog.minimumSizeHint());
    QCoreApplication::processEvents();
    keepPicture(dialog, QStringLiteral("holders-none-small"));
    const QList<QListWidgetItem*> rows = holders->findItems(QString::fromLatin1(token), Qt::MatchExactly);
    QCOMPARE(rows.size(), 1);
    rows.first()->setCheckState(Qt::Checked);
    QCOMPARE(dialog.review().holdersAt(0), QByteArrayList { token });
}

void SharedLockReleaseTest::releaseFromWindow(const QByteArray& token)
{
    Settings settings = Settings::inMemory();
    const auto factory = [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = { choice.spec };
        options.auditFile = m_cli->auditFile();
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    TabInShell host(factory, settings, {});
    DeploymentTab& window = host.window;
    window.connectTo({ m_cli->server().spec(), false, {} });
    window.filterBar()->setText(QStringLiteral("holder:=") + QString::fromLatin1(token));
    QTRY_VERIFY_WITH_TIMEOUT(window.model()->rowCount() == 1 && window.status().completeness.complete, 30'000);
    window.view()->selectLock(window.model()->recordAt(0)->id);
    window.registry().action(ActionId::ForceRelease)->trigger();
    ForceReleaseDialog* dialog = window.forceRelease()->dialog();
    QVERIFY(dialog);
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().allLooked(), 30'000);
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("the reader hangs"));
    tryTheSelection(*dialog, token);
    QTest::mouseClick(buttonIn(*dialog, QStringLiteral("Force-release")), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(dialog->review().finished(), 30'000);
    QCOMPARE(dialog->review().results().size(), 1);
    QCOMPARE(dialog->review().results().constFirst().token, token);
}

void SharedLockReleaseTest::otherHoldersKeepWorking()
{
    const QString php = QStringLiteral("php");
    const QString probe = QStringLiteral("require '/usr/share/php/Symfony/Component/Lock/autoload.php'; new Redis();");
    if (QProcess::execute(php, { QStringLiteral("-r"), probe }) != 0)
        QSKIP("php-symfony-lock and php-redis are not installed");
    m_cli = std::make_unique<CliFixture>(cliPath());
    startReaders();
    QCOMPARE(refreshAll(), QByteArray("+++"));

    // The table shows the first holder, so neither release can succeed by default.
    releaseFromWindow(m_tokens.at(1));
    QCOMPARE(refreshAll(), QByteArray("+-+"));
    const CliResult released = m_cli->run({ QStringLiteral("force-release"), QStringLiteral("--filter"),
        QStringLiteral("holder:=") + QString::fromLatin1(m_tokens.at(2)), QStringLiteral("--reason"),
        QStringLiteral("the reader hangs"), QStringLiteral("--yes") });
    QVERIFY2(released.status == 0, released.err.constData());
    QCOMPARE(refreshAll(), QByteArray("+--"));
    QCOMPARE(QProcess::execute(php, symfonyReaderArguments(*m_cli, "write")), 7); // the last reader still excludes it

    const QList<QJsonObject> entries = m_cli->run({ QStringLiteral("audit"), QStringLiteral("--json") }).lines();
    QCOMPARE(entries.size(), 2);
    const QString fromWindow = QString::number(entries.first().value(QLatin1StringView("id")).toInteger());
    QCOMPARE(m_cli->run({ QStringLiteral("restore"), fromWindow, QStringLiteral("--yes") }).status, 0);
    QCOMPARE(refreshAll(), QByteArray("++-"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::SharedLockReleaseTest)
#include "tst_sharedlockrelease.moc"
