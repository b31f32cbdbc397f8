// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertcontrol.h"
#include "alerts/rulestext.h"
#include "card/cardview.h"
#include "common/lockactionbar.h"
#include "common/presentation.h"
#include "locktable/filterbar.h"
#include "support/buildpaths.h"
#include "ui/livewindow.h"
#include "ui/timelinerows.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <QTreeWidget>

namespace lockscope {

using namespace Qt::StringLiterals;

/// The rule form and the details of an alert on a real server.
class RuleFormTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { Presentation::instance().setOn(false); }
    void valuesSurviveTheParser_data();
    void valuesSurviveTheParser();
    void deletingARuleKeepsItsComments();
    void aFilterBecomesAnAlertThatTheCliShows();
    void criticalProblemsAlertInTheWindow();
    void editsKeepCommentsAndUnknownKeys();
    void aDefaultRuleKeepsItsCondition();
    void anotherProgramsChangeIsNotOverwritten();
    void presentationModeHidesHoldersAndServers();

private:
    static constexpr int patienceMs = LiveWindow::patienceMs;

    static QByteArray fileOf(const LiveWindow& live)
    {
        return readAlertFile(live.rulesFile()).value_or(std::nullopt).value_or(QByteArray());
    }
    static void type(const LiveWindow& live, const char* field, const QString& text)
    {
        live.part<QLineEdit>(field)->selectAll();
        QTest::keyClicks(live.part<QLineEdit>(field), text);
    }
    static QString textsOf(const QWidget& page);
};

QString RuleFormTest::textsOf(const QWidget& page)
{
    QStringList texts;
    const QList<QWidget*> widgets = page.findChildren<QWidget*>();
    for (const QWidget* widget : widgets) {
        if (!widget->isVisible())
            continue;
        texts << widget->toolTip() << widget->accessibleName() << widget->property("text").toString();
        const auto* view = qobject_cast<const QAbstractItemView*>(widget);
        if (!view || widget->inherits("QHeaderView"))
            continue;
        for (int row = 0; row < view->model()->rowCount(); ++row) {
            for (int column = 0; column < view->model()->columnCount(); ++column) {
                const QModelIndex cell = view->model()->index(row, column);
                texts << cell.data().toString() << cell.data(Qt::ToolTipRole).toString();
            }
        }
    }
    return texts.join(u'\n');
}

void RuleFormTest::valuesSurviveTheParser_data()
{
    QTest::addColumn<QString>("value");
    for (const char* value :
        { "lock:*", "holder: #1f2e3d4c", "a ; b", "\"two words\"", "'a' #b", "/a/ #b", "x = y", "[hook x]" })
        QTest::newRow(value) << QString::fromLatin1(value);
}

void RuleFormTest::valuesSurviveTheParser()
{
    QFETCH(QString, value);
    for (const QString& entry : { u""_s, u"About=old\n"_s, u"  about = old  # note\n"_s }) {
        RulesText text(u"[ RULE mine ] ; header\nfilter = a\n"_s + entry + u"[hook mine]\ncommand = cat"_s);
        text.setValue(u"mine"_s, u"about"_s, value);
        const AlertFileContents contents = parseAlertFile(text.text().toUtf8());
        QVERIFY2(contents.faults.isEmpty(), qPrintable(text.text()));
        QCOMPARE(contents.rules.last().about, value);
        QCOMPARE(text.text().contains(u"  # note\n"), entry.contains(u'#'));
    }
}

void RuleFormTest::deletingARuleKeepsItsComments()
{
    RulesText text(
        u"# above\n[rule a] # one\n# inside\nfilter = x ; two\nfor = 1m\n\n# next\n[rule ab]\nfilter = y\n"_s);
    text.remove(u"a"_s);
    QCOMPARE(text.text(), u"# above\n# one\n# inside\n; two\n\n# next\n[rule ab]\nfilter = y\n"_s);
}

void RuleFormTest::aFilterBecomesAnAlertThatTheCliShows()
{
    LiveWindow live(cliPath());
    live.hold("lock:invoice:1", "worker-1:1");
    live.hold("lock:order:1", "worker-2:1");
    QVERIFY(live.waitForScan());
    live.window->filterBar()->setText(u"lock:invoice:*"_s);
    QTRY_VERIFY_WITH_TIMEOUT(live.part<QAbstractButton>("alertOnFilterButton")->isEnabled(), patienceMs);
    live.part<QAbstractButton>("alertOnFilterButton")->click();
    QCOMPARE(live.part<QLineEdit>("ruleFilter")->text(), u"lock:invoice:*"_s);
    const QWidget& preview = *live.part<QTreeWidget>("rulePreview")->parentWidget();
    QTRY_VERIFY_WITH_TIMEOUT(textsOf(preview).contains(u"lock:invoice:1"), patienceMs);
    type(live, "ruleFilter", u"held>soon"_s);
    QTRY_VERIFY_WITH_TIMEOUT(!live.part<QPushButton>("saveRules")->isEnabled(), patienceMs);
    type(live, "ruleFilter", u"lock:order:*"_s);
    QTRY_VERIFY_WITH_TIMEOUT(textsOf(preview).contains(u"lock:order:1"), patienceMs);
    QVERIFY(!textsOf(preview).contains(u"lock:invoice:1"));
    type(live, "ruleName", u"slow orders"_s); // the text has the valid prefix "slow"
    QVERIFY(!live.part<QPushButton>("saveRules")->isEnabled());
    type(live, "ruleName", u"orders"_s);
    type(live, "ruleWait", u"0s"_s);
    live.part<QComboBox>("ruleSeverity")->setCurrentIndex(int(AlertSeverity::Critical));
    live.part<QPushButton>("saveRules")->click();
    QCOMPARE(fileOf(live), QByteArray("[rule orders]\nfilter = lock:order:*\nfor = 0s\nseverity = critical\n"));

    const AlertWatch& alerts = live.part<AlertControl>()->watch();
    QTRY_COMPARE_WITH_TIMEOUT(alerts.firingCount(), 1, patienceMs);
    const auto printed = [&live] { return live.cli.run({ u"alerts"_s, u"--json"_s }).lines().value(0); };
    QTRY_COMPARE_WITH_TIMEOUT(printed().value(u"state").toString(), u"firing"_s, patienceMs);
    QCOMPARE(printed().value(u"id").toString(), alerts.notices().first().id);
}

void RuleFormTest::criticalProblemsAlertInTheWindow()
{
    LiveWindow live(cliPath(), "[rule failing]\nfor = 0s\n");
    live.hold("lock:order:1", "worker-7:4711");
    QTRY_COMPARE_WITH_TIMEOUT(live.window->status().locks, quint64(1), patienceMs);
    QVERIFY(live.waitForScan());
    const AlertWatch& alerts = live.part<AlertControl>()->watch();
    const auto isFiring = [&alerts](QStringView rule) {
        return std::ranges::any_of(alerts.notices(),
            [rule](const Notice& notice) { return notice.rule == rule && notice.state == NoticeState::Firing; });
    };

    live.cli.ask({ "FLUSHALL" });
    QTRY_VERIFY_WITH_TIMEOUT(isFiring(u"lost"), patienceMs);
    live.cli.ask({ "CONFIG", "SET", "min-replicas-to-write", "1" });
    QTRY_VERIFY_WITH_TIMEOUT(isFiring(u"failing"), patienceMs);
    QCOMPARE(alerts.firingCount(), 2);

    // Each alert shares the row of its problem.
    live.action(ActionId::ShowAlerts)->trigger();
    QTRY_COMPARE_WITH_TIMEOUT(findingRows(live.part<QTreeWidget>("incidents")).size(), 2, patienceMs);
}

void RuleFormTest::editsKeepCommentsAndUnknownKeys()
{
    const QByteArray before = "# Owned by SRE\n[rule slow] ; see the runbook\nfilter=lock:a  # why\nteam = payments\n\n"
                              "# pager\n[hook page]\ncommand = cat\n";
    const LiveWindow live(cliPath(), before);
    live.action(ActionId::ShowAlerts)->trigger();
    live.action(ActionId::AlertRules)->trigger();
    type(live, "ruleFilter", u"lock:b"_s);
    live.part<QCheckBox>("ruleEnabled")->setChecked(false);
    live.part<QPushButton>("saveRules")->click();
    QCOMPARE(
        fileOf(live), QByteArray(before).replace("lock:a", "lock:b").replace("payments\n", "payments\nenabled = no\n"));
}

void RuleFormTest::aDefaultRuleKeepsItsCondition()
{
    const LiveWindow live(cliPath());
    live.action(ActionId::ShowAlerts)->trigger();
    live.action(ActionId::AlertRules)->trigger();
    auto* choice = live.part<QComboBox>("ruleChoice");
    choice->setCurrentIndex(choice->findData(u"no-ttl"_s));
    type(live, "ruleFilter", u"lock:b"_s);
    live.part<QPushButton>("saveRules")->click();
    const QList<AlertRule> rules = parseAlertFile(fileOf(live)).rules;
    const auto rule = std::ranges::find(rules, u"no-ttl"_s, &AlertRule::name);
    QVERIFY(rule != rules.end() && rule->isShipped && rule->condition == AlertCondition::NoTtl);
    QCOMPARE(rule->filterText, u"lock:b"_s);
}

void RuleFormTest::anotherProgramsChangeIsNotOverwritten()
{
    const LiveWindow live(cliPath());
    live.action(ActionId::ShowAlerts)->trigger();
    live.action(ActionId::AlertRules)->trigger();
    live.part<QPushButton>("newRule")->click();
    QFile file(live.rulesFile());
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write("# theirs\n") > 0 && file.flush());
    live.part<QPushButton>("saveRules")->click();
    QCOMPARE(fileOf(live), QByteArray("# theirs\n"));
    live.part<QPushButton>("saveRules")->click(); // after the warning
    QVERIFY(fileOf(live).startsWith("[rule "));
}

void RuleFormTest::presentationModeHidesHoldersAndServers()
{
    LiveWindow live(cliPath(), "[rule all]\nfilter = lock:*\n");
    live.hold("lock:payments", "secret-host:4242");
    const AlertControl& control = *live.part<AlertControl>();
    QTRY_COMPARE_WITH_TIMEOUT(control.watch().firingCount(), 1, patienceMs);
    live.action(ActionId::ShowAlerts)->trigger();
    const auto* page = live.part<QWidget>("incidentsPage");
    const CardView& details = *page->findChild<CardView*>();
    const auto* bar = page->findChild<LockActionBar*>();
    const QString server = live.cli.server().socketPath();
    QTRY_VERIFY_WITH_TIMEOUT(textsOf(details).contains(u"secret-host"), patienceMs);
    details.window()->resize(1280, 480);
    QTRY_COMPARE_WITH_TIMEOUT(bar->visibleRegion(), QRegion(bar->rect()), patienceMs);
    QVERIFY(details.isAncestorOf(bar));
    // The commands in the Export menu name the server.
    const auto copiedTexts = [page] {
        auto* menu = page->findChild<QMenu*>(u"timelineExport"_s);
        Q_EMIT menu->aboutToShow();
        page->findChild<QPushButton*>(u"copyTimeline"_s)->click();
        QString texts = QGuiApplication::clipboard()->text();
        for (const QList<QAction*> actions = menu->findChildren<QAction*>(u"copyText"_s); QAction * action : actions) {
            action->trigger();
            texts += QGuiApplication::clipboard()->text() + u'\n';
        }
        return texts;
    };
    QVERIFY(copiedTexts().contains(server));
    Presentation::instance().setOn(true);
    QVERIFY(details.isVisible() && live.action(ActionId::ShowAlerts)->isEnabled());
    const QString shown = textsOf(*page) + copiedTexts();
    QVERIFY2(shown.contains(u"lock:payments") && !shown.contains(u"secret-host") && !shown.contains(server),
        qPrintable(shown));
    QVERIFY(!live.action(ActionId::AlertRules)->isEnabled() && !live.action(ActionId::Silences)->isEnabled()
        && !live.part<QWidget>("silenceNotice")->isVisible());
}

} // namespace lockscope

QTEST_MAIN(lockscope::RuleFormTest)
#include "tst_ruleform.moc"
