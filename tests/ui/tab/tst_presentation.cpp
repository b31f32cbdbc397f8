// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/presentation.h"

#include "audit/undooffer.h"
#include "board/boardfigure.h"
#include "board/wallboard.h"
#include "common/widgets/messagestrip.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "tab/bannerarea.h"
#include "tab/pagelist.h"
#include "ui/onscreen.h"
#include "ui/windowfixture.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QLineEdit>
#include <QPlainTextEdit>

namespace lockscope {

using namespace std::chrono_literals;

/// What others may see: presentation mode, and the wall board.
class PresentationTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { Presentation::instance().setOn(false); }
    void hidesTokensAndHosts();
    void copiesSayThatTheyAreHidden();
    void nothingIsEndedUnseen();
    void allIsBackAfterwards();
    void hiddenStateComesBack();
    void theNoticeWaitsBehindBadNews();
    void theBoardShowsFourFigures();
    void theBoardNeverShowsOldFigures();
};

namespace {

void addModelTexts(const QAbstractItemView* view, QStringList& texts)
{
    const QAbstractItemModel* model = view->model();
    for (int row = 0; model && row < std::min(model->rowCount(), 20); ++row) {
        for (int column = 0; column < model->columnCount(); ++column) {
            for (const int role : { Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole })
                texts += model->index(row, column).data(role).toString();
        }
    }
}

/// All that anybody could read or hear, in the window and its title.
QString everythingShown(const QWidget& window)
{
    QStringList texts { window.windowTitle() };
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisibleTo(&window))
            continue;
        texts += { widget->accessibleName(), widget->accessibleDescription(), widget->toolTip(),
            widget->property("text").toString(), widget->property("plainText").toString() };
        if (const auto* view = qobject_cast<const QAbstractItemView*>(widget))
            addModelTexts(view, texts);
    }
    return texts.join(u'\n');
}

} // namespace

void PresentationTest::hidesTokensAndHosts()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "zebra-secret", 60s);
    LockRecord lock = *fixture.fake->lock("orders:42");
    lock.extras.set(&LockExtras::owner, QStringLiteral("zebra-host:1"));
    fixture.fake->putRecord(lock);
    QTRY_VERIFY(fixture.select("orders:42"));
    QTRY_VERIFY(everythingShown(fixture.window).contains(QStringLiteral("zebra")));
    QVERIFY(everythingShown(fixture.window).contains(QStringLiteral("cache-1")));
    fixture.action(ActionId::Presentation)->trigger();
    fixture.fake->act(5); // what comes later is hidden as well
    const auto isSeen = [&fixture](const char* word) {
        const QStringList lines = everythingShown(fixture.window).split(u'\n');
        return lines.filter(QString::fromLatin1(word)).join(u'|');
    };
    QTRY_COMPARE(isSeen("zebra"), QString());
    QCOMPARE(isSeen("cache-1"), QString());
    QVERIFY(everythingShown(fixture.window).contains(QStringLiteral("orders:42")));
}

void PresentationTest::copiesSayThatTheyAreHidden()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "zebra-secret", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    fixture.action(ActionId::Presentation)->trigger();
    for (const ActionId id :
        { ActionId::CopyToken, ActionId::CopyJson, ActionId::CopyRedisCli, ActionId::CopyLink, ActionId::CopyNote }) {
        QGuiApplication::clipboard()->clear();
        fixture.action(id)->trigger();
        QTRY_VERIFY(!QGuiApplication::clipboard()->text().isEmpty());
        const QString text = QGuiApplication::clipboard()->text();
        QVERIFY2(text.contains(QStringLiteral("hidden")), qPrintable(text));
        QVERIFY2(
            !text.contains(QStringLiteral("zebra")) && !text.contains(QStringLiteral("cache-1")), qPrintable(text));
    }
}

void PresentationTest::nothingIsEndedUnseen()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "zebra-secret", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    QVERIFY(fixture.action(ActionId::ForceRelease)->isEnabled());
    fixture.action(ActionId::Presentation)->trigger();
    QVERIFY(!fixture.action(ActionId::ForceRelease)->isEnabled());
    QVERIFY(fixture.action(ActionId::ForceRelease)->toolTip().contains(QStringLiteral("F8")));
}

void PresentationTest::allIsBackAfterwards()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "zebra-secret", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    QHash<int, bool> before;
    for (int id = 0; id < actionCount; ++id)
        before[id] = fixture.action(ActionId(id))->isEnabled();
    fixture.action(ActionId::Presentation)->trigger();
    fixture.action(ActionId::Presentation)->trigger();
    for (int id = 0; id < actionCount; ++id)
        QVERIFY2(fixture.action(ActionId(id))->isEnabled() == before[id],
            qPrintable(fixture.action(ActionId(id))->objectName()));
    QTRY_VERIFY(everythingShown(fixture.window).contains(QStringLiteral("zebra-secret")));
}

void PresentationTest::hiddenStateComesBack()
{
    WindowFixture fixture;
    fixture.fake->put("orders:42", "zebra-secret", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    fixture.action(ActionId::CopyLink)->trigger();
    ForceReleaseResult released;
    released.canRestore = true;
    fixture.window.findChild<UndoOffer*>()->offer({ released }, 0);
    fixture.window.filterBar()->setText(QStringLiteral("holder:zebra"));
    fixture.window.pages().open(ActionId::ShowServer);
    const auto* banners = fixture.window.findChild<BannerArea*>();
    fixture.action(ActionId::Presentation)->trigger();
    QVERIFY(visibleText(*banners).contains(u"F8") && !buttonIn(*banners, QStringLiteral("Restore")));
    fixture.action(ActionId::Presentation)->trigger();
    QVERIFY(buttonIn(*banners, QStringLiteral("Restore")));
    banners->findChild<QAbstractButton*>(QStringLiteral("nextBanner"))->click();
    QVERIFY(visibleText(*banners).contains(u"Link copied."));
    QCOMPARE(fixture.window.pages().current(), ActionId::ShowServer);
    QCOMPARE(fixture.window.filterBar()->text(), QStringLiteral("holder:zebra"));
}

void PresentationTest::theNoticeWaitsBehindBadNews()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    const auto* banners = fixture.window.findChild<BannerArea*>();
    const auto showsBadNews = [banners] {
        return std::ranges::any_of(banners->findChildren<MessageStrip*>(),
            [](const MessageStrip* strip) { return strip->isVisible() && strip->tone() == Tone::Danger; });
    };
    fixture.fake->lose(makeError(ErrorKind::ConnectionLost));
    QTRY_VERIFY(showsBadNews());
    fixture.action(ActionId::Presentation)->trigger();
    QVERIFY(showsBadNews());
    QVERIFY(!everythingShown(fixture.window).contains(u"cache-1"));
}

void PresentationTest::theBoardShowsFourFigures()
{
    FakeDeployment::Options options;
    options.locks = 0;
    WindowFixture fixture(options);
    fixture.fake->put("orders:42", "zebra-secret", 60s);
    QTRY_VERIFY(fixture.select("orders:42"));
    const qsizetype locks = fixture.window.model()->totalCount();
    fixture.action(ActionId::WallBoard)->trigger();
    auto* board = fixture.window.findChild<WallBoard*>();
    QVERIFY(board && board->isVisible());
    QTRY_COMPARE(
        board->findChild<BoardFigure*>(QStringLiteral("boardHeld"))->value(), QLocale().toString(qlonglong(locks)));
    const QList<BoardFigure*> figures = board->findChildren<BoardFigure*>();
    QTRY_COMPARE(std::ranges::count_if(figures, &QWidget::isVisible), 4);
    keepPicture(*board, QStringLiteral("board"));
    QTest::keyClick(board, Qt::Key_Escape);
    QTRY_VERIFY(!fixture.window.findChild<WallBoard*>());
}

void PresentationTest::theBoardNeverShowsOldFigures()
{
    WindowFixture fixture;
    QTRY_VERIFY(fixture.window.model()->totalCount() > 0);
    fixture.action(ActionId::WallBoard)->trigger();
    auto* board = fixture.window.findChild<WallBoard*>();
    const auto* held = board->findChild<BoardFigure*>(QStringLiteral("boardHeld"));
    QTRY_VERIFY(!held->value().isEmpty() && held->value() != QStringLiteral("?"));
    const auto* status = board->findChild<BoardFigure*>(QStringLiteral("boardStatus"));
    QTRY_COMPARE(status->value(), QStringLiteral("Live"));
    for (const QPoint quadrant : { QPoint(1, 1), QPoint(3, 1), QPoint(1, 3), QPoint(3, 3) }) {
        const QWidget* figure = board->childAt(board->width() * quadrant.x() / 4, board->height() * quadrant.y() / 4);
        QVERIFY(qobject_cast<const BoardFigure*>(figure) && figure->width() < board->width() / 2);
    }
    fixture.fake->lose(makeError(ErrorKind::ConnectionLost));
    QTRY_COMPARE(held->value(), QStringLiteral("?"));
    QVERIFY(status->isVisible() && status->tone() == Tone::Danger);
}

} // namespace lockscope

QTEST_MAIN(lockscope::PresentationTest)
#include "tst_presentation.moc"
