// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settings.h"
#include "common/widgets/messagestrip.h"
#include "connections/connector.h"
#include "deployment/livedeployment.h"
#include "shell/shellwindow.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "ui/connections/connectionsfixture.h"
#include "ui/onscreen.h"

#include <QComboBox>
#include <QMenu>

namespace lockscope {

/// The connection form as Connect opens it, against a real server.
class ConnectFormTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void savesEverythingForBothPrograms();
    void connectsWithoutSaving();
    void enterSavesATypedName();
    void foldsWhatFewPeopleNeed();
    void recallsTheEnvironment();
    void keepsAChosenProduction();
    void keepsItsValuesIfSavingFails();
    void theEnvironmentMovesNothing();

private:
    ConnectionEditor* openForm();
    [[nodiscard]] QLineEdit* field(const char* name) const
    {
        return m_window->findChild<QLineEdit*>(QString::fromLatin1(name));
    }
    [[nodiscard]] QComboBox* box(const char* name) const
    {
        return m_window->findChild<QComboBox*>(QString::fromLatin1(name));
    }

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<DialogFixture> m_saved;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<ShellWindow> m_window;
    Connector* m_connector = nullptr;
};

void ConnectFormTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_saved = std::make_unique<DialogFixture>();
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_saved->folder.path());
    m_cli->clearEnvironment(QStringLiteral("LOCKSCOPE_URI"));
    m_settings = std::make_unique<Settings>(Settings::inMemory());
    const auto factory = [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = choice.masters();
        options.auditFile = m_cli->auditFile();
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    m_window = std::make_unique<ShellWindow>(
        DeploymentTab::Services { factory, *m_settings, m_saved->file, m_saved->secrets });
    m_connector = &m_window->openTab()->connector();
    m_window->show();
}

void ConnectFormTest::cleanup()
{
    m_window.reset();
    m_settings.reset();
}

ConnectionEditor* ConnectFormTest::openForm()
{
    m_window->registry().action(ActionId::Connect)->trigger();
    return m_window->findChild<ConnectionEditor*>();
}

void ConnectFormTest::theEnvironmentMovesNothing()
{
    const auto placeOf = [](const QWidget* widget) {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        return widget->mapTo(widget->window(), QPoint());
    };
    openForm();
    QComboBox* environment = box("environment");
    const QPoint place = placeOf(environment);
    for (const Environment chosen : { Environment::Production, Environment::Unspecified, Environment::Staging }) {
        environment->setCurrentIndex(environment->findData(int(chosen)));
        QCOMPARE(placeOf(environment), place);
    }

    m_saved->put(QStringLiteral("live"), m_cli->uri(), {}, Environment::Production);
    m_saved->put(QStringLiteral("other"), m_cli->uri());
    m_saved->show();
    m_saved->select(QStringLiteral("live"));
    const QPoint listPlace = placeOf(m_saved->dialog->tree());
    m_saved->select(QStringLiteral("other"));
    QCOMPARE(placeOf(m_saved->dialog->tree()), listPlace);
}

void ConnectFormTest::savesEverythingForBothPrograms()
{
    m_cli->ask({ "SELECT", "3" });
    m_cli->ask({ "SET", "job:lock:3", "7f9c2ba4e88f827d616045507605853e", "EX", "600" });
    m_cli->ask({ "SET", "other:lock:3", "a09c2ba4e88f827d616045507605853e", "EX", "600" });
    ConnectionEditor* form = openForm();
    paste(field("uri"), m_cli->uri());
    field("databases")->setText(QStringLiteral("0,3"));
    field("matches")->setText(QStringLiteral("job:*"));
    box("listen")->setCurrentIndex(box("listen")->findData(int(ListenChoice::Poll)));
    QVERIFY(!button(form, QStringLiteral("Save"))->isEnabled());
    field("name")->setText(QStringLiteral("jobs"));
    keepPicture(*form, QStringLiteral("connect-form"));
    click(form, QStringLiteral("Save"));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->currentTab()->deployment(), 30'000);
    QCOMPARE(m_connector->choice().savedName, QStringLiteral("jobs"));

    m_connector->connectTo({ *parseConnectionUri(m_cli->uri()), false, {} });
    m_connector->connectSaved(m_saved->book().connections.value(0), {});
    QTRY_COMPARE_WITH_TIMEOUT(m_connector->choice().savedName, QStringLiteral("jobs"), 30'000);
    QCOMPARE(m_connector->choice().databases.numbers, (QList<qint32> { 0, 3 }));
    QCOMPARE(m_connector->choice().matches, QByteArrayList { "job:*" });
    QCOMPARE(m_connector->choice().listen, ListenChoice::Poll);

    const auto watcher
        = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--connection"), QStringLiteral("jobs") });
    QByteArray events;
    QTRY_VERIFY_WITH_TIMEOUT((events += watcher->readAllStandardOutput()).contains("job:lock:3"), 30'000);
    QByteArray notes;
    QTRY_VERIFY2_WITH_TIMEOUT(
        (notes += watcher->readAllStandardError()).contains("polling"), notes.constData(), 30'000);
    watcher->terminate();
    events += CliFixture::finish(*watcher).out;
    QVERIFY(!events.contains("other:lock:3"));
}

void ConnectFormTest::connectsWithoutSaving()
{
    m_cli->ask({ "CONFIG", "SET", "requirepass", "open-sesame" });
    ConnectionEditor* form = openForm();
    paste(field("uri"), m_cli->uri());
    field("password")->setText(QStringLiteral("open-sesame"));
    QTest::keyClick(field("password"), Qt::Key_Return);
    QVERIFY(form->isHidden());
    QVERIFY(m_window->currentTab()->deployment());
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "CLIENT", "LIST" }).contains("name=lockscope"), 30'000);
    QVERIFY(m_connector->choice().savedName.isEmpty());
    QVERIFY(m_saved->book().connections.isEmpty());
    QVERIFY(m_saved->secrets.secrets.isEmpty());
}

void ConnectFormTest::enterSavesATypedName()
{
    openForm();
    paste(field("uri"), m_cli->uri());
    QTest::keyClicks(field("name"), QStringLiteral("orders"));
    QTest::keyClick(field("name"), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(m_connector->choice().savedName, QStringLiteral("orders"), 30'000);
    QCOMPARE(m_saved->book().connections.value(0).name, QStringLiteral("orders"));
}

void ConnectFormTest::foldsWhatFewPeopleNeed()
{
    ConnectionEditor* form = openForm();
    QVERIFY(QTest::qWaitForWindowExposed(form));
    QStringList shown;
    for (const QLineEdit* edit : form->findChildren<QLineEdit*>()) {
        if (edit->isVisible() && !edit->objectName().startsWith(u"qt_"))
            shown += edit->objectName();
    }
    shown.sort();
    QCOMPARE(shown.join(u' '), QStringLiteral("host name password uri user"));
    QCOMPARE(field("user")->mapTo(form, QPoint()).y(), field("password")->mapTo(form, QPoint()).y());
    keepPicture(*form, QStringLiteral("connect-form-folded"));
    paste(field("uri"), QStringLiteral("redis://127.0.0.1:1/0?ssh=ops@bastion.example.net"));
    QVERIFY(field("ssh")->isVisible());
}

void ConnectFormTest::recallsTheEnvironment()
{
    const ConnectionSpec production = *parseConnectionUri(m_cli->uri());
    QVERIFY(m_settings->setEnvironmentOf({ production }, Environment::Production));
    m_settings->addRecentUris({ production });
    m_settings->addRecentUris({ *parseConnectionUri(QStringLiteral("redis://127.0.0.1:1/0")) });
    ConnectionEditor* form = openForm();
    QCOMPARE(box("environment")->currentData().toInt(), int(Environment::Unspecified));
    form->findChild<QMenu*>(QStringLiteral("recentUris"))->actions().constLast()->trigger();
    QCOMPARE(box("environment")->currentData().toInt(), int(Environment::Production));
    click(form, QStringLiteral("Connect"));
    QCOMPARE(m_connector->choice().environment, Environment::Production);
    QVERIFY(!m_connector->choice().readOnly); // writes can still be enabled
}

void ConnectFormTest::keepsAChosenProduction()
{
    ConnectionEditor* form = openForm();
    QTest::keyClick(box("environment"), Qt::Key_End);
    paste(field("uri"), m_cli->uri());
    click(form, QStringLiteral("Connect"));
    QCOMPARE(m_connector->choice().environment, Environment::Production);
}

void ConnectFormTest::keepsItsValuesIfSavingFails()
{
    QVERIFY(QDir().mkpath(m_saved->file.path())); // a folder cannot be read or replaced
    ConnectionEditor* form = openForm();
    paste(field("uri"), m_cli->uri());
    field("name")->setText(QStringLiteral("jobs"));
    click(form, QStringLiteral("Save"));
    QVERIFY(form->isVisible());
    QVERIFY(!m_window->currentTab()->deployment());
    QCOMPARE(form->findChild<MessageStrip*>()->tone(), Tone::Danger);
    click(form, QStringLiteral("Connect"));
    QVERIFY(m_window->currentTab()->deployment());
}

} // namespace lockscope

QTEST_MAIN(lockscope::ConnectFormTest)
#include "tst_connectform.moc"
