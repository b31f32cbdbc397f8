// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/durationtext.h"
#include "locktable/countdowndelegate.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"

#include <QHeaderView>
#include <QMenu>
#include <QTest>

namespace lockscope {

/// The columns of a table that has little room.
class NarrowTableTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keyTokenAndTtlStayVisible_data();
    void keyTokenAndTtlStayVisible();
    void theLongestTtlIsNotElided();
    void droppedColumnsAreNotSavedAsHidden();
    void aColumnChosenByHandStays();
};

namespace {

QList<int> shownColumnsOf(const LockTableView& view)
{
    QList<int> shown;
    for (int i = 0; i < lockColumnCount; ++i) {
        if (!view.isColumnHidden(i))
            shown.append(i);
    }
    return shown;
}

void showAtWidth(LockTableView& view, int width)
{
    view.resize(width, 300);
    view.show();
    QTRY_VERIFY(qAbs(view.viewport()->width() - width) < 30);
}

} // namespace

void NarrowTableTest::keyTokenAndTtlStayVisible_data()
{
    QTest::addColumn<int>("width");
    for (const int width : { 380, 480, 580, 700, 1000 })
        QTest::addRow("%d", width) << width;
}

void NarrowTableTest::keyTokenAndTtlStayVisible()
{
    QFETCH(const int, width);
    LockTableModel model(SystemClock::instance());
    QList<QList<int>> columns;
    // Without the Chinese font, Qt substitutes another one and the comparison is trivial.
    for (const QString& family : { QFont().family(), QStringLiteral("Noto Sans CJK SC") }) {
        LockTableView view(&model);
        view.setFont(QFont(family, view.font().pointSize()));
        showAtWidth(view, width);
        QTRY_VERIFY(view.horizontalHeader()->length() <= view.viewport()->width());
        QVERIFY(view.columnWidth(int(LockColumn::Key)) >= 100);
        QVERIFY(view.columnWidth(int(LockColumn::Token)) >= 70);
        QVERIFY(view.columnWidth(int(LockColumn::Remaining))
            >= CountdownDelegate::labelWidth(view.fontMetrics()) + 2 * LockCellDelegate::margin);
        columns.append(shownColumnsOf(view));
    }
    QCOMPARE(columns.at(1), columns.at(0));
}

void NarrowTableTest::theLongestTtlIsNotElided()
{
    using namespace std::chrono_literals;
    const QString text = durationText(23h + 58min);
    for (int size = 8; size <= 20; ++size) {
        QFont font;
        font.setPixelSize(size);
        const QFontMetrics metrics(font);
        QCOMPARE(metrics.elidedText(text, Qt::ElideRight, CountdownDelegate::labelWidth(metrics)), text);
    }
}

void NarrowTableTest::droppedColumnsAreNotSavedAsHidden()
{
    LockTableModel model(SystemClock::instance());
    LockTableView wide(&model);
    showAtWidth(wide, 1200);
    const QList<int> all = shownColumnsOf(wide);
    LockTableView narrow(&model);
    showAtWidth(narrow, 380);
    QVERIFY(narrow.isColumnHidden(int(LockColumn::Family)));
    wide.restoreLayout(narrow.saveLayout());
    QCOMPARE(shownColumnsOf(wide), all);
    showAtWidth(wide, 380);
    QCOMPARE(shownColumnsOf(wide), shownColumnsOf(narrow));
    showAtWidth(narrow, 1200);
    QCOMPARE(shownColumnsOf(narrow), all);
}

void NarrowTableTest::aColumnChosenByHandStays()
{
    LockTableModel model(SystemClock::instance());
    LockTableView view(&model);
    showAtWidth(view, 480);
    Q_EMIT view.columnMenu()->aboutToShow();
    view.columnMenu()->actions().at(int(LockColumn::Family))->trigger();
    showAtWidth(view, 380);
    QVERIFY(!view.isColumnHidden(int(LockColumn::Family)));
}

} // namespace lockscope

QTEST_MAIN(lockscope::NarrowTableTest)
#include "tst_narrowtable.moc"
