// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/batchrestoredialog.h"
#include "audit/restoredialog.h"
#include "base/text/translations.h"
#include "connections/connectioneditor.h"
#include "connections/passwordform.h"
#include "connections/savedconnections.h"
#include "connections/secretstore.h"
#include "doctor/doctorpage.h"
#include "families/familyfilewatcher.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/acquiredialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocks.h"
#include "server/serverpage.h"
#include "stresslab/stresslabwindow.h"
#include "support/testsupport.h"
#include "tab/pagelist.h"
#include "ui/memorysecretstore.h"
#include "ui/windowfixture.h"

#include <QAbstractButton>
#include <QAbstractSpinBox>
#include <QAccessible>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QTableView>
#include <QTemporaryDir>
#include <QTextEdit>
#include <QToolButton>
#include <QTranslator>
#include <QTreeView>
#include <QTreeWidget>

namespace lockscope {

using namespace std::chrono_literals;

/// Walks every widget of the window and of each dialog.
class AccessibilityTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyWidgetHasAName();
    void mnemonicsAreUnique_data();
    void mnemonicsAreUnique();
    void typingReplacesTheSuggestedKey();
    void everyActionHasAShortcut();
    void shortcutsAreUnique();
    void shortcutListNamesEveryAction();
    void tabReachesTheTable();
    void copyTakesSelectedText();
    void keysActOnTheHighlightedOwnLock();
    void windowsFitTheScreen();
    void badNewsDoesNotWidenTheWindow();
    void noLabelIsClipped_data() { mnemonicsAreUnique_data(); }
    void noLabelIsClipped();
};

namespace {

constexpr std::array pagesOfATab { ActionId::ShowIncidents, ActionId::ShowHistory, ActionId::ShowAudit,
    ActionId::ShowStressLab, ActionId::ShowServer, ActionId::FocusTable };

bool isInteractive(const QWidget* widget)
{
    return qobject_cast<const QAbstractButton*>(widget) || qobject_cast<const QLineEdit*>(widget)
        || qobject_cast<const QComboBox*>(widget) || qobject_cast<const QAbstractSpinBox*>(widget)
        || qobject_cast<const QPlainTextEdit*>(widget) || qobject_cast<const QTextEdit*>(widget)
        || qobject_cast<const QAbstractItemView*>(widget);
}

// Parts that Qt makes of its own widgets are named by the widget that they belong to.
bool isInternal(const QWidget* widget)
{
    if (widget->objectName().startsWith(QStringLiteral("qt_")))
        return true;
    const QWidget* parent = widget->parentWidget();
    return qobject_cast<const QComboBox*>(parent) || qobject_cast<const QAbstractSpinBox*>(parent)
        || qobject_cast<const QAbstractItemView*>(parent) || widget->inherits("QHeaderView")
        || widget->inherits("QTableCornerButton") || widget->inherits("QComboBoxListView")
        || widget->inherits("QToolBarExtension") || (parent && parent->inherits("QComboBoxPrivateContainer"));
}

QStringList unnamedIn(const QWidget* root)
{
    QStringList unnamed;
    for (QWidget* widget : root->findChildren<QWidget*>()) {
        if (!isInteractive(widget) || isInternal(widget))
            continue;
        QAccessibleInterface* interface = QAccessible::queryAccessibleInterface(widget);
        if (!interface || interface->text(QAccessible::Name).trimmed().isEmpty())
            unnamed += QStringLiteral("%1 '%2' in %3")
                           .arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName(),
                               QString::fromLatin1(widget->parentWidget()->metaObject()->className()));
    }
    return unnamed;
}

QChar mnemonicOf(const QString& text)
{
    for (qsizetype at = text.indexOf(QLatin1Char('&')); at >= 0 && at + 1 < text.size();
         at = text.indexOf(QLatin1Char('&'), at + 2)) {
        if (text[at + 1] != QLatin1Char('&'))
            return text[at + 1].toLower();
    }
    return {};
}

QStringList doubleMnemonics(const QStringList& texts)
{
    QHash<QChar, QString> seen;
    QStringList doubles;
    for (const QString& text : texts) {
        const QChar mnemonic = mnemonicOf(text);
        if (mnemonic.isNull())
            continue;
        if (seen.contains(mnemonic))
            doubles += seen.value(mnemonic) + QStringLiteral(" / ") + text;
        seen.insert(mnemonic, text);
    }
    return doubles;
}

QStringList menuTexts(const QMenu* menu)
{
    QStringList texts;
    for (const QAction* action : menu->actions())
        texts += action->text();
    return texts;
}

/// Labels and buttons of a window share one name space of Alt keys, with the titles of its menus; pages of which one is
/// seen at a time do not.
QStringList windowTexts(const QWidget* window)
{
    const auto isSeen
        = [window](const QWidget* widget) { return widget->window() == window && widget->isVisibleTo(window); };
    QStringList texts;
    for (const QAbstractButton* button : window->findChildren<QAbstractButton*>()) {
        if (isSeen(button))
            texts += button->text();
    }
    for (const QLabel* label : window->findChildren<QLabel*>()) {
        if (label->buddy() && isSeen(label))
            texts += label->text();
    }
    if (const auto* shell = qobject_cast<const ShellWindow*>(window)) {
        for (const QMenu* menu : shell->currentTab()->menus())
            texts += menu->title();
    }
    return texts;
}

/// Where a language has no letter for it, the key stands behind the text: right in a menu, noise on a button.
const QRegularExpression addedKey(QStringLiteral("[(\uff08]&?[A-Z0-9][)\uff09]"));

/// The language of all windows that are made meanwhile.
class Spoken {
public:
    explicit Spoken(const QLocale& language)
        : m_before(qApp->findChildren<QTranslator*>())
    {
        installTranslations(*qApp, language);
    }
    ~Spoken()
    {
        for (QTranslator* translator : qApp->findChildren<QTranslator*>()) {
            if (!m_before.contains(translator))
                delete translator;
        }
    }
    Q_DISABLE_COPY_MOVE(Spoken)

private:
    const QList<QTranslator*> m_before;
};

/// Every dialog that the window can open, open.
QList<QDialog*> openAll(WindowFixture& fixture)
{
    for (const ActionId id : { ActionId::Acquire, ActionId::ForceRelease, ActionId::Connect, ActionId::Shortcuts,
             ActionId::About, ActionId::SaveView })
        fixture.action(id)->trigger();
    return fixture.shell.findChildren<QDialog*>();
}

/// What a window needs for all of its dialogs; outlives it.
struct Office {
    QTemporaryDir folder;
    FamilyFileWatcher families { folder.filePath(QStringLiteral("families.conf")) };
    void serve(DeploymentTab& window) { window.setFamilyFile(families); }
};

/// All that a menu or a key opens, but for what ends the window, covers it, or shows something else in it.
void openEverything(WindowFixture& fixture)
{
    for (int id = 0; id < actionCount; ++id) {
        switch (ActionId(id)) {
        case ActionId::Quit:
        case ActionId::NewWindow:
        case ActionId::CloseTab:
        case ActionId::NextTab:
        case ActionId::PreviousTab:
        case ActionId::ExportIncident:
        case ActionId::OpenRecording: // the platform's dialog
        case ActionId::ThemeLight:
        case ActionId::ThemeDark:
        case ActionId::ReduceMotion:
        case ActionId::FullScreen:
        case ActionId::Presentation:
        case ActionId::TrySandbox:
        case ActionId::WallBoard:
        case ActionId::ShowPresent:
            continue;
        default:
            fixture.action(ActionId(id))->trigger(); // where it is not possible, nothing happens
        }
    }
}

/// The visible labels and buttons of a window that have less room than their text needs.
QStringList clippedIn(const QWidget* window)
{
    QStringList clipped;
    for (const QWidget* widget : window->findChildren<QWidget*>()) {
        const auto* label = qobject_cast<const QLabel*>(widget);
        const bool isButton = qobject_cast<const QPushButton*>(widget) || qobject_cast<const QCheckBox*>(widget);
        const QString text = widget->property("text").toString();
        if (!widget->isVisible() || widget->window() != window || (!label && !isButton) || text.isEmpty())
            continue;
        const bool fits = label && label->wordWrap() ? label->heightForWidth(label->width()) <= label->height()
                                                     : widget->sizeHint().width() <= widget->width();
        if (!fits)
            clipped += window->windowTitle() + QStringLiteral(": ") + text;
    }
    return clipped;
}

} // namespace

void AccessibilityTest::everyWidgetHasAName()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    QStringList unnamed = unnamedIn(&fixture.shell);
    const QList<QDialog*> dialogs = openAll(fixture);
    QVERIFY(dialogs.size() >= 6);
    for (const QDialog* dialog : dialogs) {
        QVERIFY(!dialog->windowTitle().isEmpty());
        unnamed += unnamedIn(dialog);
    }
    QVERIFY2(unnamed.isEmpty(), qPrintable(unnamed.join(QLatin1Char('\n'))));
}

void AccessibilityTest::mnemonicsAreUnique_data()
{
    QTest::addColumn<QLocale>("language");
    QTest::newRow("English") << QLocale(QLocale::English);
    QTest::newRow("Chinese") << QLocale(QStringLiteral("zh_CN"));
}

void AccessibilityTest::mnemonicsAreUnique()
{
    QFETCH(QLocale, language);
    const Spoken spoken(language);
    Office office;
    WindowFixture fixture;
    office.serve(fixture.window);
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    openEverything(fixture);
    // No action opens these.
    const Session& session = *fixture.window.findChild<Session*>();
    RestoreDialog restore(session, {});
    restore.show();
    BatchRestoreDialog batch(session, { { 1, "lock:a", false }, { 2, "lock:b", false } }, nullptr);
    batch.show();
    QStringList doubles;
    QStringList added;
    int dialogs = 0;
    for (const QWidget* window : QApplication::topLevelWidgets()) {
        doubles += doubleMnemonics(windowTexts(window));
        // What is chosen shows other fields.
        for (QComboBox* box : window->findChildren<QComboBox*>()) {
            const int chosen = box->currentIndex();
            for (int i = 0; box->isVisibleTo(window) && i < std::min(box->count(), 12); ++i) {
                box->setCurrentIndex(i);
                doubles += doubleMnemonics(windowTexts(window));
            }
            box->setCurrentIndex(chosen);
        }
        dialogs += window->isVisible() ? 1 : 0;
        for (const QToolButton* button : window->findChildren<QToolButton*>()) {
            if (button->text().contains(addedKey))
                added += button->text();
        }
    }
    for (const ActionId page : pagesOfATab) {
        fixture.window.pages().open(page);
        doubles += doubleMnemonics(windowTexts(&fixture.shell));
        for (QComboBox* box : fixture.window.findChildren<QComboBox*>()) {
            for (int i = 0; box->isVisible() && i < std::min(box->count(), 12); ++i) {
                box->setCurrentIndex(i);
                doubles += doubleMnemonics(windowTexts(&fixture.shell));
            }
        }
    }
    for (const QMenu* menu : fixture.window.findChildren<QMenu*>())
        doubles += doubleMnemonics(menuTexts(menu));
    QVERIFY2(dialogs > 7, qPrintable(QString::number(dialogs)));
    doubles.removeDuplicates();
    QVERIFY2(doubles.isEmpty(), qPrintable(doubles.join(QLatin1Char('\n'))));
    QVERIFY2(added.isEmpty(), qPrintable(added.join(QLatin1Char('\n'))));
}

void AccessibilityTest::typingReplacesTheSuggestedKey()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "t", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    const QWidget* dialog = fixture.window.pages().open(ActionId::Acquire);
    QTRY_VERIFY(dialog->isActiveWindow());
    auto* key = qobject_cast<QLineEdit*>(dialog->focusWidget());
    QVERIFY(key && key->text() == u"lock:mine");
    QTest::keyClicks(key, QStringLiteral("lock:new"));
    QCOMPARE(key->text(), QStringLiteral("lock:new"));
}

void AccessibilityTest::everyActionHasAShortcut()
{
    WindowFixture fixture;
    for (const QAction* action : fixture.window.registry().actions()) {
        QVERIFY2(!action->shortcut().isEmpty(), qPrintable(action->objectName()));
        QVERIFY2(!action->text().isEmpty() && !action->toolTip().isEmpty(), qPrintable(action->objectName()));
    }
}

void AccessibilityTest::shortcutsAreUnique()
{
    WindowFixture fixture;
    QHash<QKeySequence, QString> seen;
    for (const QAction* action : fixture.window.registry().actions()) {
        for (const QKeySequence& shortcut : action->shortcuts()) {
            QVERIFY2(!seen.contains(shortcut),
                qPrintable(shortcut.toString() + QLatin1Char(' ') + action->objectName() + QLatin1Char(' ')
                    + seen.value(shortcut)));
            seen.insert(shortcut, action->objectName());
        }
    }
}

void AccessibilityTest::shortcutListNamesEveryAction()
{
    WindowFixture fixture;
    fixture.action(ActionId::Shortcuts)->trigger();
    const auto* tree = fixture.shell.findChild<QDialog*>(QStringLiteral("shortcutsDialog"))->findChild<QTreeView*>();
    QSet<QString> listed;
    const QAbstractItemModel* model = tree->model();
    for (int group = 0; group < model->rowCount(); ++group) {
        const QModelIndex parent = model->index(group, 0);
        for (int row = 0; row < model->rowCount(parent); ++row) {
            listed.insert(model->index(row, 0, parent).data().toString());
            QVERIFY(!model->index(row, 1, parent).data().toString().isEmpty());
        }
    }
    for (const QAction* action : fixture.window.registry().actions())
        QVERIFY2(listed.contains(actionTitle(action)), qPrintable(actionTitle(action)));
}

void AccessibilityTest::tabReachesTheTable()
{
    WindowFixture fixture;
    QVERIFY(QTest::qWaitForWindowActive(&fixture.window));
    fixture.action(ActionId::Filter)->trigger();
    QVERIFY(QApplication::focusWidget());
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    QCOMPARE(QApplication::focusWidget(), fixture.window.view());
    // And from it on, to the end of the chain and back, with nothing that holds the focus for good.
    QWidget* widget = QApplication::focusWidget();
    int steps = 0;
    do {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        ++steps;
    } while (QApplication::focusWidget() != widget && steps < 60);
    QCOMPARE(QApplication::focusWidget(), widget);
}

void AccessibilityTest::copyTakesSelectedText()
{
    WindowFixture fixture;
    fixture.fake->put("lock:mine", "token-1234", 60s);
    QTRY_VERIFY(fixture.select("lock:mine"));
    QVERIFY(QTest::qWaitForWindowActive(&fixture.window));
    const auto copied = [] {
        QGuiApplication::clipboard()->clear();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_C, Qt::ControlModifier);
        return QGuiApplication::clipboard()->text();
    };
    auto* token = fixture.window.details()->findChild<QLabel*>(QStringLiteral("token"));
    token->setFocus();
    QCOMPARE(copied(), QStringLiteral("lock:mine"));
    token->setSelection(0, 5);
    QCOMPARE(copied(), QStringLiteral("token"));
    // What says that it copies the key does so.
    fixture.action(ActionId::CopyKey)->trigger();
    QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("lock:mine"));
}

void AccessibilityTest::keysActOnTheHighlightedOwnLock()
{
    WindowFixture fixture;
    fixture.fake->put("lock:table", "token", 60s);
    QTRY_VERIFY(fixture.select("lock:table"));
    QVERIFY(QTest::qWaitForWindowActive(&fixture.window));
    AcquireGrant grant;
    grant.key = "held:mine";
    grant.ttl = grant.validity = 60s;
    grant.validUntil = SystemClock::instance().now() + 60s;
    grant.token = "mine";
    fixture.fake->put(grant.key, grant.token, grant.ttl);
    fixture.window.heldLocks()->add(grant, false);

    QTest::keyClick(fixture.window.view(), Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(fixture.window.view()->hasFocus());
    QTest::keyClick(fixture.window.view(), Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("held:mine"));
}

void AccessibilityTest::windowsFitTheScreen()
{
    Office office;
    WindowFixture fixture;
    office.serve(fixture.window);
    const QSize room = fixture.window.screen()->availableSize();
    const ShellWindow another({ fixture.factory(), fixture.settings, fixture.host.book, fixture.host.secrets });
    QVERIFY(another.height() < room.height());
    openEverything(fixture);
    QStringList tooLarge;
    for (const QWidget* window : QApplication::topLevelWidgets()) {
        const bool isOurs = window->isVisible() && window != &fixture.shell && window->windowType() != Qt::Popup;
        if (isOurs && (window->width() > room.width() || window->height() >= room.height()))
            tooLarge += window->windowTitle();
    }
    QVERIFY2(tooLarge.isEmpty(), qPrintable(tooLarge.join(QLatin1Char('\n'))));
}

void AccessibilityTest::noLabelIsClipped()
{
    QFETCH(QLocale, language);
    const QSize small(1024, 640);
    const Spoken spoken(language);
    Office office;
    WindowFixture fixture;
    office.serve(fixture.window);
    fixture.shell.resize(small);
    fixture.fake->put("lock:forever", "t", -1ms);
    QTRY_VERIFY(fixture.select("lock:forever"));
    QTRY_VERIFY2(clippedIn(&fixture.shell).isEmpty(), qPrintable(clippedIn(&fixture.shell).join(u'\n')));
    QCOMPARE(fixture.shell.size(), small);

    openEverything(fixture);
    const auto clippedInDialogs = [&] {
        QStringList clipped;
        for (QWidget* window : QApplication::topLevelWidgets()) {
            if (!window->isVisible() || window == &fixture.shell || window->windowType() == Qt::Popup)
                continue;
            window->resize(window->size().boundedTo(small));
            if (window->size().boundedTo(small) != window->size())
                clipped += window->windowTitle();
            clipped += clippedIn(window);
        }
        return clipped;
    };
    QTRY_VERIFY2(clippedInDialogs().isEmpty(), qPrintable(clippedInDialogs().join(u'\n')));
    for (const ActionId page : pagesOfATab) {
        fixture.window.pages().open(page);
        QTRY_VERIFY2(clippedIn(&fixture.shell).isEmpty(), qPrintable(clippedIn(&fixture.shell).join(u'\n')));
    }
}

void AccessibilityTest::badNewsDoesNotWidenTheWindow()
{
    WindowFixture fixture;
    fixture.fake->put("lock:forever", "t", -1ms);
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.shell.resize(1000, 600);
    fixture.fake->changeStatus([](WatchStatus& status) { status.silentSince = SystemClock::instance().now() - 5s; });
    QTest::qWait(50);
    QCOMPARE(fixture.shell.width(), 1000);
    fixture.fake->lose(makeError(ErrorKind::Timeout));
    QTRY_VERIFY(fixture.window.status().link == LinkState::Lost);
    QTest::qWait(50);
    QCOMPARE(fixture.shell.width(), 1000);
}

} // namespace lockscope

QTEST_MAIN(lockscope::AccessibilityTest)
#include "tst_accessibility.moc"
