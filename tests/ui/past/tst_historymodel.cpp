// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/historymodel.h"

#include "past/pasttext.h"

#include <QTest>

using namespace lockscope;

class HistoryModelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void totalsShowLossesBoundsAndUnknownHolders();
};

void HistoryModelTest::totalsShowLossesBoundsAndUnknownHolders()
{
    auto history = std::make_shared<LockHistory>();
    history->locks.emplace_back().key = "orders:1";
    HeldInterval& held = history->intervals.emplace_back();
    held.untilMs = 4000;
    held.ended = HoldEnd::Lost;
    held.isUncertain = true;
    HistoryModel model;
    model.setForm(HistoryModel::Form::ByHolder);
    model.setHistory(history);
    QTRY_COMPARE_WITH_TIMEOUT(model.rowCount(), 1, 20000);
    const auto cell = [&model](int column) { return model.index(0, column).data().toString(); };
    QCOMPARE(cell(HistoryModel::Name), QStringLiteral("unknown"));
    QCOMPARE(cell(HistoryModel::InAll), QStringLiteral("about 4.0 s"));
    QCOMPARE(cell(HistoryModel::Lost), QStringLiteral("1"));
    QCOMPARE(model.headerData(HistoryModel::Lost, Qt::Horizontal, Qt::DisplayRole).toString(), QStringLiteral("Lost"));
    held.ended = HoldEnd::Expired;
    QCOMPARE(shownEndText(*history, held), QStringLiteral("probably expired"));
}

QTEST_MAIN(HistoryModelTest)
#include "tst_historymodel.moc"
