// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/batchrestoredialog.h"
#include "audit/restoredialog.h"
#include "base/text/translations.h"
#include "common/session.h"
#include "connections/importdialog.h"
#include "families/familyfilewatcher.h"
#include "locktable/filterbar.h"
#include "operations/armdialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/heldlocksquestion.h"
#include "operations/releaselist.h"
#include "problems/normalgroupdialog.h"
#include "tab/pagelist.h"
#include "ui/cuttext.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QApplication>
#include <QLineEdit>
#include <QPointer>
#include <QScopeGuard>
#include <QScreen>
#include <QTabWidget>
#include <QTemporaryFile>
#include <QTranslator>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

constexpr QSize smallScreen { 1280, 720 };

/// These end the window, open a dialog of the platform, or change nothing that has text.
constexpr std::array actionsWithoutOwnText { ActionId::Quit, ActionId::CloseTab, ActionId::NewWindow, ActionId::NextTab,
    ActionId::PreviousTab, ActionId::TrySandbox, ActionId::ExportIncident, ActionId::OpenRecording,
    ActionId::ThemeLight, ActionId::ThemeDark, ActionId::ThemeSystem, ActionId::FullScreen, ActionId::ReduceMotion };

/// Visits the places of a window, and collects what each of them cuts.
class CutTextTour {
public:
    CutTextTour()
    {
        m_ui.window.setFamilyFile(m_families);
        m_ui.shell.resize(smallScreen);
    }

    [[nodiscard]] bool waitForLocks()
    {
        for (const char* key : { "lock:billing", "lock:export", "lock:import" })
            m_ui.fake->put(key, "worker-3:4121:7f9c2ba4e88f827d", 1h);
        return QTest::qWaitFor([this] { return m_ui.select("lock:import"); }, leastPatienceMs) && m_ui.settle();
    }

    /// Every action is tried, so that a new page or dialog needs no entry here.
    void visitActions()
    {
        for (int id = 0; id < actionCount; ++id) {
            if (std::ranges::contains(actionsWithoutOwnText, ActionId(id)))
                continue;

            QAction* action = m_ui.action(ActionId(id));
            // A switch returns to its state after two steps, and the views of the list after three.
            const int steps = ActionId(id) == ActionId::ShowMonitor ? 3 : action->isCheckable() ? 2 : 1;
            for (int step = 0; step < steps; ++step) {
                returnToTheList();
                action->trigger();
                inspect(action->objectName());
            }
        }
        returnToTheList();
    }

    void visitBatchRelease()
    {
        QList<LockRecord> locks;
        for (const char* key : { "lock:billing", "lock:export", "lock:import" })
            locks += *m_ui.fake->lock(key);
        m_ui.window.forceRelease()->open(locks);
        const ForceReleaseDialog* dialog = m_ui.window.forceRelease()->dialog();
        QVERIFY(dialog);
        QTRY_VERIFY(dialog->review().allLooked());
        inspect(u"batch preview"_s);

        ReleaseListModel& holders = dialog->findChild<ReleaseList*>()->locks();
        for (int row = 0; row < holders.rowCount(); ++row)
            holders.setData(holders.index(row, 0), Qt::Checked, Qt::CheckStateRole);
        QLineEdit* reason = dialog->findChild<QLineEdit*>();
        reason->setText(u"crashed"_s);
        QTest::keyClick(reason, Qt::Key_Return, Qt::ControlModifier);
        QTRY_VERIFY(dialog->review().finished());
        m_ui.window.forceRelease()->showReport();
        inspect(u"batch result"_s);
        returnToTheList();
    }

    void visitDialogsWithoutAction()
    {
        const Session& session = *m_ui.window.findChild<Session*>();
        QWidget* tab = &m_ui.window;
        const QString file = m_folder.filePath(u"other.conf"_s);
        const QList<QPointer<QDialog>> dialogs { new RestoreDialog(session, {}, tab),
            new BatchRestoreDialog(session, { { 1, "lock:a", false }, { 2, "lock:b", false } }, tab),
            new ArmDialog(m_ui.fake, tab), new HeldLocksQuestion(m_ui.window.heldLocks(), tab),
            new SentActsQuestion(session.sentActs(), tab),
            new NormalGroupDialog(file, "lock:export", LockRole::Leader, {}, tab),
            new ImportDialog(file, {}, m_ui.host.secrets, tab) };
        for (const QPointer<QDialog>& dialog : dialogs) {
            QVERIFY(dialog);
            dialog->show();
            inspect(QString::fromLatin1(dialog->metaObject()->className()));
            delete dialog.data(); // null if it has closed by itself
        }
    }

    void visitOverview()
    {
        m_ui.shell.setCurrentTab(nullptr);
        inspect(u"overview"_s);
    }

    [[nodiscard]] QSize windowSize() const { return m_ui.shell.size(); }
    [[nodiscard]] qsizetype windowCount() const { return m_titles.size(); }
    [[nodiscard]] const QStringList& offenders() const { return m_offenders; }

private:
    [[nodiscard]] static QWidgetList openWindows()
    {
        QWidgetList windows = QApplication::topLevelWidgets();
        windows.removeIf([](const QWidget* window) { return !window->isVisible(); });
        return windows;
    }

    void returnToTheList()
    {
        for (const QWidgetList windows = openWindows(); QWidget * window : windows) {
            if (window != &m_ui.shell)
                window->close();
        }
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        m_ui.window.pages().open(ActionId::FocusTable);
        m_ui.window.filterBar()->setText({});
        m_ui.select("lock:import");
    }

    /// Each open window as it is, and then each of its tabs with all folds open.
    void inspect(const QString& place)
    {
        QList<QPointer<QWidget>> windows;
        for (const QWidgetList open = openWindows(); QWidget * window : open)
            windows += window;

        for (const QPointer<QWidget>& window : std::as_const(windows)) {
            note(place, window);
            const auto* tabs = window ? window->findChild<QTabWidget*>() : nullptr;
            for (int tab = 0; tab < (tabs && tabs->isVisible() ? tabs->count() : 1); ++tab)
                inspectUnfolded(place, window, tab);
        }
    }

    void inspectUnfolded(const QString& place, const QPointer<QWidget>& window, int tab)
    {
        if (!window)
            return;
        if (auto* tabs = window->findChild<QTabWidget*>(); tabs && tabs->isVisible())
            tabs->setCurrentIndex(tab);

        QList<QPointer<QToolButton>> opened;
        for (const QList<QToolButton*> buttons = window->findChildren<QToolButton*>(); QToolButton * fold : buttons) {
            if (fold->isVisible() && fold->window() == window && fold->isCheckable()
                && fold->arrowType() == Qt::RightArrow)
                opened += fold;
        }
        const auto setOpen = [&opened](bool isOpen) {
            for (const QPointer<QToolButton>& fold : std::as_const(opened)) {
                if (fold)
                    fold->setChecked(isOpen);
            }
        };
        setOpen(true);
        note(place + u", unfolded", window);
        setOpen(false);
    }

    /// An offender is listed once, with the first place that has it, and is not waited for again.
    void note(const QString& place, const QPointer<QWidget>& window)
    {
        constexpr int layoutLevels = 4; // each nested layout posts its own request
        constexpr int layoutPatienceMs = 2000;
        QStringList cut;
        const auto fits = [&] {
            for (int level = 0; level < layoutLevels; ++level)
                QCoreApplication::processEvents();
            cut = window ? cutTextsIn(*window) : QStringList();
            cut.removeIf([this](const QString& text) { return m_known.contains(withoutDigits(text)); });
            return cut.isEmpty();
        };
        std::ignore = QTest::qWaitFor(fits, layoutPatienceMs);
        if (!window)
            return;

        m_titles += window->windowTitle();
        for (const QString& text : std::as_const(cut)) {
            m_known += withoutDigits(text);
            m_offenders += u"%1 [%2] %3"_s.arg(place, window->windowTitle(), text);
        }
    }

    /// A time that counts is still the same offender.
    [[nodiscard]] static QString withoutDigits(QString text)
    {
        return text.removeIf([](QChar character) { return character.isDigit(); });
    }

    QTemporaryDir m_folder;
    FamilyFileWatcher m_families { m_folder.filePath(u"families.conf"_s) };
    WindowFixture m_ui;
    QSet<QString> m_titles;
    QSet<QString> m_known;
    QStringList m_offenders;
};

} // namespace

class CutTextTest final : public QObject {
    Q_OBJECT
public:
    static void initMain(); ///< Qt Test calls it before there is an application

private Q_SLOTS:
    void initTestCase() { applyTheme(ThemeMode::Light); }
    void onlyUnmarkedTextIsReported();
    void aColumnWidensToItsText();
    void noPageOrDialogCutsItsText_data();
    void noPageOrDialogCutsItsText();
};

// Dialogs take their size from the screen.
void CutTextTest::initMain()
{
    static QTemporaryFile screen;
    if (screen.open() && screen.write(R"({"screens": [{"name": "small", "width": 1280, "height": 720}]})") > 0
        && screen.flush())
        qputenv("QT_QPA_PLATFORM", QByteArray("offscreen:configfile=" + QFile::encodeName(screen.fileName())));
}

void CutTextTest::onlyUnmarkedTextIsReported()
{
    QWidget window;
    window.resize(400, 300);
    auto* label = new QLabel(u"A label that is too long"_s, &window);
    label->setGeometry(0, 0, 30, 30);
    auto* list = new QTreeWidget(&window);
    list->setGeometry(0, 40, 400, 200);
    list->setHeaderLabels({ u"A"_s, u"B"_s, u"C"_s });
    new QTreeWidgetItem(list, { u"lock:a:key:that:is:long"_s, u"unknown"_s });
    list->setColumnWidth(0, 60);
    list->setColumnWidth(1, 35);
    window.show();
    QTRY_COMPARE(cutTextsIn(window).size(), 3);

    markShortened(label);
    markShortenedColumns(list, { 0 });
    QCOMPARE(cutTextsIn(window), QStringList { u"/QTreeWidget: column 1 (B): unknown"_s });
}

void CutTextTest::aColumnWidensToItsText()
{
    QTreeWidget list;
    list.setHeaderLabels({ u"A"_s, u"B"_s, u"C"_s });
    list.setColumnWidth(0, 60);
    list.setColumnWidth(1, 35);
    fitColumnsToText(&list, { 0 });
    list.show();

    new QTreeWidgetItem(&list, { u"lock:a:key:that:is:long"_s, u"unknown"_s });
    QTRY_VERIFY(list.columnWidth(1) > list.fontMetrics().horizontalAdvance(u"unknown"_s));
    QCOMPARE(list.columnWidth(0), 60);
}

void CutTextTest::noPageOrDialogCutsItsText_data()
{
    QTest::addColumn<QLocale>("language");
    QTest::newRow("English") << QLocale(QLocale::English);
    QTest::newRow("Chinese") << QLocale(u"zh_CN"_s);
}

void CutTextTest::noPageOrDialogCutsItsText()
{
    QFETCH(const QLocale, language);
    QCOMPARE(QGuiApplication::primaryScreen()->size(), smallScreen);
    installTranslations(*qApp, language);
    const auto forget = qScopeGuard([] { qDeleteAll(qApp->findChildren<QTranslator*>()); });

    CutTextTour tour;
    QVERIFY(tour.waitForLocks());
    tour.visitActions();
    tour.visitDialogsWithoutAction();
    tour.visitBatchRelease();
    tour.visitOverview();

    // One message each, because Qt Test shortens a long one.
    for (const QString& offender : tour.offenders())
        qWarning().noquote() << "cut:" << offender;
    QCOMPARE(tour.offenders().size(), 0);
    QCOMPARE(tour.windowSize(), smallScreen);
    QCOMPARE_GE(tour.windowCount(), 15);
}

} // namespace lockscope

QTEST_MAIN(lockscope::CutTextTest)
#include "tst_cuttext.moc"
