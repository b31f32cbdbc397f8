// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/theme.h"
#include "common/widgets/messagestrip.h"
#include "connections/connectioneditor.h"
#include "connections/connectiontest.h"
#include "connections/connector.h"
#include "connections/kubeaccess.h"
#include "connections/locklink.h"
#include "deployment/livedeployment.h"
#include "lockdetails/lockcopy.h"
#include "shell/storedtabs.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/kubefixture.h"
#include "support/secretsearch.h"
#include "ui/connections/connectionsfixture.h"
#include "ui/tabinshell.h"

#include <QComboBox>
#include <QFocusEvent>
#include <QSignalSpy>

namespace lockscope {

using namespace Qt::StringLiterals;

/// The window through a scripted kubectl, against a real server.
class KubeWindowTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void theFormOffersTargetsAndConnects();
    void productionBelongsToTheContext();
    void aLinkRunsNoKubectl();
    void theProgramOpensATarget();

private:
    static constexpr int patience = 60000;
    void connectTo(const QString& target, Environment environment = Environment::Unspecified);
    static void keepPictures(QWidget& widget, const QString& name);

    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<KubeFixture> m_kube;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<TabInShell> m_host;
};

void KubeWindowTest::init()
{
    m_server = tcpServer();
    QVERIFY(m_server);
    BlockingClient(m_server->socketPath()).run({ "CONFIG", "SET", "requirepass", "c0rrect-h0rse-9481" });
    m_kube = std::make_unique<KubeFixture>(sourceDir());
    for (const QString& context : { u"staging"_s, u"prod"_s })
        m_kube->setCluster({ kubePod(u"redis-0"_s, u"10.0.0.5"_s, m_server->port()), kubeService(u"redis"_s),
                               kubeSecret("c0rrect-h0rse-9481") },
            context);
    m_settings = std::make_unique<Settings>(Settings::inMemory());
    const auto factory = [](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions options;
        options.specs = choice.masters();
        options.environment = choice.environment;
        options.timeout = options.watch.commandTimeout = defaultKubeTimeout;
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
    m_host = std::make_unique<TabInShell>(factory, *m_settings);
}

void KubeWindowTest::cleanup()
{
    m_host.reset();
    QTRY_COMPARE_WITH_TIMEOUT(m_kube->processes(), QList<qint64>(), patience);
    m_kube.reset();
}

void KubeWindowTest::connectTo(const QString& target, Environment environment)
{
    ConnectionChoice choice;
    choice.spec = withKube({}, target, u"redis"_s)->first();
    choice.environment = environment;
    m_host->window.connectNoted(choice, {});
    QTRY_VERIFY_WITH_TIMEOUT(m_host->window.status().completeness.complete, patience);
}

/// Saves the widget in both themes if $LOCKSCOPE_SCREENS_DIR names a folder.
void KubeWindowTest::keepPictures(QWidget& widget, const QString& name)
{
    const QString folder = qEnvironmentVariable("LOCKSCOPE_SCREENS_DIR");
    if (folder.isEmpty())
        return;
    for (const ThemeMode mode : { ThemeMode::Light, ThemeMode::Dark }) {
        applyTheme(mode);
        QTest::qWait(0);
        QVERIFY(widget.grab().save(u"%1/%2-%3.png"_s.arg(folder, name, themeModeName(mode))));
        widget.resize(widget.minimumSizeHint().width(), widget.height());
    }
}

void KubeWindowTest::theFormOffersTargetsAndConnects()
{
    ConnectionEditor form({}, {}, m_host->secrets);
    form.offerConnect({});
    form.show();
    QFocusEvent tab(QEvent::FocusIn, Qt::TabFocusReason);
    QCoreApplication::sendEvent(form.findChild<QComboBox*>(u"kubeNamespace"_s), &tab);
    QVERIFY(form.findChildren<QProcess*>().isEmpty() && m_kube->calls().isEmpty());
    const auto choose = [&form](const QString& name, const QString& item) {
        auto* box = form.findChild<QComboBox*>(name);
        QFocusEvent focus(QEvent::FocusIn, Qt::MouseFocusReason);
        QCoreApplication::sendEvent(box, &focus);
        QTRY_VERIFY_WITH_TIMEOUT(box->findText(item) >= 0, patience);
        box->setCurrentIndex(box->findText(item));
    };
    choose(u"kubeNamespace"_s, u"shop"_s);
    QVERIFY(!button(&form, u"Connect"_s)->isEnabled()); // never a direct connection instead
    QTRY_COMPARE_WITH_TIMEOUT(form.findChild<QComboBox*>(u"kubeContext"_s)->currentText(), u"staging"_s, patience);
    choose(u"kubeContext"_s, u"prod"_s);
    choose(u"kubeTarget"_s, u"svc/redis"_s);
    QTest::keyClicks(form.findChild<QLineEdit*>(u"kubeSecret"_s), u"redis"_s);
    QCOMPARE(form.findChild<QLineEdit*>(u"uri"_s)->text(), u"redis://redis.shop.svc/0?kube=prod/shop/svc/redis"_s);

    keepPictures(form, u"kube-form"_s);

    QSignalSpy tested(form.findChild<ConnectionTest*>(), &ConnectionTest::finished);
    click(&form, u"Test the connection"_s);
    QTRY_COMPARE_WITH_TIMEOUT(tested.size(), 1, patience);
    QVERIFY(tested.first().first().toBool());

    connect(&form, &ConnectionEditor::connectRequested, &m_host->window, &DeploymentTab::connectNoted);
    click(&form, u"Connect"_s);
    QTRY_VERIFY_WITH_TIMEOUT(m_host->window.status().completeness.complete, patience);
    QCOMPARE(m_host->window.summary().name, u"prod/shop/svc/redis"_s);
    keepPictures(m_host->shell, u"kube-tab"_s);
    const QByteArray tabs = m_settings->bytes(Setting::OpenTabs);
    QCOMPARE(parseStoredTabs(tabs).tabs.value(0).spec.kubeSecret, u"redis"_s);
    QCOMPARE(
        SecretSearch("c0rrect-h0rse-9481").inBytes(tabs + m_settings->recentUris().join(u' ').toUtf8(), u"settings"_s),
        QString());
    QVERIFY(lockRedisCliText(LockRecord(), m_host->window.status())
                .startsWith(u"kubectl --context=prod --namespace=shop exec svc/redis -- redis-cli -n 0 "_s));
}

void KubeWindowTest::productionBelongsToTheContext()
{
    connectTo(u"prod/shop/svc/redis"_s, Environment::Production);
    connectTo(u"shop/svc/redis"_s);
    QCOMPARE(m_host->window.connector().choice().environment, Environment::Unspecified);
    m_kube->set("current-context", "prod");
    connectTo(u"shop/svc/redis"_s);
    QCOMPARE(m_host->window.connector().choice().environment, Environment::Production);
    const auto byAddress = [this](const QString& context) {
        return m_settings->environmentOf(
            *parseConnectionUris(u"redis://10.0.0.5?kube=%1/shop/svc/redis"_s.arg(context)));
    };
    QCOMPARE(byAddress(u"prod"_s), Environment::Production);
    QCOMPARE(byAddress(u"staging"_s), Environment::Unspecified);
}

void KubeWindowTest::aLinkRunsNoKubectl()
{
    m_host->window.openLink(lockLink(*parseConnectionUris(u"redis://db?kube=prod/shop/redis-0"_s), 0, "lock:1"));
    const auto strips = m_host->window.findChildren<MessageStrip*>();
    QVERIFY(std::ranges::any_of(
        strips, [](const MessageStrip* strip) { return strip->detail().contains(u"through Kubernetes"); }));
    QVERIFY(m_host->window.connector().choice().spec.endpoints.isEmpty());
    QVERIFY(m_kube->calls().isEmpty());
}

void KubeWindowTest::theProgramOpensATarget()
{
    CliFixture program(guiPath());
    const QString picture = program.path(u"window.png"_s);
    const CliResult result
        = program.run({ u"--kube=shop/svc/redis"_s, u"--kube-secret=redis"_s, u"--screenshot"_s, picture });
    QVERIFY2(result.status == 0 && QFile::exists(picture), result.err.constData());
    QVERIFY(m_kube->calls().contains("port-forward"));
}

} // namespace lockscope

QTEST_MAIN(lockscope::KubeWindowTest)
#include "tst_kubewindow.moc"
