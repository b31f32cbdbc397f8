// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"
#include "connections/locklink.h"
#include "support/buildpaths.h"
#include "tab/pastcontrol.h"
#include "ui/shell/shellfixture.h"

#include <QFileOpenEvent>
#include <QXmlStreamReader>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

void requestOpening(const QUrl& url)
{
    QFileOpenEvent event(url);
    QCoreApplication::sendEvent(qApp, &event);
}

} // namespace

/// What macOS expects of an application, as far as it can be checked on any system.
class MacConventionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyThreeActionsMoveToTheApplicationMenu();
    void shortcutsAreUniqueAndNotReserved();
    void aFileOpenEventOpensTheRecording();
    void aFileOpenEventFollowsALink();
    void theBundleDeclaresLinksAndRecordings();
};

void MacConventionsTest::onlyThreeActionsMoveToTheApplicationMenu()
{
    const ShellFixture fixture;
    fixture.openFake(u"shop"_s);
    QMap<QString, QAction::MenuRole> roles;
    for (const QAction* action : fixture.shell->registry().actions()) {
        if (action->menuRole() != QAction::NoRole)
            roles.insert(action->objectName(), action->menuRole());
    }
    const QMap<QString, QAction::MenuRole> expected { { u"about"_s, QAction::AboutRole },
        { u"preferences"_s, QAction::PreferencesRole }, { u"quit"_s, QAction::QuitRole } };
    QCOMPARE(roles, expected);
}

void MacConventionsTest::shortcutsAreUniqueAndNotReserved()
{
    QList<QKeySequence> taken = QKeySequence::listFromString(
        u"Ctrl+H; Ctrl+Alt+H; Ctrl+M; Ctrl+Alt+M; Ctrl+Tab; Ctrl+Shift+Tab; Ctrl+Space; Ctrl+Alt+D; Ctrl+Shift+Q; F11"_s);
    for (int id = 0; id < actionCount; ++id) {
        const QList<QKeySequence> shortcuts = shortcutsOf(ActionId(id), HostSystem::MacOs);
        QCOMPARE(shortcuts.isEmpty(), shortcutsOf(ActionId(id), HostSystem::Unix).isEmpty());
        for (const QKeySequence& shortcut : shortcuts) {
            QVERIFY2(
                !taken.contains(shortcut) && shortcut[0].key() != Qt::Key_unknown, qPrintable(shortcut.toString()));
            taken += shortcut;
        }
    }
    QCOMPARE(shortcutsOf(ActionId::FullScreen, HostSystem::MacOs).value(0), QKeySequence(u"Meta+Ctrl+F"_s));
}

void MacConventionsTest::aFileOpenEventOpensTheRecording()
{
    const ShellFixture fixture;
    const QString file = fixture.folder.filePath(u"last night #2.lockrec"_s);
    QVERIFY(QFile::copy(sourceDir("/tests/core/recording/samples/version1.lockrec"), file));
    requestOpening(QUrl::fromLocalFile(file));
    QCOMPARE(fixture.shell->tabs().size(), 1);
    QTRY_VERIFY_WITH_TIMEOUT(fixture.shell->windowTitle().contains(u"last night #2"), ShellFixture::patience);
}

void MacConventionsTest::aFileOpenEventFollowsALink()
{
    const ShellFixture fixture;
    const DeploymentTab* shop = fixture.openFake(u"shop"_s);
    fixture.openFake(u"billing"_s);
    requestOpening(QUrl(u"lockscope://open?uri=redis%3A%2F%2Fshop.example.net&db=0&key=k"_s));
    QCOMPARE(fixture.shell->currentTab(), shop);

    requestOpening(QUrl(u"lockscope://open?uri=sandbox%3A"_s));
    QCOMPARE(fixture.shell->tabs().size(), 2);
    QVERIFY(fixture.shell->overview()->notice().isVisible());
}

void MacConventionsTest::theBundleDeclaresLinksAndRecordings()
{
    QFile file(sourceDir("/resources/macos/Info.plist.in"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QMultiHash<QString, QString> values;
    QString key;
    QXmlStreamReader reader(&file);
    while (!reader.atEnd()) {
        if (reader.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (reader.name() == u"key")
            key = reader.readElementText();
        else if (reader.name() == u"string")
            values.insert(key, reader.readElementText());
    }
    QVERIFY2(!reader.hasError(), qPrintable(reader.errorString()));
    QVERIFY(isLockLink(QString(values.value(u"CFBundleURLSchemes"_s) + u"://open"_s)));
    QCOMPARE(values.value(u"public.filename-extension"_s), u"lockrec"_s);
    QCOMPARE(values.value(u"LSItemContentTypes"_s), values.value(u"UTTypeIdentifier"_s));
    QVERIFY(QFileInfo(file).dir().exists(values.value(u"CFBundleIconFile"_s)));
}

QTEST_MAIN(MacConventionsTest)
#include "tst_macconventions.moc"
