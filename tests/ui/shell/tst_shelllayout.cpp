// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "tab/bannerarea.h"
#include "ui/onscreen.h"
#include "ui/shell/overlaps.h"
#include "ui/shell/shellfixture.h"

#include <QApplication>
#include <QDialog>
#include <QLineEdit>
#include <QStatusBar>

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace lockscope {

/// Banners, geometry, focus order and columns of a tab in the shell.
class ShellLayoutTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theUriFieldHasTheFocusAtStart();
    void showsOneBannerAtATime();
    void nothingOverlaps_data();
    void nothingOverlaps();
    void tabFollowsTheLayout();
    void aViewKeyShowsItsFilterAndCanBeUndone();
    void deleteOnProductionAsksToEnableWrites();
    void theNodeColumnNamesTheServer();
    void productionDoesNotLookLikeTrouble();
};

void ShellLayoutTest::theUriFieldHasTheFocusAtStart()
{
    const ShellFixture fixture;
    QCOMPARE(fixture.shell->focusWidget(), fixture.visible("overviewUri"));
}

void ShellLayoutTest::showsOneBannerAtATime()
{
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(u"orders"_s);
    QTRY_VERIFY(tab->model()->rowCount() > 0);
    const auto shown = [tab] {
        QList<MessageStrip*> strips = tab->findChild<BannerArea*>()->findChildren<MessageStrip*>();
        strips.removeIf([](const MessageStrip* strip) { return !strip->isVisible(); });
        return strips;
    };
    fixture.fakes.first()->lose(makeError(ErrorKind::Timeout));
    QTRY_COMPARE(shown().size(), 1);
    const MessageStrip* trouble = shown().constFirst();
    QVERIFY(!fixture.visible("nextBanner"));
    tab->view()->selectLock(tab->model()->recordAt(0)->id);
    fixture.action(ActionId::CopyLink)->trigger();
    QCOMPARE(shown().size(), 1);
    QCOMPARE(shown().constFirst()->text(), u"Link copied."_s);
    QVERIFY(fixture.click("nextBanner"));
    QCOMPARE(shown().size(), 1);
    QCOMPARE(shown().constFirst(), trouble);
}

void ShellLayoutTest::nothingOverlaps_data()
{
    QTest::addColumn<QSize>("size");
    QTest::newRow("small") << QSize(720, 640);
    QTest::newRow("doubled") << QSize(960, 500); // 1920×1080 at 200%, without the title bar and a panel
}

void ShellLayoutTest::nothingOverlaps()
{
    QFETCH(QSize, size);
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(u"orders"_s, Environment::Production);
    fixture.shell->resize(size);
    QTRY_VERIFY(ShellFixture::select(tab, "migrations:lock"));
    fixture.action(ActionId::CopyLink)->trigger();
    fixture.fakes.first()->lose(makeError(ErrorKind::Timeout));
    QTRY_VERIFY(fixture.visible("nextBanner"));
    QVERIFY(tab->details()->isVisible());
    QTRY_VERIFY2(overlapsIn(*fixture.shell).isEmpty(), qPrintable(overlapsIn(*fixture.shell).join(u'\n')));
    keepPicture(*fixture.shell, u"layout-"_s + QLatin1StringView(QTest::currentDataTag()));
    QCOMPARE(fixture.shell->size(), size);
    QVERIFY(!tab->statusBar()->visibleRegion().isEmpty());
    QVERIFY(tab->view()->viewport()->visibleRegion().boundingRect().height() >= 2 * tab->view()->rowHeight(0));
}

void ShellLayoutTest::tabFollowsTheLayout()
{
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(u"orders"_s, Environment::Production);
    QTRY_VERIFY(ShellFixture::select(tab, "migrations:lock"));
    fixture.action(ActionId::CopyLink)->trigger();
    QVERIFY(QTest::qWaitForWindowActive(fixture.shell.get()));
    QTRY_VERIFY(fixture.visible("showAnswer"));
    QWidget* first = fixture.visible("newTabButton");
    first->setFocus();
    QList<QWidget*> stops;
    do {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        stops += QApplication::focusWidget();
    } while (stops.last() != first && stops.size() < 80);
    QCOMPARE(stops.last(), first); // Tab comes full circle
    const auto placeOf = [&stops](const QWidget* part) {
        return std::ranges::find_if(stops, [part](const QWidget* stop) { return part->isAncestorOf(stop); })
            - stops.begin();
    };
    QCOMPARE(stops.first()->property("text").toString(), u"Enable writes"_s);
    const QList<qsizetype> places { placeOf(fixture.visible("focusTableButton")),
        placeOf(tab->findChild<BannerArea*>()), placeOf(fixture.visible("diagnoseTool")),
        placeOf(fixture.visible("showAnswer")), placeOf(tab->filterBar()->searchBox()), placeOf(tab->view()),
        placeOf(tab->details()), placeOf(tab->statusBar()), stops.size() - 1 };
    QVERIFY2(std::ranges::is_sorted(places), qPrintable(QDebug::toString(places) + QDebug::toString(stops)));
}

void ShellLayoutTest::aViewKeyShowsItsFilterAndCanBeUndone()
{
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(u"orders"_s);
    QVERIFY(QTest::qWaitForWindowActive(fixture.shell.get()));
    QTest::keyClicks(tab->filterBar()->searchBox(), u"billing"_s);
    tab->pages().open(ActionId::ShowServer);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_1, Qt::ControlModifier);
    QCOMPARE(tab->filterBar()->text(), u"state:no_ttl"_s);
    QVERIFY(tab->filterBar()->isVisible());
    auto* edit = tab->filterBar()->findChild<QLineEdit*>();
    while (edit->isUndoAvailable() && edit->text() != u"billing")
        edit->undo();
    QCOMPARE(edit->text(), u"billing"_s);
}

void ShellLayoutTest::deleteOnProductionAsksToEnableWrites()
{
    const ShellFixture fixture;
    DeploymentTab* tab = fixture.openFake(u"orders"_s, Environment::Production);
    QTRY_VERIFY(ShellFixture::select(tab, "migrations:lock"));
    QVERIFY(QTest::qWaitForWindowActive(fixture.shell.get()));
    QTest::keyClick(tab->view(), Qt::Key_Delete);
    QTRY_VERIFY(QApplication::activeModalWidget());
    QCOMPARE(QApplication::activeModalWidget()->windowTitle(), u"Enable writes"_s);
}

void ShellLayoutTest::theNodeColumnNamesTheServer()
{
    const ShellFixture fixture;
    const DeploymentTab* tab = fixture.openFake(u"orders"_s);
    QTRY_VERIFY(tab->model()->rowCount() > 0);
    const QString name = tab->status().nodeName(0);
    QVERIFY(name.contains(u':'));
    QCOMPARE(tab->model()->index(0, int(LockColumn::Node)).data().toString(), name);
}

void ShellLayoutTest::productionDoesNotLookLikeTrouble()
{
    for (const bool isDark : { false, true }) {
        const ThemeColors& colors = themeColors(isDark);
        for (const QColor& flag : { colors.production, colors.staging }) {
            for (const QColor& trouble : { colors.danger, colors.warning }) {
                const int distance = std::abs(flag.hue() - trouble.hue());
                QVERIFY(std::min(distance, 360 - distance) > 60);
            }
        }
    }
}

} // namespace lockscope

QTEST_MAIN(lockscope::ShellLayoutTest)
#include "tst_shelllayout.moc"
