// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/pagelist.h"

#include "alerts/alertbar.h"
#include "ui/windowfixture.h"

namespace lockscope {

/// What a key opens is seen.
class PageListTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPanelComesBeforeAnotherPage();
};

void PageListTest::aPanelComesBeforeAnotherPage()
{
    WindowFixture fixture;
    fixture.action(ActionId::ShowAlerts)->trigger();
    const auto* alerts = fixture.window.findChild<AlertBar*>();
    QTRY_VERIFY(!alerts->visibleRegion().isEmpty());
    QVERIFY(!fixture.window.view()->isVisible());
    fixture.action(ActionId::ShowDetails)->trigger();
    QTRY_VERIFY(alerts->visibleRegion().isEmpty());
    QVERIFY(fixture.window.view()->isVisible() && fixture.action(ActionId::ShowDetails)->isChecked());
}

} // namespace lockscope

QTEST_MAIN(lockscope::PageListTest)
#include "tst_pagelist.moc"
