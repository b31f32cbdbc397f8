// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"
#include "locktable/filterbar.h"
#include "tab/statusitem.h"
#include "table/unknownage.h"
#include "ui/windowfixture.h"

#include <QLabel>
#include <QPushButton>

using namespace lockscope;

namespace {
constexpr int patienceMs = 30000;
}

class SamplingStripTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void skippedKeysAreInTheToolTipAndNoBanner();
    void ageFilterReportsUnknownAges();
};

void SamplingStripTest::skippedKeysAreInTheToolTipAndNoBanner()
{
    WindowFixture fixture;
    const auto* strip = fixture.window.findChild<StatusItem*>();
    fixture.fake->changeStatus([](WatchStatus& status) { status.sampledOut = 987; });
    QTRY_VERIFY_WITH_TIMEOUT(strip->toolTip().contains(u"987"), patienceMs);
    QVERIFY(std::ranges::none_of(fixture.window.findChildren<MessageStrip*>(), &QWidget::isVisible));
    fixture.action(ActionId::DeepScan)->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(!strip->toolTip().contains(u"987"), patienceMs);
}

void SamplingStripTest::ageFilterReportsUnknownAges()
{
    WindowFixture fixture;
    LockTableModel* model = fixture.window.model();
    QTRY_VERIFY_WITH_TIMEOUT(model->rowCount() > 0, patienceMs);
    quint64 unknown = 0;
    for (int row = 0; row < model->rowCount(); ++row)
        unknown += model->recordAt(row)->acquiredAt == unknownTime ? 1 : 0;
    QVERIFY(unknown > 0);
    auto* bar = fixture.window.findChild<FilterBar*>();
    bar->setText(QStringLiteral("held>300d"));
    QTRY_COMPARE_WITH_TIMEOUT(bar->remarks()->text(), unknownAgeText(unknown), patienceMs);
    bar->setText({});
    QVERIFY(bar->remarks()->isHidden());
}

QTEST_MAIN(SamplingStripTest)
#include "tst_samplingstrip.moc"
