// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/theme.h"
#include "connections/connectiontest.h"
#include "connections/importdialog.h"
#include "ui/connections/connectionsfixture.h"

#include <QAbstractButton>
#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QScreen>
#include <QSignalSpy>
#include <QSpinBox>
#include <QToolButton>
#include <QWheelEvent>

namespace lockscope {

/// Every dialog of the connections, empty, full, with faults and as narrow as it gets, in light and in dark; kept as
/// pictures where $LOCKSCOPE_SCREENS_DIR says.
class ConnectionScreensTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyDialog();
    void theEditorKeepsItsButtonsOnScreen();
    void theWheelChangesNoValue();
    void tabGoesAllAround();
    void notesLeaveNoGap();
    void hiddenFieldsLeaveNoGap();
};

/// Long names, every environment, and what is odd.
static void putMany(DialogFixture& fixture, quint16 port)
{
    fixture.put(QStringLiteral("Orders"), QStringLiteral("rediss://ops@orders-redis.eu-central.example.net:6380/0"),
        QStringLiteral("Europe/Shops"), Environment::Production);
    fixture.put(QStringLiteral("Orders, rehearsal"), QStringLiteral("redis://127.0.0.1:%1/0").arg(port),
        QStringLiteral("Europe/Shops"), Environment::Staging);
    fixture.put(QStringLiteral("Payments with a very long name that does not fit into the column"),
        QStringLiteral("redis-sentinel://s1.example.net,s2.example.net,s3.example.net/0?master=payments"),
        QStringLiteral("Europe"), Environment::Production);
    fixture.put(QStringLiteral("Sessions"), QStringLiteral("redis-cluster://c1.example.net:7000,c2.example.net:7001"),
        QStringLiteral("America"), Environment::Development);
    fixture.put(QStringLiteral("Old cache"), QStringLiteral("rediss://old.example.net/0?insecure=true"));
    fixture.put(QStringLiteral("My machine"), QStringLiteral("unix:///run/redis/redis.sock"));
    fixture.put(QStringLiteral("Nobody there"),
        QStringLiteral("redis-sentinel://127.0.0.1:1,127.0.0.1:%1/0?master=x").arg(port));
    fixture.put(QStringLiteral("Behind the bastion"),
        QStringLiteral("rediss://10.0.0.5:6380/0?ssh=ops@bastion.example.net:2222"), {}, Environment::Staging,
        PasswordSource::Keychain);
}

static void keepPicture(QWidget* widget, const char* name, ThemeMode mode)
{
    QTest::qWait(0);
    const QPixmap picture = widget->grab();
    QVERIFY(!picture.isNull());
    if (const QString folder = qEnvironmentVariable("LOCKSCOPE_SCREENS_DIR"); !folder.isEmpty())
        QVERIFY(
            picture.save(QStringLiteral("%1/%2-%3.png").arg(folder, QString::fromLatin1(name), themeModeName(mode))));
}

static void runTest(const DialogFixture& fixture, const QString& name)
{
    fixture.select(name);
    QSignalSpy finished(fixture.dialog->findChild<ConnectionTest*>(), &ConnectionTest::finished);
    click(fixture.dialog.get(), QStringLiteral("Test"));
    QTRY_COMPARE_WITH_TIMEOUT(finished.size(), 1, 30000);
}

void ConnectionScreensTest::everyDialog()
{
    const auto server = tcpServer();
    QVERIFY(server);
    for (const ThemeMode mode : { ThemeMode::Light, ThemeMode::Dark }) {
        applyTheme(mode);
        const auto grab = [mode](QWidget* widget, const char* name) { keepPicture(widget, name, mode); };
        DialogFixture empty;
        empty.show();
        grab(empty.dialog.get(), "connections-empty");
        DialogFixture full;
        putMany(full, server->port());
        full.show();
        full.select(QStringLiteral("Orders"));
        grab(full.dialog.get(), "connections");
        runTest(full, QStringLiteral("Orders, rehearsal"));
        grab(full.dialog.get(), "connections-test");
        runTest(full, QStringLiteral("Nobody there"));
        grab(full.dialog.get(), "connections-fault");
        full.dialog->resize(full.dialog->minimumSizeHint());
        grab(full.dialog.get(), "connections-narrow");
        full.select(QStringLiteral("Behind the bastion"));
        click(full.dialog.get(), QStringLiteral("Edit"));
        grab(full.dialog->editor(), "connection-editor");
        full.dialog->editor()->findChild<QLineEdit*>(QStringLiteral("uri"))->setText(QStringLiteral("redis://:x"));
        paste(full.dialog->editor()->findChild<QLineEdit*>(QStringLiteral("uri")), QStringLiteral("redis://h:99999/0"));
        full.dialog->editor()->resize(full.dialog->editor()->minimumSizeHint());
        grab(full.dialog->editor(), "connection-editor-narrow");
        const QString path = full.folder.filePath(QStringLiteral("export.json"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            R"([{"host":"a","port":6379,"name":"Shop cache","password":"x","tls":true,"verifyServerCert":false,
             "caCert":{"certificate":"y"},"clientCert":{"certificate":"z","key":"k"}},
            {"host":"b","port":1,"name":"Behind the bastion with a very long name that nobody wants to type",
             "ssh":true,"sshOptions":{"host":"bastion","username":"ops"}},{"name":"Broken"}])");
        file.close();
        MemorySecretStore secrets;
        ImportDialog import(path, full.book(), secrets);
        import.show();
        grab(&import, "connections-import");
        import.resize(import.minimumSizeHint());
        grab(&import, "connections-import-narrow");
        const QString odd = full.folder.filePath(QStringLiteral("odd.json"));
        QVERIFY(QFile::copy(QStringLiteral("/proc/self/status"), odd) || QFile::exists(odd));
        ImportDialog nothing(odd, full.book(), secrets);
        nothing.show();
        grab(&nothing, "connections-import-fault");
        ConnectionEditor other({}, {}, secrets);
        other.offerConnect({ { QStringLiteral("redis://cache-1:6379/0") }, false, true });
        other.show();
        grab(&other, "connect");
    }
    applyTheme(ThemeMode::Light);
}

void ConnectionScreensTest::theEditorKeepsItsButtonsOnScreen()
{
    const auto server = tcpServer();
    QVERIFY(server);
    SavedConnection connection;
    connection.specs = { *parseConnectionUri(QStringLiteral("rediss://127.0.0.1:%1/0").arg(server->port())) };
    for (const ThemeMode mode : { ThemeMode::Light, ThemeMode::Dark }) {
        applyTheme(mode);
        MemorySecretStore secrets;
        ConnectionEditor editor(connection, {}, secrets);
        editor.show();
        auto* test = editor.findChild<ConnectionTest*>();
        QSignalSpy finished(test, &ConnectionTest::finished);
        click(&editor, QStringLiteral("Test"));
        QTRY_COMPARE_WITH_TIMEOUT(finished.size(), 1, 30000);
        QTRY_VERIFY(!test->visibleRegion().isEmpty());
        keepPicture(&editor, "connection-editor-tested", mode);
        QVERIFY(editor.height() < editor.screen()->availableSize().height());
        const QPushButton* save = button(&editor, QStringLiteral("Save"));
        QVERIFY(editor.rect().contains(QRect(save->mapTo(&editor, QPoint()), save->size())));
    }
    applyTheme(ThemeMode::Light);
}

void ConnectionScreensTest::theWheelChangesNoValue()
{
    MemorySecretStore secrets;
    ConnectionEditor editor({}, {}, secrets);
    editor.findChild<QToolButton*>(QStringLiteral("moreOptions"))->setChecked(true);
    editor.show();
    QVERIFY(QTest::qWaitForWindowActive(&editor));
    const auto turnOver = [](QWidget* widget) {
        const QPointF middle = widget->rect().center();
        QWheelEvent event(middle, widget->mapToGlobal(middle), {}, { 0, -120 }, Qt::NoButton, Qt::NoModifier,
            Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(widget, &event);
    };
    for (QComboBox* box : editor.findChildren<QComboBox*>()) {
        const int before = box->currentIndex();
        turnOver(box);
        QCOMPARE(box->currentIndex(), before);
    }
    for (QSpinBox* box : editor.findChildren<QSpinBox*>()) {
        const int before = box->value();
        turnOver(box);
        QCOMPARE(box->value(), before);
        box->setFocus();
        turnOver(box);
        QVERIFY(box->value() != before || box->value() == box->minimum());
    }
}

/// The names of what Tab comes by until it is where it began.
static QStringList tabRound(QWidget& dialog)
{
    dialog.show();
    if (!QTest::qWaitForWindowActive(&dialog))
        return {};
    QStringList names;
    const QWidget* first = dialog.focusWidget();
    do {
        const QWidget* now = dialog.focusWidget();
        const auto* labelled = qobject_cast<const QAbstractButton*>(now);
        names += labelled ? labelled->text().remove(QLatin1Char('&')) : now->accessibleName();
        QTest::keyClick(&dialog, Qt::Key_Tab);
    } while (dialog.focusWidget() != first && names.size() < 60);
    return names;
}

void ConnectionScreensTest::tabGoesAllAround()
{
    MemorySecretStore secrets;
    SavedConnection connection;
    connection.name = QStringLiteral("x");
    connection.specs = { *parseConnectionUri(QStringLiteral("redis://127.0.0.1/0")) };
    ConnectionEditor editor(connection, {}, secrets);
    ConnectionEditor connectDialog({}, {}, secrets);
    connectDialog.offerConnect({});
    for (QWidget* dialog : std::initializer_list<QWidget*> { &editor, &connectDialog }) {
        const QStringList names = tabRound(*dialog);
        QVERIFY2(names.size() < 60, qPrintable(names.join(QLatin1Char('|'))));
        QVERIFY2(names.contains(QStringLiteral("Cancel")), qPrintable(names.join(QLatin1Char('|'))));
    }
}

void ConnectionScreensTest::notesLeaveNoGap()
{
    MemorySecretStore secrets;
    SavedConnection connection;
    connection.specs = { *parseConnectionUri(QStringLiteral("redis://10.0.0.5/0?ssh=ops@bastion.example.net")) };
    ConnectionEditor editor(connection, {}, secrets);
    ConnectionEditor connectDialog({}, {}, secrets);
    connectDialog.offerConnect({});
    const QList<std::pair<QWidget*, QString>> notes { { &editor, QStringLiteral("Uses this machine's ssh") },
        { &connectDialog, QStringLiteral("The password is not stored") } };
    for (const auto& [dialog, beginning] : notes) {
        dialog->findChild<QToolButton*>(QStringLiteral("moreOptions"))->setChecked(true);
        dialog->show();
        const QList<QLabel*> labels = dialog->findChildren<QLabel*>();
        const auto note = std::find_if(labels.begin(), labels.end(),
            [&beginning = beginning](const QLabel* label) { return label->text().startsWith(beginning); });
        QVERIFY2(note != labels.end() && (*note)->isVisible(), qPrintable(beginning));
        QTRY_COMPARE((*note)->height(), (*note)->heightForWidth((*note)->width()));
    }
}

void ConnectionScreensTest::hiddenFieldsLeaveNoGap()
{
    MemorySecretStore secrets;
    ConnectionEditor editor({}, {}, secrets);
    editor.show();
    QVERIFY(QTest::qWaitForWindowExposed(&editor));
    const QList<QCheckBox*> boxes = editor.findChildren<QCheckBox*>();
    const auto tls = std::find_if(boxes.begin(), boxes.end(), [](const QCheckBox* box) {
        return box->text().remove(QLatin1Char('&')) == QStringLiteral("Encrypt with TLS");
    });
    const QList<QComboBox*> choices = editor.findChildren<QComboBox*>();
    const auto source = std::find_if(choices.begin(), choices.end(),
        [](const QComboBox* box) { return box->findText(QStringLiteral("Production")) >= 0; });
    QVERIFY(tls != boxes.end() && source != choices.end());
    const int end = (*tls)->mapTo(&editor, QPoint(0, (*tls)->height())).y();
    const int gap = (*source)->mapTo(&editor, QPoint()).y() - end;
    QVERIFY2(gap > 0 && gap < (*tls)->height(), qPrintable(QString::number(gap)));
}

} // namespace lockscope

QTEST_MAIN(lockscope::ConnectionScreensTest)
#include "tst_connectionscreens.moc"
