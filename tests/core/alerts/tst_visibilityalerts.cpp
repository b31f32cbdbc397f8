// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/visibilityalerts.h"

#include "support/nodestatuses.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class VisibilityAlertsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void anOutageIsSentOnceEvenAcrossARestart();
    void unreadableLocksDoNotMaskAnOutage();

private:
    [[nodiscard]] QList<Notice> review(VisibilityAlerts& alerts, const WatchStatus& status, Milliseconds elapsed)
    {
        m_visibility.take(status, momentAfter(elapsed));
        return alerts.review({ m_visibility, status }, momentAfter(elapsed));
    }

    ServerVisibility m_visibility { QString() };
};

void VisibilityAlertsTest::init() { m_visibility = ServerVisibility(QStringLiteral("shop")); }

void VisibilityAlertsTest::anOutageIsSentOnceEvenAcrossARestart()
{
    VisibilityAlerts alerts((AlertSetting()));
    AlertRule rule;
    rule.severity = AlertSeverity::Critical;
    alerts.setRules({ rule });
    const WatchStatus down = statusOfNodes({ false });
    QVERIFY(review(alerts, down, 0s).isEmpty());
    QCOMPARE(alerts.nextReview(), momentAfter(1min).now);
    const Notice raised = review(alerts, down, 1min).value(0);
    QCOMPARE(raised.state, NoticeState::CannotTell);
    QCOMPARE(raised.severity, AlertSeverity::Critical);

    VisibilityAlerts next((AlertSetting()));
    next.remember(alerts.memory(), momentAfter(2min));
    QVERIFY(review(next, down, 5min).isEmpty());
    const Notice resolved = review(next, statusOfNodes({ true }), 6min).value(0);
    QCOMPARE(resolved.state, NoticeState::Resolved);
    QCOMPARE(resolved.id, raised.id);
}

void VisibilityAlertsTest::unreadableLocksDoNotMaskAnOutage()
{
    VisibilityAlerts alerts((AlertSetting()));
    WatchStatus status = statusOfNodes({ true });
    status.unreadable = 1;
    QVERIFY(review(alerts, status, 0s).isEmpty());
    QCOMPARE(alerts.notices({ m_visibility, status }, momentAfter(0s), true).size(), 1);
    QCOMPARE(alerts.notices({ m_visibility, status }, momentAfter(0s), false).size(), 0);
    QVERIFY(review(alerts, status, 10s).value(0).id.startsWith(u"hidden-"));
    QVERIFY(review(alerts, statusOfNodes({ false }), 20s).isEmpty());
    QVERIFY(review(alerts, statusOfNodes({ false }), 80s).value(0).id.startsWith(u"blind-"));
}

QTEST_GUILESS_MAIN(VisibilityAlertsTest)
#include "tst_visibilityalerts.moc"
