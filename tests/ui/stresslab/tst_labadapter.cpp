// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/settings.h"
#include "lab/report/stresswording.h"
#include "stresslab/comparemodel.h"
#include "stresslab/stresslabwindow.h"
#include "support/buildpaths.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

#include <algorithm>

using namespace lockscope;

/// The adapter as a strategy in the lab's window.
class LabAdapterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void theCommandIsRequiredAndRemembered();
    void aBrokenAdapterIsCaught();
    void aFailureShowsTheAdaptersLog();
    void aRunThatMissedAFaultIsNotShownAsPassed();

private:
    static void run(StressLabWindow& window, const QString& command)
    {
        window.show();
        window.setup()->restore(R"({"strategy":"adapter","clients":3,"keys":1,"holdLeast":5,"holdMost":10,)"
                                R"("ending":1,"amount":200,"checks":false})");
        window.findChild<QLineEdit*>(QStringLiteral("adapterCommand"))->setText(command);
        QSignalSpy ended(&window, &StressLabWindow::runEnded);
        window.startButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(ended.count(), 1, 90'000);
    }
    [[nodiscard]] static bool shows(const QWidget& window, const QString& text)
    {
        const QList<QLabel*> labels = window.findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(),
            [&text](const QLabel* label) { return label->isVisible() && label->text().contains(text); });
    }
};

void LabAdapterTest::theCommandIsRequiredAndRemembered()
{
    Settings settings = Settings::inMemory();
    StressLabWindow window(settings);
    window.show();
    auto* command = window.findChild<QLineEdit*>(QStringLiteral("adapterCommand"));
    QVERIFY(!command->isVisible());
    window.setup()->setStrategy("adapter");
    QVERIFY(command->isVisible() && !window.startButton()->isEnabled());
    command->setText(QStringLiteral(R"(node "my adapter.js" redis://u:hunter2@h)"));
    QVERIFY(window.startButton()->isEnabled());
    const QByteArray saved = window.setup()->saved();
    QVERIFY(!saved.contains("hunter2"));
    LabSetup restored;
    restored.restore(saved);
    QVERIFY(restored.config().usesAdapter());
    QCOMPARE(restored.config().adapter.value(1), u"my adapter.js");
}

void LabAdapterTest::aBrokenAdapterIsCaught()
{
    Settings settings = Settings::inMemory();
    StressLabWindow window(settings);
    run(window, testPython() + QStringLiteral(" \"%1\"").arg(sourceDir("/resources/adapters/broken.py")));
    QVERIFY(window.report());
    QCOMPARE(window.report()->verdict(), StressVerdict::Violated);
    QVERIFY(!window.report()->habits.isEmpty());
    QVERIFY(shows(window, window.report()->habits.first().fix));
}

void LabAdapterTest::aFailureShowsTheAdaptersLog()
{
    Settings settings = Settings::inMemory();
    StressLabWindow window(settings);
    run(window, testPython() + QStringLiteral(" -c \"import no_such_library\""));
    QVERIFY(!window.report());
    QVERIFY(shows(window, QStringLiteral("ModuleNotFoundError")));
    QVERIFY(window.startButton()->isEnabled());
}

void LabAdapterTest::aRunThatMissedAFaultIsNotShownAsPassed()
{
    StressReport report;
    report.counters.sections = 10;
    const QString passed = stressHeadline(report);
    report.faultsNotInjected = { QStringLiteral("cut:at=5s") };
    QVERIFY(stressHeadline(report) != passed);
    CompareModel model;
    model.addRun(report);
    QVERIFY(model.index(0, int(CompareColumn::Verdict)).data().toString().contains(u"cut:at=5s"));
}

QTEST_MAIN(LabAdapterTest)
#include "tst_labadapter.moc"
